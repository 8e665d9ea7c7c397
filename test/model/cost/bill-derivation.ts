import type { BillingModel } from '../../../src/model/inputs/prices.ts';
import { atLeastZero, firstGiven, type Inputs, longestOf, onlyWith, read, roundedUp } from '../absence.ts';

/** The `cost.*` metrics of a billing model, from the rules in docs/cost.md. */
export function deriveBill(inputs: Inputs, model: BillingModel): Inputs {
  const bill = { instance: 0, storage: 0, writes: 0, effectSurcharge: 0, ...rules[model](describeUsage(inputs)) };
  const monthly = bill.instance + bill.storage + bill.writes;
  return Object.fromEntries(
    Object.entries({ monthly, total: monthly, ...bill }).map(([name, value]) => [`cost.${name}`, value]),
  );
}

function describeUsage(inputs: Inputs) {
  const of = (name: string): number => read(inputs, name);
  const inGiB = (name: string): number => of(name) / of('billing.gibibyte');
  return {
    of,
    inGiB,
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
function billServers({ of }: Usage) {
  const nodeHours = of('billing.hours') * of('provision.nodes');
  const upgradePrice = atLeastZero(of('price.instance') - of('price.baseInstance'));
  return {
    upgradePrice,
    instanceQuantity: nodeHours,
    instance: upgradePrice * nodeHours,
    totalInstance: of('price.instance') * nodeHours,
  };
}

function billInstances(usage: Usage): Inputs {
  const { of, inGiB, existingGiB, existingOperations, optional, line } = usage;
  const [servers, nodes, added] = [billServers(usage), of('provision.nodes'), inGiB('provision.diskBytes')];
  const forIops = existingOperations > of('billing.includedIops') ? of('billing.largeVolumeGiB') : 0;
  const volumeGiB = onlyWith(added, longestOf(roundedUp(added + existingGiB), of('billing.minimumGiB'), forIops));
  const freeIops = firstGiven(of('billing.largeVolumeIops'), of('billing.includedIops'), Infinity);
  const extraIops = atLeastZero(existingOperations - freeIops) * nodes;
  return {
    ...servers,
    ...line('storage', (of('billing.dedicated') === 1 ? volumeGiB : added) * nodes),
    volumeGiB,
    extraIops,
    total: servers.totalInstance + of('price.storage') * volumeGiB * nodes + optional(extraIops, 'price.iops'),
  };
}

/** Each commit starts a new 4 KiB log write. At best, concurrent commits fill every one. */
function billSharedStorage(usage: Usage): Inputs {
  const { of, inGiB, millions, existingGiB, existingOperations, line } = usage;
  const [servers, data] = [billServers(usage), inGiB('provision.dataBytes')];
  const [rows, batch, bytes] = [
    of('provision.writesPerSecond'),
    of('provision.rowsPerCommit'),
    of('provision.bytesPerRow'),
  ];
  const logWrites = (rows / batch) * roundedUp((batch * bytes) / 4096);
  return {
    ...servers,
    ...line('storage', data),
    ...line('writes', millions(logWrites)),
    writesLow: of('price.writes') * millions((rows * bytes) / 4096),
    total:
      servers.totalInstance +
      of('price.storage') * (data + existingGiB) +
      of('price.writes') * millions(logWrites + existingOperations),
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
      of('price.writes') * (writes + surcharge) +
      optional(perMonth(existingOperations), 'price.reads'),
  };
}

const rules: Readonly<Record<BillingModel, (usage: Usage) => Inputs>> = {
  instance: billInstances,
  'shared-storage': billSharedStorage,
  requests: (usage) => billUnits(usage, usage.millions),
  provisioned(usage) {
    const reserve = usage.of('workload.peakFactor') / firstGiven(usage.of('cost.utilization'), 0.7);
    return billUnits(usage, (perSecond) => usage.of('billing.hours') * roundedUp(perSecond * reserve));
  },
  'cache-nodes'({ of, cacheHours, line }) {
    const needed = of('provision.memoryBytes') / of('billing.usableMemory');
    const shards = onlyWith(of('billing.instanceMemory'), roundedUp(needed / of('billing.instanceMemory')) || 1);
    return { shards, ...line('instance', cacheHours * shards * of('provision.nodes')) };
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
    return line('instance', onlyWith(data, cacheHours * capacity));
  },
};
