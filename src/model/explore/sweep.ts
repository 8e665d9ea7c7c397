import type { Unit } from '../../units/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { headlineIds } from '../results/headline.ts';
import type { DesignIdentity, DesignName } from '../results/named-design.ts';
import { prepareScenarios, type ScenarioFinding, Scenario } from './scenario.ts';
import { chooseSheet } from './selected-sheet.ts';

/** How the steps of a sweep are spaced: by equal differences or by equal factors. */
export type SweepScale = (typeof sweepScales)[number];

export const sweepScales = ['log', 'linear'] as const;

/** If the high end is at least this many times the low end, steps are logarithmic by default. */
const logScaleRatio = 10;

export const chooseDefaultScale = (low: number, high: number): SweepScale =>
  low > 0 && high / low >= logScaleRatio ? 'log' : 'linear';

/**
 * Returns `count` values (at least two) from `low` to `high`, including both. For an integer input, repeats are removed
 * after rounding, so there may be fewer.
 */
export function listSweepSteps(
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

/** An input that a sweep varies, with its values. */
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

/** The recommended design (`answer`) and the findings at one point of a sweep. */
export interface SweepVerdict {
  readonly answer: DesignIdentity;
  /** The design that the figures describe, as `--design` names it. Undefined for a service with no consumer. */
  readonly design: DesignName | undefined;
  /** Failures and warnings, in the order of the rules. */
  readonly findings: readonly ScenarioFinding[];
}

export type SweepChange =
  | { readonly kind: 'recommendation'; readonly from: DesignIdentity; readonly to: DesignIdentity }
  | { readonly kind: 'finding'; readonly finding: ScenarioFinding; readonly appears: boolean };

/** The results at one point of a sweep. */
export interface SweepCell {
  /** The value of each input that varies. */
  readonly at: readonly number[];
  /** The value of each metric in `Sweep.figures`: NaN if it does not apply, Infinity if it is unbounded. */
  readonly numbers: readonly number[];
  /** An index into `Sweep.verdicts`. */
  readonly verdict: number;
  /** What changed since the previous value of the first input. */
  readonly changes: readonly SweepChange[];
}

export interface Sweep {
  readonly profile: Profile;
  readonly axes: readonly SweepAxis[];
  readonly figures: readonly SweepFigure[];
  /** One cell per combination of values. The first input varies fastest. */
  readonly cells: readonly SweepCell[];
  /** The distinct verdicts, in order of first occurrence. */
  readonly verdicts: readonly SweepVerdict[];
}

/** The maximum number of cells in a sweep. More would be too slow to compute and too many to read. */
export const maxSweepCells = 10_000;

/** Plans a profile at every value of one or two inputs. Without `figureIds`, it reports the headline figures it has. */
export function sweepProfile(profile: Profile, axes: readonly SweepAxis[], figureIds?: readonly string[]): Sweep {
  const ids = figureIds ?? headlineIds;
  const [paths, sheetOf] = [axes.flatMap(listVaried), chooseSheet(profile, ids)];
  const [scenario, planAt] = [new Scenario(profile, paths, sheetOf), prepareScenarios(profile, paths, sheetOf)];
  const figures = ids.flatMap((id): readonly SweepFigure[] => {
    const declaration = scenario.figures[scenario.position(id) ?? -1];
    return declaration === undefined ? [] : [{ id, label: declaration.label, unit: declaration.unit }];
  });
  const { cells, verdicts } = evaluateCells(axes, (at) => {
    const point = planAt(...axes.flatMap((axis, index) => listVaried(axis).map(() => at[index] ?? Number.NaN)));
    const numbers = figures.map(({ id }) => point.numbers[point.position(id) ?? -1] ?? Number.NaN);
    return { answer: point.answer(), design: point.nameSelected(), findings: point.findings(), numbers };
  });
  const isShown = figures.map(
    (_, index) => figureIds !== undefined || cells.some(({ numbers }) => !Number.isNaN(numbers[index])),
  );
  return {
    profile,
    axes,
    figures: figures.filter((_, index) => isShown[index]),
    cells: cells.map((cell) => ({ ...cell, numbers: cell.numbers.filter((_, index) => isShown[index]) })),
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
      const changes = before === undefined ? [] : listChanges(before, verdict);
      before = verdict;
      return { at, numbers, verdict: verdicts.indexOf(verdict), changes };
    });
  });
  return { cells, verdicts: verdicts.all };
}

function listChanges(before: SweepVerdict, after: SweepVerdict): readonly SweepChange[] {
  const subtractFindings = (one: SweepVerdict, other: SweepVerdict): readonly ScenarioFinding[] =>
    one.findings.filter(({ rule }) => !other.findings.some((finding) => finding.rule === rule));
  const { answer: from } = before;
  const { answer: to } = after;
  const isSame = identifyDesign(from) === identifyDesign(to);
  return [
    ...(isSame ? [] : [{ kind: 'recommendation', from, to } as const]),
    ...subtractFindings(after, before).map((finding) => ({ kind: 'finding', finding, appears: true }) as const),
    ...subtractFindings(before, after).map((finding) => ({ kind: 'finding', finding, appears: false }) as const),
  ];
}

const identifyDesign = ({ design, parts }: DesignIdentity): string => [design, ...parts].join(' ');

/** Collects distinct verdicts. `indexOf` adds a verdict that it has not seen yet. */
class Verdicts {
  readonly all: SweepVerdict[] = [];
  readonly #indexByKey = new Map<string, number>();

  indexOf(verdict: SweepVerdict): number {
    const findings = verdict.findings.map(({ rule, level }) => `${rule} ${level}`);
    const key = [identifyDesign(verdict.answer), verdict.design, ...findings].join('\n');
    const known = this.#indexByKey.get(key);
    if (known !== undefined) return known;
    this.#indexByKey.set(key, this.all.length);
    this.all.push(verdict);
    return this.all.length - 1;
  }
}
