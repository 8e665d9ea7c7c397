import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

const queue = ['plan', '--source', 'queue', '--database', 'postgres', '--throughput', '50/s'];

test('Markdown has no rows for internal constants, and dates its prices', async () => {
  const { stdout } = await runInMemory([...queue, '--cost', 'aws', '--format', 'markdown', '--full']);
  expect(stdout).not.toMatch(/^\| (?:no charge|one GiB|hours per month|`billing\.)/m);
  expect(stdout).toMatch(/list prices as of 2026.*\| Storage \|/s);
});
