// Evaluates budgets against the metrics ("figures") of a plan. Headline figures are those of the plan's summary, such
// as `size` and `cost`. A scope maps each symbol of a budget's expression to its value in base units, in which rates
// are per second.
import {
  type BudgetOutcome,
  type BudgetVerdict,
  type Figure,
  type Gate,
  type HeadlineFigures,
  isHeadlineId,
  type Measured,
} from '../model/index.ts';
import { boundsOf } from './baseline-limit.ts';
import type { Budget, Side } from './budget.ts';
import type { Unit } from '../units/index.ts';
import { fromBase, toBase } from './dimension.ts';
import { type Figures, requirements, withResults } from './results.ts';
import { nameFlagOrKey } from '../profile/input-names.ts';

/**
 * The earlier plan that limits such as `+10%` are compared with, or the reason why it is missing. If it is missing,
 * those budgets get `outcome`: `new` (as for a newly added profile) passes, and `unknown` does not. `results` holds the
 * baseline's headline figures.
 */
export type Baseline =
  | { readonly kind: 'plan'; readonly figures: Figures; readonly results?: HeadlineFigures }
  | { readonly kind: 'missing'; readonly outcome: 'unknown' | 'new'; readonly reason: string };

/** Used if no baseline was given. Budgets that need one do not pass, so a forgotten flag cannot disable them. */
export const noBaseline: Extract<Baseline, { kind: 'missing' }> = {
  kind: 'missing',
  outcome: 'unknown',
  reason: 'no baseline to compare with; pass --baseline',
};

/** Evaluates the budgets. A budget does not pass if one of its metrics is missing or its value is not finite. */
export function judgeBudgets(budgets: readonly Budget[], figures: Figures, baseline: Baseline): Gate {
  return summarizeBudgets(budgets.map((budget) => judge(budget, figures, baseline)));
}

/** Adds `worst`, the highest severity among the budgets that do not pass. */
export function summarizeBudgets(verdicts: readonly BudgetVerdict[]): Gate {
  const levels = verdicts.flatMap(({ outcome, level }) => (holds(outcome) ? [] : [level]));
  const worst = levels.includes('failure') ? 'failure' : levels[0];
  return { budgets: verdicts, ...(worst === undefined ? {} : { worst }) };
}

/** Whether a budget with this outcome passes. `new` means that the baseline has no value to compare with yet. */
export const holds = (outcome: BudgetOutcome): boolean => outcome === 'met' || outcome === 'new';

/** In USD. A cost change below one cent passes any percentage limit, because it would not show on a bill. */
const cent = 0.01;

function judge(budget: Budget, figures: Figures, baseline: Baseline): BudgetVerdict {
  const { expression, level, message, origin, measured } = budget;
  const verdict = (outcome: BudgetOutcome, parts: Partial<BudgetVerdict>): BudgetVerdict => ({
    expression,
    level,
    outcome,
    ...(message === undefined ? {} : { message }),
    origin,
    figures: [...new Set([...budget.figures.values()].map(({ id }) => id))],
    ...parts,
  });
  const now = compute(budget, figures, measured, 'this plan');
  if ('reason' in now) return verdict('unknown', now);
  const known = { measured: printable(now.value, measured) };
  if (budget.rule.kind === 'comparison') {
    const { limit, holds: compare } = budget.rule;
    const bound = compute(budget, figures, limit, 'this plan');
    if ('reason' in bound) return verdict('unknown', { ...known, ...bound });
    const isMet = compare(now.scope) === true;
    const parts = { ...known, limit: printable(bound.value, limit) };
    const open = openFigures(budget, figures);
    // A metric that grows without limit breaks the budget if the comparison fails for a very large value.
    const growing = open.filter(({ id }) => figures.get(id)?.grows === true).slice(0, mostOpen);
    if (
      growing[0] &&
      otherEnds(now.scope, growing)
        .slice(1)
        .some((scope) => compare(scope) !== true)
    ) {
      return verdict('broken', {
        ...parts,
        reason: `${growing[0].id} has no bound, because the table is never cleaned`,
      });
    }
    // The budget is met only if it also holds at the extremes of the metrics that are known only as bounds.
    if (isMet && (open.length > mostOpen || otherEnds(now.scope, open).some((scope) => compare(scope) !== true))) {
      return verdict('unknown', { ...parts, reason: undecidable(open) });
    }
    return verdict(isMet ? 'met' : 'broken', parts);
  }
  if (baseline.kind === 'missing') return verdict(baseline.outcome, { ...known, reason: baseline.reason });
  const earlier = withResults(baseline.figures, baseline.results);
  // A cost or headline figure that the baseline lacks passes as `new`. Otherwise, the change that first enables pricing
  // or adds a table could never pass.
  const added = [...budget.figures.values()].find(
    ({ id }) => (id.startsWith('cost.') || isHeadlineId(id)) && earlier.get(id) === undefined,
  );
  if (added !== undefined) {
    return verdict('new', { ...known, reason: `the baseline has no ${added.id} to compare with yet` });
  }
  const before = compute(budget, earlier, measured, 'the baseline plan');
  if ('reason' in before) return verdict('unknown', { ...known, ...before });
  const { lowest, highest } = boundsOf(budget.rule.limit, before.value);
  // Ignore floating-point rounding, with the same relative tolerance that mathjs uses for comparisons.
  const tolerance = 1e-12 * Math.max(Math.abs(now.value), Math.abs(before.value));
  const isBelowCent =
    measured.unit === 'USD' && budget.rule.limit.kind === 'relative' && Math.abs(now.value - before.value) < cent;
  const within = isBelowCent || (now.value <= highest + tolerance && now.value >= lowest - tolerance);
  const bound = now.value > before.value ? highest : lowest;
  return verdict(within ? 'met' : 'broken', {
    ...known,
    baseline: printable(before.value, measured),
    ...(Number.isFinite(bound) ? { limit: printable(bound, measured) } : {}),
  });
}

/** A metric whose value is only a lower or upper bound. `without` lists the unknown metrics that it omits. */
interface OpenFigure extends Pick<Figure, 'bound' | 'without'> {
  readonly symbol: string;
  readonly id: string;
  readonly unit: Unit;
}

/** Lists the budget's metrics for which the plan has only a bound, for example because a duplicate rate is not set. */
function openFigures(budget: Budget, figures: Figures): readonly OpenFigure[] {
  return [...budget.figures].flatMap(([symbol, { id, unit }]) => {
    const { bound, without } = figures.get(id) ?? {};
    return bound === undefined ? [] : [{ symbol, id, unit, bound, ...(without && { without }) }];
  });
}

/** A substitute for infinity: larger than any real metric, but finite, so that arithmetic with it still works. */
const farAbove = 1e24;

/**
 * Returns one scope for each combination of the metrics being at their known bound or at the opposite extreme. That
 * extreme is 0 for an upper bound. For a lower bound, it is 100% for a fraction (`share`), and very large otherwise.
 * The first scope is the unchanged one.
 */
function otherEnds(
  scope: ReadonlyMap<string, number>,
  open: readonly OpenFigure[],
): readonly ReadonlyMap<string, number>[] {
  return open.reduce<readonly ReadonlyMap<string, number>[]>(
    (scopes, { symbol, unit, bound }) => {
      const end = bound === 'at-most' ? 0 : toBase(unit === 'share' ? 1 : farAbove, unit);
      return [...scopes, ...scopes.map((given) => new Map([...given, [symbol, end]]))];
    },
    [scope],
  );
}

/** Each metric that is only a bound doubles the combinations to try. A budget with more than this cannot pass. */
const mostOpen = 12;

function undecidable(open: readonly OpenFigure[]): string {
  const causes = [...new Set(open.flatMap(({ without = [] }) => without))].map((id) => nameFlagOrKey(id)).join(', ');
  const ends = open.map(({ id, bound }) => `${id} is only ${bound === 'at-most' ? 'an upper' : 'a lower'} bound`);
  return `cannot be decided: ${ends.join(', ')}${causes === '' ? '' : ` while ${causes} is unknown`}`;
}

type Computed = { readonly value: number; readonly scope: ReadonlyMap<string, number> } | { readonly reason: string };

/** Evaluates one side of a budget, or explains why it has no value. `planName` names the plan in that explanation. */
function compute(budget: Budget, figures: Figures, side: Side, plan: string): Computed {
  const scope = new Map(budget.quantities);
  for (const [symbol, { id, unit }] of budget.figures) {
    const figure = figures.get(id);
    const result = id.startsWith('cost.') ? 'cost' : id;
    if (figure === undefined && isHeadlineId(result))
      return { reason: `${id} is unknown in ${plan}: ${requirements[result]}` };
    if (figure === undefined && /^provision\.\w+Bytes$/.test(id)) {
      return { reason: `${id} is unknown in ${plan}: run explain ${id} for the missing inputs` };
    }
    if (figure === undefined) return { reason: `${id} does not apply to ${plan}` };
    scope.set(symbol, toBase(figure.value, unit));
  }
  const value = side.evaluate(scope);
  if (typeof value === 'number' && Number.isFinite(value)) return { value, scope };
  return { reason: `${side.text} has no value in ${plan}: it divides by zero or is unbounded` };
}

/** Converts a value from base units to the unit in which reports show it. */
function printable(base: number, { unit }: Side): Measured {
  return unit === undefined ? { value: base } : { value: fromBase(base, unit), unit };
}
