import { randomBytes } from 'node:crypto';
import { connectPostgres } from '../../src/tools/connections/postgres.ts';
import { parseStore } from '../../src/tools/connections/store-url.ts';
import { findMedian } from '../../src/tools/settings/table/live/catalog.ts';
import { readDatabase } from '../../src/tools/settings/table/live/read-database.ts';

const address = parseStore(process.argv[2] ?? '', process.env, '--from');
const schema = `dedup_bench_${randomBytes(6).toString('hex')}`;
const tenDays = 864_000;
const runs = [1e6, 1e7].map((rows) => ({
  rows,
  name: `${schema}.rows_${rows}`,
  times: new Array<number>(),
  rate: 0,
  retention: 0,
}));
const printError = (ratio: number): string => `${(100 * (ratio - 1)).toFixed(2)}%`;

const { query, close } = await connectPostgres(address);
await query(`CREATE SCHEMA ${schema}`);
try {
  for (const { rows, name } of runs) {
    await query(`CREATE UNLOGGED TABLE ${name} WITH (autovacuum_enabled = off) AS
      SELECT n AS event_id, to_timestamp(1.7e9::float8 + n * ${tenDays / rows}::float8) AS received_at
      FROM (SELECT generate_series(1, ${rows}) AS n) numbers`);
    await query(`ANALYZE ${name}`);
  }
  // Alternating between the tables exposes both to the same load.
  for (let round = 0; round < 15; round += 1) {
    for (const run of runs) {
      const start = performance.now();
      const statistics = (await readDatabase(address, [run.name])).get('inbox')?.statistics;
      run.times.push(performance.now() - start);
      run.rate = statistics?.insertRate ?? Number.NaN;
      run.retention = statistics?.retention ?? Number.NaN;
    }
  }
  for (const { rows, times, rate, retention } of runs) {
    const errors = `rate error ${printError((rate * tenDays) / rows)}, retention error ${printError(retention / tenDays)}`;
    process.stdout.write(`${rows} rows: median ${findMedian(times)?.toFixed(0) ?? ''} ms, ${errors}\n`);
  }
} finally {
  await query(`DROP SCHEMA ${schema} CASCADE`);
  await close();
}
