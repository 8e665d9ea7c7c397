import type { BudgetOutcome, BudgetVerdict } from '../../model/index.ts';
import type { Cell, ListItem, Section, TableColumn } from '../content.ts';
import { printCompared } from '../diff/cells.ts';

/**
 * The label of each outcome. `unknown` means that the budget could not be evaluated, which counts as a failure. `new`
 * means that the baseline (the earlier version) does not have this profile yet, which passes.
 */
const outcomeLabels: Readonly<Record<BudgetOutcome, string>> = {
  met: '✓ passed',
  broken: '✗ failed',
  unknown: '✗ unknown',
  new: '– new',
};

/** Whether a budget failed or could not be evaluated. */
export const isBroken = ({ outcome }: Pick<BudgetVerdict, 'outcome'>): boolean =>
  outcome === 'broken' || outcome === 'unknown';

/** A table of one plan's budgets, with the failed ones first; undefined if it has none. */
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
    labelOutcome(verdict),
    ...printMeasured(verdict).slice(0, withBaseline ? 3 : 2),
  ]);
  const notes = inOrder.flatMap(noteOf);
  const list = notes.length === 0 ? [] : [{ kind: 'list', items: notes } as const];
  return { title: 'Budgets', blocks: [{ kind: 'table', columns, rows }, ...list] };
}

/**
 * Describes a budget for a CI annotation or log: its expression, the actual value and limit, and its author's message.
 */
export const budgetSentence = (verdict: BudgetVerdict): string => `${verdict.expression}: ${describeResult(verdict)}`;

export function describeResult(verdict: BudgetVerdict): string {
  const { message, reason, measured, limit, baseline } = verdict;
  const [actualText, limitText, baselineText] = printMeasured(verdict);
  const numbers = [
    ...(measured === undefined ? [] : [`actual ${actualText}`]),
    ...(limit === undefined ? [] : [`limit ${limitText}`]),
    ...(baseline === undefined ? [] : [`baseline ${baselineText}`]),
  ];
  const details = [reason ?? numbers.join(', '), message, verdict.note].filter(
    (text) => text !== undefined && text !== '',
  );
  return details.join('. ');
}

/** The actual value, the limit and the baseline. A value just over its limit must not print like the limit. */
const printMeasured = ({ measured, limit, baseline }: BudgetVerdict): string[] =>
  printCompared([measured?.value, limit?.value, baseline?.value], measured?.unit);

function labelOutcome({ outcome, level }: BudgetVerdict): string {
  const mark = outcomeLabels[outcome];
  return level === 'warning' && outcome !== 'met' ? `${mark} (warning)` : mark;
}

/**
 * The note below the table: why the budget was not evaluated, its author's message if it failed, and any suggested fix.
 */
function noteOf(verdict: BudgetVerdict): ListItem[] {
  const { expression, message, reason } = verdict;
  const authorMessage = isBroken(verdict) ? message : undefined;
  const text = [reason, authorMessage, verdict.note].filter((part) => part !== undefined).join('. ');
  return text === '' ? [] : [{ mark: '•', about: { code: expression }, text }];
}
