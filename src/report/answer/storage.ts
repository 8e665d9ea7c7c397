import {
  allTables,
  designOf,
  type DesignVerdict,
  expiringTable,
  listTables,
  listTerms,
  metricOf,
  offsetsTable,
  plainTable,
  type Plan,
  rowSizeBasis,
  shortTable,
  storeOf,
  type TableSpec,
} from '../../model/index.ts';
import { type Amount, amountOf, type Cell, isSlowRate, type Section, type TableColumn, toDaily } from '../content.ts';
import { tableOf } from '../template.ts';
import { isAssumed } from './workload.ts';

const labels = ['rows', 'size', 'inserts/s', 'updates/s', 'deletes/s'] as const;

const rowSizeNotes = {
  assumed: ' (row size assumed)',
  measured: ' (row size measured)',
  modelled: '',
  stated: '',
} as const;

type Cells = Readonly<Record<(typeof labels)[number], Cell | undefined>>;

/** The tables that these systems allow, side by side. An arrow marks those of the selected design. */
export function summarizeStorage(plan: Plan): Section | undefined {
  const selected = listTables(plan.profile, designOf(plan.assessment));
  const columns = listCompared(plan, selected)
    .map((table) => ({ table, cells: describeTable(plan, table) }))
    .filter(({ cells }) => labels.some((label) => cells[label] !== undefined));
  const heads = columns.map(({ table }): TableColumn => {
    const head =
      table === expiringTable && storeOf(plan.profile).medium === 'memory'
        ? 'dedup keys'
        : (table.heading ?? table.label);
    return { head: selected.includes(table) ? `→ ${head}` : head, align: 'right' };
  });
  const rows = labels
    .filter((label) => columns.some(({ cells }) => cells[label] !== undefined))
    .map((label) => [
      isDaily(plan) ? label.replace(/\/s$/, '/day') : label,
      ...columns.map(({ cells }) => cells[label] ?? '–'),
    ]);
  const table = tableOf([{ head: '', align: 'left' }, ...heads], rows);
  return table && { title: `Storage and writes${rowSizeNotes[rowSizeBasis(plan.profile)]}`, blocks: [table] };
}

/** More do not fit in 80 columns. */
const mostTables = 4;

/** The selected and recommended tables, and those of the other possible designs while there is room. */
function listCompared(plan: Plan, selected: readonly TableSpec[]): readonly TableSpec[] {
  const possible = plan.designs
    .filter((verdict) => verdict.rejection?.step !== 'possible' && !isNeedlessCleanup(plan, verdict))
    .flatMap((verdict) => designOf(verdict).tables);
  const needsNoKeys = selected.includes(offsetsTable) && !selected.includes(shortTable);
  const others = allTables.filter((table) => possible.includes(table) && !(needsNoKeys && table === shortTable));
  const shown = [...new Set([...selected, ...designOf(plan.recommendation).tables, ...others])].slice(
    0,
    Math.max(mostTables, selected.length),
  );
  return allTables
    .filter((table) => shown.includes(table))
    .toSorted((a, b) => Number(a.role === 'outbox') - Number(b.role === 'outbox'));
}

function describeTable(plan: Plan, table: TableSpec): Cells {
  const rate = (name: string): Cell | undefined => {
    const amount = amountOf(plan, metricOf(table, `${name}PerSecond`));
    return amount && formatCell(isDaily(plan) ? toDaily(amount) : amount);
  };
  return {
    ...describeSize(plan, table),
    'inserts/s': rate('inserts'),
    'updates/s': rate('updates'),
    'deletes/s': rate('deletes'),
  };
}

/** Given as a rate where the partition count is unknown. */
function describeSize(plan: Plan, table: TableSpec): Pick<Cells, 'rows' | 'size'> {
  const { rows = '', bytes = '' } = listTerms(table);
  if (table === offsetsTable && isAssumed(plan, 'source.partitions')) {
    return {
      rows: cellOf(plan, 'position.rowsPerPartition', ' per partition'),
      size: cellOf(plan, 'position.bytesPerPartition', '/partition'),
    };
  }
  return { rows: cellOf(plan, rows), size: cellOf(plan, bytes) };
}

const isDaily = (plan: Plan): boolean => isSlowRate(plan.figures.get('inbox.insertsPerSecond')?.value ?? 0);

const formatCell = (amount: Amount | undefined, suffix = ''): Cell | undefined =>
  amount === undefined || amount.value === 0 ? undefined : [{ ...amount, bare: true }, suffix];

const cellOf = (plan: Plan, id: string, suffix = ''): Cell | undefined => formatCell(amountOf(plan, id), suffix);

/** Whether a design deletes rows in batches on a store that has a TTL, although neither plan nor user chose that. */
export function isNeedlessCleanup({ profile, review }: Plan, { key, rejected }: DesignVerdict): boolean {
  const isUnchosen = rejected !== undefined && key !== review?.key;
  return designOf({ key }).tables.includes(plainTable) && isUnchosen && storeOf(profile).ttl !== undefined;
}
