import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../../systems/libraries/run.ts';
import { createDecoys } from '../../connections/decoys.ts';
import { planTable } from './plan-table.ts';

const metric = 'inbox.freshSecondaryIndexBytesPerRow';

test.each([
  ['text', 'create index hashed on inbox using hash (body)', `rpad(n::text, 300, 'x')`],
  ['text', 'create index hashed on inbox using hash (lower(body))', 'md5(n::text)'],
  ['text', 'alter table inbox add constraint hashed exclude using hash (body with =)', 'md5(n::text)'],
  ['timestamptz', 'create index hashed on inbox using hash (body)', 'to_timestamp(n)'],
])('the hash index estimate is within 10% of PostgreSQL: %s, %s', async (type, index, value) => {
  const definition = [`create unlogged table inbox (message_id bigint primary key, body ${type} not null)`, index];
  // Below 160,000 rows, the index doubles its buckets in one step.
  const { url, query, remove } = await createDecoys('postgres', {}, [
    ...definition,
    `insert into inbox select n, ${value} from generate_series(1, 175000) n`,
    'analyze inbox',
  ]);
  onTestFinished(remove);
  const { rows } = await query(`select pg_relation_size('hashed') / 175000.0 as bytes`);
  for (const source of [url, { 'a.sql': definition.join(';') }]) {
    const { figure, notes, findings } = await planTable(source);
    expect(Math.abs(figure(metric) / Number(rows[0]?.['bytes']) - 1)).toBeLessThan(0.1);
    expect(notes).not.toContain('B-tree');
    // It finds no range of times.
    expect(findings['table.no-cleanup-index']).toBeDefined();
  }
  const { stdout } = await run(`ddl --source sqs --throughput 1/s --from ${url}`);
  expect(stdout).toContain('CREATE TABLE');
  expect(stdout).not.toMatch(/CREATE INDEX.*column_1/);
});

test.each(['mysql', 'mariadb'] as const)('USING HASH builds a B-tree in %s', async (service) => {
  const plain = 'create table inbox (message_id bigint primary key, body char(100), key k (body)) engine=InnoDB';
  const hashed = plain.replace('(body)', '(body) using hash');
  const { url, query, remove } = await createDecoys(service, {}, [hashed]);
  onTestFinished(remove);
  expect((await query(`show index from inbox where key_name = 'k'`)).rows).toMatchObject([{ Index_type: 'BTREE' }]);
  const set = [`inbox.store=${service}`];
  const tree = (await planTable({ 'a.sql': plain }, set)).figure(metric);
  expect(tree).toBeGreaterThan(100);
  for (const source of [url, { 'a.sql': hashed }]) expect((await planTable(source, set)).figure(metric)).toBe(tree);
});
