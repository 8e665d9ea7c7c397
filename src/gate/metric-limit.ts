// The HTML page has no room for mathjs, so it judges only the budgets that compare one metric with a constant.
import type { BudgetVerdict, Gate } from '../model/index.ts';
import type { Unit } from '../units/index.ts';
import type { Budget } from './budget.ts';

/** A budget such as `size <= 50 GB`. `value` is in base units. */
export interface MetricLimit {
  readonly id: string;
  readonly unit: Unit;
  readonly value: number;
  readonly isUpper: boolean;
  readonly isInclusive: boolean;
}

/** With `metricLimit`, the budget can be judged for another plan without being parsed. */
export type RepeatableVerdict = BudgetVerdict & { readonly metricLimit?: MetricLimit };

export interface RepeatableGate extends Gate {
  readonly budgets: readonly RepeatableVerdict[];
}

/** The budget of a verdict. Undefined if only mathjs can evaluate it. */
export function restoreBudget({
  expression,
  level,
  message,
  origin,
  metricLimit,
}: RepeatableVerdict): Budget | undefined {
  if (metricLimit === undefined) return undefined;
  const { id, unit, value, isUpper, isInclusive } = metricLimit;
  const read = (scope: ReadonlyMap<string, number>): number => scope.get(id) ?? Number.NaN;
  const holds = (scope: ReadonlyMap<string, number>): boolean => {
    const excess = read(scope) - value;
    // The relative tolerance of mathjs.
    return Math.abs(excess) <= 1e-12 * Math.abs(value) ? isInclusive : excess < 0 === isUpper;
  };
  return {
    expression,
    level,
    ...(message !== undefined && { message }),
    origin,
    figures: new Map([[id, { id, unit }]]),
    quantities: new Map(),
    measured: { text: id, unit, evaluate: read },
    rule: {
      kind: 'comparison',
      operator: `${isUpper ? '<' : '>'}${isInclusive ? '=' : ''}`,
      limit: { text: String(value), unit, evaluate: () => value },
      isLimitFirst: false,
      holds,
      bound: { subject: id, value, isUpper, isInclusive },
    },
  };
}
