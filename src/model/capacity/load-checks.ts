import { printEstimate, printQuantity, printSignificant } from '../../units/index.ts';
import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, findKeyTable, hasTable, oncePerDesign } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { vocabulary } from '../formula/vocabulary.ts';
import { memoizeBy } from '../inputs/memoize.ts';
import { choice, quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import type { Store } from '../stores/store.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { countShards } from '../tables/load-settings.ts';
import type { Change, Check } from './check.ts';
import { listStoredTables } from './demand.ts';
import { findSizeLimit } from './largest-size.ts';
import { findTargetUtilization, holdsEffect, prepareLoad, sizeLoadAtLimit } from './load.ts';
import { findPlannedMachine, provenNode, statesDatabase } from './machines.ts';
import { listUsage, type Usage } from './usage.ts';
import { roundCapacity } from './usual-values.ts';

/** The inputs that can relieve an overloaded store, by the kind of capacity that the store provisions. */
const remedies: Readonly<Record<Store['medium'], Check['raisedBy']>> = {
  disk: ['inbox.messagesPerTransaction', 'provision.shards'],
  memory: ['provision.shards'],
  items: ['inbox.messagesPerTransaction', 'source.partitions'],
};

const listUsageAtLimit = oncePerDesign((context, design) =>
  listUsage(context.profile, sizeLoadAtLimit(context, design)),
);

/** NaN if no utilization is known. */
const findHighest = (usage: readonly Usage[], rate: (each: Usage) => number): number =>
  usage.length === 0 ? Number.NaN : Math.max(...usage.map(rate));

const { longest } = vocabulary;

function describeBottleneck(context: DesignContext, design: Design, end: 'low' | 'high'): string {
  const load = sizeLoadAtLimit(context, design);
  const [worst] = listUsageAtLimit(context, design).toSorted((one, other) => other[end] - one[end]);
  const subject = load.read('load.shards') > 1 ? 'each shard needs' : 'the peak needs';
  const size = findSizeLimit(context, design);
  // For an in-memory store, name the size limit instead of the command rate if the size needs more shards.
  const isMemory =
    end === 'low' && storeOf(context.profile).medium === 'memory' && (size?.ratio ?? 0) > (worst?.low ?? 0);
  const other = end === 'low' ? size?.describe() : describeUnproven(context, design);
  const usage = worst?.resource.describe(load);
  return `${subject} ${((worst?.[end] ?? 0) > 1 && !isMemory ? usage : other) ?? usage ?? 'more than is available'}`;
}

/** The commits per second on one table of one shard at peak. NaN for a store that is no single database. */
export function countCommits({ profile, value }: Pick<DesignContext, 'profile' | 'value'>, design: Design): number {
  const { medium, transactions, id, isPerConsumer } = storeOf(profile);
  if (id === '' || medium !== 'disk' || !transactions || isPerConsumer) return Number.NaN;
  if (publishesOnly(profile))
    return (
      (value('traffic.peakPerSecond') ?? Number.NaN) /
      (quantity(profile, 'outbox.messagesPerTransaction') ?? 1) /
      countShards(profile)
    );
  const tables = listStoredTables(profile, design);
  const steps = Math.max(
    1,
    ...tables.map((table) => (table === consumerOutboxTable ? 1 : table.steps(profile).length)),
  );
  const batch = quantity(profile, 'inbox.messagesPerTransaction') ?? 1;
  // No batch of the handler reduces the commits of the workers that empty its outbox.
  const ofWorkers = tables.includes(consumerOutboxTable)
    ? (value('consumerOutbox.commitsPerSecond') ?? 0) * (quantity(profile, 'workload.peakFactor') ?? 1)
    : 0;
  return ((steps * (value('inbox.peakInsertsPerSecond') ?? Number.NaN)) / batch + ofWorkers) / countShards(profile);
}

/**
 * The commits/s on one table above which the plan warns of contention. The model assumes that throughput grows linearly
 * with CPU, but a public benchmark of a similar design on 96 vCPUs reached under a quarter of the predicted rate.
 */
export const provenCommits = 20_000;

/** The IOPS of one shard at peak. NaN if the user has said what their volume delivers. */
const countIops = (context: DesignContext, design: Design): number =>
  context.profile.inputs.has('provision.existing.iops')
    ? Number.NaN
    : sizeLoadAtLimit(context, design).read('provision.iops');

function describeUnproven(context: DesignContext, design: Design): string {
  const commits = countCommits(context, design);
  return commits > provenCommits
    ? `${printEstimate(commits, '1')} commits/s on one table. Above ${printEstimate(provenCommits, '1')}, contention is likely, so the estimated capacity is an upper bound`
    : `about ${printSignificant(countIops(context, design), '1', 3)} IOPS, and few nodes sustain more than ${printEstimate(provenNode.iops, '1')}`;
}

/**
 * The fraction of the free capacity that the design uses, divided by the target utilization. A fix must bring this to 1
 * or less, so it has to work for the central estimate of the load and not only for the optimistic one.
 */
function compareWithTarget(context: DesignContext, design: Design): number {
  const { profile } = context;
  const usage = listUsage(profile, prepareLoad(context, design)(findPlannedMachine(profile)));
  return findHighest(usage, ({ pressure, low }) => (low > 0 ? pressure : 0)) / findTargetUtilization(profile);
}

/**
 * The capacities of an existing database that a profile can state. `input` is the capacity, and `used` is the input
 * with its current utilization. `other` is the metric for what the existing workload consumes, and `provision.<name>`
 * is the metric for what the design adds.
 */
const statedLimits = [
  {
    input: 'provision.existing.vcpus',
    used: 'provision.existing.utilization',
    name: 'vcpus',
    other: 'provision.otherVcpus',
    unit: 'vCPUs',
  },
  {
    input: 'provision.existing.iops',
    used: 'provision.existing.iopsUtilization',
    name: 'iops',
    other: 'provision.otherIops',
    unit: 'IOPS',
  },
] as const;

/** The size at which the user's database carries its present load and the design, if one node can. */
function resizeDatabase(context: DesignContext, design: Design): Change | undefined {
  const { profile } = context;
  const { read } = sizeLoadAtLimit(context, design);
  const limits = statedLimits.flatMap((limit) => {
    const now = quantity(profile, limit.input);
    const atTarget = (read(limit.other) + read(`provision.${limit.name}`)) / findTargetUtilization(profile);
    // A size that the high estimate exceeds would only turn the failure into a warning.
    const needed = Math.ceil(
      Math.max(atTarget, limit.name === 'vcpus' ? read(limit.other) + read('provision.vcpusHigh') : 0),
    );
    return now === undefined
      ? []
      : [{ ...limit, isRaised: needed > now, size: needed > now ? roundCapacity(limit.input, needed) : now }];
  });
  const raised = limits.filter(({ isRaised }) => isRaised);
  const [first, second] = raised;
  if (first === undefined || raised.some(({ name, size }) => size > findPlannedMachine(profile)[name]))
    return undefined;
  // The existing workload does not grow with the database, so the fix also lowers the stated utilization.
  const fractions = limits.map(({ used, other, size }) => [used, read(other) / size] as const);
  return {
    input: first.input,
    value: first.size,
    with: { ...(second && { [second.input]: second.size }), ...Object.fromEntries(fractions) },
    text: `a database with ${raised.map(({ size, unit }) => `${printQuantity(size, '1')} ${unit}`).join(' and ')}`,
  };
}

const threshold: NonNullable<Check['threshold']> = {
  inputs: ['workload.throughput'],
  appears: 'Even the optimistic estimate overloads your database.',
  clears: 'Your database may take the load.',
};

/** Whether the store takes the load: a failure at the optimistic estimate, and a warning at the pessimistic one. */
export const listLoadChecks = memoizeBy((profile, design: Design): readonly Check[] => {
  const { load, medium } = storeOf(profile);
  const isUsed =
    listStoredTables(profile, design).length > 0 ||
    hasDedupTable(design) ||
    (load !== undefined && holdsEffect(profile));
  if (!isUsed) return [];
  const isProducer = publishesOnly(profile);
  const order = isProducer ? 'outbox.key.order' : 'inbox.key.order';
  const hasRandomKeys = (isProducer || findKeyTable(design) !== undefined) && choice(profile, order) === 'random';
  const byMedium = medium === 'items' && !hasTable(design, 'offsets') ? [] : remedies[medium];
  // The plan neither batches nor shards the business transactions of a producer.
  const raisedBy = isProducer ? [] : byMedium;
  // A fix must not leave the warning of the next check, unless that is about the user's server, or about a table's
  // quota, which has a fix of its own.
  const clearsWarning = !statesDatabase(profile) && medium !== 'items';
  const switches =
    load !== undefined && hasRandomKeys
      ? [{ input: order, value: 'time-ordered', text: 'time-ordered keys' } as const]
      : [];
  return [
    {
      available: 1,
      raisedBy,
      switches,
      rule: 'store.overloaded',
      implies: 'store.near-capacity',
      needed: (context) =>
        longest(
          findHighest(listUsageAtLimit(context, design), ({ low }) => low),
          findSizeLimit(context, design)?.ratio ?? Number.NaN,
        ),
      resize: (context) => resizeDatabase(context, design),
      goal: (context) =>
        Math.max(
          compareWithTarget(context, design),
          clearsWarning ? findHighest(listUsageAtLimit(context, design), ({ high }) => high) : 0,
        ),
      problem: (context) => describeBottleneck(context, design, 'low'),
      // Search for a throughput threshold only if the profile describes a database. Otherwise the limit is the largest
      // available node, which overloads at a rate too far from the planned one to be worth the search.
      ...(statesDatabase(profile) && { threshold }),
    },
    {
      available: 1,
      raisedBy,
      rule: 'store.near-capacity',
      isAdvisory: true,
      resize: (context) => resizeDatabase(context, design),
      needed: (context) =>
        longest(
          findHighest(listUsageAtLimit(context, design), ({ high }) => high),
          longest(countCommits(context, design) / provenCommits, countIops(context, design) / provenNode.iops),
        ),
      problem: (context) => describeBottleneck(context, design, 'high'),
    },
  ];
});
