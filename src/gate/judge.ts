// A scope maps each symbol of a budget's expression to its value in base units, in which rates are per second.
import {
  type BudgetOutcome,
  type BudgetVerdict,
  type Figure,
  type Gate,
  type HeadlineFigures,
  isHeadlineId,
  type BudgetAmount,
} from '../model/index.ts';
import { computeAllowedRange } from './baseline-limit.ts';
import type { Budget, ComparisonSide } from './budget.ts';
import type { Unit } from '../units/index.ts';
import { fromBase, toBase } from './dimension.ts';
import { type Figures, missingFigureReasons, withHeadlineFigures } from './metric-lookup.ts';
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
  return summarizeBudgets(budgets.map((budget) => judgeBudget(budget, figures, baseline)));
}

/** Adds `worst`, the highest severity among the budgets that do not pass. */
export function summarizeBudgets(verdicts: readonly BudgetVerdict[]): Gate {
  const levels = verdicts.flatMap(({ outcome, level }) => (isPassingOutcome(outcome) ? [] : [level]));
  const worst = levels.includes('failure') ? 'failure' : levels[0];
  return { budgets: verdicts, ...(worst === undefined ? {} : { worst }) };
}

/** Whether a budget with this outcome passes. `new` means that the baseline has no value to compare with yet. */
export const isPassingOutcome = (outcome: BudgetOutcome): boolean => outcome === 'met' || outcome === 'new';

/** In USD. A cost change below one cent passes any percentage limit, because it would not show on a bill. */
const cent = 0.01;

export function judgeBudget(budget: Budget, figures: Figures, baseline: Baseline): BudgetVerdict {
  const { expression, level, message, origin } = budget;
  const { outcome, ...parts } = measureBudget(budget, figures, baseline);
  return {
    expression,
    level,
    outcome,
    ...(message === undefined ? {} : { message }),
    origin,
    figures: [...new Set([...budget.figures.values()].map(({ id }) => id))],
    ...parts,
  };
}

/** What a verdict adds to its budget. */
export type BudgetResult = Pick<BudgetVerdict, 'outcome' | 'measured' | 'limit' | 'baseline' | 'reason'>;

export function measureBudget(budget: Budget, figures: Figures, baseline: Baseline): BudgetResult {
  const { measured } = budget;
  const current = evaluateSide(budget, figures, measured, 'this plan');
  if ('reason' in current) return { outcome: 'unknown', ...current };
  const measuredField = { measured: toDisplayUnit(current.value, measured) };
  if (budget.rule.kind === 'comparison') {
    const { limit, holds: compare } = budget.rule;
    const limitResult = evaluateSide(budget, figures, limit, 'this plan');
    if ('reason' in limitResult) return { outcome: 'unknown', ...measuredField, ...limitResult };
    const isMet = compare(current.scope) === true;
    const parts = { ...measuredField, limit: toDisplayUnit(limitResult.value, limit) };
    const boundedFigures = listBoundedFigures(budget, figures);
    const failsAtExtremes = (bounded: readonly BoundedFigure[]): boolean =>
      listExtremeScopes(current.scope, bounded)
        .slice(1)
        .some((scope) => compare(scope) !== true);
    // A metric that grows without limit breaks the budget if the comparison fails for a very large value.
    const growingFigures = boundedFigures
      .filter(({ id }) => figures.get(id)?.grows === true)
      .slice(0, maxBoundedFigures);
    if (growingFigures[0] && failsAtExtremes(growingFigures)) {
      return {
        outcome: 'broken',
        ...parts,
        reason: `${growingFigures[0].id} has no bound, because the table is never cleaned`,
      };
    }
    // The budget is met only if it also holds at the extremes of the metrics that are known only as bounds.
    if (isMet && (boundedFigures.length > maxBoundedFigures || failsAtExtremes(boundedFigures))) {
      return { outcome: 'unknown', ...parts, reason: explainUndecidable(boundedFigures) };
    }
    return { outcome: isMet ? 'met' : 'broken', ...parts };
  }
  if (baseline.kind === 'missing') return { outcome: baseline.outcome, ...measuredField, reason: baseline.reason };
  const baselineFigures = withHeadlineFigures(baseline.figures, baseline.results);
  // A cost or headline figure that the baseline lacks passes as `new`. Otherwise, the change that first enables pricing
  // or adds a table could never pass.
  const newFigure = [...budget.figures.values()].find(
    ({ id }) => (id.startsWith('cost.') || isHeadlineId(id)) && baselineFigures.get(id) === undefined,
  );
  if (newFigure !== undefined) {
    return { outcome: 'new', ...measuredField, reason: `the baseline has no ${newFigure.id} to compare with yet` };
  }
  const before = evaluateSide(budget, baselineFigures, measured, 'the baseline plan');
  if ('reason' in before) return { outcome: 'unknown', ...measuredField, ...before };
  const { lowest, highest } = computeAllowedRange(budget.rule.limit, before.value);
  // Ignore floating-point rounding, with the same relative tolerance that mathjs uses for comparisons.
  const tolerance = 1e-12 * Math.max(Math.abs(current.value), Math.abs(before.value));
  const isBelowCent =
    measured.unit === 'USD' && budget.rule.limit.kind === 'relative' && Math.abs(current.value - before.value) < cent;
  const isWithinLimit = isBelowCent || (current.value <= highest + tolerance && current.value >= lowest - tolerance);
  const bound = current.value > before.value ? highest : lowest;
  return {
    outcome: isWithinLimit ? 'met' : 'broken',
    ...measuredField,
    baseline: toDisplayUnit(before.value, measured),
    ...(Number.isFinite(bound) ? { limit: toDisplayUnit(bound, measured) } : {}),
  };
}

/** A metric whose value is only a lower or upper bound. `without` lists the unknown metrics that it omits. */
interface BoundedFigure extends Pick<Figure, 'bound' | 'without'> {
  readonly symbol: string;
  readonly id: string;
  readonly unit: Unit;
}

/** Lists the budget's metrics for which the plan has only a bound, for example because a duplicate rate is not set. */
function listBoundedFigures(budget: Budget, figures: Figures): readonly BoundedFigure[] {
  return [...budget.figures].flatMap(([symbol, { id, unit }]) => {
    const { bound, without } = figures.get(id) ?? {};
    return bound === undefined ? [] : [{ symbol, id, unit, bound, ...(without && { without }) }];
  });
}

/** A substitute for infinity: larger than any real metric, but finite, so that arithmetic with it still works. */
const hugeValue = 1e24;

/**
 * Returns one scope for each combination of the metrics being at their known bound or at the opposite extreme. That
 * extreme is 0 for an upper bound. For a lower bound, it is 100% for a fraction (`share`), and very large otherwise.
 * The first scope is the unchanged one.
 */
function listExtremeScopes(
  scope: ReadonlyMap<string, number>,
  boundedFigures: readonly BoundedFigure[],
): readonly ReadonlyMap<string, number>[] {
  return boundedFigures.reduce<readonly ReadonlyMap<string, number>[]>(
    (scopes, { symbol, unit, bound }) => {
      const extreme = bound === 'at-most' ? 0 : toBase(unit === 'share' ? 1 : hugeValue, unit);
      return [...scopes, ...scopes.map((partialScope) => new Map([...partialScope, [symbol, extreme]]))];
    },
    [scope],
  );
}

/** Each metric that is only a bound doubles the combinations to try. A budget with more than this cannot pass. */
const maxBoundedFigures = 12;

function explainUndecidable(boundedFigures: readonly BoundedFigure[]): string {
  const causes = [...new Set(boundedFigures.flatMap(({ without = [] }) => without))]
    .map((id) => nameFlagOrKey(id))
    .join(', ');
  const boundDescriptions = boundedFigures.map(
    ({ id, bound }) => `${id} is only ${bound === 'at-most' ? 'an upper' : 'a lower'} bound`,
  );
  return `cannot be decided: ${boundDescriptions.join(', ')}${causes === '' ? '' : ` while ${causes} is unknown`}`;
}

type Evaluation = { readonly value: number; readonly scope: ReadonlyMap<string, number> } | { readonly reason: string };

/** Evaluates one side of a budget, or explains why it has no value. `planName` names the plan in that explanation. */
function evaluateSide(budget: Budget, figures: Figures, side: ComparisonSide, planName: string): Evaluation {
  const scope = new Map(budget.quantities);
  for (const [symbol, { id, unit }] of budget.figures) {
    const figure = figures.get(id);
    const headlineId = id.startsWith('cost.') ? 'cost' : id;
    if (figure === undefined && isHeadlineId(headlineId))
      return { reason: `${id} is unknown in ${planName}: ${missingFigureReasons[headlineId]}` };
    if (figure === undefined && /^provision\.\w+Bytes$/.test(id)) {
      return { reason: `${id} is unknown in ${planName}: run explain ${id} for the missing inputs` };
    }
    if (figure === undefined) return { reason: `${id} does not apply to ${planName}` };
    scope.set(symbol, toBase(figure.value, unit));
  }
  const value = side.evaluate(scope);
  if (typeof value === 'number' && Number.isFinite(value)) return { value, scope };
  return { reason: `${side.text} has no value in ${planName}: it divides by zero or is unbounded` };
}

/** Converts a value from base units to the unit in which reports show it. */
function toDisplayUnit(baseValue: number, { unit }: ComparisonSide): BudgetAmount {
  return unit === undefined ? { value: baseValue } : { value: fromBase(baseValue, unit), unit };
}
