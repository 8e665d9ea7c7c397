import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { designOf } from '../../../src/model/index.ts';
import { inputs } from '../../../src/model/inputs/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { findSystem, type Role, systemIds } from '../../../src/systems/index.ts';
import { type Given, withoutKind } from '../given.ts';
import { withValues } from '../../../src/model/inputs/profile.ts';
import { byEffort } from '../../effort.ts';
import { listLimits, listRemedies } from '../inspect.ts';

// Listed here independently of the capability table that is under test.
const withPartitions = ['postgres', 'mysql', 'sqlserver'];
const withTtl = ['mongodb', 'dynamodb', 'cassandra', 'redis'];
const stores = [...withPartitions, ...withTtl, 'sqlite', 'rocksdb'];

const capacityRule =
  /ceiling|keep-up|too-slow|too-large|below-load|disk-fills|exceeds-memory|refuses-writes|never-ends/;
const quick = { comparison: false, unused: false };

const systemsAs = (role: Role): readonly string[] => systemIds.filter((id) => findSystem(id)?.roles.includes(role));

/** 0.01 to 1,000,000 msg/s, with some limits stated. */
const loads: fc.Arbitrary<Given> = fc.record(
  {
    'workload.throughput': fc.noBias(fc.integer({ min: -20, max: 60 })).map((tenths) => `${10 ** (tenths / 10)}/s`),
    'effect.transactionTime': fc.constantFrom('0.1 ms', '5 ms'),
    'source.partitions': fc.constantFrom('12', '1000'),
    'inbox.freeDisk': fc.constantFrom('1 GB', '10 TB'),
    'inbox.memory': fc.constantFrom('1 GB', '1 TB'),
    'producer.upstreamHorizon': fc.constantFrom('none', '10 min', '30 d'),
  },
  { requiredKeys: ['workload.throughput'] },
);

function missingCapabilities({ profile, recommendation }: Plan): readonly string[] {
  const [design, { parts, guarantee }] = [designOf(recommendation).id, recommendation];
  const at = (path: string): unknown => profile.inputs.get(path)?.value;
  const storeIsIn = (ids: readonly string[]): boolean => ids.some((id) => id === at('inbox.store'));
  const { source, effect } = profile.systems ?? {};
  const isAtomic = design === 'stored-position' || (design === 'keyed-inbox' && guarantee === 'full');
  const lacks = {
    partitions: parts.includes('drop-partitions') && !storeIsIn(withPartitions),
    ttl: parts.includes('ttl') && !storeIsIn(withTtl),
    log: (design === 'stored-position' || design === 'broker-transactions') && at('source.kind') !== 'log',
    offsets: design === 'stored-position' && [source, effect].some((each) => each?.designs.includes(design) === false),
    // A sink commits its offsets in a transaction of its own.
    transaction: isAtomic && !parts.includes('kept-by-the-sink') && at('effect.transactional') !== true,
    atomicKeys: design === 'keyed-inbox' && isAtomic && storeIsIn(['redis', 'cassandra']) && effect?.id !== 'redis',
    providerKey:
      design === 'external-idempotency-key' &&
      at('effect.idempotencyKeyWindow') === undefined &&
      effect?.designs.includes(design) !== true,
  };
  return Object.entries(lacks).flatMap(([name, isLacking]) => (isLacking ? [name] : []));
}

function violations(given: Given): readonly string[] {
  const first = plan(withoutKind(given), quick);
  const { design, name, feasible } = first.recommendation;
  const interval = first.provisioning.designs.find(({ selected }) => selected)?.partitionInterval;
  const stated: Given = {
    ...(design && { design }),
    ...(interval && { 'inbox.retention.partition': `${interval} s` }),
  };
  const again = plan(withoutKind({ ...given, ...stated }), quick);
  // In the review of a design with a window, an assumed replay turns its warning into a failure.
  const warned = new Set(first.findings.filter(({ basis }) => basis === 'assumed').map(({ rule }) => rule));
  const failures = again.findings.filter(
    ({ rule, level, basis }) =>
      level === 'failure' && capacityRule.test(rule) && !(basis === 'assumed' && warned.has(rule)),
  );
  const useless = listRemedies(first).filter(({ input, value, with: others, limit }) =>
    listLimits(plan(withValues(first.profile, { [input]: value, ...others }), quick)).includes(limit),
  );
  return [
    ...missingCapabilities(first),
    ...(again.recommendation.name === name ? [] : ['the review changed the recommendation']),
    ...(feasible === false ? [] : failures.map(({ rule }) => rule)),
    ...useless.map(({ text }) => `${text} does not help`),
  ];
}

const sources = systemsAs('source').map((source, seed) => ({ source, seed }));
/** A log with offsets, a log with sequence numbers, a queue and a webhook. */
const typicalSources = sources.filter(({ source }) => ['kafka', 'kinesis', 'sqs-standard', 'webhook'].includes(source));

test.each(byEffort(typicalSources, sources))(
  'from $source, every store and effect gets a design that it can run',
  ({ source, seed }) => {
    const cases = stores.flatMap((store) =>
      inputs['effect.kind'].choices.map((kind) => ({
        'source.system': source,
        [findSystem(store) === undefined ? 'inbox.store' : 'effect.system']: store,
        'effect.kind': kind,
      })),
    );
    for (const [index, load] of fc.sample(loads, { seed, numRuns: cases.length }).entries()) {
      const given = { ...cases[index], ...load };
      expect(violations(given), JSON.stringify(given)).toEqual([]);
    }
  },
);

test('any effect system with any dedup store gets a design that it can run', () => {
  const systems = fc.record({
    'source.system': fc.constantFrom(...systemsAs('source')),
    'effect.system': fc.constantFrom(...systemsAs('effect')),
    'effect.harm': fc.constantFrom(...inputs['effect.harm'].choices),
    'inbox.store': fc.constantFrom(...stores),
  });
  fc.assert(
    fc.property(systems, loads, (named, load) => {
      expect(violations({ ...named, ...load })).toEqual([]);
    }),
    { seed: 1, numRuns: byEffort(25, 200) },
  );
});
