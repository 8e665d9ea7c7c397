import { expect, test } from 'vitest';
import { figuresWith, type Inputs } from './inbox-of.ts';

function estimate(server: string, rows: number, inputs: Inputs = {}, figure = 'inbox.freshBytesPerRow'): number {
  const [store = '', version] = server.split(' ');
  return figuresWith({
    'workload.throughput': `${rows}/h`,
    'inbox.window': '1 h',
    'inbox.store': store,
    ...(store !== 'mysql' && { 'inbox.key.length': '30 B' }),
    ...(version !== undefined && { 'inbox.storeVersion': version }),
    ...inputs,
  })(figure);
}

// Growth of used_memory per key of 30 characters with a TTL, on both sides of each table resize.
test.each([
  ['redis 7.4.7', [98.1, 110.5, 98.7, 97.8, 101]],
  ['redis 8.8.0', [93.2, 101.7, 93.2, 92.9, 94.7]],
  ['valkey 9.1.0', [100.3, 96.1, 90, 100.2, 90.7]],
])('%s: bytes per key follow the size of the hash tables', (server, measured) => {
  for (const [index, rows] of [60_000, 70_000, 114_000, 120_000, 200_000].entries()) {
    expect(Math.abs(estimate(server, rows) / Number(measured[index]) - 1)).toBeLessThan(0.01);
  }
});

// MEMORY USAGE of a key with a TTL, around the limits for embedded values.
test.each([
  ['redis 8.8.0', 30, 3, 64],
  ['redis 8.8.0', 30, 4, 80],
  ['redis 8.8.0', 16, 32, 88],
  ['redis 8.8.0', 64, 200, 320],
  ['valkey 9.0.3', 30, 3, 64],
  ['valkey 9.0.3', 30, 4, 72],
  ['valkey 9.1.0', 30, 11, 64],
  ['valkey 9.1.0', 36, 67, 128],
  ['valkey 9.1.0', 36, 68, 160],
])('%s: a key of %d and a value of %d characters use %d B', (server, key, value, bytes) => {
  const inputs = { 'inbox.key.length': `${key} B`, 'inbox.columns': `[{type: text, length: ${value}}]` };
  expect(estimate(server, 1000, inputs, 'inbox.freshHeapBytesPerRow')).toBe(bytes);
});

test.each([
  ['redis 7.4.7', 36.6],
  ['redis 8.8.0', 37],
  ['valkey 9.1.0', 36.8],
])('%s: an id in a set of 100 uses %d B', (server, bytes) => {
  expect(Math.abs(estimate(server, 30_000, { 'inbox.key.groups': '300' }) / bytes - 1)).toBeLessThan(0.02);
});

test.each([
  ['redis', 'redis 7.0.15'],
  ['redis 8', 'redis 8.8.0'],
  ['redis 8.0.2', 'redis 7.4.7'],
  ['valkey', 'valkey 9.1.0'],
  ['valkey 7.2', 'redis 7.2'],
])('%s uses the model of %s', (server, same) => {
  expect(estimate(server, 200_000)).toBe(estimate(same, 200_000));
});

// Index size from mysql.innodb_index_stats on MySQL 9.6.
test.each([
  ['text', 'random', 200_000, 102.6],
  ['text', 'random', 1_000_000, 97.3],
  ['uuid', 'random', 1_000_000, 76.2],
  ['bigint', 'random', 1_000_000, 61.4],
  ['text', 'ascending', 200_000, 65.9],
  ['uuid', 'ascending', 200_000, 49.9],
])('MySQL: %s keys in %s order, %d rows, use %d B per row', (type, order, rows, bytes) => {
  const estimated = estimate('mysql', rows, { 'inbox.key.type': type, 'inbox.key.order': order });
  expect(Math.abs(estimated / bytes - 1)).toBeLessThan(0.05);
});

test.each([
  ['streams', '24', 200_000, 76.3],
  ['streams', '24', 1_000_000, 72.1],
  ['jitter', '200', 200_000, 123.7],
  ['jitter', '5000', 200_000, 92.2],
])('MySQL: ascending keys with %s %s, %d rows, use %d B per row', (input, value, rows, bytes) => {
  const estimated = estimate('mysql', rows, { 'inbox.key.order': 'ascending', [`inbox.key.${input}`]: value });
  expect(Math.abs(estimated / bytes - 1)).toBeLessThan(0.05);
});
