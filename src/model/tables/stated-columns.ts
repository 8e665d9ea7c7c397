import type { InputPath } from '../inputs/index.ts';
import type { Column } from '../inputs/input.ts';
import { choice, type Profile, quantity } from '../inputs/profile.ts';
import { findDeclaredTable } from '../schema/declared-table.ts';
import {
  contentLength,
  defineColumn,
  defineIndex,
  type Layout,
  type LayoutColumn,
  type LayoutIndex,
  listKeyColumns,
} from '../schema/layout.ts';
import type { DeclaredTable, TableColumn } from '../schema/shape.ts';
import { isVariable } from '../schema/sql-types.ts';
import type { TableContext } from './table.ts';

/** A column that the profile states. It has a name only if it comes from the user's existing table. */
export type StatedColumn = Column & Partial<Pick<TableColumn, 'name' | 'values'>>;

/** What the profile says about a table: its key, its extra columns, and the user's own table if they come from one. */
export interface StatedColumns {
  readonly key: readonly StatedColumn[];
  readonly extra: readonly StatedColumn[];
  readonly existing: DeclaredTable | undefined;
}

const isColumn = (item: unknown): item is Column => typeof item === 'object' && item !== null && 'type' in item;

function columnsAt(profile: Profile, path: InputPath): readonly Column[] {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'object' ? value.filter(isColumn) : [];
}

export function readColumns({ profile, section }: Pick<TableContext, 'profile' | 'section'>): StatedColumns {
  const existing = findDeclaredTable(profile, section);
  const own = (existing?.keyIndex?.columns ?? (existing?.key ? [existing.key] : [])).filter(
    ({ sqlType }) => !sqlType.isTime,
  );
  const composite = existing ? own : columnsAt(profile, `${section}.key.columns`);
  const length = quantity(profile, `${section}.key.length`);
  const single = { type: choice(profile, `${section}.key.type`), ...(length !== undefined && { length }) };
  const values = choice(profile, `${section}.key.order`) === 'random' ? 'random' : 'ascending';
  const response = section === 'inbox' ? Math.ceil(quantity(profile, 'inbox.responseSize') ?? 0) : 0;
  const taken = new Set([existing?.arrival, ...own].map((column) => column?.name));
  return {
    key: (composite.length > 0 ? composite : [single]).map((column) => ({ values, ...column })),
    extra: existing?.columns.filter(({ name, nulls }) => !taken.has(name) && nulls !== 1) ?? [
      ...(response > 0 ? [{ type: 'bytes', length: response } as const] : []),
      ...columnsAt(profile, `${section}.columns`),
    ],
    existing,
  };
}

/** A column under the name that `ddl` gives it. */
export const nameColumn = (name: string, column: StatedColumn, traits: Partial<LayoutColumn>): LayoutColumn =>
  defineColumn(name, column.type, {
    ...(isVariable(column) && { length: contentLength(column) }),
    ...(column.values && { values: column.values }),
    declaredAs: column.name,
    ...traits,
  });

export const nameKey = (key: readonly StatedColumn[], single: string, prefix: string): readonly LayoutColumn[] =>
  key.map((column, index) => nameColumn(key.length > 1 ? `${prefix}_${index + 1}` : single, column, { use: 'key' }));

const nameExtra = (column: StatedColumn, index: number): LayoutColumn =>
  nameColumn(`column_${index + 1}`, column, { use: 'extra', nulls: 0 });

export const defineInsertTime = (name: string): LayoutColumn =>
  defineColumn(name, 'timestamp', { use: 'time', default: 'clock' });

/**
 * Adds the extra columns and secondary indexes of the profile to a table, after its insert time. An index on that time
 * takes the place of the cleanup index.
 */
export function addStated(context: TableContext, { extra, existing }: StatedColumns, base: Layout): Layout {
  const afterTime = base.columns.findIndex(({ use }) => use === 'time') + 1;
  const time = base.columns.slice(afterTime - 1, afterTime);
  const added = extra.map(nameExtra);
  const key = listKeyColumns(base);
  const stated: LayoutIndex[] = [];
  for (const wanted of existing ? [] : columnsAt(context.profile, `${context.section}.indexes`)) {
    // The profile gives only the type of an indexed column. Use a column of that type that no other stated index uses,
    // and add a column if there is none.
    const found = [...time, ...added, ...key].find(
      (column) =>
        column.type === wanted.type &&
        (wanted.length === undefined || wanted.length === column.length) &&
        !stated.some(({ columns }) => columns.includes(column)),
    );
    if (found === undefined) added.push(nameExtra(wanted, added.length));
    stated.push(defineIndex(found ? [found] : added.slice(-1)));
  }
  const rename = ({ name }: TableColumn): readonly LayoutColumn[] =>
    name === existing?.arrival?.name ? time : [...added, ...key].filter(({ declaredAs }) => declaredAs === name);
  for (const index of existing?.indexes ?? []) {
    const renamed = defineIndex([...new Set([...index.columns, ...index.included].flatMap(rename))], {
      rows: index.rows,
    });
    const isNew = ![defineIndex([]), defineIndex(key), ...stated].some(({ name }) => name === renamed.name);
    // Copy only B-tree indexes. An index on a jsonb column needs another kind.
    const isTree = !['brin', 'hash'].includes(index.kind) && index.columns.every(({ type }) => type !== 'jsonb');
    if (isNew && isTree && index !== existing?.keyIndex) stated.push(renamed);
  }
  const hasCleanupIndex = base.indexes.some(({ isForCleanup }) => isForCleanup === true);
  const onTime = hasCleanupIndex ? stated.find(({ name }) => name === time[0]?.name) : undefined;
  return {
    columns: base.columns.toSpliced(afterTime, 0, ...added),
    primaryKey: base.primaryKey,
    indexes: [
      ...base.indexes.map((index) => (onTime ? { ...index, isForCleanup: false } : index)),
      ...stated.filter((index) => index !== onTime),
    ],
    existing,
  };
}
