import { SECONDS, type Unit } from './unit.ts';

const dailyUnits: Readonly<Partial<Record<Unit, Unit>>> = { 'row/s': 'row/day', 'msg/s': 'msg/day' };

interface Rate {
  readonly value: number;
  readonly unit: Unit;
}

/** Below this many per second, a rate is easier to read per day. */
export const isSlowRate = (perSecond: number): boolean => perSecond > 0 && perSecond < 0.1;

/** A rate per second as a rate per day. Any other quantity stays as it is. */
export function toDaily<Quantity extends Rate>(quantity: Quantity): Quantity {
  const unit = dailyUnits[quantity.unit];
  return unit === undefined ? quantity : { ...quantity, value: quantity.value * SECONDS.day, unit };
}

/** Gives slow rates per day. Rates that are read together keep one unit, unless that would make one of them huge. */
export function rescaleSlowRates<Quantity extends Rate>(quantities: readonly Quantity[]): readonly Quantity[] {
  const rates = quantities.filter(({ unit }) => unit in dailyUnits).map(({ value }) => value);
  const areSlow = rates.some(isSlowRate) && rates.every((rate) => rate < 1);
  return quantities.map((quantity) => (areSlow || isSlowRate(quantity.value) ? toDaily(quantity) : quantity));
}
