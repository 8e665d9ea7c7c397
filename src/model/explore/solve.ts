import { parseQuantity, printQuantity, type Unit } from '../../units/index.ts';
import { inputDelays } from '../delivery/delays.ts';
import { type Evaluation, evaluateProfile, type FigureReader } from '../evaluation/evaluation.ts';
import { listInputsBehind } from '../evaluation/input-values.ts';
import { boundariesOf, domainOf, type Interval, intervalsWhere, sampled, usualSteps } from '../evaluation/intervals.ts';
import { inputAt, printCondition } from '../inputs/index.ts';
import type { QuantityInput } from '../inputs/input.ts';
import { applies, type Profile, type Values, withValues } from '../inputs/profile.ts';
import { sentenceCase } from '../inputs/template.ts';
import { configure } from '../recommend/decision.ts';
import type { Configuration } from '../recommend/sizing.ts';
import { listDecisions } from '../recommend/parameters.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';
import { headlineSheetFor, selectedSheetFor } from './selected-sheet.ts';
import { isHeadlineId } from '../results/headline.ts';

/** The range of significant digits to try when a solution is rounded. */
const fewestDigits = 4;
const mostDigits = 15;

/** The sizes of the units in which values are printed, the largest first: days, hours, minutes and so on. */
const scales: Readonly<Partial<Record<Unit, readonly number[]>>> = {
  s: [86_400, 3600, 60, 1, 1e-3],
  share: [0.01],
  B: [1e15, 1e12, 1e9, 1e6, 1e3, 1],
  'B/row': [1e3, 1],
};

/**
 * Rounds a boundary value to as few digits as possible, such that the printed value still satisfies the condition.
 * Returns the value unchanged if no rounding does.
 */
function roundBoundary(value: number, unit: Unit, holds: (value: number) => boolean): number {
  const scale = (scales[unit] ?? [1]).find((size) => size <= value) ?? 1;
  for (let digits = fewestDigits; digits <= mostDigits; digits++) {
    for (const candidate of listRoundings(value / scale, digits)) {
      const printed = parseQuantity(printQuantity(candidate * scale, unit), unit);
      if (printed.ok && isNear(printed.value, value, digits) && holds(printed.value)) return printed.value;
    }
  }
  return value;
}

function listRoundings(value: number, digits: number): readonly number[] {
  if (value === 0) return [0];
  const nearest = Number(value.toPrecision(digits));
  const step = 10 ** (Math.floor(Math.log10(value)) + 1 - digits);
  return [nearest, nearest - step, nearest + step];
}

const isNear = (one: number, other: number, digits: number): boolean =>
  Math.abs(one - other) <= 2 * 10 ** (1 - digits) * Math.abs(other);

/** A comparison to solve for, such as `size <= 50 GB`. Its measured side is compared with a limit. */
export interface Constraint {
  readonly text: string;
  /** The measured side: the id of a metric, or an expression of metrics. */
  readonly figure: string;
  /** The unit of that side, if it has a supported one. */
  readonly unit?: Unit;
  /** The metrics and inputs that both sides read. */
  readonly reads: readonly string[];
  /** Whether a smaller measured value is closer to satisfying the constraint. Absent for == and !=. */
  readonly wantsLess?: boolean;
  /** For == and !=: whether the measured side is the smaller one. Equality is searched for where this changes. */
  readonly isLess?: (read: FigureReader) => boolean;
  /** The measured side in its unit; NaN where it does not apply. */
  readonly measure: (read: FigureReader) => number;
  /** Whether the constraint is satisfied; undefined if that cannot be decided. */
  readonly holds: (read: FigureReader) => boolean | undefined;
  /** Why the numbers on its two sides do not settle it, as when one is only a lower bound. */
  readonly explain: (read: FigureReader) => string | undefined;
}

/** A `value` of the input, and the value of the constraint's measured side (`figure`) that results from it. */
export interface SolvedPoint {
  readonly value: number;
  readonly figure: number;
}

/** The values of one input for which a constraint holds, or why there is none. */
export interface Solution {
  readonly input: string;
  readonly constraint: Pick<Constraint, 'text' | 'figure' | 'unit'>;
  /** The input, the measured side and the result for the unchanged profile. Each is absent if it does not apply. */
  readonly now: { readonly value?: number; readonly figure?: number; readonly holds?: boolean };
  /**
   * The ranges of the input that satisfy the constraint; empty if no value does. A missing end is unbounded. The ends
   * are rounded inwards, so that their printed values satisfy it too.
   */
  readonly intervals: readonly { readonly from?: SolvedPoint; readonly to?: SolvedPoint }[];
  /** A template that explains why no value, or every value, satisfies the constraint. */
  readonly reason?: string;
  /** The value that comes closest, if none satisfies the constraint. */
  readonly closest?: SolvedPoint;
}

/** Whether an input is a delay. A chosen window follows from the delays, so solving for one solves for that window. */
export const setsWindow = (input: string): boolean => inputDelays.some((delay) => delay.input === input);

function listHeldWindows(configuration: Configuration, input: string): Values {
  const { value } = configuration.context;
  // Stating the window of two dedup tables would merge them.
  const isSplit = (value('narrowCheck.otherWindow') ?? 0) > 0 && value('producer.upstreamShare') !== 1;
  const held = listDecisions(configuration).filter(
    (decision) => decision.input === 'inbox.window' || (decision.input === dedupTableWindowPath && !isSplit),
  );
  return setsWindow(input) ? {} : Object.fromEntries(held.map((decision) => [decision.input, decision.value]));
}

/**
 * Finds all values of a numeric input that satisfy a constraint. The rest of the plan stays as it is, including the
 * design, windows and batch size that the planner chose.
 * @param linked other inputs that take the same value
 * @param stepsPerDecade scan steps per factor of 10; fewer are faster, but can miss a narrow interval
 */
export function solve(
  profile: Profile,
  input: string,
  constraint: Constraint,
  linked: readonly string[] = [],
  stepsPerDecade: number = usualSteps,
): Solution {
  const sheetOf = constraint.reads.some(isHeadlineId) ? headlineSheetFor : selectedSheetFor;
  const configuration = configure(profile);
  const held = withValues(configuration.context.profile, listHeldWindows(configuration, input));
  const evaluation = evaluateProfile(held, (each) => sheetOf(each, configuration.choice.selected));
  const declaration = inputAt(input);
  const figureNow = constraint.measure(evaluation.read);
  const valueNow = evaluation.read(linked[0] ?? input);
  const holds = constraint.holds(evaluation.read);
  const now = {
    ...(Number.isNaN(valueNow) ? {} : { value: valueNow }),
    ...(Number.isNaN(figureNow) ? {} : { figure: figureNow }),
    ...(holds !== undefined && { holds }),
  };
  const { text, figure, unit } = constraint;
  const answer = { input, constraint: { text, figure, ...(unit && { unit }) }, now };
  if (declaration?.kind !== 'quantity' || !applies(profile, input)) {
    return { ...answer, intervals: [], reason: explainInapplicableInput(profile, input) };
  }
  const paths = [input, ...linked];
  const vary = evaluation.vary(paths, [...constraint.reads, input]);
  const readerAt = (value: number): FigureReader => vary(...paths.map(() => value));
  const isSatisfied = (value: number): boolean => constraint.holds(readerAt(value)) === true;
  const pointAt = (value: number): SolvedPoint => ({ value, figure: constraint.measure(readerAt(value)) });
  const domain = domainOf(declaration);
  const { isLess } = constraint;
  // A scan would step over the single point at which == holds, so the values next to each sign change are tested too.
  const signChanges =
    isLess === undefined ? [] : boundariesOf((value) => isLess(readerAt(value)), domain, stepsPerDecade);
  const extraValues = [
    ...omitNaN(valueNow),
    ...signChanges.flatMap(({ holds: below, fails: above }) => [below, above]),
  ];
  const exactIntervals = intervalsWhere(isSatisfied, domain, extraValues, stepsPerDecade);
  const intervals = exactIntervals.map((interval) => roundInterval(interval, declaration, isSatisfied, pointAt));
  if (intervals.length > 0) {
    const unbounded = intervals.every(({ from, to }) => from === undefined && to === undefined);
    return {
      ...answer,
      intervals,
      ...(unbounded && { reason: explainAlwaysSatisfied(evaluation, input, constraint) }),
    };
  }
  return { ...answer, intervals, ...explainNeverSatisfied(evaluation, declaration, input, constraint, readerAt) };
}

const omitNaN = (value: number): readonly number[] => (Number.isNaN(value) ? [] : [value]);

function roundInterval(
  { from, to }: Interval,
  { unit }: QuantityInput,
  isSatisfied: (value: number) => boolean,
  pointAt: (value: number) => SolvedPoint,
): Solution['intervals'][number] {
  const roundEnd = (value: number): SolvedPoint => pointAt(roundBoundary(value, unit, isSatisfied));
  return { ...(from !== undefined && { from: roundEnd(from) }), ...(to !== undefined && { to: roundEnd(to) }) };
}

function explainInapplicableInput(profile: Profile, input: string): string {
  const condition = inputAt(input)?.onlyWhen;
  return condition !== undefined && !applies(profile, input)
    ? `${input} does not count here: it does so only with ${condition.path}: ${printCondition(condition)}.`
    : `${input} is not a number that can be varied.`;
}

function explainAlwaysSatisfied(evaluation: Evaluation, input: string, constraint: Constraint): string {
  return constraint.reads.some(isHeadlineId) || listInputsBehind(evaluation.figures, constraint.reads).includes(input)
    ? `Every value of ${input} satisfies it.`
    : `${constraint.figure} does not depend on ${input}, and satisfies it as it is.`;
}

function explainNeverSatisfied(
  evaluation: Evaluation,
  declaration: QuantityInput,
  input: string,
  constraint: Constraint,
  readerAt: (value: number) => FigureReader,
): Pick<Solution, 'reason' | 'closest'> {
  const { figure, wantsLess } = constraint;
  const requiredInputs = listInputsBehind(evaluation.figures, constraint.reads);
  const values = sampled(domainOf(declaration), 8).map((value) => ({
    value,
    figure: constraint.measure(readerAt(value)),
  }));
  const knownPoints = values.filter((entry) => !Number.isNaN(entry.figure));
  if (knownPoints.length === 0) {
    const missingInputs = requiredInputs.filter((name) => name !== input && Number.isNaN(evaluation.read(name)));
    return {
      reason: `${figure} does not apply here${missingInputs.length === 0 ? '' : `: it reads ${missingInputs.join(', ')}, which the profile does not give`}.`,
    };
  }
  const doubt = knownPoints.map(({ value }) => constraint.explain(readerAt(value))).find(Boolean);
  if (doubt !== undefined) return { reason: `${sentenceCase(doubt)}. A budget fails in that case too.` };
  const isConstant = constraint.reads.some(isHeadlineId)
    ? knownPoints.every((each) => each.figure === knownPoints[0]?.figure)
    : !requiredInputs.includes(input);
  if (isConstant) return { reason: `${figure} does not depend on ${input}.` };
  if (wantsLess === undefined) return { reason: `No value of ${input} brings ${figure} to it.` };
  const [first] = knownPoints;
  const closest = knownPoints.reduce(
    (best, entry) => ((wantsLess ? entry.figure < best.figure : entry.figure > best.figure) ? entry : best),
    first ?? { value: Number.NaN, figure: Number.NaN },
  );
  return { reason: `No value of ${input} brings ${figure} ${wantsLess ? 'down' : 'up'} to the limit.`, closest };
}
