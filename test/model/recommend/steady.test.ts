import { expect, test } from 'vitest';
import { presetNames, profileSources } from '../../../src/files/profile-files.ts';
import { contextOf } from '../../../src/model/evaluation/evaluation.ts';
import { type Profile, withValues } from '../../../src/model/inputs/profile.ts';
import { configure } from '../../../src/model/recommend/decision.ts';
import { decide } from '../../../src/model/recommend/ranking.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { loadExample, planOn } from '../cost/priced.ts';
import { combine, sampleCases } from '../../sample-cases.ts';
import type { Given } from '../given.ts';
import { listRejections } from '../inspect.ts';

/** From 1 to 1,000,000 msg/s, ten steps per decade. */
const rates = Array.from({ length: 61 }, (_, step) => 10 ** (step / 10));

/** The recommended designs over a rising throughput, without repetitions in a row. */
const listStages = (profile: Profile, over = rates): readonly string[] =>
  over
    .map((rate) => configure(withValues(profile, { 'workload.throughput': rate })).choice.recommended.key)
    .filter((key, index, all) => key !== all[index - 1]);

const loadPreset = (preset: string, service?: string): Profile =>
  loadProfile(
    { preset, flags: service === undefined ? [] : [{ flag: '--cost', path: 'cost.service', text: service }] },
    profileSources('.'),
  );

test.each(sampleCases(presetNames(), 3))(
  'a design that %s has outgrown is not recommended again at a higher rate',
  (preset) => {
    const stages = listStages(loadPreset(preset));
    expect(stages).toEqual([...new Set(stages)]);
  },
);

const services = ['aws-rds', 'aws-rds-mysql', 'aws-aurora', 'aws-dynamodb', 'aws-elasticache', 'gcp-cloud-sql'];
const settings: readonly Given[] = [
  {},
  { 'source.kind': 'queue' },
  { 'source.kind': 'queue', 'effect.kind': 'append' },
  { 'source.kind': 'queue', 'producer.stableEventTime': 'true' },
  { 'inbox.key.order': 'time-ordered', 'inbox.window': '30 d' },
  { 'source.kind': 'queue', 'inbox.freeDisk': '2 GB' },
  { 'provision.existing.iops': '500', 'provision.existing.utilization': '10%' },
  { 'inbox.messagesPerTransaction': '20', 'producer.upstreamShare': '10%' },
];

// Partitions are chosen by the whole bill. That of Cloud SQL rises in large steps, at other rates for each design, so
// the saving falls below its threshold and passes it again.
const isStepped = (service: string, given: Given) => service === 'gcp-cloud-sql' && 'producer.stableEventTime' in given;

test.each(
  sampleCases(
    combine(services, settings).filter(([service, given]) => !isStepped(service, given)),
    2,
  ),
)('on %s with %j, an outgrown design is not recommended again at a higher rate', (service, given) => {
  const stages = listStages(loadExample({ 'cost.service': service, ...given }));
  expect(stages).toEqual([...new Set(stages)]);
});

test('partitions replace an inbox table for a clear saving, but not for a few dollars', () => {
  const profile = loadPreset('payments-ledger-queue', 'aws-rds');
  const steps = Array.from({ length: 40 }, (_, step) => 10 * (step + 1));
  expect(listStages(profile, steps)).toEqual(['keyedInbox']);
  // The preset's ids are time-ordered, which makes deletes cheap at any rate.
  const random = withValues(profile, { 'inbox.key.order': 'random' });
  expect(listStages(random, [10, 20_000])).toEqual(['keyedInbox', 'keyedInboxPartitioned']);
});

test.each(['aws-rds', 'aws-aurora', 'aws-aurora-io-optimized', 'gcp-cloud-sql'])(
  'the worked example keeps its design on %s',
  (service) => {
    expect(listStages(loadPreset('payments-ledger', service), [2000])).toEqual(['storedPositionNarrow']);
  },
);

test('no price of storage replaces a small inbox by stored offsets', () => {
  // The inbox takes 200 × 7 d × 120 B with headroom on two nodes: 32.4 GiB.
  const at = (price: number) =>
    planOn(
      'aws-rds',
      { 'workload.throughput': '200/s', 'inbox.rowSize': '120 B' },
      `services: {aws-rds: {prices: {storage: ${price}}}}`,
    ).recommendation;
  expect(at(1).key).toBe('keyedInbox');
  expect(at(10).key).toBe('keyedInbox');
});

test('a small inbox gives way to offsets on a database without the IOPS for it', () => {
  const given = { 'workload.throughput': '100/s', 'inbox.memory': '100 MB', 'inbox.messagesPerTransaction': '10' };
  const at = (iops: string) => planOn('aws-rds', { ...given, 'provision.existing.iops': iops });
  expect(at('3000').recommendation.key).toBe('keyedInbox');
  expect(at('150').recommendation.key).toBe('storedPositionNarrow');
  expect(listRejections(at('150'))).toContainEqual(
    expect.objectContaining({ key: 'keyedInbox', reason: expect.stringMatching(/^Overloads/) }),
  );
});

test.each(['dynamodb', 'mongodb'])(
  'on %s, offsets and a dedup table are recommended only if they write less than an inbox',
  (store) => {
    const keyOf = (given: Given) => decide(contextOf(loadExample({ 'inbox.store': store, ...given }))).key;
    expect(keyOf({})).toBe('keyedInboxExpiring');
    expect(keyOf({ 'inbox.messagesPerTransaction': '20', 'producer.upstreamShare': '10%' })).toBe(
      'storedPositionNarrow',
    );
  },
);
