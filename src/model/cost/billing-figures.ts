import { type Declarations, step } from '../formula/figure.ts';
import type { BillingModel } from '../inputs/prices.ts';
import { type Component, components } from '../results/cost.ts';
import { countRows } from '../stores/load.ts';
import {
  type Billing,
  chargeFor,
  dataGiB,
  declareCost,
  existingGiB,
  existingOperations,
  millionsPerMonth,
  type UsageEnd,
  usageEnds,
  usedStorage,
} from './charge.ts';
import { effectWriteUnits } from '../capacity/demand-figures.ts';
import { instanceBilling, sharedStorageBilling } from './server-billing.ts';

/**
 * The billing of a service that charges for write units, such as DynamoDB.
 * @param monthly converts a formula for units per second to one for the quantity billed per month
 */
function billWriteUnits(unit: string, note: string, monthly: (perSecond: string) => string): Billing {
  return {
    storage: usedStorage,
    writes: { label: 'Writes', quantity: monthly('provision.writeUnits'), unit, price: 'price.writes', note },
    effectSurcharge: {
      label: 'Effect surcharge',
      quantity: monthly(effectWriteUnits),
      unit,
      price: 'price.writes',
      note: "Joining a transaction doubles the effect's own writes.",
    },
    figures: { 'cost.existingReads': step('existing reads in a month', '1', monthly(existingOperations)) },
    // The surcharge equals the ordinary price of the effect's writes.
    total: `cost.monthly + cost.effectSurcharge + ${existingGiB} * price.storage + ${chargeFor('cost.existingReads', 'price.reads')}`,
    usage: () => 'cost.storage + cost.writes',
  };
}

/** The rules of each billing model. `price.*` and `billing.*` are looked up in the price files. */
export const billing: Readonly<Record<BillingModel, Billing>> = {
  instance: instanceBilling,
  'shared-storage': sharedStorageBilling,
  requests: billWriteUnits(
    'million write units',
    'Transactions double the units, failed conditions are billed, and TTL deletes are free.',
    millionsPerMonth,
  ),
  provisioned: billWriteUnits(
    'WCU-hours',
    'Capacity for the peak rate at the target utilization, held all month.',
    (rate) =>
      `ceil(${rate} * workload.peakFactor / either(cost.utilization, provision.utilization, usualUtilization)) * billing.hours`,
  ),
  'cache-nodes': {
    instance: {
      label: 'Nodes',
      quantity: 'when(billing.dedicated, cost.shards * provision.nodes * billing.hours)',
      unit: 'node-hours',
      price: 'price.instance',
      note: 'Each replica is billed as a node.',
    },
    figures: {
      'cost.shardsForMemory': step(
        'shards that the keys need',
        '1',
        'ceil(provision.memoryBytes / (billing.instanceMemory * billing.usableMemory))',
      ),
      'cost.shardsForCommands': step(
        'shards that the commands need',
        '1',
        'ceil(provision.commandUtilization / either(provision.utilization, usualUtilization) / capped(billing.instanceVcpus))',
      ),
      'cost.shards': declareCost(
        'shards',
        '1',
        'ifGiven(billing.instanceMemory, load.shards * longest(1, cost.shardsForMemory, cost.shardsForCommands))',
        'The keys must fit in the memory that the service does not reserve, and each shard must keep up with its commands.',
      ),
    },
    usage: () =>
      'cost.instanceQuantity / cost.shards * load.shards * longest(provision.memoryBytes / billing.gibibyte * price.perGiB, provision.commandUtilization / either(provision.utilization, usualUtilization) * price.perThread)',
  },
  'cache-serverless': {
    storage: {
      label: 'Data stored',
      quantity: `ifGiven(provision.dataBytes, when(billing.dedicated, longest(${dataGiB}, billing.minimumGiB) * billing.hours))`,
      unit: 'GiB-hours',
      price: 'price.memory',
      note: 'Data is billed by the hour, with a minimum size. Replication is included.',
    },
    writes: {
      label: 'Commands',
      quantity: millionsPerMonth(
        `${countRows('provision.writesPerSecond + provision.rejectedPerSecond')} * longest(1, provision.itemSize / (1024 * oneByte))`,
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
        'ifGiven(provision.memoryBytes, when(billing.dedicated, load.shards * longest(1, billing.minimumGiB, ceil(provision.memoryBytes / billing.usableMemory / billing.gibibyte)) * billing.hours))',
      unit: 'GiB-hours',
      price: 'price.instance',
      note: 'The whole capacity is billed at the rate of its band.',
    },
    // Capacity is billed in whole GiB. Only a size below 1 GiB is prorated, because above it the rounding matters
    // little.
    usage: () => 'cost.monthly * shortest(1, provision.memoryBytes / billing.usableMemory / billing.gibibyte)',
  },
};

const labels: Readonly<Record<Component, string>> = {
  instance: 'instance cost per month',
  storage: 'storage cost per month',
  iops: 'I/O cost per month',
  writes: 'write cost per month',
  effectSurcharge: "surcharge on the effect's writes per month",
};

/**
 * The labels of `cost.usage*`, the cost without rounding up to whole instances: the estimate and both ends of its
 * range.
 */
const usageTexts: Readonly<Record<UsageEnd, readonly [label: string, note: string]>> = {
  Monthly: [
    'share of the bill per month',
    "What the design's own storage and load would cost if any fraction of an instance could be bought.",
  ],
  Low: ['share of the bill, low estimate', 'With the low estimates of CPU and I/O.'],
  High: ['share of the bill, high estimate', 'With the high estimates of CPU and I/O.'],
};

/** The `cost.*` metrics of a billing model. */
export function declareBill(model: BillingModel): Declarations {
  const rules = billing[model];
  const figures = { ...rules.figures };
  for (const component of components) {
    const line = rules[component];
    const id = `cost.${component}`;
    if (line === undefined) {
      figures[id] = declareCost(labels[component], 'USD', '0', 'This service has no such charge.');
      continue;
    }
    figures[`${id}Quantity`] = declareCost(`${line.label.toLowerCase()}, ${line.unit}`, '1', line.quantity, line.note);
    figures[id] = declareCost(labels[component], 'USD', `${id}Quantity * ${line.price}`, line.note);
  }
  for (const end of usageEnds) {
    const [label, note] = usageTexts[end];
    figures[`cost.usage${end}`] = declareCost(label, 'USD', rules.usage?.(end) ?? 'cost.monthly', note);
  }
  return {
    ...figures,
    'cost.monthly': declareCost(
      'change in the bill per month',
      'USD',
      components.flatMap((component) => (rules[component] ? `cost.${component}` : [])).join(' + '),
      'The bill with the selected design, less the bill without dedup. Requires cost.service.',
    ),
    'cost.total': declareCost(
      'whole bill per month',
      'USD',
      rules.total ?? 'cost.monthly',
      "The dedup cost together with the existing instance, storage and operations, and the effect's writes that join the transaction.",
    ),
  };
}
