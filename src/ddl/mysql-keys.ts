// How MySQL turns the value of a message into a stored key. Batches and single statements share these expressions.
import type { LayoutColumn } from '../model/index.ts';
import { isVariable } from '../model/inputs.ts';
import type { Dialect } from './dialect.ts';
import type { KeyTable } from './schedule.ts';

export const decodeHex = (text: string): string => `unhex(replace(${text}, '-', ''))`;

/**
 * A driver can bind a number as a double, which prints as 1.735689600123456e15 where the JSON of a batch has digits.
 * The pattern has no question mark, which some drivers would take for a placeholder.
 */
const isDouble = (value: string): string => `CONVERT(${value} USING latin1) REGEXP '^(-|)[1-9][.][0-9]+e(1[5-9]|20)$'`;

const isText = ({ type, use }: LayoutColumn): boolean => type === 'text' && use === 'key';

/**
 * The SQL expression that converts `value`, a binary string, to the stored key. A UUID that is neither 16 bytes nor 32
 * hex digits becomes NULL, because binary(16) would pad it.
 */
export function spellKey(column: LayoutColumn, value: string): string {
  if (column.type === 'uuid')
    return `CASE WHEN length(${value}) = 16 THEN ${value}\n    WHEN length(replace(${value}, '-', '')) = 32 THEN ${decodeHex(value)} END`;
  return isText(column) ? `if(${isDouble(value)},\n    CAST(${value} AS decimal(21)), ${value})` : value;
}

/**
 * The SQL expression for a bound key. If the table also has batch statements, a subquery normalizes the key as they do.
 * In an UPDATE, that subquery would stop MariaDB from using the index, but such tables are only inserted into.
 */
export const printKeyParameter: Dialect['keyParameter'] = (column, keys) => {
  // Without the cast, a key bound as a number would be compared without the index. Once a number has been bound, a
  // prepared INSERT would also store the string "07" as "7".
  const value = `CAST(:${column.name} AS BINARY)`;
  const spelled = keys?.isBatched === true ? spellKey(column, 'id') : 'id';
  // The subquery names the value, so that the statement takes it only once.
  if (spelled !== 'id') return `(SELECT ${spelled}\n  FROM (SELECT ${value} AS id) AS given)`;
  return isVariable(column) ? value : `:${column.name}`;
};

export const describeKeyForm: Dialect['describeKeyForm'] = ({ name, type, use }, { isBatched }) => {
  if (use === 'partition') return 'Pass the event time in seconds, not milliseconds.';
  if (type === 'uuid') return `Pass ${name} as 16 bytes${isBatched ? ' or as text' : ', not as text'}.`;
  if (type === 'bytes') return `Pass ${name} as bytes here. Hex text would be another key.`;
  // If the server prepares a statement again while a number is bound, it converts later strings, despite any cast.
  const repair = isBatched ? ' The pattern restores the digits of a number that was bound as a double.' : '';
  return type === 'text' && use !== 'handler'
    ? `Bind ${name} as a string, even if it is a number.${repair}`
    : undefined;
};

/**
 * Upgrade statements that rewrite text keys stored with an exponent, such as 1.735689600123456e15, as plain digits.
 * IGNORE skips a row if its key is already stored as digits too. They use READ COMMITTED, because at the default
 * isolation level the scan would block every insert.
 */
export const respellKeys = (table: string, { keyColumns, isBatched }: KeyTable): readonly string[] =>
  keyColumns
    .filter((column) => isBatched && isText(column))
    .flatMap(({ name }) => [
      'SET TRANSACTION ISOLATION LEVEL READ COMMITTED',
      'START TRANSACTION',
      `UPDATE IGNORE ${table} SET ${name} = CAST(${name} AS decimal(21))\nWHERE ${isDouble(name)}`,
      'COMMIT',
    ]);

export const listInvalidKeyErrors: Dialect['invalidKeyError'] = (_constraint, key) => {
  const notHex = key.some(({ type }) => type === 'uuid') ? ', 1411' : '';
  const notSeconds = key.some(({ use }) => use === 'partition') ? ', 1441, 1690' : '';
  return `Error 1048, 1264, 1265, 1366, 1406${notHex}${notSeconds}, 3819 or 4025`;
};
