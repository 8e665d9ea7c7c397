import type { StoreKind } from '../connections/store-url.ts';
import { createDialect as createMysqlDialect } from '../../ddl/mysql.ts';
import { createDialect as createPostgresDialect } from '../../ddl/postgres.ts';
import { printType } from '../../ddl/table.ts';
import {
  configure,
  expiringTable,
  findKeyTable,
  findStatedLayout,
  findStore,
  type Layout,
  type LayoutColumn,
  placeTable,
  plainTable,
  type Store,
  storeOf,
  type TableSpec,
} from '../../model/index.ts';
import {
  choice,
  findCleanupIndex,
  listKeyColumns,
  listSecondaryIndexes,
  listValueColumns,
  type Profile,
  quantity,
} from '../../model/inputs.ts';
import { shapeExistingTable } from './existing-table.ts';
import type { KeyOrder, MeasuredColumn, MeasuredIndex, RowShape, TableShape } from './row-shape.ts';
import { sqliteTypes } from './sqlite/space.ts';

/** A table of a profile, laid out for the measured store. */
export interface MeasuredTable {
  readonly profile: Profile;
  readonly spec: TableSpec;
  readonly store: Store;
  readonly shape: RowShape;
  /** The rows stand for one partition, from which nothing is deleted. */
  readonly isPartition: boolean;
  /** How the load differs from production. */
  readonly notes: readonly string[];
}

/** The key table of the selected design, or the inbox that the profile states if the design has none. */
export const selectTable = (profile: Profile): TableSpec =>
  findKeyTable(configure(profile).choice.selected) ?? findStatedLayout(profile);

/** @throws StoreError if no rows can be generated for the table. */
export function prepareTable(profile: Profile, selected: TableSpec, kind: StoreKind): MeasuredTable {
  const store = findStore(kind);
  if (store === undefined) throw new Error(`there is no store ${kind}`);
  const spec = adaptToStore(profile, selected, store);
  const context = placeTable(profile, spec, store);
  const layout = spec.layOut(context);
  const order = readKeyOrder(profile, layout);
  const dialect = (kind === 'mysql' ? createMysqlDialect : createPostgresDialect)(undefined);
  const typeOf = (column: LayoutColumn): string => {
    if (kind === 'redis') return column.type;
    return kind === 'sqlite' ? sqliteTypes[column.type] : printType(dialect, layout, column);
  };
  const existing = store === dialect.store ? layout.existing : undefined;
  const hasHandler = layout.columns.some(({ use }) => use === 'handler');
  const shape: RowShape = existing
    ? {
        name: 'inbox.table',
        label: 'declared table',
        handlers: 1,
        isClaimed: false,
        ...order,
        ...shapeExistingTable(existing, dialect, order),
      }
    : {
        name: spec.name,
        label: spec.name === plainTable.name ? spec.label : `${spec.label} (${spec.name})`,
        handlers: hasHandler ? Math.ceil(quantity(profile, 'workload.handlers') ?? 1) : 1,
        isClaimed: context.steps.includes('complete-claim'),
        ...order,
        ...shapeLayout(layout, kind, typeOf),
      };
  const isPartition = existing === undefined && context.cleanup === 'drop-partitions';
  const notes = [
    configure(profile).choice.selected.hasUniqueRow === true &&
      'The plan has a unique key on your own table and no dedup table. These sizes are those of the alternative, an inbox table.',
    existing !== undefined && 'Columns are numbered in the order of their declaration.',
    isPartition && 'The rows were loaded as one partition. Partitions are dropped whole, so --churn has no effect.',
    context.steps.length > 1 &&
      !shape.isClaimed &&
      'Rows were inserted in their final state, without the update that completes them.',
    kind === 'redis' && context.cleanup !== 'ttl' && 'Test keys always have a TTL, and the estimate includes it.',
    kind === 'redis' &&
      profile.inputs.has('inbox.key.groups') &&
      'Both sizes are for one key per id, without inbox.key.groups.',
  ].filter((note) => note !== false);
  return { profile, spec, store, shape, isPartition, notes };
}

/** When the measured store is not the one in the profile, gives the inbox a cleanup method that this store supports. */
function adaptToStore(profile: Profile, spec: TableSpec, store: Store): TableSpec {
  if (spec.role !== 'keys' || store === storeOf(profile)) return spec;
  if (store.ttl !== undefined) return expiringTable;
  return placeTable(profile, spec, store).cleanup === 'delete' ? plainTable : spec;
}

function readKeyOrder(profile: Profile, { existing }: Layout): KeyOrder {
  const stated = choice(profile, 'inbox.key.order');
  const ordered = stated === 'random' ? 'ascending' : stated;
  return {
    order: (existing?.key?.values ?? stated) === 'random' ? 'random' : ordered,
    streams: quantity(profile, 'inbox.key.streams') ?? 1,
    jitter: quantity(profile, 'inbox.key.jitter') ?? 0,
  };
}

function shapeLayout(layout: Layout, kind: StoreKind, typeOf: (column: LayoutColumn) => string): TableShape {
  const convert = (column: LayoutColumn): MeasuredColumn => ({
    name: column.name,
    type: column.type,
    ...(column.length !== undefined && { length: column.length }),
    sqlType: typeOf(column),
    nulls: column.nulls,
    values: chooseValues(layout, column),
  });
  // Match the size estimate, which includes a cleanup index only in a SQL store, and never for the user's own table.
  const cleanup = kind === 'redis' ? undefined : findCleanupIndex(layout);
  const secondary = listSecondaryIndexes(layout);
  const indexes = layout.indexes
    .filter((index) => index === cleanup || secondary.includes(index))
    .map((index, at): MeasuredIndex => ({
      name: `index_${at + 1}`,
      kind: 'index',
      use: index === cleanup ? 'cleanup' : 'secondary',
      columns: index.columns.map(convert),
      included: [],
      rows: index.rows,
    }));
  const time = cleanup?.columns[0] ?? layout.columns.find(({ use }) => use === 'time');
  if (time === undefined) throw new Error('a key table has no insert time');
  const primaryKey = (kind === 'redis' ? listKeyColumns(layout) : layout.primaryKey).map(convert);
  return {
    columns: layout.columns.map(convert),
    indexes: [
      { name: 'unique_key', kind: 'primary', use: 'key', columns: primaryKey, included: [], rows: 1 },
      ...indexes,
    ],
    locator: convert(time),
    keyColumns: primaryKey,
    valueColumns: listValueColumns(layout),
  };
}

/**
 * Chooses how the test values of a column are generated. One column of the key identifies the message. In a composite
 * key that the planner lays out, the first non-timestamp column identifies the `stream` (one of several interleaved key
 * sequences), and the remaining columns are constant.
 */
function chooseValues(layout: Layout, column: LayoutColumn): MeasuredColumn['values'] {
  if (column.use === 'partition' || column.use === 'handler') return column.use;
  const key = listKeyColumns(layout);
  if (!key.includes(column)) return column.values;
  const message = key.findLast(({ declaredAs }) => declaredAs === layout.existing?.key?.name) ?? key.at(-1);
  if (column === message) return 'key';
  if (layout.existing !== undefined) return column.values;
  return column === key.find(({ type }) => type !== 'timestamp') ? 'stream' : 'constant';
}
