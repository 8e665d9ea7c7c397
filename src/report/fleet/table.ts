import { addFigures, toPart } from '../../gate/totals.ts';
import { type FleetRow, headlineDeclarations, type HeadlineId } from '../../model/index.ts';
import { type Block, type Cell, isTrivialBound, type TableColumn, type Text } from '../content.ts';
import { listHeadlineColumns, printHeadline } from '../headline.ts';
import { isBroken } from '../sections/budgets.ts';
import { paragraph } from '../template.ts';
import { markVerdict } from './verdict.ts';

interface Column extends TableColumn {
  /** For one profile, or for all of them. */
  readonly print: (rows: readonly FleetRow[]) => Cell;
  readonly hasTotal: boolean;
}

/** The metric columns. A narrow terminal omits those of lowest priority first, and never one without a priority. */
const figures: readonly (readonly [id: HeadlineId, priority?: number])[] = [
  ['window', 7],
  ['duplicates', 3],
  ['size'],
  ['disk', 1],
  ['ram', 1],
  ['writes', 1],
  ['vcpus', 2],
  ['iops', 5],
  ['cost'],
  ['bill', 1],
];

const hasFigure = (rows: readonly FleetRow[], id: HeadlineId): boolean =>
  rows
    .flatMap(({ printed }) => printed?.results[id] ?? [])
    .some((figure) => !isTrivialBound(figure) && (figure.value > 0 || id === 'size' || id === 'cost' || id === 'bill'));

function countBudgets(rows: readonly FleetRow[]): string {
  const all = rows.flatMap(({ budgets }) => budgets);
  return all.length === 0 ? '–' : `${all.filter((budget) => !isBroken(budget)).length} of ${all.length}`;
}

function listColumns(rows: readonly FleetRow[]): readonly Column[] {
  const results = rows.map((row) => row.printed?.results ?? {});
  const columns = figures
    .filter(([id]) => hasFigure(rows, id))
    .flatMap(([id, priority]) =>
      listHeadlineColumns([id], results).map((column): Column => ({
        ...column,
        ...(priority !== undefined && { priority }),
        print: (some) => column.print({ [id]: addFigures(some.map(toPart), id) }),
        hasTotal: id !== 'window',
      })),
    );
  if (rows.some(({ printed }) => printed !== undefined))
    columns.unshift({
      head: 'design',
      align: 'left',
      priority: 6,
      print: ([row]) => row?.printed?.headline.design ?? '–',
      hasTotal: false,
    });
  if (rows.some(({ budgets }) => budgets.length > 0))
    columns.push({ head: 'budgets', align: 'right', priority: 4, print: countBudgets, hasTotal: true });
  return columns;
}

/** These totals size a database, so they are printed even if their columns do not fit. */
function describeLoad(rows: readonly FleetRow[]): readonly Block[] {
  const parts = (['disk', 'ram', 'vcpus', 'iops'] as const)
    .filter((id) => hasFigure(rows, id))
    .map((id, at): Text => {
      const { label, unit } = headlineDeclarations[id];
      return [
        at === 0 ? '' : ', ',
        printHeadline(addFigures(rows.map(toPart), id)),
        unit === 'B' ? ` of ${label}` : ` ${label}`,
      ].flat();
    });
  return parts.length === 0 ? [] : [paragraph(['Total load: ', ...parts.flat(), '.'])];
}

/** One row for each profile. The totals include the profiles that are not shown. */
export function tabulateFleet(
  rows: readonly FleetRow[],
  shown: readonly FleetRow[],
  withTotals: boolean,
): readonly Block[] {
  const columns = listColumns(rows);
  const lines = shown.map((row): Cell[] => [
    `${markVerdict(row)} ${row.subject ?? row.profile}`,
    ...columns.map(({ print }) => print([row])),
  ]);
  if (withTotals && rows.length > 1 && columns.length > 0)
    lines.push([
      `total (${rows.length.toLocaleString('en')})`,
      ...columns.map(({ print, hasTotal }) => (hasTotal ? print(rows) : '')),
    ]);
  return [
    { kind: 'table', columns: [{ head: 'profile', align: 'left' }, ...columns], rows: lines },
    ...(withTotals ? describeLoad(rows) : []),
  ];
}
