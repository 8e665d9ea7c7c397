import { describe, expect, test } from 'vitest';
import { runInMemory } from '../program.ts';

describe.each([
  ['postgres', 'inbox.walPerSecond', '1 kB/s'],
  ['postgres', 'design.keyedInbox.walPerSecond', '1 kB/s'],
  ['postgres', 'inbox.leafPages', '1000 pages'],
  ['mysql', 'inbox.indexBytes', '1 GB'],
  ['dynamodb', 'inbox.heapBytes', '1 GB'],
])('the %s metric %s', (store, id, limit) => {
  const profile = ['--throughput', '1000/s', '--set', `inbox.store=${store}`];

  test.each([
    { args: ['explain', id], code: 0 },
    { args: ['plan', '--budget', `${id} <= ${limit}`], code: 1 },
    { args: ['solve', 'workload.throughput', '--such-that', `${id} <= ${limit}`], code: 0 },
    { args: ['sweep', '--vary', 'inbox.window=1d..2d', '--show', id], code: 0 },
  ])('works in $args.0', async ({ args, code }) => {
    const outcome = await runInMemory([...args, ...profile, '--format', 'json']);
    expect(outcome.code, outcome.stderr).toBe(code);
    expect(outcome.stdout).toContain(id);
  });
});

test.each([
  ['measured 2026-06-01 on PostgreSQL 15.20: 200,000 rows', true],
  ['measured by eye', false],
])('a row size with the comment "%s" is shown as measured: %s', async (comment, isMeasured) => {
  const stdin = `workload: { throughput: 1000/s }\ninbox:\n  rowSize: 133.4 B # ${comment}\n`;
  const explained = await runInMemory(['explain', 'inbox.bytes', '-'], { stdin });
  expect(explained.stdout.includes('2026-06-01')).toBe(isMeasured);
  const planned = await runInMemory(['plan', '-'], { stdin });
  expect(planned.stdout.includes('measured')).toBe(isMeasured);
});
