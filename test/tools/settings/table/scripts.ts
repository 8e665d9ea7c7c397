/** Statements and the indexes that they leave on `inbox`. replay.integration.test.ts confirms these on servers. */
type Script = readonly [name: string, statements: readonly string[], indexes: readonly string[]];

const keyless = 'create table inbox (k varchar(9) not null, n int)';
const keyed = 'create table inbox (k varchar(9) not null, n int, constraint u unique (k))';
const long = 'a_column_with_a_name_that_is_much_too_long_for_the_name_of_a_key';

export const postgresScripts: readonly Script[] = [
  [
    'generated names are shortened',
    [
      `create table inbox (k text, ${long} int, unique (k, ${long}))`,
      'alter table inbox drop constraint inbox_k_a_column_with_a_name_that_is_much_too_long_for_the__key',
    ],
    [],
  ],
  [
    'drops come first',
    [keyed, 'alter table inbox add constraint u unique (n, k), drop constraint u'],
    ['unique (n, k)'],
  ],
  ['columns come before keys', [keyless, 'alter table inbox add unique (m), add m int'], ['unique (m)']],
  ['a copy changes nothing', [keyed, 'create table copied as select * from inbox'], ['unique (k)']],
  [
    'numbers, operators and names as they were written',
    [
      `create table inbox (k text unique, a numeric default .5, b float8 default 1e-3, c int default 1 << 2, price$ int,
        d interval default make_interval(days := 1), e text default 'a'
        'b') with (autovacuum_vacuum_scale_factor = .01)`,
    ],
    ['unique (k)'],
  ],
  [
    'statements about other relations',
    [
      keyed,
      'create materialized view m as select k from inbox',
      'create unique index i on m (k)',
      'alter index i rename to j',
      'drop index j',
      'alter materialized view m rename to totals',
      'create index on totals (k)',
      'create view v as select k from inbox',
      'alter table v rename k to z',
      'select k into temp table scratch from inbox',
      'create index on scratch (k)',
    ],
    ['unique (k)'],
  ],
  [
    'an expression names its index',
    [keyless, 'create unique index on inbox (lower(k))', 'drop index inbox_lower_idx'],
    [],
  ],
  [
    'ALTER TABLE renames an index',
    [keyless, 'create index i on inbox (n)', 'alter table i rename to j', 'drop index j'],
    [],
  ],
  [
    'a check may be named like a key',
    [keyed, 'alter table inbox add constraint n_key check (n > 0)', 'alter table inbox drop constraint n_key'],
    ['unique (k)'],
  ],
  ['an exclusion constraint has an index', [keyless, 'alter table inbox add exclude (n with =)'], ['index (n)']],
  ['EXECUTE', [keyed, "do $$ begin execute 'alter table inbox drop constraint u'; end $$"], []],
  [
    'only called functions run',
    [
      keyless,
      'create function a() returns void language plpgsql as $$ begin alter table inbox add unique (k); end $$',
      'create function b() returns void language plpgsql as $$ begin drop table inbox; end $$',
      'select a()',
    ],
    ['unique (k)'],
  ],
];

export const mysqlScripts: readonly Script[] = [
  ['drops come first', [keyed, 'alter table inbox add unique key u (n, k), drop index u'], ['unique (n, k)']],
  ['columns come before keys', [keyless, 'alter table inbox add index i (m), add m int'], ['index (m)']],
  ['table options', [keyed, 'alter table inbox row_format=compressed, key_block_size=8'], ['unique (k)']],
  [
    'literals and types of several words',
    [
      `create table inbox (k national char varying(9) /*!50000 unique */, a decimal(3,2) default .5, b double default -1.5E+3,
        c long varbinary, d date default {d '2020-01-01'}, price$ int not null enable)`,
    ],
    ['unique (k)'],
  ],
  [
    'IF EXISTS on a column',
    [keyed, 'alter table inbox change if exists k m char(9), modify if exists absent int, max_rows 100'],
    ['unique (m)'],
  ],
  ['OR REPLACE', [keyed, 'create or replace unique index u on inbox (n)'], ['unique (n)']],
  [
    'SET STATEMENT',
    [keyless, 'set statement lock_wait_timeout = 5 for alter table inbox add unique (k)'],
    ['unique (k)'],
  ],
  [
    'statements about other relations',
    [
      keyed,
      'create temporary table x (a int)',
      'create index i on x (a)',
      'create view v as select 1',
      'rename table v to w',
    ],
    ['unique (k)'],
  ],
  ['ALTER IGNORE', [keyless, 'alter ignore table inbox add unique (k)'], ['unique (k)']],
  ['a version comment', [keyed, '/*!50001 alter table inbox drop index u */'], []],
  [
    'PREPARE',
    [keyed, "set @s = if(true, 'alter table inbox drop index u', 'select 1')", 'prepare p from @s', 'execute p'],
    [],
  ],
  [
    'only called procedures run',
    [
      keyless,
      'create procedure a() begin if true then alter table inbox add unique (k); end if; end',
      'create procedure b() begin select case when true then 1 end; drop table inbox; end',
      'call a()',
    ],
    ['unique (k)'],
  ],
  [
    'column attributes',
    [
      `create table inbox (k varchar(9) character set utf8mb4 collate utf8mb4_bin not null default _utf8mb4'a' comment 'b' unique,
        a double precision default -1.5, b bit(1) default b'0', c int as (a + 1) stored, d char(36) default (uuid()),
        e timestamp(3) null default current_timestamp(3) on update current_timestamp(3), f int unsigned zerofill check (f > 0))`,
    ],
    ['unique (k)'],
  ],
];
