import { expect, test } from 'vitest';
import { listPriceFiles } from '../../../src/generated/prices.ts';
import { loadProfile } from '../../../src/index.ts';
import { runInMemory } from '../../cli/program.ts';

/** From the AWS price list of 2026-10-20 for us-east-1, Single-AZ. */
test.each([
  ['db.m7g.xlarge', 0.337],
  ['db.m8g.xlarge', 0.336],
  ['db.r7g.large', 0.239],
  ['db.r8g.48xlarge', 22.944],
])('%s costs $%d per hour with both engines', (instance, hourly) => {
  for (const system of ['postgres', 'mysql']) {
    const values = {
      workload: { throughput: '5/s' },
      effect: { system },
      cost: { service: 'aws-rds', existing: { instance } },
    };
    const listed = loadProfile({ values }).pricing?.service.instances.find(({ name }) => name === instance);
    expect(listed?.hourly.amount).toBe(hourly);
  }
});

test('every source is a commit of a repository or a web address', () => {
  for (const [, source] of JSON.stringify(listPriceFiles()).matchAll(/"source":"(.*?)"/g))
    expect(source).toMatch(/^[\w-]+\/[\w-]+ [\da-f]{7}$|^\w+\.\w+\/\S+$/);
});

test('the summary says "shards of capacity tier", in that word order', async () => {
  const argv = 'plan --source queue --throughput 2500/s --window 20d --cost gcp-memorystore-basic'.split(' ');
  expect((await runInMemory(argv)).stdout.replaceAll(/\s+/g, ' ')).toMatch(/for \d+ shards of capacity tier M5\b/);
});
