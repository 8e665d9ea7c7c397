import type { QuantityInput } from '../inputs/input.ts';
import type { Unit } from '../../units/index.ts';

/** The values of an input among which an answer is looked for, from least to greatest, in its base unit. */
export interface Domain {
  readonly least: number;
  readonly greatest: number;
  /** Zero is a value too. */
  readonly withZero: boolean;
  /** Only whole numbers make sense. */
  readonly whole: boolean;
}

/** What a person could mean; wider than any plan, narrower than what a number can hold. */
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

const otherwise = [1e-6, 1e12] as const;

/** Counts are looked for among whole numbers, also where a fraction of one on average would do. */
const counted: ReadonlySet<Unit> = new Set(['msg', 'row']);

/** Where to look for values of an input. */
export function domainOf({ unit, positive, whole }: QuantityInput): Domain {
  const [least, greatest] = ranges[unit] ?? otherwise;
  return { least, greatest, withZero: positive !== true, whole: whole === true || counted.has(unit) };
}

/** Values of a domain at even steps of a logarithmic scale, ascending, with those that are given among them. */
export function sampled(domain: Domain, stepsADecade: number, also: readonly number[] = []): readonly number[] {
  const { least, greatest, withZero, whole } = domain;
  const steps = Math.ceil(Math.log10(greatest / least) * stepsADecade);
  const values = Array.from({ length: steps + 1 }, (_, step) => least * (greatest / least) ** (step / steps));
  const inside = also.filter((value) => value >= least && value <= greatest);
  const all = [...(withZero ? [0] : []), ...values, ...inside].map((value) => (whole ? Math.round(value) : value));
  return [...new Set(all)].toSorted((a, b) => a - b);
}

/** Values for which something holds, both ends among them; without an end it holds as far as one looks. */
export interface Interval {
  readonly from?: number;
  readonly to?: number;
}

/** A value at which something begins or ceases to hold: the last on either side, no further apart than a rounding. */
export interface Boundary {
  readonly holds: number;
  readonly fails: number;
}

/** Dense enough that two changes of a formula between neighbours would have to be less than a hundredth apart. */
export const usualSteps = 240;

/** The values of a domain for which a condition holds. */
export function intervalsWhere(
  holds: (value: number) => boolean,
  domain: Domain,
  also: readonly number[] = [],
): readonly Interval[] {
  const values = sampled(domain, usualSteps, also);
  const intervals: { from?: number; to?: number }[] = [];
  let open: { from?: number; to?: number } | undefined;
  let previous: number | undefined;
  let held = false;
  for (const value of values) {
    const holding = holds(value);
    if (holding && !held) {
      open = previous === undefined ? {} : { from: boundary(holds, value, previous, domain).holds };
      intervals.push(open);
    } else if (!holding && held && open !== undefined && previous !== undefined) {
      open.to = boundary(holds, previous, value, domain).holds;
    }
    held = holding;
    previous = value;
  }
  return intervals;
}

/** The boundaries of a condition, ascending. */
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
    return [held[index] === true ? boundary(holds, previous, value, domain) : boundary(holds, value, previous, domain)];
  });
}

/** Halves the distance (of logarithms, where it spans decades) until nothing lies between. */
function boundary(holds: (value: number) => boolean, inside: number, outside: number, { whole }: Domain): Boundary {
  let [good, bad] = [inside, outside];
  for (let step = 0; step < 200; step++) {
    const middle = between(good, bad, whole);
    if (middle === good || middle === bad) break;
    if (holds(middle)) good = middle;
    else bad = middle;
  }
  return { holds: good, fails: bad };
}

function between(one: number, other: number, whole: boolean): number {
  const [low, high] = one < other ? [one, other] : [other, one];
  const middle = low > 0 && high / low > 2 ? Math.sqrt(low) * Math.sqrt(high) : low + (high - low) / 2;
  return whole ? Math.floor(middle) : middle;
}
