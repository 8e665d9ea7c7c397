import { type Design, type DesignContext, oncePerDesign } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import type { Correction } from '../results/cure.ts';
import type { Requirement } from '../results/verdict.ts';
import { type Change, type Check, isExceeded, makesInfeasible, runCheck } from './check.ts';
import { listChecks, throughputChecks } from './checks.ts';
import { describeOption, listCures, toValues } from './cure.ts';
import { listOverruns } from './deadlines.ts';
import { findRemedies, type Remedies } from './remedies.ts';

/**
 * Converts corrections that must be applied together to one `Change`: the first numeric input, with the others under
 * `with`. Returns nothing if no value is numeric.
 */
function toChange(option: readonly Correction[]): readonly Change[] {
  const [first, ...others] = option.flatMap(({ input, value }) =>
    typeof value === 'number' ? [[input, value] as const] : [],
  );
  if (first === undefined) return [];
  const [input, value] = first;
  return [
    {
      input,
      value,
      ...(others.length > 0 && { with: Object.fromEntries(others) }),
      text: describeOption(option),
    },
  ];
}

/**
 * Finds the changes that make an exceeded check pass. If a timeout is too short, its redeliveries add load, and more
 * capacity would only hide them. The best option of the `cure`, the correction of those timeouts, is therefore applied
 * first, and capacity is sized for the load that remains.
 */
function findRealRemedies(context: DesignContext, check: Check): Remedies {
  const [cure] = listOverruns(context).length > 0 ? listCures(context) : [];
  const [best] = cure?.options ?? [];
  if (cure === undefined || best === undefined) return findRemedies(context, check);
  if (cure.rules.includes(check.rule))
    return { changes: cure.options.flatMap((option) => toChange(option)), choices: [] };
  const corrected = evaluateWith(context.profile, toValues(best));
  if (runCheck(corrected, check)?.needed === runCheck(context, check)?.needed) return findRemedies(context, check);
  const [timeoutChange] = toChange(best);
  const { changes, choices } = findRemedies(corrected, check);
  const after = timeoutChange && { [timeoutChange.input]: timeoutChange.value, ...timeoutChange.with };
  return { changes: changes.map((change) => ({ ...change, with: { ...after, ...change.with } })), choices };
}

/** An exceeded check, with what would remove it. */
export interface Shortfall {
  readonly check: Check;
  /** Each search takes dozens of evaluations, so it runs on demand. */
  readonly findRemedies: () => Remedies;
}

export const listShortfalls = oncePerDesign((context, design): readonly Shortfall[] =>
  listChecks(context.profile, design)
    .filter((check) => isExceeded(context, check))
    .map((check) => {
      let remedies: Remedies | undefined;
      return { check, findRemedies: () => (remedies ??= findRealRemedies(context, check)) };
    }),
);

export interface Feasibility {
  /** Null if no limit is exceeded but the profile does not say how long a message takes. */
  readonly feasible: boolean | null;
  /** A template for each exceeded limit: a clause that describes it. */
  readonly limits: readonly string[];
}

/**
 * Whether a design keeps up and fits.
 * @param requirements the design's requirements. A limit that only an assumed value exceeds has an open requirement,
 * and does not make the design infeasible.
 */
export function checkFeasibility(
  context: DesignContext,
  design: Design,
  requirements: readonly Requirement[],
): Feasibility {
  const capacities = requirements.filter(({ kind }) => kind === 'capacity');
  const shortfalls = listShortfalls(context, design).filter(({ check }) => makesInfeasible(context, check));
  const exceeded = shortfalls.filter(({ check }) =>
    capacities.some(({ id, state, level }) => id === check.rule && state === 'broken' && level !== 'warning'),
  );
  // Without a processing time, "keeps up" would be a guess.
  const isTimed = capacities.some(({ id }) => throughputChecks.some(({ rule }) => rule === id));
  if (exceeded.length === 0) return { feasible: isTimed && shortfalls.length === 0 ? true : null, limits: [] };
  return { feasible: false, limits: exceeded.map(({ check }) => check.problem(context)) };
}
