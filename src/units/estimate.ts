import { printMoney } from './money.ts';
import { printPartsTogether, type Quantity } from './print-exact.ts';
import { chooseTimeUnit, type PrintedQuantity, printInParts, printSignificant, printWholeUnits } from './print.ts';
import { rescaleSlowRates } from './slow-rate.ts';
import { SECONDS, type Unit } from './unit.ts';

/** Significant digits of an estimate. */
export const estimateDigits = 3;

export interface Estimate extends Quantity {
  /** A minimum is rounded up and a maximum down, so that the printed value still satisfies it. */
  readonly round?: 'up' | 'down';
  /** Prints the value with full precision. */
  readonly exact?: true;
}

/** Digits of a double that arithmetic leaves intact. */
const reliableDigits = 14;
const withoutNoise = (value: number): number => Number(value.toPrecision(reliableDigits));

/**
 * Whether values in this unit are scaled for printing (B to GB, s to d, a fraction to %). An integer in such a unit is
 * not a count, so it is rounded like any other value.
 */
const isRescaled = (unit: Unit): boolean => /^(?:B|s|share)\b/.test(unit);

const isWholeCount = ({ value, unit }: Quantity): boolean =>
  !isRescaled(unit) && Math.abs(value) < 10 ** reliableDigits && Number.isInteger(withoutNoise(value));

const indivisible: ReadonlySet<Unit> = new Set(['B', 'row', 'partition', 'page']);

/**
 * The smallest value of each unit that is printed in digits. A smaller one prints as, say, `<1 B`. The default is
 * 0.001.
 */
const floors: Readonly<Partial<Record<Unit, number>>> = {
  B: 1,
  'B/s': 1,
  'B/row': 1,
  'page/s': 0.1,
  share: 1e-5,
  s: 1e-6,
  USD: 0.01,
  // These are printed per day.
  'msg/s': 0.001 / SECONDS.day,
  'row/s': 0.001 / SECONDS.day,
};

const floorOf = (unit: Unit): number => floors[unit] ?? 0.001;

/** Whether a value is 0, or so close to it that its digits say nothing. */
export const isNegligible = ({ value, unit }: Quantity): boolean => withoutNoise(Math.abs(value)) < floorOf(unit);

const century = 36_500 * SECONDS.day;

/**
 * Prints a value that is too small or too large for its usual digits: `<0.001`, `288×` for 28,800%, `over 100 years`.
 * Undefined for any other.
 */
export function printExtreme(estimate: Estimate): PrintedQuantity | undefined {
  const { value, unit, round, exact } = estimate;
  if (exact || !(value > 0 && value < Infinity)) return undefined;
  if (unit === 'share' && value >= 100) return { number: printSignificant(value, '1', estimateDigits), unit: '×' };
  if (unit === 'share' && value > 0.99999 && value < 1) return { number: '>99.999', unit: '%' };
  if (unit === 's' && value > century && round === undefined) return { number: 'over 100 years', unit: '' };
  if (unit !== 'B' && indivisible.has(unit) && value < 1) return printInParts(1, unit, 1);
  if (!isNegligible(estimate)) return undefined;
  const floor = printInParts(floorOf(unit), unit, estimateDigits);
  // After "at least" or "at most", the floor itself is right.
  return round === undefined ? { ...floor, number: `<${floor.number}` } : floor;
}

function roundEstimate(estimate: Estimate, digits: number): number {
  const { value, unit, round } = estimate;
  if (!Number.isFinite(value) || value === 0) return value;
  if (isWholeCount(estimate) || (unit === 's' && value > 0 && printWholeUnits(value))) return Math.round(value);
  const scale = unit === 's' ? chooseTimeUnit(Math.abs(value)).seconds : 1;
  const scaled = withoutNoise(value / scale);
  // Less than one message is a mean over many events, and keeps its fraction.
  const isCount = digits === estimateDigits && value > 0 && (indivisible.has(unit) || (unit === 'msg' && value > 1));
  const step = Math.max(isCount ? 1 : Number.MIN_VALUE, 10 ** (Math.floor(Math.log10(Math.abs(scaled))) + 1 - digits));
  const toWhole = round === undefined ? Math.round : { up: Math.ceil, down: Math.floor }[round];
  const rounded = withoutNoise(toWhole(withoutNoise(scaled / step)) * step * scale);
  return isCount ? Math.max(1, rounded) : rounded;
}

/**
 * The fewest significant digits at which rounding keeps the order between a value and the `neighbours` printed with it.
 * Undefined if the value needs full precision.
 */
function digitsNeeded(estimate: Estimate, neighbours: readonly Estimate[]): number | undefined {
  if (estimate.exact) return undefined;
  // 99.99% must not read as 100%.
  const others = [...neighbours, { value: 1, unit: 'share' } as const].filter(
    ({ value, unit }) => unit === estimate.unit && value !== estimate.value && Number.isFinite(value),
  );
  return [estimateDigits, estimateDigits + 1, estimateDigits + 2].find((digits) =>
    others.every(
      (other) =>
        Math.sign(roundEstimate(estimate, digits) - roundEstimate(other, digits)) ===
        Math.sign(estimate.value - other.value),
    ),
  );
}

/**
 * Prints values that are read together with three significant digits (`145 GB`). Whole counts stay exact (`186,400
 * msg/day`), and digits are added where rounding would hide which of two values is larger.
 */
export function printEstimates(values: readonly Estimate[]): PrintedQuantity[] {
  // Two results of different formulas can differ in their last bits, which is no reason for more digits.
  const estimates = rescaleSlowRates(values).map((estimate) =>
    estimate.exact || isWholeCount(estimate)
      ? estimate
      : { ...estimate, value: Number(estimate.value.toPrecision(12)) },
  );
  return printPartsTogether(estimates).map((precise, index) => {
    const estimate = estimates[index];
    const extreme = estimate && printExtreme(estimate);
    if (extreme !== undefined) return extreme;
    const digits = estimate && digitsNeeded(estimate, estimates);
    if (estimate === undefined || digits === undefined) return precise;
    return printInParts(
      roundEstimate(estimate, digits),
      estimate.unit,
      isWholeCount(estimate) ? reliableDigits : digits,
    );
  });
}

/** Prints one value as `printEstimates` does, but money as in a bill. */
export const printEstimate = (value: number, unit: Unit): string =>
  unit === 'USD' && Number.isFinite(value)
    ? printMoney(value)
    : printEstimates([{ value, unit }])
        .map((printed) => printed.number + printed.unit)
        .join('');
