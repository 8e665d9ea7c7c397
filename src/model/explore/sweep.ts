import type { Unit } from '../../units/index.ts';
import { listUsualMetrics } from '../cost/headline.ts';
import type { Profile } from '../inputs/profile.ts';
import { reopen } from '../recommend/configuration.ts';
import { prepareScenarios, type ScenarioDesign, type ScenarioFinding, Scenario } from './scenario.ts';
import { chooseSheet } from './selected-sheet.ts';

/** How the steps of a sweep are spaced: by equal differences or by equal factors. */
export type SweepScale = (typeof sweepScales)[number];

export const sweepScales = ['log', 'linear'] as const;

/** From this ratio between the ends, steps are logarithmic. */
const farApart = 10;

export const usualScale = (low: number, high: number): SweepScale =>
  low > 0 && high / low >= farApart ? 'log' : 'linear';

/** At least two values, including both ends. A whole-number input gets each value once, so there may be fewer. */
export function sweepSteps(
  low: number,
  high: number,
  count: number,
  scale: SweepScale,
  isWhole = false,
): readonly number[] {
  const inner = Array.from({ length: count - 2 }, (_, index) => {
    const part = (index + 1) / (count - 1);
    return scale === 'log' ? low * (high / low) ** part : low + (high - low) * part;
  });
  return [...new Set([low, ...(isWhole ? inner.map(Math.round) : inner), high])];
}

export interface SweepAxis {
  readonly path: string;
  /** Inputs that take the same value. */
  readonly linked?: readonly string[];
  readonly label: string;
  readonly unit: Unit;
  /** `list` if the user listed the values. */
  readonly scale: SweepScale | 'list';
  readonly values: readonly number[];
}

export const listVaried = ({ path, linked = [] }: SweepAxis): readonly string[] => [path, ...linked];

export interface SweepFigure {
  readonly id: string;
  readonly label: string;
  readonly unit: Unit;
}

export interface SweepVerdict {
  readonly answer: ScenarioDesign;
  /** Failures and warnings, in the order of the rules. */
  readonly findings: readonly ScenarioFinding[];
}

export type SweepChange =
  | { readonly kind: 'recommendation'; readonly from: ScenarioDesign; readonly to: ScenarioDesign }
  | { readonly kind: 'finding'; readonly finding: ScenarioFinding; readonly appears: boolean };

export interface SweepCell {
  /** The value of each input that varies. */
  readonly at: readonly number[];
  /** NaN if a metric does not apply, Infinity if it is unbounded. */
  readonly numbers: readonly number[];
  /** An index into `verdicts`. */
  readonly verdict: number;
  /** Compared with the previous value of the first input. */
  readonly changes: readonly SweepChange[];
}

export interface Sweep {
  readonly profile: Profile;
  readonly axes: readonly SweepAxis[];
  readonly figures: readonly SweepFigure[];
  /** The first input varies fastest. */
  readonly cells: readonly SweepCell[];
  /** The different verdicts, in the order in which they occur. */
  readonly verdicts: readonly SweepVerdict[];
}

/** More would neither be read nor finish soon. */
export const mostCells = 10_000;

/** The number of metrics shown by default, for one input and for two. */
const mostUsual = { 1: 4, 2: 2 } as const;

/** Plans a profile at every value of one or two inputs. By default it reports the usual metrics that vary. */
export function sweepProfile(profile: Profile, axes: readonly SweepAxis[], figureIds?: readonly string[]): Sweep {
  const [paths, sheetOf] = [axes.flatMap(listVaried), chooseSheet(profile, figureIds)];
  const [scenario, planAt] = [new Scenario(profile, paths, sheetOf), prepareScenarios(profile, paths, sheetOf)];
  const candidates = figureIds ?? usualFigures(profile, axes);
  const figures = candidates.flatMap((id): readonly SweepFigure[] => {
    const declared = scenario.figures[scenario.position(id) ?? -1];
    return declared === undefined ? [] : [{ id, label: declared.label, unit: declared.unit }];
  });
  const { cells, verdicts } = evaluateCells(axes, (at) => {
    const point = planAt(...axes.flatMap((axis, index) => listVaried(axis).map(() => at[index] ?? Number.NaN)));
    const numbers = figures.map(({ id }) => point.numbers[point.position(id) ?? -1] ?? Number.NaN);
    return { answer: point.answer(), findings: point.findings(), numbers };
  });
  const kept =
    figureIds === undefined
      ? varying(cells, figures).slice(0, mostUsual[axes.length === 1 ? 1 : 2])
      : figures.map((_, index) => index);
  return {
    profile,
    axes,
    figures: figures.filter((_, index) => kept.includes(index)),
    cells: cells.map((cell) => ({ ...cell, numbers: kept.map((index) => cell.numbers[index] ?? Number.NaN) })),
    verdicts,
  };
}

export function evaluateCells(
  [first, second]: readonly SweepAxis[],
  evaluate: (at: readonly number[]) => SweepVerdict & Pick<SweepCell, 'numbers'>,
): Pick<Sweep, 'cells' | 'verdicts'> {
  const verdicts = new Verdicts();
  const cells = (second?.values ?? [undefined]).flatMap((outer) => {
    let before: SweepVerdict | undefined;
    return (first?.values ?? []).map((value): SweepCell => {
      const at = outer === undefined ? [value] : [value, outer];
      const { numbers, ...verdict } = evaluate(at);
      const changes = before === undefined ? [] : changesBetween(before, verdict);
      before = verdict;
      return { at, numbers, verdict: verdicts.indexOf(verdict), changes };
    });
  });
  return { cells, verdicts: verdicts.all };
}

function changesBetween(before: SweepVerdict, after: SweepVerdict): readonly SweepChange[] {
  const missingIn = (one: SweepVerdict, other: SweepVerdict): readonly ScenarioFinding[] =>
    one.findings.filter(({ rule }) => !other.findings.some((finding) => finding.rule === rule));
  const { answer: from } = before;
  const { answer: to } = after;
  const isSame = answerKey(from) === answerKey(to);
  return [
    ...(isSame ? [] : [{ kind: 'recommendation', from, to } as const]),
    ...missingIn(after, before).map((finding) => ({ kind: 'finding', finding, appears: true }) as const),
    ...missingIn(before, after).map((finding) => ({ kind: 'finding', finding, appears: false }) as const),
  ];
}

const answerKey = ({ design, parts }: ScenarioDesign): string => [design, ...parts].join(' ');

class Verdicts {
  readonly all: SweepVerdict[] = [];
  readonly #places = new Map<string, number>();

  indexOf(verdict: SweepVerdict): number {
    const key = [answerKey(verdict.answer), ...verdict.findings.map(({ rule, level }) => `${rule} ${level}`)].join(
      '\n',
    );
    const known = this.#places.get(key);
    if (known !== undefined) return known;
    this.#places.set(key, this.all.length);
    this.all.push(verdict);
    return this.all.length - 1;
  }
}

/** The usual metrics that depend on the inputs, starting with those that depend on all of them. */
function usualFigures(profile: Profile, axes: readonly SweepAxis[]): readonly string[] {
  const reached = axes.map(
    (axis) => new Set(new Scenario(profile, listVaried(axis), chooseSheet(profile)).reached().map(([id]) => id)),
  );
  const reachedBy = (count: number): readonly string[] =>
    listUsualMetrics(reopen(profile)).filter((id) => reached.filter((ids) => ids.has(id)).length === count);
  return axes.length === 1 ? reachedBy(1) : [...reachedBy(2), ...reachedBy(1)];
}

function varying(cells: readonly SweepCell[], figures: readonly SweepFigure[]): number[] {
  const [first] = cells;
  return figures.flatMap((_, index) =>
    cells.some(({ numbers }) => !Object.is(numbers[index], first?.numbers[index])) ? [index] : [],
  );
}
