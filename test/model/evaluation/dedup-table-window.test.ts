import { describe, expect, test } from 'vitest';
import { type Plan, renderDdl, renderText } from '../../../src/index.ts';
import { plainText } from '../../../src/report/content.ts';
import { describeWindow } from '../../../src/report/sections/window-verdict.ts';
import { planOf, planPreset } from '../../ddl/plans.ts';

const kafka = { source: { system: 'kafka' }, effect: { system: 'postgres' } };
const ledger = (values = {}): Plan => planPreset('payments-ledger', values);
const summarize = (plan: Plan): string => renderText(plan).replaceAll(/\s+/g, ' ');
const judgeWindow = (plan: Plan): string => plainText(describeWindow(plan) ?? '');
const levelOf = (plan: Plan, rule: string) => plan.findings.find((finding) => finding.rule === rule)?.level;
const behindRelay = (outbox: Record<string, string>, more = {}): Plan =>
  planOf({ ...kafka, producer: { upstreamHorizon: 'none' }, outbox: { restartTime: '30 s', ...outbox }, ...more });

describe("the dedup table's window", () => {
  test.each([
    ['upstream resends', ledger(), 600 * 1.2],
    [
      'a relay outage',
      planPreset('outbox-to-broker', { design: 'stored-offsets', producer: { upstreamHorizon: 'none' } }),
      8 * 3600 * 1.2,
    ],
    ['an assumed relay outage', behindRelay({}), 3600 * 1.2],
    ['a relay that is down as long as a consumer', behindRelay({}, { horizons: { outage: '5 h' } }), 6 * 3600],
    ['a lease', behindRelay({ outage: '1 min', claimLease: '5 min' }), 360],
    ['an offset flush', behindRelay({ outage: '30 s', flushInterval: '60 s' }), 90 + 60],
    ['a resend that waits for the relay', ledger({ outbox: { outage: '20 min' } }), 1800 * 1.2],
  ])('covers %s in the plan and in the SQL', (_, plan, seconds) => {
    expect(plan.figures.get('narrowCheck.window')?.value).toBeCloseTo(seconds);
    expect(plan.dedupTableWindow?.covered).toBe(true);
    expect(renderDdl(plan, 'postgres')).toContain(`interval '${seconds} seconds'`);
  });

  test('rests on an assumption while one delay is unknown, and is not marked as covered', () => {
    const plan = behindRelay({}, { producer: { upstreamRetryRate: '1%' } });
    expect(plan.dedupTableWindow?.covered).toBeUndefined();
    // Only the relay outage of 1 h gets a margin.
    expect(plan.figures.get('narrowCheck.safeWindow')?.value).toBeCloseTo(3600 * 1.2);
    expect(judgeWindow(plan)).toMatch(/^1 d covers [^.]*, as assumed/);
    expect(summarize(plan)).toContain(
      'if resends and relay outages together delay a duplicate by at most 1 d (--resend-delay)',
    );
    expect(summarize(plan)).toContain('How late can a resend come? 1 d is assumed');
    expect(levelOf(plan, 'window.resend-delay-unknown')).toBe('warning');
    expect(renderDdl(plan, 'postgres')).toContain('This window is an assumption');
  });

  test.each([
    ['20 s', 'failure'],
    ['10 min', 'warning'],
    ['61 min', 'warning'],
    ['72 min', undefined],
  ])('of %s is judged against a stated restart and an assumed outage: %s', (length, level) => {
    expect(levelOf(behindRelay({}, { inbox: { shortWindow: { length } } }), 'window.resend-not-covered')).toBe(level);
  });

  test('is provisioned for an outage and its drain', () => {
    // 2 h down, 1 h to drain at three times the rate, and the usual 792 s, next to 24 offset rows.
    const bytes = (2000 * (3 * 3600 + 792) + 24) * 120;
    expect(ledger().provisioning.designs[0]?.dataBytes).toBeCloseTo(bytes);
    const withDisk = (freeDisk: number) => ledger({ design: 'stored-offsets', inbox: { freeDisk } });
    expect(levelOf(withDisk(bytes - 1), 'inbox.disk-fills-first')).toBe('failure');
    expect(levelOf(withDisk(bytes + 1), 'inbox.disk-fills-first')).toBeUndefined();
  });
});

describe('the summary', () => {
  test('gives the verdict on the window that is built', () => {
    expect(summarize(ledger())).toMatch(
      /publishes again\) comes within 12 min, which is the preset's 10 min plus a margin.* Delete ids in batches, after 12 min/,
    );
    expect(judgeWindow(ledger())).toContain('✓ 12 min covers an upstream resend (10 min) with 2 min to spare');
    expect(summarize(ledger())).not.toContain('for 7 d');
    expect(judgeWindow(ledger({ design: 'inbox-table' }))).toMatch(
      /^7 d covers .* with no margin\. Unknown delays: dead-letter redrives\./,
    );
    expect(judgeWindow(ledger({ design: 'inbox-table', horizons: { deadLetter: 'none' } }))).toMatch(
      /✓ 7 d covers .* with no margin/,
    );
    expect(summarize(ledger({ inbox: { shortWindow: { length: '1 min' } } }))).toContain(
      '✗ The short dedup window of 1 min does not cover the longest resend delay (10 min)',
    );
    expect(judgeWindow(behindRelay({}))).not.toContain('✓');
    expect(summarize(planPreset('telemetry'))).not.toMatch(/Keep (?:ids|keys)/);
  });

  test.each([
    ['auto.offset.reset=none', {}, { consumer: { offsetReset: 'none' } }],
    ['isolation.level=read_committed', {}, { practices: { readers: 'read-committed' } }],
    ['the same event time', { design: 'time-partitioned-inbox' }, { producer: { stableEventTime: true } }],
    [
      'the same event time',
      { inbox: { shortWindow: { retention: 'drop-partitions' } } },
      { producer: { stableEventTime: true } },
    ],
  ])('requires %s until the profile confirms it', (condition, values, confirmation) => {
    expect(summarize(ledger(values))).toContain(condition);
    expect(summarize(ledger({ ...values, ...confirmation }))).not.toContain(condition);
  });
});

test.each([
  { source: { failover: true } },
  { practices: { handsOff: true } },
  { source: { order: 'none' }, consumer: { instances: 6, concurrency: 64 } },
])('%j leads to an inbox', (values) => {
  expect(ledger(values).recommendation.design).toBe('inbox-table');
  expect(ledger({ ...values, design: 'stored-offsets' }).review?.verdict).toBe('unsafe');
});

test('one handler per partition keeps stored offsets', () => {
  const values = { source: { order: 'none' }, consumer: { instances: 6, concurrency: 4 } };
  expect(ledger(values).recommendation.design).toBe('stored-offsets');
});

test('read_uncommitted behind a transactional producer is a failure', () => {
  const producer = { system: 'kafka-transactions', upstreamHorizon: 'none' };
  const plan = planOf({ ...kafka, producer, practices: { readers: 'read-uncommitted' } });
  expect(levelOf(plan, 'transaction.readers-uncommitted')).toBe('failure');
});

test('the SQL shows a window that is too short while another design runs today', () => {
  const plan = ledger({ practices: { reliesOn: 'keyed-inbox' }, inbox: { shortWindow: { length: '1 min' } } });
  expect(renderDdl(plan, 'postgres')).toContain('Failure (window.resend-not-covered)');
});

// The ledger is down for 2 h, and gains 4,000 msg/s on a backlog of 14,400,000 messages, which takes another hour.
describe.each(['mongodb', 'dynamodb'] as const)('a TTL in %s', (system) => {
  const offsets = { effect: { system }, design: 'stored-offsets' };

  test("makes the dedup table's window outlast the outage and its drain, in the plan and in the code", () => {
    const plan = ledger(offsets);
    expect(plan.figures.get('narrowCheck.window')?.value).toBeCloseTo(13_680);
    expect(plan.figures.get('narrowCheck.rows')?.value).toBeCloseTo(2000 * 13_680);
    expect(plan.figures.get('narrowCheck.backlogRows')?.value).toBe(14_400_000);
    expect(plan.figures.get('narrowCheck.deletesPerSecond')?.value).toBe(0);
    expect(summarize(plan)).toContain('Let ids expire after 3 h 48 min');
    expect(judgeWindow(plan)).toContain(
      '✓ 3 h 48 min covers an upstream resend plus a consumer outage and its drain (3 h 10 min)',
    );
    expect(renderDdl(plan, system)).toContain('13680');
  });

  test.each(['none', '0 s'])('assumes nothing if the outage is stated as %s', (outage) => {
    const plan = planOf({ ...kafka, ...offsets, producer: { upstreamHorizon: '10 min' }, horizons: { outage } });
    expect(plan.figures.get('narrowCheck.window')?.value).toBeCloseTo(600 * 1.2);
  });

  test('assumes an outage of an hour if none is set, and does not mark the window as covered', () => {
    const unstated = { ...kafka, ...offsets, producer: { upstreamHorizon: '10 min' } };
    const plan = planOf(unstated);
    expect(plan.figures.get('narrowCheck.window')?.value).toBeCloseTo(4200 * 1.2);
    expect(judgeWindow(plan)).toMatch(/^1 h 24 min covers [^.]*, as assumed/);
    expect(summarize(plan)).toContain(
      'if resends, redrives and outages together delay a duplicate by at most 1 h 24 min',
    );
    expect(renderDdl(plan, system)).toContain('assumption');
    const stated = planOf({ ...unstated, inbox: { shortWindow: { length: '12 min' } } });
    expect(levelOf(stated, 'window.resend-not-covered')).toBe('warning');
  });

  test.each(['12 min', '2.5 h'])('makes a stated window of %s for the dedup table unsafe', (length) => {
    const plan = ledger({ ...offsets, inbox: { shortWindow: { length } } });
    expect([plan.dedupTableWindow?.covered, levelOf(plan, 'window.resend-not-covered')]).toEqual([false, 'failure']);
    expect(plan.verdict.safe).toBe(false);
  });
});

describe('an inbox window of 4 h, with resends for 2 h and an outage of 2 h that drains in 1 h', () => {
  const inbox = (store: string, more = {}): Plan =>
    ledger({
      effect: { system: store },
      design: 'inbox-table',
      producer: { upstreamHorizon: '2 h' },
      horizons: { replay: 'none' },
      inbox: { window: '4 h' },
      ...more,
    });

  test.each([
    ['MongoDB', inbox('mongodb')],
    ['DynamoDB', inbox('dynamodb')],
    ['Redis', inbox('redis')],
    ['claims', inbox('redis', { design: 'claim' })],
  ])('is too short with a TTL: %s', (_, plan) => {
    expect(plan.figures.get('window.required')?.value).toBe(5 * 3600);
    expect(levelOf(plan, 'window.not-covered')).toBe('failure');
    // One producer retry per second, for the hour that is not covered.
    expect(plan.figures.get('escape.delayedResend')?.value).toBeCloseTo(3600);
  });

  test('is enough in SQL, whose cleanup waits for the consumers', () => {
    expect(levelOf(inbox('postgres'), 'window.not-covered')).toBeUndefined();
  });
});
