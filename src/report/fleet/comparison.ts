import type { Fleet, FleetBudget, FleetFinding, FleetRow, SnapshotFinding } from '../../model/index.ts';
import type { Section } from '../content.ts';
import { isBroken } from '../sections/budgets.ts';
import { paragraph, omitUndefined } from '../template.ts';
import { reviewBudgets } from './budget-changes.ts';
import { listChanged, remarkOnBudget, reviewEdits } from './entries.ts';
import { listRules, mergeRemarks, mergeRestated, type ProfileRemark } from './groups.ts';
import { describeAcceptEntry, describeFault, describeFinding, type ReportLimits, remarksSection } from './remarks.ts';
import { needsReview, totalsSection } from './totals.ts';

export const noChanges: Section = { title: '', blocks: [paragraph('No plan differs from the baseline.')] };

const uncomparedRoute =
  'Its route was not compared, because the baseline is a saved plan. To compare it, pass a git revision or a directory.';

export const noteUnchecked = (
  { unselected = [], borrowed = [], uncompared = [] }: Fleet,
  { remarks }: ReportLimits,
): Section | undefined =>
  remarksSection(
    'Not checked',
    [
      ...unselected.map((about) => ({ about, text: 'It was edited, but no profile selects its environment.' })),
      ...uncompared.map((about) => ({ about, text: uncomparedRoute })),
      ...borrowed.map((about) => ({
        about,
        text: 'Git ignores it, so both sides use the version in the working tree.',
      })),
    ],
    remarks,
  );

/**
 * The report of a `check` run with a baseline. `main` has what changed or fails the run, and `rest` has the remaining
 * results. Nothing is in both.
 */
export function reviewComparison(
  fleet: Fleet,
  limits: ReportLimits,
): { readonly main: readonly Section[]; readonly rest: readonly Section[] } {
  const { rows, budgetChanges = [], totalBudgets = [] } = fleet;
  const changed = listChanged(fleet);
  const changes = new Map(changed.map(({ row, change }) => [row, change]));
  const shown = new Set<SnapshotFinding>(
    changed.flatMap(({ problems, warnings }) => [...problems.flatMap(({ findings }) => findings), ...warnings]),
  );
  const list = (title: string, read: (row: FleetRow) => readonly ProfileRemark[]): Section | undefined =>
    remarksSection(title, mergeRemarks(rows.flatMap(read)), limits.remarks);
  // The findings and broken budgets that are not reported as changes. `refused` is true for those that fail the run.
  const listOthers = (row: FleetRow, refused: boolean): readonly ProfileRemark[] => [
    ...mergeRestated(
      row.findings.filter((each) => each.refused === refused && each.level !== 'info' && !shown.has(each)),
    ).map((group) => ({ ...remarkOnFinding(row.profile, group[0]), about: listRules(group) })),
    ...listBudgets(row, 'Failed budget', (each) => each.refused === refused && isBroken(each) && !changes.has(row)),
  ];
  const listAccepted = (row: FleetRow, isUsed: boolean): readonly ProfileRemark[] =>
    (row.accepted ?? [])
      .filter(({ finding }) => (finding !== undefined) === isUsed)
      .filter(
        ({ rule }) => ![...(changes.get(row)?.accepted ?? []), ...row.findings].some((each) => each.rule === rule),
      )
      .map((entry) => ({
        profile: row.profile,
        key: entry.reason,
        about: entry.rule,
        text: describeAcceptEntry(entry),
      }));
  // An edited budget can fail a profile that did not change. The failures are then not headed "Existing failures".
  const edited = new Set(budgetChanges.map(({ head }) => head?.expression));
  const failsNewBudget = rows.some(
    (row) => !changes.has(row) && row.budgets.some(({ refused, expression }) => refused && edited.has(expression)),
  );
  const changeSections = omitUndefined([
    remarksSection(
      'Invalid profiles',
      rows.flatMap(({ faults }) => faults.map(describeFault)),
      limits.remarks,
    ),
    reviewBudgets(budgetChanges, limits.remarks),
    ...reviewEdits(changed, limits),
  ]);
  return {
    main: omitUndefined([
      totalsSection(totalBudgets.filter(needsReview), limits.remarks),
      ...(changeSections.length === 0 ? [noChanges] : changeSections),
      noteUnchecked(fleet, limits),
      list(failsNewBudget ? 'Other failures' : 'Existing failures', (row) => listOthers(row, true)),
      list('Unused entries under accept', (row) => (changes.has(row) ? listAccepted(row, false) : [])),
    ]),
    rest: omitUndefined([
      list('Other warnings', (row) => [
        ...listOthers(row, false),
        ...(changes.has(row) ? [] : listAccepted(row, false)),
      ]),
      list('Accepted findings', (row) => listAccepted(row, true)),
      list('Budgets without a baseline', (row) => listBudgets(row, 'Budget', isNew)),
      list('Passed budgets with notes', (row) => listBudgets(row, 'Budget', isMetWithNote)),
    ]),
  };
}

export const remarkOnFinding = (profile: string, finding: FleetFinding): ProfileRemark => ({
  profile,
  key: finding.level,
  about: finding.rule,
  text: describeFinding(finding),
});

const listBudgets = (
  { profile, budgets }: FleetRow,
  label: string,
  which: (budget: FleetBudget) => boolean,
): readonly ProfileRemark[] => budgets.filter(which).map((budget) => remarkOnBudget(profile, label, budget));

/**
 * Whether the baseline lacks the profile that this budget is for. Such budgets are listed so that a wrong baseline
 * directory does not go unnoticed.
 */
export const isNew = ({ outcome }: FleetBudget): boolean => outcome === 'new';

export const isMetWithNote = ({ outcome, note }: FleetBudget): boolean => outcome === 'met' && note !== undefined;
