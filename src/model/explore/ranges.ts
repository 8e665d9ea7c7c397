import type { QuantityRange } from '../../units/index.ts';
import { inputAt } from '../inputs/index.ts';
import { applies, hasOneWindow, type Profile } from '../inputs/profile.ts';

/** Options for Monte Carlo sampling of the inputs that are given as ranges. */
export interface Sampling {
  /** An integer of at least 2. */
  readonly samples: number;
  /** An integer from 0 to 2^53 - 1. The same seed gives the same output on every machine. */
  readonly seed: number;
}

export const defaultSampling: Sampling = { samples: 10_000, seed: 1 };

/**
 * The inverse distribution function of a range: the value below which a fraction `u` of the samples lies.
 *
 * A range with only two ends a and b is uniform. A range with a likely value c is triangular, with F(x) = (x − a)² /
 * ((b − a)(c − a)) up to c and 1 − (b − x)² / ((b − a)(b − c)) above it (Kotz and van Dorp, "Beyond Beta", World
 * Scientific 2004, chapter 1).
 *
 * Only basic arithmetic and square roots are used. IEEE 754 defines their results exactly, so every machine gets the
 * same value.
 */
export function quantileOf({ low, likely, high }: QuantityRange, u: number): number {
  if (u <= 0) return low;
  if (u >= 1) return high;
  const value = likely === undefined ? low + u * (high - low) : computeTriangularQuantile(low, likely, high, u);
  // Floating-point error can put the value just outside the range.
  return Math.min(Math.max(value, low), high);
}

/** Like `quantileOf`, for integers. A uniform range makes each integer equally likely; a triangular one is rounded. */
export function wholeQuantileOf(range: QuantityRange, u: number): number {
  const { low, likely, high } = range;
  if (likely === undefined) return Math.min(low + Math.floor(u * (high - low + 1)), high);
  return Math.round(quantileOf(range, u));
}

function computeTriangularQuantile(low: number, likely: number, high: number, u: number): number {
  const width = high - low;
  const below = likely - low;
  return u * width < below ? low + Math.sqrt(u * width * below) : high - Math.sqrt((1 - u) * width * (high - likely));
}

/** An input that is given as a range, and that applies to its profile. */
export interface RangedInput {
  readonly path: string;
  readonly range: QuantityRange;
  /** The input falls when the other inputs of its `Draw` rise. */
  readonly isReversed: boolean;
  readonly isWhole: boolean;
}

/** The inputs that share one random number per sample: a single input, or a correlated group from the input `ties`. */
export type Draw = readonly RangedInput[];

/** The value of an input for a uniform random number `u` from 0 to 1. */
export function valueAt({ range, isReversed, isWhole }: RangedInput, u: number): number {
  const fraction = isReversed ? 1 - u : u;
  return isWhole ? wholeQuantileOf(range, fraction) : quantileOf(range, fraction);
}

/** Groups the range inputs of a profile by the random number that they share. */
export function drawsOf(profile: Profile): readonly Draw[] {
  const draws = new Map<string, RangedInput[]>();
  const ties = tiesOf(profile);
  for (const { path, range } of profile.inputs.values()) {
    if (range === undefined || !applies(profile, path)) continue;
    // If one stated range sets both the inbox window and the dedup table's window, the two vary together.
    const statedPath =
      path === 'inbox.shortWindow.length' && hasOneWindow(profile) && !ties.has(path) ? 'inbox.window' : path;
    const tie = ties.get(statedPath);
    const name = tie?.name ?? statedPath;
    const draw = draws.get(name) ?? [];
    const declaration = inputAt(path);
    const isWhole = declaration?.kind === 'quantity' && declaration.whole === true;
    draws.set(name, [...draw, { path, range, isReversed: tie?.isReversed ?? false, isWhole }]);
  }
  return [...draws.values()];
}

/** An input's membership in a group of correlated inputs. `name` identifies the group. */
interface Tie {
  readonly name: string;
  readonly isReversed: boolean;
}

function tiesOf(profile: Profile): ReadonlyMap<string, Tie> {
  const value = profile.inputs.get('ties')?.value;
  const ties = new Map<string, Tie>();
  if (typeof value !== 'object') return ties;
  for (const [index, paths] of value.entries()) {
    if (typeof paths !== 'object' || !Array.isArray(paths)) continue;
    for (const path of paths.filter((item) => typeof item === 'string')) {
      ties.set(path.replace(/^-/, ''), { name: `tie ${index + 1}`, isReversed: path.startsWith('-') });
    }
  }
  return ties;
}
