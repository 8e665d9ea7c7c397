// Services on PostgreSQL of which little is stated. The bills are those of release 0.7.0 with the values stated.
import { describe, expect, test } from 'vitest';
import { loadProfile, plan, renderText } from '../../../src/index.ts';
import { summarizeDesign, unprinted } from '../../../src/model/index.ts';
import type { Given } from '../given.ts';

const [hour, day] = [3600, 86_400];
const stable = { 'stable-event-time': 'true' };
const kafka = { source: 'kafka', database: 'postgres', throughput: '2000/s', partitions: '24' };
const sqs = { source: 'sqs', database: 'postgres', throughput: '10000/s', window: '7d' };

function decide(values: Given) {
  const planned = plan(loadProfile({ values }), unprinted);
  const { design, window } = summarizeDesign(planned);
  const chosen = (input: string) => planned.decisions.find((each) => each.input === input)?.value;
  return {
    design,
    window,
    batch: chosen('inbox.messagesPerTransaction') ?? 1,
    interval: chosen('inbox.retention.partition'),
    bill: Math.round(planned.cost?.totalMonthly ?? 0),
  };
}

const print = (values: Given) => renderText(plan(loadProfile({ values }))).replaceAll(/\s+/g, ' ');

test.each<[Given, object]>([
  [
    { ...kafka, throughput: '300/s', partitions: '12' },
    { design: 'inbox-table', window: 14 * day },
  ],
  [kafka, { design: 'stored-offsets', window: day, batch: 1, bill: 556 }],
  [
    { ...kafka, 'resend-delay': '10min' },
    { design: 'stored-offsets', window: 720, bill: 469 },
  ],
  [
    { ...kafka, throughput: '12000/s', partitions: '60' },
    { design: 'stored-offsets', window: day, batch: 50 },
  ],
  [{ ...sqs, source: 'rabbitmq', throughput: '400/s', window: '3d' }, { design: 'inbox-table' }],
  [{ ...sqs, source: 'rabbitmq', throughput: '400/s', window: '3d', ...stable }, { design: 'inbox-table' }],
  [
    { source: 'sqs', database: 'postgres', throughput: '200/s' },
    { design: 'inbox-table', window: 14 * day },
  ],
  [sqs, { design: 'inbox-table', batch: 50, bill: 4619 }],
  [
    { ...sqs, ...stable },
    { design: 'time-partitioned-inbox', batch: 50, interval: hour, bill: 704 },
  ],
  [{ ...sqs, ...stable, design: 'time-partitioned-inbox' }, { interval: day }],
  [
    { ...sqs, 'inbox.retention.kind': 'drop-partitions' },
    { design: 'time-partitioned-inbox', interval: day },
  ],
  // Time-ordered keys make deletes cheap, so partitions no longer save a quarter of the bill.
  [{ ...sqs, ...stable, 'key-order': 'time-ordered' }, { design: 'inbox-table' }],
  // An inbox is cheap if it misses replays.
  [{ ...kafka, ...stable, window: '1h' }, { design: 'stored-offsets' }],
])('%j gets %j', (values, expected) => {
  expect(decide({ ...values, cost: 'aws' })).toMatchObject(expected);
});

describe('the assumed resend delay', () => {
  const windowOf = (values: Given) => plan(loadProfile({ values }), unprinted).figures.get('narrowCheck.window')?.value;

  test.each<[Given, number]>([
    [{ window: '3h' }, 3 * hour],
    [{ window: '1min' }, 60],
    [{ window: '7d' }, day],
    [{ window: '7d', replay: '1d' }, day],
    // A replay can reach 7 d and the 7 d in which a segment stays open.
    [{ window: '14d' }, day],
    [{ window: '15d' }, 15 * day],
    [{ window: '15d', replay: '15d' }, day],
    [{ window: '11d', 'source-retention': '3d' }, 11 * day],
    [{ window: '10d', source: 'log' }, day],
    [{ window: '10d', 'resend-delay': '10min' }, 720],
    [{ window: '3d', design: 'stored-offsets' }, 3 * day],
    [{ 'inbox.window': '3h', design: 'stored-offsets' }, day],
  ])('with %j gives a dedup table of %i s', (values, seconds) => {
    expect(windowOf({ ...kafka, ...values })).toBe(seconds);
  });
});

describe('time partitions with a stable event time', () => {
  const unpriced = { source: 'sqs', database: 'sqlserver', 'row-size': '100B', window: '7d', ...stable };

  test('replace only an inbox that is not small, in a store without a price', () => {
    expect(decide({ ...unpriced, throughput: '1000/s' }).design).toBe('inbox-table');
    expect(decide({ ...unpriced, throughput: '1001/s' }).design).toBe('time-partitioned-inbox');
    expect(decide({ ...unpriced, source: 'kafka', throughput: '2000/s' }).design).toBe('stored-offsets');
  });

  test('need no saving if only they fit', () => {
    const small = { ...sqs, ...stable, throughput: '100/s' };
    expect(decide(small).design).toBe('inbox-table');
    expect(decide({ ...small, 'inbox.freeDisk': '11.5GB' }).design).toBe('time-partitioned-inbox');
  });
});

test('the limit of a unique key has not grown with that of a small inbox', () => {
  const insert = { ...kafka, effect: 'insert' };
  expect(decide({ ...insert, throughput: '290/s' }).design).toBe('natural-idempotence');
  expect(decide({ ...insert, throughput: '310/s' }).design).toBe('inbox-table');
  const defaults = { 'inbox.small.bytes': '100GB', 'inbox.small.insertRate': '1000/s' };
  expect(decide({ ...insert, ...defaults, throughput: '310/s' }).design).toBe('inbox-table');
  const lower = { 'inbox.small.insertRate': '200/s' };
  expect(decide({ ...insert, ...lower, throughput: '290/s' }).design).not.toBe('natural-idempotence');
});

test.each<[Given, RegExp]>([
  [
    { ...kafka, cost: 'aws' },
    /Decide How late can a resend come\?.* costs \$469 a month instead of \$556: --resend-delay 10min /,
  ],
  [
    { ...sqs, cost: 'aws' },
    /Decide first Does a resend keep the event's time\?.* \$704 a month instead of \$4,619: --stable-event-time /,
  ],
  [
    { ...kafka, 'inbox.freeDisk': '10GB' },
    /no safe design fits at this window, unless resends come within 10 min \(--resend-delay\)\./,
  ],
  [
    { ...sqs, 'inbox.freeDisk': '1TB' },
    /no safe design fits at this window, unless resends keep their event time \(--stable/,
  ],
  [{ ...sqs, 'inbox.freeDisk': '10GB' }, /no safe design fits at this window\./],
])('the summary of %j names what would make it cheaper', (values, text) => {
  expect(print(values)).toMatch(text);
});
