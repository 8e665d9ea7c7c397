import { type Check, listNeeded, runCheck } from '../capacity/check.ts';
import { listStoreChecks, listWorkloadChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { type Crossing, type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { smallInboxCrossings } from '../designs/crossings.ts';
import {
  contextOf,
  evaluateProfile,
  evaluateWith,
  type Evaluation,
  type FigureReader,
} from '../evaluation/evaluation.ts';
import { type Boundary, boundariesOf, domainOf } from '../evaluation/intervals.ts';
import { inputAt, type QuantityPath } from '../inputs/index.ts';
import { applies, type Profile, quantity } from '../inputs/profile.ts';
import { reconfigure } from '../recommend/decision.ts';
import { reopen } from '../recommend/restate.ts';
import type { Configuration } from '../recommend/sizing.ts';
import { decide } from '../recommend/ranking.ts';
import { batchInput } from '../recommend/scale.ts';
import { levels } from '../results/finding.ts';
import { listChallengers } from '../recommend/candidates.ts';
import type { FlipPoint } from '../results/plan.ts';
import { judgeLevel } from '../rules/assumptions.ts';
import { rules } from '../rules/index.ts';
import { createRuleContext } from '../rules/rule.ts';
import { findBillBoundary, recommendAt } from './bill-boundary.ts';

/** Scan steps per factor of 10. Each pair of metrics crosses only once, so a coarse scan finds the crossing. */
const stepsPerDecade = 1;

/** The relative floating-point error up to which two metrics count as equal. */
const relativeTolerance = 1e-12;

/** How far past a threshold to plan, as a fraction of its value, so that rounding cannot affect the result. */
export const margin = 1e-6;

/** The significant digits of a reported threshold. */
const digits = 6;

/**
 * Finds the input values at which the recommendation or a verdict changes. Each design lists its crossings: pairs of
 * metrics of which one may overtake the other as an input changes. Planning just below and just above a crossing shows
 * whether anything changes there.
 */
export function findThresholds(
  context: DesignContext,
  design: Design,
  evaluation: Evaluation,
  maxCount: number,
): FlipPoint[] {
  const thresholds: FlipPoint[] = [];
  const designCrossings = (design.crossings?.(context) ?? []).filter((crossing) =>
    isBinding(crossing, evaluation.read),
  );
  // The summary shows only the first few thresholds, so those about size and capacity come before those about delays.
  const sizeCrossings = designCrossings.filter(
    (crossing) => smallInboxCrossings.includes(crossing) || crossing.input === 'inbox.window',
  );
  const checkCrossings = listCheckCrossings(context, design);
  const crossings = new Set<CheckedDesign>([
    ...sizeCrossings,
    ...checkCrossings.filter((each) => !isDelay(each)),
    ...designCrossings,
    ...checkCrossings,
  ]);
  const profileWithoutChoices = reopen(context.profile);
  // The size at which an inbox stops being small is searched without the batch size and other values that the planner
  // chose. The design changes at that point, and the other design may not need them.
  const evaluationWithoutChoices =
    profileWithoutChoices === context.profile ? evaluation : evaluateProfile(profileWithoutChoices);
  for (const crossing of crossings) {
    if (thresholds.length >= maxCount) break;
    const point = thresholdOf(
      context,
      design,
      crossing,
      smallInboxCrossings.some((each) => each === crossing) ? evaluationWithoutChoices : evaluation,
    );
    if (point !== undefined && !thresholds.some((other) => isSame(other, point))) thresholds.push(point);
  }
  return thresholds;
}

/** The throughput at which a design's table reaches the limit on its size, or falls below that of its rival. */
export function findSizeLimit(profile: Profile, design: Design): Boundary | undefined {
  const evaluation = evaluateProfile(reopen(profile));
  const crossing = design
    .crossings?.(contextOf(profile, evaluation.read))
    .find((each) => (smallInboxCrossings.includes(each) || design.hasUniqueRow) && isBinding(each, evaluation.read));
  return crossing && findNearestCrossing(profile, crossing, evaluation);
}

const isDelay = ({ input }: CheckedDesign): boolean => input === 'consumer.slowTime';

/** A possible threshold: a crossing of two metrics, or of the demand and the capacity in a capacity check. */
interface CheckedDesign extends Crossing<string> {
  readonly check?: Check;
}

function listCheckCrossings(context: DesignContext, design: Design): readonly CheckedDesign[] {
  const { profile } = context;
  const commitsDedupState = hasTable(design, 'keys') || hasTable(design, 'offsets');
  const checks = [
    ...listStoreChecks(profile, design),
    ...listWorkloadChecks(profile),
    ...listLoadChecks(profile, design),
  ];
  return checks.flatMap((check) => {
    const { rule, available, threshold } = check;
    const [larger = rule] = check.reads ?? listNeeded(check);
    const isKnown = runCheck(context, check) !== undefined;
    // The longest safe transaction or processing time is reported even if the profile does not state the actual one.
    const isUseful = (input: QuantityPath): boolean =>
      isKnown ||
      (commitsDedupState && input === 'effect.transactionTime' && applies(profile, 'source.partitions')) ||
      (input === 'consumer.slowTime' && quantity(profile, 'consumer.slowShare') !== 0);
    if (threshold === undefined) return [];
    const finding = { rule, appears: threshold.appears, clears: threshold.clears };
    return threshold.inputs
      .filter(isUseful)
      .map((input) => ({ input, larger, smaller: String(available), finding, check }));
  });
}

/**
 * An inbox counts as small while its size and its insert rate are below their limits. Both grow in proportion to the
 * throughput, so only the limit that is reached first can be a threshold. Any other crossing passes this test.
 */
function isBinding(crossing: Crossing, read: FigureReader): boolean {
  const utilizationOf = ({ larger, smaller }: Crossing): number => read(larger) / read(smaller);
  const isTighter = (other: Crossing): boolean =>
    Number.isFinite(utilizationOf(other)) && utilizationOf(other) > utilizationOf(crossing);
  return !smallInboxCrossings.includes(crossing) || !smallInboxCrossings.some(isTighter);
}

const isSame = (one: FlipPoint, other: FlipPoint): boolean =>
  one.input === other.input && one.value === other.value && one.text === other.text;

/** The two values that a crossing compares: `larger` and `smaller`, or the demand and the capacity of its check. */
function readSides(
  profile: Profile,
  { larger, smaller, check }: CheckedDesign,
  read: FigureReader,
): readonly [number, number] {
  if (check === undefined) return [read(larger), read(smaller)];
  const { needed = Number.NaN, available = Number.NaN } = runCheck(contextOf(profile, read), check) ?? {};
  return [needed, available];
}

function exceeds(profile: Profile, crossing: CheckedDesign, read: FigureReader): boolean {
  const [larger, smaller] = readSides(profile, crossing, read);
  return larger > smaller * (1 + relativeTolerance);
}

function thresholdOf(
  context: DesignContext,
  design: Design,
  crossing: CheckedDesign,
  evaluation: Evaluation,
): FlipPoint | undefined {
  const boundary = findNearestCrossing(context.profile, crossing, evaluation);
  if (boundary === undefined) return undefined;
  const { input, finding } = crossing;
  // The comparison has its current result at `boundary.fails`, and the opposite result at `boundary.holds`.
  const side = boundary.holds > boundary.fails ? 'above' : 'below';
  const marginFactor = side === 'above' ? 1 + margin : 1 - margin;
  const point = { input, value: Number(boundary.fails.toPrecision(digits)), side } as const;
  const planAt = (value: number): Configuration => reconfigure(context.profile, { [input]: value });
  // Most crossings change nothing. One choice of design shows that more cheaply than the two plans below.
  if (finding === undefined) {
    const past = evaluateWith(reopen(context.profile), { [input]: boundary.holds * marginFactor });
    if (listChallengers(past).length === 0 && decide(past) === design) return undefined;
  }
  const [within, beyond] = [planAt(boundary.fails / marginFactor), planAt(boundary.holds * marginFactor)];
  // If the design already differs before this crossing, it changed at a nearer threshold.
  if (within.choice.recommended !== design) return undefined;
  const appears = !exceeds(context.profile, crossing, evaluation.read);
  const [larger, smaller] = appears ? [crossing.larger, crossing.smaller] : [crossing.smaller, crossing.larger];
  const other = beyond.choice.recommended;
  if (other !== design) return { ...point, text: describeSwitch(other), changes: { kind: 'design', larger, smaller } };
  if (finding === undefined)
    return input === 'producer.upstreamHorizon' && appears
      ? findLatestResend(context.profile, design, boundary.holds)
      : undefined;
  const { rule } = finding;
  if (Math.sign(rateFinding(beyond, rule) - rateFinding(within, rule)) === (appears ? 1 : -1))
    return { ...point, text: appears ? finding.appears : finding.clears, changes: { kind: 'finding', rule, appears } };
  // The finding does not change, so the planner may have avoided it with another batch size. Report that instead.
  const [before, after] = [within, beyond].map((each) => quantity(each.context.profile, batchInput) ?? 1);
  const text = `The plan needs ${after} messages per transaction.`;
  return appears && before !== after ? { ...point, text, changes: { kind: 'figures', larger, smaller } } : undefined;
}

const describeSwitch = ({ name }: Design): string => `The recommendation changes to ${name}.`;

/** A dedup table that is no longer small stays recommended for as long as it is a clear saving. */
function findLatestResend(profile: Profile, design: Design, start: number): FlipPoint | undefined {
  const search = { input: 'producer.upstreamHorizon', start, side: 'above', halvings: 10 } as const;
  const { input, side } = search;
  const boundary = findBillBoundary(profile, design, search);
  if (boundary === undefined) return undefined;
  const text = describeSwitch(recommendAt(profile, input, boundary.fails));
  return { input, value: Number(boundary.holds.toPrecision(digits)), side, text, changes: { kind: 'design' } };
}

/** The severity of a rule's finding: 0 for none or a note, 1 for a warning and 2 for a failure. */
function rateFinding({ context, evaluation, choice }: Configuration, id: string): number {
  const ruleContext = createRuleContext(context.profile, evaluation.read, () => choice);
  const rule = rules.find((each) => each.id === id);
  return levels.indexOf((rule && judgeLevel(rule, ruleContext)) ?? 'info');
}

function findNearestCrossing(
  profile: Profile,
  crossing: CheckedDesign,
  { read, vary }: Evaluation,
): Boundary | undefined {
  const { input, larger, smaller } = crossing;
  const declaration = inputAt(input);
  const currentValue = read(input);
  const isIncomplete = (readMetric: FigureReader): boolean =>
    readSides(profile, crossing, readMetric).some(Number.isNaN);
  // Another value of an input that is already set cannot supply a missing metric.
  if (declaration?.kind !== 'quantity' || (!Number.isNaN(currentValue) && isIncomplete(read))) return undefined;
  const needed = crossing.check === undefined ? [larger] : (crossing.check.reads ?? listNeeded(crossing.check));
  // A check that computes its demand in code lists no metrics and may read any, so all of them are evaluated.
  const readerAt = vary([input], needed.length === 0 ? undefined : [...needed, smaller]);
  const exceedsNow = exceeds(profile, crossing, read);
  const domain = domainOf(declaration);
  const differs = (value: number): boolean => exceeds(profile, crossing, readerAt(value)) !== exceedsNow;
  const [nearest] = boundariesOf(
    differs,
    { ...domain, withZero: false },
    stepsPerDecade,
    Number.isNaN(currentValue) ? [] : [currentValue],
  ).toSorted((a, b) => measureDistance(a.fails, currentValue) - measureDistance(b.fails, currentValue));
  return nearest === undefined || isIncomplete(readerAt(nearest.holds)) || isIncomplete(readerAt(nearest.fails))
    ? undefined
    : nearest;
}

const measureDistance = (value: number, currentValue: number): number =>
  Number.isNaN(currentValue) || currentValue === 0 ? value : Math.abs(Math.log(value / currentValue));
