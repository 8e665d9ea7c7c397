import { type Fleet, type FleetRow, isBaselineRule, type Level } from '../../model/index.ts';
import { listTotalRows } from './totals.ts';

const outcomes = ['passed', 'unsafe but accepted', 'over budget', 'unsafe', 'failed', 'invalid'] as const;

/**
 * The outcome of one profile in a CI run. Only `failed` and `invalid` affect the exit code. A failure that does not
 * fail the run, because of `--fail-on` or because it is accepted, is still not counted as `passed`.
 */
function classify({ status, passes, findings, accepted = [] }: FleetRow): (typeof outcomes)[number] {
  if (!passes) return status === 'error' ? 'invalid' : 'failed';
  if (status === 'failure') return findings.some(({ level }) => level === 'failure') ? 'unsafe' : 'over budget';
  return accepted.some(({ rule, finding }) => finding?.level === 'failure' && !isBaselineRule(rule))
    ? 'unsafe but accepted'
    : 'passed';
}

/** `2 passed (1 with warnings), 1 failed, 1 invalid`. */
function countRows(rows: readonly FleetRow[]): string {
  const passed = rows.filter((row) => classify(row) === 'passed');
  const notes = (
    [
      [passed.filter(({ needsReview }) => needsReview), 'to review'],
      [passed.filter(({ status }) => status !== 'ok'), 'with warnings'],
    ] as const
  ).flatMap(([{ length }, label]) => (length === 0 ? [] : `${length.toLocaleString('en')} ${label}`));
  const note = notes.length === 0 ? '' : ` (${notes.join(', ')})`;
  const parts = outcomes.flatMap((outcome) => {
    const count = rows.filter((row) => classify(row) === outcome).length;
    return count === 0 ? [] : `${count.toLocaleString('en')} ${outcome}${outcome === 'passed' ? note : ''}`;
  });
  return parts.join(', ') || 'none';
}

export const countVerdicts = (fleet: Fleet): string =>
  countRows(fleet.rows) + (fleet.totalBudgets ? `; budgets on totals: ${countRows(listTotalRows(fleet))}` : '');

export function describeVerdict(fleet: Fleet): string {
  const { profiles } = fleet.totals;
  return `${profiles.toLocaleString('en')} ${profiles === 1 ? 'profile' : 'profiles'} checked: ${countVerdicts(fleet)}`;
}

/**
 * The status symbol of a profile. An arrow means that it passes without a guarantee: its finding is accepted, or its
 * design leaves duplicates. A question mark means that it passes with an edit that was not judged.
 */
export function markVerdict({ passes, needsReview, status, summary: { safe }, protection }: FleetRow): string {
  if (!passes) return '✗';
  if (needsReview) return '?';
  if (status !== 'ok') return '!';
  // `safe` alone is not enough. It is true if the planner only recommends rewriting the effect as an upsert, although
  // the deployed handler then has no protection.
  return safe === false || protection?.guarantee === 'none' ? '→' : '✓';
}

/**
 * The level at which CI shows a finding or a budget result. It is `failure` exactly if the result fails the run
 * (`refused`), whatever `--fail-on` is. Any other failure is shown as a warning.
 */
export function gradeResult({ level, refused }: { readonly level: Level; readonly refused: boolean }): Level {
  if (refused) return 'failure';
  return level === 'failure' ? 'warning' : level;
}
