import type { BudgetChange } from '../model/index.ts';
import type { Budget } from './budget.ts';

/**
 * Identifies the quantity that a budget limits, without the limit: `size < 1 GB` and `size < 2 GB` have one subject.
 */
const nameSubject = ({ rule, measured, expression }: Budget): string =>
  `${rule.kind}:${rule.kind === 'baseline' ? measured.text : (rule.bound?.subject ?? expression)}`.replaceAll(' ', '');

/**
 * Expresses how much a budget allows as `room`: numbers that are larger for a looser budget. For a limit on the change
 * from the baseline, they are the allowed increase, the allowed decrease and the change that always passes. Two budgets
 * are comparable only if they have the same `scale`, which is the kind of limit, such as relative or upper.
 */
function measureRoom({ rule }: Budget): { readonly scale: string; readonly room: readonly number[] } {
  if (rule.kind === 'baseline') {
    const { kind, direction, amount, floor = 0 } = rule.limit;
    return {
      scale: kind,
      room: [direction === 'down' ? Infinity : amount, direction === 'up' ? Infinity : amount, floor],
    };
  }
  if (rule.bound === undefined) return { scale: 'none', room: [] };
  const { isUpper, isInclusive, value } = rule.bound;
  const limit = Number((isUpper ? value : -value).toPrecision(12));
  // A strict limit is just inside the inclusive one.
  const gap = isInclusive ? 0 : Math.abs(limit) * 1e-14 || Number.MIN_VALUE;
  return { scale: isUpper ? 'upper' : 'lower', room: [limit - gap] };
}

const isComparable = (base: Budget, head: Budget): boolean =>
  nameSubject(base) === nameSubject(head) && measureRoom(base).scale === measureRoom(head).scale;

/** Whether `head` fails whenever `base` does, and as severely. */
const isAsStrict = (base: Budget, head: Budget): boolean =>
  isComparable(base, head) &&
  (head.level === 'failure' || base.level === 'warning') &&
  measureRoom(head).room.every((room, at) => room <= (measureRoom(base).room[at] ?? 0));

const isEquivalent = (base: Budget, head: Budget): boolean => isAsStrict(base, head) && isAsStrict(head, base);

const sharesMetric = (base: Budget, head: Budget): boolean =>
  base.rule.kind === head.rule.kind &&
  [...base.figures.values()].some(({ id }) => [...head.figures.values()].some((other) => other.id === id));

/**
 * The tests that match an old budget with a new one, each with the kind of change that a match means. Budgets have no
 * names to match by, so the tests run from the closest match to the loosest.
 */
const pairings: readonly (readonly [BudgetChange['kind'] | 'same', (base: Budget, head: Budget) => boolean])[] = [
  ['same', (base, head) => isEquivalent(base, head) && base.message === head.message],
  ['reworded', isEquivalent],
  ['tightened', (base, head) => base.level === head.level && isAsStrict(base, head)],
  ['weakened', (base, head) => base.level === head.level && isComparable(base, head)],
  ['tightened', isAsStrict],
  ['weakened', isComparable],
  ['replaced', sharesMetric],
];

const summarize = ({ expression, level }: Budget): NonNullable<BudgetChange['base']> => ({ expression, level });

/** How the budgets of one file changed. Their order, spacing and units do not count. */
export function compareBudgets(file: string, base: readonly Budget[], head: readonly Budget[]): BudgetChange[] {
  const [deleted, added] = [new Set(base), new Set(head)];
  const changes: BudgetChange[] = [];
  for (const [kind, matches] of pairings) {
    for (const before of deleted) {
      const after = [...added].find((each) => matches(before, each));
      if (after === undefined) continue;
      deleted.delete(before);
      added.delete(after);
      if (kind !== 'same') changes.push({ file, kind, base: summarize(before), head: summarize(after) });
    }
  }
  return [
    ...changes,
    ...[...deleted].map((budget): BudgetChange => ({ file, kind: 'deleted', base: summarize(budget) })),
    ...[...added].map((budget): BudgetChange => ({ file, kind: 'added', head: summarize(budget) })),
  ];
}
