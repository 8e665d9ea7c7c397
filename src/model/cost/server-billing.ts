// Cost formulas for databases that are billed by the instance. In an expression, `either` takes the first known value,
// `longest` and `shortest` are max and min, and `ifGiven(x, y)` is y if x is known.
import { type Declarations, markIntermediate, step } from '../formula/figure.ts';
import { countRows } from '../stores/load.ts';
import {
  type Billing,
  type Charge,
  chargeFor,
  declareCost,
  existingGiB,
  existingOperations,
  millionsPerMonth,
  type UsageEnd,
  usageEnds,
  usedStorage,
} from './charge.ts';

const target = 'either(provision.utilization, usualUtilization)';
const diskGiB = 'provision.diskBytes / billing.gibibyte';

const upgrade: Charge = {
  label: 'Instance upgrade',
  quantity: 'cost.servers * billing.hours',
  unit: 'node-hours',
  price: 'cost.upgradePrice',
  note: 'The step from the instance that the effect needs anyway to one that also carries the design.',
};

const serverFigures: Declarations = {
  'cost.servers': declareCost(
    'servers',
    '1',
    'provision.nodes * load.shards',
    'The primary and replicas of each shard.',
  ),
  'cost.upgradePrice': declareCost(
    'added price per node-hour',
    'USD',
    'positive(price.instance - price.baseInstance)',
    'The chosen instance less the one that the effect needs anyway.',
  ),
  'cost.addedCacheGiB': markIntermediate(
    declareCost(
      'added cache in GiB',
      '1',
      'positive(atMost(provision.memoryBytes, provision.cacheBytes) - billing.usualCache) / billing.gibibyte',
      'The part of the hot index that is in RAM, beyond the cache of the usual instance.',
    ),
  ),
  'cost.totalInstance': declareCost(
    'whole instances per month',
    'USD',
    'cost.instanceQuantity * price.instance',
    'The primary and its replicas, without storage.',
  ),
};

/** The factor that scales I/O to the low or high end of the cost range. `Monthly`, the central estimate, has none. */
const scaleIo = (end: UsageEnd): string => (end === 'Monthly' ? '' : ` * either(billing.io${end}, 1)`);

/**
 * The monthly cost of the design's fraction of an instance: the most expensive of the vCPUs, IOPS and cache that it
 * adds. The cache counts because a larger one is bought to save I/O. If the store has no CPU estimate, the cost is that
 * of the whole instance upgrade (`cost.instance`).
 */
function shareInstance(end: UsageEnd): Declarations {
  const cpu = end === 'Monthly' ? '' : ` * provision.vcpus${end} / provision.vcpus`;
  const load = `longest(provision.addedVcpus${cpu} * price.perVcpu, provision.addedIops${scaleIo(end)} * price.perIops) / ${target}`;
  return {
    [`cost.loadPrice${end}`]: step('price of the added CPU or I/O per node-hour', 'USD', load),
    [`cost.instanceShare${end}`]: step(
      'fraction of the instances',
      'USD',
      `either(ifGiven(provision.addedVcpus, longest(cost.loadPrice${end}, cost.addedCacheGiB * price.perGiB) * cost.instanceQuantity), cost.instance)`,
    ),
  };
}

const instanceShares = Object.fromEntries(usageEnds.flatMap((end) => Object.entries(shareInstance(end))));

const isFast = 'cost.volumeIops > billing.maximumIops';

const volumeFigures: Declarations = {
  'cost.volumeIops': declareCost(
    'IOPS of the volume',
    '1',
    `longest(0, cost.existing.operations, provision.existing.iops, (provision.otherIops + provision.iops) / ${target})`,
    'Enough for the peak at the target utilization, and no fewer than it has today.',
  ),
  'cost.volumeMiBps': declareCost(
    'bandwidth of the volume in MiB/s',
    '1',
    `either(provision.bandwidth * oneSecond / billing.gibibyte * 1024 / ${target}, 0)`,
    'Enough for the peak at the target utilization.',
  ),
  'cost.dataGiB': declareCost(
    'volume needed for the data in GiB',
    '1',
    `ifGiven(provision.diskBytes, longest(ceil(${existingGiB} + ${diskGiB}), billing.minimumGiB))`,
    'The existing storage and the dedup tables, and at least the smallest volume.',
  ),
  'cost.isLargeVolume': step(
    'a small volume is too slow',
    '1',
    'longest(cost.volumeIops / billing.includedIops, cost.volumeMiBps / billing.includedMiBps) > 1',
  ),
  'cost.gibForSpeed': step(
    'volume that the speed needs, in GiB',
    '1',
    `longest(cost.isLargeVolume ? billing.largeVolumeGiB : 0, ceil(cost.volumeIops / billing.iopsPerGiB), ceil(cost.volumeMiBps / billing.mibpsPerGiB))`,
  ),
  'cost.volumeGiB': declareCost(
    'allocated volume in GiB',
    '1',
    'ifGiven(cost.dataGiB, longest(cost.dataGiB, cost.gibForSpeed))',
    'A gp3 volume needs 400 GiB to exceed 3,000 IOPS or 125 MiB/s. On Cloud SQL, speed is proportional to size.',
  ),
  'cost.extraIops': declareCost(
    'billed IOPS',
    '1',
    `cost.servers * (${isFast} ? cost.volumeIops : either(positive(cost.volumeIops - either(billing.largeVolumeIops, billing.includedIops)), 0))`,
    'On all nodes: the IOPS above those included with the volume, or all IOPS of a fast volume.',
  ),
  'cost.extraMiBps': declareCost(
    'billed bandwidth in MiB/s',
    '1',
    `cost.servers * (${isFast} ? 0 : either(positive(cost.volumeMiBps - billing.largeVolumeMiBps), 0))`,
    'On all nodes: the bandwidth above that included with the volume.',
  ),
  'cost.extraIopsPrice': step('added IOPS per month', 'USD', chargeFor('cost.extraIops', 'price.iops')),
  'cost.extraMiBpsPrice': step('added bandwidth per month', 'USD', chargeFor('cost.extraMiBps', 'price.bandwidth')),
  'cost.provisionedIo': declareCost(
    'provisioned I/O per month',
    'USD',
    `${isFast} ? cost.extraIops * price.fastIops : cost.extraIopsPrice + cost.extraMiBpsPrice`,
    'Above the IOPS limit of a general-purpose volume, a fast one such as io2 is bought.',
  ),
  'cost.volumes': declareCost(
    'whole volumes per month',
    'USD',
    `cost.servers * cost.volumeGiB * (${isFast} ? price.fastStorage : price.storage) + cost.provisionedIo`,
    'The storage and provisioned I/O of all nodes.',
  ),
  'cost.addedStorage': step('storage of the dedup tables', 'USD', `cost.servers * ${diskGiB} * price.storage`),
  'cost.speedPrice': declareCost(
    'added price of a faster volume',
    'USD',
    'when(cost.volumeGiB - cost.dataGiB + cost.extraIops + cost.extraMiBps > 0, positive(cost.volumes - price.baseVolumes - cost.storage) / cost.servers)',
    'What a volume costs beyond that of the effect alone and the storage of the dedup tables.',
  ),
};

/** An instance with a volume of its own, as on RDS. */
export const instanceBilling: Billing = {
  instance: upgrade,
  storage: {
    ...usedStorage,
    quantity: `cost.servers * (billing.dedicated ? cost.dataGiB : ${diskGiB})`,
    note: 'Each node has its own disk, including headroom. A server used only for dedup pays for its whole volume.',
  },
  iops: {
    label: 'Faster volume',
    quantity: 'cost.servers',
    unit: 'volumes',
    price: 'cost.speedPrice',
    note: 'Provisioned IOPS and bandwidth, and storage that is bought only for its speed.',
  },
  figures: { ...serverFigures, ...volumeFigures, ...instanceShares },
  total: 'cost.totalInstance + cost.volumes',
  usage: (end) =>
    `cost.instanceShare${end} + cost.addedStorage + either(cost.provisionedIo * provision.addedIops${scaleIo(end)} / ${target} / cost.volumeIops, billing.free)`,
};

const atMean = (peak: string): string => `either(${peak} * load.shards / workload.peakFactor, 0)`;

/** Instances on storage that bills each I/O, as on Aurora. */
export const sharedStorageBilling: Billing = {
  instance: upgrade,
  storage: usedStorage,
  iops: {
    label: 'Read I/O',
    quantity: millionsPerMonth(atMean('provision.pagesRead')),
    unit: 'million I/Os',
    price: 'price.writes',
    note: 'Each page that misses the cache is one I/O. Data pages are not written.',
  },
  writes: {
    label: 'Write I/O',
    quantity: millionsPerMonth('ifGiven(cost.fullLogWrites, longest(cost.fullLogWrites, cost.commitWrites))'),
    unit: 'million I/Os',
    price: 'price.writes',
    note: 'The high estimate: the dedup rows of each transaction take one more 4 KiB log write.',
  },
  figures: {
    ...serverFigures,
    ...instanceShares,
    'cost.fullLogWrites': step(
      'full log writes per second',
      '1',
      `${countRows('provision.writesPerSecond')} * provision.bytesPerRow / (4096 * oneByte)`,
    ),
    'cost.commitWrites': step(
      'commits per second',
      '1',
      `when(${countRows('provision.writesPerSecond')} > 0, ${atMean('provision.commitsPerSecond')})`,
    ),
    'cost.existingIo': step(
      'existing I/O per month',
      'USD',
      `load.shards * ${millionsPerMonth(existingOperations)} * price.writes`,
    ),
    'cost.writesLow': declareCost(
      'writes per month, low estimate',
      'USD',
      `${millionsPerMonth('cost.fullLogWrites')} * price.writes`,
      'Concurrent commits fill every 4 KiB log write.',
    ),
  },
  total: `cost.totalInstance + cost.storage + cost.iops + cost.writes + load.shards * ${existingGiB} * price.storage + cost.existingIo`,
  usage: (end) =>
    `cost.instanceShare${end} + cost.storage + cost.iops${scaleIo(end)} + ${end === 'Low' ? 'cost.writesLow' : 'cost.writes'}`,
};
