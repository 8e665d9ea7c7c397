import type { BudgetChange } from '../../model/index.ts';
import { type Inline, type ListItem, noteHidden, type Section } from '../content.ts';
import { type Group, groupBy } from '../group-by.ts';
import { listNames } from './groups.ts';
import { shorten } from './remarks.ts';

const labels: Readonly<Record<BudgetChange['kind'], string>> = {
  deleted: 'Deleted',
  weakened: 'Weakened',
  replaced: 'Replaced',
  tightened: 'Tightened',
  added: 'Added',
  reworded: 'New message',
};

export const mayAllowMore = ({ kind }: BudgetChange): boolean =>
  kind === 'deleted' || kind === 'weakened' || kind === 'replaced';

function describeChange(group: Group<BudgetChange>): ListItem {
  const [{ kind, base, head }] = group;
  const sides = [kind === 'reworded' ? [] : (base ?? []), head ?? []].flat();
  const hasWarning = sides.some(({ level }) => level === 'warning');
  return {
    mark: '•',
    about: `${labels[kind]} in ${listNames(group.map(({ file }) => file))}`,
    text: sides.flatMap(({ expression, level }, at): Inline[] => [
      at === 0 ? '' : ' → ',
      { code: shorten(expression) },
      hasWarning ? ` (${level})` : '',
    ]),
  };
}

/**
 * The report section that lists edits to budgets, the loosening ones first. The CI job applies the edited budgets, so
 * only a reviewer can notice that one was weakened.
 * @param most the maximum number of list items
 */
export function reviewBudgets(changes: readonly BudgetChange[], most: number): Section | undefined {
  if (changes.length === 0) return undefined;
  const sorted = changes.toSorted((one, other) => Number(mayAllowMore(other)) - Number(mayAllowMore(one)));
  const groups = groupBy(sorted, ({ kind, base, head }) => [kind, base, head]);
  return {
    title: `${changes.some(mayAllowMore) ? '! ' : ''}Budget changes`,
    blocks: [
      { kind: 'list', items: groups.slice(0, most).map(describeChange) },
      ...noteHidden(groups.length - most, 'budget changes are not shown'),
    ],
  };
}
