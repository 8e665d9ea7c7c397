import { type Constraint, selectWindowSubject, type Solution, solve, type SolvedPoint } from '../model/explore.ts';
import {
  designOf,
  isHeadlineId,
  plan,
  type Plan,
  readResults,
  summarize,
  unprinted,
  usesWindow,
} from '../model/index.ts';
import { type Profile, withValues } from '../model/inputs.ts';
import { shortenPaths } from '../profile/input-names.ts';
import { listPathsSet } from '../profile/short-values.ts';
import { SECONDS } from '../units/index.ts';
import { readFigures, missingFigureReasons } from './metric-lookup.ts';

/** In seconds. Trial values that show whether the planner would choose a design that ignores the window. */
const extremeWindows = [60, 365 * SECONDS.day];

/**
 * Finds the values of one input that satisfy a constraint such as `size <= 50 GB`. If the constraint uses a headline
 * figure, the solution's `reason` also says which design that figure describes.
 * @param key the path or the short name of the input
 */
export function solveKey(stated: Profile, key: string, constraint: Constraint): Solution {
  const paths = listPathsSet(key, stated);
  const [path, ...linked] = paths;
  const profile = constraint.reads.some(isHeadlineId)
    ? selectWindowSubject(
        stated,
        extremeWindows.map((window) => ({ [path]: window })),
      )
    : stated;
  const solution = solve(profile, path, constraint, linked);
  const reason = constraint.reads.some(isHeadlineId)
    ? explainResults(solution, constraint, profile, paths)
    : solution.reason;
  return reason === undefined ? solution : { ...solution, reason: shortenPaths(reason, profile) };
}

/** One plan for each endpoint of the solution's intervals. Without endpoints, the plan of the unchanged profile. */
function planEnds(points: readonly SolvedPoint[], profile: Profile, paths: readonly string[]): readonly Plan[] {
  const ends = points.map(({ value }) => withValues(profile, Object.fromEntries(paths.map((path) => [path, value]))));
  return (ends.length === 0 ? [profile] : ends).map((each) => plan(each, unprinted));
}

function explainResults(
  solution: Solution,
  constraint: Constraint,
  profile: Profile,
  paths: readonly string[],
): string {
  const ids = [...new Set(constraint.reads.filter(isHeadlineId))];
  const ends = solution.intervals.flatMap(({ from, to }) => [from ?? [], to ?? []].flat());
  const plans = planEnds(ends, profile, paths);
  const unknown = ids.find((id) => plans.every((each) => readResults(each)[id] === undefined));
  if (unknown !== undefined) return `${unknown} is unknown in this plan: ${missingFigureReasons[unknown]}.`;
  const names = [...new Set(plans.map(({ assessment }) => assessment.name))];
  const isWindowUnused =
    paths.join() === 'inbox.window' && !plans.some(({ assessment }) => usesWindow(designOf(assessment)));
  const isChosen = plans.some(({ review, decisions }) => !review || decisions.some(({ kind }) => kind === 'chosen'));
  const limits = plans
    .map(summarize)
    .flatMap(({ qualifiers }) =>
      ids.flatMap((id) => (qualifiers[id] === undefined ? [] : `Read each value of ${id} as "${qualifiers[id]}".`)),
    );
  return [
    solution.reason ?? [],
    `Design: ${names.join(', then ')}.`,
    isWindowUnused ? 'It has no inbox table, which is what the window sizes.' : [],
    isChosen && solution.intervals.length > 1
      ? 'The planner chooses again for each value; set --design and --window to keep them.'
      : [],
    ...new Set(limits),
    plans.some((each, index) => differs(each, ends[index], constraint))
      ? 'This keeps the batch, shards and partitions of the current plan. At the limit, plan would choose others.'
      : [],
  ]
    .flat()
    .join(' ');
}

/**
 * Whether a full plan at an endpoint differs by more than 1% from the value that the solver found there. The solver
 * keeps the batch size fixed, because choosing it again for every trial value would take minutes.
 */
function differs(planned: Plan, end: SolvedPoint | undefined, { measure }: Constraint): boolean {
  const figure = measure((id) => readFigures(planned).get(id)?.value ?? Number.NaN);
  return end !== undefined && Math.abs(figure - end.figure) > 0.01 * Math.abs(end.figure);
}
