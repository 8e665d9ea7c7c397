import { expect, test } from 'vitest';
import { loadProfile, plan } from '../../src/index.ts';
import { parseQuantity } from '../../src/units/index.ts';
import { runInMemory } from '../cli/program.ts';

const service = ['--source=http', '--database=postgres', '--throughput=100/s'];

test.each([
  ['Throughput: 5M/month', 'workload.throughput', 60e6 / (365 * 86_400)],
  ['CRASH_RATE: 2 per month', 'consumer.crashRate', 24 / 365],
  ['Row-Size: 1kb', 'inbox.rowSize', 1000],
  ['inbox.memory: 2gib', 'inbox.memory', 2 ** 31],
  ['row-size: 1.024 B', 'inbox.rowSize', 1.024],
])('%s is read', (text, path, value) => {
  expect(loadProfile({ text }).inputs.get(path)?.value).toBeCloseTo(value, 9);
});

test.each([
  ['5 Mb/s', 'B/s'],
  ['5 Mbit', 'B'],
  ['1 month', 's'],
  ['5%/month', 'share/year'],
] as const)('%s is rejected', (text, unit) => {
  expect(parseQuantity(text, unit).ok).toBe(false);
});

test.each([
  ['IOPS <= 3000', 0],
  ['Iops <= 3', 1],
  ['size <= 50gb', 0],
  ['SIZE <= 50mb', 1],
  ['50gb / Size >= 2', 0],
  ['outbox.walPerSecond <= 5Mb/s', 2],
])('the budget %s exits with %i', async (budget, code) => {
  expect((await runInMemory(['plan', ...service, '--budget', budget])).code).toBe(code);
});

test('a size whose point may be a thousands separator gets a note, in a flag or a profile', async () => {
  expect((await runInMemory(['plan', ...service, '--row-size=1.024 B'])).stdout).toContain('1024 B');
  expect((await runInMemory(['plan', '-', ...service], { stdin: 'row-size: 1.024B' })).stdout).toContain('1024 B');
  expect((await runInMemory(['plan', ...service, '--row-size=1.024 kB'])).stdout).not.toContain('decimal point');
});

test.each(['postgres', 'mysql', 'redis', 'dynamodb', 'mongodb', 'oracle'])(
  'response-size adds one column to the row in %s',
  (database) => {
    const size = (values: object) =>
      plan(
        loadProfile({ values: { source: 'http', database, throughput: '10/s', window: '1d', ...values } }),
      ).figures.get('inbox.bytesPerRow')?.value;
    expect(size({ responseSize: '1kB' })).toBeGreaterThan(1000);
    expect(size({ responseSize: '1kB' })).toBe(size({ 'inbox.columns': [{ type: 'bytes', length: 1000 }] }));
    expect(size({ responseSize: '200B' })).toBe(size({}));
    expect(size({ responseSize: '0' })).toBe(size({ source: 'webhook' }));
  },
);

test('an assumed response size names its flag, and a size of 0 stores no response', async () => {
  expect((await runInMemory(['plan', ...service])).stdout).toContain('(--response-size)');
  expect((await runInMemory(['ddl', ...service, '--response-size=1kB'])).stdout).toContain('Stored response');
  expect((await runInMemory(['ddl', ...service, '--response-size=0'])).stdout).not.toContain('Stored response');
});
