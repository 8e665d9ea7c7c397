import type { Fleet, FleetFigure, FleetRow, FleetTotals } from '../../model/index.ts';
import { fleetFigures } from '../../model/inputs.ts';
import type { Cell, Table, TableColumn } from '../content.ts';
import { isBroken } from '../sections/budgets.ts';
import { printCost } from '../sections/cost.ts';
import { markVerdict } from './verdict.ts';

/** What a table shows for a number that does not apply. */
const absent = '–';

/** One line a profile, and the sums of all profiles below, also of those that are not shown. */
export function fleetTable({ rows, totals }: Fleet, shown: readonly FleetRow[]): Table {
  const withBudgets = rows.some(({ budgets }) => budgets.length > 0);
  // A budget on the change in the bill must agree with the column above it.
  const isBudgeted = rows.some(({ budgets }) => budgets.some(({ figures }) => figures.includes('cost.monthly')));
  const priceOf = ({ figures, headlineCost }: FleetRow | FleetTotals): number | undefined =>
    isBudgeted ? figures['cost.monthly'] : headlineCost;
  const cost = priceOf(totals);
  const columns: TableColumn[] = [
    { head: 'profile', align: 'left' },
    { head: 'duplicates', align: 'right', oneUnit: true },
    { head: 'peak size', align: 'right' },
    { head: 'writes', align: 'right', oneUnit: true },
    ...(cost === undefined ? [] : [{ head: 'per month', align: 'right' } as const]),
    { head: 'findings', align: 'right' },
    ...(withBudgets ? [{ head: 'budgets', align: 'right' } as const] : []),
  ];
  const lines = shown.map((row): Cell[] => [
    `${markVerdict(row)} ${row.profile}`,
    ...numbers(row.figures, row.atLeast),
    ...(cost === undefined ? [] : [printCost(priceOf(row) ?? null, mayCostMore(row))]),
    findingsOf(row),
    ...(withBudgets ? [budgetsMet(row)] : []),
  ]);
  const { met, broken, unknown, new: unjudged } = totals.budgets;
  const sum: Cell[] = [
    `total (${rows.length.toLocaleString('en')})`,
    ...numbers(
      totals.figures,
      shownFigures.filter((id) => rows.some((row) => mayBeMore(row, id))),
    ),
    ...(cost === undefined ? [] : [printCost(cost, rows.some(mayCostMore))]),
    remarkCounts(totals.findings.failure, totals.findings.warning),
    ...(withBudgets ? [`${met + unjudged} of ${met + broken + unknown + unjudged}`] : []),
  ];
  return { kind: 'table', columns, rows: [...lines, sum] };
}

const mayBeMore = ({ figures, atLeast = [] }: FleetRow, id: FleetFigure): boolean =>
  figures[id] === undefined || atLeast.includes(id);

const mayCostMore = (row: FleetRow): boolean => mayBeMore(row, 'cost.monthly');

/** Size and writes are those of the selected design; `inbox.*` describes an inbox even if none is built. */
const shownFigures: readonly FleetFigure[] = ['duplicates.total', 'provision.dataBytes', 'provision.writesPerSecond'];

function numbers(figures: FleetRow['figures'], atLeast: readonly FleetFigure[] = []): Cell[] {
  return shownFigures.map((id) => amount(id, figures[id], atLeast.includes(id)));
}

function amount(figure: FleetFigure, value: number | undefined, isLeast = false): Cell {
  if (value === undefined) return absent;
  if (value === 0 && isLeast) return 'unknown';
  return { value, unit: fleetFigures[figure], ...(isLeast && { bound: 'at-least' }) };
}

function findingsOf({ findings }: FleetRow): string {
  const count = (level: string): number => findings.filter((finding) => finding.level === level).length;
  return remarkCounts(count('failure'), count('warning'));
}

/** Failures and warnings: `2 ✗ 1 !`. */
function remarkCounts(failures: number, warnings: number): string {
  const parts = [...(failures === 0 ? [] : [`${failures} ✗`]), ...(warnings === 0 ? [] : [`${warnings} !`])];
  return parts.length === 0 ? absent : parts.join(' ');
}

function budgetsMet({ budgets }: FleetRow): string {
  if (budgets.length === 0) return absent;
  return `${budgets.filter((budget) => !isBroken(budget)).length} of ${budgets.length}`;
}
