import { keepRecent } from './keep-recent.ts';
import { parseQuantity } from './parse.ts';
import { joinQuantityParts, type PrintedQuantity, printInParts, printShortest } from './print.ts';
import type { Unit } from './unit.ts';

const MIN_DIGITS = 6;
const MAX_DIGITS = 17;

/** The searches of a plan set the same few values again and again, and each text is parsed to check it. */
const keepText = keepRecent<string>();

/**
 * Prints a value so that `parseQuantity` returns exactly the same number, for every value that it accepts. Uses the
 * format of `printQuantity`, with more digits if needed. Falls back to the unscaled unit, such as seconds or bytes, if
 * extra digits make the text longer than that or never make it exact.
 */
export const printExact = (value: number, unit: Unit): string =>
  keepText(`${value} ${unit}`, () => joinQuantityParts(printExactParts(value, unit)));

function printExactParts(value: number, unit: Unit): PrintedQuantity {
  const unscaledParts = printShortest(value, unit);
  for (let digits = MIN_DIGITS; digits <= MAX_DIGITS; digits++) {
    const parts = printInParts(value, unit, digits);
    const text = joinQuantityParts(parts);
    const parsed = parseQuantity(text, unit);
    if (parsed.ok && parsed.value === value) {
      return digits === MIN_DIGITS || text.length <= joinQuantityParts(unscaledParts).length ? parts : unscaledParts;
    }
  }
  return unscaledParts;
}

/** A value with the unit it is in. */
export interface Quantity {
  readonly value: number;
  readonly unit: Unit;
}

/**
 * Prints quantities that appear side by side, in the given order. Uses the format of `printQuantity`, but adds digits
 * if two different values of the same unit would otherwise look equal.
 */
export const printTogether = (quantities: readonly Quantity[]): string[] =>
  printPartsTogether(quantities).map(joinQuantityParts);

/** Like `printTogether`, but returns the number and the unit of each quantity separately. */
export function printPartsTogether(quantities: readonly Quantity[]): PrintedQuantity[] {
  let entries = quantities.map((quantity) => printEntry(quantity, MIN_DIGITS));
  for (;;) {
    const ambiguousTexts = findAmbiguousTexts(entries);
    if (ambiguousTexts.size === 0) return entries.map(({ parts }) => parts);
    entries = entries.map((entry) => (ambiguousTexts.has(keyOf(entry)) ? printEntry(entry, entry.digits + 1) : entry));
  }
}

/** A quantity, and how it prints with `digits` significant digits. */
interface PrintedEntry extends Quantity {
  readonly digits: number;
  readonly parts: PrintedQuantity;
}

function printEntry({ value, unit }: Quantity, digits: number): PrintedEntry {
  const parts = digits > MAX_DIGITS ? printExactParts(value, unit) : printInParts(value, unit, digits);
  return { value, unit, digits, parts };
}

/**
 * Finds the texts that more than one distinct value prints as. Distinct values always differ when printed exactly, so
 * the caller's loop, which adds digits until this set is empty, terminates.
 */
function findAmbiguousTexts(entries: readonly PrintedEntry[]): Set<string> {
  const firstValues = new Map<string, number>();
  const ambiguousTexts = new Set<string>();
  for (const entry of entries) {
    const first = firstValues.get(keyOf(entry));
    if (first === undefined) firstValues.set(keyOf(entry), entry.value);
    else if (first !== entry.value && !(Number.isNaN(first) && Number.isNaN(entry.value)))
      ambiguousTexts.add(keyOf(entry));
  }
  return ambiguousTexts;
}

function keyOf({ unit, parts }: PrintedEntry): string {
  return `${unit} ${joinQuantityParts(parts)}`;
}
