import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';

const page = readFileSync(new URL('../../docs/duplicates.md', import.meta.url), 'utf8');
const rows = Array.from(page.matchAll(/\| `(--source [^`]+)` +\| `([\w.-]+)` +\|/g), ([, flags = '', rule]) => ({
  flags,
  rule,
}));

test('the table of lost messages is found', () => {
  expect(rows).toHaveLength(7);
});

test.each(rows)('the first finding for $flags is $rule', async ({ flags, rule }) => {
  const { stdout } = await runInMemory(`plan --throughput 50/s --format json ${flags}`.split(' '));
  expect(JSON.parse(stdout)).toHaveProperty('findings.0.rule', rule);
});
