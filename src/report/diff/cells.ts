import type { ResolvedInput } from '../../model/inputs.ts';
import { isNegligible, printEstimate, type Unit } from '../../units/index.ts';
import { printMoneyAmong } from '../../units/money.ts';
import { type Amount, amountText, printAmounts } from '../content.ts';
import { inputText, omitUndefined } from '../template.ts';

/** The placeholder for a value that one of the two compared plans, `base` (old) or `head` (new), does not have. */
export const missingValue = '–';

/** Formats an input. A range is shown as written, because its most likely value may be the same in both plans. */
export function describeInput(input: ResolvedInput | undefined): string {
  if (input === undefined) return missingValue;
  return input.range === undefined ? inputText(input) : input.written;
}

/** Formats values that are compared, such as an old and a new one, with enough digits to show that they differ. */
export function printCompared(values: readonly (number | undefined)[], unit: Unit = '1'): string[] {
  const known = omitUndefined(values);
  if (unit === 'USD')
    return values.map((value) => (value === undefined ? missingValue : printMoneyAmong(value, known)));
  const amounts = values.map((value): Amount | undefined => (value === undefined ? undefined : { value, unit }));
  const printed = printAmounts(omitUndefined(amounts));
  return amounts.map((amount) => (amount === undefined ? missingValue : amountText(amount, printed)));
}

/**
 * Formats a relative change as a signed percentage. It is rounded to three digits first, because the formatter adds
 * digits near 100%, which suits a fraction of a whole but not a change.
 */
export const printRelative = (change: number): string => printSigned(Number(change.toPrecision(3)), 'share');

export function printSigned(value: number, unit: Unit): string {
  const size = Math.abs(value);
  if (isNegligible({ value, unit })) return '≈ 0';
  return `${value < 0 ? '−' : '+'}${printEstimate(size, unit)}`;
}

/** The smallest relative change to report. Estimates have three significant digits, so a smaller one is noise. */
export const minRelativeChange = 0.005;

/**
 * Whether only one plan has the value, or it changes by at least `minRelativeChange`. A size must also change by at
 * least a byte, and a price by at least a cent.
 */
export function isNoticeable(base: number | undefined, head: number | undefined, unit: Unit): boolean {
  if (base === undefined || head === undefined) return base !== head;
  return Math.abs(head - base) >= Math.max(unit === 'B' ? 1 : unit === 'USD' ? 0.01 : 0, base * minRelativeChange);
}

/** `+$6.14 (+50%)` for a size or a price, and otherwise `+50%`; empty if either value is missing. */
export function printChange(base: number | undefined, head: number | undefined, unit: Unit): string {
  if (base === undefined || head === undefined) return '';
  if (base === 0) return printSigned(head, unit);
  const relative = printRelative((head - base) / base);
  return unit === 'B' || unit === 'USD' ? `${printSigned(head - base, unit)} (${relative})` : relative;
}
