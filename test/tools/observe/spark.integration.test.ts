import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { readSummary } from '../../../src/tools/observe/summary-file.ts';
import { folderWith } from '../../cli/folder.ts';
import { writeReferenceCsv } from './reference-log.ts';
import { expectReference, printQuery, queryCases, runJava } from './warehouse-queries.ts';

test('Spark returns the reference summary for every type of time column', { timeout: 600_000 }, async () => {
  const statements = {
    load: `CREATE TEMPORARY VIEW log (event_id STRING, ms BIGINT, part INT, position BIGINT)
      USING csv OPTIONS (path '${writeReferenceCsv()}', header true)`,
    view: `CREATE TEMPORARY VIEW events AS SELECT *, timestamp_millis(ms) AS zoned,
      CAST(timestamp_millis(ms) AS TIMESTAMP_NTZ) AS naive, ms / 1000 AS seconds FROM log`,
    ...Object.fromEntries(queryCases.map((query) => [query.time, printQuery(query, dialects.spark)])),
  };
  const cwd = folderWith(statements);
  await runJava('spark', 'RunSpark.java', Object.keys(statements), cwd);
  for (const query of queryCases) {
    await expectReference(readSummary(query.time, readFileSync(join(cwd, `${query.time}.json`), 'utf8')), query);
  }
});
