import {
  chooseHeadline,
  type CostEstimate,
  findStatedNode,
  headlineMetric,
  type LoadMeasure,
  type Plan,
  publishesOnly,
  sharesCache,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { shortenPaths } from '../../profile/input-names.ts';
import { printMoney } from '../../units/money.ts';
import { omitUndefined } from '../template.ts';
import { nameService, printCost } from './cost.ts';

/**
 * Describes the charges of a service without instances, such as DynamoDB. The text does not call them the whole bill,
 * because they exclude the effect's own writes.
 * @param isCompared whether a comparison table already shows the prices
 */
function describeCharges(cost: CostEstimate, price: number | null, isCompared: boolean): readonly string[] {
  const billed = cost.lines.filter(({ component }) => component !== 'effectSurcharge').map(({ label }) => label);
  const subject = `${billed.join(' and ').toLowerCase()} on ${nameService(cost)}`;
  const opening = isCompared ? `Prices are for ${subject}.` : `${printCost(price)} per month for ${subject}.`;
  const surcharge = cost.lines.find(({ component }) => component === 'effectSurcharge')?.monthly ?? 0;
  const total =
    isCompared || price === null
      ? ' per month to your own writes'
      : ` to your own writes: ${printMoney(price + surcharge)} in all`;
  return surcharge < 0.005 ? [opening] : [opening, `Transactions add ${printMoney(surcharge)}${total}.`];
}

/** The replicas are named because the bill includes them. */
function nameNodes({ profile, provisioning }: Plan, placement: string): string {
  if (profile.pricing?.service.billing === 'cache-capacity')
    return placement.replace(/^(?:\d+ shards of )?/, '$&capacity tier ');
  const { replicas = 0 } = provisioning.designs.find(({ selected }) => selected) ?? {};
  if (placement.includes(' shards of ')) return replicas === 0 ? placement : `${placement} with replicas`;
  return `a ${placement}${replicas === 0 ? '' : replicas === 1 ? ' and its replica' : ` and ${replicas} replicas`}`;
}

/**
 * The utilization from which a resource determines the instance size: half the instance would exceed the usual target.
 */
const limitingUtilization = 0.35;

/** A remark for an instance that is sized by I/O, which would otherwise look too large for the vCPUs that it needs. */
function explainSize({ provisioning }: Plan): string | undefined {
  const { cpu = 0, iops = 0, bandwidth = 0 } = provisioning.designs.find(({ selected }) => selected)?.utilization ?? {};
  return cpu < limitingUtilization && Math.max(iops, bandwidth) >= limitingUtilization
    ? 'The I/O decides the instance.'
    : undefined;
}

/** Describes the bill for the instances, and then the design's price: its share of that bill, or what it adds to it. */
function describeInstanceBill(
  plan: Plan,
  cost: CostEstimate,
  instance: string,
  column?: LoadMeasure,
): readonly string[] {
  const [price, bill] = [printCost(chooseHeadline(plan, cost)), printCost(cost.totalMonthly)];
  const nodes = nameNodes(plan, instance);
  if (sharesCache(plan)) {
    const stated = findStatedNode(plan.profile);
    const cache = stated ? `your ${stated}` : `a cache that you already run. A new one would cost ${bill} per month`;
    return [`${column ? 'Prices are' : `${price} per month is`} the keys' share of ${cache}.`];
  }
  const isAdded = headlineMetric(plan) === 'cost.monthly';
  const part = publishesOnly(plan.profile) ? 'The outbox' : 'This design';
  const share = `${part} ${isAdded ? `adds ${price} to the bill` : `accounts for ${price} of the bill`}.`;
  if (column === 'bill') return [`The bill is for ${nodes}.`, ...(price === bill ? [] : [share])];
  if (price === bill)
    return [
      column ? `Prices are whole bills, and this one is for ${nodes}.` : `The bill is ${bill} per month for ${nodes}.`,
    ];
  // The bill of a server says nothing about a design that uses a small part of it.
  const isSlight = !isAdded && (cost.usageMonthly ?? Infinity) < 0.1 * (cost.totalMonthly ?? 0);
  const hasBill = !isSlight && cost.totalMonthly !== null;
  if (column)
    return [
      `Prices are ${isAdded ? 'what each design adds to' : 'shares of'} ${hasBill ? `a bill of ${bill} for ` : ''}${nodes}.`,
    ];
  return hasBill
    ? [`The bill is ${bill} per month for ${nodes}.`, share]
    : [`${part} ${isAdded ? `adds ${price} per month to` : `uses ${price} per month of`} ${nodes}.`];
}

/**
 * Returns a sentence on what the price of a design pays for, followed by remarks. Empty if no cloud service is priced.
 * @param column the price column of the comparison table, if the text accompanies one
 * @param withBasis whether to name the price lists and their dates
 */
export function describeBill(plan: Plan, column?: LoadMeasure, withBasis = true): readonly string[] {
  const { cost } = plan;
  if (cost === undefined) return [];
  const { sources, unpriced } = cost.parts;
  const price = chooseHeadline(plan, cost);
  if (unpriced !== undefined && price === null) {
    const { reason, fix } = unpriced;
    return omitUndefined([reason.startsWith(cost.service) ? reason : sentenceCase(reason), fix]).map((each) =>
      shortenPaths(each),
    );
  }
  if (cost.lines.length === 0) return [`This design stores nothing in ${cost.serviceName}.`];
  const basis = sources.map(({ owner, dates }) => omitUndefined([`${owner} prices`, dates]).join(', ')).join(' and ');
  return [
    ...(cost.instance
      ? describeInstanceBill(plan, cost, cost.instance.name, column)
      : describeCharges(cost, price, column !== undefined)),
    ...omitUndefined([cost.instance && explainSize(plan)]),
    ...(basis === '' || !withBasis ? [] : [`Basis: ${cost.instance ? `${nameService(cost)}, ` : ''}${basis}.`]),
  ];
}
