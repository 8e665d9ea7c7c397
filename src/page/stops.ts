import { parseQuantity, printExact, type Unit } from '../units/index.ts';

/** A position of a slider: its value in the base unit, and the text that it puts in the field. */
export interface Stop {
  readonly value: number;
  readonly text: string;
}

/** Values from 10^from to 10^to, spaced about evenly on a logarithmic scale. */
export function listLogSteps(from: number, to: number): number[] {
  const stops = Array.from({ length: to - from }, (_, index) => from + index).flatMap((exponent) =>
    [1, 1.5, 2, 3, 4, 5, 7].map((mantissa) => Number(`${mantissa}e${exponent}`)),
  );
  return [...stops, Number(`1e${to}`)];
}

/**
 * The stops of a slider in ascending order, including the current text of its field. If that text is a message rate per
 * minute or a longer period, such as `2M/day`, stops in the same period replace `values`.
 */
export function listStops(values: readonly number[], unit: Unit, currentText: string): readonly Stop[] {
  const period = unit === 'msg/s' ? /(?:\/|\bper )\s*([a-z]+)$/i.exec(currentText)?.[1] : undefined;
  const onePerPeriod = parseQuantity(`1/${period ?? 's'}`, 'msg/s');
  const texts =
    onePerPeriod.ok && onePerPeriod.value < 1
      ? listLogSteps(1, 9).map((count) => `${count < 1e6 ? count.toLocaleString('en') : `${count / 1e6}M`}/${period}`)
      : values.map((value) => printExact(value, unit));
  const stops = [...texts, currentText].flatMap((text) => {
    const parsed = parseQuantity(text, unit);
    return parsed.ok ? [[parsed.value, { value: parsed.value, text }] as const] : [];
  });
  return [...new Map(stops).values()].toSorted((a, b) => a.value - b.value);
}

/** Added to a value to keep the logarithm of zero finite. It is smaller than every non-zero stop. */
const epsilon = 1e-9;

/** The index of the stop that is nearest to a value on a logarithmic scale. */
export function findNearestStop(stops: readonly Stop[], value: number): number {
  const distances = stops.map((stop) => Math.abs(Math.log(stop.value + epsilon) - Math.log(value + epsilon)));
  return distances.indexOf(Math.min(...distances));
}
