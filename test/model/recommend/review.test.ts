import { describe, expect, test } from 'vitest';
import { planToBuild } from '../../../src/model/index.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { inputs } from '../../../src/model/inputs/index.ts';
import { fillTemplate } from '../../../src/report/template.ts';
import { type Given, log, nothing, planOf } from '../given.ts';
import { failuresOf, findingOf, planned } from './planned.ts';

const ledger = (given: Given) => planned(given, 'payments-ledger');

test.each<[Given, string, boolean]>([
  [{ design: 'stored-position' }, 'recommended', false],
  [{ design: 'inbox-table' }, 'acceptable', false],
  [{ design: 'keyed-inbox', 'inbox.store': 'redis' }, 'weaker', false],
  [{ design: 'inbox-table', 'inbox.freeDisk': '100 GB' }, 'over-capacity', true],
  [{ design: 'inbox-table', 'inbox.window': '1 h' }, 'unsafe', true],
  [{ design: 'stored-offsets-only' }, 'unsafe', true],
  [{ design: 'at-most-once' }, 'unsafe', true],
  [{ design: 'broker-transactions' }, 'impossible', true],
])('%o is %s', (given, verdict, fails) => {
  const plan = ledger(given);
  expect(plan.recommendation.design).toBe('stored-offsets');
  expect(plan.review?.verdict).toBe(verdict);
  expect(failuresOf(plan).length > 0).toBe(fails);
});

test.each(inputs.design.choices)('%s can be reviewed even where it makes no sense', (design) => {
  const { model, findings } = planned({ design }, 'pubsub-to-payment-api');
  expect(model.review?.input).toBe('design');
  expect(JSON.stringify([fillTemplate(model.review?.headline ?? '', model), findings])).not.toContain('n/a');
});

describe('a window that is too short', () => {
  test('is a note if the inbox is not selected, and the finding names the rejected inbox', () => {
    const finding = findingOf(ledger({ 'inbox.window': '1 h' }), 'window.not-covered');
    expect(finding).toMatchObject({ level: 'info', concerns: { design: 'inbox-table', role: 'alternative' } });
    expect(finding?.message).toContain('inbox table (not recommended)');
  });

  test('does not concern stored offsets under review', () => {
    expect(failuresOf(ledger({ 'inbox.window': '1 h', design: 'stored-offsets' }))).toEqual([]);
  });

  const replayed: Given = { 'workload.throughput': '2000/s', 'horizons.replay': '30 d' };

  test.each([
    ['log', 'info'],
    ['queue', 'failure'],
  ])('on a %s has the level %s, and fails if an inbox is reviewed', (kind, level) => {
    const given = { ...replayed, 'source.kind': kind, 'inbox.window': '7 d' };
    expect(findingOf(planned(given), 'window.not-covered')?.level).toBe(level);
    expect(failuresOf(planned({ ...given, design: 'keyed-inbox' }))).toEqual(['window.not-covered']);
  });

  test.each(['log', 'queue'])('is never chosen by the planner on a %s', (kind) => {
    const given = { ...replayed, 'source.kind': kind };
    const reviewed = planned({ ...given, design: 'keyed-inbox' });
    expect(findingOf(planned(given), 'window.not-covered')).toBeUndefined();
    expect(failuresOf(reviewed)).toEqual([]);
    expect(reviewed.model.decisions).toContainEqual(
      expect.objectContaining({ input: 'inbox.window', value: 30 * 86_400 }),
    );
  });
});

test.each<[Given, string]>([
  [{}, 'time-partitioned inbox'],
  [{ 'producer.stableEventTime': 'false' }, 'inbox table'],
  [{ 'inbox.retention.kind': 'delete' }, 'inbox table'],
  [{ design: 'keyed-inbox' }, 'inbox table'],
  [{ ...log, design: 'inbox-table' }, 'inbox table'],
  [{ 'practices.reliesOn': 'nothing' }, 'time-partitioned inbox'],
])('with %o, the design to build is the %s', (given, name) => {
  const busy = { 'workload.throughput': '10000/s', 'inbox.store': 'postgres', 'producer.stableEventTime': 'true' };
  expect(planToBuild(planOf({ ...busy, ...given })).selected.name).toBe(name);
});

describe('design and the other inputs that name one', () => {
  test.each(['practices: { reliesOn: stored-position }', 'inbox: { retention: { kind: drop-partitions } }'])(
    'a contradiction with "%s" names both places',
    (line) => {
      const profile = { name: 'service.yaml', text: `design: inbox-table\n${line}\n` };
      expect(() => loadProfile({ profile }, nothing)).toThrow(/service\.yaml:1.*service\.yaml:2/s);
    },
  );

  test('the flag overrides what a file relies on', () => {
    const profile = { name: 'service.yaml', text: 'practices: { reliesOn: nothing }' };
    const loaded = loadProfile(
      { profile, flags: [{ flag: '--design', path: 'design', text: 'inbox-table' }] },
      nothing,
    );
    expect(loaded.inputs.has('practices.reliesOn')).toBe(false);
  });
});
