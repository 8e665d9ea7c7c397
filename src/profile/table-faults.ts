import type { Fault } from '../errors/input-error.ts';
import type { Fields } from '../model/index.ts';
import { listRecords, parseField, parseIndexParts, parseSqlType, type TableSection } from '../model/inputs.ts';
import { tableFieldWords } from './list-value.ts';
import type { Layer } from './merge.ts';
import { locationOf } from './provenance.ts';

type FieldCheck = readonly [isValid: (text: string) => boolean, expected: string];

const oneOf = (words: readonly string[]): FieldCheck => [(text) => words.includes(text), `one of ${words.join(', ')}`];
const fraction: FieldCheck = [(text) => (parseField(text, 'share') ?? Infinity) <= 1, 'a percentage up to 100%'];

function checkTable(merged: Layer, role: TableSection): Fault[] {
  const names = listRecords(merged.get(`${role}.table.columns`)?.value).map(({ name = '' }) => name);
  // Column names are checked only if columns are listed. A profile may have overrides for columns that only a later run
  // with --from reads from the SQL schema.
  const hasColumns = names.length > 0;
  const columns: FieldCheck = [
    (text) => parseIndexParts(text).every(({ name }) => names.includes(name)),
    `columns of the table, separated by commas: ${names.join(', ')}`,
  ];
  const checks: Readonly<Record<string, FieldCheck>> = {
    ...(hasColumns && { name: oneOf(names), columns, include: columns, equalNulls: columns }),
    type: [
      (text) => parseSqlType(text) !== undefined,
      'a SQL type such as varchar(255), jsonb or timestamptz, or "other"',
    ],
    length: [(text) => parseField(text, 'B') !== undefined, 'a size such as 200 B'],
    nulls: fraction,
    rows: fraction,
    ...Object.fromEntries([...tableFieldWords].map(([field, words]) => [field, oneOf(words)])),
  };
  return ['columns', 'indexes', 'overrides', 'key'].flatMap((part) => {
    const statement = merged.get(`${role}.table.${part}`);
    if (statement === undefined) return [];
    const { value } = statement;
    const records: readonly Fields[] = typeof value === 'string' ? [{ name: value }] : listRecords(value);
    return records.flatMap((record, position): Fault[] => {
      const { name = '', type } = record;
      const where = locationOf(statement);
      if (part === 'columns' && type === undefined) return [{ ...where, message: `column ${name} has no type` }];
      if (part === 'columns' && names.indexOf(name) < position)
        return [{ ...where, message: `column ${name} is listed twice` }];
      return Object.entries(record).flatMap(([field, given]) => {
        const check = checks[field];
        if (check === undefined || check[0](given)) return [];
        return { ...where, given, message: `invalid ${field} "${given}"`, expected: check[1] };
      });
    });
  });
}

/** Errors in the column and index lists of the inbox and the outbox. */
export const findTableFaults = (merged: Layer): Fault[] => [
  ...checkTable(merged, 'inbox'),
  ...checkTable(merged, 'outbox'),
];
