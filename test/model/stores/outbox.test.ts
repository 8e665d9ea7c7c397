import { describe, expect, test } from 'vitest';
import { outboxPoints } from '../../../scripts/bench/capacity/outbox-points.ts';
import { type Given, planOf } from '../given.ts';
import { modelledStores } from '../../../src/model/stores/index.ts';

const figure = (given: Given, id: string): number => planOf(given).figures.get(id)?.value ?? Number.NaN;

/** The same table, once as an inbox and once as an outbox whose rows are deleted after a day. */
const asTable = (table: 'inbox' | 'outbox', store: string): Given => ({
  [`${table}.store`]: store,
  [`${table}.key.type`]: 'uuid',
  [`${table}.key.order`]: 'time-ordered',
  [`${table}.indexes`]: '[{type: timestamp}]',
  [`${table}.retention.kind`]: 'delete',
  [`${table}.retention.interval`]: '1 min',
});

test.each(modelledStores.map(({ id }) => id).filter((store) => store !== 'redis'))(
  '%s sizes an outbox as it sizes an inbox with the same columns',
  (store) => {
    const inbox = {
      ...asTable('inbox', store),
      'inbox.window': '1 d',
      'inbox.columns':
        '[{type: bigint}, {type: timestamp}, {type: text, length: 12}, {type: text, length: 36}, {type: bytes, length: 600}]',
      ...(store === 'mysql' && { 'inbox.indexes': '[{type: timestamp}, {type: timestamp}]' }),
    };
    const outbox = { ...asTable('outbox', store), 'outbox.rowRetention': '1 d', 'outbox.payload': '600 B' };
    // In MySQL, the index on published_at also holds the 8-byte sequence number.
    // MongoDB compresses that number to 2 bytes, but not the random bigint of the inbox.
    const wider = { mysql: (8 / 0.99) * (16_384 / 16_256) * 1.045, mongodb: (2 - 8) * 1.13 }[store] ?? 0;
    expect(figure(outbox, 'outbox.bytesPerRow')).toBeCloseTo(figure(inbox, 'inbox.bytesPerRow') + wider, 6);
    expect(figure(outbox, 'outbox.bytes')).toBeCloseTo(
      figure(inbox, 'inbox.bytes') + wider * figure(inbox, 'inbox.rows'),
      0,
    );
  },
);

test('a stated row size overrides the store model, and the payload is added to it', () => {
  const given = { 'outbox.store': 'postgres', 'outbox.rowSize': '150 B', 'outbox.payload': '600 B' };
  expect(figure(given, 'outbox.bytesPerRow')).toBe(750);
});

/**
 * Measured on PostgreSQL 15: 50,000 events with ids of 30 characters, in the printed table and its indexes; inserted,
 * marked, deleted and vacuumed, each in one transaction, without a checkpoint in between.
 */
describe('the write-ahead log of an outbox in PostgreSQL', () => {
  test.each([
    [128, 452 + 559 + 60 + 27],
    [512, 837 + 944 + 63 + 41],
    [1024, 1351 + 1458 + 66 + 59],
  ])('is near the measured one at a payload of %d bytes', (payload, measured) => {
    const given = {
      'outbox.store': 'postgres',
      'outbox.payload': `${payload} B`,
      'outbox.indexes': '[{type: timestamp}]',
      'outbox.messagesPerTransaction': '50000',
      'outbox.key.order': 'ascending',
      'outbox.rowRetention': '1 d',
    };
    // The measurement has no page images, and no row lock of 56 B.
    const images = 8192 * figure(given, 'outbox.postgres.revisitedPages');
    expect(Math.abs((figure(given, 'outbox.walPerMessage') - images - 56) / measured - 1)).toBeLessThan(0.05);
  });
});

test('a replication slot retains the write-ahead log of the outbox and of the rest of the database', () => {
  const given = {
    'outbox.store': 'postgres',
    'outbox.payload': '512 B',
    'outbox.flushInterval': '60 s',
    'outbox.databaseWal': '1 MB/s',
  };
  expect(figure(given, 'outbox.updatesPerSecond')).toBe(0);
  expect(figure(given, 'outbox.slot.walPerSecond')).toBeCloseTo(1e6 + figure(given, 'outbox.walPerSecond'), 6);
  expect(figure(given, 'outbox.walPerSecond')).toBeGreaterThan(100 * 512);
});

test('dead rows remain until a vacuum, which comes later for a large table', () => {
  const given = { 'outbox.store': 'postgres', 'outbox.rowRetention': '10 d', 'outbox.longestTransaction': '0 s' };
  // 86.4 million rows; autovacuum starts at 50 dead rows and a fifth of the table.
  expect(figure(given, 'outbox.deadRows')).toBeCloseTo(50 + 0.2 * 86_400_000, 3);
  // Of a small one it finds what died within a minute.
  expect(figure({ ...given, 'outbox.rowRetention': '1 min' }, 'outbox.deadRows')).toBeCloseTo(200 * 60, 6);
});

/** Per event, from `npm run bench:capacity -- outbox` on PostgreSQL 15.20 and MySQL 9.6. None was used for fitting. */
test.each([
  ['postgres', 'mark, 500 B, small cache', 5677, 0.53],
  ['postgres', 'mark, 100 B, 4 relays, 10 per transaction', 2507, 0.38],
  ['postgres', 'lease and mark, 700 B', 7300, 0.67],
  ['postgres', 'delete, 1.5 kB', 2036, 0.31],
  ['postgres', 'delete, 12 kB', 17_390, 0.52],
  ['mysql', 'mark, 100 B, 4 relays, 10 per transaction', 1632, 0.85],
  ['mysql', 'mark, 20 kB, ordered', 24_720, 1.93],
  ['mysql', 'lease and mark, 700 B', 4871, 2.05],
  ['mysql', 'delete, 12 kB', 15_320, 1.14],
])('the log and CPU of an outbox are near those of %s: %s', (store, name, wal, cpu) => {
  const values = Object.entries(outboxPoints.find((point) => point.name === name)?.values ?? {});
  const { figures } = planOf({
    ...Object.fromEntries(values.map(([path, value]) => [path, String(value)])),
    'effect.kind': 'none',
    'outbox.store': store,
    ...(store === 'mysql' && { 'inbox.maxWalSize': '16 MiB' }),
  });
  const read = (id: string): number => figures.get(id)?.value ?? Number.NaN;
  expect(Math.abs(read('outbox.walPerSecond') / read('traffic.perSecond') / wal - 1)).toBeLessThan(0.2);
  expect(Math.abs(read('outbox.cpuUnitsPerSecond') / read('traffic.perSecond') / cpu - 1)).toBeLessThan(0.3);
});
