import type { BudgetOutcome, BudgetVerdict, BudgetAmount } from '../../model/index.ts';
import { amountText, type Cell, type ListItem, printAmounts, type Section, type TableColumn } from '../content.ts';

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
    ...numbersOf(verdict, withBaseline),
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
  const [actualText, limitText, baselineText] = printMeasured([measured, limit, baseline]);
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

/** Formats the numbers of one budget together, so that a value just over its limit does not print like the limit. */
function printMeasured(numbers: readonly (BudgetAmount | undefined)[]): string[] {
  const amounts = numbers.map((number) => number && { value: number.value, unit: number.unit ?? '1' });
  const printed = printAmounts(amounts.filter((amount) => amount !== undefined));
  return amounts.map((amount) => (amount === undefined ? '–' : amountText(amount, printed)));
}

function numbersOf({ measured, limit, baseline }: BudgetVerdict, withBaseline: boolean): string[] {
  return printMeasured([measured, limit, ...(withBaseline ? [baseline] : [])]);
}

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
