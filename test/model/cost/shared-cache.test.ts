import { describe, expect, test } from 'vitest';
import { loadProfile, plan, summarize } from '../../../src/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';

const emails = { source: 'sqs', redrive: '7d', effect: 'email', store: 'redis', cost: 'aws' };

function price(given: Given) {
  const planned = plan(loadProfile({ values: { ...emails, ...given } }), { comparison: false });
  const read = (id: string) => planned.figures.get(id)?.value ?? Number.NaN;
  return { planned, cost: summarize(planned).cost, bill: read('cost.monthly'), ram: read('provision.memoryBytes') };
}

const GiB = 2 ** 30;

describe('keys in a Redis that the effect does not use', () => {
  test('cost a fraction of a node if they are few', () => {
    const { cost, bill, ram } = price({ throughput: '1000/day' });
    // Two cache.t4g.micro cost 2 × 730 × $0.016. Memory is cheapest on a cache.r6g.8xlarge.
    expect(bill).toBeCloseTo(23.36);
    expect(cost).toBeCloseTo((2 * 730 * (ram / GiB) * 3.284) / (209.548 * 0.75), 3);
  });

  test('cost a fraction of the first GiB of Memorystore', () => {
    const { cost, bill, ram } = price({ throughput: '1000/day', cost: 'gcp' });
    expect(bill).toBeCloseTo(730 * 0.064);
    expect(cost).toBeCloseTo((730 * 0.064 * ram) / GiB, 2);
  });

  test.each<[string, Given, boolean]>([
    ['a third of the smallest node', { throughput: '120000/day' }, true],
    ['most of the smallest node', { throughput: '300000/day' }, false],
    ['little memory but many commands', { throughput: '20000/s', design: 'claim', window: '30s' }, false],
    ['a stated node', { throughput: '100/s', 'cost.existing.instance': 'cache.r6g.xlarge' }, true],
    ['a stated node that is not listed', { throughput: '100/s', 'cost.existing.instance': 'cache.m7g.4xlarge' }, true],
    ['a stated node that is too small', { throughput: '100/s', 'cost.existing.instance': 'cache.t4g.micro' }, false],
    ["the effect's stated database", { throughput: '100/s', 'cost.existing.instance': 'db.r6g.large' }, false],
  ])('with %s', (_name, given, isShare) => {
    const { cost, bill } = price(given);
    expect(cost).toBeLessThanOrEqual(bill + 0.005);
    expect((cost ?? bill) < 0.99 * bill).toBe(isShare);
  });

  test('use a stated node', () => {
    expect(price({ throughput: '1000/day', 'cost.existing.instance': 'cache.t4g.micro' }).planned.unused).toEqual([]);
  });

  test('pass a small budget, and fail one on growth within the node', async () => {
    const cwd = folderWith({ 'budgets.yaml': '[{ expression: cost, baseline: +10% }]' });
    const flags = Object.entries(emails).map(([name, value]) => `--${name}=${value}`);
    const run = (...more: string[]) => runInMemory(['plan', ...flags, ...more], { cwd, env: { COLUMNS: '300' } });
    const small = await run('--throughput=1000/day', '--budget=cost <= 10 USD');
    expect(small.code).toBe(0);
    expect(small.stdout).toMatch(/^Provision .*\$23\.36 a month/m);
    expect(small.stdout).toMatch(/^Budgets .*added cost: \$0\.03 a month.+the whole \$23\.36/ms);
    await run('--throughput=1000/day', '-o', 'base.json');
    const gate = ['--baseline=base.json', '--budgets=budgets.yaml'];
    expect((await run('--throughput=1000/day', ...gate)).code).toBe(0);
    expect((await run('--throughput=100000/day', ...gate)).code).toBe(1);
    expect((await runInMemory(['diff', 'base.json', 'base.json'], { cwd })).stdout).toContain('unchanged at $0.03');
  });
});
