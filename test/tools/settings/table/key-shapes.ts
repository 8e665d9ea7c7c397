/** A table `inbox`, the rule that it breaks if any, and an insert of one message. */
export type KeyShape = readonly [rule: string | undefined, sql: string, insert?: string];

export const keyRules = /^table\.(?:no-unique-key|arrival-time-in-key|(?:nullable|partial|generated)-key|not-durable)$/;

const table = (items: string, rest = ''): string =>
  `create table inbox (message_id varchar(40) not null, ${items})${rest}`;
const unique = (definition: string): string => `; create unique index on inbox ${definition}`;

export const postgresShapes: readonly KeyShape[] = [
  [
    'no-unique-key',
    'create table inbox (id uuid primary key default gen_random_uuid(), shop_id int, stripe_event_id text)',
    "(stripe_event_id) values ('a')",
  ],
  ['no-unique-key', table('id text default gen_random_uuid()::text, primary key (id, message_id)')],
  [
    'no-unique-key',
    table('id uuid, primary key (id, message_id)', '; alter table inbox alter id set default gen_random_uuid()'),
  ],
  [
    'generated-key',
    'create table inbox (event_id uuid primary key default gen_random_uuid(), n int)',
    '(n) values (1)',
  ],
  ['arrival-time-in-key', table('seen timestamptz default now(), primary key (message_id, seen)')],
  ['arrival-time-in-key', table('seen timestamptz default current_timestamp(6), primary key (message_id, seen)')],
  [
    'arrival-time-in-key',
    table('n numeric default extract(epoch from clock_timestamp()), primary key (message_id, n)'),
  ],
  ['nullable-key', table('shop int, unique (shop, message_id)')],
  ['nullable-key', table('shop int', unique('(shop, message_id) where shop is not null'))],
  ['partial-key', table("state text default 'done'", unique("(message_id) where state = 'open'"))],
  ['partial-key', table('done_at date', unique('(message_id) where done_at is not null'))],
  ['not-durable', 'create unlogged table inbox (message_id text primary key)'],
  ['not-durable', table('unique (message_id)', '; alter table inbox set unlogged')],
  [
    'not-durable',
    table('unique (message_id)', ' partition by list (message_id); create unlogged table p partition of inbox default'),
  ],
  [undefined, 'create unlogged table inbox (message_id text primary key); alter table inbox set logged'],
  [undefined, table('id uuid primary key default gen_random_uuid(), unique (message_id)')],
  [undefined, table("shop uuid default '00000000-0000-0000-0000-000000000000'::uuid, primary key (shop, message_id)")],
  [undefined, table("mode text default 'now()', primary key (mode, message_id)")],
  [undefined, table('shop int, unique nulls not distinct (shop, message_id)')],
  [undefined, table('shop int', unique('(shop, message_id) nulls not distinct'))],
  [undefined, table('shop int', unique('(coalesce(shop, 0), message_id)'))],
  [
    undefined,
    table('shop int', unique('(shop, message_id) where shop is not null') + unique('(message_id) where shop is null')),
  ],
  [undefined, table('n int', unique('(message_id) where message_id is not null'))],
  [undefined, table('n int default 0, primary key (n, message_id)', unique('(message_id) where n = 1'))],
  [
    undefined,
    'create table inbox (topic text, kafka_partition int, kafka_offset bigint, key text, primary key (topic, kafka_partition, kafka_offset))',
    "values ('t', 0, 1)",
  ],
  [undefined, 'create table inbox (delivery_id text primary key, key text)', "values ('a')"],
];

const innodb = ' engine = InnoDB';

export const mysqlShapes: readonly KeyShape[] = [
  ['no-unique-key', table('id char(36) default (uuid()), primary key (id, message_id)', innodb)],
  [
    'no-unique-key',
    table(
      'id char(36), primary key (id, message_id)',
      `${innodb}; alter table inbox alter column id set default (uuid())`,
    ),
  ],
  [
    'arrival-time-in-key',
    table('seen datetime(6) default current_timestamp(6), primary key (message_id, seen)', innodb),
  ],
  ['nullable-key', table('shop int, unique key (shop, message_id)', innodb)],
  ['not-durable', table('unique key (message_id)', ' default charset = utf8mb4 engine = MyISAM')],
  ['not-durable', table('unique key (message_id)', `${innodb}; alter table inbox engine MEMORY`)],
  [undefined, table('unique key (message_id)', ` engine=MyISAM; alter table inbox${innodb}`)],
  [
    undefined,
    table(
      'shop int default 0, primary key (shop, message_id)',
      `${innodb}; alter table inbox modify shop int default 1`,
    ),
  ],
  [undefined, table("shop int not null default 0 comment 'default now()', unique key (shop, message_id)", innodb)],
];
