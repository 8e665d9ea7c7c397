import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DAY } from '../absence.ts';
import { type Given, log, planOf } from '../given.ts';
import { holdsFigures } from './figures.ts';

function measure(given: Given): (id: string) => number {
  const { figures } = planOf(given);
  return (id) => figures.get(id)?.value ?? Number.NaN;
}

const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));

const draw = <Case>(cases: fc.Arbitrary<Case>, numRuns = 25) => fc.sample(cases, { seed: 1, numRuns });

/** The Park–Miller generator. The simulations need millions of draws. */
function createRandom(): () => number {
  let state = 20_231;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** One attempt at a batch, in the unit of its arguments. */
function attempt(times: readonly number[], timeout: number) {
  let [clock, started] = [0, 0];
  for (const time of times) {
    if (clock >= timeout) break;
    started++;
    clock += time;
  }
  return { started, isDone: started === times.length && clock <= timeout, lasts: Math.min(clock, timeout) };
}

const fill = (size: number, time: number): readonly number[] => Array.from({ length: size }, () => time);

const call: Given = { 'effect.kind': 'external-call' };
const transaction: Given = { 'effect.kind': 'relative', 'effect.transactional': 'true' };

describe('a batch under a function timeout', () => {
  const batches = fc.record({
    size: between(1, 40),
    work: between(1, 20),
    timeout: between(1, 300),
    tries: between(1, 6),
  });
  const onTime = { size: 3, work: 1, timeout: 3, tries: 4 };

  // Times are in tenths of a second, which floating point cannot represent.
  test.each([...draw(batches), onTime])('%j repeats what a simulation does', ({ size, work, timeout, tries }) => {
    const runs = fill(size, 0).map(() => ({ count: 0 }));
    let retriedAtEnd = 0;
    for (let delivery = 1; delivery <= tries; delivery++) {
      const { started, isDone } = attempt(fill(size, work), timeout);
      for (const message of runs.slice(0, started)) message.count++;
      if (isDone) break;
      if (delivery > 1) retriedAtEnd++;
    }
    const value = measure({
      ...call,
      'consumer.batch': `${size}`,
      'consumer.workTime': `${work / 10} s`,
      'consumer.functionTimeout': `${timeout / 10} s`,
      'source.deliveries': `${tries}`,
      'source.lease': '1 h',
    });
    const perDay = (100 * DAY) / size;
    expect(value('duplicates.lateRun')).toBeCloseTo(perDay * sum(runs.map(({ count }) => Math.max(0, count - 1))), 3);
    expect(value('claim.retriedPerDay')).toBeCloseTo(perDay * retriedAtEnd, 3);
  });

  test.each([
    { size: 10, slowShare: 0.01, slow: 40 },
    { size: 1, slowShare: 0.05, slow: 40 },
    // The mean of a batch exceeds the timeout, although few batches do.
    { size: 2, slowShare: 0.02, slow: 5000 },
  ])('%j is late as often as randomly placed slow messages make it', ({ size, slowShare, slow }) => {
    const random = createRandom();
    const drawBatch = () => fill(size, 1).map((time) => (random() < slowShare ? slow : time));
    const late = sum(fill(50_000, 0).map(() => Number(!attempt(drawBatch(), 30).isDone))) / 50_000;
    const value = measure({
      'consumer.batch': `${size}`,
      'consumer.workTime': '1 s',
      'consumer.slowShare': `${100 * slowShare}%`,
      'consumer.slowTime': `${slow} s`,
      'consumer.functionTimeout': '30 s',
      'source.deliveries': '2',
    });
    const lateBatches = value('duplicates.lateRun') / value('run.started');
    expect(lateBatches / ((late * 100 * DAY) / size)).toBeCloseTo(1, 1);
  });

  test.each(draw(fc.record({ size: between(31, 60), work: between(1, 50), retries: between(1, 9) }), 8))(
    '%j blocks a log until its last attempt is stopped',
    ({ size, work, retries }) => {
      const value = measure({
        ...log,
        'consumer.batch': `${size}`,
        'consumer.workTime': `${work} s`,
        'consumer.functionTimeout': '30 s',
        'consumer.retryLimit': `${retries}`,
      });
      expect(value('retry.delay')).toBe(sum(fill(retries + 1, 0).map(() => attempt(fill(size, work), 30).lasts)));
    },
  );
});

describe('a poll that outlasts its interval', () => {
  test.each([
    { size: 500, work: 1, slow: 1 },
    { size: 50, work: 0.01, slow: 400 },
  ])('%j is repeated as often as 12 partitions can process it in a day', ({ size, work, slow }) => {
    let repeats = 0;
    for (let clock = 0; clock < DAY; repeats++) clock += repeats % size === 0 ? slow : work;
    const value = measure({
      ...log,
      'consumer.fetch': `${size}`,
      'consumer.pollInterval': '5 min',
      'consumer.workTime': `${work} s`,
      'consumer.slowShare': '0.001%',
      'consumer.slowTime': `${slow} s`,
    });
    expect(value('duplicates.lateRunWorst') / (12 * repeats)).toBeCloseTo(1, 2);
  });
});

describe('a batch with randomly placed failing messages', () => {
  /** Duplicates per message, with 3 retries. Each attempt ends at the first failing message. */
  function simulate(size: number, errorRate: number, keepsEffect: boolean): number {
    const random = createRandom();
    const batches = Math.ceil(3000 / Math.min(1, size * errorRate));
    let duplicates = 0;
    for (let batch = 0; batch < batches; batch++) {
      let passed = 0;
      while (passed < size && random() >= errorRate) passed++;
      if (passed < size) duplicates += 3 * (passed + Number(keepsEffect));
    }
    return duplicates / (batches * size);
  }

  function compare(size: number, errorRate: number, keepsEffect: boolean): number {
    const value = measure({
      ...(keepsEffect ? call : transaction),
      'consumer.batch': `${size}`,
      'consumer.retryScope': 'batch',
      'consumer.errorRate': `${100 * errorRate}%`,
      'consumer.retryLimit': '3',
    });
    return value('duplicates.handlerError') / (100 * DAY * simulate(size, errorRate, keepsEffect));
  }

  test.each([
    [100, 0.0005, false],
    [10, 0.005, true],
    [2, 0.02, false],
    [1, 0.5, true],
  ])('of %d at a rate of %d repeats what a simulation does (effect kept: %s)', (size, errorRate, keepsEffect) => {
    expect(compare(size, errorRate, keepsEffect)).toBeCloseTo(1, 1);
  });

  test.each([
    [100, 0.02],
    [10, 1],
  ])('of %d at a rate of %d repeats less, because the first failure comes early', (size, errorRate) => {
    expect(compare(size, errorRate, true)).toBeGreaterThan(1);
  });
});

describe('a retry schedule', () => {
  const schedules = fc.record({
    timeout: between(1, 30),
    delays: fc.array(fc.constantFrom(0, 5, 60, 300), { minLength: 1, maxLength: 4 }),
    tries: between(2, 8),
    work: between(1, 400),
  });

  /** When each delivery starts if none is acknowledged. */
  function* deliver(timeout: number, delays: readonly number[]): Generator<number, never> {
    const waiting = [...delays];
    for (let clock = 0; ; clock += timeout + ((waiting.length > 1 ? waiting.shift() : waiting[0]) ?? 0)) yield clock;
  }

  function listStarts(timeout: number, delays: readonly number[], tries: number, until = Infinity): readonly number[] {
    const starts: number[] = [];
    for (const start of deliver(timeout, delays)) {
      if (starts.length === tries || start > until) break;
      starts.push(start);
    }
    return starts;
  }

  const stated = (timeout: number, delays: readonly number[]): Given => ({
    'source.lease': `${timeout} s`,
    'source.retryDelays': `[${delays.map((delay) => `${delay} s`).join(', ')}]`,
  });

  test.each(draw(schedules))('%j delivers until the first acknowledgement', ({ timeout, delays, tries, work }) => {
    const starts = listStarts(timeout, delays, tries);
    const given = { ...stated(timeout, delays), 'source.deliveries': `${tries}`, 'consumer.workTime': `${work} s` };
    const value = measure(given);
    expect(value('lease.copies')).toBe(starts.filter((start) => start < work).length);
    expect(value('horizon.redelivery')).toBe(Math.max(...starts) + Math.max(timeout, work));
    const overlaps = starts
      .slice(0, value('lease.copies'))
      .map((start, _, all) => all.filter((other) => other >= start && other < start + work).length);
    expect(value('lease.atOnce')).toBe(Math.max(...overlaps));
  });

  test.each(draw(schedules, 15))('%j retries a failing message until it expires', ({ timeout, delays, work }) => {
    const value = measure({ ...stated(timeout, delays), 'source.retention': `${10 * work} s` });
    expect(value('retry.count')).toBe(listStarts(timeout, delays, Infinity, 10 * work).length - 1);
  });
});

describe('a batch that is acknowledged as a whole', () => {
  const batches = fc.record({ size: between(1, 10), work: between(1, 9), slow: between(10, 60), wait: between(0, 20) });

  test.each(draw(batches, 10))(
    '%j stays unacknowledged from its first message to its last',
    ({ size, work, slow, wait }) => {
      const value = measure({
        'source.lease': '30 s',
        'consumer.acknowledge': 'batch',
        'consumer.batch': `${size}`,
        'consumer.batchWindow': `${wait} s`,
        'consumer.workTime': `${work} s`,
        'consumer.slowTime': `${slow} s`,
        'consumer.slowShare': '0.0001%',
      });
      expect(value('lease.held')).toBeCloseTo(wait + attempt([...fill(size - 1, work), slow], Infinity).lasts, 2);
    },
  );
});

const failing: Given = { ...log, ...call, 'consumer.errorRate': '1%', 'source.retention': '1 h' };
const stopped: Given = {
  ...log,
  'consumer.functionTimeout': '30 s',
  'consumer.batch': '50',
  'consumer.workTime': '1.5 s',
};
const open: Given = {
  ...log,
  'effect.kind': 'broker-write',
  'producer.transactionTimeout': '60 s',
  'producer.openTransaction': '90 s',
  'consumer.workTime': '0.1 s',
};

describe('edge cases', () => {
  holdsFigures([
    [
      'retries with an unknown limit have an unknown count',
      { ...stopped, 'consumer.poisonBatch': 'bounded' },
      { 'duplicates.lateRun': undefined, 'duplicates.lateRunWorst': undefined },
    ],
    [
      'unlimited retries without a retention have no known end',
      stopped,
      { 'retry.delay': undefined, 'window.coverage': undefined },
    ],
    ['unlimited retries end with the retention', { ...stopped, 'source.retention': '1 d' }, { 'retry.delay': DAY }],
    [
      'limited retries also end with the retention',
      { ...failing, 'consumer.retryLimit': '10000', 'consumer.workTime': '1 s' },
      { 'retry.delay': 3600 },
    ],
    [
      'retries that repeat no effect need no dedup window',
      { ...failing, ...transaction },
      { 'duplicates.handlerError': 0, 'duplicates.handlerErrorWorst': 0, 'retry.delay': undefined },
    ],
    [
      'no errors repeat nothing, even without a limit',
      { ...failing, 'consumer.errorRate': '0%' },
      { 'duplicates.handlerError': 0, 'retry.delay': undefined },
    ],
    [
      'unbounded repeats are all deliveries, and no message is lost twice',
      { ...failing, 'consumer.rebalanceRate': '0/day', 'consumer.crashRate': '0/day' },
      // A message that is acknowledged first is not retried, so each of the 1% that fail is lost once.
      { 'duplicates.shareOfDeliveries': 1, 'loss.atMostOnce': DAY },
    ],
    [
      'a claim does not stop the retries of a call that fails',
      { ...failing, 'consumer.retryLimit': '2', 'consumer.batch': '1' },
      { 'claim.retriedPerDay': 2 * DAY },
    ],
    [
      'transactions that stay open too long keep every partition busy with repeats',
      { ...open, 'consumer.slowShare': '0%' },
      { 'duplicates.lateRun': 120 * DAY, 'duplicates.lateRunWorst': 120 * DAY },
    ],
    ['it is unknown how many transactions are as long as the longest', open, { 'duplicates.lateRun': undefined }],
    [
      'a transaction that closes in time repeats nothing',
      { ...open, 'producer.openTransaction': '30 s' },
      { 'duplicates.lateRun': 0, 'duplicates.lateRunWorst': 0 },
    ],
    [
      'the delivery limit of a queue ends the repeats of an aborted transaction',
      { 'producer.transactionTimeout': '60 s', 'producer.openTransaction': '90 s', 'source.deliveries': '3' },
      { 'run.retries': 2, 'duplicates.lateRun': 2 * 100 * DAY },
    ],
    [
      'a late poll with a commit for each record is repeated once',
      {
        ...log,
        'consumer.commitBy': 'each',
        'consumer.fetch': '500',
        'consumer.pollInterval': '5 min',
        'consumer.workTime': '1 s',
      },
      { 'run.retries': 1 },
    ],
    [
      'an acknowledgement timer adds to the time limit',
      {
        'source.lease': '1 min',
        'consumer.timeLimit': '50 s',
        'consumer.acknowledgeInterval': '20 s',
        'consumer.workTime': '50 s',
      },
      { 'lease.held': 70, 'lease.heldAtMost': 70 },
    ],
    [
      'a backlog that never drains repeats what two handlers can run in a day',
      {
        'source.lease': '30 s',
        'source.deliveries': '3',
        'consumer.prefetch': '100',
        'consumer.instances': '2',
        'consumer.workTime': '1 s',
        'horizons.outage': '1 h',
      },
      { 'duplicates.fullBufferWorst': 2 * DAY },
    ],
  ]);
});
