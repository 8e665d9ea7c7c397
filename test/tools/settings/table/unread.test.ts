import { expect, test } from 'vitest';
import { planTable } from './plan-table.ts';

const mysql = 'create table `inbox` (k varchar(9) primary key, n int);\n';
const postgres = 'create table inbox (k text primary key, n jsonb);\n';

test.each([
  [
    'create table `inbox` (k int primary key,\nn int not secondary)',
    'the attribute SECONDARY of column "n" was not read',
  ],
  ['create table `inbox` (k int primary key,\nn int primry key)', 'the attribute PRIMRY of column "n" was not read'],
  ['create table `inbox` (k int primary key, n blob,\nvector index (n))', 'this index was not read'],
  [`${mysql}alter table inbox storage disk`, 'the clause at "storage" was not read'],
  [`${mysql}alter table inbox add system versioning`, 'system versioning was not read'],
  [`${mysql}handler inbox open`, 'this statement was not read'],
  [`${postgres}alter table inbox alter k set default :'tenant'`, 'this statement was not read'],
  [`${postgres}alter table inbox add m int default :m; create index on inbox (m)`, 'this statement was not read'],
])('the table is read, and the rest is named with its line: %j', async (sql, message) => {
  const { value, notes } = await planTable({ 'a.sql': sql });
  expect(value('inbox.table.columns')).toHaveLength(2);
  expect(value('inbox.table.indexes')).toEqual(['primary (k)']);
  expect(notes).toContain(`The table may differ: a.sql:2: ${message}`);
  expect(notes).not.toContain('syntax error');
});

test.each([
  [postgres, 'create table x as select k from inbox'],
  [postgres, 'select k into x from inbox'],
  [postgres, 'create table x (like pg_class)'],
  [postgres, 'create table x (z int) inherits (inbox)'],
  [mysql, 'create table x select k from inbox'],
])('a table without its own columns is reported once: %j %s', async (inbox, sql) => {
  const { notes } = await planTable({ 'a.sql': `${inbox}${sql};\ncreate index i on x (k)` });
  expect(notes).toContain('Skipped SQL (1 of 1): a.sql:2: table x was not read');
});

test('several unknown attributes do not make stated MySQL an error in PostgreSQL', async () => {
  const sql = 'create table inbox (k int not secondary, n int not secondary)';
  expect((await planTable({ 'a.sql': sql }, [], [], 'mysql')).value('inbox.table.columns')).toEqual(['k int', 'n int']);
});

test('a table that the files do not define is still reported', async () => {
  const { notes } = await planTable({ 'a.sql': `${postgres}create index on totals (k)` });
  expect(notes).toContain('a.sql:2: table totals is not defined in these files');
});

test.each([
  `${mysql}use shop\nalter table inbox add unique (n)`,
  `${mysql}select 1\\G alter table inbox add unique (n)`,
  `${mysql}delimiter $$\ncreate procedure p() begin alter table inbox add unique (n); end$$\ncall p()$$`,
  `${postgres}select 1 \\; alter table inbox add unique (n)`,
  `${postgres}\\copy inbox (k) from stdin\nit's\n\\.\nalter table inbox add unique (n)`,
])('a client command hides no statement: %j', async (sql) => {
  expect((await planTable({ 'a.sql': sql })).value('inbox.table.indexes')).toEqual(['primary (k)', 'unique (n)']);
});

test('NOT NULL inside a MySQL check does not make the column required', async () => {
  const sql = 'create table `inbox` (message_id int, n int check (n is not null or true), unique (n, message_id))';
  expect((await planTable({ 'a.sql': sql })).findings['table.nullable-key']).toContain('n (a.sql:1) is NULL');
});

test('a name that a later PostgreSQL reserves is read', async () => {
  const { value } = await planTable({ 'a.sql': `${postgres}alter table inbox add SYSTEM_USER int` });
  expect(value('inbox.table.columns')).toContain('system_user int');
});
