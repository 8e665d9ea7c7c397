import { parseQuantity } from './parse.ts';
import { joined, type PrintedQuantity, printInParts, printShortest } from './print.ts';
import type { Unit } from './unit.ts';

const FEWEST_DIGITS = 6;
const MOST_DIGITS = 17;

/**
 * Prints a value so that `parseQuantity` returns exactly the same number, for every value that it accepts. Uses the
 * format of `printQuantity`, with more digits if needed. Falls back to the unscaled unit, such as seconds or bytes, if
 * extra digits make the text longer than that or never make it exact.
 */
export const printExact = (value: number, unit: Unit): string => joined(exactParts(value, unit));

function exactParts(value: number, unit: Unit): PrintedQuantity {
  const shortest = printShortest(value, unit);
  for (let digits = FEWEST_DIGITS; digits <= MOST_DIGITS; digits++) {
    const parts = printInParts(value, unit, digits);
    const text = joined(parts);
    const parsed = parseQuantity(text, unit);
    if (parsed.ok && parsed.value === value) {
      return digits === FEWEST_DIGITS || text.length <= joined(shortest).length ? parts : shortest;
    }
  }
  return shortest;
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
export const printTogether = (quantities: readonly Quantity[]): string[] => printPartsTogether(quantities).map(joined);

/** Like `printTogether`, but returns the number and the unit of each quantity separately. */
export function printPartsTogether(quantities: readonly Quantity[]): PrintedQuantity[] {
  let printed = quantities.map((quantity) => print(quantity, FEWEST_DIGITS));
  for (;;) {
    const clashing = textsOfDifferentValues(printed);
    if (clashing.size === 0) return printed.map(({ parts }) => parts);
    printed = printed.map((entry) => (clashing.has(keyOf(entry)) ? print(entry, entry.digits + 1) : entry));
  }
}

/** A quantity, and how it prints with `digits` significant digits. */
interface Printed extends Quantity {
  readonly digits: number;
  readonly parts: PrintedQuantity;
}

function print({ value, unit }: Quantity, digits: number): Printed {
  const parts = digits > MOST_DIGITS ? exactParts(value, unit) : printInParts(value, unit, digits);
  return { value, unit, digits, parts };
}

/**
 * Finds the texts that more than one distinct value prints as. Distinct values always differ when printed exactly, so
 * the caller's loop, which adds digits until this set is empty, terminates.
 */
function textsOfDifferentValues(printed: readonly Printed[]): Set<string> {
  const firstValues = new Map<string, number>();
  const clashing = new Set<string>();
  for (const entry of printed) {
    const first = firstValues.get(keyOf(entry));
    if (first === undefined) firstValues.set(keyOf(entry), entry.value);
    else if (first !== entry.value && !(Number.isNaN(first) && Number.isNaN(entry.value))) clashing.add(keyOf(entry));
  }
  return clashing;
}

function keyOf({ unit, parts }: Printed): string {
  return `${unit} ${joined(parts)}`;
}
