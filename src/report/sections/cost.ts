import type { CostEstimate, CostLine, Plan } from '../../model/index.ts';
import { printSignificant } from '../../units/index.ts';
import { printMoney, printUnitPrice } from '../../units/money.ts';
import type { Cell, Section, Table, TableColumn } from '../content.ts';
import { paragraph, present } from '../template.ts';

export function printCost(monthly: number | null, isLowerBound = false): string {
  if (monthly === null) return 'unknown';
  return isLowerBound ? `≥ ${printMoney(Math.floor(monthly * 100) / 100)}` : printMoney(monthly);
}

/** The bill of the selected design; undefined without a service. */
export function costSection({ cost }: Plan): Section | undefined {
  if (cost === undefined) return undefined;
  const { instance, saving } = cost;
  const remarks = present([
    cost.problem,
    cost.weaker ? "Weaker guarantee: this store cannot join the effect's transaction." : undefined,
    instance && `Instance: ${instance.name}. ${instance.reason}`,
    instance?.nearStep && `Near a step: ${instance.nearStep}`,
    saving &&
      `Largest saving: ${printMoney(saving.monthly)} per month. ${saving.text} (${saving.input}: ${saving.value}).`,
    [...cost.notes, `Not sized: ${cost.notSized.join(', ')}.`].join(' '),
  ]);
  return {
    title: 'Monthly cost',
    blocks: [
      paragraph([{ strong: printCost(cost.monthly) }, ` for ${cost.design} on ${cost.serviceName}`]),
      paragraph(`Based on ${cost.basis}.`),
      ...(cost.lines.length === 0 ? [] : [tabulateBill(cost)]),
      ...remarks.map((remark) => paragraph(remark)),
    ],
  };
}

function tabulateBill({ lines, monthly }: CostEstimate): Table {
  const own = lines.filter(({ component }) => component !== 'effectSurcharge');
  return {
    kind: 'table',
    columns: [
      { head: 'component', align: 'left' },
      ...['quantity', 'unit price', 'per month'].map((head): TableColumn => ({ head, align: 'right' })),
    ],
    rows: [
      ...own.map(printLine),
      ['Dedup total', '', '', printCost(monthly)],
      ...lines.filter((line) => !own.includes(line)).map(printLine),
    ],
  };
}

function printLine({ label, quantity, unit, unitPrice, monthly }: CostLine): readonly Cell[] {
  return [
    label,
    quantity === null ? 'unknown' : `${printQuantityBilled(quantity)} ${unit}`,
    unitPrice === null ? 'unknown' : printUnitPrice(unitPrice),
    printCost(monthly),
  ];
}

const printQuantityBilled = (quantity: number): string =>
  quantity > 0 && quantity < 0.01 ? '<0.01' : printSignificant(quantity, '1', quantity < 1000 ? 3 : 4);

/** The services of a provider side by side. */
export function servicesSection({ cost }: Plan): Section | undefined {
  if (cost === undefined || cost.services.length === 0) return undefined;
  const designs = [...new Set(cost.services.map(({ design }) => design))];
  const table: Table = {
    kind: 'table',
    columns: [
      { head: 'service', align: 'left' },
      { head: 'per month', align: 'right' },
      { head: 'guarantee', align: 'left' },
      { head: 'design', align: 'left' },
    ],
    rows: cost.services.map(({ service, design, monthly, weaker }) => [
      { code: service },
      printCost(monthly),
      weaker ? 'weaker' : 'strongest',
      `(${designs.indexOf(design) + 1})`,
    ]),
  };
  const notes = [`Designs: ${designs.map((name, index) => `(${index + 1}) ${name}`).join('; ')}.`];
  if (cost.services.some(({ weaker }) => weaker)) {
    notes.push("A store that cannot join the effect's transaction gives a weaker guarantee and never wins on price.");
  }
  return { title: 'Services', blocks: [table, ...notes.map((note) => paragraph(note))] };
}
