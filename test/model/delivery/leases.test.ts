import { describe, expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';
import { holdsFigures } from './figures.ts';

const refill: Given = { 'consumer.receive': 'refill' };
const whole: Given = { 'consumer.receive': 'whole' };

/** Work that is slow for some messages, and quick for the others. */
const slow = (share: string, time: string, work = '10 ms'): Given => ({
  'consumer.slowShare': share,
  'consumer.slowTime': time,
  'consumer.workTime': work,
});

const buffer = (lease: string, work: string, concurrency: string, prefetch: string): Given => ({
  'source.lease': lease,
  'consumer.workTime': work,
  'consumer.concurrency': concurrency,
  'consumer.prefetch': prefetch,
});

describe('a prefetch that outlasts the visibility timeout', () => {
  const first = buffer('30 s', '28 s', '1', '10 msg');
  const second = buffer('10 s', '300 ms', '1', '1000 msg');
  const third = buffer('1 s', '40 ms', '1', '60 msg');
  const fourth = buffer('60 s', '45 s', '100', '133 msg');
  holdsFigures([
    ['30 s, 28 s of work', { ...first, ...whole }, { 'lease.safePrefetch': 1, 'lease.lateShare': 0.9 }],
    ['the same in a backlog', { ...first, ...refill }, { 'lease.safePrefetch': 1, 'lease.lateShare': 1 }],
    ['10 s, 300 ms of work', { ...second, ...whole }, { 'lease.safePrefetch': 33, 'lease.lateShare': 0.967 }],
    ['the same in a backlog', { ...second, ...refill }, { 'lease.firstLateShare': 0.967, 'lease.lateShare': 1 }],
    ['1 s, 40 ms of work', { ...third, ...whole }, { 'lease.safePrefetch': 25, 'lease.lateShare': 0.583 }],
    [
      'the same with a client that refills at half of its buffer',
      { ...third, ...refill, 'consumer.refillAt': '50%' },
      { 'lease.safePrefetch': 25, 'lease.lateShare': 1, 'lease.bufferCopiesLeast': 2, 'lease.bufferCopies': 3 },
    ],
    ['100 handlers', { ...fourth, ...whole }, { 'lease.safePrefetch': 100, 'lease.lateShare': 0.248 }],
    [
      'a batch that takes longer than the lease is late as a whole',
      {
        ...buffer('10 s', '2 s', '4', '8 msg'),
        'consumer.acknowledge': 'batch',
        'consumer.batch': '8 msg',
      },
      { 'lease.safePrefetch': 20, 'lease.firstLateShare': 0, 'lease.lateShare': 1 },
    ],
    [
      // A message may wait for 60 s, and then be worked on for as long as it takes: twelve rounds of 5 s wait in time.
      'renewed only by the handler, so that the wait alone counts',
      {
        ...buffer('60 s', '5 s', '2', '40 msg'),
        'consumer.renewsFrom': 'handler',
        'consumer.leaseRenewal': '5 min',
      },
      { 'lease.safePrefetch': 26, 'lease.bufferCopies': 2 },
    ],
    [
      'renewed from its receipt',
      { ...buffer('60 s', '5 s', '2', '40 msg'), 'consumer.leaseRenewal': '5 min' },
      { 'lease.safePrefetch': 120, 'lease.bufferCopies': 1 },
    ],
  ]);
});

describe('messages that outlast their visibility timeout', () => {
  const long: Given = { 'workload.throughput': '1/s', 'source.lease': '30 s', ...slow('1%', '900 s', '1 s') };
  const short: Given = { 'workload.throughput': '2000/day', 'source.lease': '1 s', ...slow('5%', '2.5 s') };
  holdsFigures([
    [
      'up to the limit of deliveries',
      { ...long, 'source.deliveries': '3' },
      // One in a hundred of 86,400 messages is applied three times, and then given up.
      {
        'lease.copies': 3,
        'duplicates.leaseExpiry': 1728,
        'lease.deadLetteredPerDay': 864,
        // Almost 28 are busy, at a target utilization of 70%.
        'consumer.handlersNeeded': 40,
      },
    ],
    ['without a limit', long, { 'lease.copies': 30 }],
    [
      'under a curve whose first entries are shorter than the work',
      { 'source.backoff': '[1 s, 5 s, 30 s]', 'consumer.slowTime': '8 s', 'source.lateAcknowledgement': 'refused' },
      { 'lease.copies': 3 },
    ],
    ['no longer than the lease', { 'source.lease': '30 s', 'consumer.workTime': '30 s' }, { 'lease.copies': 1 }],
    ['as measured on JetStream', short, { 'duplicates.leaseExpiry': 200 }],
    ['as measured with a limit of two', { ...short, 'source.deliveries': '2' }, { 'duplicates.leaseExpiry': 100 }],
    [
      'and block what waits behind them',
      {
        'workload.throughput': '5000/day',
        'consumer.prefetch': '300 msg',
        'source.lease': '1 s',
        ...slow('2%', '2.5 s'),
      },
      { 'duplicates.leaseExpiry': 200 },
    ],
    [
      'at most as often as there are receivers',
      { 'source.lease': '10 s', 'consumer.slowTime': '95 s', 'consumer.instances': '2', 'consumer.prefetch': '2 msg' },
      { 'lease.copies': 4, 'lease.atOnce': 2 },
    ],
    [
      'more often where work times vary widely',
      { 'workload.throughput': '1/day', 'source.lease': '30 s', 'consumer.workTime': '10 s' },
      { 'lease.repeatsIfVaried': 1 / (Math.E ** 3 - 1), 'duplicates.leaseExpiryWorst': 1 / (Math.E ** 3 - 1) },
    ],
  ]);
});

describe('the capacity of the consumers', () => {
  holdsFigures([
    [
      'a bulk handler counts with the time of one message',
      {
        'consumer.instances': '1',
        'consumer.concurrency': '2',
        'consumer.batch': '10 msg',
        'consumer.workTime': '0.1 s',
      },
      { 'consumer.capacity': 20, 'drain.rate': 20 },
    ],
    [
      'partitions bound the handlers of a log',
      {
        'source.kind': 'log',
        'consumer.rebalanceRate': '1/day',
        'source.partitions': '6',
        'consumer.instances': '4',
        'consumer.concurrency': '2',
        'consumer.workTime': '50 ms',
      },
      { 'consumer.capacity': 120 },
    ],
    [
      // 2 of 10 s and 98 of 100 ms are 29.8 s of work for 100 messages, and the slow ones are done three times over.
      'copies are work too',
      {
        'workload.throughput': '10/s',
        'source.lease': '4 s',
        'consumer.instances': '5',
        ...slow('2%', '10 s', '100 ms'),
      },
      {
        'consumer.meanWorkTime': 0.298,
        'consumer.busyTime': 0.698,
        'consumer.utilisation': 1.396,
        'consumer.backlogPerHour': 10_211,
        'consumer.handlersNeeded': 10,
        // Five handlers with 0.698 s of work for each message.
        'drain.rate': 5 / 0.698,
      },
    ],
  ]);

  test('a backlog that grows through its own redeliveries never drains', () => {
    const planned = planOf({
      'workload.throughput': '10/s',
      'source.lease': '4 s',
      'consumer.instances': '5',
      'horizons.outage': '1 h',
      ...slow('2%', '10 s', '100 ms'),
    });
    expect(planned.figures.has('outage.drainTime')).toBe(false);
    expect(planned.horizons.find(({ id }) => id === 'outage')).toMatchObject({ seconds: Infinity, covered: false });
  });
});

describe('a buffer that spans several visibility timeouts', () => {
  const jobs: Given = {
    'workload.throughput': '22/day',
    'consumer.instances': '1',
    ...buffer('60 min', '53.5 min', '1', '22 msg'),
  };
  holdsFigures([
    ['22 jobs that came at once', { ...jobs, ...whole }, { 'lease.bufferRepeats': 214 / 22, 'lease.bufferCopies': 20 }],
    [
      'no more of each than the broker allows',
      { ...jobs, ...whole, 'source.deliveries': '3' },
      // The first is done within its lease, the second within two, and the other twenty come three times.
      { 'lease.bufferRepeats': 41 / 22 },
    ],
    ['no more in a day than the handler can run', { ...jobs, ...whole }, { 'duplicates.bufferExpiry': 1440 / 53.5 }],
    [
      'nothing where a backlog ends by itself',
      { 'workload.throughput': '1/s', 'consumer.instances': '4', ...buffer('1 s', '40 ms', '1', '60 msg'), ...refill },
      { 'duplicates.bufferExpiry': 0, 'lease.bufferRepeats': 2 },
    ],
  ]);
});

describe('the maximum redelivery delay of a queue', () => {
  const queue: Given = { 'source.lease': '600 s', 'source.deliveries': '4', 'source.retention': '14 d' };
  const deadLetters: Given = { 'source.deadLetterRetention': '14 d' };
  const renewed: Given = { 'source.lease': '120 s', 'source.deliveries': '5' };
  holdsFigures([
    [
      'SQS FIFO, whose dead letters begin anew',
      { 'source.system': 'sqs-fifo', ...queue, ...deadLetters },
      { 'horizon.redelivery': 40 * 60, 'horizon.deadLetter': 28 * 86_400 },
    ],
    [
      'SQS standard, whose dead letters keep their time',
      { 'source.system': 'sqs-standard', ...queue, ...deadLetters },
      { 'horizon.redelivery': 40 * 60, 'horizon.deadLetter': 14 * 86_400 },
    ],
    ['renewed leases', { ...renewed, 'consumer.leaseRenewal': '1920 s' }, { 'horizon.redelivery': 9600 }],
    [
      'while a dead worker’s message comes back after the lease',
      { ...renewed, 'consumer.leaseRenewal': '1920 s' },
      { 'crash.redeliveredAfter': 120 },
    ],
    ['swept leases', { ...renewed, 'source.leaseCheck': '60 s' }, { 'horizon.redelivery': 900 }],
    ['a renewal in time', { 'source.lease': '30 s', 'consumer.renewEvery': '15 s' }, { 'lease.slack': 15 }],
    [
      'without a limit, until the retention ends',
      { 'source.lease': '30 s', 'source.retention': '4 d' },
      { 'horizon.redelivery': 345_600 },
    ],
    ['never twice', { 'source.lease': '30 s', 'source.deliveries': '1' }, { 'horizon.redelivery': undefined }],
  ]);
});
