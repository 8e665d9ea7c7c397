import type { QuantityRange } from '../../units/index.ts';
import { inputAt } from '../inputs/index.ts';
import { applies, hasOneWindow, type Profile } from '../inputs/profile.ts';

export interface Sampling {
  /** An integer of at least 2. */
  readonly samples: number;
  /** An integer from 0 to 2^53 - 1. The same seed gives the same output on every machine. */
  readonly seed: number;
}

export const usualSampling: Sampling = { samples: 10_000, seed: 1 };

/**
 * The value below which a share `u` of a range lies (its inverse distribution function). A range of two ends is uniform;
 * one with a likely value is triangular with its peak there: F(x) = (x − a)² / ((b − a)(c − a)) up to the peak c and
 * 1 − (b − x)² / ((b − a)(b − c)) above it, solved for x (Kotz and van Dorp, "Beyond Beta", World Scientific 2004,
 * chapter 1). Sums, products, quotients and square roots alone: IEEE 754 fixes every bit of them, on every machine.
 */
export function quantileOf({ low, likely, high }: QuantityRange, u: number): number {
  if (u <= 0) return low;
  if (u >= 1) return high;
  const value = likely === undefined ? low + u * (high - low) : triangular(low, likely, high, u);
  // The last rounding may step over an end by a bit.
  return Math.min(Math.max(value, low), high);
}

/** The same for a range of whole numbers: each is as likely as the others, or the triangle's value rounded. */
export function wholeQuantileOf(range: QuantityRange, u: number): number {
  const { low, likely, high } = range;
  if (likely === undefined) return Math.min(low + Math.floor(u * (high - low + 1)), high);
  return Math.round(quantileOf(range, u));
}

function triangular(low: number, likely: number, high: number, u: number): number {
  const width = high - low;
  const below = likely - low;
  return u * width < below ? low + Math.sqrt(u * width * below) : high - Math.sqrt((1 - u) * width * (high - likely));
}

/** A range input that applies to its profile. */
export interface RangedInput {
  readonly path: string;
  readonly range: QuantityRange;
  /** It falls where the others that share its draw rise. */
  readonly isReversed: boolean;
  readonly isWhole: boolean;
}

/** Inputs that one random draw moves: one input, or several that the profile ties together. */
export type Draw = readonly RangedInput[];

export function valueAt({ range, isReversed, isWhole }: RangedInput, u: number): number {
  const share = isReversed ? 1 - u : u;
  return isWhole ? wholeQuantileOf(range, share) : quantileOf(range, share);
}

export function drawsOf(profile: Profile): readonly Draw[] {
  const draws = new Map<string, RangedInput[]>();
  const ties = tiesOf(profile);
  for (const { path, range } of profile.inputs.values()) {
    if (range === undefined || !applies(profile, path)) continue;
    const stated =
      path === 'inbox.shortWindow.length' && hasOneWindow(profile) && !ties.has(path) ? 'inbox.window' : path;
    const tie = ties.get(stated);
    const name = tie?.name ?? stated;
    const draw = draws.get(name) ?? [];
    const declaration = inputAt(path);
    const isWhole = declaration?.kind === 'quantity' && declaration.whole === true;
    draws.set(name, [...draw, { path, range, isReversed: tie?.isReversed ?? false, isWhole }]);
  }
  return [...draws.values()];
}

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
