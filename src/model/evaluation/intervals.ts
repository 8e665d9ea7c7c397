// Finds the values of a numeric input for which a condition holds, by sampling on a logarithmic scale and then
// bisecting.
import type { QuantityInput } from '../inputs/input.ts';
import type { Unit } from '../../units/index.ts';

/** The range in which values of an input are searched, in its base unit. */
export interface Domain {
  readonly least: number;
  readonly greatest: number;
  readonly withZero: boolean;
  readonly whole: boolean;
}

/** The search range for each unit, chosen to be wider than any realistic input. */
const ranges: Readonly<Partial<Record<Unit, readonly [least: number, greatest: number]>>> = {
  s: [1e-3, 3e10],
  's/day': [1e-3, 86_400],
  share: [1e-9, 1],
  '1': [1e-3, 1e9],
  '1/day': [1e-6, 1e9],
  msg: [1, 1e15],
  'msg/partition': [1, 1e12],
  row: [1, 1e15],
  partition: [1, 1e9],
  B: [1, 1e18],
  'B/row': [1, 1e9],
};

const defaultRange = [1e-6, 1e12] as const;

/** Counts are searched as whole numbers, even where a mean could be fractional. */
const counted: ReadonlySet<Unit> = new Set(['msg', 'row']);

export function domainOf({ unit, positive, whole }: QuantityInput): Domain {
  const [least, greatest] = ranges[unit] ?? defaultRange;
  return { least, greatest, withZero: positive !== true, whole: whole === true || counted.has(unit) };
}

/**
 * Sorted sample values that are evenly spaced on a logarithmic scale, plus the values of `also` that are in the domain.
 */
export function sampled(domain: Domain, stepsADecade: number, also: readonly number[] = []): readonly number[] {
  const { least, greatest, withZero, whole } = domain;
  const steps = Math.ceil(Math.log10(greatest / least) * stepsADecade);
  const values = Array.from({ length: steps + 1 }, (_, step) => least * (greatest / least) ** (step / steps));
  const inside = also.filter((value) => value >= least && value <= greatest);
  const all = [...(withZero ? [0] : []), ...values, ...inside].map((value) => (whole ? Math.round(value) : value));
  return [...new Set(all)].toSorted((a, b) => a - b);
}

/** The values that satisfy a condition, including both ends. A missing end means that it is unbounded on that side. */
export interface Interval {
  readonly from?: number;
  readonly to?: number;
}

/** Two adjacent values between which a condition changes. */
export interface Boundary {
  readonly holds: number;
  readonly fails: number;
}

/** The default number of samples per factor of ten, which puts them about 1% apart. */
export const usualSteps = 240;

export function intervalsWhere(
  holds: (value: number) => boolean,
  domain: Domain,
  also: readonly number[] = [],
  stepsADecade: number = usualSteps,
): readonly Interval[] {
  const values = sampled(domain, stepsADecade, also);
  const intervals: { from?: number; to?: number }[] = [];
  let open: { from?: number; to?: number } | undefined;
  let previous: number | undefined;
  let held = false;
  for (const value of values) {
    const holding = holds(value);
    if (holding && !held) {
      open = previous === undefined ? {} : { from: bisect(holds, value, previous, domain).holds };
      intervals.push(open);
    } else if (!holding && held && open !== undefined && previous !== undefined) {
      open.to = bisect(holds, previous, value, domain).holds;
    }
    held = holding;
    previous = value;
  }
  return intervals;
}

export function boundariesOf(
  holds: (value: number) => boolean,
  domain: Domain,
  stepsADecade: number,
  also: readonly number[] = [],
): readonly Boundary[] {
  const values = sampled(domain, stepsADecade, also);
  const held = values.map(holds);
  return values.slice(1).flatMap((value, index): readonly Boundary[] => {
    const previous = values[index];
    if (previous === undefined || held[index] === held[index + 1]) return [];
    return [held[index] === true ? bisect(holds, previous, value, domain) : bisect(holds, value, previous, domain)];
  });
}

/**
 * Bisects between a value for which a condition holds and one for which it fails, on a logarithmic scale if they are
 * far apart. By default, it ends at two adjacent numbers.
 */
export function bisect(
  holds: (value: number) => boolean,
  inside: number,
  outside: number,
  { whole, steps = 200 }: { readonly whole?: boolean | undefined; readonly steps?: number },
): Boundary {
  let [good, bad] = [inside, outside];
  for (let step = 0; step < steps; step++) {
    const middle = between(good, bad, whole === true);
    if (middle === good || middle === bad) break;
    if (holds(middle)) good = middle;
    else bad = middle;
  }
  return { holds: good, fails: bad };
}

function between(one: number, other: number, whole: boolean): number {
  const [low, high] = one < other ? [one, other] : [other, one];
  const middle = low > 0 && high / low > 2 ? Math.sqrt(low) * Math.sqrt(high) : low + (high - low) / 2;
  return whole ? Math.min(high, Math.max(Math.floor(middle), Math.floor(low) + 1)) : middle;
}
