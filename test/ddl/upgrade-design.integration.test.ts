import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { nilUuid } from './conformance/handler.ts';
import { createSchema } from './database.ts';
import { servers } from './servers.ts';

describe.each(servers)('ddl --upgrade on $name, after the recommendation has changed', (server) => {
  async function installReleased(name: string) {
    const connection = await (await createSchema(server)).connect();
    const file = new URL(`../released/26f382f/sql/${name}.${server.dialect}.sql`, import.meta.url);
    await connection.runScript(readFileSync(file, 'utf8'));
    const upgrade = async (flags: string): Promise<void> => {
      const { code, stdout, stderr } = await runInMemory(
        `ddl --upgrade --database ${server.dialect} ${flags}`.split(' '),
      );
      if (code !== 0) throw new Error(stderr);
      await connection.runScript(stdout);
    };
    return { query: connection.query, upgrade };
  }

  test.each([
    ['inbox-table', '--source sqs --throughput 5/s --design inbox-table'],
    ['offsets', '--source kafka --throughput 2000/s --design stored-offsets'],
  ])('upgrades the named %s of an insert, and keeps its keys', async (name, flags) => {
    const { query, upgrade } = await installReleased(name);
    await query("INSERT INTO inbox (message_key) VALUES ('a')");
    await upgrade(`${flags} --effect insert`);
    await expect(query(`INSERT INTO inbox (message_key) VALUES ('${nilUuid}')`)).rejects.toThrow('inbox_key_is_set');
    expect((await query('SELECT 1 FROM inbox')).rows).toHaveLength(1);
  });

  test.each([
    ['offsets', 'stored-offsets', '--source kafka --throughput 5/s --effect insert'],
    ['time-partitioned-inbox', 'time-partitioned-inbox', '--source rabbitmq --throughput 5/s'],
    ['inbox-table', 'inbox-table', '--source kafka --throughput 2000/s'],
    ['claim', 'claim', '--source sqs --throughput 5/s --set inbox.key.type=uuid'],
  ])('stops at the tables of %s, and names a design that upgrades them', async (name, design, flags) => {
    const { upgrade } = await installReleased(name);
    await expect(upgrade(flags)).rejects.toThrow(
      `Use --design ${design}, or see "Adopting a design" in the manual to change it.`,
    );
    await expect(upgrade(`${flags} --design ${design}`)).resolves.toBeUndefined();
  });

  test('passes a unique key if it is named, or no dedup table is installed', async () => {
    const flags = '--source kafka --throughput 5/s --effect insert';
    const { query, upgrade } = await installReleased('inbox-table');
    await expect(upgrade(flags)).rejects.toThrow('Use --design inbox-table');
    await expect(upgrade(`${flags} --design natural-idempotence`)).resolves.toBeUndefined();
    await query('DROP TABLE inbox');
    await expect(upgrade(flags)).resolves.toBeUndefined();
  });

  test('refers a service without tables to the page on adoption', async () => {
    const connection = await (await createSchema(server)).connect();
    const { stdout } = await runInMemory(['ddl', '--upgrade', '--preset', 'payments-ledger', '--for', server.dialect]);
    await expect(connection.runScript(stdout)).rejects.toThrow(
      /missing.*"Adopting a design" in the dedup-planner manual\.$/,
    );
  });
});
