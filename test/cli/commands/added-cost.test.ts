import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { planSchema } from '../../../src/documents/plan.ts';
import { printMoney } from '../../../src/units/money.ts';
import { locateRelease } from '../../released/releases.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const inbox = { source: 'sqs', database: 'postgres', throughput: '2000/s', design: 'inbox-table', window: '14d' };

function runOn(profile: object) {
  const cwd = folderWith({ 'a.yaml': JSON.stringify(profile) });
  return (...line: string[]) => runInMemory(line, { cwd, env: { COLUMNS: '300' } });
}

const onRds = { ...inbox, cost: { service: 'aws-rds', existing: { storage: '100 GiB' } } };

// Each of two db.r6g.large costs $0.225 an hour, and $0.115 per GiB-month. A DynamoDB write costs $0.625 a million.
const [server, puts] = [2 * (730 * 0.225 + 100 * 0.115), (2000 * 3600 * 730 * 0.625) / 1e6];

describe.each([
  ['a larger instance', onRds, server],
  ['the same instance', { ...onRds, throughput: '20/s' }, server],
  ['shards', { ...onRds, provision: { shards: 2 } }, 2 * server],
  ['an outbox', { ...onRds, throughput: '200/s', effect: ['update', 'publish'] }, server],
  ['a DynamoDB transaction', { ...inbox, database: 'dynamodb', cost: 'aws' }, puts],
  ['a separate cache', { source: 'sqs', effect: 'email', store: 'redis', throughput: '200/s', cost: 'aws' }, 0],
  ['a shared cache', { source: 'sqs', effect: 'email', store: 'redis', throughput: '1000/day', cost: 'aws' }, 0],
])('the cost of a design with %s', (_name, profile, withoutDedup) => {
  test('is the bill less the bill without dedup in every command', async () => {
    const run = runOn(profile);
    const { summary, cost } = v.parse(planSchema, JSON.parse((await run('plan', 'a.yaml', '--format=json')).stdout));
    const added = summary.cost ?? Number.NaN;
    // A volume is bought in whole GiB, which moves the bill by cents.
    expect(added).toBeCloseTo((summary.bill ?? Number.NaN) - withoutDedup, 0);
    expect(cost?.monthly).toBeCloseTo(added, 6);
    expect(cost?.lines.reduce((sum, { monthly }) => sum + (monthly ?? 0), 0)).toBeCloseTo(added, 6);
    expect(summary.comparison.find(({ stated, recommended }) => stated || recommended)?.cost).toBeCloseTo(added, 6);

    const printed = printMoney(added);
    expect((await run('plan', 'a.yaml', '--full')).stdout).toContain(`${printed} is the added cost`);
    expect((await run('check', 'a.yaml')).stdout).toContain(` ${printed}`);
    expect((await run('diff', 'a.yaml', 'a.yaml')).stdout).toContain(`unchanged at ${printed}`);
    const sweep = await run('sweep', 'a.yaml', `--vary=throughput=${profile.throughput},5000/s`, '--show=cost');
    expect(sweep.stdout).toContain(printed);
  });
});

test('a budget on the cost fails if the bill rises by more, and one on the share does not', async () => {
  const run = runOn({ ...inbox, cost: 'aws-rds' });
  const broken = await run('check', 'a.yaml', '--budget=cost <= 600 USD');
  // The bill rises from $328.63 to $1,058.28.
  expect([broken.code, broken.stdout]).toEqual([1, expect.stringContaining('$730')]);
  expect((await run('check', 'a.yaml', '--budget=cost.usageMonthly <= 600 USD')).code).toBe(0);
});

test('a plan of 0.1.0, whose cost left out the surcharge of a DynamoDB transaction, is compared with it', async () => {
  const saved = 'plans/sqs-fifo-to-dynamodb.json';
  const { stdout } = await runInMemory(['diff', saved, saved], { cwd: locateRelease('0cf7ee7') });
  // The file has $667.76 for the keys, and a surcharge of $328.50.
  expect(stdout).toContain('unchanged at $996');
});
