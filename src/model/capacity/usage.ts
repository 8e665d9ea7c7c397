import { printEstimate, printSignificant } from '../../units/index.ts';
import type { Worksheet } from '../evaluation/worksheet.ts';
import { constants } from '../formula/constants.ts';
import type { Profile } from '../inputs/profile.ts';
import type { ResourceName } from '../results/cost.ts';
import { storeOf } from '../stores/index.ts';
import { findTargetUtilization, type Load } from './load.ts';

type Read = Worksheet['read'];

/** Something in a store that can run out. */
interface Resource {
  readonly name: ResourceName;
  /** The id of the metric that holds the utilization of the resource. */
  readonly utilization: string;
  /** The part of the utilization that other workloads on the machine cause. */
  readonly other?: (read: Read) => number;
  /** The lowest and highest ratio of the real need to the estimate. Absent if another check covers the resource. */
  readonly range: (read: Read, profile: Profile) => readonly [number, number] | undefined;
  /** A clause with the need and the capacity. */
  readonly describe: (load: Load) => string;
}

const printCount = (count: number): string => printSignificant(count, '1', count < 100 ? 2 : 3);

const ioRange: Resource['range'] = (_read, profile) => storeOf(profile).load?.ioRange;

function describeCapacity({ machine }: Load, capacity: string, other = 0): string {
  return `${machine.name} has ${capacity}${other > 0 ? `, of which ${printCount(other)} are in use` : ''}`;
}

const resources: readonly Resource[] = [
  {
    name: 'cpu',
    utilization: 'provision.cpuUtilization',
    other: (read) => read('provision.otherVcpus') / read('provision.nodeVcpus'),
    range: (read) => [
      read('provision.vcpusLow') / read('provision.vcpus'),
      read('provision.vcpusHigh') / read('provision.vcpus'),
    ],
    describe: (load) => {
      const [low, high] = ['Low', 'High'].map((end) => printCount(load.read(`provision.vcpus${end}`)));
      return `${low} to ${high} vCPUs, and ${describeCapacity(load, printCount(load.machine.vcpus), load.read('provision.otherVcpus'))}`;
    },
  },
  {
    name: 'iops',
    utilization: 'provision.iopsUtilization',
    other: (read) => read('provision.otherIops') / read('provision.nodeIops'),
    range: ioRange,
    describe: (load) =>
      `about ${printCount(load.read('provision.iops'))} IOPS, and ${describeCapacity(load, printCount(load.machine.iops), load.read('provision.otherIops'))}`,
  },
  {
    name: 'bandwidth',
    utilization: 'provision.bandwidthUtilization',
    range: ioRange,
    describe: ({ read, machine }) =>
      `about ${printEstimate(read('provision.bandwidth'), 'B/s')} of disk bandwidth, and ${machine.name} has ${printEstimate(machine.bandwidth, 'B/s')}`,
  },
  { name: 'memory', utilization: 'provision.memoryUtilization', range: () => undefined, describe: () => 'memory' },
  {
    name: 'disk',
    utilization: 'provision.diskUtilization',
    range: (_read, { inputs }) => (inputs.has('inbox.freeDisk') ? undefined : [1, 1]),
    describe: ({ read, machine }) =>
      `${printEstimate(read('provision.diskBytes'), 'B')} of disk, and the largest volume has ${printEstimate(machine.disk, 'B')}`,
  },
  {
    name: 'commands',
    utilization: 'provision.commandUtilization',
    // The command rate of a Redis shard is a reference value that varies with the CPU, hence the wide range. A
    // serverless cache adds shards itself, so it is not checked.
    range: (_read, { pricing }) => (pricing?.service.billing === 'cache-serverless' ? undefined : [2 / 3, 2]),
    describe: ({ read }) =>
      `${printCount(read('provision.commands'))} commands/s, and one shard runs about ${printCount(constants.shardCommands.value)}`,
  },
  {
    name: 'item',
    utilization: 'provision.itemUtilization',
    range: () => [1, 1],
    describe: ({ read }) =>
      `${printCount(read('provision.itemWriteUnits'))} write units/s on each offset item, and an item takes at most ${printCount(constants.partitionWriteUnits.value)}`,
  },
  {
    name: 'quota',
    utilization: 'provision.quotaUtilization',
    // A quota can be raised, so it never makes a design infeasible. Retries of throttled writes need some room below it.
    range: () => [0, 1.1],
    describe: ({ read }) =>
      `${printCount(read('provision.peakWriteUnits') / read('load.shards'))} write units/s, and the default quota of a table is ${printCount(constants.tableWriteUnits.value)}`,
  },
];

/**
 * The utilization of one resource, with a low and a high estimate. Both are 0 if the resource has no `range` or the
 * design does not use it.
 */
export interface Usage {
  readonly resource: Resource;
  readonly utilization: number;
  readonly low: number;
  /** The high estimate, or the estimate relative to the target utilization if that is more. */
  readonly high: number;
  /**
   * The fraction of the capacity left by other workloads that the design uses. The resource with the highest pressure
   * runs out first.
   */
  readonly pressure: number;
}

/** The resources of the store whose utilization is known. */
export function listUsage(profile: Profile, { read }: Worksheet): readonly Usage[] {
  const target = findTargetUtilization(profile);
  const usage: Usage[] = [];
  for (const resource of resources) {
    const utilization = read(resource.utilization);
    if (!Number.isFinite(utilization)) continue;
    const other = resource.other?.(read) ?? 0;
    const own = utilization - other;
    const range = own > 0 ? resource.range(read, profile) : undefined;
    const [low, high] = range ? [other + own * range[0], other + own * range[1]] : [0, 0];
    // The target utilization applies only to rates that hardware limits: CPU, IOPS, bandwidth and commands. Their
    // ranges are the ones that start above 0 and end above 1.
    const isRate = range !== undefined && range[0] > 0 && range[1] > 1;
    // Memory is never the bottleneck of a disk-based store, which reads from disk what its cache does not hold.
    const isCache = resource.name === 'memory' && storeOf(profile).medium !== 'memory';
    const pressure = isCache ? 0 : own / Math.max(1 - other, Number.EPSILON);
    usage.push({ resource, utilization, low, high: isRate ? Math.max(high, utilization / target) : high, pressure });
  }
  return usage;
}

export const findBottleneck = (usage: readonly Usage[]): Usage | undefined =>
  usage.filter(({ pressure }) => pressure > 0).toSorted((one, other) => other.pressure - one.pressure)[0];
