import type { BudgetChange } from '../model/index.ts';
import type { Budget } from './budget.ts';

/** What a budget limits, whatever the limit is. */
const nameSubject = ({ rule, measured, expression }: Budget): string =>
  `${rule.kind}:${rule.kind === 'baseline' ? measured.text : (rule.bound?.subject ?? expression)}`.replaceAll(' ', '');

/** The room that a budget leaves, as numbers that grow as it allows more. Only those of one scale are comparable. */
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
export const isAsStrict = (base: Budget, head: Budget): boolean =>
  isComparable(base, head) &&
  (head.level === 'failure' || base.level === 'warning') &&
  measureRoom(head).room.every((room, at) => room <= (measureRoom(base).room[at] ?? 0));

const isEquivalent = (base: Budget, head: Budget): boolean => isAsStrict(base, head) && isAsStrict(head, base);

const sharesMetric = (base: Budget, head: Budget): boolean =>
  base.rule.kind === head.rule.kind &&
  [...base.figures.values()].some(({ id }) => [...head.figures.values()].some((other) => other.id === id));

/** Budgets have no names, so the closest ones are paired first. */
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
