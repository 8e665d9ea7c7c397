import { describe, expect, test } from 'vitest';
import { folderWith } from '../../../cli/folder.ts';
import { runInMemory } from '../../../cli/program.ts';
import { planTable } from './plan-table.ts';

async function readShape(files: Record<string, string>): Promise<string> {
  const { value } = await planTable(files);
  return [value('inbox.store'), value('inbox.table.columns'), value('inbox.table.indexes')].flat().join('; ');
}

describe('migration formats', () => {
  test('Flyway runs by version and skips undo scripts', async () => {
    const files = {
      'V1__a.sql':
        'create table ${schema}.t (id serial primary key, k text unique, old int); create index on t (old, k)',
      'V1_1__b.sql': 'alter table t rename to inbox; alter table inbox drop old, drop constraint t_k_key',
      'V2__c.sql': 'alter table inbox rename k to event_id; create index i on inbox (event_id)',
      'U2__c.sql': 'drop table inbox',
      'V10__d.sql':
        'alter index i rename to j; drop index j; alter table inbox alter event_id type uuid using event_id::uuid, add unique (event_id);\n-- +goose Down\ndrop table inbox',
    };
    expect(await readShape(files)).toBe('postgres; id serial; event_id uuid; primary (id); unique (event_id)');
  });

  test('Prisma directories, with a byte order mark and a DO block', async () => {
    const files = {
      '20240101_a/migration.sql': `\uFEFFCREATE TYPE "S" AS ENUM ('a');\r\nCREATE TABLE "ProcessedEvent" ("eventId" TEXT NOT NULL, "s" "S");`,
      '20240202_b/migration.sql':
        '/* covers `eventId` */ DO $x$ BEGIN IF true THEN CREATE UNIQUE INDEX u ON "ProcessedEvent"("eventId"); END IF; END $x$;',
    };
    expect(await readShape(files)).toBe('postgres; eventId text; s enum; unique (eventId)');
  });

  test('pg_dump with data, functions and partitions', async () => {
    const dump = `\\restrict abc
CREATE FUNCTION f() RETURNS void AS $$ BEGIN; DROP TABLE inbox; END $$ LANGUAGE plpgsql;
CREATE TABLE public.inbox (key character varying(40) NOT NULL, day date) PARTITION BY RANGE (day);
CREATE TABLE public.inbox_1 (key character varying(40) NOT NULL, day date);
ALTER TABLE ONLY public.inbox ATTACH PARTITION public.inbox_1 DEFAULT;
COPY public.inbox_1 (key, day) FROM stdin;\nit's\t\\N\n\\.
ALTER TABLE ONLY public.inbox ADD CONSTRAINT p PRIMARY KEY (day, key);`;
    expect(await readShape({ 'dump.sql': dump })).toBe('postgres; key varchar(40); day date; primary (day, key)');
  });

  test('mysqldump followed by alterations', async () => {
    const dump = `/*!40101 SET NAMES utf8 */; # it's a dump
DROP TABLE IF EXISTS \`t\`;
CREATE TABLE \`t\` (\`id\` int unsigned NOT NULL AUTO_INCREMENT, \`key\` varchar(255) COLLATE utf8mb4_bin COMMENT 'a unique key ',
  at datetime(6) DEFAULT CURRENT_TIMESTAMP(6), user int, x enum('a','b'), PRIMARY KEY (\`id\`), KEY k (at DESC, x) USING BTREE, KEY (x),
  CONSTRAINT f FOREIGN KEY (user) REFERENCES u (id)) ENGINE=InnoDB /*!50100 PARTITION BY RANGE (to_days(at)) (PARTITION p VALUES LESS THAN (1)) */;
INSERT INTO t VALUES ('it\\'s;'); RENAME TABLE t TO inbox; DROP INDEX x ON inbox;
ALTER TABLE inbox CHANGE \`key\` event_id char(26) NOT NULL, DROP x, MODIFY user bigint, ADD UNIQUE KEY u (event_id(20)), ALGORITHM=INPLACE;`;
    expect(await readShape({ 'dump.sql': dump })).toBe(
      'mysql; id int unsigned; event_id char(26); at datetime(6); user bigint; primary (id); index (at); index (user); unique (event_id(20))',
    );
    expect((await planTable({ 'dump.sql': dump })).value('inbox.retention.kind')).toBe('drop-partitions');
  });

  test.each(
    ['postgres', 'mysql'].flatMap((store) =>
      ['inbox-table', 'time-partitioned-inbox'].map((design) => [store, design] as const),
    ),
  )('the output of ddl for %s, %s', async (store, design) => {
    const set = [
      `inbox.store=${store}`,
      `design=${design}`,
      'producer.stableEventTime=true',
      'inbox.key.type=varchar',
      'inbox.columns=[{type: jsonb}, {type: bool}]',
    ];
    const { stdout, stderr } = await runInMemory([
      'ddl',
      '--throughput',
      '100/s',
      ...set.flatMap((each) => ['--set', each]),
    ]);
    expect(stdout, stderr).toMatch(/ jsonb?,\n.* boolean/);
    const { value, findings, notes } = await planTable({ 'a.sql': stdout });
    expect(value('inbox.store')).toBe(store);
    expect(notes).not.toContain('Skipped');
    expect(Object.keys(findings)).toEqual(['table.cleanup-unknown', 'table.assumed-width']);
  });
});

test('an outbox table fills the outbox, and outbox.payload its payload', async () => {
  const files = { 'a.sql': 'create table outbox (id bigserial primary key, payload jsonb not null)' };
  const { figure, value } = await planTable(files, ['outbox.payload=500 B', 'outbox.rowRetention=1d']);
  expect(value('inbox.store')).toBeUndefined();
  // Header 24, id 8, payload 4 + 500, line pointer 4.
  expect(figure('outbox.postgres.heapTuple')).toBe(540);
});

test.each([
  ['create table inbox (a int); create table idempotency_keys (a int)', /several tables.*inbox.*idempotency_keys/],
  ['create table orders (a int)', /^a.sql: no inbox table was found[^\n]*$/],
  ['create table inbox (\na int,\nb int,,)', /a.sql:3: syntax error/],
  ['create table inbox (a int);\ncreate index on inbox (b)', /a.sql:2: table inbox has no column b/],
  ["create table inbox (a int);\nselect '", /a.sql:2: a quote or comment is not closed/],
  ['create table `inbox` (a int', /a.sql:1: a parenthesis/],
  [`create table inbox (a int default ${'('.repeat(70)}`, /deeper than 64/],
  [' '.repeat(2 ** 22 + 1), /larger than 4 MiB/],
])('rejects unusable SQL %#', async (sql, message) => {
  await expect(planTable({ 'a.sql': sql })).rejects.toThrow(message);
});

test('an error in another table is a note', async () => {
  const { notes } = await planTable(
    { 'a.sql': 'create table x (,); create table orders (id uuid primary key)' },
    [],
    ['orders'],
  );
  expect(notes).toMatch(/inbox table orders.*Skipped SQL.*a.sql:1/s);
});

test('a written profile, new or updated, plans like its migrations', async () => {
  const cwd = folderWith({
    'a.sql': 'create table inbox (id bigserial primary key, handler text, key text, unique (handler, key))',
  });
  const run = (words: string) => runInMemory(words.split(' '), { cwd });
  const readSize = async (source: string) =>
    /[\d.]+ GB/.exec((await run(`explain inbox.bytes ${source} --throughput 100/s`)).stdout)?.[0];
  const expected = await readSize('--from a.sql');
  expect(expected).toBeDefined();
  for (const verb of ['Written', 'Updated']) {
    expect((await run('settings a.sql --write p.yaml')).stderr).toContain(verb);
    expect(await readSize('p.yaml')).toBe(expected);
  }
});

test.each([['plan'], ['diff', 'preset:payments-ledger']])(
  '%s does not echo a URL given as a profile',
  async (...words) => {
    const { stderr } = await runInMemory([...words, 'postgres://user:hunter22@db.invalid/app']);
    expect(stderr).toContain('use --from URL');
    expect(stderr).not.toContain('hunter22');
  },
);
