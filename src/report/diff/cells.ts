import type { ResolvedInput } from '../../model/inputs.ts';
import { isNegligible, printEstimate, type Unit } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { type Amount, amountText, printAmounts } from '../content.ts';
import { inputText, present } from '../template.ts';

/** What one side does not have. */
export const absent = '–';

/** A range is shown as written, since its likely value may be the same on both sides. */
export function describeInput(input: ResolvedInput | undefined): string {
  if (input === undefined) return absent;
  return input.range === undefined ? inputText(input) : input.written;
}

/** Both sides printed together, so that two that differ never read alike. */
export function printSides(base: number | undefined, head: number | undefined, unit: Unit | undefined): string[] {
  const amounts = [base, head].map((value): Amount | undefined =>
    value === undefined ? undefined : { value, unit: unit ?? '1' },
  );
  const printed = printAmounts(present(amounts));
  return amounts.map((amount) => (amount === undefined ? absent : amountText(amount, printed)));
}

/** Unlike a fraction of a whole, a change needs no further digits near 100%. */
export const printRelative = (change: number): string => printSigned(Number(change.toPrecision(3)), 'share');

export function printSigned(value: number, unit: Unit): string {
  const size = Math.abs(value);
  if (isNegligible({ value, unit })) return '≈ 0';
  return `${value < 0 ? '−' : '+'}${unit === 'USD' ? printMoney(size) : printEstimate(size, unit)}`;
}

/** Estimates have three digits, so a smaller relative change is noise. */
export const leastChange = 0.005;

/** Whether only one side has the value, or it changes by at least `leastChange` and a byte or a cent. */
export function isNoticeable(base: number | undefined, head: number | undefined, unit: Unit): boolean {
  if (base === undefined || head === undefined) return base !== head;
  return Math.abs(head - base) >= Math.max(unit === 'B' ? 1 : unit === 'USD' ? 0.01 : 0, base * leastChange);
}

/** `+$6.14 (+50%)` for a size or a price, and otherwise `+50%`; empty if a side is absent. */
export function printChange(base: number | undefined, head: number | undefined, unit: Unit): string {
  if (base === undefined || head === undefined) return '';
  if (base === 0) return printSigned(head, unit);
  const relative = printRelative((head - base) / base);
  return unit === 'B' || unit === 'USD' ? `${printSigned(head - base, unit)} (${relative})` : relative;
}
