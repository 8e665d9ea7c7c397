import { stringify } from 'csv-stringify/sync';
import type { CheckDocument } from '../../documents/check.ts';
import {
  type Fleet,
  type FleetBudget,
  type FleetFigure,
  type FleetRow,
  headlineDeclarations,
  headlineIds,
} from '../../model/index.ts';
import { fleetFigures } from '../../model/inputs.ts';
import { changeDocument } from '../diff/json.ts';
import { budgetDocument } from '../plan/json.ts';
import { isBroken } from '../sections/budgets.ts';
import { type ReportLayout, stripControlCharacters } from '../text/wrap.ts';
import { printJsonWithItemLines } from '../json.ts';
import { nameQueue } from '../sections/ignored-queues.ts';

/** A CSV column: its header, and a function that reads its value from the result of `check` for one profile. */
type Column = readonly [head: string, cell: (row: FleetRow) => string | number | undefined];

const nameColumn = (id: string, unit: string): string => (unit === '1' ? id : `${id} [${unit}]`);

const toColumn = (id: FleetFigure): Column => [nameColumn(id, fleetFigures[id]), ({ figures }) => figures[id]];

/** The CSV columns. A header gives the unit in brackets. Keep the order stable, and add new columns at the end. */
const columns: readonly Column[] = [
  ['profile', ({ profile }) => profile],
  ['name', ({ name }) => name],
  ['status', ({ status }) => status],
  ['passes', ({ passes }) => String(passes)],
  ['recommended', ({ recommendation }) => recommendation?.design],
  ...(
    [
      'duplicates.total',
      'inbox.rows',
      'inbox.bytes',
      'inbox.insertsPerSecond',
      'inbox.deletesPerSecond',
      'window.coverage',
    ] as const
  ).map(toColumn),
  ['recommended.bytes [B]', ({ recommendation }) => recommendation?.bytes],
  ['recommended.writesPerSecond [row/s]', ({ recommendation }) => recommendation?.writesPerSecond],
  ['findings.failure', ({ findings }) => findings.filter(({ level }) => level === 'failure').length],
  ['findings.warning', ({ findings }) => findings.filter(({ level }) => level === 'warning').length],
  ['findings.info', ({ findings }) => findings.filter(({ level }) => level === 'info').length],
  ['budgets', ({ budgets }) => budgets.length],
  ['budgets.broken', ({ budgets }) => budgets.filter(isBroken).length],
  ['fault', ({ faults }) => faults[0] && `${faults[0].at}: ${faults[0].message}`],
  toColumn('cost.monthly'),
  ['selected', ({ selected }) => selected?.design],
  toColumn('provision.dataBytes'),
  toColumn('provision.writesPerSecond'),
  ['guarantee', ({ protection }) => protection?.guarantee],
  ['atRisk [msg/day]', ({ protection }) => protection?.atRisk],
  ['findings.accepted', ({ accepted = [] }) => accepted.filter(({ finding }) => finding !== undefined).length],
  ['subject', ({ subject }) => subject],
  ['design', ({ summary }) => summary.design ?? undefined],
  ['safe', ({ safe }) => safe?.toString()],
  ...headlineIds.map((id): Column => [
    nameColumn(id, headlineDeclarations[id].unit),
    ({ summary }) => summary[id] ?? undefined,
  ]),
  ['shards', ({ results, shards = 1 }) => results && shards],
  [
    'qualifiers',
    ({ summary }) =>
      Object.entries(summary.qualifiers)
        .map((entry) => entry.join(': '))
        .join('; '),
  ],
  ['ignoredQueues', ({ ignoredQueues = [] }) => ignoredQueues.map(nameQueue).join('; ')],
];

/**
 * Renders the results of `check` for a set of profiles (a fleet) as CSV (RFC 4180), with one profile per line. Text
 * that a spreadsheet would run as a formula is prefixed with an apostrophe.
 */
export function renderFleetCsv({ rows }: Fleet): string {
  const lines = rows.map((row) =>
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
  { rows, totals, differs, changes, budgetChanges }: Fleet,
  { version }: ReportLayout,
): string {
  const head: Omit<CheckDocument, 'profiles'> = {
    schema: 'dedup-planner/check/v1',
    version,
    units: fleetFigures,
    totals,
    ...(differs !== undefined && { differs }),
    ...(changes && { changes: changes.map(({ row: _row, causes: _causes, ...change }) => changeDocument(change)) }),
    ...(budgetChanges && { budgetChanges }),
  };
  return printJsonWithItemLines(head, 'profiles', rows.map(profileDocument));
}

/** Omits `headline` and `results`, which are not part of the JSON schema. `summary` has the same main metrics. */
function profileDocument({
  headline: _headline,
  results: _results,
  replacedBudgets,
  ...row
}: FleetRow): ProfileDocument {
  return {
    ...row,
    budgets: row.budgets.map(checkedBudgetDocument),
    ...(replacedBudgets && { replacedBudgets: replacedBudgets.map(budgetDocument) }),
  };
}

/** Adds the budget's location in its file (`place`), and whether it fails the run (`refused`). */
function checkedBudgetDocument(budget: FleetBudget): ProfileDocument['budgets'][number] {
  const { place, refused } = budget;
  return { ...budgetDocument(budget), ...(place === undefined ? {} : { place }), refused };
}
