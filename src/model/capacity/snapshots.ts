// While a snapshot is open, PostgreSQL keeps every version of an offset row, and each update reads through them.
import { type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { isOpen, quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';

/** Measured: 50,000 versions added 2.3 ms to an update. */
const secondsPerVersion = 0.0023 / 50_000;
/** The added vCPUs from which a plan warns. */
const toleratedCpu = 0.25;
const assumedPartitions = 24;

export interface SnapshotLoad {
  /** The vCPUs that each second of a snapshot adds. A batch divides both the updates and the versions. */
  readonly cpuPerSecond: number;
  /** The longest snapshot without a warning, in seconds. */
  readonly tolerated: number;
  /** The seconds after which the updates of a row, which run one at a time, need a whole vCPU. */
  readonly saturated: number;
  readonly batch: number;
  /** Words to append if the partitions had to be assumed. */
  readonly proviso: string;
}

/** Undefined unless the design stores offsets in PostgreSQL. */
export function weighSnapshots({ profile, value }: DesignContext, design: Design): SnapshotLoad | undefined {
  const rate = value('traffic.perSecond');
  const database = profile.systems?.effect?.id ?? storeOf(profile).id;
  if (rate === undefined || database !== 'postgres' || !hasTable(design, 'offsets')) return undefined;
  const stated = isOpen(profile, 'source.partitions') ? undefined : quantity(profile, 'source.partitions');
  const partitions = stated ?? assumedPartitions;
  const batch = quantity(profile, 'inbox.messagesPerTransaction') ?? 1;
  const rows = partitions * (quantity(profile, 'workload.handlers') ?? 1);
  const cpuPerSecond = rows * (rate / batch / partitions) ** 2 * secondsPerVersion;
  const proviso = stated === undefined ? `, assuming ${assumedPartitions} partitions` : '';
  return { cpuPerSecond, tolerated: toleratedCpu / cpuPerSecond, saturated: rows / cpuPerSecond, batch, proviso };
}
