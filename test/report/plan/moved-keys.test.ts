import { describe, expect, test } from 'vitest';
import type { PlanDocument } from '../../../src/index.ts';
import { buildCatalog } from '../../../src/model/cost/catalog.ts';
import { run, say } from '../../systems/libraries/run.ts';
import { combine, rotateCases } from '../../sample-cases.ts';

const priced = buildCatalog(undefined).flatMap(({ id, provider, stores: [store] }) => [
  `${id} ${store}`,
  `${provider} ${store}`,
]);

const databases = ['postgres', 'mysql', 'mongodb'];
const moves = rotateCases(
  combine(databases, [...new Set(priced)]).filter(([database, pair]) => !pair.endsWith(` ${database}`)),
);

describe.each(databases)('the advice to move the keys to %s', (database) => {
  const service = `plan --source sqs --throughput 20/s --database ${database}`;
  const elsewhere = moves.filter(([target]) => target === database).map(([, pair]) => pair.split(' '));

  test.each(elsewhere)(
    'with --cost %s for %s quotes the price of the suggested run, or says to remove that flag',
    async (cost, store) => {
      const text = await say(`${service} --cost ${cost} --store ${store}`);
      const before = await run(`${service} --cost ${cost} --store ${store} --format json`);
      const after = await run(`${service} --cost ${cost} --store ${database} --format json`);
      const isRejected = after.code === 2;
      expect(text).toContain(`plan again with --store ${database}`);
      expect([text.includes('remove --cost'), text.includes('and without --cost')]).toEqual([isRejected, isRejected]);
      const { summary }: PlanDocument = JSON.parse(before.stdout);
      const next: { summary: { cost: number } } | undefined = isRejected ? undefined : JSON.parse(after.stdout);
      const moved = summary.comparison.find(({ fixed, recommended }) => fixed && recommended);
      expect(moved?.cost).toBe(next?.summary.cost ?? null);
    },
  );

  test('is printed whole below a worse problem', async () => {
    const text = await say(`${service} --cost aws-elasticache --window 1h --redrive 3d`);
    expect(text).toMatch(/Fix: .* ! Keys in Redis .* and remove --cost or set it to a service that runs/);
  });

  test('leads to a ✓ if the store was implied by --cost', async () => {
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
])('with %s, the bill before the fix is attributed to %s', async (flags, service) => {
  const text = await say(`plan --source sqs --throughput 20/s ${flags}`);
  expect(text).toMatch(new RegExp(`The bill before the fix is for [^.]*${service}`));
});

test.each(['--cost aws-rds --window 1h --redrive 3d', '--cost aws-elasticache'])(
  'with %s, the summary does not name a second service for the bill before the fix',
  async (flags) => {
    const text = await say(`plan --source sqs --throughput 20/s --database mysql ${flags}`);
    expect(text).toMatch(/(?:as stated|as is): /);
    expect(text).not.toContain('bill before the fix');
  },
);
