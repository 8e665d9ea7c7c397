import {
  type Fleet,
  type FleetRow,
  type FleetTotals,
  type Headline,
  headlineDeclarations,
  type HeadlineFigure,
  type HeadlineId,
  toFigure,
} from '../../model/index.ts';
import type { Cell, Table, TableColumn } from '../content.ts';
import { isBroken } from '../sections/budgets.ts';
import { printCost } from '../sections/cost.ts';
import { markVerdict } from './verdict.ts';
import { listHeadlineColumns } from '../headline.ts';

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
  const total = addHeadlines(rows);
  const figures = listHeadlineColumns(shownFigures, [total]);
  const columns: TableColumn[] = [
    { head: 'profile', align: 'left' },
    ...figures,
    ...(cost === undefined
      ? []
      : [{ head: (isBudgeted ? 'added ' : '') + headlineDeclarations.cost.label, align: 'right' } as const]),
    { head: 'findings', align: 'right' },
    ...(withBudgets ? [{ head: 'budgets', align: 'right' } as const] : []),
  ];
  const lines = shown.map((row): Cell[] => [
    `${markVerdict(row)} ${row.subject ?? row.profile}`,
    ...figures.map(({ print }) => print(row.headline ?? {})),
    ...(cost === undefined ? [] : [printCost(priceOf(row) ?? null, mayCostMore(row))]),
    findingsOf(row),
    ...(withBudgets ? [budgetsMet(row)] : []),
  ]);
  const { met, broken, unknown, new: unjudged } = totals.budgets;
  const sum: Cell[] = [
    `total (${rows.length.toLocaleString('en')})`,
    ...figures.map(({ print }) => print(total)),
    ...(cost === undefined ? [] : [printCost(cost, rows.some(mayCostMore))]),
    remarkCounts(totals.findings.failure, totals.findings.warning),
    ...(withBudgets ? [`${met + unjudged} of ${met + broken + unknown + unjudged}`] : []),
  ];
  return { kind: 'table', columns, rows: [...lines, sum] };
}

const mayCostMore = ({ figures, atLeast = [] }: FleetRow): boolean =>
  figures['cost.monthly'] === undefined || atLeast.includes('cost.monthly');

const shownFigures = ['duplicates', 'size', 'writes'] as const;

/** A design without a table adds no size, but an invalid profile or an unknown count leaves a sum open. */
function addHeadlines(rows: readonly FleetRow[]): Partial<Headline> {
  const total: Partial<Record<HeadlineId, HeadlineFigure>> = {};
  for (const id of shownFigures) {
    const known = rows.flatMap(({ headline }) => headline?.[id] ?? []);
    const isOpen = rows.some(({ headline, figures }) =>
      headline?.[id]
        ? (headline[id].bound ?? headline[id].basis) !== undefined
        : id === 'duplicates' || figures['provision.dataBytes'] !== 0,
    );
    const value = known.reduce((sum, figure) => sum + figure.value, 0);
    if (known.length > 0 || !isOpen) total[id] = { ...toFigure(id, value), ...(isOpen && { bound: 'at-least' }) };
  }
  return total;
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
