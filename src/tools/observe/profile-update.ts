import type { ResolvedInput } from '../../model/inputs.ts';
import { parseQuantity, printExact, printSignificant, type Unit } from '../../units/index.ts';

/** Inputs that are saved together, by path, and what to tell the user about them. Undefined values are not saved. */
export interface Update {
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly messages?: readonly (string | false)[];
}

/** An estimate as low, likely and high. */
export type Bounds = readonly [low: number, likely: number, high: number];

export const toBounds = (value: number): Bounds => [value, value, value];

export function readBounds(input: ResolvedInput | undefined): Bounds | undefined {
  if (typeof input?.value !== 'number') return undefined;
  return [input.range?.low ?? input.value, input.value, input.range?.high ?? input.value];
}

/** The value that a profile has after an estimate is saved to it. */
export function roundAsSaved(value: number, unit: Unit): number {
  const saved = parseQuantity(printSignificant(value, unit, 3), unit);
  return saved.ok ? saved.value : value;
}

/** Prints an estimate for a profile. No bound is printed below that of `least`. */
export function printBounds(bounds: Bounds, unit: Unit, least = toBounds(0)): string {
  const texts = bounds.map((value, index) => {
    const floor = least[index] ?? 0;
    return roundAsSaved(value, unit) < floor ? printExact(floor, unit) : printSignificant(value, unit, 3);
  });
  // `low..likely..high` keeps all three numbers even if two are equal, because `low..high` would imply a likely value
  // between them.
  return new Set(texts).size === 1 ? (texts[0] ?? '') : texts.join('..');
}
