import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from '../../../cli/folder.ts';
import { runInMemory } from '../../../cli/program.ts';
import { createDecoys } from '../../connections/decoys.ts';
import { planTable } from './plan-table.ts';

const tenDays = 864_000;
const columns = 'id serial, event_id text not null, received_at timestamptz not null';
/** One row every 100 s for ten days. */
const insert = `insert into inbox (event_id, received_at)
  select 'private' || md5(n::text), timestamptz '2026-01-01Z' + n * interval '100 s' from generate_series(0, 8639) n`;

const relativeError = (actual: unknown, expected: number): number => Math.abs(Number(actual) / expected - 1);

test('reads PostgreSQL through a pooler, changes nothing and prints no values or password', async () => {
  const database = await createDecoys('pgbouncer', { inbox: `${columns}, unique (event_id)` }, [
    insert,
    'analyze inbox',
  ]);
  onTestFinished(database.remove);
  const before = await database.snapshot();
  const { value, findings, figure } = await planTable(database.url, ['inbox.window=7d', 'inbox.freeDisk=1GB']);
  expect(value('inbox.table.columns')).toEqual(['id integer', 'event_id text 39 B', 'received_at timestamptz']);
  expect([value('inbox.measured.rows'), value('inbox.measured.lastId'), value('inbox.measured.deadRows')]).toEqual([
    8640, 8640, 0,
  ]);
  expect(relativeError(value('inbox.measured.retention'), tenDays)).toBeLessThan(0.01);
  expect(relativeError(value('workload.throughput'), 0.01)).toBeLessThan(0.01);
  expect(figure('postgres.leafFill')).toBe(0.69);
  expect(findings['table.cleanup-behind']).toContain('is full in');

  const cwd = folderWith({ 'plan.yaml': 'workload: {throughput: 1/s}' });
  const url = database.url.replace('@', ':hunter22@');
  for (const words of [
    `settings ${url} --write live.yaml`,
    `plan --from ${url} --format json`,
    `diff plan.yaml --from ${url}`,
    `check --from ${url}`,
    'diff plan.yaml live.yaml',
  ]) {
    const { code, stdout, stderr } = await runInMemory(words.split(' '), { cwd });
    expect(code, `${words}: ${stdout}${stderr}`).toBe(0);
    expect(stdout + stderr + readFileSync(join(cwd, 'live.yaml'), 'utf8')).not.toMatch(
      /hunter22|private[\da-f]|2026-01-01/,
    );
  }
  expect(await database.snapshot()).toEqual(before);
});

test('adds up partitions, and names missing statistics, stale statistics and missing privileges', async () => {
  const { url, query, remove } = await createDecoys('postgres', {}, [
    `create table inbox (${columns}, primary key (event_id, received_at)) partition by range (received_at)`,
    `create table inbox_1 partition of inbox for values from ('2026-01-01Z') to ('2026-01-06Z') with (autovacuum_enabled = off)`,
    `create table inbox_2 partition of inbox for values from ('2026-01-06Z') to ('2026-01-11Z') with (autovacuum_enabled = off)`,
    insert,
    'select pg_stat_force_next_flush()',
  ]);
  onTestFinished(remove);
  expect((await planTable(url)).notes).toContain('no statistics');
  await query('analyze inbox_1, inbox_2');
  const { value, findings, notes } = await planTable(url);
  expect(notes).not.toContain('statistics');
  expect([value('inbox.measured.rows'), value('inbox.retention.partition')]).toEqual([8640, tenDays / 2]);
  expect(relativeError(value('workload.throughput'), 0.01)).toBeLessThan(0.01);
  expect(findings['table.arrival-time-in-key']).toContain('received_at');
  await query('delete from inbox_1; select pg_stat_force_next_flush()');
  const stale = await planTable(url);
  expect(stale.notes).toContain('stale');
  expect(stale.value('inbox.measured.deadRows')).toBe(4320);
  expect((await planTable(`${url}?options=-c%20role%3Dpg_read_all_settings`)).notes).toContain(
    'SELECT privilege on the table',
  );
});

test.each([
  ['mysql', 'left(sha2(n, 256), 32)', 'random'],
  ['mariadb', `lpad(n, 32, '0')`, 'ascending'],
] as const)('reads %s', async (service, key, order) => {
  const database = await createDecoys(
    service,
    { inbox: 'event_id varchar(64) primary key, body json, received_at datetime not null' },
    [
      `insert into inbox with recursive d(i) as (select 0 union all select i + 1 from d where i < 59)
      select ${key}, '{}', '2026-01-01' + interval n * 240 second from (select a.i * 60 + b.i as n from d a, d b) s`,
      'analyze table inbox',
    ],
  );
  onTestFinished(database.remove);
  const before = await database.snapshot();
  const { value, reading } = await planTable(database.url);
  expect(value('inbox.store')).toBe(service);
  expect(reading.layer.get('inbox.table.columns')?.value).toContainEqual({
    name: 'event_id',
    type: 'varchar(64)',
    length: '32 B',
    values: order,
  });
  expect(relativeError(value('inbox.measured.retention'), tenDays)).toBeLessThan(0.01);
  // InnoDB samples 20 pages for its row count.
  expect(relativeError(value('workload.throughput'), 1 / 240)).toBeLessThan(0.2);
  expect(await database.snapshot()).toEqual(before);

  const url = new URL(database.url);
  url.username = url.pathname.slice(1);
  await database.query(`create user ${url.username}@'127.0.0.1'`);
  try {
    await database.query(`grant insert on inbox to ${url.username}@'127.0.0.1'`);
    expect((await planTable(url.href)).notes).toMatch(/innodb_table_stats.*SELECT privilege on the table/s);
  } finally {
    await database.query(`drop user ${url.username}@'127.0.0.1'`);
  }
});
