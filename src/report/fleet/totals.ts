// Reports the budgets on totals, which belong to no single profile.
import { buildFindingsRow } from '../../gate/fleet.ts';
import type { Fleet, FleetRow, TotalBudget } from '../../model/index.ts';
import { type ListItem, noteHidden, type Section } from '../content.ts';
import { describeResult, isBroken } from '../sections/budgets.ts';
import { shorten } from './remarks.ts';

/** A row without figures for each total, so that whoever reads the verdicts of all rows has the verdict of the run. */
export const listTotalRows = ({ totalBudgets = [] }: Fleet): readonly FleetRow[] =>
  totalBudgets.map((budget) => ({
    ...buildFindingsRow(budget.sharedFile === undefined ? 'totals' : `totals of ${budget.sharedFile}`, []),
    name: budget.expression,
    status: isBroken(budget) ? budget.level : 'ok',
    passes: !budget.refused,
    budgets: [budget],
  }));

/** Whether a reviewer must see the total: it is not met, or only because its growth is accepted. */
export const needsReview = (budget: TotalBudget): boolean => isBroken(budget) || budget.acceptedIn !== undefined;

function describeTotal(budget: TotalBudget): ListItem {
  const { expression, profiles, sharedFile, refused } = budget;
  const count = `${profiles.length.toLocaleString('en')} ${profiles.length === 1 ? 'profile' : 'profiles'}`;
  return {
    mark: '•',
    about: [
      `${refused ? '✗' : isBroken(budget) ? '!' : '✓'} `,
      { code: expression },
      ` (${count}${sharedFile === undefined ? '' : ` of ${sharedFile}`})`,
    ],
    text: shorten(describeResult(budget)),
  };
}

export function totalsSection(budgets: readonly TotalBudget[], most: number): Section | undefined {
  if (budgets.length === 0) return undefined;
  const items = budgets.toSorted((one, other) => Number(other.refused) - Number(one.refused)).slice(0, most);
  return {
    title: 'Budgets on totals',
    blocks: [{ kind: 'list', items: items.map(describeTotal) }, ...noteHidden(budgets.length - most, 'are not shown')],
  };
}
