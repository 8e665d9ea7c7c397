import { expect, it } from 'vitest';
import { type Budget, judgeBudgets, noBaseline, readBudget } from '../../src/gate/index.ts';
import { restoreBudget } from '../../src/gate/metric-limit.ts';
import type { Figures } from '../../src/gate/metric-lookup.ts';
import { addMetricLimits } from '../../src/gate/repeatable.ts';

function parse(expression: string, baseline?: string): readonly Budget[] {
  const origin = { kind: 'flag', flag: '--budget' } as const;
  const parsed = readBudget({ expression, origin, level: 'warning', message: 'Ask.', ...(baseline && { baseline }) });
  if (!parsed.ok) throw new Error(parsed.problem.message);
  return parsed.budgets;
}

/** The budgets as a page gets them, here from a plan that has no value for their metrics. */
const restore = (budgets: readonly Budget[]): readonly Budget[] =>
  addMetricLimits(judgeBudgets(budgets, new Map(), noBaseline)).budgets.flatMap((each) => restoreBudget(each) ?? []);

it.each([
  ['size <= 1 GB', 1e9],
  ['size < 2 * 500 MB', 1e9],
  ['window >= 7 d', 604_800],
  ['window > 7 d', 604_800],
  ['duplicates <= 1000/day', 1000],
  ['duplicates <= 0/day', 0],
  ['bill <= 100 USD', 100],
])('%s is judged alike with and without mathjs', (expression, limit) => {
  const budgets = parse(expression);
  for (const value of [0, limit / 2, limit * (1 - 1e-14), limit, limit * (1 + 1e-14), limit + 1, Infinity])
    for (const extra of [{}, { bound: 'at-least' }, { bound: 'at-least', grows: true }] as const) {
      const figures: Figures = { get: () => ({ value, ...extra }) };
      expect(judgeBudgets(restore(budgets), figures, noBaseline)).toEqual(judgeBudgets(budgets, figures, noBaseline));
    }
});

it.each([['2 * size <= 1 GB'], ['size <= disk'], ['size == 1 GB'], ['size', '+10%']])(
  '%s needs mathjs or a baseline',
  (expression, baseline?: string) => {
    expect(restore(parse(expression, baseline))).toEqual([]);
  },
);
