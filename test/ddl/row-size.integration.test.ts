import { describe, expect } from 'vitest';
import { loadProfile, plan, renderDdl } from '../../src/index.ts';
import { createSchema } from './database.ts';
import { servers } from './servers.ts';
import { takeTurns } from '../sample-cases.ts';

const rows = 200_000;

/** Random keys from the number `n`, for PostgreSQL and MySQL. */
const keys = [
  [{ type: 'text', length: '30 B' }, 'left(md5(n::text), 30)', 'left(sha2(n, 256), 30)'],
  [{ type: 'text', length: '64 B' }, 'repeat(md5(n::text), 2)', 'sha2(n, 256)'],
  [{ type: 'uuid' }, 'md5(n::text)::uuid', 'unhex(left(sha2(n, 256), 32))'],
  [{ type: 'bigint' }, "('x' || md5(n::text))::bit(60)::bigint", 'conv(left(sha2(n, 256), 15), 16, 10)'],
] as const;

describe.each(servers)('uniqueKey.bytesPerRow on $name', (server) => {
  // One formula serves all three.
  const it = takeTurns(server, servers);
  const isPostgres = server.dialect === 'postgres';

  it.each(keys)('is within 25%% of what the key %j adds to a table', async (key, postgresKey, mysqlKey) => {
    const effect = { system: server.dialect, kind: 'append' };
    const planned = plan(loadProfile({ values: { workload: { throughput: '5/s' }, effect, inbox: { key } } }));
    const { query, runScript } = await (await createSchema(server)).connect();
    await runScript(renderDdl(planned));
    await query('CREATE TABLE plain (id bigint PRIMARY KEY, amount bigint NOT NULL)');
    await query('CREATE TABLE counter (n integer PRIMARY KEY)');
    await query(`INSERT INTO counter VALUES ${Array.from({ length: 1000 }, (_, n) => `(${n})`).join()}`);
    const numbers = `(SELECT a.n * 1000 + b.n AS n FROM counter a, counter b WHERE a.n < ${rows / 1000}) numbers`;
    await query(`INSERT INTO plain SELECT n, 1 FROM ${numbers} ORDER BY n`);
    await query(
      `INSERT INTO your_table (message_key, amount) SELECT ${isPostgres ? postgresKey : mysqlKey}, 1 FROM ${numbers} ORDER BY n`,
    );
    if (!isPostgres) await query('ANALYZE TABLE plain, your_table');
    // InnoDB reserves whole extents, which would distort a table this small.
    const measure = (table: string): string =>
      isPostgres
        ? `pg_total_relation_size('${table}')`
        : `(SELECT sum(stat_value) * @@innodb_page_size FROM mysql.innodb_index_stats
            WHERE database_name = database() AND table_name = '${table}' AND stat_name = 'n_leaf_pages')`;
    const added = (await query(`SELECT ${measure('your_table')} - ${measure('plain')} AS bytes`)).rows[0]?.['bytes'];
    const [measured, estimated = 0] = [Number(added) / rows, planned.figures.get('uniqueKey.bytesPerRow')?.value];
    expect(Math.abs(estimated / measured - 1)).toBeLessThan(0.25);
  });
});
