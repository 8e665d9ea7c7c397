import type { BudgetOutcome, BudgetVerdict, Measured } from '../../model/index.ts';
import { amountText, type Cell, type ListItem, printAmounts, type Section, type TableColumn } from '../content.ts';

/** What became of a budget, in a word: an unknown one is as bad as a broken one. */
const outcomeMarks: Readonly<Record<BudgetOutcome, string>> = {
  met: '✓ passed',
  broken: '✗ failed',
  unknown: '✗ unknown',
  new: '– new',
};

/** Whether a budget does not hold. */
export const isBroken = ({ outcome }: Pick<BudgetVerdict, 'outcome'>): boolean =>
  outcome === 'broken' || outcome === 'unknown';

/** The budgets of one plan, those that do not hold first; undefined when it has none. */
export function budgetsSection(budgets: readonly BudgetVerdict[]): Section | undefined {
  if (budgets.length === 0) return undefined;
  const inOrder = [...budgets.filter(isBroken), ...budgets.filter((verdict) => !isBroken(verdict))];
  const withBaseline = budgets.some(({ baseline }) => baseline !== undefined);
  const columns: TableColumn[] = [
    { head: 'budget', align: 'left' },
    { head: 'result', align: 'left' },
    { head: 'actual', align: 'right' },
    { head: 'limit', align: 'right' },
    ...(withBaseline ? [{ head: 'baseline', align: 'right' } as const] : []),
  ];
  const rows = inOrder.map((verdict): Cell[] => [
    { code: verdict.expression },
    verdictWords(verdict),
    ...numbersOf(verdict, withBaseline),
  ]);
  const notes = inOrder.flatMap(noteOf);
  const list = notes.length === 0 ? [] : [{ kind: 'list', items: notes } as const];
  return { title: 'Budgets', blocks: [{ kind: 'table', columns, rows }, ...list] };
}

/** One budget in one sentence, for an annotation or a log: what it asks, what is, and why it is there. */
export function budgetSentence(verdict: BudgetVerdict): string {
  const { expression, message, reason, measured, limit, baseline } = verdict;
  const [is, most, before] = printMeasured([measured, limit, baseline]);
  const numbers = [
    ...(measured === undefined ? [] : [`actual ${is}`]),
    ...(limit === undefined ? [] : [`limit ${most}`]),
    ...(baseline === undefined ? [] : [`baseline ${before}`]),
  ];
  const why = [reason ?? numbers.join(', '), message, verdict.note].filter((text) => text !== undefined && text !== '');
  return `${expression}: ${why.join('. ')}`;
}

export function describeReplaced(verdict: BudgetVerdict): string {
  const { origin } = verdict;
  const owner = origin.kind === 'file' ? `a budget of ${origin.file}` : 'an inherited budget';
  return `The profile replaces and exceeds ${owner}, ${budgetSentence(verdict)}`;
}

/** Numbers of one budget, printed together so that a limit that is just passed does not read like the number itself. */
function printMeasured(numbers: readonly (Measured | undefined)[]): string[] {
  const amounts = numbers.map((number) => number && { value: number.value, unit: number.unit ?? '1' });
  const printed = printAmounts(amounts.filter((amount) => amount !== undefined));
  return amounts.map((amount) => (amount === undefined ? '–' : amountText(amount, printed)));
}

function numbersOf({ measured, limit, baseline }: BudgetVerdict, withBaseline: boolean): string[] {
  return printMeasured([measured, limit, ...(withBaseline ? [baseline] : [])]);
}

function verdictWords({ outcome, level }: BudgetVerdict): string {
  const mark = outcomeMarks[outcome];
  return level === 'warning' && outcome !== 'met' ? `${mark} (warning)` : mark;
}

/** Why a budget has no verdict, and what its author says when it does not hold. */
function noteOf(verdict: BudgetVerdict): ListItem[] {
  const { expression, message, reason } = verdict;
  const said = isBroken(verdict) ? message : undefined;
  const text = [reason, said, verdict.note].filter((part) => part !== undefined).join('. ');
  return text === '' ? [] : [{ mark: '•', about: { code: expression }, text }];
}
