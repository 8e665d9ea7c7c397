import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

const queue = ['plan', '--source', 'queue', '--database', 'postgres', '--throughput', '50/s'];

test('Markdown has no rows for internal constants, and dates its prices', async () => {
  const { stdout } = await runInMemory([...queue, '--cost', 'aws', '--format', 'markdown', '--full']);
  expect(stdout).not.toMatch(/^\| (?:no charge|one GiB|hours per month|`billing\.)/m);
  expect(stdout).toMatch(/list prices as of 2026.*\| Storage \|/s);
});

test.each([
  [true, 'inbox.messagesPerTransaction=100'],
  [false, 'effect.transactionTime=5ms'],
])('JSON has constant: %s for the relative throughput with %s', async (constant, setting) => {
  const { stdout } = await runInMemory([...queue, '--set', setting, '--format', 'json']);
  expect(JSON.parse(stdout)).toHaveProperty('designs.0.throughput.constant', constant);
});
