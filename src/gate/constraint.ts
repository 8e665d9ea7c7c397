import type { Constraint } from '../model/explore.ts';
import type { FigureReader } from '../model/index.ts';
import { resolveKey, type SourceKind } from '../profile/short-names.ts';
import { type Budget, readBudget } from './budget.ts';
import { type Baseline, type BudgetResult, measureBudget, noBaseline } from './judge.ts';
import type { Figures } from './metric-lookup.ts';
import type { BudgetProblem } from './problem.ts';

/** A parsed condition, or the error in its text. */
export type ConditionParseResult =
  { readonly ok: true; readonly condition: Budget } | { readonly ok: false; readonly problem: BudgetProblem };

const noComparison: BudgetProblem = {
  message: 'the expression has no comparison',
  expected: 'a comparison (<= >= < > == !=) of metrics, inputs and quantities',
  example: 'size <= 50 GB',
};

/**
 * Parses the condition of `solve`: a budget that may also name inputs, as in `window.required <= inbox.window`.
 * @param kind decides what some short input names refer to
 */
export function readCondition(expression: string, kind?: SourceKind): ConditionParseResult {
  const result = readBudget({ expression, origin: { kind: 'program' } }, (key) => resolveKey(key, kind));
  const [condition] = result.ok ? result.budgets : [];
  if (condition !== undefined) return { ok: true, condition };
  return {
    ok: false,
    problem: result.ok || result.problem.message === noComparison.message ? noComparison : result.problem,
  };
}

/**
 * A budget as the solver sees it. The solver computes only numbers.
 * @param findBounds says which metrics are only bounds at a point, where a budget can be undecided
 */
export function toConstraint(
  budget: Budget,
  findBounds: ((read: FigureReader) => Figures) | undefined,
  baseline: Baseline = noBaseline,
): Constraint {
  const { rule } = budget;
  const judge = (read: FigureReader): BudgetResult => {
    const bounds = findBounds?.(read);
    const get: Figures['get'] = (id) =>
      Number.isFinite(read(id)) ? { ...bounds?.get(id), value: read(id) } : undefined;
    return measureBudget(budget, { get }, baseline);
  };
  const operator = rule.kind === 'comparison' ? rule.operator : '<=';
  // In `50 GB >= size`, the right side is the one to report.
  const subject = rule.kind === 'comparison' && rule.isLimitFirst ? rule.limit : budget.measured;
  const isMirrored = subject !== budget.measured;
  const readSides = (read: FigureReader): readonly [subject: number, limit: number] => {
    const { measured, limit } = judge(read);
    const [left = Number.NaN, right = Number.NaN] = [measured?.value, limit?.value];
    return isMirrored ? [right, left] : [left, right];
  };
  const isLess = (read: FigureReader): boolean => {
    const [value, limit] = readSides(read);
    return value < limit;
  };
  return {
    text: budget.expression,
    figure: subject.text,
    ...(subject.unit && { unit: subject.unit }),
    reads: [...budget.figures.values()].map(({ id }) => id),
    ...(/^[<>]/.test(operator) ? { wantsLess: operator.startsWith('<') !== isMirrored } : { isLess }),
    measure: (read) => readSides(read)[0],
    holds: (read) => {
      const { outcome } = judge(read);
      return outcome === 'unknown' ? undefined : outcome === 'met';
    },
    explain: (read) => {
      const { reason, limit } = judge(read);
      return limit && reason;
    },
  };
}
