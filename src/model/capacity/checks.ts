import { capabilitiesOf } from '../stores/capabilities.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { keyTableBytes, keyTableOf } from '../designs/key-table.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { flag, quantity } from '../inputs/profile.ts';

/** A capacity that a design can exceed. */
export interface Limit {
  /** The rule that reports it. */
  readonly rule: string;
  /** The figure with what the workload needs. */
  readonly demand: string;
  /** What is available, in the same unit; undefined if the profile does not say. */
  readonly capacity: (context: DesignContext) => number | undefined;
  /** Running exactly at capacity fails too, because a backlog never drains. */
  readonly needsHeadroom?: true;
  /** A template: a clause that states the problem. */
  readonly problem: string;
  /** The inputs that raise the capacity. */
  readonly raisedBy: readonly QuantityPath[];
}

const transactionRate: Limit = {
  rule: 'position.partition-ceiling',
  demand: 'traffic.peakPerSecond',
  capacity: ({ value }) => value('position.ceiling'),
  problem: 'the peak is {traffic.peakPerSecond}, but {source.partitions} can commit only {position.ceiling}',
  raisedBy: ['source.partitions', 'inbox.messagesPerTransaction'],
};

const consumerLoad: Limit = {
  rule: 'consumer.below-load',
  demand: 'consumer.utilisation',
  capacity: () => 1,
  needsHeadroom: true,
  problem: 'the consumers are loaded to {consumer.utilisation} of their capacity',
  raisedBy: ['consumer.instances', 'consumer.concurrency', 'source.partitions'],
};

/** Limits of the pipeline itself, which no choice of design avoids. */
const workloadLimits: readonly Limit[] = [
  transactionRate,
  consumerLoad,
  {
    rule: 'consumer.drain-too-slow',
    demand: 'traffic.perSecond',
    capacity: ({ profile }) => quantity(profile, 'consumer.drainRate'),
    needsHeadroom: true,
    problem: 'the consumers process at most {consumer.drainRate} while {traffic.perSecond} arrive',
    raisedBy: ['consumer.drainRate'],
  },
  {
    rule: 'broker.dedup-ceiling',
    demand: 'broker.load',
    capacity: ({ profile }) => (flag(profile, 'source.groupThroughput') === true ? undefined : 1),
    problem: "the peak of {traffic.peakPerSecond} exceeds the broker's quota for deduplicated sends",
    raisedBy: ['producer.sendBatch'],
  },
  {
    rule: 'outbox.relay-too-slow',
    demand: 'traffic.perSecond',
    capacity: ({ value }) => value('outbox.relayCapacity'),
    problem: 'the outbox relay publishes at most {outbox.relayCapacity} of {traffic.perSecond}',
    raisedBy: ['outbox.relays'],
  },
  {
    rule: 'outbox.cleanup-cannot-keep-up',
    demand: 'outbox.deletesPerSecond',
    capacity: ({ value }) => value('outbox.cleanup.ceiling'),
    problem: 'outbox cleanup deletes at most {outbox.cleanup.ceiling} of {outbox.deletesPerSecond}',
    raisedBy: ['outbox.retention.workers'],
  },
];

const cleanupRate: Limit = {
  rule: 'cleanup.cannot-keep-up',
  demand: 'inbox.insertsPerSecond',
  capacity: ({ value }) => value('cleanup.ceiling'),
  problem: 'cleanup deletes at most {cleanup.ceiling} while {inbox.insertsPerSecond} are inserted',
  raisedBy: ['inbox.retention.workers'],
};

const itemSize: Limit = {
  rule: 'inbox.item-too-large',
  demand: 'inbox.itemSize',
  capacity: ({ profile }) => capabilitiesOf(profile).itemSizeLimit,
  problem: "an item of {inbox.itemSize} exceeds the store's size limit",
  raisedBy: [],
};

const coveringBytes = 'inbox.coveringBytes';

const occasions: Readonly<Record<string, string>> = {
  [coveringBytes]: ' to cover {window.required}',
  'narrowCheck.outageBytes': ' at its largest',
};

const sizeIn = (bytes: string): string => `{${bytes}}${occasions[bytes] ?? ''}`;

/** The disk that a table of the size in this figure needs. */
export const diskLimit = (bytes: string): Limit => ({
  rule: 'inbox.disk-fills-first',
  demand: bytes,
  capacity: ({ profile }) => {
    const free = quantity(profile, 'inbox.freeDisk');
    // A running table already occupies its measured size.
    return free === undefined ? undefined : free + (quantity(profile, 'inbox.measured.bytes') ?? 0);
  },
  problem: `the table needs ${sizeIn(bytes)}, but only {inbox.freeDisk} of disk is free`,
  raisedBy: ['inbox.freeDisk'],
});

const memoryLimit = (bytes: string): Limit => ({
  rule: 'store.exceeds-memory',
  demand: bytes,
  capacity: ({ profile }) => {
    const memory = quantity(profile, 'inbox.memory');
    if (memory === undefined || capabilitiesOf(profile).inMemory !== true) return undefined;
    return memory * (quantity(profile, 'inbox.memoryShare') ?? 1);
  },
  problem: `the keys need ${sizeIn(bytes)}, more than is available to them in {inbox.memory} of memory`,
  raisedBy: ['inbox.memory'],
});

/** The limits on a design's own table. */
export function storeLimits({ value }: DesignContext, design: Design): readonly Limit[] {
  const table = keyTableOf(design);
  if (table === undefined) return [];
  // An inbox whose window is too short has to fit at the window that it needs.
  const isTooShort = design.id === 'keyed-inbox' && (value('window.required') ?? 0) > (value('window.requested') ?? 0);
  const grows = isTooShort && (value(coveringBytes) ?? 0) > (value(keyTableBytes[table]) ?? 0);
  const bytes = grows ? coveringBytes : keyTableBytes[table];
  return [diskLimit(bytes), memoryLimit(bytes), itemSize, ...(table === 'plain' ? [cleanupRate] : [])];
}

/** Demand divided by capacity; undefined if either is unknown. */
export function loadOf(context: DesignContext, { demand, capacity }: Limit): number | undefined {
  const [needed, available] = [context.value(demand), capacity(context)];
  return needed === undefined || available === undefined ? undefined : needed / available;
}

export function isExceeded(context: DesignContext, limit: Limit): boolean {
  const load = loadOf(context, limit) ?? 0;
  return limit.needsHeadroom === true ? load >= 1 : load > 1;
}

/** Every limit that the workload exceeds with this design. */
export const exceededLimits = (context: DesignContext, design: Design): readonly Limit[] =>
  [...workloadLimits, ...storeLimits(context, design)].filter((limit) => isExceeded(context, limit));

/** Whether the profile says how long a message takes, so that "keeps up" is a result and not a guess. */
export const isThroughputChecked = (context: DesignContext): boolean =>
  [transactionRate, consumerLoad].some((limit) => loadOf(context, limit) !== undefined);
