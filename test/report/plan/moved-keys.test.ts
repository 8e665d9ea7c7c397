import { describe, expect, test } from 'vitest';
import { buildCatalog } from '../../../src/profile/prices/catalog.ts';
import { run, say } from '../../systems/libraries/run.ts';

const priced = buildCatalog(undefined).flatMap(({ id, provider, stores: [store] }) => [
  `${id} ${store}`,
  `${provider} ${store}`,
]);

describe.each(['postgres', 'mysql', 'mongodb'])('the advice to move the keys to %s', (database) => {
  const service = `plan --source sqs --throughput 20/s --database ${database}`;
  const elsewhere = [...new Set(priced)].map((pair) => pair.split(' ')).filter(([, store]) => store !== database);

  test.each(elsewhere)('drops --cost %s for %s only if it would be rejected', async (cost, store) => {
    const text = await say(`${service} --cost ${cost} --store ${store}`);
    const { code } = await run(`${service} --cost ${cost} --store ${database}`);
    expect(text).toContain(`plan again with --store ${database}`);
    expect([text.includes('remove --cost'), text.includes('and without --cost')]).toEqual([code === 2, code === 2]);
  });

  test.each(elsewhere)('prices the recommendation with --cost %s for %s as the next run does', async (cost, store) => {
    const before = await run(`${service} --cost ${cost} --store ${store} --format json`);
    const after = await run(`${service} --cost ${cost} --store ${database} --format json`);
    const { corrected }: { corrected: { after: { usageMonthly?: number } } } = JSON.parse(before.stdout);
    const next: { summary: { cost: number } } | undefined = after.code === 2 ? undefined : JSON.parse(after.stdout);
    expect(corrected.after.usageMonthly).toBe(next?.summary.cost);
  });

  test('is printed whole below a worse problem', async () => {
    const text = await say(`${service} --cost aws-elasticache --window 1h --redrive 3d`);
    expect(text).toMatch(/Fix: .* ! Keys in Redis .* and remove --cost or set it to a service that runs/);
  });

  test('leads to a tick if the priced service selected the store', async () => {
    const text = await say(`${service} --cost aws-elasticache`);
    expect(text).toContain(`set --store to ${database}, and remove --cost`);
    expect(text).toContain(`plan again with --store ${database}, and without --cost.`);
    expect(await say(`${service} --store ${database}`)).toContain('✓');
  });
});

test.each([
  ['--cost aws-elasticache', true],
  ['--cost aws --store redis', false],
  ['--store redis', false],
])('without --database, the advice for %s mentions --cost: %s', async (flags, isRejected) => {
  const text = await say(`plan --source nats --throughput 20/s ${flags}`);
  expect(text).toContain('set --store to that database');
  expect(text.includes('remove --cost')).toBe(isRejected);
});

test.each([
  ['--database mysql --store redis --cost gcp', 'Memorystore'],
  ['--database postgres --store dynamodb --cost aws', 'DynamoDB'],
  ['--database dynamodb --store redis --cost aws', 'ElastiCache'],
  ['--database mysql --store postgres --cost aws-rds', 'RDS for PostgreSQL'],
])('with %s, the price before the fix is attributed to %s', async (flags, service) => {
  const text = await say(`plan --source sqs --throughput 20/s ${flags}`);
  expect(text).toMatch(new RegExp(`The price before the fix is for [^.]*${service}`));
});

test.each(['--cost aws-rds --window 1h --redrive 3d', '--cost aws-elasticache'])(
  'with %s, the table has no second service to name',
  async (flags) => {
    const text = await say(`plan --source sqs --throughput 20/s --database mysql ${flags}`);
    expect(text).toContain('as stated:');
    expect(text).not.toContain('price before the fix');
  },
);
