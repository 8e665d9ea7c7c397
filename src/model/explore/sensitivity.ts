import type { Unit } from '../../units/index.ts';
import { once } from '../evaluation/once.ts';
import { Variation } from '../evaluation/variation.ts';
import type { Profile } from '../inputs/profile.ts';
import { configure } from '../recommend/decision.ts';
import type { FigureRange } from '../results/uncertainty.ts';
import { SplitMix64, spreadOf } from './draws.ts';
import { type Draw, drawsOf, type Sampling, valueAt } from './ranges.ts';
import { setDraws } from './sample.ts';
import { chooseSheet, headlineSheetFor, selectedSheetFor } from './selected-sheet.ts';
import { withHeadlineRanges } from './uncertainty.ts';
import { designOf } from '../designs/index.ts';
import { readHeadline } from '../plan/headline.ts';
import { type HeadlineFigure, headlineIds, isHeadlineId } from '../results/headline.ts';
import { type Plan } from '../results/plan.ts';
import { chooseDesigns } from '../recommend/choice.ts';

/** How much of the variance of an output one input explains. */
export interface SobolIndices {
  /** The first-order index: the fraction of the variance that this input causes alone. */
  readonly first: number;
  /** The total effect, including interactions with other inputs. */
  readonly total: number;
}

/**
 * Estimates the Sobol indices of one input from three arrays of outputs of the same length: `a` and `b` for two
 * independent sets of samples, and `aWithB` for the first set with this input taken from the second.
 *
 * The first-order index is the covariance of `b` and `aWithB`, which share only this input, divided by their pooled
 * variance: Janon, Klein, Lagnoux, Nodet and Prieur, "Asymptotic normality and efficiency of two Sobol index
 * estimators" (ESAIM: Probability and Statistics 18, 2014, equation 6). The total effect is half the mean square of `a`
 * minus `aWithB`, divided by the variance: Jansen, "Analysis of variance designs for model output" (Computer Physics
 * Communications 117, 1999).
 *
 * Sampling error can put an index slightly below 0 or above 1, so both are clamped. Returns undefined if an output is
 * not finite or never changes.
 */
export function sobolIndices(a: Float64Array, b: Float64Array, aWithB: Float64Array): SobolIndices | undefined {
  const count = a.length;
  // Subtract the first output from all, so that the squares of large numbers do not lose small differences.
  const shift = a[0] ?? 0;
  let [sumA, sumB, sumMixed, squaresA, squaresB, squaresMixed, products, differences] = [0, 0, 0, 0, 0, 0, 0, 0];
  for (let index = 0; index < count; index++) {
    const [x, y, z] = [(a[index] ?? 0) - shift, (b[index] ?? 0) - shift, (aWithB[index] ?? 0) - shift];
    sumA += x;
    sumB += y;
    sumMixed += z;
    squaresA += x * x;
    squaresB += y * y;
    squaresMixed += z * z;
    products += y * z;
    differences += (x - z) * (x - z);
  }
  // An input that never changes the output gets exactly 0, despite sampling error.
  if (differences === 0 && squaresA > 0) return { first: 0, total: 0 };
  const mean = (sumB + sumMixed) / (2 * count);
  const variance = (squaresB + squaresMixed) / (2 * count) - mean * mean;
  const meanOfAll = (sumA + sumB) / (2 * count);
  const varianceOfAll = (squaresA + squaresB) / (2 * count) - meanOfAll * meanOfAll;
  if (!(variance > 0 && varianceOfAll > 0 && Number.isFinite(variance) && Number.isFinite(varianceOfAll)))
    return undefined;
  return {
    first: clampToUnit((products / count - mean * mean) / variance),
    total: clampToUnit(differences / (2 * count) / varianceOfAll),
  };
}

const clampToUnit = (fraction: number): number => Math.min(Math.max(fraction, 0), 1);

/** The influence of one input, or of a group of correlated inputs, on a metric. */
export interface Influence extends SobolIndices {
  /** The paths of the inputs. An input with a leading `-` varies inversely to its group. */
  readonly inputs: readonly string[];
  /**
   * The value of the metric with these inputs at the low end of their ranges (the high end for an inverse input), and
   * all other inputs at their likely values. `atHigh` is the opposite case.
   */
  readonly atLow: number;
  readonly atHigh: number;
}

/** Why no influences can be computed: the metric never changes, or it is not finite in some samples. */
export type NoSpread = 'constant' | 'unbounded';

export interface FigureSensitivity {
  readonly figure: string;
  readonly label: string;
  readonly unit: Unit;
  /** The percentiles of the metric; absent if it is the same in every sample, or does not apply. */
  readonly range?: FigureRange;
  /** Sorted by the variance that they explain, the largest first. If it is empty, `because` gives the reason. */
  readonly influences: readonly Influence[];
  readonly because?: NoSpread;
}

export interface Sensitivity {
  readonly profile: Profile;
  readonly samples: number;
  readonly seed: number;
  readonly figures: readonly FigureSensitivity[];
  /** The plan at the likely values, with its sampled ranges. Present if `figures` are the metrics of its summary. */
  readonly plan?: Plan;
}

/** A value to analyze: the sum of `metrics`, reported under the id `figure`. */
interface Output extends Pick<HeadlineFigure, 'label' | 'unit' | 'metrics'> {
  readonly figure: string;
}

/**
 * Ranks the range inputs of a profile by how much of each metric's variance they explain (their Sobol indices). With n
 * independent range inputs it takes samples × (n + 2) evaluations, by the scheme of Saltelli, "Making best use of model
 * evaluations to compute sensitivity indices" (Computer Physics Communications 145, 2002).
 * @param figureIds the ids of metrics that this profile has; any other id throws
 */
export function sensitivityOf(statedProfile: Profile, figureIds: readonly string[], sampling: Sampling): Sensitivity {
  const { context } = configure(statedProfile);
  const { profile } = context;
  // As in `analyzeHeadline`, a summary metric such as `size` must describe the same design in all samples.
  const fixedDesign = figureIds.some(isHeadlineId) ? chooseDesigns(context).selected : undefined;
  const sheetOf: SheetOf = fixedDesign
    ? (each) => headlineSheetFor(each, fixedDesign)
    : chooseSheet(profile, figureIds);
  const outputs = figureIds.map((figure): Output => {
    const declaration = sheetOf(profile).figures.find(({ id }) => id === figure);
    if (declaration === undefined) throw new Error(`${figure} is not a figure of this profile`);
    return { figure, label: declaration.label, unit: declaration.unit, metrics: [figure] };
  });
  return analyze(profile, outputs, sheetOf, sampling);
}

/**
 * Like `sensitivityOf`, for the metrics of the summary. All samples use the plan's design, because the user builds one
 * design before the true values of the inputs are known.
 */
export function analyzeHeadline(plan: Plan, sampling: Sampling): Sensitivity {
  const headline = readHeadline(plan);
  const outputs = headlineIds.flatMap((figure) => (headline[figure] ? { figure, ...headline[figure] } : []));
  const sheetOf: SheetOf = (profile) => selectedSheetFor(profile, designOf(plan.selected));
  // JSON does not print the sampled plan.
  const sample = once(() => withHeadlineRanges(plan, sampling));
  return {
    ...analyze(plan.profile, outputs, sheetOf, sampling),
    get plan() {
      return sample();
    },
  };
}

/** Returns the compiled formulas (the "sheet") to evaluate for a profile. */
type SheetOf = ReturnType<typeof chooseSheet>;

function analyze(
  profile: Profile,
  outputs: readonly Output[],
  sheetOf: SheetOf,
  { samples, seed }: Sampling,
): Sensitivity {
  const draws = drawsOf(profile);
  const runner = new Runner(profile, draws, outputs, sheetOf, samples);
  const generator = new SplitMix64(seed);
  // Two matrices of uniform random numbers, with a row per sample and a column per draw (an independent range input).
  const a = Float64Array.from({ length: samples * draws.length }, () => generator.next());
  const b = Float64Array.from({ length: samples * draws.length }, () => generator.next());
  const atA = runner.run(a);
  const atB = runner.run(b);
  const mixed = draws.map((_, column) =>
    draws.length === 1 ? atB : runner.run(withColumn(a, b, column, draws.length)),
  );
  const ends = draws.map((draw) => runner.evaluateEnds(draw));
  const figures = outputs.map(({ figure, label, unit }, index): FigureSensitivity => {
    const [outputA, outputB] = [atA[index] ?? noSamples, atB[index] ?? noSamples];
    const influences = draws.flatMap((draw, at): readonly Influence[] => {
      const indices = sobolIndices(outputA, outputB, mixed[at]?.[index] ?? noSamples);
      const [atLow, atHigh] = ends[at]?.[index] ?? [Number.NaN, Number.NaN];
      const inputs = draw.map(({ path, isReversed }) => `${isReversed ? '-' : ''}${path}`);
      return indices === undefined ? [] : [{ inputs, ...indices, atLow, atHigh }];
    });
    const range = spreadOf(outputA.slice());
    const reason = influences.length > 0 ? undefined : range === undefined ? 'constant' : 'unbounded';
    return {
      figure,
      label,
      unit,
      ...(range && { range }),
      influences: influences.toSorted((one, other) => other.first - one.first || other.total - one.total),
      ...(reason && { because: reason }),
    };
  });
  return { profile, samples, seed, figures };
}

const noSamples = new Float64Array();

/** A copy of the row-major matrix `a` with one column taken from `b`. */
function withColumn(a: Float64Array, b: Float64Array, column: number, width: number): Float64Array {
  const mixed = a.slice();
  for (let index = column; index < mixed.length; index += width) mixed[index] = b[index] ?? 0;
  return mixed;
}

/**
 * Evaluates the outputs for sampled inputs. A `Variation` re-evaluates a profile after its inputs are changed in place.
 */
class Runner {
  readonly #variation: Variation;
  readonly #evaluate: () => void;
  readonly #atLikelyValues: Variation;
  readonly #draws: readonly Draw[];
  readonly #outputs: readonly Output[];
  readonly #samples: number;

  constructor(profile: Profile, draws: readonly Draw[], outputs: readonly Output[], sheetOf: SheetOf, samples: number) {
    const paths = draws.flat().map(({ path }) => path);
    this.#variation = new Variation(profile, paths, sheetOf);
    this.#atLikelyValues = new Variation(profile, paths, sheetOf);
    this.#draws = draws;
    this.#samples = samples;
    this.#outputs = outputs;
    this.#evaluate = this.#variation.evaluatorOf(outputs.flatMap(({ metrics }) => metrics));
  }

  /**
   * Returns the value of each output in every sample. `uniforms` has one random number per draw, sample after sample.
   */
  run(uniforms: Float64Array): readonly Float64Array[] {
    const outputs = this.#outputs.map(() => new Float64Array(this.#samples));
    const width = this.#draws.length;
    for (let sample = 0; sample < this.#samples; sample++) {
      setDraws(this.#variation, this.#draws, uniforms.subarray(sample * width, (sample + 1) * width));
      this.#evaluate();
      for (const [index, output] of outputs.entries()) output[sample] = this.#readOutput(this.#variation, index);
    }
    return outputs;
  }

  /** Evaluates each output with one draw at both ends of its range, and all other inputs at their likely values. */
  evaluateEnds(draw: Draw): readonly (readonly [low: number, high: number])[] {
    const first = this.#draws.slice(0, this.#draws.indexOf(draw)).flat().length;
    const likely = draw.map((_, index) => this.#atLikelyValues.input(first + index));
    const [low, high] = [0, 1].map((u) => {
      for (const [index, input] of draw.entries()) this.#atLikelyValues.set(first + index, valueAt(input, u));
      this.#atLikelyValues.evaluate();
      return this.#outputs.map((_, index) => this.#readOutput(this.#atLikelyValues, index));
    });
    for (const [index, value] of likely.entries()) this.#atLikelyValues.set(first + index, value);
    return this.#outputs.map((_, index) => [low?.[index] ?? Number.NaN, high?.[index] ?? Number.NaN]);
  }

  #readOutput(variation: Variation, index: number): number {
    return this.#outputs[index]?.metrics.reduce((sum, id) => sum + variation.read(id), 0) ?? Number.NaN;
  }
}
