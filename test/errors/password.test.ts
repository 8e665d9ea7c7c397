import { expect, test } from 'vitest';
import { hidePassword } from '../../src/errors/password.ts';
import { InputError, loadProfile } from '../../src/index.ts';

test.each([
  ['postgres://app:hunter2@db/shop', 'postgres://***'],
  ['postgres://app:hun/t?e#r @2@db/shop', 'postgres://***'],
  ['/home/me/postgres:/app:hunter2@db/shop', '/home/me/postgres:/***'],
  ['redis://:hunter2@cache', 'redis://***'],
  ['nats://hunter2@broker:4222', 'nats://***'],
  ['clickhouse://db:8123/shop?user=app&password=hunter2', 'clickhouse://***'],
  ['https://account.blob.example/events?sv=2024&sig=hunter2', 'https://***'],
  ['jdbc:sqlserver://db;user=app;password=hunter2', 'jdbc:sqlserver://***'],
  ["host=db password = 'hunter 2' dbname=shop", 'host=db password =***'],
  ['Server=db;Uid=app;Pwd=hunter2', 'Server=db;Uid=app;Pwd=***'],
  ['sasl.jaas.config=PlainLoginModule required password="hunter2";', 'sasl.jaas.config=***'],
  ['app:hunter2@tcp(db:3306)/shop', '***'],
  ['store=app:hunter2@db', 'store=***'],
])('%s is shown as %s', (value, shown) => {
  expect(hidePassword(value)).toBe(shown);
});

test.each([
  'postgres://db:5432/shop?sslmode=require',
  'https://wiki.example/teams/@billing',
  'origin/main@{1}',
  'C:\\repo\\node_modules\\@company\\base.yaml',
  'C:/repo/node_modules/@company/base.yaml',
  'preset:payments-ledger',
  'inbox.table.key=[tenant,id]',
  'owner=billing@example.com',
  'size <= 50 GB',
])('%s is left as it is', (value) => {
  expect(hidePassword(value)).toBe(value);
});

test.each([
  ['file', () => loadProfile({ file: 'app:hunter2@db/shop' })],
  ['preset', () => loadProfile({ preset: 'postgres://app:hunter2@db/shop' })],
  ['throughput', () => loadProfile({ values: { throughput: 'postgres://app:hunter2@db/shop' } })],
  ['source', () => loadProfile({ values: { source: 'amqp://app:hunter2@broker' } })],
])('an error of the library about its %s has no password', (_name, load) => {
  let error: unknown;
  try {
    load();
  } catch (thrown) {
    error = thrown;
  }
  expect(error).toBeInstanceOf(InputError);
  expect(String(error) + JSON.stringify(error)).not.toContain('hunter2');
});
