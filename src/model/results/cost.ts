import type { ComparedMachine, Growth, Resources } from './resources.ts';

export const resourceNames = ['cpu', 'iops', 'bandwidth', 'memory', 'disk', 'commands', 'item', 'quota'] as const;

/** `commands` is the limit of a Redis shard. `item` and `quota` are those of a DynamoDB item and table. */
export type ResourceName = (typeof resourceNames)[number];

/** The fraction of each resource that is in use at peak. */
export interface Utilization {
  readonly utilization?: Readonly<Partial<Record<ResourceName, number>>>;
  /** The resource that runs out first as the throughput rises. */
  readonly bottleneck?: ResourceName;
}

/** The capacity of the user's database that remains unused with the selected design. */
export interface SpareCapacity {
  readonly resource: ResourceName;
  /** The unused fraction of that resource at peak. It is negative if the resource is exceeded. */
  readonly fraction: number;
  /** The mean throughput at which a resource is fully used at peak. */
  readonly maxThroughput: number;
  /** `maxThroughput` needs more commits on one table than the model is valid for, so the real limit may be lower. */
  readonly isUpperBound?: true;
}

export interface DesignResources extends Resources, Utilization {
  readonly key: string;
  readonly name: string;
  readonly selected: boolean;
  /** Its guarantee is weaker than that of the recommended design, or its keys are in a separate store. */
  readonly weaker: boolean;
  /** The messages per transaction and the shards that this design gets if the user states it. Each is absent if 1. */
  readonly batch?: number;
  readonly shards?: number;
  /** Seconds per partition of a time-partitioned inbox. */
  readonly partitionInterval?: number;
  /** The size and the mean writes of its tables with that batch, over all shards and without an outbox. */
  readonly bytes?: number;
  readonly writesPerSecond?: number;
  readonly growth?: Growth;
}

export interface Provisioning {
  /** Whether the write capacity of the store was checked for the selected design. */
  readonly isLoadChecked: boolean;
  readonly machine?: ComparedMachine;
  /** Present if the profile states the vCPUs or IOPS of a database. */
  readonly spare?: SpareCapacity;
  /** The designs that keep data in the dedup store, the selected one first. */
  readonly designs: readonly DesignResources[];
  /** The producer's database, if an outbox with a known size and load feeds the consumer. */
  readonly outbox?: Resources;
}

export const knownOrNull = (value: number): number | null => (Number.isFinite(value) ? value : null);

export const components = ['instance', 'storage', 'iops', 'writes', 'effectSurcharge'] as const;

export type Component = (typeof components)[number];
