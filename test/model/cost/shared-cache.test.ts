import { describe, expect, test } from 'vitest';
import { loadProfile, plan, summarize } from '../../../src/index.ts';
import { sharesCache } from '../../../src/model/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';

const emails = { source: 'sqs', redrive: '7d', effect: 'email', store: 'redis', cost: 'aws' };

function price(given: Given) {
  const planned = plan(loadProfile({ values: { ...emails, ...given } }), { comparison: false });
  const read = (id: string) => planned.figures.get(id)?.value ?? Number.NaN;
  const { cost, bill } = summarize(planned);
  return { planned, cost, bill, share: read('cost.usageMonthly'), ram: read('provision.memoryBytes') };
}

const GiB = 2 ** 30;

describe('keys in a Redis that the effect does not use', () => {
  test('use a fraction of a node if they are few', () => {
    const { share, bill, ram } = price({ throughput: '1000/day' });
    // Two cache.t4g.micro cost 2 × 730 × $0.016. Memory is cheapest on a cache.r6g.8xlarge.
    expect(bill).toBeCloseTo(23.36);
    expect(share).toBeCloseTo((2 * 730 * (ram / GiB) * 3.284) / (209.548 * 0.75), 3);
  });

  test('use a fraction of the first GiB of Memorystore', () => {
    const { share, bill, ram } = price({ throughput: '1000/day', cost: 'gcp' });
    expect(bill).toBeCloseTo(730 * 0.064);
    expect(share).toBeCloseTo((730 * 0.064 * ram) / GiB, 2);
  });

  test.each<[string, Given, boolean]>([
    ['a third of the smallest node', { throughput: '120000/day' }, true],
    ['most of the smallest node', { throughput: '300000/day' }, false],
    ['little memory but many commands', { throughput: '20000/s', design: 'claim', window: '30s' }, false],
    ['a stated node', { throughput: '100/s', 'cost.existing.instance': 'cache.r6g.xlarge' }, true],
    ['a stated node that is not listed', { throughput: '100/s', 'cost.existing.instance': 'cache.m7g.4xlarge' }, true],
    ['a stated node that is too small', { throughput: '100/s', 'cost.existing.instance': 'cache.t4g.micro' }, false],
    ["the effect's stated database", { throughput: '100/s', 'cost.existing.instance': 'db.r6g.large' }, false],
  ])('with %s', (_name, given, fits) => {
    const { planned, cost, bill } = price(given);
    expect(sharesCache(planned)).toBe(fits);
    expect(cost).toBeGreaterThan(23);
    expect(cost).toBe(bill);
  });

  test('use a stated node', () => {
    expect(price({ throughput: '1000/day', 'cost.existing.instance': 'cache.t4g.micro' }).planned.unused).toEqual([]);
  });

  test('pass a small budget on their share, and fail one on its growth within the node', async () => {
    const cwd = folderWith({ 'budgets.yaml': '[{ expression: cost.usageMonthly, baseline: +10% }]' });
    const flags = Object.entries(emails).map(([name, value]) => `--${name}=${value}`);
    const run = (...more: string[]) => runInMemory(['plan', ...flags, ...more], { cwd, env: { COLUMNS: '300' } });
    expect((await run('--throughput=1000/day', '--budget=cost.usageMonthly <= 10 USD')).code).toBe(0);
    expect((await run('--throughput=1000/day', '--budget=cost <= 10 USD')).code).toBe(1);
    await run('--throughput=1000/day', '-o', 'base.json');
    const gate = ['--baseline=base.json', '--budgets=budgets.yaml'];
    expect((await run('--throughput=1000/day', ...gate)).code).toBe(0);
    expect((await run('--throughput=100000/day', ...gate)).code).toBe(1);
    expect((await runInMemory(['diff', 'base.json', 'base.json'], { cwd })).stdout).toContain('unchanged at $23.36');
  });
});
