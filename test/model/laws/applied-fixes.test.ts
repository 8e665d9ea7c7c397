// What a summary advises, what its steps and table show, and what JSON recommends are one configuration.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { answerOf } from '../../../src/report/answer/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import { readSummary } from '../../report/plan/summary-parts.ts';
import type { Given } from '../given.ts';
import { planned } from '../recommend/planned.ts';

const optional = (...values: readonly string[]) => fc.constantFrom(undefined, ...values);

const services = fc
  .sample(
    fc.record({
      source: fc.constantFrom('webhook', 'shopify', 'stripe', 'sqs', 'rabbitmq', 'pubsub', 'kafka', 'kinesis'),
      store: optional('memory', 'redis', 'dynamodb'),
      database: optional('postgres', 'mysql'),
      effect: optional('email', 'insert'),
      design: optional('inbox-table'),
      throughput: fc.constantFrom('500/day', '2/s', '900/s'),
      window: fc.constantFrom('5 min', '2 h'),
    }),
    { seed: 7, numRuns: byEffort(16, 400) },
  )
  .map((service): Given =>
    Object.fromEntries(Object.entries(service).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]))),
  );

test.each(services)('the design to build has every fix, and JSON recommends it: %j', (service) => {
  const { model, summary } = planned(service);
  const { plan, comparison } = answerOf(model);
  // A fix that is still on offer was advised but not applied. Only the assumed resend is exempt.
  const unapplied = plan.findings.filter(({ rule, fix }) => fix !== undefined && rule !== 'window.resend-not-covered');
  expect(unapplied.map(({ rule }) => rule)).toEqual([]);
  expect(comparison.toBuild?.plan).toBe(plan);

  const recommended = summary.comparison.filter((row) => row.recommended);
  expect(recommended.map(({ design }) => design)).toEqual([summary.recommended]);
  const arrow = summary.comparison[comparison.rows.findIndex((row) => row === comparison.toBuild)];
  // A correct design of the user's keeps the arrow.
  expect(arrow).toMatchObject(arrow?.stated ? { design: summary.design } : { recommended: true });
});

const run = async (flags: string) => (await runInMemory(['plan', ...flags.split(' ')])).stdout;

test('a window that an assumed retry schedule outlasts is lengthened along with the fix of the store', async () => {
  const text = await run('--source webhook --store memory --effect email --throughput 2/s --window 5min');
  const { steps, rows } = readSummary(text);
  expect(text.replaceAll(/\s+/g, ' ')).toContain('Lengthen the window to 4 d');
  expect(steps.join(' ')).toMatch(/in PostgreSQL.*Delete ids in batches, after 4 d/);
  // 2 msg/s × 4 d
  expect(rows).toContainEqual(expect.stringMatching(/^→ claims +691,200 .*within 4 d/));
});

test('keys that a fix moves from Redis to MySQL are recommended as an inbox table in text and JSON', async () => {
  const flags = '--source stripe --database mysql --store redis --effect insert --throughput 500/day --window 2h';
  const { rows } = readSummary(await run(flags));
  expect(rows.map((row) => row.trim().split('  ')[0])).toEqual([
    'as stated: inbox table',
    '→ inbox table',
    'unique key in a year',
  ]);
  expect(JSON.parse(await run(`${flags} --json`))).toMatchObject({
    summary: {
      recommended: 'inbox-table',
      // 500 msg/day × 30 d
      comparison: expect.arrayContaining([expect.objectContaining({ recommended: true, rows: 15_000 })]),
    },
  });
});
