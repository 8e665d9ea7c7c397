import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import { readSummary } from '../../../src/tools/observe/summary-file.ts';
import { chdb } from '../../chdb.ts';
import { folderWith } from '../../cli/folder.ts';
import { markedColumns, markedCsv, markedSummary } from './missing-values.ts';
import { options, writeReferenceCsv } from './reference-log.ts';
import { expectReference, printQuery, queryCases } from './warehouse-queries.ts';

test.each(queryCases)('ClickHouse returns the reference summary for $time', async (query) => {
  const table = `(SELECT *, received_at AS ms, ms / 1000 AS seconds,
      fromUnixTimestamp64Milli(ms, 'Asia/Tokyo') AS zoned, fromUnixTimestamp64Milli(ms) AS naive
    FROM file('${writeReferenceCsv()}', CSVWithNames, 'event_id String, received_at Nullable(Int64), part Int32, position Int64'))`;
  const sql = printQuery(query, dialects.clickhouse).replaceAll('`events`', table);
  await expectReference(readSummary(query.time, chdb.query(sql, 'CSVWithNames')), query);
});

test.each(markedColumns)('ClickHouse skips markers of missing values, with the time in $time', (columns) => {
  const path = join(folderWith({ 'log.csv': markedCsv }), 'log.csv');
  const table = `file('${path}', CSVWithNames, 'id String, ts String, day String, clock String, p String, o String')`;
  const sql = summaryQuery('events', columns, options, dialects.clickhouse).replaceAll('`events`', table);
  // Otherwise the CSV reader itself would replace one of the markers.
  const result = chdb.query(`${sql}, format_csv_null_representation = 'none of them'`, 'JSONEachRow');
  expect(readSummary('log', result)).toMatchObject(markedSummary);
});
