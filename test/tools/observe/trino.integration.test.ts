import { expect, test } from 'vitest';
import { dialects } from '../../../src/tools/observe/dialects.ts';
import { printQuery, queryCases, runJava } from './warehouse-queries.ts';

test("Trino's parser accepts the Trino queries and rejects the Spark one", async () => {
  const queries = [
    ...queryCases.map((query) => printQuery(query, dialects.trino)),
    printQuery(queryCases[0], dialects.spark),
  ];
  const results = (await runJava('trino', 'ParseTrino.java', queries)).trim().split('\n');
  expect(results).toEqual([...queryCases.map(() => 'ok'), expect.stringMatching(/^line \d+/)]);
});
