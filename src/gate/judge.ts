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

/** The plan to compare with, or why there is none; `outcome` then says whether budgets against it let a build pass. */
export type Baseline =
  | { readonly kind: 'plan'; readonly figures: Figures; readonly results?: HeadlineFigures }
  | { readonly kind: 'missing'; readonly outcome: 'unknown' | 'new'; readonly reason: string };

/** Nobody named a baseline: a budget against it must not pass because an argument was forgotten. */
export const noBaseline: Extract<Baseline, { kind: 'missing' }> = {
  kind: 'missing',
  outcome: 'unknown',
  reason: 'no baseline to compare with; pass --baseline',
};

/** Holds budgets against a plan. A budget whose figures do not apply, or whose numbers do not come out, does not hold. */
export function judgeBudgets(budgets: readonly Budget[], figures: Figures, baseline: Baseline): Gate {
  return summarizeBudgets(budgets.map((budget) => judge(budget, figures, baseline)));
}

export function summarizeBudgets(verdicts: readonly BudgetVerdict[]): Gate {
  const levels = verdicts.flatMap(({ outcome, level }) => (holds(outcome) ? [] : [level]));
  const worst = levels.includes('failure') ? 'failure' : levels[0];
  return { budgets: verdicts, ...(worst === undefined ? {} : { worst }) };
}

/** Whether an outcome lets a build pass. */
export const holds = (outcome: BudgetOutcome): boolean => outcome === 'met' || outcome === 'new';

/** A smaller change does not show on a bill, however large it is as a percentage. */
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
    if (isMet && (open.length > mostOpen || otherEnds(now.scope, open).some((scope) => compare(scope) !== true))) {
      return verdict('unknown', { ...parts, reason: undecidable(open) });
    }
    return verdict(isMet ? 'met' : 'broken', parts);
  }
  if (baseline.kind === 'missing') return verdict(baseline.outcome, { ...known, reason: baseline.reason });
  const earlier = withResults(baseline.figures, baseline.results);
  // Otherwise the change that first sets a price or adds a table could never pass.
  const added = [...budget.figures.values()].find(
    ({ id }) => (id.startsWith('cost.') || isHeadlineId(id)) && earlier.get(id) === undefined,
  );
  if (added !== undefined) {
    return verdict('new', { ...known, reason: `the baseline has no ${added.id} to compare with yet` });
  }
  const before = compute(budget, earlier, measured, 'the baseline plan');
  if ('reason' in before) return verdict('unknown', { ...known, ...before });
  const { lowest, highest } = boundsOf(budget.rule.limit, before.value);
  // Rounding of one part in a million million is no change; comparisons of mathjs allow for it as well.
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

interface OpenFigure extends Pick<Figure, 'bound' | 'without'> {
  readonly symbol: string;
  readonly id: string;
  readonly unit: Unit;
}

/** The figures of a budget that are an end of what is possible, because a cause is unknown. */
function openFigures(budget: Budget, figures: Figures): readonly OpenFigure[] {
  return [...budget.figures].flatMap(([symbol, { id, unit }]) => {
    const { bound, without } = figures.get(id) ?? {};
    return bound === undefined ? [] : [{ symbol, id, unit, bound, ...(without && { without }) }];
  });
}

/** More than any plan has, and few enough zeros to be counted with. */
const farAbove = 1e24;

/** Every way in which some of the open figures lie at their other end. */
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

/** Each open figure doubles the combinations to try. A budget with more of them is undecided. */
const mostOpen = 12;

function undecidable(open: readonly OpenFigure[]): string {
  const causes = [...new Set(open.flatMap(({ without = [] }) => without))].map((id) => nameFlagOrKey(id)).join(', ');
  const ends = open.map(({ id, bound }) => `${id} is only ${bound === 'at-most' ? 'an upper' : 'a lower'} bound`);
  return `cannot be decided: ${ends.join(', ')}${causes === '' ? '' : ` while ${causes} is unknown`}`;
}

type Computed = { readonly value: number; readonly scope: ReadonlyMap<string, number> } | { readonly reason: string };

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

function printable(base: number, { unit }: Side): Measured {
  return unit === undefined ? { value: base } : { value: fromBase(base, unit), unit };
}
