// Writes the "Why" part of a summary, which compares the advised design (the one to build) with the best alternative,
// its rival. A row is one design in the comparison table, and `load` is the measure of load or cost that the table
// shows.
import {
  type ComparedDesign,
  type Design,
  type DesignComparison,
  deliversOnce,
  findResendWindow,
  hasDedupTable,
  hasTable,
  isCheaper,
  isPartitioned,
  isQueue,
  isSimpler,
  storeOf,
  listRivals,
  type LoadMeasure,
  needsEventTime,
  measureOrderedIds,
  needsFarLess,
  needsLess,
  type Plan,
  publishesOnly,
  type Question,
  usesWindow,
} from '../../model/index.ts';
import { hasOneWindow, isOpen, isUserEntered, joinWords } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { plainText } from '../content.ts';
import { printExpense } from '../headline.ts';
import { templateText } from '../template.ts';
import { findTypedRow, labelRow } from './comparison.ts';
import { type Fact, toFacts } from './form.ts';
import { boundsMerge } from './sizes.ts';

export function nameInProse(row: ComparedDesign): string {
  if (hasTable(row.design, 'keys')) return `the ${row.isShortened ? 'shorter ' : ''}${labelRow(row)}`;
  return `the ${hasTable(row.design, 'offsets') ? 'offset' : row.name} design`;
}

type Expense = LoadMeasure | 'size';

/** The words for each expense: a verb phrase for needing less of it, and a noun phrase for needing more. */
const expenseWords: Readonly<Record<Expense, readonly [less: string, more: string]>> = {
  size: ['takes less space', 'more space'],
  bill: ['costs less', 'a higher bill'],
  cost: ['costs less', 'a larger share of the bill'],
  iops: ['needs fewer IOPS', 'more IOPS'],
  writes: ['needs fewer writes', 'more writes'],
};

const listSaved = (one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): readonly Expense[] =>
  (['size', load] as const).filter((measure) => needsLess(one, other, measure));

/** The advantages of one design over another, as verb phrases such as `is simpler`. */
export function listGains(one: ComparedDesign, other: ComparedDesign, load: LoadMeasure): readonly string[] {
  return [
    isSimpler(one.design, other.design) && 'is simpler',
    one.reach.resends > other.reach.resends
      ? 'catches later resends'
      : one.reach.replays > other.reach.replays && 'catches older replays',
    other.figures.size?.basis?.endsWith('30 d') === true &&
      one.figures.window !== undefined &&
      'stops growing after its window',
    ...listSaved(one, other, load).map((measure) => expenseWords[measure][0]),
    needsEventTime(other) && !needsEventTime(one) && 'does not rely on event times',
  ].filter((gain) => gain !== false);
}

/** A sentence on the disadvantages of the advised design: more space, load, cost or code than the rival. */
function describePrice(advised: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string | undefined {
  const prices = [
    ...listSaved(rival, advised, load).map((measure) => expenseWords[measure][1]),
    ...(isSimpler(rival.design, advised.design) ? ['more code'] : []),
  ];
  return prices.length === 0 ? undefined : `The price is ${joinWords(prices)}.`;
}

/**
 * Compares stored offsets with an inbox by the window that the inbox needs. If the user stated a window, the text names
 * it, so that they see why it is not used.
 */
function weighOffsets(stated: Plan, comparison: DesignComparison, design: Design): string {
  const statedWindowRow = findTypedRow(stated, comparison);
  const inbox = statedWindowRow ?? comparison.rows.find((row) => hasTable(row.design, 'keys'));
  const seconds = inbox?.figures.window?.value ?? Infinity;
  const window = `${statedWindowRow ? 'your window of ' : ''}${printEstimate(seconds, 's')}`;
  const result = hasDedupTable(design) ? 'so ids have to outlast only a resend' : 'and need no ids';
  if (inbox === undefined || inbox.figures.window?.grows) return `Offsets catch every replay, ${result}.`;
  const replay = stated.horizons.find(({ id }) => id === 'replay')?.seconds;
  if (inbox.misses.some(({ id }) => id === 'replay'))
    return `With ${window}, an inbox misses ${replay && replay < Infinity ? `replays of up to ${printEstimate(replay, 's')}` : 'older replays'}. Offsets catch those, ${result}.`;
  return (stated.figures.get('assumed.replay')?.value ?? replay) === seconds
    ? `An inbox needs ${window} to catch replays. Offsets catch those, ${result}.`
    : `An inbox would keep ids for ${window}. Offsets catch every replay, ${result}.`;
}

/**
 * Gives the rival's load with time-ordered ids, if that is far lower. The planner only assumes random ids, and they can
 * be the main reason why deleting rows is more expensive than dropping partitions.
 */
function describeOrderedIds(advised: ComparedDesign, rival: ComparedDesign, load: LoadMeasure): string | undefined {
  const ordered = needsFarLess(advised, rival, load) ? measureOrderedIds(rival) : undefined;
  if (ordered === undefined || !needsFarLess(ordered, rival, load)) return undefined;
  const figure = plainText(printExpense(ordered, load));
  return `With time-ordered ids (UUIDv7), ${nameInProse(rival)} ${load === 'iops' ? `needs ${figure} IOPS` : `costs ${figure}`}.`;
}

function weighRival(
  stated: Plan,
  comparison: DesignComparison,
  advised: ComparedDesign,
  rival: ComparedDesign,
): readonly Fact[] {
  const { load } = comparison;
  const price = describePrice(advised, rival, load);
  if (hasTable(advised.design, 'offsets') && hasTable(rival.design, 'keys')) {
    const hasCondition = needsEventTime(rival) && !needsEventTime(advised) && isCheaper(rival, advised, load);
    const condition = `The partitioned inbox ${expenseWords[load][0]}, but relies on event times.`;
    return toFacts('required', weighOffsets(stated, comparison, advised.design), hasCondition ? condition : price);
  }
  const saved = listSaved(advised, rival, load).map((measure) => expenseWords[measure][0]);
  if (isPartitioned(advised) && !isPartitioned(rival) && hasTable(rival.design, 'keys') && saved.length > 0)
    return [
      ...toFacts('required', `Dropping partitions ${saved.join(' and ')} than deleting rows.`, price),
      ...toFacts('optional', describeOrderedIds(advised, rival, load)),
    ];
  const gains = listGains(advised, rival, load);
  const losses = listGains(rival, advised, load);
  if (gains.length === 0)
    return toFacts(
      'required',
      losses.length === 0
        ? `It differs little from ${nameInProse(rival)}.`
        : `It works, but ${nameInProse(rival)} ${joinWords(losses)}.`,
    );
  return toFacts('required', `Compared with ${nameInProse(rival)}, it ${joinWords(gains)}.`, price);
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
 * The sentences of "Why": the advantages and disadvantages of the advised design, and the reason for the
 * recommendation.
 * @param stated the plan for the profile as given
 * @param fixed the plan after its fixes
 * @param question the open question that the summary asks the user, if any
 */
export function listReasons(
  stated: Plan,
  fixed: Plan,
  design: Design,
  comparison: DesignComparison,
  question: Question | undefined,
): readonly Fact[] {
  const { advised, rows } = comparison;
  const rivals = fixed.figures.has('traffic.perSecond') ? listRivals(comparison) : [];
  const rival = rivals.find((row) => row === question?.row) ?? rivals[0];
  const weighed = advised && rival ? weighRival(stated, comparison, advised, rival) : [];
  const hasOffsets = hasTable(design, 'offsets');
  const isExplained = hasOffsets && rival && hasTable(rival.design, 'keys') && findTypedRow(stated, comparison);
  const isClaimCompared = hasTable(design, 'claims') && rows.length > 1;
  // The reason for the recommendation is left out if the question or the sentence on claims below already gives it.
  const isRepeated = question?.fact === 'provider-key' || question?.fact === 'unique-key' || isClaimCompared;
  const reason = design.key === fixed.recommendation.key && !isRepeated ? fixed.recommendation.reason : undefined;
  // The reason is left to the longer reports in two cases. For offsets without a dedup table, it only explains a
  // condition. For an inbox in a store with scripts (Redis) on a log, it describes a design that the planner does not
  // size.
  const isDetail = hasOffsets
    ? !hasDedupTable(design)
    : hasTable(design, 'keys') && storeOf(fixed.profile).scripts === true && !isQueue(fixed.profile);
  const idle = isExplained ? undefined : describeIdleWindow(fixed, design);
  return [
    ...weighed,
    ...toFacts(
      'required',
      isClaimCompared && !deliversOnce(fixed.profile)
        ? 'A claim completes after the effect, so a crash loses no message.'
        : undefined,
    ),
    ...toFacts(isDetail ? 'detail' : 'optional', reason && templateText(reason, fixed)),
    ...toFacts('required', idle && templateText(idle, fixed)),
  ];
}
