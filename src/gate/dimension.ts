// Dimensional analysis for budget expressions. The unit `share` is a fraction of 1, and `1` is a plain factor.
import { EXPECTATIONS } from '../units/expectation.ts';
import { isUnit, type Unit } from '../units/index.ts';

/** The non-zero exponent of each base unit: `msg/s` is `{ msg: 1, s: -1 }`. Empty for a fraction or a factor. */
export type Dimension = ReadonlyMap<string, number>;

const secondsPerDay = 86_400;

/** The units to try first for a quantity without context, so that `2` is a factor and `5 min` a duration. */
const likeliestUnits: readonly Unit[] = ['1', 'share', 's', 'B', 'msg', 'row', 'msg/s', 'row/s', 'B/s', '1/day'];

/** All units, in the order in which they are tried for a quantity without context. */
export const unitsByLikelihood: readonly Unit[] = [
  ...new Set([...likeliestUnits, ...Object.keys(EXPECTATIONS)]),
].filter(isUnit);

/** The dimension of a unit. `msg/day` and `msg/s` have the same one. */
export function dimensionOf(unit: Unit): Dimension {
  const [numerator = '1', denominator = '1'] = unit.split('/');
  return combineDimensions(powersOf(numerator), powersOf(denominator), -1);
}

function powersOf(word: string): Dimension {
  if (word === '1' || word === 'share') return new Map();
  return new Map([[word === 'day' ? 's' : word, 1]]);
}

const divisorOf = (unit: Unit): number => (unit.endsWith('/day') ? secondsPerDay : 1);

/** Converts a value to base units. Only rates per day change: they become rates per second. */
export const toBase = (value: number, unit: Unit): number => value / divisorOf(unit);

/** Converts a value in base units to `unit`. */
export const fromBase = (value: number, unit: Unit): number => value * divisorOf(unit);

/** Whether two quantities can be compared or added. */
export function isSameDimension(one: Dimension, other: Dimension): boolean {
  return combineDimensions(one, other, -1).size === 0;
}

/** The dimension of a product (`power` 1) or a quotient (`power` -1). */
export function combineDimensions(one: Dimension, other: Dimension, power: 1 | -1): Dimension {
  const powers = new Map(one);
  for (const [base, exponent] of other) powers.set(base, (powers.get(base) ?? 0) + power * exponent);
  return new Map([...powers].filter(([, exponent]) => exponent !== 0));
}

/** Chooses the unit for printing a value of this dimension: `preferred` if it matches, or else the likeliest match. */
export function unitOf(dimension: Dimension, preferred: Unit | undefined): Unit | undefined {
  if (preferred !== undefined && isSameDimension(dimension, dimensionOf(preferred))) return preferred;
  return unitsByLikelihood.find((unit) => isSameDimension(dimension, dimensionOf(unit)));
}

/** Describes a dimension for an error message: `a size, B`. If no unit has it, lists its base units: `B · row`. */
export function describeDimension(dimension: Dimension, preferred: Unit | undefined): string {
  const unit = unitOf(dimension, preferred);
  if (unit === '1') return 'a plain number';
  if (unit !== undefined) return `${EXPECTATIONS[unit].expected}, ${unit}`;
  return [...dimension].map(([base, power]) => (power === 1 ? base : `${base}^${power}`)).join(' · ');
}
