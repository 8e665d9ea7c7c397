import type { BillingModel } from '../../../src/model/inputs/prices.ts';
import { atLeastZero, firstGiven, type Inputs, longestOf, onlyWith, read, roundedUp, shortestOf } from '../absence.ts';

/** The `cost.*` metrics of a billing model, from the rules in docs/cost.md. */
export function deriveBill(inputs: Inputs, model: BillingModel): Inputs {
  const bill = {
    instance: 0,
    storage: 0,
    iops: 0,
    writes: 0,
    effectSurcharge: 0,
    ...rules[model](describeUsage(inputs)),
  };
  const own = bill.instance + bill.storage + bill.iops + bill.writes;
  const sums = { monthly: own + bill.effectSurcharge, total: own, usageMonthly: own, usageLow: own, usageHigh: own };
  return Object.fromEntries(Object.entries({ ...sums, ...bill }).map(([name, value]) => [`cost.${name}`, value]));
}

function describeUsage(inputs: Inputs) {
  const of = (name: string): number => read(inputs, name);
  const inGiB = (name: string): number => of(name) / of('billing.gibibyte');
  return {
    of,
    inGiB,
    target: firstGiven(of('provision.utilization'), 0.7),
    /** A cache is billed only if it is used for dedup alone. */
    cacheHours: of('billing.hours') * of('billing.dedicated'),
    millions: (perSecond: number): number => (perSecond / 1e6) * 60 * 60 * of('billing.hours'),
    existingGiB: firstGiven(inGiB('cost.existing.storage'), 0),
    existingOperations: firstGiven(of('cost.existing.operations'), 0),
    /** An unknown price does not matter if nothing is bought at it. */
    optional: (quantity: number, price: string): number => (quantity === 0 ? 0 : quantity * of(price)),
    line: (name: string, quantity: number, price = `price.${name}`): Inputs => ({
      [`${name}Quantity`]: quantity,
      [name]: quantity * of(price),
    }),
  };
}

type Usage = ReturnType<typeof describeUsage>;

/** The design pays only for the step up from the instance that the effect needs anyway. */
function billServers({ of, inGiB }: Usage) {
  const servers = of('load.shards') * of('provision.nodes');
  const nodeHours = of('billing.hours') * servers;
  const upgradePrice = atLeastZero(of('price.instance') - of('price.baseInstance'));
  return {
    servers,
    addedCacheGiB: atLeastZero(
      onlyWith(of('provision.memoryBytes'), shortestOf(inGiB('provision.memoryBytes'), inGiB('provision.cacheBytes'))) -
        inGiB('billing.usualCache'),
    ),
    upgradePrice,
    instanceQuantity: nodeHours,
    instance: upgradePrice * nodeHours,
    totalInstance: of('price.instance') * nodeHours,
  };
}

/**
 * The stepless cost and its range. Each vCPU or I/O is priced as its part of what the instance offers at the target
 * utilization, and the dearer of the two counts. If neither is known, the step between instances does.
 * @param rest the other charges, given the factor on the estimated I/O
 */
function estimateUsage(usage: Usage, rest: (io: number, end: string) => number): Inputs {
  const { of, target } = usage;
  const { instance, instanceQuantity, addedCacheGiB } = billServers(usage);
  const priceOf = (used: number, rate: string): number => instanceQuantity * of(rate) * used;
  const estimate = (end: string, cpu: number, io: number): number => {
    const forCpu = priceOf((cpu * of('provision.addedVcpus')) / target, 'price.perVcpu');
    const forIo = priceOf((io * of('provision.addedIops')) / target, 'price.perIops');
    const dearest = longestOf(forCpu, forIo, priceOf(addedCacheGiB, 'price.perGiB'));
    return firstGiven(onlyWith(of('provision.addedVcpus'), dearest), instance) + rest(io, end);
  };
  const atEnd = (end: string): number =>
    estimate(end, of(`provision.vcpus${end}`) / of('provision.vcpus'), firstGiven(of(`billing.io${end}`), 1));
  return { usageMonthly: estimate('Monthly', 1, 1), usageLow: atEnd('Low'), usageHigh: atEnd('High') };
}

/** The smallest volume that holds the data and carries the peak. It never has fewer IOPS than today. */
function sizeVolume({ of, inGiB, target, existingGiB, existingOperations }: Usage) {
  const needed = of('provision.iops') / target + of('provision.otherIops') / target;
  const volumeIops = longestOf(needed, existingOperations, of('provision.existing.iops'));
  const volumeMiBps = firstGiven(of('provision.bandwidth') / (of('billing.gibibyte') / 1024) / target, 0);
  const added = inGiB('provision.diskBytes');
  const dataGiB = onlyWith(added, longestOf(roundedUp(added + existingGiB), of('billing.minimumGiB')));
  const outgrowsSmall = volumeIops > of('billing.includedIops') || volumeMiBps > of('billing.includedMiBps');
  const bySpeed = roundedUp(longestOf(volumeIops / of('billing.iopsPerGiB'), volumeMiBps / of('billing.mibpsPerGiB')));
  const volumeGiB = onlyWith(dataGiB, longestOf(dataGiB, bySpeed, outgrowsSmall ? of('billing.largeVolumeGiB') : 0));
  return { volumeIops, volumeMiBps, dataGiB, volumeGiB };
}

/** A fast volume bills every IOPS and no bandwidth. A general-purpose one bills what exceeds its allowances. */
function buySpeed({ of, optional }: Usage, iops: number, mibps: number) {
  if (iops > of('billing.maximumIops')) {
    return { iops, mibps: 0, price: iops * of('price.fastIops'), perGiB: of('price.fastStorage') };
  }
  const extra = {
    iops: atLeastZero(iops - firstGiven(of('billing.largeVolumeIops'), of('billing.includedIops'), Infinity)),
    mibps: atLeastZero(mibps - firstGiven(of('billing.largeVolumeMiBps'), Infinity)),
  };
  const price = optional(extra.iops, 'price.iops') + optional(extra.mibps, 'price.bandwidth');
  return { ...extra, price, perGiB: of('price.storage') };
}

function billInstances(usage: Usage): Inputs {
  const { of, inGiB, target, line } = usage;
  const [instances, volume, added] = [billServers(usage), sizeVolume(usage), inGiB('provision.diskBytes')];
  const { servers, totalInstance } = instances;
  const speed = buySpeed(usage, volume.volumeIops, volume.volumeMiBps);
  const storage = line('storage', (of('billing.dedicated') === 1 ? volume.dataGiB : added) * servers);
  const volumes = servers * (volume.volumeGiB * speed.perGiB + speed.price);
  const beyondStorage = atLeastZero(volumes - of('price.baseVolumes') - read(storage, 'storage'));
  const buysSpeed = volume.volumeGiB > volume.dataGiB || speed.iops > 0 || speed.mibps > 0;
  const iops = buysSpeed ? beyondStorage : onlyWith(beyondStorage, 0);
  // The design pays for its part of the provisioned I/O.
  const partOfVolume = of('provision.addedIops') / (target * volume.volumeIops);
  return {
    ...instances,
    ...volume,
    ...storage,
    ...estimateUsage(
      usage,
      (io) => of('price.storage') * added * servers + firstGiven(io * partOfVolume * speed.price * servers, 0),
    ),
    extraIops: speed.iops * servers,
    extraMiBps: speed.mibps * servers,
    provisionedIo: speed.price * servers,
    volumes,
    speedPrice: iops / servers,
    iopsQuantity: servers,
    iops,
    total: totalInstance + volumes,
  };
}

/** Each page read is billed. At best, concurrent commits fill every 4 KiB log write; at worst each takes one more. */
function billSharedStorage(usage: Usage): Inputs {
  const { of, inGiB, millions, existingGiB, existingOperations, line } = usage;
  const [servers, data, shards] = [billServers(usage), inGiB('provision.dataBytes'), of('load.shards')];
  const meanOf = (peak: string): number => firstGiven(shards * (of(peak) / of('workload.peakFactor')), 0);
  const rows = of('provision.writesPerSecond');
  const fewest = (rows * of('provision.bytesPerRow')) / 4096;
  const most = Math.max(fewest, rows === 0 ? 0 : meanOf('provision.commitsPerSecond'));
  const reads = meanOf('provision.pagesRead');
  const priceOf = (perSecond: number): number => of('price.writes') * millions(perSecond);
  return {
    ...servers,
    ...line('storage', data),
    ...line('iops', millions(reads), 'price.writes'),
    ...line('writes', millions(most)),
    ...estimateUsage(
      usage,
      (io, end) => of('price.storage') * data + priceOf(io * reads + (end === 'Low' ? fewest : most)),
    ),
    writesLow: priceOf(fewest),
    total:
      servers.totalInstance +
      of('price.storage') * (data + existingGiB * shards) +
      priceOf(reads + most + existingOperations * of('load.shards')),
  };
}

/** A transaction doubles the writes of the effect, so the surcharge is those writes once more. */
function billUnits(
  { of, inGiB, existingGiB, existingOperations, optional, line }: Usage,
  perMonth: (perSecond: number) => number,
): Inputs {
  const effects = of('inbox.insertsPerSecond') * firstGiven(of('cost.effectWriteUnits'), 1);
  const [writes, surcharge] = [perMonth(of('provision.writeUnits')), perMonth(effects * of('provision.inTransaction'))];
  const data = inGiB('provision.dataBytes');
  return {
    ...line('storage', data),
    ...line('writes', writes),
    ...line('effectSurcharge', surcharge, 'price.writes'),
    total:
      of('price.storage') * (data + existingGiB) +
      of('price.writes') * (writes + surcharge + perMonth(effects * of('provision.inTransaction'))) +
      optional(perMonth(existingOperations), 'price.reads'),
  };
}

const rules: Readonly<Record<BillingModel, (usage: Usage) => Inputs>> = {
  instance: billInstances,
  'shared-storage': billSharedStorage,
  requests: (usage) => billUnits(usage, usage.millions),
  provisioned(usage) {
    const reserve = usage.of('workload.peakFactor') / firstGiven(usage.of('cost.utilization'), usage.target);
    return billUnits(usage, (perSecond) => usage.of('billing.hours') * roundedUp(perSecond * reserve));
  },
  'cache-nodes'({ of, inGiB, target, cacheHours, line }) {
    const needed = of('provision.memoryBytes') / of('billing.usableMemory');
    const nodes = needed / of('billing.instanceMemory');
    const busy = of('provision.commandUtilization') / (Math.min(of('billing.instanceVcpus'), 1) * target);
    const shards =
      onlyWith(of('billing.instanceMemory'), longestOf(roundedUp(nodes), roundedUp(busy), 1)) * of('load.shards');
    // Without steps, a fraction of a node can be bought.
    const hourly = longestOf(
      of('price.perGiB') * inGiB('provision.memoryBytes'),
      (of('price.perThread') * of('provision.commandUtilization')) / target,
    );
    const used = onlyWith(shards, hourly * of('load.shards') * of('provision.nodes') * cacheHours);
    return {
      shards,
      ...line('instance', cacheHours * shards * of('provision.nodes')),
      usageMonthly: used,
      usageLow: used,
      usageHigh: used,
    };
  },
  'cache-serverless'({ of, inGiB, cacheHours, millions, line }) {
    const stored = Math.max(inGiB('provision.dataBytes'), firstGiven(of('billing.minimumGiB'), 0));
    const commands = millions(of('provision.writesPerSecond')) + millions(of('provision.rejectedPerSecond'));
    return {
      ...line('storage', cacheHours * stored, 'price.memory'),
      ...line('writes', (commands * longestOf(1024, of('provision.itemSize'))) / 1024),
    };
  },
  'cache-capacity'({ of, inGiB, cacheHours, line }) {
    const data = inGiB('provision.memoryBytes');
    const capacity = longestOf(roundedUp(data / of('billing.usableMemory')) || 1, of('billing.minimumGiB'));
    const hours = onlyWith(data, cacheHours * capacity * of('load.shards'));
    // Keys below 1 GiB pay for their part of it.
    const needed = data / of('billing.usableMemory');
    const used = (needed < 1 ? hours * needed : hours) * of('price.instance');
    return { ...line('instance', hours), usageMonthly: used, usageLow: used, usageHigh: used };
  },
};
