import type { RuleId, ValueId } from '../../generated/ids.ts';
import { printEstimate, printQuantity } from '../../units/index.ts';
import { bufferOf } from '../delivery/deliveries.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { constants } from '../formula/constants.ts';
import { memoize, memoizeBy } from '../inputs/memoize.ts';
import { flag, isStated, quantity, type Profile } from '../inputs/profile.ts';
import { describeSetting } from '../inputs/setting-names.ts';
import { hasTrait } from '../inputs/system.ts';
import { storeOf } from '../stores/index.ts';
import type { Store } from '../stores/store.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { countShards } from '../tables/load-settings.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { outboxTable } from '../tables/outbox.ts';
import { sectionOf, type TableSpec } from '../tables/table.ts';
import { type Change, type Check, makesInfeasible, type Terms } from './check.ts';
import { listDeadlines } from './deadlines.ts';
import { defaultHeadroom } from './demand-figures.ts';
import { listStoredTables } from './demand.ts';
import { listLoadChecks } from './load-checks.ts';
import { findTargetUtilization, holdsEffect } from './load.ts';
import { roundDurationDown } from './usual-values.ts';

/** The threshold of a check on a rate: the sentences to print when the problem appears and when it clears. */
const byThroughput = (subject: string, verb = 'keep'): NonNullable<Check['threshold']> => ({
  inputs: ['workload.throughput'],
  appears: `${subject} no longer ${verb} up.`,
  clears: `${subject} ${verb} up.`,
});

/** Like `byThroughput`, for a check on the size of a table. */
const bySize = (table: TableSpec, subject: string, space: string): NonNullable<Check['threshold']> => ({
  inputs: ['workload.throughput', table.role === 'outbox' ? 'outbox.rowRetention' : 'inbox.window'],
  appears: `The ${subject} no longer fits in ${space}.`,
  clears: `The ${subject} fits in ${space}.`,
});

/** The cleanup interval at which runs of the present size keep up, with headroom. */
function shortenInterval({ profile, value }: DesignContext, table: TableSpec, ceiling: ValueId): Change | undefined {
  const input = `${sectionOf(table)}.retention.interval` as const;
  const rowsPerRun = (value(ceiling) ?? 0) * (quantity(profile, input) ?? 0);
  const needed = (value(metricOf(table, 'deletesPerSecond')) ?? Infinity) * (1 + defaultHeadroom);
  const interval = roundDurationDown(rowsPerRun / needed);
  if (interval === undefined) return undefined;
  const text = describeSetting(profile, input, interval, '=') ?? `a cleanup run every ${printQuantity(interval, 's')}`;
  return { input, value: interval, text };
}

/** The inbox and the outbox each have a delete job. */
function checkCleanup(rule: RuleId, table: TableSpec, available: ValueId): Check {
  const [deletes, isOutbox] = [metricOf(table, 'deletesPerSecond'), table.role === 'outbox'];
  const retention = `${sectionOf(table)}.retention` as const;
  return {
    rule,
    table,
    needed: [deletes],
    available,
    problem: () => `${isOutbox ? 'outbox ' : ''}cleanup deletes at most {${available}} while {${deletes}} are inserted`,
    ifUnknown: {
      input: `${retention}.batchTime`,
      limit: `${isOutbox ? 'Outbox cleanup' : 'Cleanup'} can delete {${deletes}}`,
    },
    raisedBy: [`${retention}.batchesPerRun`, `${retention}.workers`],
    lastResort: `${retention}.workers`,
    raisedInLibrary: [`${retention}.batchesPerRun`, `${retention}.batch`],
    resize: (context) => shortenInterval(context, table, available),
    threshold: byThroughput(`${isOutbox ? 'Outbox cleanup' : 'Cleanup'} ({${available}})`, 'keeps'),
  };
}

const hasPeak = (value: DesignContext['value']): boolean =>
  value('traffic.peakPerSecond') !== value('traffic.perSecond');

const againstPeak = (briefProblem: string): Pick<Check, 'problem' | 'briefProblem'> => ({
  problem: () => `the peak is {traffic.peakPerSecond}, but ${briefProblem}`,
  briefProblem,
});

/** The checks that tell whether the consumers keep up. */
export const throughputChecks: readonly Check[] = [
  {
    rule: 'position.partition-ceiling',
    needed: ['traffic.peakPerSecond'],
    available: 'position.ceiling',
    ...againstPeak('{source.partitions} can commit only {position.ceiling}'),
    goal: ({ profile, value }) => (value('position.busyShare') ?? 0) / findTargetUtilization(profile),
    raisedBy: ['source.partitions', 'inbox.messagesPerTransaction'],
    threshold: {
      inputs: ['workload.throughput', 'effect.transactionTime'],
      appears: 'The partitions cannot keep up: add partitions, or batch messages per transaction.',
      clears: 'The partitions keep up with the peak.',
    },
  },
  {
    rule: 'consumer.below-load',
    needed: ['consumer.utilisation'],
    available: 1,
    needsHeadroom: true,
    problem: () => 'the consumers are loaded to {consumer.utilisation} of their capacity',
    // A fix must reach the target utilization. Just below full capacity, a backlog takes so long to drain that the
    // corrected plan would need a window of years.
    goal: ({ profile, value }) => (value('consumer.utilisation') ?? 0) / findTargetUtilization(profile),
    raisedBy: ['consumer.instances', 'consumer.concurrency', 'source.partitions'],
    threshold: byThroughput('The consumers'),
  },
];

const consumersAtPeak: Check = {
  rule: 'consumer.below-load',
  needed: ({ value }) => (hasPeak(value) ? (value('consumer.peakUtilisation') ?? Number.NaN) : Number.NaN),
  available: 1,
  needsHeadroom: true,
  isAdvisory: true,
  problem: () => 'the peak loads the consumers to {consumer.peakUtilisation} of their capacity',
  goal: ({ profile, value }) => (value('consumer.peakUtilisation') ?? 0) / findTargetUtilization(profile),
  raisedBy: ['consumer.instances', 'consumer.concurrency', 'source.partitions'],
};

/**
 * Checks an unbounded prefetch buffer against the visibility timeout if the backlog length is unknown. The usual check
 * in deadlines.ts needs that length. This one warns if any message of a full buffer would finish late.
 */
const unboundedBuffer: Check = {
  rule: 'lease.buffer-outlives-lease',
  needed: ({ value }) =>
    value('lease.backlog') === undefined ? (value('lease.firstLateShare') ?? Number.NaN) : Number.NaN,
  available: 0,
  isAdvisory: true,
  problem: () => 'a long enough backlog outlasts the visibility timeout in an unbounded buffer',
  raisedBy: [],
};

/** Checks the commit rate of the partitions at a typical commit time, for a profile that sets no transaction time. */
const flushCeiling: Check = {
  rule: 'position.flush-ceiling',
  needed: ['traffic.peakPerSecond'],
  available: 'position.flushCeiling',
  isAdvisory: true,
  ...againstPeak(
    `{source.partitions} can commit only {position.flushCeiling}, at {load.flushTime} per commit and ${printEstimate(constants.batchedMessageTime.value, 's')} per message`,
  ),
  raisedBy: ['inbox.messagesPerTransaction', 'source.partitions'],
};

const lacksTransactionTime = (profile: Profile): boolean =>
  isStated(profile, 'source.partitions') &&
  !profile.inputs.has('effect.transactionTime') &&
  storeOf(profile).load !== undefined &&
  holdsEffect(profile);

const brokerQuota: Check = {
  rule: 'broker.dedup-ceiling',
  needed: ({ profile, value }) =>
    flag(profile, 'source.groupThroughput') === true ? Number.NaN : (value('broker.load') ?? Number.NaN),
  available: 1,
  problem: () => "the peak of {traffic.peakPerSecond} exceeds the broker's quota for deduplicated sends",
  raisedBy: ['producer.sendBatch', 'producer.ceiling', 'producer.batchedCeiling', 'producer.byteCeiling'],
  threshold: byThroughput('The broker', 'keeps'),
};

/** The quota of an AWS FIFO queue or topic is fixed, but can apply to each message group instead. */
const fifoQuota: Check = {
  ...brokerQuota,
  raisedBy: ['producer.sendBatch'],
  switches: [
    {
      input: 'source.groupThroughput',
      value: true,
      with: { 'producer.brokerWindowScope': 'message group' },
      text: 'high-throughput mode, with both the quota and deduplication per message group',
    },
  ],
};

const isFifo = (profile: Profile): boolean =>
  hasTrait(profile, 'producer', 'fifo-quota') || hasTrait(profile, 'source', 'fifo-quota');

/**
 * Checks the write quota of a stream's shards. Only a warning, because a producer can pack messages into one record.
 */
function listShardQuota(profile: Profile): readonly Check[] {
  const quota = profile.systems?.source?.shardQuota;
  if (quota === undefined || !isStated(profile, 'source.partitions')) return [];
  const findRate = (each: Profile): number =>
    Math.min(quota.records, quota.bytes / (quantity(each, 'source.messageSize') ?? 0));
  return [
    {
      rule: 'broker.shard-quota',
      needed: (context) => (context.value('traffic.peakPerSecond') ?? Number.NaN) / findRate(context.profile),
      available: 'source.partitions',
      isAdvisory: true,
      problem: (context) =>
        `the peak is {traffic.peakPerSecond}, but the stream has {source.partitions}, and each accepts ${printEstimate(findRate(context.profile), 'msg/s')}`,
      raisedBy: ['source.partitions'],
    },
  ];
}

const drainRate: Check = {
  rule: 'consumer.drain-too-slow',
  needed: ['traffic.perSecond'],
  available: 'consumer.drainRate',
  needsHeadroom: true,
  problem: () => 'the consumers process at most {consumer.drainRate} while {traffic.perSecond} arrive',
  ifUnknown: { input: 'consumer.drainRate', limit: 'A backlog drains faster than {traffic.perSecond}' },
  raisedBy: ['consumer.drainRate'],
  threshold: byThroughput('The consumers'),
};

const drainAfterOutage: Check = { ...drainRate, rule: 'drain.never-ends' };

/** Relays use at most this fraction of their capacity, so that a backlog drains. */
const relayUtilization = 0.5;

/** A batch shares one round trip, which shortens the time per event. */
function batchPublishing({ profile, value }: DesignContext): Change {
  const overload = (value('traffic.peakPerSecond') ?? 0) / (value('outbox.relayCapacity') ?? 1);
  const batch = Math.ceil(overload / relayUtilization);
  const time = (quantity(profile, 'outbox.publishTime') ?? 0) / batch;
  const text = `publishing in batches of ${printQuantity(batch, '1')} or more (${printEstimate(time, 's')} per event)`;
  return { input: 'outbox.publishTime', value: time, text };
}

const outboxChecks: readonly Check[] = [
  {
    rule: 'outbox.relay-too-slow',
    needed: ['traffic.perSecond'],
    available: 'outbox.relayCapacity',
    needsHeadroom: true,
    problem: () => 'the outbox relay publishes at most {outbox.relayCapacity} of {traffic.perSecond}',
    ifUnknown: { input: 'outbox.publishTime', limit: 'The relay publishes more than {traffic.perSecond}' },
    raisedBy: ['outbox.relays'],
    resize: batchPublishing,
    threshold: byThroughput('The outbox relay', 'keeps'),
  },
  {
    rule: 'outbox.relay-too-slow',
    needed: ({ value }) => (hasPeak(value) ? (value('traffic.peakPerSecond') ?? Number.NaN) : Number.NaN),
    available: 'outbox.relayCapacity',
    isAdvisory: true,
    problem: () => 'the outbox relay publishes at most {outbox.relayCapacity} of a peak of {traffic.peakPerSecond}',
    raisedBy: ['outbox.relays'],
    resize: batchPublishing,
  },
  checkCleanup('outbox.cleanup-cannot-keep-up', outboxTable, 'outbox.cleanup.ceiling'),
  {
    rule: 'outbox.disk-fills-first',
    table: outboxTable,
    needed: ['outbox.peakBytes'],
    available: 'outbox.freeDisk',
    problem: () => 'the outbox needs {outbox.peakBytes}, but only {outbox.freeDisk} of disk is free',
    ifUnknown: { input: 'outbox.freeDisk', limit: 'The outbox has {outbox.peakBytes} of disk' },
    raisedBy: ['outbox.freeDisk'],
    threshold: bySize(outboxTable, 'outbox', '{outbox.freeDisk} of disk'),
  },
];

/** The checks of the pipeline itself, which no choice of design avoids. */
export const listWorkloadChecks = memoize((profile): readonly Check[] => [
  ...listDeadlines(profile),
  ...(bufferOf(profile) === Infinity && isStated(profile, 'consumer.prefetch') ? [unboundedBuffer] : []),
  ...throughputChecks,
  consumersAtPeak,
  (quantity(profile, 'horizons.outage') ?? 0) > 0 ? drainAfterOutage : drainRate,
  ...(lacksTransactionTime(profile) ? [flushCeiling] : []),
  isFifo(profile) ? fifoQuota : brokerQuota,
  ...listShardQuota(profile),
  ...outboxChecks,
]);

const onEachShard = ({ profile }: DesignContext): string =>
  countShards(profile) > 1 ? ' on each of {provision.shards} shards' : '';

/** Disk and memory are checked for all tables together. Messages name `table`, which holds the keys if any does. */
function checkSpace(table: TableSpec, others: readonly TableSpec[], { medium }: Store): readonly Check[] {
  const withOthers = (name: string): Terms => [metricOf(table, name), ...others.map((other) => metricOf(other, name))];
  const shortfall = metricOf(table, 'shortfallBytes');
  const needed: Terms = [...withOthers('maxBytes'), shortfall];
  const outbox = others.includes(consumerOutboxTable) ? ' plus {consumerOutbox.maxBytes} for the consumer outbox' : '';
  const noun = table === consumerOutboxTable ? table.label : 'table';
  const describeSize = ({ value }: DesignContext): string =>
    `{${needed[0]}}${outbox}${(value(shortfall) ?? 0) > 0 ? ` and a further {${shortfall}} to cover {window.required}` : ''}`;
  const memory: Check = {
    rule: table.role === 'dedup-table' ? 'design.table-exceeds-memory' : 'store.exceeds-memory',
    table,
    needed,
    // If the eviction policy is known, these rules report what happens when the memory is full.
    related: ['inbox.refuses-writes', 'window.eviction-first', 'window.not-covered'],
    available: 'inbox.availableMemory',
    problem: (context) =>
      `the keys need ${describeSize(context)}, more than is available to them in {inbox.memory} of memory${onEachShard(context)}`,
    ifUnknown: { input: 'inbox.memory', limit: `The keys have {${needed[0]}} of memory` },
    raisedBy: ['inbox.memory'],
    threshold: bySize(table, 'data', '{inbox.memory} of memory'),
  };
  const disk: Check = {
    rule: 'inbox.disk-fills-first',
    table,
    needed,
    available: 'inbox.availableDisk',
    problem: (context) =>
      `the ${noun} needs ${describeSize(context)}, but only {inbox.freeDisk} of disk is free${onEachShard(context)}`,
    ifUnknown: { input: 'inbox.freeDisk', limit: `The ${noun} has {${needed[0]}} of disk${outbox && `,${outbox}`}` },
    raisedBy: ['inbox.freeDisk'],
    threshold: bySize(table, 'table', '{inbox.freeDisk} of disk'),
  };
  const cache: Check = {
    rule: 'store.index-exceeds-memory',
    table,
    needed: withOthers('hotBytes'),
    available: 'inbox.availableCache',
    isAdvisory: true,
    problem: (context) =>
      `inserts touch {${metricOf(table, 'hotBytes')}} of the unique index, but memory is {inbox.memory}${onEachShard(context)}`,
    raisedBy: ['inbox.memory'],
    threshold: bySize(table, 'hot index', '{inbox.memory} of memory'),
  };
  return medium === 'memory' ? [memory] : [disk, cache];
}

function checkRows(table: TableSpec, { name, itemSizeLimit = Number.NaN }: Store): readonly Check[] {
  const size = metricOf(table, 'itemSize');
  const itemSize: Check = {
    rule: 'inbox.item-too-large',
    table,
    needed: [size],
    available: itemSizeLimit,
    problem: () => `an item of {${size}} exceeds the ${name} limit of ${printQuantity(itemSizeLimit, 'B')}`,
    raisedBy: [],
  };
  // The other tables have their own schedule.
  const usesDeleteJob = ['keys', 'claims', 'call-results'].includes(table.role);
  return usesDeleteJob ? [itemSize, checkCleanup('cleanup.cannot-keep-up', table, 'cleanup.ceiling')] : [itemSize];
}

function declareStoreChecks(tables: readonly TableSpec[], store: Store): readonly Check[] {
  const [main, ...others] = tables.toSorted((a, b) => Number(a.role === 'offsets') - Number(b.role === 'offsets'));
  // An outbox has checks of its own.
  return main === undefined || main.role === 'outbox'
    ? []
    : [...checkSpace(main, others, store), ...tables.flatMap((table) => checkRows(table, store))];
}

/** The checks of a design's tables in the dedup store. */
export const listStoreChecks = memoizeBy((profile, design: Design): readonly Check[] =>
  declareStoreChecks(listStoredTables(profile, design), storeOf(profile)),
);

export const listChecks = memoizeBy((profile, design: Design): readonly Check[] => [
  ...listLoadChecks(profile, design),
  ...listWorkloadChecks(profile),
  ...listStoreChecks(profile, design),
]);

/** The checks that make a design infeasible for this workload. */
export const listFailedChecks = (context: DesignContext, design: Design): readonly Check[] =>
  listChecks(context.profile, design).filter((check) => makesInfeasible(context, check));
