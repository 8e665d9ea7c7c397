import { nameDesign, nameWithParts } from '../designs/choices.ts';
import type { Profile } from '../inputs/profile.ts';
import { headlineDeclarations, readHeadline } from '../plan/headline.ts';
import { planBriefly } from '../plan/plan.ts';
import { configure } from '../recommend/decision.ts';
import type { Headline, HeadlineId } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import { evaluateCells, type Sweep, type SweepAxis } from './sweep.ts';
import { readResults } from '../plan/summary.ts';

/**
 * A sweep plans each combination of input values (a cell). This one reports headline figures instead of fixed metric
 * ids, because the selected design, and with it the ids, can differ from cell to cell.
 */
export interface HeadlineSweep extends Sweep {
  /** The ids of `figures`, in the same order. Unless the user named them, the figures that vary come first. */
  readonly ids: readonly HeadlineId[];
  /** Whether the user named the figures to show. */
  readonly isAsked: boolean;
  /** One for each cell. */
  readonly headlines: readonly Headline[];
  /** Plans one cell. `at` has one value for each axis. */
  readonly planAt: (at: readonly number[]) => Plan;
  /** The name of the design that `planAt` would recommend, which takes only the decision. */
  readonly recommendAt: (at: readonly number[]) => string;
}

/**
 * The figures to choose from if the user names none. The first three qualify even if they are the same in every cell.
 */
const mostImportantFirst: readonly HeadlineId[] = [
  'size',
  'bill',
  'window',
  'duplicates',
  'disk',
  'ram',
  'writes',
  'iops',
  'vcpus',
];
const mostFigures = 4;

/** Makes a whole plan for each cell, so that the sweep shows the same numbers as `plan` does for those input values. */
export function sweepHeadlines(
  profile: Profile,
  axes: readonly SweepAxis[],
  loadAt: (at: readonly number[]) => Profile,
  asked?: readonly HeadlineId[],
): HeadlineSweep {
  const planAt: HeadlineSweep['planAt'] = (at) => planBriefly(loadAt(at));
  const headlines: Headline[] = [];
  const { cells, verdicts } = evaluateCells(axes, (at) => {
    const plan = planAt(at);
    const { design, parts, name } = plan.recommendation;
    headlines.push({ ...readHeadline(plan), ...(asked && readResults(plan)) });
    return {
      answer: { design, parts, name },
      design: plan.selected.design ?? undefined,
      findings: plan.findings.filter(({ level }) => level !== 'info'),
      numbers: [],
    };
  });
  const read = (id: HeadlineId): readonly (number | undefined)[] => headlines.map((headline) => headline[id]?.value);
  const varies = (id: HeadlineId): boolean => new Set(read(id)).size > 1;
  // If the window is itself a swept input, a column for it would only repeat that axis.
  const isWindowSwept = read('window').every((value = Number.NaN, index) => cells[index]?.at.includes(value));
  const ids =
    asked ??
    mostImportantFirst
      .filter(
        (id, rank) => !(id === 'window' && isWindowSwept) && (varies(id) || (rank < 3 && read(id)[0] !== undefined)),
      )
      .slice(0, mostFigures)
      .toSorted((one, other) => Number(varies(other)) - Number(varies(one)));
  return {
    profile,
    axes,
    figures: ids.map((id) => ({ id, ...headlineDeclarations[id] })),
    cells: cells.map((cell, index) => ({
      ...cell,
      numbers: ids.map((id) => headlines[index]?.[id]?.value ?? Number.NaN),
    })),
    verdicts,
    ids,
    isAsked: asked !== undefined,
    headlines,
    planAt,
    recommendAt: (at) => {
      const { context, choice } = configure(loadAt(at));
      return nameWithParts(nameDesign(context.profile, choice.recommended));
    },
  };
}
