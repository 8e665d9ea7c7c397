import { parseQuantity, printQuantity, type Unit } from '../../units/index.ts';
import { type Evaluation, evaluateProfile, type FigureReader } from '../evaluation/evaluation.ts';
import { listInputsBehind } from '../evaluation/input-values.ts';
import { boundariesOf, domainOf, type Interval, intervalsWhere, sampled, usualSteps } from '../evaluation/intervals.ts';
import { inputAt } from '../inputs/index.ts';
import type { QuantityInput } from '../inputs/input.ts';
import { applies, type Profile } from '../inputs/profile.ts';
import { configure } from '../recommend/configuration.ts';
import { headlineSheetFor, selectedSheetFor } from './selected-sheet.ts';
import { isHeadlineId } from '../results/headline.ts';

const fewestDigits = 4;
const mostDigits = 15;

/** Display units, the largest first. */
const scales: Readonly<Partial<Record<Unit, readonly number[]>>> = {
  s: [86_400, 3600, 60, 1, 1e-3],
  share: [0.01],
  B: [1e15, 1e12, 1e9, 1e6, 1e3, 1],
  'B/row': [1e3, 1],
};

/** A round value near a boundary that still satisfies the condition as printed, or else the value itself. */
function roundedInside(value: number, unit: Unit, holds: (value: number) => boolean): number {
  const scale = (scales[unit] ?? [1]).find((size) => size <= value) ?? 1;
  for (let digits = fewestDigits; digits <= mostDigits; digits++) {
    for (const candidate of roundings(value / scale, digits)) {
      const printed = parseQuantity(printQuantity(candidate * scale, unit), unit);
      if (printed.ok && isNear(printed.value, value, digits) && holds(printed.value)) return printed.value;
    }
  }
  return value;
}

function roundings(value: number, digits: number): readonly number[] {
  if (value === 0) return [0];
  const nearest = Number(value.toPrecision(digits));
  const step = 10 ** (Math.floor(Math.log10(value)) + 1 - digits);
  return [nearest, nearest - step, nearest + step];
}

const isNear = (one: number, other: number, digits: number): boolean =>
  Math.abs(one - other) <= 2 * 10 ** (1 - digits) * Math.abs(other);

export interface Constraint {
  readonly text: string;
  /** The side that is measured: the id of a metric, or arithmetic with metrics. */
  readonly figure: string;
  /** The unit of that side, if it has a supported one. */
  readonly unit?: Unit;
  /** The metrics and inputs that both sides read. */
  readonly reads: readonly string[];
  /** Whether a smaller value is closer to satisfying it. Absent for == and !=. */
  readonly wantsLess?: boolean;
  /** For == and !=: whether the measured side is smaller. The sides may be equal where that changes. */
  readonly isLess?: (read: FigureReader) => boolean;
  /** The measured side in its unit; NaN where it does not apply. */
  readonly measure: (read: FigureReader) => number;
  /** Whether it holds; undefined where one of its numbers does not apply. */
  readonly holds: (read: FigureReader) => boolean | undefined;
}

export interface SolvedPoint {
  readonly value: number;
  readonly figure: number;
}

/** The values of one input for which a constraint holds, or why there is none. */
export interface Solution {
  readonly input: string;
  readonly constraint: Pick<Constraint, 'text' | 'figure' | 'unit'>;
  /** What the input and the metric are now; absent where they do not apply. */
  readonly now: { readonly value?: number; readonly figure?: number; readonly holds?: boolean };
  /** Rounded inwards: every end satisfies the constraint as it is printed. Empty when nothing does. */
  readonly intervals: readonly { readonly from?: SolvedPoint; readonly to?: SolvedPoint }[];
  /** Why there is no value, or why every value will do (a template). */
  readonly reason?: string;
  /** The value that comes nearest when none satisfies. */
  readonly closest?: SolvedPoint;
}

/**
 * All values of a numeric input for which a constraint holds, with the rest of the profile and its chosen batch unchanged.
 * @param linked inputs that take the same value
 * @param stepsADecade fewer are quicker, but can miss a narrow interval
 */
export function solve(
  profile: Profile,
  input: string,
  constraint: Constraint,
  linked: readonly string[] = [],
  stepsADecade: number = usualSteps,
): Solution {
  const sheetOf = constraint.reads.some(isHeadlineId) ? headlineSheetFor : selectedSheetFor;
  const evaluation = evaluateProfile(configure(profile).context.profile, sheetOf);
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
    return { ...answer, intervals: [], reason: notCounting(profile, input) };
  }
  const paths = [input, ...linked];
  const vary = evaluation.vary(paths, constraint.reads);
  const at = (value: number): FigureReader => vary(...paths.map(() => value));
  const satisfied = (value: number): boolean => constraint.holds(at(value)) === true;
  const point = (value: number): SolvedPoint => ({ value, figure: constraint.measure(at(value)) });
  const domain = domainOf(declaration);
  const { isLess } = constraint;
  const meetings = isLess === undefined ? [] : boundariesOf((value) => isLess(at(value)), domain, stepsADecade);
  const also = [...present(valueNow), ...meetings.flatMap(({ holds: below, fails: above }) => [below, above])];
  const found = intervalsWhere(satisfied, domain, also, stepsADecade);
  const intervals = found.map((interval) => rounded(interval, declaration, satisfied, point));
  if (intervals.length > 0) {
    const unbounded = intervals.every(({ from, to }) => from === undefined && to === undefined);
    return { ...answer, intervals, ...(unbounded && { reason: whyAlways(evaluation, input, constraint) }) };
  }
  return { ...answer, intervals, ...whyNever(evaluation, declaration, input, constraint, at) };
}

const present = (value: number): readonly number[] => (Number.isNaN(value) ? [] : [value]);

function rounded(
  { from, to }: Interval,
  { unit }: QuantityInput,
  satisfied: (value: number) => boolean,
  point: (value: number) => SolvedPoint,
): Solution['intervals'][number] {
  const end = (value: number): SolvedPoint => point(roundedInside(value, unit, satisfied));
  return { ...(from !== undefined && { from: end(from) }), ...(to !== undefined && { to: end(to) }) };
}

function notCounting(profile: Profile, input: string): string {
  const condition = inputAt(input)?.onlyWhen;
  return condition !== undefined && !applies(profile, input)
    ? `${input} does not count here: it does so only with ${condition.path}: ${condition.is.join(' or ')}.`
    : `${input} is not a number that can be varied.`;
}

function whyAlways(evaluation: Evaluation, input: string, constraint: Constraint): string {
  return constraint.reads.some(isHeadlineId) || listInputsBehind(evaluation.figures, constraint.reads).includes(input)
    ? `Every value of ${input} satisfies it.`
    : `${constraint.figure} does not depend on ${input}, and satisfies it as it is.`;
}

function whyNever(
  evaluation: Evaluation,
  declaration: QuantityInput,
  input: string,
  constraint: Constraint,
  at: (value: number) => FigureReader,
): Pick<Solution, 'reason' | 'closest'> {
  const { figure, wantsLess } = constraint;
  const needed = listInputsBehind(evaluation.figures, constraint.reads);
  const values = sampled(domainOf(declaration), 8).map((value) => ({ value, figure: constraint.measure(at(value)) }));
  const known = values.filter((entry) => !Number.isNaN(entry.figure));
  if (known.length === 0) {
    const absent = needed.filter((name) => name !== input && Number.isNaN(evaluation.read(name)));
    return {
      reason: `${figure} does not apply here${absent.length === 0 ? '' : `: it reads ${absent.join(', ')}, which the profile does not give`}.`,
    };
  }
  const isConstant = constraint.reads.some(isHeadlineId)
    ? known.every((each) => each.figure === known[0]?.figure)
    : !needed.includes(input);
  if (isConstant) return { reason: `${figure} does not depend on ${input}.` };
  if (wantsLess === undefined) return { reason: `No value of ${input} brings ${figure} to it.` };
  const [first] = known;
  const closest = known.reduce(
    (best, entry) => ((wantsLess ? entry.figure < best.figure : entry.figure > best.figure) ? entry : best),
    first ?? { value: Number.NaN, figure: Number.NaN },
  );
  return { reason: `No value of ${input} brings ${figure} ${wantsLess ? 'down' : 'up'} to the limit.`, closest };
}
