// The dedup key in the generated SQL: a CHECK constraint that rejects unset keys, and notes on what to pass as the key.
import { adviseKey, type Layout, type LayoutColumn, uniqueColumns, isOutbox } from '../model/index.ts';
import { isNamedLike, isVariable, type Profile } from '../model/inputs.ts';
import type { Dialect, KeyCheck } from './dialect.ts';
import type { KeyTable, SqlTable } from './schedule.ts';

const nilUuid = '00000000-0000-0000-0000-000000000000';
const nilDigits = nilUuid.replaceAll('-', '');
const nilUuids = [nilUuid, nilDigits];

/** What JavaScript, Java, PHP, Python, Lua, Go and C print when a missing value is formatted as text. */
const missingWords: readonly string[] = ['undefined', 'null', 'NULL', 'None', 'nil', '<nil>', '(null)', 'NaN', 'nan'];

const unsetTexts = ['', ...missingWords, ...nilUuids];

/** For sentences that tell a handler which keys to reject. */
export const unsetPhrase = 'empty, the nil UUID or a word such as "undefined" or "null"';

/** Whether the primary key is a dedup key. In an offsets table or an outbox, equal keys do not discard a message. */
export const holdsMessageKeys = ({ spec }: SqlTable): boolean => spec.role !== 'offsets' && !isOutbox(spec.role);

/** The names of the columns that come from the message, without the partition, the prefix and the handler. */
export const listKeyParts = ({ primaryKey }: Layout): readonly string[] =>
  primaryKey.filter(({ use }) => use === 'key').map(({ name }) => name);

/**
 * The values, as text, that a client sends for a field that was never set. Messages that have one would all share one
 * key. As one part of a key, 0 is an ordinary value, such as the number of a partition.
 */
function listUnsetIn(layout: Layout, { use, type }: LayoutColumn): readonly string[] {
  if (use === 'partition') return [];
  if (use === 'handler' || use === 'prefix') return [''];
  if (type === 'text' || type === 'bytes') return unsetTexts;
  if (type === 'uuid') return nilUuids;
  return ['smallint', 'int', 'bigint'].includes(type) && listKeyParts(layout).length === 1 ? ['0'] : [];
}

/** The values of `listUnsetIn` for all key columns, for code that handles every part of a key as text. */
export function listUnsetValues(table: SqlTable): readonly string[] {
  const { layout } = table;
  if (isJsonArray(table)) return unsetTexts;
  return [...new Set([...unsetTexts, ...layout.primaryKey.flatMap((column) => listUnsetIn(layout, column))])];
}

/** The unique columns that the profile states, if the generated table has other key columns. Otherwise empty. */
function listRenamedColumns({ spec, layout, context }: SqlTable): readonly string[] {
  const key = listKeyParts(layout);
  const printed = new Set(layout.primaryKey.map(({ name }) => name));
  // An arrival time is left out: a duplicate arrives at another time, so it would get a different key.
  const stated = uniqueColumns(context.profile).filter(
    (name) => !isNamedLike('arrival', { name }) && (key.includes(name) || !printed.has(name)),
  );
  const keepsOwnColumns = spec.role === 'call-results' || layout.existing !== undefined;
  return keepsOwnColumns || stated.every((name) => key.includes(name)) ? [] : stated;
}

/** Whether the stated unique columns outnumber the key columns, and so are passed as one JSON array. */
export const isJsonArray = (table: SqlTable): boolean =>
  listRenamedColumns(table).length > listKeyParts(table.layout).length;

/**
 * The condition that no element of a JSON array is unset, with or without quotes. The array is not parsed, so that a
 * key that is not JSON stays valid. The pattern has no question mark, which some drivers would take for a placeholder.
 */
function printElementCheck(sql: Dialect, column: string): string {
  const words = unsetTexts.filter((text) => text !== '').map((text) => text.replaceAll(/[()]/g, '[$&]'));
  // `["a", null]` becomes `,"a",null,`.
  const elements = `replace(replace(replace(${column}, ' ', ''), '[', ','), ']', ',')`;
  return sql.lacksPattern(elements, `,(""|("|)(${words.join('|')})("|)),`);
}

const quoteText = (text: string): string => `'${text}'`;

function listConditions(sql: Dialect, table: SqlTable, column: LayoutColumn): readonly string[] {
  const { name, type, use } = column;
  const values = listUnsetIn(table.layout, column);
  if (values.length === 0) return [];
  if (type === 'uuid') return [sql.checkUuid(name, nilUuid, missingWords.map(quoteText))];
  if (values.length === 1) return [`${name} <> ${isVariable(column) ? "''" : '0'}`];
  const literals = [...values.map(quoteText), ...(type === 'bytes' ? [sql.bytesLiteral(nilDigits)] : [])];
  const hasElements = use === 'key' && type === 'text' && isJsonArray(table);
  return [`${name} NOT IN (${literals.join(', ')})`, ...(hasElements ? [printElementCheck(sql, name)] : [])];
}

export function findKeyCheck(sql: Dialect, sqlTable: SqlTable): KeyCheck | undefined {
  if (!holdsMessageKeys(sqlTable)) return undefined;
  const { table, layout } = sqlTable;
  const condition = layout.primaryKey.flatMap((column) => listConditions(sql, sqlTable, column)).join('\n    AND ');
  return condition === '' ? undefined : { name: `${table}_key_is_set`, condition };
}

export const describeInvalidKey = (sql: Dialect, table: SqlTable): string =>
  `${sql.invalidKeyError(findKeyCheck(sql, table)?.name, table.layout.primaryKey)}: an empty or invalid key. Dead-letter the message.`;

/** Notes on how to bind the key columns that a database driver accepts in several formats. */
export const describeKeyForms = (sql: Dialect, keys: KeyTable): readonly string[] =>
  keys.layout.primaryKey.flatMap((column) => sql.describeKeyForm(column, keys) ?? []);

/** How the unique columns that the profile states become the printed key. */
export function describeUniqueColumns(table: SqlTable): readonly string[] {
  const [stated, key] = [listRenamedColumns(table).join(', '), listKeyParts(table.layout).join(', ')];
  if (stated === '') return [];
  return isJsonArray(table)
    ? [`Pass the JSON array [${stated}] as ${key}. Dead-letter a message that lacks a part.`]
    : [`Pass ${stated} as ${key}.`];
}

/** The advice on which id of a message to use as the dedup key, worded as in the summary. */
function describeKeyChoice(profile: Profile): string {
  const { use, avoid } = adviseKey(profile);
  return `Dedup key: ${use}${avoid === undefined ? '' : ` ${avoid}`}`;
}

export const describeDedupKey = (table: SqlTable): readonly string[] => [
  describeKeyChoice(table.context.profile),
  ...describeUniqueColumns(table),
];
