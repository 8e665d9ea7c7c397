// A consumer is planned with each producer and connector of its files, but it is one service, with one row.
import type { Contributor } from '../../../gate/total-groups.ts';
import type { BudgetChange, CheckedChange, FleetRow } from '../../../model/index.ts';
import type { FileHashes } from '../../../model/inputs.ts';
import { groupBy } from '../../../report/group-by.ts';
import type { Subject } from './subjects.ts';

export interface SubjectResult {
  readonly subject: Subject;
  readonly row: FleetRow;
  /** Absent if the profile could not be planned. */
  readonly contributor?: Contributor;
  readonly change?: CheckedChange | undefined;
  readonly budgetChanges?: readonly BudgetChange[];
  /**
   * The hashes of the configuration files, in the baseline and in the current version. Absent
   * without such files. A new profile is its own baseline.
   */
  readonly evidence?: readonly [base: FileHashes, head: FileHashes] | undefined;
  /** The profile has configuration files, but its baseline is a saved plan, which has no record of their text. */
  readonly isUncompared?: boolean;
}

const statuses = ['ok', 'warning', 'failure', 'error'];

const weigh = ({ row, change }: SubjectResult): number =>
  (row.status === 'error' ? 16 : 0) +
  (change ? 8 : 0) +
  (row.passes ? 0 : 4) +
  (row.needsReview ? 0.5 : 0) +
  statuses.indexOf(row.status);

/** Keeps the result that most needs a review for each consumer, with the findings of the others. */
export const mergeProducers = (results: readonly SubjectResult[]): readonly SubjectResult[] =>
  groupBy(results, ({ subject }) => subject.name).map((group) => {
    const [main = group[0], ...others] = group.toSorted((one, other) => weigh(other) - weigh(one));
    if (others.length === 0 || main.row.status === 'error') return main;
    const rows = [main, ...others].map(({ row }) => row);
    const findings = groupBy(
      rows.flatMap((row) => row.findings),
      ({ rule, level, place }) => [rule, level, place],
    ).map(([first]) => first);
    const [worst = main.row] = rows.toSorted(
      (one, other) => statuses.indexOf(other.status) - statuses.indexOf(one.status),
    );
    const budgets = (rows.find((row) => row.budgets.some(({ refused }) => refused)) ?? main.row).budgets;
    const summary = { ...main.row.summary, safe: rows.every((row) => row.summary.safe === true) };
    const passes = rows.every((row) => row.passes);
    return { ...main, row: { ...main.row, status: worst.status, passes, summary, findings, budgets } };
  });
