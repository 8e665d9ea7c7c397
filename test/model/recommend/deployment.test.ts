import { expect, test } from 'vitest';
import { profileSources } from '../../../src/files/profile-files.ts';
import { countShards, designOf, type Plan, plan } from '../../../src/model/index.ts';
import { quantity, withValues } from '../../../src/model/inputs/profile.ts';
import { configure } from '../../../src/model/recommend/decision.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { printMoney } from '../../../src/units/money.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { Dice } from '../soundness/services.ts';

const sources = profileSources('.');
const load = (given: Given) =>
  loadProfile({ flags: Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text })) }, sources);
const planOf = (given: Given): Plan => plan(load(given), { details: false, unused: false });

const services: Readonly<Record<string, readonly string[]>> = {
  postgres: ['aws-rds', 'aws-aurora', 'gcp'],
  mysql: ['aws', 'gcp'],
  dynamodb: ['aws', 'aws-dynamodb-provisioned'],
  redis: ['aws', 'gcp'],
  mongodb: [],
  sqlserver: [],
};

/** Busy enough that batches and shards are common. */
function drawBusyService(seed: number): Given {
  const dice = new Dice(seed);
  const [source, store] = [dice.pick(['kafka', 'kafka', 'pubsub', 'rabbitmq']), dice.pick(Object.keys(services))];
  const drawn = {
    'source.system': source,
    'effect.system': store,
    'workload.throughput': `${Math.round(dice.between(500, 200_000))}/s`,
    'workload.peakFactor': dice.pick(['', '2', '5']),
    'source.partitions': source === 'kafka' ? dice.pick(['', '12', '64', '256']) : '',
    'inbox.key.type': dice.pick(['', 'uuid']),
    'producer.upstreamHorizon': dice.pick(['', '10min', '6h']),
    'cost.service': dice.pick(['', ...(services[store] ?? [])]),
    'producer.stableEventTime': dice.pick(['', 'true']),
  };
  return Object.fromEntries(Object.entries(drawn).filter(([, text]) => text !== ''));
}

const busy = Array.from({ length: byEffort(12, 400) }, (_, seed) => drawBusyService(seed + 1));

test.each(busy)('each design has the resources that it gets as the stated one: %j', (given) => {
  const planned = planOf(given);
  // Utilization is relative to the machine of the selected design.
  for (const { utilization: _utilization, bottleneck: _bottleneck, ...listed } of planned.provisioning.designs) {
    const design = designOf(listed);
    // A stated design keeps its default interval, so the listed one is stated too.
    const interval = listed.partitionInterval && { 'inbox.retention.partition': `${listed.partitionInterval} s` };
    const stated = planOf({ ...given, design: design.choices?.[0] ?? design.id, ...interval });
    // A name can stand for several designs, such as an inbox with or without TTL.
    if (stated.selected.key !== listed.key) continue;
    expect(stated.provisioning.designs[0]).toEqual(expect.objectContaining({ ...listed, selected: true }));
    expect([listed.batch ?? 1, listed.shards ?? 1, listed.usageMonthly, listed.writesPerSecond]).toEqual([
      quantity(stated.profile, 'inbox.messagesPerTransaction'),
      countShards(stated.profile),
      stated.cost?.usageMonthly,
      stated.figures.get(`design.${listed.key}.writesPerSecond`)?.value,
    ]);
    const rejection = planned.designs.find(({ key }) => key === listed.key)?.rejection;
    if (stated.cost !== undefined && rejection?.reason.includes('the monthly bill is') === true)
      expect(rejection.reason).toContain(`the monthly bill is ${printMoney(stated.cost.totalMonthly ?? Number.NaN)},`);
  }
});

/** From 1,000 to 250,000 msg/s, ten steps per decade. */
const rates = Array.from({ length: 25 }, (_, step) => 1000 * 10 ** (step / 10));

test.each(busy)('batching is never dropped as the throughput rises: %j', (given) => {
  const profile = load(given);
  const batches = rates.map((rate) =>
    quantity(
      configure(withValues(profile, { 'workload.throughput': rate })).context.profile,
      'inbox.messagesPerTransaction',
    ),
  );
  expect(batches.join(' ')).not.toMatch(/\d\d 1\b/);
});

const emails = {
  'source.system': 'sqs',
  'effect.kind': 'external-call',
  'inbox.store': 'redis',
  'cost.service': 'aws',
};

test.each(
  [1, 120, 900, 5000, 40_000, 150_000].flatMap((rate) => ['10min', '7d'].map((window) => [rate, window] as const)),
)('a cache for %i msg/s and %s is billed for the shards of its load', (rate, window) => {
  const { figures, profile } = planOf({ ...emails, 'workload.throughput': `${rate}/s`, 'inbox.window': window });
  expect(figures.get('cost.shards')?.value).toBe(countShards(profile));
});

test('keys that fit one node get one node', () => {
  // 12.4 GB exceed three quarters of the 13.07 GiB of the next smaller size.
  const { cost } = planOf({ ...emails, 'workload.throughput': '60/s' });
  expect(cost?.instance?.name).toBe('cache.r6g.xlarge');
  expect(cost?.totalMonthly).toBeCloseTo(2 * 730 * 0.411);
});

test.each<Given>([{}, { 'cost.service': 'aws' }])('offsets on DynamoDB are compared with their batch: %j', (prices) => {
  const { recommendation, provisioning, designs } = planOf({
    'source.system': 'kafka',
    'effect.system': 'dynamodb',
    'workload.throughput': '4000/s',
    'workload.peakFactor': '2',
    'source.partitions': '64',
    ...prices,
  });
  const offsets = provisioning.designs.find(({ key }) => key === 'storedPositionNarrow');
  expect(recommendation.key).toBe('keyedInboxExpiring');
  expect(offsets?.writesPerSecond).toBeCloseTo(4000 + 4000 / 49);
  expect(designs.map(({ rejected }) => rejected)).toContain(
    'Writes 4,080 rows/s even in batches of 49, against {expiringTable.writesPerSecond} for an inbox table with TTL.',
  );
});
