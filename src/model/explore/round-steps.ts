import { isSlowRate, SECONDS } from '../../units/index.ts';
import { type SweepAxis } from './sweep.ts';

const { minute, hour, day } = SECONDS;

const usualDurations = [
  [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 10, 30],
  [1, 2, 5, 10, 30].map((count) => count * minute),
  [1, 2, 6, 12].map((count) => count * hour),
  [1, 2, 3, 5, 7, 14, 30, 60, 90, 180, 365, 730, 1825].map((count) => count * day),
].flat();

/** Removes floating-point error: 0.30000000000000004 becomes 0.3. */
const tidy = (value: number): number => Number(value.toPrecision(12));

/** The unit in which the bounds were probably written, such as per day, as a multiple of the base unit. */
function findFactor({ unit }: SweepAxis, value: number): number {
  if (unit === 's') return [day, hour, minute].find((each) => each <= value) ?? 1;
  const isRound = (factor: number): boolean => tidy(value / factor) === Number((value / factor).toPrecision(4));
  return (unit.endsWith('/s') ? [1, 1 / day] : []).find(isRound) ?? 1;
}

/** Rounds the inner values of a sweep axis to the fewest significant digits that keep them distinct. */
export function roundSteps(axis: SweepAxis): readonly number[] {
  const { values, unit } = axis;
  const round = (digits: number): readonly number[] =>
    values.map((value, at) => {
      const factor = findFactor(axis, unit === 's' ? value : (values.at(-1) ?? value));
      return at === 0 || at === values.length - 1 ? value : Number((value / factor).toPrecision(digits)) * factor;
    });
  return (
    (axis.scale === 'log' ? [1, 2, 3, 4] : [2, 3, 4])
      .map(round)
      .find((steps) => steps.every((step, at) => step > (steps[at - 1] ?? -Infinity))) ?? values
  );
}

/**
 * The bounds of an axis and at most `most` round values between them, such as 10, 20, 50, 100. `isWhole` says that the
 * input accepts only integers.
 */
export function chooseRoundSteps(axis: SweepAxis, most: number, isWhole: boolean): readonly number[] {
  const [low = 0, high = 0] = [axis.values[0], axis.values.at(-1)];
  const [factor, isLog] = [findFactor(axis, high), axis.scale === 'log'];
  const first = Math.floor(Math.log10((isLog ? low : (high - low) / (most + 1)) / factor));
  const powers = Array.from(
    { length: Math.ceil(Math.log10(high / factor)) - first + 1 },
    (_, at) => 10 ** (first + at),
  );
  // A slow rate is printed per day, so use a nearby value that is round per day: 10/day for 0.0001/s (8.64/day).
  const scale = (value: number): number =>
    isLog && factor === 1 && axis.unit.endsWith('/s') && isSlowRate(value) ? tidy(value * 1e5) / day : value * factor;
  const listRound = (digits: readonly number[]): readonly number[] =>
    axis.unit === 's' ? usualDurations : powers.flatMap((power) => digits.map((digit) => scale(tidy(digit * power))));
  const isInside = (value: number): boolean =>
    tidy(value) > tidy(low) && tidy(value) < tidy(high) && (!isWhole || Number.isInteger(value));
  const step =
    listRound([1, 2, 5]).find((each) => each >= Math.max((high - low) / (most + 1), Number(isWhole))) ?? high;
  const [fine = [], coarse = fine] = (
    isLog
      ? [listRound([1, 2, 5]), listRound([1])]
      : [
          Array.from(
            { length: most + 1 },
            (_, at) => tidy(((Math.floor(low / step) + at + 1) * step) / factor) * factor,
          ),
        ]
  ).map((values) => values.filter(isInside));
  const inner =
    fine.length <= most || !isLog ? fine : coarse.filter((_, at) => (at + 1) % Math.ceil(coarse.length / most) === 0);
  return [low, ...inner, high];
}
