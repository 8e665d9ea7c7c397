import { type CostEstimate, type CostLine, headlineDeclarations, type Plan } from '../../model/index.ts';
import { printMoney, printUnitPrice } from '../../units/money.ts';
import type { Cell, Section, Table, TableColumn } from '../content.ts';
import { listOf, paragraph, omitUndefined, toItem } from '../template.ts';
import { nameKey } from '../../profile/input-names.ts';

export function printCost(monthly: number | null, isLowerBound = false): string {
  if (monthly === null || (isLowerBound && monthly < 0.01)) return 'unknown';
  return isLowerBound ? `≥ ${printMoney(Math.floor(monthly * 100) / 100)}` : printMoney(monthly);
}

/** The service name without a suffix such as " for PostgreSQL", because the summary already names the engine. */
export const nameService = ({ serviceName }: CostEstimate): string => serviceName.replace(/ for \w+$/, '');

/**
 * The cost section for the selected design. Undefined if the plan has no priced service.
 * @param shown the inputs of the savings that the summary already suggests, so that they are not repeated here
 */
export function costSection(plan: Plan, shown: readonly string[] = []): Section | undefined {
  const { cost } = plan;
  if (cost === undefined) return undefined;
  const { instance } = cost;
  const saving = shown.includes(cost.saving?.input ?? '') ? undefined : cost.saving;
  const remarks = omitUndefined([
    cost.problem,
    cost.weaker ? "Weaker guarantee: this store cannot join the effect's transaction." : undefined,
    instance && `Instance: ${instance.name}. ${instance.reason}`,
    instance?.nearStep && `Near another size: ${instance.nearStep}`,
    saving &&
      `Largest saving: ${printCost(saving.monthly)} per month. ${saving.text} (${nameKey(saving.input)}: ${saving.value}).`,
    [...cost.notes, `Not sized: ${cost.notSized.join(', ')}.`].join(' '),
  ]);
  return {
    title: 'Cost',
    blocks: [
      paragraph([
        { strong: printCost(cost.monthly, cost.isLowerBound) },
        ` is the added cost of ${cost.name} on ${cost.serviceName}`,
      ]),
      paragraph([...describeShare(cost), `Based on ${cost.basis}.`].join(' ')),
      ...(cost.lines.length === 0 ? [] : [tabulateBill(cost)]),
      ...listOf(undefined, remarks.map(toItem)),
    ],
  };
}

/** Instances are bought whole, so the capacity that a design uses can be worth more or less than it adds to the bill. */
function describeShare({ instance, monthly, usageMonthly }: CostEstimate): readonly string[] {
  if (instance === undefined || usageMonthly === null || printCost(usageMonthly) === printCost(monthly)) return [];
  return [`This is what the design adds to your bill. Its share of the capacity is worth ${printMoney(usageMonthly)}.`];
}

function tabulateBill({ lines, monthly, totalMonthly }: CostEstimate): Table {
  const isJoined = lines.some((line) => line.component === 'effectSurcharge' && line.monthly);
  const isShared = totalMonthly !== null && printCost(totalMonthly) !== printCost(monthly);
  return {
    kind: 'table',
    columns: [
      { head: 'component', align: 'left' },
      ...['quantity', 'unit price', 'per month'].map((head): TableColumn => ({ head, align: 'right' })),
    ],
    rows: [
      ...lines.filter((line) => line.monthly !== 0).map(printLine),
      ['Change in the bill', '', '', printCost(monthly)],
      ...(isShared
        ? [[isJoined ? 'Whole bill, with your writes' : 'Whole bill', '', '', printCost(totalMonthly)]]
        : []),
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
  const designs = [...new Set(cost.services.map(({ name }) => name))];
  const table: Table = {
    kind: 'table',
    columns: [
      { head: 'service', align: 'left' },
      { head: headlineDeclarations.cost.label, align: 'right' },
      { head: headlineDeclarations.bill.label, align: 'right' },
      { head: 'guarantee', align: 'left' },
      { head: 'design', align: 'left' },
    ],
    rows: cost.services.map((row) => [
      { code: row.service },
      printCost(row.monthly, row.isLowerBound),
      printCost(row.totalMonthly, row.isLowerBound),
      row.weaker ? 'weaker' : 'strongest',
      `(${designs.indexOf(row.name) + 1})`,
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
