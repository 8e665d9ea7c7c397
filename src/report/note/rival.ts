// The section of a design note that argues against the strongest alternative, with money and with code.
import {
  type ComparedDesign,
  estimateRowBill,
  listCode,
  measureUsualRival,
  isSimpler,
  needsEventTime,
  needsLess,
} from '../../model/index.ts';
import { findOwningLibrary, joinWords, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { printMoney, roundMoney } from '../../units/money.ts';
import type { FullAnswer } from '../answer/index.ts';
import { labelRow } from '../answer/comparison.ts';
import { nameInProse } from '../answer/why.ts';
import { type Cell, plainText, type Section, type Table } from '../content.ts';
import { printExpense } from '../headline.ts';
import { omitUndefined, paragraph, sectionOf } from '../template.ts';

function describeReach({ reach: { replays, resends } }: ComparedDesign): string {
  const print = (seconds: number): string =>
    seconds === Infinity
      ? 'of any age'
      : Number.isNaN(seconds)
        ? 'for an unknown time'
        : `within ${printEstimate(seconds, 's')}`;
  if (replays === resends) return replays === 0 ? 'none' : print(replays);
  return `replays ${replays === 0 ? 'never' : print(replays)}, resends ${resends === 0 ? 'never' : print(resends)}`;
}

function tabulate(rows: readonly ComparedDesign[], bills: Bills): Table {
  const lines: readonly (readonly [string, (row: ComparedDesign, at: number) => Cell | undefined])[] = [
    ['Catches duplicates', describeReach],
    ['Also relies on', (row) => (needsEventTime(row) ? 'the same event time in every resend' : undefined)],
    ['Weakness', ({ misses }) => misses.map(({ text }) => text).join('; ') || undefined],
    ['Size', (row) => row.figures.size && printExpense(row, 'size')],
    ['IOPS at peak', (row) => row.figures.iops && printExpense(row, 'iops')],
    ['Monthly bill', (_row, at) => (bills[at] === undefined ? undefined : printMoney(bills[at]))],
    ['Code', ({ plan, design }) => listCode(plan.profile, design).join('; ') || 'none'],
  ];
  return {
    kind: 'table',
    columns: ['', ...rows.map((row) => sentenceCase(labelRow(row)))].map((head) => ({ head, align: 'left' })),
    rows: lines.flatMap(([label, print]) => {
      const cells = rows.map(print);
      return cells.every((cell) => cell === undefined) ? [] : [[label, ...cells.map((cell) => cell ?? '–')]];
    }),
  };
}

type Bills = readonly (number | undefined)[];

/** The ways in which `one` is worse than `other`, as verb phrases. */
function listDrawbacks(
  one: ComparedDesign,
  other: ComparedDesign,
  [own = Number.NaN, bill = Number.NaN]: Bills,
): readonly string[] {
  const misses = one.misses.filter(({ text }) => other.misses.every((miss) => miss.text !== text));
  const [size, otherSize] = [one, other].map((row) => plainText(printExpense(row, 'size')));
  if (misses.some(({ id }) => id === 'impossible')) return ['cannot commit together with this effect'];
  return [
    misses.length > 0 && `does not prevent ${joinWords(misses.map(({ text }) => text))}`,
    misses.length === 0 &&
      one.reach.resends < other.reach.resends &&
      `misses a resend that comes after ${printEstimate(one.reach.resends, 's')}`,
    needsEventTime(one) && !needsEventTime(other) && 'misses a resend with a new event time',
    own - bill >= 1 && `costs ${printMoney(roundMoney(own) - roundMoney(bill))} a month more`,
    needsLess(other, one, 'size') && `takes ${size}${other.figures.size ? ` instead of ${otherSize}` : ''}`,
    isSimpler(other.design, one.design) && 'needs more code',
  ].filter((drawback) => drawback !== false);
}

function describePrices({ plan: { cost, profile } }: ComparedDesign, bills: Bills): string | undefined {
  if (bills.some((bill) => bill !== undefined))
    return cost === undefined ? 'The bills are at AWS list prices, for the whole database.' : undefined;
  return `Neither design is priced, because ${profile.inputs.has('inbox.store') ? 'no price list covers this store and load' : 'no database with a price list is named'}.`;
}

function argue(toBuild: ComparedDesign, rival: ComparedDesign, bills: Bills): string {
  const [against, price] = [listDrawbacks(rival, toBuild, bills.toReversed()), listDrawbacks(toBuild, rival, bills)];
  const name = sentenceCase(nameInProse(rival));
  return omitUndefined([
    against.length === 0 ? `${name} is a sound choice too.` : `${name} ${joinWords(against)}.`,
    price.length === 0 ? undefined : `In return, the design above ${joinWords(price)}.`,
    describePrices(toBuild, bills),
  ]).join(' ');
}

/** Undefined if the service has no choice of design: a library has made it, or there is no consumer. */
export function rivalSection({ plan, comparison, rival: compared }: FullAnswer): Section | undefined {
  const { toBuild } = comparison;
  if (toBuild === undefined || findOwningLibrary(plan.profile) || !plan.figures.has('traffic.perSecond'))
    return undefined;
  const rival = compared ?? measureUsualRival(toBuild);
  if (rival === undefined) return undefined;
  const [rows, name] = [[toBuild, rival], nameInProse(rival)];
  const bills = rows.map(estimateRowBill);
  return sectionOf(`Comparison with ${name}`, [tabulate(rows, bills), paragraph(argue(toBuild, rival, bills))]);
}
