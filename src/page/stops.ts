import { parseQuantity, printExact, type Unit } from '../units/index.ts';

/** A position of a slider: its value in the base unit, and the text that it puts in the field. */
export interface Stop {
  readonly value: number;
  readonly text: string;
}

/** From one power of ten up to another, in steps that look even on a logarithmic scale. */
export function decades(from: number, to: number): number[] {
  const stops = Array.from({ length: to - from }, (_, index) => from + index).flatMap((exponent) =>
    [1, 1.5, 2, 3, 4, 5, 7].map((first) => Number(`${first}e${exponent}`)),
  );
  return [...stops, Number(`1e${to}`)];
}

/** The stops of a slider in order, with the text of its field among them. A rate keeps the period of that text. */
export function listStops(values: readonly number[], unit: Unit, shown: string): readonly Stop[] {
  const period = unit === 'msg/s' ? /(?:\/|\bper )\s*([a-z]+)$/i.exec(shown)?.[1] : undefined;
  const one = parseQuantity(`1/${period ?? 's'}`, 'msg/s');
  const texts =
    one.ok && one.value < 1
      ? decades(1, 9).map((count) => `${count < 1e6 ? count.toLocaleString('en') : `${count / 1e6}M`}/${period}`)
      : values.map((value) => printExact(value, unit));
  const stops = [...texts, shown].flatMap((text) => {
    const parsed = parseQuantity(text, unit);
    return parsed.ok ? [[parsed.value, { value: parsed.value, text }] as const] : [];
  });
  return [...new Map(stops).values()].toSorted((a, b) => a.value - b.value);
}

/** Keeps the logarithm of zero finite; below every stop but zero. */
const tiny = 1e-9;

/** The index of the stop that is nearest to a value on a logarithmic scale. */
export function findNearestStop(stops: readonly Stop[], value: number): number {
  const distances = stops.map((stop) => Math.abs(Math.log(stop.value + tiny) - Math.log(value + tiny)));
  return distances.indexOf(Math.min(...distances));
}
