// Writes the "Why" part of a summary, which compares the design to build with the best alternative,
// its rival. A row is one design in the comparison table, and `load` is the measure of load or cost that the table
// shows.
import {
  allowsPartitions,
  clearBillSaving,
  type ComparedDesign,
  type DecidingRate,
  type Design,
  type DesignComparison,
  estimateRowBill,
  findDecidingRate,
  findResendWindow,
  hasDedupTable,
  hasTable,
  insertsRow,
  isPartitioned,
  isQueue,
  isSimpler,
  type LoadMeasure,
  needsEventTime,
  measureOrderedIds,
  needsFarLess,
  needsLess,
  type Plan,
  publishesOnly,
  readExpense,
  usesWindow,
} from '../../model/index.ts';
import { hasOneWindow, isOpen, isUserEntered, joinWords, sentenceCase } from '../../model/inputs.ts';
import { isSlowRate, printEstimate, printSignificant } from '../../units/index.ts';
import { printMoney, roundMoney } from '../../units/money.ts';
import { plainText, type Text } from '../content.ts';
import { printExpense } from '../headline.ts';
import { boundsMerge } from '../steps/handler.ts';
import { omitUndefined, templateText } from '../template.ts';
import { findTypedRow, labelRow } from './comparison.ts';
import { type Fact, toFacts } from './form.ts';
import { describeCovered } from './window-reason.ts';
import { readUnits } from './write-units.ts';

export function nameInProse(row: ComparedDesign): string {
  if (hasTable(row.design, 'keys')) return `the ${row.isShortened ? 'shorter ' : ''}${labelRow(row)}`;
  return hasTable(row.design, 'offsets') ? row.name : `the ${row.name} design`;
}

/** The name of a design that has no row, for a sentence such as "use an inbox table". */
export function nameAsAdvice(design: Design): string {
  if (hasTable(design, 'offsets')) return 'stored offsets';
  if (hasTable(design, 'keys')) return isPartitioned({ design }) ? 'a partitioned inbox' : 'an inbox table';
  return design.hasUniqueRow ? 'a unique key' : (design.briefName ?? design.name);
}

type Expense = LoadMeasure | 'size';

const round = (value: number, digits: number): number => Number(value.toPrecision(digits));

/** How to print the difference of two expenses, as a number and its unit. Both are first rounded as in the table. */
const differences: Readonly<Record<Expense, (more: number, less: number) => readonly [string, string?]>> = {
  size: (more, less) => [printEstimate(round(round(more, 3) - round(less, 3), 3), 'B')],
  bill: (more, less) => [printMoney(roundMoney(more) - roundMoney(less)), 'a month'],
  iops: (more, less) => [printSignificant(Math.max(1, Math.round(round(more, 2) - round(less, 2))), '1', 2), 'IOPS'],
  writes: (more, less) => [printEstimate(round(more - less, 3), '1'), 'writes/s'],
};

/** How much less `one` needs than `other`, such as `122 GB`. `word` goes between each number and its unit. */
const listSaved = (one: ComparedDesign, other: ComparedDesign, load: LoadMeasure, word?: string): readonly string[] =>
  (['size', load] as const)
    .filter((measure) => needsLess(one, other, measure))
    // A few writes a minute are no saving to speak of.
    .filter((measure) => measure !== 'writes' || !isSlowRate(readExpense(other, measure) - readExpense(one, measure)))
    .map((measure): readonly [string, string?] => {
      // The table has write units in place of writes, if the store bills by them.
      const units = (readUnits(other) ?? 0) - (readUnits(one) ?? Infinity);
      if (measure === 'size' && (one.figures.size?.grows || other.figures.size?.grows))
        return [differences.size(readExpense(other, measure), readExpense(one, measure))[0], 'after a year'];
      return measure === 'writes' && units > 0
        ? [printEstimate(round(units, 3), '1'), 'write units/s']
        : differences[measure](readExpense(other, measure), readExpense(one, measure));
    })
    .map(([number, unit]) => omitUndefined([number, word, unit]).join(' '));

/** The advantages of one design over another, as verb phrases such as `needs less code`. */
export function listGains(one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): readonly string[] {
  const saved = listSaved(one, other, load);
  return [
    isSimpler(one.design, other.design) && 'needs less code',
    one.reach.resends > other.reach.resends
      ? 'catches later resends'
      : one.reach.replays > other.reach.replays && 'catches older replays',
    other.figures.size?.grows === true &&
      one.figures.size?.grows !== true &&
      one.figures.window !== undefined &&
      'stops growing after its window',
    needsEventTime(other) && !needsEventTime(one) && 'does not rely on event times',
    saved.length > 0 && `saves ${joinWords(saved)}`,
  ].filter((gain) => gain !== false);
}

/** Says that stored offsets are smaller than an inbox because they keep ids for less time, and why that is enough. */
function describeShorterWindow(toBuild: ComparedDesign, inbox: ComparedDesign | undefined): string | undefined {
  if (inbox === undefined || !hasTable(toBuild.design, 'offsets') || !needsLess(toBuild, inbox, 'size'))
    return undefined;
  if (!hasDedupTable(toBuild.design)) return 'It is smaller because it keeps no ids: offsets catch every replay.';
  const [own, other] = [toBuild.reach.resends, inbox.reach.resends];
  return own < other && other < Infinity
    ? `It is smaller because it keeps ids for ${printEstimate(own, 's')} instead of ${printEstimate(other, 's')}: offsets catch older replays.`
    : undefined;
}

/** The trade between the design to build and its rival, in numbers. */
function describeTrade(toBuild: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string {
  const name = nameInProse(rival);
  // The table says which replays each design catches.
  const gains = listGains(toBuild, rival, load).filter(
    (gain, _at, all) => gain !== 'catches older replays' || all.length === 1,
  );
  if (gains.length === 0) {
    const losses = listGains(rival, toBuild, load);
    return losses.length === 0 ? `It differs little from ${name}.` : `It works, but ${name} ${joinWords(losses)}.`;
  }
  const prices = [
    ...listSaved(rival, toBuild, load, 'more'),
    ...(isSimpler(rival.design, toBuild.design) ? ['more code'] : []),
  ];
  const trade = `${joinWords(gains)}${prices.length === 0 ? '' : `, but takes ${joinWords(prices)}`}`;
  return `Compared with ${name}, it ${trade}.`;
}

/** For a rival that saves little. */
function dismissRival(toBuild: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string {
  const saved = listSaved(rival, toBuild, load);
  const needs = omitUndefined([
    isSimpler(toBuild.design, rival.design) ? 'more code' : undefined,
    needsEventTime(rival) ? 'the same event time in every resend' : undefined,
  ]);
  const gain = saved.length === 0 ? 'would save little' : `would save only ${joinWords(saved)}`;
  return `${sentenceCase(hasTable(rival.design, 'offsets') ? rival.name : nameAsAdvice(rival.design))} ${gain}${needs.length === 0 ? '' : `, and would need ${joinWords(needs)}`}.`;
}

/**
 * The bills that decided for or against time partitions, if the table does not have them. Without a price list of the
 * user's, the planner compares the AWS list prices.
 */
function describeBills(toBuild: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string | undefined {
  if (load === 'bill' || isPartitioned(toBuild) === isPartitioned(rival) || !allowsPartitions(toBuild.plan.profile))
    return undefined;
  const [own, other] = [toBuild, rival].map(estimateRowBill);
  if (own === undefined || other === undefined) return undefined;
  const code = isSimpler(rival.design, toBuild.design) ? ' In return, it needs more code.' : '';
  return printMoney(own) === printMoney(other)
    ? `At AWS list prices, ${nameInProse(rival)} has the same bill of ${printMoney(own)} a month.`
    : `At AWS list prices, it costs ${printMoney(own)} a month, and ${nameInProse(rival)} ${printMoney(other)}.${code}`;
}

const describeRate = ({ rate, side, design, isRough }: DecidingRate): string =>
  `${sentenceCase(side)} a mean of ${isRough ? 'about ' : ''}${printSignificant(rate, 'msg/s', 2)}, use ${nameAsAdvice(design)}.`;

/**
 * Gives the rival's load with time-ordered ids, if that is far lower. The planner only assumes random ids, and they can
 * be the main reason why deleting rows is more expensive than dropping partitions.
 */
function describeOrderedIds(toBuild: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string | undefined {
  const ordered = isPartitioned(toBuild) && needsFarLess(toBuild, rival, load) ? measureOrderedIds(rival) : undefined;
  if (ordered === undefined || !needsFarLess(ordered, rival, load)) return undefined;
  const figure = plainText(printExpense(ordered, load));
  return `With UUIDv7 ids, ${nameInProse(rival)} ${load === 'iops' ? `needs ${figure} IOPS` : `costs ${figure}`}.`;
}

function weighRival(
  toBuild: ComparedDesign,
  rival: ComparedDesign,
  { load, unlisted }: DesignComparison,
): readonly Fact[] {
  const bills = describeBills(toBuild, rival, load);
  const { fraction, amount } = clearBillSaving;
  const isSmallSaving =
    isPartitioned(rival) &&
    toBuild.isRecommended &&
    allowsPartitions(toBuild.plan.profile) &&
    (bills ?? load === 'bill');
  return [
    ...toFacts(
      'summary',
      bills ?? (unlisted.includes(rival) ? dismissRival : describeTrade)(toBuild, rival, load),
      isSmallSaving
        ? `Partitions must save ${printEstimate(fraction, 'share')} and ${printMoney(amount)} to justify their code.`
        : undefined,
      describeOrderedIds(toBuild, rival, load),
    ),
    ...toFacts(
      'full',
      hasTable(rival.design, 'offsets') && hasDedupTable(rival.design) && readUnits(rival)
        ? "Batches would remove only that design's offset writes."
        : undefined,
    ),
  ];
}

/** Why an inbox with the user's window, which can be the smallest row, is no alternative to stored offsets. */
function describeShortWindow(stated: Plan, comparison: DesignComparison): string | undefined {
  const row = findTypedRow(stated, comparison);
  if (!row?.misses.some(({ id }) => id === 'replay') || !hasTable((comparison.toBuild ?? row).design, 'offsets'))
    return undefined;
  return `With your ${printEstimate(row.reach.replays, 's')}, an inbox misses older replays.`;
}

/** Tells the user that their stated window has no effect, if the design does not use it. */
function describeIdleWindow(plan: Plan, design: Design): string | undefined {
  const { profile } = plan;
  const setsResends =
    hasOneWindow(profile) || (isOpen(profile, 'inbox.shortWindow.length') && findResendWindow(profile) !== undefined);
  const isUsed = boundsMerge(plan, design) || usesWindow(design) || (hasDedupTable(design) && setsResends);
  return isUsed || publishesOnly(profile) || !isUserEntered(profile.inputs.get('inbox.window'))
    ? undefined
    : 'Your window of {inbox.window} does not apply, because this design has no inbox table.';
}

/**
 * The sentences of "Why": the advantages and disadvantages of the design to build, and the reason for the
 * recommendation.
 * @param stated the plan for the profile as given
 * @param fixed the plan after its fixes
 * @param rival the strongest alternative, if one has figures
 */
export function listReasons(
  stated: Plan,
  fixed: Plan,
  design: Design,
  comparison: DesignComparison,
  rival: ComparedDesign | undefined,
): readonly Fact[] {
  const { toBuild } = comparison;
  const weighed = toBuild && rival ? weighRival(toBuild, rival, comparison) : [];
  const isRecommended = design.key === fixed.recommendation.key;
  const rate = isRecommended ? findDecidingRate(fixed) : undefined;
  const hasOffsets = hasTable(design, 'offsets');
  const typed = findTypedRow(stated, comparison);
  const inbox = rival && hasTable(rival.design, 'keys') ? rival : typed;
  const { reason = weighed.length === 0 ? fixed.recommendation.reasons[0] : undefined } = fixed.recommendation;
  const ofDesign = isRecommended
    ? reason
    : weighed.length === 0
      ? `The planner would recommend: ${fixed.recommendation.name}.`
      : undefined;
  // Beside the trade, the reason is a detail, unless it rules out stored offsets or a unique key that have no row.
  const isDetail =
    weighed.length > 0 &&
    !insertsRow(fixed) &&
    (isQueue(fixed.profile) || comparison.rows.some((row) => hasTable(row.design, 'offsets')));
  // Shards are a large step to take without a reason. After a fix, the problem gives it.
  const shards =
    stated.corrected === undefined && design.key === fixed.selected.key
      ? fixed.decisions.find(({ input }) => input === 'provision.shards')
      : undefined;
  const idle = hasOffsets && typed ? undefined : describeIdleWindow(fixed, design);
  const covered =
    stated.verdict.safe && design.key === stated.selected.key ? describeCovered(fixed, design) : undefined;
  const fill = (template: string | undefined): Text | undefined => template && templateText(template, fixed);
  return [
    ...weighed,
    ...toFacts('summary', toBuild && describeShorterWindow(toBuild, inbox), describeShortWindow(stated, comparison)),
    ...toFacts(isDetail ? 'full' : 'summary', fill(ofDesign)),
    ...toFacts('summary', fill(shards?.reason), rate && describeRate(rate), fill(idle), fill(covered)),
  ];
}
