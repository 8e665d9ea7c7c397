import quickselect from 'quickselect';
import type { FigureRange } from '../results/uncertainty.ts';

// The package only indexes its argument, but its types omit typed arrays.
declare module 'quickselect' {
  export default function select(values: Float64Array, rank: number, left: number, right: number): void;
}

/**
 * SplitMix64, the generator of Steele, Lea and Flood, "Fast splittable pseudorandom number generators" (OOPSLA 2014),
 * as Vigna published it in splitmix64.c.
 */
export class SplitMix64 {
  // Generating a number is three times as fast through these buffers as with Number(bigint).
  readonly #state = new DataView(new ArrayBuffer(8));
  readonly #output = new DataView(new ArrayBuffer(8));

  /** @param seed a whole number from 0 to 2^53 - 1 */
  constructor(seed: number) {
    this.#state.setBigUint64(0, BigInt(seed));
  }

  /** The next number in [0, 1): the upper 53 of 64 bits. */
  next(): number {
    this.#output.setBigUint64(0, this.nextBits());
    return (this.#output.getUint32(0) * 2 ** 21 + (this.#output.getUint32(4) >>> 11)) / 2 ** 53;
  }

  /** The next 64 bits, unsigned. */
  nextBits(): bigint {
    let bits = BigInt.asUintN(64, this.#state.getBigUint64(0) + 0x9e3779b97f4a7c15n);
    this.#state.setBigUint64(0, bits);
    bits = BigInt.asUintN(64, (bits ^ (bits >> 30n)) * 0xbf58476d1ce4e5b9n);
    bits = BigInt.asUintN(64, (bits ^ (bits >> 27n)) * 0x94d049bb133111ebn);
    return BigInt.asUintN(64, bits ^ (bits >> 31n));
  }
}

/** Nearest-rank percentiles. `fractions` must be ascending and above 0. Ignores NaN, and reorders `values`. */
export function percentiles(values: Float64Array, fractions: readonly number[]): readonly number[] | undefined {
  const count = compactNumbers(values);
  if (count === 0) return undefined;
  let left = 0;
  return fractions.map((fraction) => {
    const rank = Math.max(Math.ceil(fraction * count) - 1, 0);
    quickselect(values, rank, left, count - 1);
    left = rank;
    return values[rank] ?? Number.NaN;
  });
}

/** Moves the values that are not NaN to the front of the array, and returns their count. */
function compactNumbers(values: Float64Array): number {
  let count = 0;
  for (let index = 0; index < values.length; index++) {
    const value = values[index] ?? Number.NaN;
    if (value === value) values[count++] = value;
  }
  return count;
}

const reportedPercentiles = [0.05, 0.5, 0.95] as const;

/** The 5th, 50th and 95th percentiles. Undefined if all samples are equal or NaN. Reorders `samples`. */
export function spreadOf(samples: Float64Array): FigureRange | undefined {
  if (!varies(samples)) return undefined;
  const [low, likely, high] = percentiles(samples, reportedPercentiles) ?? [];
  return low === undefined || likely === undefined || high === undefined ? undefined : { low, likely, high };
}

function varies(samples: Float64Array): boolean {
  const first = samples[0] ?? Number.NaN;
  for (let index = 1; index < samples.length; index++) if (!Object.is(samples[index], first)) return true;
  return false;
}
