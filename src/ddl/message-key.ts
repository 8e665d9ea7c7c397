import { type Layout, type LayoutColumn, uniqueColumns } from '../model/index.ts';
import { isNamedLike, isVariable } from '../model/inputs.ts';
import type { Dialect } from './dialect.ts';
import type { SqlTable } from './schedule.ts';

const nilUuid = '00000000-0000-0000-0000-000000000000';

/** In the other tables, equal keys do not discard a message. */
export const holdsMessageKeys = ({ spec }: SqlTable): boolean => spec.role !== 'offsets' && spec.role !== 'outbox';

/** The names of the columns that come from the message, without the partition, the prefix and the handler. */
export const listKeyParts = ({ primaryKey }: Layout): readonly string[] =>
  primaryKey.filter(({ use }) => use === 'key').map(({ name }) => name);

/**
 * The value, as text, that a client sends for a field that was never set. Messages that have it would all share one
 * key. As one part of a key, 0 is an ordinary value, such as the number of a partition.
 */
function findUnsetValue(layout: Layout, column: LayoutColumn): string | undefined {
  if (column.use === 'partition') return undefined;
  if (isVariable(column) && column.type !== 'jsonb') return '';
  if (column.type === 'uuid') return nilUuid;
  return ['smallint', 'int', 'bigint'].includes(column.type) && listKeyParts(layout).length === 1 ? '0' : undefined;
}

/** The same for code that takes every part of a key as text. */
export const listUnsetValues = ({ layout }: SqlTable): readonly string[] => [
  ...new Set(['', ...layout.primaryKey.flatMap((column) => findUnsetValue(layout, column) ?? [])]),
];

/** A constraint that rejects the keys that identify no message. */
export interface KeyCheck {
  readonly name: string;
  readonly condition: string;
}

export function findKeyCheck(sql: Dialect, sqlTable: SqlTable): KeyCheck | undefined {
  if (!holdsMessageKeys(sqlTable)) return undefined;
  const { table, layout } = sqlTable;
  const conditions = layout.primaryKey.flatMap((column) => {
    const value = findUnsetValue(layout, column);
    if (value === undefined) return [];
    return `${column.name} <> ${{ '': "''", '0': '0' }[value] ?? sql.uuidLiteral(value)}`;
  });
  return conditions.length === 0 ? undefined : { name: `${table}_key_is_set`, condition: conditions.join(' AND ') };
}

export const printKeyCheck = ({ name, condition }: KeyCheck): string => `CONSTRAINT ${name} CHECK (${condition})`;

export const describeInvalidKey = (sql: Dialect, table: SqlTable): string =>
  `${sql.invalidKeyError(findKeyCheck(sql, table)?.name)}: an empty or invalid key. Dead-letter the message.`;

/** How the unique columns that the profile states become the printed key. */
export function describeUniqueColumns({ spec, layout, context }: SqlTable): readonly string[] {
  const key = listKeyParts(layout);
  const printed = new Set(layout.primaryKey.map(({ name }) => name));
  // The time of arrival differs for a duplicate.
  const stated = uniqueColumns(context.profile).filter(
    (name) => !isNamedLike('arrival', { name }) && (key.includes(name) || !printed.has(name)),
  );
  if (spec.role === 'call-results' || layout.existing !== undefined || stated.every((name) => key.includes(name)))
    return [];
  if (stated.length <= key.length) return [`Pass ${stated.join(', ')} as ${key.join(', ')}.`];
  return [`Pass the JSON array [${stated.join(', ')}] as ${key.join(', ')}. Dead-letter a message that lacks a part.`];
}
