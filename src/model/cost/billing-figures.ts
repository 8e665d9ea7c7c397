import type { Unit } from '../../units/index.ts';
import { countPerSecond } from '../capacity/demand-figures.ts';
import type { Declarations, FigureDeclaration } from '../formula/figure.ts';
import type { BillingModel } from '../inputs/prices.ts';
import { type Component, components } from '../results/cost.ts';

/** One line of a bill: quantity × unit price. */
interface Charge {
  readonly label: string;
  /** An expression for the units billed per month. */
  readonly quantity: string;
  readonly unit: string;
  /** The metric with the unit price. */
  readonly price: string;
  readonly note: string;
}

interface Billing extends Readonly<Partial<Record<Component, Charge>>> {
  readonly figures?: Declarations;
  /** An expression for the whole bill, where the service also runs the effect. */
  readonly total?: string;
}

function declare(label: string, unit: Unit, expression: string, note: string): FigureDeclaration {
  return { label, unit, expression, note, source: 'docs/cost.md#billing-rules' };
}

const dataGiB = 'provision.dataBytes / billing.gibibyte';
const existingGiB = 'either(cost.existing.storage / billing.gibibyte, 0)';
const operations = 'either(cost.existing.operations, 0)';
const millionsPerMonth = (perSecond: string): string => `${perSecond} * 3600 * billing.hours / 1000000`;

/** An unknown price does not matter if nothing is bought at it. */
const charge = (quantity: string, price: string): string =>
  `${quantity} * (${quantity} > 0 ? ${price} : either(${price}, billing.free))`;

const upgrade: Charge = {
  label: 'Instance upgrade',
  quantity: 'provision.nodes * billing.hours',
  unit: 'node-hours',
  price: 'cost.upgradePrice',
  note: 'The step from the instance that the effect needs anyway to one that holds the hot index.',
};

const serverFigures: Declarations = {
  'cost.upgradePrice': declare(
    'added price per node-hour',
    'USD',
    'positive(price.instance - price.baseInstance)',
    'The chosen instance less the one that the effect needs anyway.',
  ),
  'cost.totalInstance': declare(
    'whole instances per month',
    'USD',
    'cost.instanceQuantity * price.instance',
    'The primary and its replicas, without storage.',
  ),
};

const usedStorage: Charge = {
  label: 'Storage',
  quantity: dataGiB,
  unit: 'GiB-months',
  price: 'price.storage',
  note: 'Storage is billed once, by use, so it needs no headroom.',
};

const instance: Billing = {
  instance: upgrade,
  storage: {
    ...usedStorage,
    quantity: 'provision.nodes * (billing.dedicated > 0 ? cost.volumeGiB : provision.diskBytes / billing.gibibyte)',
    note: 'Each node has its own disk, including headroom. A server used only for dedup pays for its whole volume.',
  },
  figures: {
    ...serverFigures,
    'cost.volumeGiB': declare(
      'allocated volume in GiB',
      '1',
      `given(provision.diskBytes) * longest(ceil(${existingGiB} + provision.diskBytes / billing.gibibyte), billing.minimumGiB, ${operations} > billing.includedIops ? billing.largeVolumeGiB : 0)`,
      'A gp3 volume has at least 20 GiB, and at least 400 GiB to exceed 3,000 IOPS.',
    ),
    'cost.extraIops': declare(
      'billed IOPS',
      '1',
      `provision.nodes * either(positive(${operations} - either(billing.largeVolumeIops, billing.includedIops)), 0)`,
      'Provisioned IOPS above those included with the volume, on all nodes.',
    ),
  },
  total: `cost.totalInstance + provision.nodes * cost.volumeGiB * price.storage + ${charge('cost.extraIops', 'price.iops')}`,
};

const writeRate = countPerSecond('provision.writesPerSecond');
const logIosPerRow = 'provision.bytesPerRow / (4096 * oneByte)';

const sharedStorage: Billing = {
  instance: upgrade,
  storage: usedStorage,
  writes: {
    label: 'Write I/O',
    quantity: millionsPerMonth(
      `${writeRate} * ceil(provision.rowsPerCommit * ${logIosPerRow}) / provision.rowsPerCommit`,
    ),
    unit: 'million I/Os',
    price: 'price.writes',
    note: 'The high estimate: each statement or batch starts a new 4 KiB log write.',
  },
  figures: {
    ...serverFigures,
    'cost.writesLow': declare(
      'writes per month, low estimate',
      'USD',
      `${millionsPerMonth(`${writeRate} * ${logIosPerRow}`)} * price.writes`,
      'Concurrent commits fill every 4 KiB log write.',
    ),
  },
  total: `cost.totalInstance + cost.storage + cost.writes + ${existingGiB} * price.storage + ${millionsPerMonth(operations)} * price.writes`,
};

function billWriteUnits(unit: string, note: string, monthly: (perSecond: string) => string): Billing {
  const effectUnits = `provision.inTransaction * either(cost.effectWriteUnits, 1) * ${countPerSecond('inbox.insertsPerSecond')}`;
  return {
    storage: usedStorage,
    writes: { label: 'Writes', quantity: monthly('provision.writeUnits'), unit, price: 'price.writes', note },
    effectSurcharge: {
      label: 'Effect surcharge',
      quantity: monthly(effectUnits),
      unit,
      price: 'price.writes',
      note: "Joining a transaction doubles the effect's own writes. This is not part of cost.monthly.",
    },
    total: `cost.monthly + cost.effectSurcharge + ${existingGiB} * price.storage + ${charge(monthly(operations), 'price.reads')}`,
  };
}

/** The rules of each billing model. `price.*` and `billing.*` are looked up in the price files. */
export const billing: Readonly<Record<BillingModel, Billing>> = {
  instance,
  'shared-storage': sharedStorage,
  requests: billWriteUnits(
    'million write units',
    'Transactions double the units, failed conditions are billed, and TTL deletes are free.',
    millionsPerMonth,
  ),
  provisioned: billWriteUnits(
    'WCU-hours',
    'Capacity for the peak rate at the target utilization, held all month.',
    (rate) => `ceil(${rate} * workload.peakFactor / either(cost.utilization, 0.7)) * billing.hours`,
  ),
  'cache-nodes': {
    instance: {
      label: 'Nodes',
      quantity: 'billing.dedicated * cost.shards * provision.nodes * billing.hours',
      unit: 'node-hours',
      price: 'price.instance',
      note: 'Each replica is billed as a node.',
    },
    figures: {
      'cost.shards': declare(
        'shards',
        '1',
        'given(billing.instanceMemory) * longest(1, ceil(provision.memoryBytes / (billing.instanceMemory * billing.usableMemory)))',
        'The keys must fit in the memory that the service does not reserve.',
      ),
    },
  },
  'cache-serverless': {
    storage: {
      label: 'Data stored',
      quantity: `billing.dedicated * given(provision.dataBytes) * longest(${dataGiB}, billing.minimumGiB) * billing.hours`,
      unit: 'GiB-hours',
      price: 'price.memory',
      note: 'Data is billed by the hour, with a minimum size. Replication is included.',
    },
    writes: {
      label: 'Commands',
      quantity: millionsPerMonth(
        `${countPerSecond('provision.writesPerSecond + provision.rejectedPerSecond')} * longest(1, provision.itemSize / (1024 * oneByte))`,
      ),
      unit: 'million ECPUs',
      price: 'price.writes',
      note: 'One ECPU per command and KiB, including rejected duplicates.',
    },
  },
  'cache-capacity': {
    instance: {
      label: 'Capacity',
      quantity:
        'billing.dedicated * given(provision.memoryBytes) * longest(1, billing.minimumGiB, ceil(provision.memoryBytes / billing.usableMemory / billing.gibibyte)) * billing.hours',
      unit: 'GiB-hours',
      price: 'price.instance',
      note: 'The whole capacity is billed at the rate of its band.',
    },
  },
};

const labels: Readonly<Record<Component, string>> = {
  instance: 'instance cost per month',
  storage: 'storage cost per month',
  writes: 'write cost per month',
  effectSurcharge: "surcharge on the effect's writes per month",
};

/** The `cost.*` metrics of a billing model. */
export function declareBill(model: BillingModel): Declarations {
  const rules = billing[model];
  const figures = { ...rules.figures };
  for (const component of components) {
    const line = rules[component];
    const id = `cost.${component}`;
    if (line === undefined) {
      figures[id] = declare(labels[component], 'USD', '0', 'This service has no such charge.');
      continue;
    }
    figures[`${id}Quantity`] = declare(`${line.label.toLowerCase()}, ${line.unit}`, '1', line.quantity, line.note);
    figures[id] = declare(labels[component], 'USD', `${id}Quantity * ${line.price}`, line.note);
  }
  return {
    ...figures,
    'cost.monthly': declare(
      'cost per month',
      'USD',
      'cost.instance + cost.storage + cost.writes',
      'What the selected design adds to the bill. Requires cost.service.',
    ),
    'cost.total': declare(
      'whole bill per month',
      'USD',
      rules.total ?? 'cost.monthly',
      'The dedup cost together with the existing instance, storage and operations.',
    ),
  };
}
