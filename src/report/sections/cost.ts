import {
  chooseHeadline,
  type CostEstimate,
  type CostLine,
  findStatedNode,
  headlineDeclarations,
  headlineMetric,
  type LoadMeasure,
  type Plan,
  publishesOnly,
  sharesCache,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { printMoney, printUnitPrice } from '../../units/money.ts';
import type { Cell, Section, Table, TableColumn } from '../content.ts';
import { listOf, paragraph, present, toItem } from '../template.ts';
import { nameKey, shortenPaths } from '../../profile/input-names.ts';

export function printCost(monthly: number | null, isLowerBound = false): string {
  if (monthly === null || (isLowerBound && monthly < 0.01)) return 'unknown';
  return isLowerBound ? `≥ ${printMoney(Math.floor(monthly * 100) / 100)}` : printMoney(monthly);
}

/** The most characters that the summary has for `describeBill`: after a price, and below a table of prices. */
const longestBill = { single: 130, compared: 185 };

const chooseFitting = (texts: readonly string[], most = longestBill.single): string | undefined =>
  texts.find(({ length }) => length <= most) ?? texts.at(-1);

/**
 * What the headline price pays for, and the whole bill, without that price itself; undefined without a service.
 * @param column that of a table with the prices of several designs, next to which the text must say whose bill it is
 */
export function describeBill(plan: Plan, column?: LoadMeasure): string | undefined {
  const isCompared = column !== undefined;
  const { cost } = plan;
  if (cost === undefined) return undefined;
  const { sources, unpriced } = cost.parts;
  if (unpriced !== undefined && chooseHeadline(plan, cost) === null) {
    const { reason, fix } = unpriced;
    const opening = reason.startsWith(cost.service) ? reason : sentenceCase(reason);
    return chooseFitting([shortenPaths(present([opening, fix]).join(' ')), opening]);
  }
  if (cost.lines.length === 0) return `This design stores nothing in ${cost.serviceName}.`;
  const dated = sources.map(({ owner, dates }) => present([`${owner} prices`, dates]).join(', ')).join(' and ');
  const undated = `${sources.map(({ owner }) => owner).join(' and ')} prices`;
  const bases = sources.length === 0 ? [''] : [` (${dated})`, ` (${undated})`, ''];
  const text = isCompared ? explainPrices(plan, cost, column) : explainHeadline(plan, cost);
  return chooseFitting(
    bases.map((basis) => `${text}${basis}.`),
    longestBill[isCompared ? 'compared' : 'single'],
  );
}

/** The summary names the engine already. */
export const nameService = ({ serviceName }: CostEstimate): string => serviceName.replace(/ for \w+$/, '');

/**
 * The bill of a table lacks the effect's own writes, so it is not called whole.
 * @param price the one price that precedes this text, if there is no table of prices
 */
function describeCharges(cost: CostEstimate, price: number | null = null): string {
  const billed = cost.lines.filter(({ component }) => component !== 'effectSurcharge').map(({ label }) => label);
  const subject = `${billed.join(' and ').toLowerCase()} on ${nameService(cost)}`;
  const surcharge = cost.lines.find(({ component }) => component === 'effectSurcharge')?.monthly ?? 0;
  const total = price === null ? '' : `: ${printMoney(price + surcharge)} in all`;
  return surcharge < 0.005
    ? subject
    : `${subject}. Transactions add ${printMoney(surcharge)} per month to your own writes${total}`;
}

/** The bill of a server says nothing about a design that uses a small part of it. */
function findWholeBill(plan: Plan, cost: CostEstimate): number | null {
  const isSlight = (cost.usageMonthly ?? Infinity) < 0.1 * (cost.totalMonthly ?? 0);
  return isSlight && headlineMetric(plan) !== 'cost.monthly' ? null : cost.totalMonthly;
}

/** The cache that the keys share and, unless the user has named it, the price of one for the keys alone. */
function describeSharedCache(plan: Plan, cost: CostEstimate): string {
  const stated = findStatedNode(plan.profile);
  if (stated !== undefined) return `your ${stated} on ${nameService(cost)}`;
  return `a cache that you already run on ${nameService(cost)}. A new one would cost ${printCost(cost.totalMonthly)} per month`;
}

/** Sentences about the prices in a table, without the last period. */
function explainPrices(plan: Plan, cost: CostEstimate, column: LoadMeasure): string {
  if (cost.instance === undefined) return `Prices are for ${describeCharges(cost)}`;
  const owner = plan.review === undefined ? 'the recommended design' : 'your design';
  const [nodes, price] = [nameNodes(plan, cost.instance.name), printCost(chooseHeadline(plan, cost))];
  if (column === 'bill')
    return `Prices are whole ${nameService(cost)} bills per month, with your own writes. ${sentenceCase(owner)} needs ${nodes}, and its share is ${price}`;
  if (sharesCache(plan)) return `Prices are the keys' share of ${describeSharedCache(plan, cost)}`;
  if (price === printCost(cost.totalMonthly))
    return `Prices are whole ${nameService(cost)} bills. ${sentenceCase(owner)} needs ${nodes}`;
  const meaning = headlineMetric(plan) === 'cost.monthly' ? 'what each design adds to' : "each design's share of";
  const prices = `Prices are ${meaning} the ${nameService(cost)} bill`;
  const total = findWholeBill(plan, cost);
  if (total === null) return prices;
  return `${prices}. With ${owner}, the whole bill is ${printMoney(total)} per month for ${nodes}`;
}

/** Sentences that follow a single price, without the last period. */
function explainHeadline(plan: Plan, cost: CostEstimate): string {
  const [{ instance }, totalMonthly] = [cost, findWholeBill(plan, cost)];
  if (instance === undefined) return sentenceCase(describeCharges(cost, chooseHeadline(plan, cost)));
  if (sharesCache(plan)) return `The keys' share of ${describeSharedCache(plan, cost)}`;
  const [part, service] = [publishesOnly(plan.profile) ? 'outbox' : 'dedup', nameService(cost)];
  const isWhole = printCost(totalMonthly) === printCost(chooseHeadline(plan, cost));
  const whole = isWhole || totalMonthly === null ? '' : `. The whole bill is ${printMoney(totalMonthly)} per month`;
  if (headlineMetric(plan) === 'cost.monthly' && !isWhole) {
    return plan.profile.inputs.get('cost.existing.instance')?.value === instance.name
      ? `What the ${part} adds to your ${instance.name} on ${service}${whole}`
      : `What the ${part} adds on ${service}, where the load needs ${instance.name}${whole}`;
  }
  return `${isWhole ? 'The whole bill for' : `The ${part}'s share of`} ${nameNodes(plan, instance.name)} on ${service}${whole}`;
}

/** The replicas are named because the bill includes them. */
function nameNodes({ profile, provisioning }: Plan, placement: string): string {
  if (profile.pricing?.service.billing === 'cache-capacity')
    return placement.replace(/^(?:\d+ shards of )?/, '$&capacity tier ');
  const replicas = provisioning.designs.find(({ selected }) => selected)?.replicas ?? 0;
  if (placement.includes(' shards of ')) return replicas === 0 ? placement : `${placement} with replicas`;
  return `a ${placement}${replicas === 0 ? '' : replicas === 1 ? ' and its replica' : ` and ${replicas} replicas`}`;
}

/**
 * The bill of the selected design; undefined without a service.
 * @param shown the input of a saving that the summary has already given
 */
export function costSection(plan: Plan, shown?: string): Section | undefined {
  const { cost } = plan;
  if (cost === undefined) return undefined;
  const { instance } = cost;
  const saving = cost.saving?.input === shown ? undefined : cost.saving;
  const price = chooseHeadline(plan, cost);
  const remarks = present([
    cost.problem,
    cost.weaker ? "Weaker guarantee: this store cannot join the effect's transaction." : undefined,
    instance && `Instance: ${instance.name}. ${instance.reason}`,
    instance?.nearStep && `Near another size: ${instance.nearStep}`,
    saving &&
      `Largest saving: ${printCost(chooseHeadline(plan, saving))} per month. ${saving.text} (${nameKey(saving.input)}: ${saving.value}).`,
    [...cost.notes, `Not sized: ${cost.notSized.join(', ')}.`].join(' '),
  ]);
  return {
    title: 'Cost',
    blocks: [
      paragraph([{ strong: printCost(price, cost.isLowerBound) }, ` for ${cost.design} on ${cost.serviceName}`]),
      paragraph([...explainShare(plan, cost), `Based on ${cost.basis}.`].join(' ')),
      ...(cost.lines.length === 0 ? [] : [tabulateBill(cost)]),
      ...listOf(undefined, remarks.map(toItem)),
    ],
  };
}

/** How the share relates to the table below it, where the two differ. */
function explainShare(plan: Plan, { monthly, usageMonthly }: CostEstimate): readonly string[] {
  if (usageMonthly === null || printCost(usageMonthly) === printCost(monthly)) return [];
  return headlineMetric(plan) === 'cost.monthly'
    ? [`This is what the design adds to your bill. Its share of the capacity is worth ${printMoney(usageMonthly)}.`]
    : [
        'This is its share of the capacity. The table shows what it adds to the bill, which changes in steps with the instance size.',
      ];
}

function tabulateBill({ design, lines, monthly, totalMonthly, instance }: CostEstimate): Table {
  const surcharges = lines.filter(({ component }) => component === 'effectSurcharge');
  const own = lines.filter((line) => !surcharges.includes(line) && line.monthly !== 0);
  const isShared = instance !== undefined && totalMonthly !== null && printCost(totalMonthly) !== printCost(monthly);
  return {
    kind: 'table',
    columns: [
      { head: 'component', align: 'left' },
      ...['quantity', 'unit price', 'per month'].map((head): TableColumn => ({ head, align: 'right' })),
    ],
    rows: [
      ...own.map(printLine),
      [design === 'outbox' ? 'Added by the outbox' : 'Added by dedup', '', '', printCost(monthly)],
      ...surcharges.map(printLine),
      ...(isShared ? [['Whole bill', '', '', printCost(totalMonthly)]] : []),
    ],
  };
}

function printLine({ label, quantity, unit, unitPrice, monthly }: CostLine): readonly Cell[] {
  return [
    label,
    quantity === null ? 'unknown' : [{ value: quantity, unit: '1', digits: quantity < 1000 ? 3 : 4 }, ` ${unit}`],
    unitPrice === null ? 'unknown' : printUnitPrice(unitPrice),
    printCost(monthly),
  ];
}

/** The services of a provider side by side. */
export function servicesSection(plan: Plan): Section | undefined {
  const { cost } = plan;
  if (cost === undefined || cost.services.every(({ monthly, isLowerBound }) => monthly === 0 || isLowerBound))
    return undefined;
  const designs = [...new Set(cost.services.map(({ design }) => design))];
  const table: Table = {
    kind: 'table',
    columns: [
      { head: 'service', align: 'left' },
      { head: headlineDeclarations.cost.label, align: 'right' },
      { head: 'bill', align: 'right' },
      { head: 'guarantee', align: 'left' },
      { head: 'design', align: 'left' },
    ],
    rows: cost.services.map((row) => [
      { code: row.service },
      printCost(row.price ?? null, row.isLowerBound),
      printCost(row.totalMonthly, row.isLowerBound),
      row.weaker ? 'weaker' : 'strongest',
      `(${designs.indexOf(row.design) + 1})`,
    ]),
  };
  const notes = [
    'The bill includes your own writes if they run on the same instances.',
    `Designs: ${designs.map((name, index) => `(${index + 1}) ${name}`).join('; ')}.`,
  ];
  if (cost.services.some(({ weaker }) => weaker)) {
    notes.push("A store that cannot join the effect's transaction gives a weaker guarantee and never wins on price.");
  }
  return { title: 'Services', blocks: [table, paragraph(notes.join(' '))] };
}
