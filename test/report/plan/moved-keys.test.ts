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
    expect([text.includes('Remove --cost'), text.includes('and without --cost')]).toEqual([code === 2, code === 2]);
  });

  test('leads to a tick if the priced service selected the store', async () => {
    const text = await say(`${service} --cost aws-elasticache`);
    expect(text).toContain(`set --store to ${database}.`);
    expect(text).toContain(`plan again with --store ${database}, and without --cost.`);
    expect(await say(`${service} --store ${database}`)).toContain('✓');
  });
});
