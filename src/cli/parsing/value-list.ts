import { isBareNumber } from '../../units/index.ts';

/**
 * The separator in a list of numbers without units. `1,10,100` is three values, so a comma counts as a thousands
 * separator only before three digits that start with 0: `500,1,000` is 500 and 1,000.
 */
const betweenNumbers = /,(?!0\d\d)/;

/**
 * The separator in a list with units: any comma, except a thousands separator (a digit before, exactly three after).
 */
const betweenQuantities = /(?<!\d),|,(?!\d{3}(?!\d))/;

/** Splits a comma-separated list, such as `1d,3d` or `1,000/s,2,000/s`. Decimal commas are not supported. */
export const splitValues = (text: string): readonly string[] =>
  text.split(isBareNumber(text) ? betweenNumbers : betweenQuantities).map((value) => value.trim());
