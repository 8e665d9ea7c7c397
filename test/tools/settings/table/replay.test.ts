import { describe, expect, test } from 'vitest';
import { folderWith } from '../../../cli/folder.ts';
import { runInMemory } from '../../../cli/program.ts';
import { planTable } from './plan-table.ts';
import { mysqlScripts, postgresScripts } from './scripts.ts';

const keyless = 'create table inbox (k varchar(9) not null, at timestamp null);\n';
const keyed = 'create table inbox (k varchar(9) primary key);\n';
const run = (files: Record<string, string>, words: string) => runInMemory(words.split(' '), { cwd: folderWith(files) });

test.each([
  ...postgresScripts.map((script) => ['postgres', ...script] as const),
  ...mysqlScripts.map((script) => ['mysql', ...script] as const),
])('%s: %s', async (store, name, statements, indexes) => {
  const { value, notes } = await planTable({ 'a.sql': statements.join(';\n') }, [], [], store);
  expect([value('inbox.store'), value('inbox.table.indexes') ?? []]).toEqual([store, indexes]);
  expect(notes).not.toContain('may differ');
  expect(notes.includes('Skipped')).toBe(name === 'a copy changes nothing');
});

describe('dialects', () => {
  test.each([
    ['SQL Server', { 'a.sql': 'create table [inbox] ([k] int)' }],
    ['SQL Server', { 'a.sql': `${keyed}GO\n` }],
    ['Oracle', { 'a.sql': 'create table inbox (k raw(16), at timestamp with time zone)' }],
    ['SQLite', { 'm/1_a/migration.sql': keyed, 'm/migration_lock.toml': 'provider = "sqlite"' }],
    ['SQLite', { 'd/0_a.sql': 'create table `inbox` (k text)', 'd/meta/_journal.json': '{\n"dialect": "sqlite"}' }],
    ['H2', { 'schema-h2.sql': keyed }],
  ])('%s is named as not supported', async (title, files) => {
    await expect(planTable(files)).rejects.toThrow(new RegExp(`^[^\\n]*${title} SQL is not supported[^\\n]*$`));
  });

  test.each([
    ['mysql', `${keyless}alter table inbox add index i (at)`],
    ['mysql', `# In the server time zone\n${keyless}`],
    ['mysql', "create table inbox (k int(11) comment 'key') default charset=utf8"],
    ['postgres', `${keyless}create table s (engine text check (engine = lower(engine)))`],
    ['postgres', 'create table inbox (k text, key varchar(9), "datetime" int)'],
  ])('%s is detected in %j', async (store, sql) => {
    expect((await planTable({ 'a.sql': sql })).value('inbox.store')).toBe(store);
  });

  test.each(['--database mysql', '--set inbox.store=mariadb', 'p.yaml'])('%s selects the file', async (stated) => {
    const files = {
      'db/schema.mysql.sql': 'create table inbox (my_key char(9) primary key)',
      'db/schema.postgres.sql': 'create table inbox (pg_key uuid primary key)',
      'p.yaml': 'inbox: {store: mysql}',
    };
    expect((await run(files, `plan ${stated} --from db --throughput 1/s`)).stdout).toContain('my_key');
  });

  test('a PostgreSQL schema can still be planned on MySQL', async () => {
    const { notes } = await planTable({ 'a.sql': 'create table inbox (k uuid, at timestamptz)' }, [], [], 'mysql');
    expect(notes).toContain('not written for MySQL');
  });
});

test.each([
  ['stray text', `${keyless}TODO\nalter table inbox add unique (k)`, /a.sql:2: syntax error at or near "TODO"/],
  ['a misspelled object', `${keyless}create uniqe index i on inbox (k)`, /a.sql:2: syntax error/],
  [
    'a misspelled attribute',
    'create table inbox (k int primry key)',
    /a.sql:1: syntax error.*\n.*PostgreSQL, which is assumed/,
  ],
  [
    'a missing comma in MySQL',
    'create table `inbox` (k int primary key at timestamp)',
    /a.sql:1: .*not read: a comma may be missing/,
  ],
  ['a missing comma', 'create table inbox (k int primary key at timestamp)', /a.sql:1: syntax error/],
  ['an open INSERT', `${keyless}insert into t values (1)\nalter table inbox add unique (k)`, /a.sql:3: .*semicolon/],
  ['an open table', 'create table `inbox` (k int)\ncreate unique index u on inbox (k)', /a.sql:2: .*semicolon/],
  ['a NUL byte', 'create table inbox (\nk\0 int)', /a.sql:2: contains a NUL/],
  ['CR line ends', '-- a\rcreate table inbox (\rk int,,)', /a.sql:3: syntax error/],
  ['a truncated dump', `--\n-- PostgreSQL database dump\n--\n${keyless}`, /a.sql:4: the dump is incomplete/],
])('%s is an error', async (_name, sql, message) => {
  await expect(planTable({ 'a.sql': sql })).rejects.toThrow(message);
});

test.each([
  ["do $$ begin execute 'alter table inbox drop constraint ' || c; end $$", 'built or chosen at run time'],
  ['alter table inbox drop constraint inbox_other_key', 'constraint inbox_other_key is not defined'],
])('%s is reported with the table', async (sql, message) => {
  expect((await planTable({ 'a.sql': keyed + sql })).notes).toContain(`The table may differ: a.sql:2: `);
  expect((await run({ 'a.sql': keyed + sql }, 'settings . --format json')).stdout).toContain(message);
});

test.each([
  ['no-break spaces', { 'a.sql': `${keyless}\u00a0alter\u00a0table inbox add primary\u00a0key (k)` }],
  ['Flyway subdirectories', { 'a/V1__a.sql': keyless, 'b/V2__b.sql': 'alter table inbox add primary key (k)' }],
  ['node-pg-migrate', { 'a.sql': `-- Down Migration\ndrop table inbox;\n-- Up Migration\n${keyed}` }],
  ['Play', { '1.sql': `# Inbox\n# --- !Ups\n${keyed}# --- !Downs\ndrop table inbox;` }],
  ['tern', { '1.sql': `${keyed}---- create above / drop below ----\ndrop table inbox;` }],
  ['changesets', { 'a.sql': 'create table inbox (k int)\n--changeset a:2\nalter table inbox add primary key (k)' }],
  ['a snapshot', { 'migrations/1.sql': keyed, 'schema.sql': keyed.replace('inbox', 'public.inbox') }],
  ['a singular name', { 'a.sql': keyed.replace('inbox', '"WebhookEvent"') }],
])('the key is found with %s', async (_name, files) => {
  expect((await planTable(files)).value('inbox.table.indexes')).toEqual(['primary (k)']);
});

test.each([
  ['', true],
  ['alter sequence inbox_id_seq as bigint', false],
])('a widened serial column keeps its sequence: %j', async (sql, runsOut) => {
  const { findings } = await planTable({
    'a.sql': `create table inbox (id serial); alter table inbox alter id type bigint; ${sql}`,
  });
  expect(findings['table.id-runs-out']?.includes('2,147,483,647') ?? false).toBe(runsOut);
});

test.each([
  ['db/schema.rb', 'Rails'],
  ['Migrations/20260101120000_Inbox.cs', 'dotnet ef migrations script'],
  ['alembic/versions/ab12_inbox.py', 'alembic upgrade'],
  ['app/migrations/0001_initial.py', 'sqlmigrate'],
  ['db/changelog/inbox.yaml', 'liquibase update-sql'],
  ['src/migrations/1700000000-Inbox.ts', 'migrations in code'],
])('%s leads to a SQL export', async (file, advice) => {
  const { stdout, stderr } = await run({ [file]: 'a: 1' }, 'settings . --width 400');
  expect(stdout + stderr).toMatch(new RegExp(`${file}.*${advice}`, 's'));
});

test.each(['settings .', 'plan --from . --throughput 1/s'])(
  '%s says in one line that there is no inbox',
  async (words) => {
    const files = { 'a.sql': 'create table orders (k int)', 'c.properties': 'group.id=a\nmax.poll.records=9' };
    const { code, stdout, stderr } = await run(files, words);
    expect([code, stderr]).toEqual([0, 'a.sql: no inbox table was found. If you have one, name it with --table\n']);
    expect(stdout).not.toMatch(/Unreadable|orders/);
  },
);

test('a table that does not exist is not replaced by the first one', async () => {
  const { stderr } = await run({ 'a.sql': 'create table orders (k int)' }, 'settings . --table receipts');
  expect(stderr).toBe('--table: there is no table "receipts". Tables found: orders (a.sql)\n');
});

describe('services with the same table', () => {
  const services = ['billing', 'mail', 'search'];
  const files = Object.fromEntries(
    services.flatMap((name) => [
      [`${name}/src/main/resources/db/migration/V1__inbox.sql`, keyless],
      [`${name}/src/main/resources/application.properties`, `spring.kafka.consumer.group-id=${name}`],
    ]),
  );

  test('each has the findings at its own file', async () => {
    const { reading, notes } = await planTable(files);
    const found = reading.findings.filter(({ rule }) => rule === 'table.no-unique-key');
    expect(found.map(({ file }) => file.split('/')[0])).toEqual(services);
    expect(notes).toMatch(/^Found the inbox table inbox in billing\S+, mail\S+, search\S+$/m);
  });

  test('each is planned with its own definition of the table', async () => {
    const { variants } = (await planTable(files)).reading;
    const owners = variants.map(({ findings }) => findings.find(({ rule }) => rule === 'table.no-unique-key')?.file);
    expect(owners.map((file) => file?.split('/')[0])).toEqual(services);
  });
});

test('a replica count alone is not a JetStream stream', async () => {
  const { stdout } = await run(
    { 'host.json': '{"deploy": {"numReplicas": 2}}' },
    'plan --throughput 1/s --from . --full',
  );
  expect(stdout).toContain('settings.nothing-read');
});

const queue = (seconds: number): string => `resource "aws_sqs_queue" "q" { visibility_timeout_seconds = ${seconds} }`;

test.each([
  { 'schema.sql': keyless, 'migrations/1.sql': keyless, 'migrations/2.sql': 'alter table inbox add unique (k)' },
  { 'a.sql': keyed + keyed.replace('inbox', 'other.inbox') },
  { 'main.tf': queue(60), 'modules/b/main.tf': queue(600) },
])('the suggested selection works %#', async (files) => {
  const { stderr } = await run(files, 'plan --throughput 1/s --from .');
  const example = /for example: (.*)/.exec(stderr)?.[1]?.replaceAll("'", '') ?? '--none';
  const words = `plan --throughput 1/s ${example.includes('--from') ? '' : '--from . '}${example}`;
  expect(await run(files, words)).toMatchObject({ code: 0 });
});

test.each(
  ['postgres', 'mysql'].flatMap((store) => [
    [store, 'claim', '--throughput 9/s --design claim --set effect.kind=external-call'],
    [store, 'stored-position', '--preset payments-ledger'],
  ]),
)('the directory that ddl writes for %s reads back as %s', async (store, design, words) => {
  const cwd = folderWith({});
  await runInMemory(`ddl --database ${store} ${words} --directory sql`.split(' '), { cwd });
  const { stdout } = await runInMemory('settings sql --format json'.split(' '), { cwd });
  expect(JSON.parse(stdout)).toMatchObject({
    unread: [],
    values: expect.arrayContaining([
      expect.objectContaining({ input: 'practices.reliesOn', value: design }),
      expect.objectContaining({ input: 'inbox.store', value: store }),
    ]),
  });
  expect(stdout).not.toContain('table.no-unique-key');
});
