import { type Constraint, setsWindow, type Solution, solve, type SolvedPoint } from '../model/explore.ts';
import {
  designOf,
  type FigureReader,
  hasDedupTable,
  isHeadlineId,
  isOfSelectedDesign,
  nameChoice,
  type Plan,
  planBriefly,
  readHeadline,
  readResults,
  summarizeDesign,
  usesWindow,
} from '../model/index.ts';
import { type Profile, withValues } from '../model/inputs.ts';
import { shortenPaths } from '../profile/input-names.ts';
import { dedupTableWindowPath, listPathsSet } from '../profile/short-values.ts';
import { printEstimate } from '../units/index.ts';
import type { Budget } from './budget.ts';
import { toConstraint } from './constraint.ts';
import { type Figures, missingFigureReasons, readFigures } from './metric-lookup.ts';

/**
 * Finds the values of one input that satisfy a constraint such as `size <= 50 GB`. If the constraint describes the
 * selected design, the solution's `reason` also says which design and window that is.
 * @param key the path or the short name of the input
 */
export function solveKey(stated: Profile, key: string, condition: Budget): Solution {
  const planned = planBriefly(stated);
  const isOfDesign = [...condition.figures.values()].some(({ id }) => isHeadlineId(id) || isOfSelectedDesign(id));
  const today = isOfDesign ? planned : undefined;
  const design = today && designOf(today.selected);
  // Under a stated design, the short name `window` is also that of its dedup table.
  const isShared = design !== undefined && hasDedupTable(design) && listPathsSet(key, stated)[0] === 'inbox.window';
  const profile =
    isShared && !stated.inputs.has('design') ? withValues(stated, { design: nameChoice(design) }) : stated;
  const paths = listPathsSet(key, profile);
  const [path, ...linked] = paths;
  const constraint = toConstraint(condition, prepareBounds(planned, path));
  const solution = solve(profile, path, constraint, linked);
  const reason = today ? explainResults(solution, constraint, today, profile, paths) : solution.reason;
  return reason === undefined ? solution : { ...solution, reason: shortenPaths(reason, stated) };
}

/** Setting a missing input, such as a rate of duplicates, can turn a lower bound into a total. */
function prepareBounds(today: Plan, path: string): (read: FigureReader) => Figures {
  const known = readFigures(today);
  if (today.profile.inputs.has(path)) return () => known;
  let completed: Figures | undefined;
  return (read) =>
    Number.isNaN(read(path))
      ? known
      : (completed ??= readFigures(planBriefly(withValues(today.profile, { [path]: read(path) }))));
}

/** Names the design that the solver held, and says what became of its window. */
function describeDesign(today: Plan, paths: readonly string[]): string {
  const design = designOf(today.selected);
  const name = `Design: ${today.selected.name}${today.review === undefined ? ', as recommended today' : ''}`;
  const forInbox = today.review === undefined ? ' For an inbox, add --design inbox-table.' : '';
  const windowPath = hasDedupTable(design) ? dedupTableWindowPath : usesWindow(design) && 'inbox.window';
  if (windowPath && paths.includes(windowPath))
    return paths.length > 1 ? `${name}. The window is that of its dedup table.${forInbox}` : `${name}.`;
  if (paths.includes('inbox.window'))
    return `${name}. It has no inbox table, which is what the window sizes.${forInbox}`;
  const { window } = readHeadline(today);
  if (!window || window.grows || !today.decisions.some(({ input }) => input === windowPath)) return `${name}.`;
  return paths.some(setsWindow)
    ? `${name}. Its window follows this delay.`
    : `${name}, with its window of ${printEstimate(window.value, 's')}.`;
}

function explainResults(
  solution: Solution,
  constraint: Constraint,
  today: Plan,
  profile: Profile,
  paths: readonly string[],
): string {
  const ids = [...new Set(constraint.reads.filter(isHeadlineId))];
  const ends = solution.intervals.flatMap(({ from, to }) => [from ?? [], to ?? []].flat());
  const plans = ends.map(({ value }) =>
    planBriefly(withValues(profile, Object.fromEntries(paths.map((path) => [path, value])))),
  );
  const unknown = ids.find((id) => [today, ...plans].every((each) => readResults(each)[id] === undefined));
  if (unknown !== undefined) return `${unknown} is unknown in this plan: ${missingFigureReasons[unknown]}.`;
  const { qualifiers } = summarizeDesign(today, false);
  const other = plans.find(({ selected }) => selected.key !== today.selected.key);
  const isRescaled = plans.some((each, index) => differs(each, ends[index], constraint));
  return [
    solution.reason ?? [],
    describeDesign(today, paths),
    ...ids.flatMap((id) =>
      qualifiers[id] === undefined || solution.intervals.length === 0
        ? []
        : `Read each value of ${id} as "${qualifiers[id]}".`,
    ),
    other ? `At the limit, plan would recommend another design: ${other.selected.name}.` : [],
    !other && isRescaled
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
