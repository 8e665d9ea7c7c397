import {
  type Layout,
  type LayoutColumn,
  type LayoutIndex,
  placeTable,
  type Store,
  type TableContext,
  type TableSpec,
} from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import { type Dialect, printKeyCheck } from './dialect.ts';
import { findKeyCheck } from './message-key.ts';
import type { SqlTable } from './schedule.ts';

export function layOutTable(profile: Profile, spec: TableSpec, store: Store): SqlTable {
  const placed = placeTable(profile, spec, store);
  // An outbox is always cleaned with DELETE, because dropping an old partition could lose an unpublished event.
  const context: TableContext = spec.role === 'outbox' ? { ...placed, cleanup: 'delete' } : placed;
  return { table: spec.name, spec, context, layout: spec.layOut(context) };
}

export const listNames = (columns: readonly LayoutColumn[]): readonly string[] => columns.map(({ name }) => name);

export function printType({ types }: Dialect, { primaryKey, indexes }: Layout, column: LayoutColumn): string {
  const { use, sqlType, maxLength = 255 } = column;
  if (use === 'partition') return sqlType.name === 'date' ? 'date' : types.slot;
  if (use === 'name') return types.name(maxLength);
  if (use === 'label') return types.label;
  const key = [primaryKey, ...indexes.map(({ columns }) => columns)].find((columns) => columns.includes(column));
  return key === undefined
    ? types.value(column)
    : types.key(
        column,
        key.filter((each) => each.use !== 'partition'),
      );
}

const isSequence = ({ use, values }: LayoutColumn): boolean => use === 'value' && values === 'sequence';

export function printColumn(sql: Dialect, layout: Layout, column: LayoutColumn): string {
  if (isSequence(column)) return `${column.name} ${sql.types.sequence}`;
  const constraint = column.nulls === undefined ? ' NOT NULL' : '';
  const fallback = column.default === 'clock' ? ` DEFAULT ${sql.insertedAt}` : '';
  return `${column.name} ${printType(sql, layout, column)}${constraint}${fallback}`;
}

/** AUTO_INCREMENT needs its index in the same statement. */
const isInline = ({ store }: Dialect, { columns }: LayoutIndex): boolean =>
  store.isClustered === true && columns.every(isSequence);

const printKey = (columns: readonly LayoutColumn[]): string => `(${listNames(columns).join(', ')})`;

/** The longest identifier in PostgreSQL. */
export const longestName = 63;

/** @param at the place of the index in its layout */
export const nameIndex = (table: string, { name }: LayoutIndex, at: number): string =>
  `${table}_${table.length + name.length < longestName ? name : `index_${at + 1}`}`;

export const createIndexes = (sql: Dialect, { table, layout }: SqlTable): readonly { name: string; create: string }[] =>
  layout.indexes.flatMap((index, at) => {
    const name = nameIndex(table, index, at);
    const where = index.where === undefined ? '' : ` WHERE ${index.where}`;
    return isInline(sql, index)
      ? []
      : { name, create: `CREATE INDEX ${name} ON ${sql.qualify(table)} ${printKey(index.columns)}${where}` };
  });

/**
 * The statements that create a table as it was sized: columns, indexes, partitioning and vacuum settings.
 * @param isAtomic creates the indexes with the table in MySQL, which cannot roll back a series of such statements
 */
export function createTable(sql: Dialect, sqlTable: SqlTable, isAtomic = false): readonly string[] {
  const { table, layout, context } = sqlTable;
  const hasAllInline = isAtomic && sql.store.isClustered === true;
  const check = findKeyCheck(sql, sqlTable);
  const items = [
    ...layout.columns.map((column) => printColumn(sql, layout, column)),
    `PRIMARY KEY ${printKey(layout.primaryKey)}`,
    ...(check ? [printKeyCheck(check)] : []),
    ...layout.indexes
      .filter((index) => hasAllInline || isInline(sql, index))
      .map(({ name, columns }) => `KEY ${table}_${name} ${printKey(columns)}`),
  ];
  const partition = layout.columns.find(({ use }) => use === 'partition');
  const partitioning = partition === undefined ? '' : ` ${sql.partitions.clause(partition.name)}`;
  return [
    `CREATE TABLE ${sql.qualify(table)} (\n  ${items.join(',\n  ')}\n${sql.endOfTable}${partitioning}`,
    ...(hasAllInline ? [] : createIndexes(sql, sqlTable).map(({ create }) => create)),
    ...(context.cleanup === 'delete' ? sql.vacuum(table, context).setup : []),
  ];
}

/** What the planned size of a table depends on. */
export function describeSizing(sql: Dialect, { table, layout, context }: SqlTable): readonly string[] {
  const renamed = layout.columns.flatMap(({ name, declaredAs = name }) =>
    declaredAs === name ? [] : `${name} is ${declaredAs}`,
  );
  const origin = `The plan sizes your table as it was read. This one has its columns and B-tree indexes, without their constraints and predicates, and the key and cleanup index of the design${renamed.length === 0 ? '' : `: ${renamed.join(', ')}`}.`;
  return [
    ...(layout.existing === undefined ? [] : [origin]),
    ...(context.cleanup === 'delete' ? sql.vacuum(table, context).notes : []),
  ];
}

/** The column with the time of the insert, by which keys expire. */
export function findTimeColumn({ table, layout }: SqlTable): string {
  const column = layout.columns.find(({ use }) => use === 'time');
  if (column === undefined) throw new Error(`${table} declares no insert time`);
  return column.name;
}
