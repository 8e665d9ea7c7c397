import type { InputPath } from '../inputs/index.ts';
import type { FigureDeclaration } from '../formula/figure.ts';
import { type Column, columnTypes } from '../inputs/input.ts';
import { findTable, tablePaths } from '../schema/declared-table.ts';
import type { DeclaredTable, TableColumn } from '../schema/shape.ts';
import { type DerivedInput, type Profile, precedenceOf } from '../inputs/profile.ts';

const shapeKeys = [
  'key.type',
  'key.length',
  'key.columns',
  'key.order',
  'key.groups',
  'columns',
  'indexes',
  'table.columns',
];

/** Whether key, columns or indexes come from a more specific source than the row size, such as a file over a preset. */
export function shapeOverridesRowSize(profile: Profile, table: 'inbox' | 'outbox' = 'inbox'): boolean {
  const weight = precedenceOf(profile, `${table}.rowSize`);
  return shapeKeys.some((key) => precedenceOf(profile, `${table}.${key}`) > weight);
}

/** Whether a stated row size is used instead of the model of the store. */
export const hasFlatRowSize = (profile: Profile, table: 'inbox' | 'outbox' = 'inbox'): boolean =>
  precedenceOf(profile, `${table}.rowSize`) > 0 && !shapeOverridesRowSize(profile, table);

const toColumn = ({ type, length }: Column): Column => ({ type, ...(length !== undefined && { length }) });

const listKeyColumns = ({ keyIndex, key }: DeclaredTable): readonly TableColumn[] =>
  (keyIndex?.columns ?? (key === undefined ? [] : [key])).filter(({ sqlType }) => !sqlType.isTime);

/** Takes derived inputs from the layout of the declared table, if the profile has one. `store.name` reads `name`. */
export function withDeclaredTable(
  derived: Readonly<Record<string, DerivedInput>>,
  layOut: (table: DeclaredTable) => Readonly<Record<string, number>>,
): Record<string, DerivedInput> {
  return Object.fromEntries(
    Object.entries(derived).map(([id, input]) => {
      const value = (profile: Profile): number => {
        const table = findTable(profile);
        return (table && layOut(table)[id.slice(id.indexOf('.') + 1)]) ?? input.value(profile);
      };
      return [id, { ...input, from: [...new Set([...input.from, ...tablePaths])], value }];
    }),
  );
}

/** The column that says when a row came. Every store keeps it beside the key: it tells when the row may go. */
export const receivedAt: Column = { type: 'timestamp' };

/** The columns of the key: a composite key as listed, else the one column of `inbox.key`. */
export function keyColumns(profile: Profile): readonly Column[] {
  const table = findTable(profile);
  const composite = table ? listKeyColumns(table).map(toColumn) : columnsAt(profile, 'inbox.key.columns');
  if (composite.length > 0) return composite;
  const type = columnTypes.find((candidate) => candidate === profile.inputs.get('inbox.key.type')?.value) ?? 'text';
  const length = profile.inputs.get('inbox.key.length')?.value;
  return [{ type, ...(typeof length === 'number' && { length }) }];
}

/** The columns of the row beside the key and the time of arrival. */
export function furtherColumns(profile: Profile): readonly Column[] {
  const table = findTable(profile);
  return table === undefined ? columnsAt(profile, 'inbox.columns') : listFurtherColumns(table).map(toColumn);
}

export function listFurtherColumns(table: DeclaredTable): readonly TableColumn[] {
  const taken = new Set([table.arrival, ...listKeyColumns(table)].map((column) => column?.name));
  return table.columns.filter(({ name, nulls }) => !taken.has(name) && nulls !== 1);
}

/** The columns of the secondary indexes, one each. */
export const indexColumns = (profile: Profile): readonly Column[] => columnsAt(profile, 'inbox.indexes');

/** A number about the columns of the secondary indexes; NaN when there is no such index. */
export function ofIndexes(profile: Profile, number: (columns: readonly Column[]) => number): number {
  const columns = indexColumns(profile);
  return columns.length === 0 ? Number.NaN : number(columns);
}

/** Bytes of content of a text or bytes column; the length of a key when it does not say. */
export const contentLength = (column: Column): number => column.length ?? defaultLength;

/** The default of `inbox.key.length`. */
const defaultLength = 30;

/** A column that grows with the clock: a secondary index on it fills from its right end. */
export const growsWithTime = ({ type }: Column): boolean => type === 'timestamp';

/** Whether the model adds an index for cleanup. It adds none to a declared table. */
export const impliesTimeIndex = (profile: Profile): boolean =>
  !profile.inputs.has('inbox.table.columns') && !indexColumns(profile).some(growsWithTime);

/** The sum of a number for each column. */
export const sumOf = <Item>(columns: readonly Item[], each: (column: Item) => number): number =>
  columns.reduce((sum, column) => sum + each(column), 0);

function columnsAt(profile: Profile, path: InputPath): readonly Column[] {
  const value = profile.inputs.get(path)?.value;
  return typeof value === 'object' ? value.filter(isColumn) : [];
}

function isColumn(item: unknown): item is Column {
  return typeof item === 'object' && item !== null && 'type' in item && columnTypes.some((type) => type === item.type);
}

/**
 * One engine: what a row of the inbox costs in it. Every model declares `inbox.freshHeapBytesPerRow` and
 * `inbox.heapBytesPerRow`, and where the engine has them the same for the unique index and the secondary indexes
 * (`row-bytes.ts` adds them up).
 */
export interface StoreModel {
  /** Its own word in `inbox.store`, and the first part of the names of its figures. */
  readonly id: string;
  readonly name: string;
  /** Other words for it in `inbox.store`. */
  readonly aliases: readonly string[];
  /** Bytes of the longest key that its unique index takes; absent where no key comes near the limit. */
  readonly longestKey?: number;
  /** Figures that the sheet has only with this store. */
  readonly figures: Readonly<Record<string, FigureDeclaration>>;
  /** Figures of the sheet that this store computes in its own way; a row size given flat keeps those of the sheet. */
  readonly replaces: Readonly<Record<string, FigureDeclaration>>;
  /** Numbers that its formulas read and no profile key holds as such. */
  readonly derived: Readonly<Record<string, DerivedInput>>;
  /** Figures that an outbox has only in this store, beside those of its rows. */
  readonly outbox?: Readonly<Record<string, FigureDeclaration>>;
}
