import * as mathjs from 'mathjs';
import type { Unit as Amount, MathNode } from 'mathjs';
import { constants } from '../../src/model/formula/constants.ts';
import { pathOf } from '../../scripts/generate/translate.ts';
import type { Unit } from '../../src/units/index.ts';
import { evaluated, type Inputs, unitOfInput, statedSheet } from './random-inputs.ts';

/** An amount of a unit, or a plain number where the unit is a share or nothing. */
type Quantity = number | Amount;

/** The names of a formula with their quantities. */
export type Scope = Map<string, Quantity>;

const math = mathjs.create(mathjs.all ?? {});
for (const name of ['msg', 'row', 'partition', 'page', 'USD']) math.createUnit(name);

const isPlain = (unit: Unit): boolean => unit === 'share' || unit === '1';

/** The unit as mathjs writes it when nothing stands above the line. */
const written = (unit: Unit): string => (unit === '1/day' ? 'day^-1' : unit);

export const quantity = (value: number, unit: Unit): Quantity =>
  isPlain(unit) ? value : math.unit(value, written(unit));

const isAmount = (value: unknown): value is Amount => math.isUnit(value);

/** The number in whatever unit the quantity is in; enough to see its sign and whether it is one. */
const numberOf = (value: Quantity): number => (isAmount(value) ? value.toNumber(value.formatUnits()) : value);

const isAbsent = (value: Quantity): boolean => Number.isNaN(numberOf(value));

/** Exactly: mathjs takes what is nearly nothing for nothing. */
const isLess = (one: Quantity, other: Quantity): boolean =>
  isAmount(one) && isAmount(other)
    ? one.toNumber(other.formatUnits()) < numberOf(other)
    : numberOf(one) < numberOf(other);

/** Applied from left to right, as in the sheet; quantities of different units cannot stand beside each other. */
function ofMany(choose: (one: Quantity, other: Quantity) => Quantity): (...values: readonly Quantity[]) => Quantity {
  return (...values) =>
    values.reduce((sofar, value) => {
      const alike = isAmount(sofar) && isAmount(value) ? sofar.equalBase(value) : !isAmount(sofar) && !isAmount(value);
      if (!alike) throw new TypeError(`${sofar.toString()} and ${value.toString()} have different units`);
      if (isAbsent(sofar)) return value;
      return isAbsent(value) ? sofar : choose(sofar, value);
    });
}

/** Only a number without a unit has whole parts or a logarithm: 1.5 h rounded is 2 h or 5400 s, as one likes. */
function plainOnly(round: (value: number) => number): (value: Quantity) => number {
  return (value) => {
    if (isAmount(value)) throw new TypeError(`${value.toString()} is not a plain number`);
    return round(value);
  };
}

/** The last argument times a factor for each of the others. A comparison is a boolean in mathjs. */
function ofConditions(toFactor: (condition: Quantity) => number): (...values: readonly Quantity[]) => unknown {
  return (...values) => {
    const factor = values.slice(0, -1).reduce((product: number, each) => product * toFactor(each), 1);
    const value = values.at(-1) ?? Number.NaN;
    return isAmount(value) ? math.multiply(value, factor) : value * factor;
  };
}

/** A whole number but for rounding is that number. */
const rounded =
  (round: (value: number) => number) =>
  (value: number): number =>
    Math.abs(value - Math.round(value)) <= 1e-9 * Math.abs(value) ? Math.round(value) : round(value);

/** `vocabulary.ts` once more, for quantities. */
const functions = {
  total: ofMany((one, other) =>
    isAmount(one) && isAmount(other) ? math.add(one, other) : numberOf(one) + numberOf(other),
  ),
  longest: ofMany((one, other) => (isLess(one, other) ? other : one)),
  shortest: ofMany((one, other) => (isLess(other, one) ? other : one)),
  atMost: (value: Quantity, limit: Quantity): Quantity => {
    const least = ofMany((one, other) => (isLess(other, one) ? other : one))(value, limit);
    return isAbsent(value) ? value : least;
  },
  either: ofMany((one) => one),
  positive: (value: Quantity): Quantity => {
    if (!(numberOf(value) < 0)) return value;
    return isAmount(value) ? math.unit(0, value.formatUnits()) : 0;
  },
  finite: (value: Quantity): Quantity => {
    if (numberOf(value) !== Infinity) return value;
    return isAmount(value) ? math.unit(Number.NaN, value.formatUnits()) : Number.NaN;
  },
  ifGiven: ofConditions((needed) => (isAbsent(needed) ? Number.NaN : 1)),
  when: ofConditions(plainOnly(Number)),
  unless: ofConditions(plainOnly((flag) => 1 - flag)),
  capped: plainOnly((value) => Math.min(1, value)),
  floor: plainOnly(rounded(Math.floor)),
  ceil: plainOnly(rounded(Math.ceil)),
  exp: plainOnly(Math.exp),
  log: plainOnly(Math.log),
  log2: plainOnly(Math.log2),
};
math.import(functions, { override: true });

/** The inputs, the constants, and the figures of the sheet at these inputs, each in its declared unit. */
export function scopeAt(inputs: Inputs): Scope {
  const { inputs: names, figures } = statedSheet;
  const values = evaluated(inputs);
  return new Map([
    ...Object.entries(constants).map(([name, { value, unit }]) => [name, quantity(value, unit)] as const),
    ...names.map((name) => [name, quantity(inputs[name] ?? Number.NaN, unitOfInput(name))] as const),
    ...figures.map(({ id, unit }) => [id, quantity(values[id] ?? Number.NaN, unit)] as const),
  ]);
}

/**
 * Compiles an expression to one on quantities; the number comes out in the declared unit.
 * @returns a function that throws when units do not match inside the expression, or when the result has another unit
 */
export function withUnits(expression: string, unit: Unit): (scope: Scope) => number {
  const tree = math.parse(expression);
  if (math.isConstantNode(tree) && tree.value === 0) return () => 0; // nothing is nothing in any unit
  const toSymbols = (node: MathNode): MathNode => {
    const path = pathOf(node);
    // No value is no value in the unit of the formula.
    if (path === 'absent' && !isPlain(unit)) return math.parse(`absent * (1 ${written(unit)})`);
    return path === undefined ? node : new math.SymbolNode(path);
  };
  const code = tree.transform(toSymbols).compile();
  return (scope) => {
    const result: unknown = code.evaluate(scope);
    if (isAmount(result) && !isPlain(unit)) return result.toNumber(written(unit));
    if ((typeof result === 'number' || typeof result === 'boolean') && isPlain(unit)) return Number(result);
    throw new TypeError(`${expression} is ${String(result)}, not an amount in ${unit}`);
  };
}
