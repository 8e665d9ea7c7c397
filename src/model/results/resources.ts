/** What to provision for one design. A value that is unknown or does not apply to the store is absent. */
export interface Resources {
  readonly dataBytes?: number;
  /** The peak size with headroom, per node. */
  readonly diskBytes?: number;
  /** The hot index, or all keys of an in-memory store. */
  readonly memoryBytes?: number;
  readonly walPerSecond?: number;
  readonly peakWriteUnits?: number;
  /** The mean, including the effect's writes if they join the transaction. */
  readonly totalWriteUnits?: number;
  /** At peak and per shard, including the effect. */
  readonly vcpus?: number;
  readonly iops?: number;
  readonly replicas?: number;
  readonly instance?: string;
  /** The amounts of `ServiceCost`. Absent if no cloud service is priced. */
  readonly monthly?: number | null;
  readonly usageMonthly?: number | null;
  readonly totalMonthly?: number | null;
}

export interface Growth {
  readonly perYear: number;
  readonly projections: readonly (Resources & { readonly month: number; readonly throughput: number })[];
  /** Absent if no known limit is reached in ten years. Month 0 is today. */
  readonly firstLimit?: { readonly month: number; readonly limit: string; readonly text: string };
}

/** The database server on which designs are compared. */
export interface ComparedMachine {
  readonly name: string;
  readonly vcpus: number;
  readonly cacheBytes: number;
  /** Absent if its storage has no such limit. */
  readonly iops?: number;
}
