import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { programPath, services } from '../services.ts';
import { createSchema } from './database.ts';
import { postgres } from './servers.ts';

const service = '--source sqs --database postgres --throughput 50/s';
const print = async (flags: string): Promise<string> => (await runInMemory(['ddl', ...flags.split(' ')])).stdout;
const readReleased = (name: string): string =>
  readFileSync(new URL(`released/0cf7ee7-postgres-${name}.sql`, import.meta.url), 'utf8');

/** Installs a script. `run` is psql without any flag, which continues after an error. */
async function installScript(script: string) {
  const { schema, connect } = await createSchema(postgres);
  const connection = await connect();
  await connection.runScript(script);
  const url = `${services.postgres}?options=-csearch_path%3D${schema}`;
  const queries = [
    'SELECT proname, pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = $1::regnamespace',
    'SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = $1::regnamespace',
    'SELECT relname, relnatts FROM pg_class WHERE relnamespace = $1::regnamespace',
  ];
  return {
    connection,
    run: (input: string) => spawnSync(programPath('psql'), ['-X', url, '-f', '-'], { input, encoding: 'utf8' }).stderr,
    readCatalog: async () => {
      const rows = [];
      for (const query of queries) rows.push((await connection.query(`${query} ORDER BY 1, 2`, [schema])).rows);
      return rows;
    },
  };
}

test.each([
  ['--design time-partitioned-inbox', '--design time-partitioned-inbox --partition-interval 1h', 'not 3600 s long'],
  ['--design inbox-table --key-type uuid --window 14d', '--design inbox-table --window 7d', 'another primary key'],
])('psql changes nothing after the failed check of %s', async (installed, planned, error) => {
  const { run, readCatalog } = await installScript(await print(`${service} ${installed}`));
  const before = await readCatalog();
  const messages = run(await print(`${service} ${planned} --upgrade`));
  expect(messages.match(/ERROR:.*/g)).toEqual([expect.stringContaining(error)]);
  expect(await readCatalog()).toEqual(before);
});

test('psql changes nothing if the last step fails, and everything once it can succeed', async () => {
  const { connection, run, readCatalog } = await installScript(readReleased('outbox'));
  const script = await print('--preset outbox-to-broker --design stored-offsets --resend-window 10h --upgrade');
  const before = await readCatalog();
  await connection.query('BEGIN; LOCK TABLE outbox IN ACCESS SHARE MODE');
  expect(run(script).match(/ERROR:.*/g)).toEqual([expect.stringContaining('lock timeout')]);
  await connection.query('COMMIT');
  expect(await readCatalog()).toEqual(before);
  expect(run(script)).not.toContain('ERROR');
  expect(await readCatalog()).not.toEqual(before);
});

test('a name from the profile cannot end the statement', async () => {
  const flags = `${service} --design inbox-table --set inbox.uniqueColumns=[a$upgrade$b,c]`;
  const { run } = await installScript(await print(flags));
  const script = await print(`${flags} --upgrade`);
  expect(script).toContain('a$upgrade$b');
  expect(run(script)).not.toContain('ERROR');
});
