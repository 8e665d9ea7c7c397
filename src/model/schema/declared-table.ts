import { parseQuantity, type Unit } from '../../units/index.ts';
import type { InputPath } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import {
  findOwningLibrary,
  type InputValue,
  precedenceOf,
  type Profile,
  type TableSection,
} from '../inputs/profile.ts';
import { isNamedLike } from './column-names.ts';
import { describeContent, isSameName, listAdditions } from './library-table.ts';
import { findMessageKey, findPosition } from './message-key.ts';
import {
  columnDefaults,
  type DeclaredTable,
  indexKinds,
  type TableColumn,
  type TableIndex,
  type ValuePattern,
  valuePatterns,
} from './shape.ts';
import { isVariable, parseSqlType, type SqlType } from './sql-types.ts';

/** One item of a list input, such as a column or an index, with its fields as unparsed text. */
export type Fields = Readonly<Record<string, string>>;

/** The inputs that `findDeclaredTable` reads. */
export const listDeclaredPaths = (section: TableSection): readonly InputPath[] => [
  ...(['columns', 'indexes', 'overrides', 'key'] as const).map((name) => `${section}.table.${name}` as const),
  `${section}.key.length`,
  `${section}.key.order`,
  `${section}.indexes`,
  'library',
  'source.messageSize',
  'practices.expiry',
  ...(section === 'outbox' ? (['outbox.payload'] as const) : []),
];

const isFields = (item: unknown): item is Fields => typeof item === 'object' && item !== null && !Array.isArray(item);

export const listRecords = (value: InputValue | undefined): readonly Fields[] =>
  typeof value === 'object' ? value.flatMap((item: unknown) => (isFields(item) ? [item] : [])) : [];

/** Parses a field as a quantity. A length in bytes may omit its unit, as in SQL. */
export function parseField(text: string | undefined, unit: Unit): number | undefined {
  if (text === undefined) return undefined;
  const parsed = parseQuantity(unit === 'B' && /^[\d.]+$/.test(text) ? `${text} B` : text, unit);
  return parsed.ok ? parsed.value : undefined;
}

/** Splits `tenant, message_id(20)`. The number is a MySQL prefix length. */
export const parseIndexParts = (text: string | undefined): readonly { name: string; prefix: number }[] =>
  (text?.split(',') ?? []).map((part) => ({
    name: part.trim().replace(/\(\d+\)$/, ''),
    prefix: Number(/\((\d+)\)$/.exec(part.trim())?.[1] ?? Infinity),
  }));

function assumeLength(name: string, type: SqlType): number {
  if (['numeric', 'decimal', 'inet', 'cidr'].includes(type.name)) return 6;
  if (type.base === 'jsonb' || isNamedLike('payload', { name })) return 200;
  if (isNamedLike('category', { name })) return 12;
  return isNamedLike('identifier', { name }) || type.modifier === 36 ? 36 : 30;
}

function assumeValues(name: string, type: SqlType): ValuePattern {
  if (type.name.includes('serial')) return 'sequence';
  if (['date', 'enum'].includes(type.name) || type.base === 'boolean' || type.base === 'smallint') return 'few';
  if (type.isTime || isNamedLike('position', { name }) || isNamedLike('arrival', { name })) return 'ascending';
  return isNamedLike('category', { name }) ? 'few' : 'random';
}

function resolveColumn({ name = '', type = '', length, nulls, values, default: given, at }: Fields): TableColumn {
  const sqlType = parseSqlType(type);
  if (sqlType === undefined) throw new Error(`the column type ${type} was not validated`);
  const known = sqlType.length ?? parseField(length, 'B');
  const varies = isVariable({ type: sqlType.base });
  return {
    name,
    type: sqlType.base,
    ...(varies && { length: known ?? Math.min(assumeLength(name, sqlType), sqlType.modifier ?? Infinity) }),
    sqlType,
    isLengthAssumed: varies && known === undefined,
    nulls: parseField(nulls, 'share'),
    values: valuePatterns.find((pattern) => pattern === values) ?? assumeValues(name, sqlType),
    default: columnDefaults.find((kind) => kind === given),
    at,
  };
}

function resolveIndex(fields: Fields, columns: ReadonlyMap<string, TableColumn>): TableIndex {
  const resolve = (text: string | undefined): TableColumn[] =>
    parseIndexParts(text).flatMap(({ name, prefix }) => {
      const column = columns.get(name);
      if (column === undefined) return [];
      return (column.length ?? 0) > prefix ? { ...column, length: prefix } : column;
    });
  return {
    kind: indexKinds.find((kind) => kind === fields['kind']) ?? 'index',
    columns: resolve(fields['columns']),
    included: resolve(fields['include']),
    rows: parseField(fields['rows'], 'share') ?? 1,
    where: fields['where'],
    equalNulls: resolve(fields['equalNulls']),
    at: fields['at'],
  };
}

/** Builds a table from its column and index lists, with defaults for the fields that they omit. */
export function resolveTable(
  columnList: readonly Fields[],
  indexList: readonly Fields[],
  keyName?: InputValue,
): DeclaredTable {
  const columns = columnList.map(resolveColumn);
  const byName = new Map(columns.map((column) => [column.name, column]));
  const indexes = indexList.map((index) => resolveIndex(index, byName));
  const times = columns.filter(({ sqlType }) => sqlType.isTime).toSorted((a, b) => (a.nulls ?? -1) - (b.nulls ?? -1));
  const arrival = times.find((column) => isNamedLike('arrival', column)) ?? times[0];
  return { columns, indexes, ...findMessageKey(columns, indexes, keyName), arrival };
}

const readers = {
  inbox: memoize((profile) => completeTable(profile, 'inbox')),
  outbox: memoize((profile) => completeTable(profile, 'outbox')),
};

/** The table that the profile declares, with overrides and the stated key length, key order and payload applied. */
export const findDeclaredTable = (profile: Profile, section: TableSection = 'inbox'): DeclaredTable | undefined =>
  profile.inputs.has(section === 'inbox' ? 'inbox.table.columns' : 'outbox.table.columns')
    ? readers[section](profile)
    : undefined;

/**
 * A column of the unique key of the inbox that may get a new value in every delivery, such as a bare `id`.
 * Only its name or `inbox.table.key` can say that the value comes from the message.
 */
export function findUnconfirmedKey(profile: Profile): TableColumn | undefined {
  const { key, keyIndex } = findDeclaredTable(profile) ?? {};
  if (
    key === undefined ||
    keyIndex === undefined ||
    profile.inputs.has('inbox.table.key') ||
    findOwningLibrary(profile)
  )
    return undefined;
  const isNamed = isNamedLike('key', key) || isNamedLike('externalKey', key) || findPosition(keyIndex) !== undefined;
  return keyIndex.columns.find((column) => isNamedLike('rowId', column)) ?? (isNamed ? undefined : key);
}

export const findPayload = ({ columns }: DeclaredTable): TableColumn | undefined =>
  columns.find((column) => isVariable(column) && isNamedLike('payload', column) && !/meta/i.test(column.name));

function completeTable(profile: Profile, role: TableSection): DeclaredTable {
  const { inputs } = profile;
  const added = listAdditions(profile, role);
  const columns = [...listRecords(inputs.get(`${role}.table.columns`)?.value), ...added.columns];
  const indexes = [...listRecords(inputs.get(`${role}.table.indexes`)?.value), ...added.indexes];
  const overrides = listRecords(inputs.get(`${role}.table.overrides`)?.value);
  const known = findOwningLibrary(profile, role)?.table;
  const key = known && columns.find(({ name }) => isSameName(name, known.key))?.['name'];
  const table = resolveTable(columns, indexes, inputs.get(`${role}.table.key`)?.value ?? key);
  const stated = (path: `${TableSection}.key.${'length' | 'order'}` | 'outbox.payload'): InputValue | undefined =>
    precedenceOf(profile, path) >= precedenceOf(profile, `${role}.table.columns`) ? inputs.get(path)?.value : undefined;
  const [length, order, size] = [stated(`${role}.key.length`), stated(`${role}.key.order`), stated('outbox.payload')];
  const payload = role === 'outbox' ? findPayload(table) : undefined;
  const completed = columns.map((column): Fields => {
    const isKey = column['name'] === table.key?.name;
    return {
      ...describeContent(profile, role, column['name']),
      ...(isKey && typeof length === 'number' && { length: String(length) }),
      ...(isKey && order !== undefined && { values: order === 'random' ? 'random' : 'ascending' }),
      ...(column['name'] === payload?.name && typeof size === 'number' && { length: String(size) }),
      ...column,
      ...overrides.find(({ name }) => name === column['name']),
    };
  });
  return resolveTable(completed, indexes, table.key?.name);
}

/**
 * The order in which an index on these columns receives new entries. The first column with many distinct values
 * decides, because leading columns with few values only split the index into a few ranges. Returns `few` if there is no
 * such column.
 */
export function findInsertOrder(columns: readonly TableColumn[]): 'ascending' | 'random' | 'few' {
  const values = columns.find((column) => column.values !== 'few' && column.nulls !== 1)?.values ?? 'few';
  return values === 'sequence' ? 'ascending' : values;
}
