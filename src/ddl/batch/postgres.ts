import type { LayoutColumn } from '../../model/index.ts';
import type { Dialect, KeyBatch } from '../dialect.ts';
import { describeKeyForms } from '../message-key.ts';
import type { KeyTable } from '../schedule.ts';
import { findTimeColumn, listNames } from '../table.ts';

/**
 * One statement inserts the keys and reports which messages it inserted them for. Its rows get one time, so that they
 * share an entry of the cleanup index as the plan assumes.
 */
export function batchKeys(sql: Dialect, keys: KeyTable): KeyBatch {
  const { table, layout, keyColumns, cleanup } = keys;
  const names = listNames(layout.primaryKey);
  const key = names.join(', ');
  const printArray = (column: LayoutColumn): string =>
    `CAST(:${column.name}s AS ${sql.types.key(column, keyColumns).replace(/ COLLATE .*/, '')}[])`;
  const fields = listNames(keyColumns);
  const inputs =
    cleanup.kind === 'partitions'
      ? {
          arrays: ['CAST(:event_times AS timestamptz[])', ...keyColumns.map(printArray)],
          fields: ['event_time', ...fields],
          values: [`${sql.partitions.slot(cleanup, 'event_time')} AS ${cleanup.column}`, ...fields],
        }
      : { arrays: keyColumns.map(printArray), fields, values: fields };
  return {
    insert: {
      name: `insert_${table}_batch`,
      hasRows: true,
      sql: `WITH batch AS (
  SELECT place, ${inputs.values.join(', ')}
  FROM unnest(${inputs.arrays.join(', ')}) WITH ORDINALITY AS message (${inputs.fields.join(', ')}, place)
), inserted AS (
  INSERT INTO ${sql.qualify(table)} (${key}, ${findTimeColumn(keys)})
  SELECT ${key}, statement_timestamp() FROM batch ORDER BY ${key}
  ${sql.skipDuplicate(names)} RETURNING ${key}
)
SELECT place, inserted.${names[0]} IS NOT NULL AND place = min(place) OVER (PARTITION BY ${key}) AS is_new
FROM batch LEFT JOIN inserted USING (${key}) ORDER BY place`,
      notes: [
        'Each parameter is an array with one element per message. Returns one row per message, with its place from 1. is_new is true only for the first message with a key that was not stored.',
        ...describeKeyForms(sql, keys),
      ],
    },
  };
}
