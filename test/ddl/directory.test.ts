import { appendFileSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { writeFiles } from './write-files.ts';

const write = (cwd: string, ...flags: string[]) =>
  runInMemory(['ddl', '--preset', 'payments-ledger', '--directory', 'db/dedup', ...flags], { cwd });

const [schema, queries] = ['db/dedup/consumer.schema.sql', 'db/dedup/consumer.queries.sql'];
const listTables = (text: string) => text.match(/(?<=^CREATE TABLE )\w+/gm);

test.each([
  ['--preset payments-ledger', 'alerts.yaml consumer.queries.sql consumer.schema.sql'],
  ['--preset payments-ledger --upgrade', 'alerts.yaml consumer.queries.sql consumer.upgrade.sql'],
  ['--preset sqs-fifo-to-dynamodb', 'consumer.queries.mjs consumer.schema.mjs'],
  ['--preset small-webhooks --for redis', 'consumer.apply_once.lua'],
  ['--preset telemetry --for postgres', 'consumer.steps.txt'],
  ['--preset outbox-relay --for mongodb', 'consumer.queries.mjs consumer.schema.mjs producer.steps.txt'],
])('ddl %s writes %s', async (flags, names) => {
  expect((await writeFiles(flags)).names.join(' ')).toBe(names);
});

test("the outbox gets its own files, in the SQL of the producer's database", async () => {
  const { read } = await writeFiles('--preset outbox-relay --set outbox.store=mysql');
  expect(listTables(read('consumer.schema.sql'))).toEqual(['consumer_source', 'inbox']);
  expect(listTables(read('producer.schema.sql'))).toEqual(['outbox']);
  expect(read('consumer.queries.sql')).toContain('VALUES ($1, $2)');
  expect(read('producer.queries.sql')).toContain('VALUES (CAST(? AS BINARY), ?, ?, ?)');
});

test('a query that several transactions use is listed once', async () => {
  const { read } = await writeFiles('--preset payments-ledger');
  expect(read('consumer.queries.sql').match(/(?<=^-- name: ).+/gm)).toEqual([
    'begin :exec',
    'limit_idle :exec',
    'advance_offset :execrows',
    'insert_inbox_key :execrows',
    'commit :exec',
    'read_clock :one',
    'report_progress :execrows',
    'insert_dead_record :execrows',
    'delete_dead_record :execrows',
    'declare_source :execrows',
    'add_partition :exec',
    'resume_partition :one',
    'reset_offset :execrows',
    'clean_inbox :exec',
    'health :one',
  ]);
});

test('it creates the directory, lists its files and replaces them, also after a change of line endings', async () => {
  const cwd = folderWith();
  expect(await write(cwd)).toEqual({ code: 0, stdout: `${schema}\n${queries}\ndb/dedup/alerts.yaml\n`, stderr: '' });
  writeFileSync(join(cwd, schema), readFileSync(join(cwd, schema), 'utf8').replaceAll('\n', '\r\n'));
  expect((await write(cwd, '--for', 'mysql')).code).toBe(0);
  expect(readFileSync(join(cwd, schema), 'utf8')).toContain('InnoDB');
});

test('a file that the tool did not create stops every write, even with --force', async () => {
  const own = '-- My queries, adapted from dedup-planner.\n';
  const cwd = folderWith({ [queries]: own });
  const { code, stderr } = await write(cwd, '--force');
  expect(code).toBe(2);
  expect(stderr).toContain(`${queries}: exists and was not created by dedup-planner`);
  expect(readdirSync(join(cwd, 'db/dedup'))).toEqual(['consumer.queries.sql']);
  expect(readFileSync(join(cwd, queries), 'utf8')).toBe(own);
});

test('check skips the generated alerts.yaml, but reads any other file of that name as a profile', async () => {
  const cwd = folderWith({ 'db/service.yaml': 'extends: payments-ledger\n' });
  await write(cwd);
  expect(await runInMemory(['check', 'db'], { cwd })).toMatchObject({ code: 0, stderr: '' });
  writeFileSync(join(cwd, 'db/dedup/alerts.yaml'), 'workload: { throughput: fast }\n');
  expect((await runInMemory(['check', 'db'], { cwd })).code).toBe(2);
});

test('a link is not followed', async () => {
  const cwd = folderWith({ 'db/dedup/notes.txt': '' });
  symlinkSync('notes.txt', join(cwd, schema));
  expect((await write(cwd)).code).toBe(2);
});

test('an edited file is replaced only with --force', async () => {
  const cwd = folderWith();
  await write(cwd);
  appendFileSync(join(cwd, queries), '-- name: mine\n');
  const { code, stderr } = await write(cwd);
  expect(code).toBe(2);
  expect(stderr).toContain('was edited');
  expect(readFileSync(join(cwd, queries), 'utf8')).toContain('name: mine');
  expect((await write(cwd, '--force')).code).toBe(0);
  expect(readFileSync(join(cwd, queries), 'utf8')).not.toContain('name: mine');
});

test('a file in place of the directory is an input error', async () => {
  const { code, stderr } = await write(folderWith({ db: 'text' }));
  expect(code).toBe(2);
  expect(stderr).toContain('--directory db/dedup: cannot be written');
});
