import { expect, onTestFinished, test } from 'vitest';
import { createDecoys } from '../../connections/decoys.ts';
import { planTable } from './plan-table.ts';

const id = 'md5(n::text)::uuid';
const time = `timestamptz '2026-01-01' + n * interval '1 s'`;
const fill = (length: number): string => `repeat('x', ${length})`;
const json = `to_jsonb(${fill(192)})`;

/** Values have the widths that the reader assumes, so this compares the layout alone. */
const postgresShapes = [
  [
    'consumer and message key',
    '(consumer_id varchar(255), message_id varchar(255), creation_time bigint, primary key (consumer_id, message_id))',
    `${fill(12)}, ${id}, n`,
  ],
  ['message log', '(event_id uuid primary key, time_of_receiving timestamp not null)', `${id}, ${time}`],
  [
    'surrogate key',
    '(id bigserial primary key, message_id uuid, consumer_id uuid, received timestamptz, receive_count int, delivered timestamptz, unique (message_id, consumer_id)); create index on inbox (delivered)',
    `n, ${id}, md5('')::uuid, ${time}, 1, ${time}`,
  ],
  [
    'stored response',
    '(id serial primary key, idempotency_key text, user_id bigint, locked_at timestamptz, code smallint, response_body jsonb, unique (user_id, idempotency_key))',
    `n, ${id}, hashint4(n), null, 200, ${json}`,
  ],
  [
    'composite expiry index',
    '(id bigserial primary key, version varchar(20), content text, expires_at timestamp, status_name varchar(50)); create index on inbox (expires_at, status_name)',
    `n, ${fill(12)}, ${fill(200)}, ${time}, ${fill(12)}`,
  ],
  [
    'partial index and null bitmap',
    '(id uuid primary key, aggregate_type text, aggregate_id text, payload jsonb, created_at timestamptz, processed_at timestamptz, abandoned_at timestamptz, attempts smallint, done boolean); create index on inbox (created_at) where processed_at is null',
    `${id}, ${fill(12)}, ${id}, ${json}, ${time}, ${time}, null, 1, true`,
  ],
  [
    'status indexes',
    '(id uuid primary key, status varchar, keep_until timestamptz); create index on inbox (status); create index on inbox (status, keep_until)',
    `${id}, ${fill(12)}, ${time}`,
  ],
  [
    'no index',
    '(processor_name varchar(255), message_id varchar(100), created_at timestamp)',
    `${fill(12)}, ${id}, ${time}`,
  ],
  [
    'covering index',
    '(message_key char(36), region varchar(100), created_date timestamp, primary key (message_key, region)); create index on inbox (created_date) include (message_key)',
    `${id}, ${fill(12)}, ${time}`,
  ],
  [
    'offset key',
    '(topic text, kafka_offset bigint, ok boolean, received_at timestamptz, primary key (topic, kafka_offset)); create index on inbox using brin (received_at)',
    `${fill(12)}, n, true, ${time}`,
  ],
] as const;

const mysqlTime = `'2026-01-01' + interval n second`;
const mysqlShapes = [
  [
    'surrogate key',
    '(id bigint auto_increment primary key, message_id binary(16) not null unique, content longtext, received datetime(6), key (received))',
    `n, unhex(md5(n)), ${fill(200)}, ${mysqlTime}`,
  ],
  [
    'composite expiry index',
    '(id bigint auto_increment primary key, content longtext, expires_at datetime, status_name varchar(50), key (expires_at, status_name))',
    `n, ${fill(200)}, ${mysqlTime}, ${fill(12)}`,
  ],
] as const;

async function compare(definition: string, store: string, rows: number, bytes: unknown): Promise<number> {
  const { figure } = await planTable({ 'a.sql': `create table inbox ${definition}` }, [
    `inbox.store=${store}`,
    'workload.throughput=1/s',
    `inbox.window=${rows} s`,
  ]);
  return (figure('inbox.freshBytesPerRow') * rows) / Number(bytes) - 1;
}

test.for(postgresShapes)(
  'the size estimate is within 5% of PostgreSQL: %s',
  async ([, definition, values], { annotate }) => {
    const database = await createDecoys('postgres', {}, [
      `create unlogged table inbox ${definition}`,
      `insert into inbox select ${values} from generate_series(1, 50000) n`,
    ]);
    onTestFinished(database.remove);
    // The free space map starts at 24 kB: 0.6% of a table this small, and negligible in a real one.
    const { rows } = await database.query(
      `select pg_total_relation_size('inbox') - pg_relation_size('inbox', 'fsm') as bytes`,
    );
    const error = await compare(definition, 'postgres', 50_000, rows[0]?.['bytes']);
    await annotate(`error ${(100 * error).toFixed(1)}%`);
    expect(Math.abs(error)).toBeLessThan(0.05);
  },
);

test.for(mysqlShapes)('the size estimate is within 5% of InnoDB: %s', async ([, definition, values], { annotate }) => {
  const database = await createDecoys('mariadb', {}, [
    `create table inbox ${definition}`,
    `insert into inbox select ${values} from (select seq as n from seq_1_to_150000) s`,
    'analyze table inbox',
  ]);
  onTestFinished(database.remove);
  const { rows } = await database.query(
    'select data_length + index_length as bytes from information_schema.tables where table_schema = database()',
  );
  const error = await compare(definition, 'mariadb', 150_000, rows[0]?.['bytes']);
  await annotate(`error ${(100 * error).toFixed(1)}%`);
  expect(Math.abs(error)).toBeLessThan(0.05);
});
