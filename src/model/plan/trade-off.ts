import { printEstimate, SECONDS } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { inputDelays } from '../delivery/delays.ts';
import { isSimpler } from '../designs/simplicity.ts';
import { type Design, findKeyTable, hasTable, listOwnTables, when } from '../designs/design.ts';
import { hasShortWindow } from '../designs/index.ts';
import { flag, isStated, quantity, withValues } from '../inputs/profile.ts';
import { joinWords, lowerFirst } from '../inputs/template.ts';
import { findLeastShortWindow } from '../recommend/fitting-window.ts';
import { partitionedTable } from '../tables/inbox.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import type { ComparedDesign } from './compared-design.ts';
import { type Expenses, isClearlyCheaper, type LoadMeasure, needsFarLess, needsLess, readExpense } from './expense.ts';
import { measureChanged } from './large-saving.ts';
import { isManageableInbox, type Rival } from './rival.ts';
import { shortWindowInput } from '../tables/shared-window.ts';

const isPartitioned = ({ tables }: Design): boolean => tables.includes(partitionedTable);

const needsEventTime = ({ design, plan }: ComparedDesign): boolean =>
  isPartitioned(design) && flag(plan.profile, 'producer.stableEventTime') !== true;

const readWindow = ({ figures }: ComparedDesign): number => figures.window?.value ?? Number.NaN;

const printWindow = (row: ComparedDesign): string => printEstimate(readWindow(row), 's');

const hasOnlyOffsets = ({ design }: ComparedDesign): boolean =>
  hasTable(design, 'offsets') && findKeyTable(design) === undefined;

const loadNames: Readonly<Record<LoadMeasure, string>> = {
  bill: 'money',
  cost: 'money',
  iops: 'IOPS',
  writes: 'writes',
};

const hasShorterWindow = (one: ComparedDesign, other: ComparedDesign): boolean =>
  hasShortWindow(one.design) && readWindow(one) < readWindow(other);

function explainSaving(one: ComparedDesign, other: ComparedDesign): string {
  if (hasOnlyOffsets(one)) return ' by keeping no keys';
  if (hasShorterWindow(one, other))
    return ` by catching resends for ${printWindow(one)} instead of ${printWindow(other)}`;
  return isPartitioned(one.design) && !one.isShortened && hasTable(other.design, 'keys')
    ? ' by dropping partitions instead of deleting rows'
    : '';
}

/** What one design has over another, as a predicate such as `is simpler and saves space`. Empty if nothing. */
export function describeGains(one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): string {
  const saved = (['size', load] as const)
    .filter((measure) => needsLess(one, other, measure))
    .map((measure) => (measure === 'size' ? 'space' : loadNames[measure]));
  const outlastsReplays = hasTable(one.design, 'offsets') && hasTable(other.design, 'keys');
  const gains = [
    isSimpler(one.design, other.design) && (listOwnTables(one.design).length === 0 ? 'needs no table' : 'is simpler'),
    one.design.hasUniqueRow === true && one.expiry === undefined && 'catches duplicates of any age',
    other.figures.size?.basis === 'per 30 d' && one.expiry !== undefined && 'stops growing after its window',
    outlastsReplays && 'covers replays of any age',
    saved.length > 0 && one.isStateless !== true && `saves ${saved.join(' and ')}${explainSaving(one, other)}`,
  ].filter((gain) => gain !== false);
  return saved.length > 1 || outlastsReplays ? gains.join(', and ') : joinWords(gains);
}

export const isOnlySimpler = (one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): boolean =>
  hasTable(one.design, 'keys') &&
  isSimpler(one.design, other.design) &&
  !needsLess(one, other, load) &&
  !needsLess(one, other, 'size');

const listInboxProvisos = (row: ComparedDesign): readonly string[] => [
  ...when(needsEventTime(row), 'resends keep their event time'),
  ...when(
    row.misses.some(({ id }) => id === 'replay'),
    `you replay at most ${printWindow(row)}`,
  ),
  ...when(row.isShortened === true, `you redrive within ${printWindow(row)}`),
];

const crossoverHours = [1, 6, 24, 72];

/** The first usual window at which offsets lose their advantage. Up to there, a longer window is the smaller change. */
function findCrossover(offsets: ComparedDesign, inbox: ComparedDesign, load: LoadMeasure): number {
  const keepsAdvantage = (value: number): boolean => {
    const longer = measureChanged(offsets, { input: shortWindowInput, value, text: 'Lengthen the window' });
    return load === 'writes' ? needsFarLess(longer, inbox, 'size') : needsLess(longer, inbox, load);
  };
  const windows = crossoverHours
    .map((hours) => hours * 3600)
    .filter((each) => each > readWindow(offsets) && each < readWindow(inbox));
  return windows.find((each) => !keepsAdvantage(each)) ?? readWindow(inbox);
}

/** What must hold for the rival, but not for the advised design. */
function listProvisos(advised: ComparedDesign, { row, plan }: Rival): readonly string[] {
  const ofKeys = [
    ...when(readWindow(row) < readWindow(advised), `callers stop resending within ${printWindow(row)}`),
    ...when(
      hasTable(row.design, 'offsets') && advised.isOwn && !hasTable(advised.design, 'offsets'),
      'each partition is processed in order',
    ),
    ...listInboxProvisos(row),
  ];
  if (ofKeys.length > 0) return ofKeys;
  if (hasTable(row.design, 'keys'))
    return hasTable(advised.design, 'offsets') ? [`no replay goes back more than ${printWindow(row)}`] : [];
  const known = new Set(advised.plan.verdict.requirements.map(({ id }) => id));
  const limit = plan.verdict.requirements.find((each) => each.limit && !each.minor && !known.has(each.id))?.limit;
  return limit === undefined ? [] : [lowerFirst(limit)];
}

/**
 * The clauses that together decide for the rival. Undefined if the advised design should stay. A design that the user
 * has chosen yields only to a clearly cheaper one, so two designs never send the user to each other.
 */
export function weighRival(advised: ComparedDesign, rival: Rival, load: LoadMeasure): readonly string[] | undefined {
  const { row } = rival;
  const resendAfter = (seconds: number): readonly string[] => [
    `callers can resend after ${printEstimate(seconds, 's')}`,
    ...listInboxProvisos(row),
  ];
  const { profile } = advised.plan;
  const isWorthIt = advised.isRecommended || (isClearlyCheaper(row, advised, load) && !isManageableInbox(advised));
  if (!isWorthIt) return undefined;
  // Whoever has built offsets with a stated window needs an inbox only for resends that a short window cannot catch.
  if (
    advised.isOwn &&
    hasShortWindow(advised.design) &&
    hasTable(row.design, 'keys') &&
    isStated(profile, shortWindowInput)
  ) {
    const least = findLeastShortWindow(profile) ?? readWindow(advised);
    if (!needsLess(advised, row, load)) return least < readWindow(row) ? resendAfter(least) : undefined;
  }
  const provisos = listProvisos(advised, rival);
  if (!advised.isRecommended) return provisos;
  const excess = readExpense(row, 'size') - readExpense(advised, 'size');
  if (!advised.isOwn && isManageableInbox(row))
    return excess > 0 ? [`you can spare ${printEstimate(excess, 'B')} more`] : provisos;
  // Row writes do not predict I/O, so fewer of them do not outweigh a far smaller table.
  const isOutweighed = load === 'writes' && needsFarLess(advised, row, 'size');
  if (needsLess(row, advised, load) && !isOutweighed) return provisos;
  if (hasShorterWindow(advised, row)) {
    if (!isOutweighed && !needsLess(advised, row, load))
      return isClearlyCheaper(advised, row, load) ? resendAfter(readWindow(advised)) : provisos;
    return [
      `you need a resend window of ${printEstimate(findCrossover(advised, row, load), 's')}`,
      ...listInboxProvisos(row),
    ];
  }
  if (needsEventTime(advised))
    return ['a resend can have a new event time', ...(hasShorterWindow(row, advised) ? provisos : [])];
  return needsFarLess(row, advised, 'size') && !isClearlyCheaper(advised, row, load)
    ? ['space matters most', ...provisos]
    : undefined;
}

/** The inbox with the short window of the offsets, unless the user has said that a duplicate can come later. */
export function shortenInbox(offsets: ComparedDesign, inbox: ComparedDesign): Expenses | undefined {
  const [{ profile }, window] = [inbox.plan, readWindow(offsets)];
  const isRuledOut = inputDelays.some(
    ({ input }) => isStated(profile, input) && (quantity(profile, input) ?? 0) > window,
  );
  if (!hasShorterWindow(offsets, inbox) || !hasTable(inbox.design, 'keys') || isRuledOut) return undefined;
  // An interval that we chose for a window of days is too long for one of hours.
  const plan =
    inbox.values?.[intervalInput] !== undefined && window < SECONDS.day
      ? { ...inbox.plan, profile: withValues(profile, { [intervalInput]: undefined }) }
      : inbox.plan;
  return measureChanged({ ...inbox, plan }, { input: 'inbox.window', value: window, text: 'Shorten the window' });
}

/** A share of an instance can overstate what a choice does to the bill. Empty if the table has the real difference. */
export function describeBillGap(one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): string {
  const [shares = 0, bills = 0] = (['cost', 'bill'] as const).map((each) =>
    Math.abs(readExpense(one, each) - readExpense(other, each)),
  );
  if (load !== 'cost' || !(bills < 0.9 * shares - 1)) return '';
  return bills < 0.005
    ? 'The whole bill is the same with both.'
    : `The two whole bills differ by ${printMoney(bills)}.`;
}
