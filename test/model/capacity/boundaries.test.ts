import { expect, test } from 'vitest';
import { loadProfile, plan, type Plan, type ProfileValues } from '../../../src/index.ts';
import { firstFix, listLimits, listRemedies } from '../inspect.ts';

// In each case, one limit alone decides the plan.

const planWith = (values: ProfileValues): Plan => plan(loadProfile({ values }));
const listRules = ({ findings }: Plan): readonly string[] => findings.map(({ rule }) => rule);
const read = ({ figures }: Plan, id: string): number => figures.get(id)?.value ?? Number.NaN;
const oneShard = { shards: 1 };

test('a database above its target utilization is near capacity, even if the high estimate fits', () => {
  const planOn = (utilization: string): Plan =>
    planWith({
      design: 'inbox-table',
      workload: { throughput: '500/s', peakFactor: 1 },
      source: { system: 'sqs-standard' },
      effect: { system: 'postgres' },
      inbox: { window: '1 h', messagesPerTransaction: 1 },
      provision: { ...oneShard, utilization: '70%', existing: { vcpus: 4, utilization } },
    });
  const busy = planOn('65%');
  expect(read(busy, 'provision.vcpusHigh')).toBeLessThan(4 * (1 - 0.65));
  expect(listRules(busy)).toContain('store.near-capacity');
  expect(listRules(planOn('50%'))).not.toContain('store.near-capacity');
});

test('wide rows in MySQL get a larger instance for their disk bandwidth alone', () => {
  const planRows = (length: string): Plan =>
    planWith({
      design: 'inbox-table',
      workload: { throughput: '1000/s', peakFactor: 1 },
      source: { system: 'sqs-standard' },
      effect: { system: 'mysql' },
      inbox: {
        window: '1 h',
        key: { order: 'random' },
        columns: [{ type: 'text', length }],
        messagesPerTransaction: 50,
      },
      provision: { ...oneShard, utilization: '70%' },
    });
  const [narrow, wide] = [planRows('15 B'), planRows('1500 B')];
  expect([narrow, wide].map((planned) => read(planned, 'provision.nodeVcpus'))).toEqual([2, 4]);
  const usageOfSmaller = (need: string, capacity: string): number => read(wide, need) / read(narrow, capacity);
  expect(usageOfSmaller('provision.vcpus', 'provision.nodeVcpus')).toBeLessThan(0.7);
  expect(usageOfSmaller('provision.iops', 'provision.nodeIops')).toBeLessThan(0.7);
  expect(usageOfSmaller('provision.bandwidth', 'provision.nodeBandwidth')).toBeGreaterThan(0.7);
});

// A transaction has at most 100 items: one offset, and an effect and a key for each of 49 messages.
// The offset item takes 1,000 write units/s, so at 70% and two units per write it allows 350 transactions/s.
test.each([
  [49 * 350 - 100, [49]],
  [49 * 350 + 100, []],
])('the batches advised for DynamoDB at %i msg/s are %j', (throughput, batches) => {
  const planned = planWith({
    design: 'stored-offsets',
    workload: { throughput: `${throughput}/s`, peakFactor: 1 },
    source: { system: 'kafka', partitions: 1 },
    effect: { system: 'dynamodb' },
    inbox: { messagesPerTransaction: 1 },
    provision: { ...oneShard, utilization: '70%' },
  });
  expect(listLimits(planned)).toContain('store.overloaded');
  const advised = listRemedies(planned).filter(({ input }) => input === 'inbox.messagesPerTransaction');
  expect(advised.map(({ value }) => value)).toEqual(batches);
});

test('the longest Service Bus lock, 5 min, is advised for 250 s of work but not for 290 s', () => {
  const listCorrections = (workTime: string) =>
    firstFix(
      planWith({
        workload: { throughput: '10/h' },
        source: { system: 'service-bus', lease: '1 min' },
        consumer: { workTime, leaseRenewal: '0 s' },
        inbox: { messagesPerTransaction: 1 },
        provision: oneShard,
      }),
    )?.options.flat();
  const longestLock = expect.objectContaining({ input: 'source.lease', value: 300 });
  expect(listCorrections('250 s')).toContainEqual(longestLock);
  const corrections = listCorrections('290 s');
  expect(corrections?.length).toBeGreaterThan(0);
  expect(corrections).not.toContainEqual(longestLock);
});

test('a claim that is shorter than a batch is harmless for one relay, and infeasible for two', () => {
  // A batch takes 100 × 100 ms = 10 s.
  const planRelays = (relays: number, claimLease: string): Plan =>
    planWith({
      workload: { throughput: '1/s' },
      source: { system: 'kafka' },
      effect: { system: 'postgres' },
      outbox: { relays, claim: 'lease', claimLease, batch: 100, publishTime: '100 ms', restartRate: '1/day' },
      inbox: { messagesPerTransaction: 1 },
      provision: oneShard,
    });
  const rule = 'outbox.claim-shorter-than-batch';
  const planned = planRelays(2, '5 s');
  const cure = firstFix(planned);
  expect([planned.recommendation.feasible, listLimits(planned)]).toEqual([false, [rule]]);
  expect(cure?.rules).toEqual([rule]);
  expect(cure?.options.flat()).toContainEqual(expect.objectContaining({ input: 'outbox.claimLease', value: 20 }));
  for (const harmless of [planRelays(1, '5 s'), planRelays(2, '20 s')]) {
    expect(listLimits(harmless)).toEqual([]);
    expect(firstFix(harmless)).toBeUndefined();
  }
});
