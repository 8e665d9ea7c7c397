import * as v from 'valibot';
import { expect, test } from 'vitest';
import { planSchema } from '../../../src/documents/plan.ts';
import { run } from './priced-profiles.ts';

test.each([
  ['plan week.yaml --full', /\nCost\n[^]*Storage +324 GiB-months +\$1 +\$324/],
  ['plan --preset sqs-fifo-to-dynamodb --cost aws-dynamodb --full', /list\s+prices/],
  ['plan --preset sqs-fifo-to-dynamodb --cost aws-dynamodb --full', /list prices as of 2026-07/],
  ['plan week.yaml --set inbox.window=1d..7d --samples 100', /monthly\s+bill\s+\$[\d.]+\s+to/],
  ['explain cost.monthly week.yaml', /\$1\.00 +price per GiB-month \(team.prices\.yaml\)/],
  ['explain cost.monthly week.yaml --full', /324 × \$1\.00\n +cost\.storage = cost\.storageQuantity \* price\.storage/],
  ['explain cost.monthly week.yaml --window 90d --set inbox.key.order=random --full', /price\.instance/],
  ['sweep week.yaml --vary inbox.window=1d..7d --format csv', /,cost \[USD\],/],
  ['sweep week.yaml --vary inbox.window=1d..7d --show cost.monthly --format csv', /cost\.monthly[^]*46\.34[^]*324\.4/],
  ['check team/day.yaml week.yaml --set cost.existing.instance=db.r6g.large', /total \(2\) .*\$371/],
  ['check team/day.yaml week.yaml --budget cost.monthly<=$400', /total \(2\) .*\$371/],
  ['check week.yaml preset:payments-ledger --set cost.existing.instance=db.r6g.large', /≥ \$324/],
  ['diff team/day.yaml week.yaml --format markdown', /^## Added cost \\?\+\\?\$278 per month \(window 1 d → 7 d\)/],
  ['diff team/day.yaml week.yaml --cost gcp-cloud-sql', /^Added cost \+\$47\.28 per month/],
  ['schema prices', /"hoursPerMonth"/],
])('%s', async (line, expected) => {
  const { code, stdout, stderr } = await run(line);
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(expected);
});

test.each([
  ['check week.yaml', '325 USD', 0],
  ['check week.yaml', '$324', 1],
  ['check week.yaml', '500 EUR', 2],
  ['check preset:payments-ledger', '500 USD', 1],
  ['check preset:payments-ledger --cost aws-rds', '500 USD', 0],
  ['plan --throughput 2000/s --partitions 24 --cost aws-rds', '500 USD', 0],
  ['plan --partitions 24 --cost aws-rds', '500 USD', 1],
])('%s with a budget of %s exits with %i', async (line, limit, code) => {
  expect((await run(line, '--budget', `cost.monthly <= ${limit}`)).code).toBe(code);
});

test('the JSON plan has the bill and the resources', async () => {
  const { cost, summary } = v.parse(planSchema, JSON.parse((await run('plan week.yaml --format json')).stdout));
  expect(cost?.monthly).toBeCloseTo(324.44, 2);
  expect(summary.disk).toBe(145.152e9 * 1.2);
});

test('without a stated instance, plan, check and diff report the change in the bill, not the share', async () => {
  const [day, week, busy] = await Promise.all(
    ['team/day.yaml', 'week.yaml', 'busy.yaml'].map(async (file) => {
      const { cost } = v.parse(planSchema, JSON.parse((await run(`plan ${file} --format json`)).stdout));
      expect(cost?.usageMonthly).toBeGreaterThan((cost?.monthly ?? 0) + 1);
      return cost?.monthly ?? Number.NaN;
    }),
  );
  const dollars = (amount = 0) => `$${Math.round(amount)}`;
  expect((await run('plan week.yaml --full')).stdout).toContain(`\nCost\n  ${dollars(week)} is the added cost`);
  expect((await run('check team/day.yaml week.yaml')).stdout).toContain(dollars((day ?? 0) + (week ?? 0)));
  expect((await run('diff week.yaml busy.yaml')).stdout).toContain(`+$${((busy ?? 0) - (week ?? 0)).toFixed(2)} per`);
});

test('a plan without --cost suggests the flag, and shows prices only for a clear saving', async () => {
  const { stdout } = await run('plan --preset payments-ledger --full');
  expect(stdout).toContain('--cost');
  expect(stdout.replace(/^Saving .*\n(?: {12}.*\n)*/m, '')).not.toMatch(/\$|USD/);
});

test('JSON has the vCPUs and IOPS of the chosen size', async () => {
  const { stdout } = await run('plan --preset sqs-to-postgres --cost aws-rds --format json');
  // The baseline of a large instance on RDS
  expect(JSON.parse(stdout)).toMatchObject({
    cost: { instance: { name: expect.stringMatching(/\.large$/) } },
    figures: { 'billing.instanceVcpus': { value: 2 }, 'billing.instanceIops': { value: 3600 } },
  });
});

test('an existing instance is not called ignored if it is the size that the plan would buy', async () => {
  const line = 'plan team/day.yaml --set cost.existing.instance=db.r6g.large';
  expect((await run(`${line} --full`)).stdout).toContain('$46.35 is the added cost');
  const { stdout } = await run(line);
  expect(stdout).toMatch(/The\s+bill\s+is\s+\$377\s/);
  expect(stdout).not.toContain('Ignored');
});
