/** Among plain numbers, `1,10,100` is a list, so only a group with a leading zero shows thousands: `500,1,000`. */
const betweenNumbers = /,(?!0\d\d)/;

/** Elsewhere, as in any quantity, a comma between a digit and exactly three more separates thousands. */
const betweenQuantities = /(?<!\d),|,(?!\d{3}(?!\d))/;

export const isBareNumber = (text: string): boolean => /^[\d.,]+(?:e[-+]?\d+)?$/i.test(text);

/** The values of a list with commas, such as `1d,3d` or `1,000/s,2,000/s`. A list has no decimal commas. */
export const splitValues = (text: string): readonly string[] =>
  text.split(isBareNumber(text) ? betweenNumbers : betweenQuantities).map((value) => value.trim());
