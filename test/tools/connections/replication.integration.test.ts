import { connect, createServer } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { connectMysql } from '../../../src/tools/connections/mysql.ts';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { runInMemory } from '../../cli/program.ts';
import { readSqlBlock } from '../../docs/sql-block.ts';
import { runPassingDrill, startDrill } from '../drill/command.ts';
import { measureJson } from '../measure/measure-json.ts';
import { services } from '../../services.ts';
import { createDecoys } from './decoys.ts';
import { listen } from './listen.ts';
import { createSubscription } from './subscriber.ts';

const drill = { preset: 'payments-ledger', crashes: 2, cause: 'publish-twice' };
const patience = { timeout: 60_000 };

describe('a subscriber of all tables', () => {
  test('still replicates user rows after measure and drill', async () => {
    const { publisher, subscriber, countOrders, countErrors } = await createSubscription();
    await measureJson(publisher.url, '--rows 5000 --churn 1');
    const refused = await startDrill({ ...drill, database: publisher.url }).done;
    expect(refused.code).toBe(3);
    expect(refused.stderr).toMatch(/publication "everything".*Nothing was written.*CREATE DATABASE/);
    await runPassingDrill({ ...drill, database: subscriber.url });
    await publisher.query('INSERT INTO orders VALUES (1)');
    await expect.poll(countOrders, patience).toBe(1);
    expect(await countErrors()).toBe(0);
  });

  test('recovers with the documented SQL after an earlier release broke its replication', async () => {
    const { publisher, subscriber, countOrders, countErrors } = await createSubscription();
    const schema = 'dedup_planner_example';
    await publisher.query(
      `CREATE SCHEMA ${schema}; CREATE TABLE ${schema}.heartbeat (id int PRIMARY KEY, beats bigint)`,
    );
    await publisher.query(`INSERT INTO ${schema}.heartbeat VALUES (1, 0); INSERT INTO orders VALUES (1)`);
    await publisher.query(`UPDATE ${schema}.heartbeat SET beats = 1`);
    await publisher.query(`DROP SCHEMA ${schema} CASCADE; INSERT INTO orders VALUES (2)`);
    await expect.poll(countErrors, patience).toBeGreaterThan(0);
    expect(await countOrders()).toBe(0);
    await subscriber.query(readSqlBlock('../CHANGELOG.md', 'Recovering a stopped subscriber'));
    await expect.poll(countOrders, patience).toBe(2);
  });
});

test('a slot that decodes every table receives no row', async () => {
  const database = await createDecoys('postgres', {}, [
    `SELECT pg_create_logical_replication_slot('capture', 'test_decoding')`,
  ]);
  onTestFinished(database.remove);
  await measureJson(database.url, '--rows 5000');
  expect((await startDrill({ ...drill, database: database.url }).done).stderr).toContain('replication slot "capture"');
  const { rows } = await database.query(
    `SELECT data FROM pg_logical_slot_get_changes('capture', NULL, NULL, 'skip-empty-xacts', '1')`,
  );
  expect(rows).toEqual([]);
});

describe.each(['mysql', 'mariadbWithBinlog'] as const)('the binary log of %s', (service) => {
  const url = services[service];
  async function openAdmin() {
    const { query, close } = await connectMysql(parseStore(url));
    onTestFinished(close);
    return { query, readLogs: async () => (await query('SHOW BINARY LOGS')).rows };
  }

  test('does not grow during measure and drill', async () => {
    const { readLogs } = await openAdmin();
    const before = await readLogs();
    await measureJson(url, '--rows 5000');
    await runPassingDrill({ ...drill, database: url });
    expect(await readLogs()).toEqual(before);
  });

  test('stops a user who cannot switch it off, until the suggested grant', async () => {
    const { query, readLogs } = await openAdmin();
    await query(`CREATE USER prober IDENTIFIED BY 'prober-password'`);
    onTestFinished(async () => void (await query('DROP USER prober')));
    await query('GRANT ALL ON `dedup\\_planner\\_%`.* TO prober');
    const limited = url.replace('root', 'prober:prober-password');
    const before = await readLogs();
    const { code, stderr } = await startDrill({ ...drill, database: limited }).done;
    expect(code).toBe(3);
    expect((await runInMemory(['measure', '--store', limited])).code).toBe(3);
    expect(await readLogs()).toEqual(before);
    await query(`${/GRANT .+ TO/.exec(stderr)?.[0]} prober`);
    await measureJson(limited, '--rows 5000');
  });

  test('is not switched off through a proxy that has its own connection ids', async () => {
    const { hostname, port } = new URL(url);
    const proxy = await listen(
      createServer((client) => {
        const server = connect(Number(port), hostname).on('error', () => client.destroy());
        // The id follows the packet header, the protocol number and the version string.
        server.once('data', (greeting) => greeting.writeUInt32LE(4_000_000, greeting.indexOf(0, 5) + 1));
        client.pipe(server).pipe(client);
      }),
    );
    onTestFinished(proxy.close);
    const { code, stderr } = await runInMemory(['measure', '--store', url.replace(`:${port}`, `:${proxy.port}`)]);
    expect(code).toBe(3);
    expect(stderr).toContain('proxy');
  });
});
