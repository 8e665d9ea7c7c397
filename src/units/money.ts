import { printDecimal, toDecimal } from './decimal.ts';

/** A monthly amount in USD: cents below $100, whole dollars from there. */
export function printMoney(amount: number): string {
  if (amount < 0) return `-${printMoney(-amount)}`;
  if (amount === 0) return '$0';
  if (amount < 0.005) return '<$0.01';
  return amount < 99.995 ? `$${amount.toFixed(2)}` : `$${printDecimal(toDecimal(Math.round(amount)))}`;
}

/** Amounts that are read together. They get more digits if `printMoney` would make two different ones look equal. */
export function printMoneyAmong(amount: number, others: readonly number[]): string {
  const isAmbiguous = others.some(
    (other) => Math.abs(other - amount) > 1e-9 && printMoney(other) === printMoney(amount),
  );
  const digits = { minimumFractionDigits: 2, maximumFractionDigits: amount < 100 ? 4 : 2 };
  return isAmbiguous && amount > 0 ? `$${amount.toLocaleString('en', digits)}` : printMoney(amount);
}

/** The amount that `printMoney` shows, so that a printed difference is that of the printed amounts. */
export const roundMoney = (amount: number): number => Number(amount.toFixed(amount < 99.995 ? 2 : 0));

/** A unit price in USD, which can be a small fraction of a cent. */
export const printUnitPrice = (amount: number): string => `$${printDecimal(toDecimal(amount, 4))}`;
