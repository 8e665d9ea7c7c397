import * as v from 'valibot';
import { count, described, flag, number, type Shape, text } from './fields.ts';

/** What to provision for one design. A value that is unknown or does not apply to the store is absent. */
export type Resources = Shape<typeof resources>;

export const resources = v.object({
  dataBytes: v.exactOptional(number),
  diskBytes: v.exactOptional(described(number, 'Peak size with headroom, per node.')),
  memoryBytes: v.exactOptional(described(number, 'The hot index, or all keys of an in-memory store.')),
  walPerSecond: v.exactOptional(number),
  peakWriteUnits: v.exactOptional(number),
  /** At peak and per shard, including the effect. */
  vcpus: v.exactOptional(described(number, 'At peak and per shard, including the effect.')),
  iops: v.exactOptional(described(number, 'At peak and per shard, including the commits of the effect.')),
  replicas: v.exactOptional(number),
  instance: v.exactOptional(text),
  /** The change in the bill, in USD per month. Absent if no cloud service is priced, null if unknown. */
  monthly: v.exactOptional(described(v.nullable(number), 'USD per month; null if unknown.')),
  /** The part of the instance and storage price that the design uses, ignoring the steps between instance sizes. */
  usageMonthly: v.exactOptional(described(v.nullable(number), 'The stepless share of the bill; null if unknown.')),
  totalMonthly: v.exactOptional(described(v.nullable(number), 'The whole bill; null if unknown.')),
  /** Always false here: if a size depends on an unknown delay, the planner assumes a value for that delay. */
  isLowerBound: described(flag, 'Whether the price leaves out a part of the design, such as the load of a unique key.'),
});

export type Growth = Shape<typeof growth>;

export const growth = v.object({
  perYear: number,
  projections: v.array(v.object({ month: count, throughput: number, ...resources.entries })),
  /** Absent if no known limit is reached in ten years. Month 0 is today. */
  firstLimit: v.exactOptional(v.object({ month: count, limit: text, text })),
});

/** The database server on which designs are compared. */
export type ComparedMachine = Shape<typeof comparedMachine>;

export const comparedMachine = v.object({
  name: text,
  vcpus: number,
  cacheBytes: number,
  /** Absent if its storage has no such limit. */
  iops: v.exactOptional(number),
});

export type InstanceChoice = Shape<typeof instanceChoice>;

export const instanceChoice = v.object({
  name: text,
  /** A sentence that names the limit, such as memory, that decided the instance size. */
  reason: text,
  /** A sentence that warns that slightly more or less load would select another instance size, if that is so. */
  nearStep: v.exactOptional(text),
});
