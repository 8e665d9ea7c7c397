import { stringify } from 'csv-stringify/sync';
import type { CheckDocument } from '../../documents/check.ts';
import { summedIds } from '../../gate/expression.ts';
import { addFigures, toPart } from '../../gate/totals.ts';
import {
  type Fleet,
  type FleetRow,
  headlineDeclarations,
  type HeadlineId,
  headlineIds,
  summarizeFigures,
} from '../../model/index.ts';
import { changeDocument } from '../diff/json.ts';
import { budgetDocument } from '../plan/json.ts';
import { isBroken } from '../sections/budgets.ts';
import { type ReportLayout, stripControlCharacters } from '../text/wrap.ts';
import { printJsonWithItemLines } from '../json.ts';
import { nameQueue } from '../sections/ignored-queues.ts';
import { listTotalRows } from './totals.ts';

/** A CSV column: its header, and a function that reads its value from the result of `check` for one profile. */
type Column = readonly [head: string, cell: (row: FleetRow) => string | number | undefined];

const nameColumn = (id: string, unit: string): string => (unit === '1' ? id : `${id} [${unit}]`);

const toColumn = (id: HeadlineId): Column => [
  nameColumn(id, headlineDeclarations[id].unit),
  ({ summary }) => summary[id] ?? undefined,
];

/** The CSV columns. A header gives the unit in brackets. Keep the order stable, and add new columns at the end. */
const columns: readonly Column[] = [
  ['profile', ({ profile }) => profile],
  ['name', ({ name }) => name],
  ['status', ({ status }) => status],
  ['passes', ({ passes }) => String(passes)],
  ['recommended', ({ summary }) => summary.recommended ?? undefined],
  ['design', ({ summary }) => summary.design ?? undefined],
  ['safe', ({ summary }) => summary.safe?.toString()],
  ...headlineIds.filter((id) => id !== 'bill').map(toColumn),
  ['shards', ({ printed, shards = 1 }) => printed && shards],
  [
    'qualifiers',
    ({ summary }) =>
      Object.entries(summary.qualifiers)
        .map((entry) => entry.join(': '))
        .join('; '),
  ],
  // A profile can be unsafe for a reason that these two do not measure, such as an overloaded store.
  [
    'guarantee',
    ({ protection, summary }) =>
      protection?.guarantee === 'full' && summary.findings.failure > 0 ? undefined : protection?.guarantee,
  ],
  [
    'atRisk [msg/day]',
    ({ protection, summary }) => (protection?.atRisk === 0 && summary.safe === false ? undefined : protection?.atRisk),
  ],
  ['findings.failure', ({ findings }) => findings.filter(({ level }) => level === 'failure').length],
  ['findings.warning', ({ findings }) => findings.filter(({ level }) => level === 'warning').length],
  ['findings.info', ({ findings }) => findings.filter(({ level }) => level === 'info').length],
  ['findings.accepted', ({ accepted = [] }) => accepted.filter(({ finding }) => finding !== undefined).length],
  ['budgets', ({ budgets }) => budgets.length],
  ['budgets.broken', ({ budgets }) => budgets.filter(isBroken).length],
  ['fault', ({ faults }) => faults[0] && `${faults[0].at}: ${faults[0].message}`],
  ['subject', ({ subject }) => subject],
  ['ignoredQueues', ({ ignoredQueues = [] }) => ignoredQueues.map(nameQueue).join('; ')],
  toColumn('bill'),
  ['needsReview', ({ needsReview = false }) => String(needsReview)],
];

/**
 * Renders the results of `check` as CSV (RFC 4180), with a line for each profile and each budget on a total. Text
 * that a spreadsheet would run as a formula is prefixed with an apostrophe.
 */
export function renderFleetCsv(fleet: Fleet): string {
  const lines = [...fleet.rows, ...listTotalRows(fleet)].map((row) =>
    columns.map(([, cell]) => {
      const content = cell(row) ?? '';
      return typeof content === 'string' ? stripControlCharacters(content) : content;
    }),
  );
  return stringify([columns.map(([head]) => head), ...lines], { escape_formulas: true, record_delimiter: 'windows' });
}

type ProfileDocument = CheckDocument['profiles'][number];

/** Renders the results of `check` as JSON, with one profile per line. The text ends with a line break. */
export function renderFleetJson(
  { rows, totals, totalBudgets, differs, changes, budgetChanges }: Fleet,
  { version }: ReportLayout,
): string {
  const sums = summedIds.map((id) => [id, addFigures(rows.map(toPart), id)] as const);
  const head: Omit<CheckDocument, 'profiles'> = {
    schema: 'dedup-planner/check/v2',
    version,
    totals: { ...totals, summary: summarizeFigures(Object.fromEntries(sums)) },
    ...(totalBudgets && { totalBudgets: totalBudgets.map(budgetDocument) }),
    ...(differs !== undefined && { differs }),
    ...(changes && { changes: changes.map(({ row: _row, causes: _causes, ...change }) => changeDocument(change)) }),
    ...(budgetChanges && { budgetChanges }),
  };
  return printJsonWithItemLines(head, 'profiles', rows.map(profileDocument));
}

export const profileDocument = ({ printed: _printed, ...row }: FleetRow): ProfileDocument => ({
  ...row,
  budgets: row.budgets.map(budgetDocument),
});
