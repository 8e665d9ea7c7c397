import { expect, onTestFinished, test } from 'vitest';
import { createDecoys } from '../../tools/connections/decoys.ts';
import { planTable } from '../../tools/settings/table/plan-table.ts';
import { planCorrected } from '../../../src/model/plan/plan.ts';
import { readTable } from './cases.ts';

test('the size that the cleanup fix adds to a measured table is within 5% of the real index', async () => {
  const { url, query, remove } = await createDecoys('postgres', {}, [
    readTable('eventuate'),
    `insert into received_messages select 'billing', md5(n::text), extract(epoch from now()) * 1000 - (100000 - n) * 20, 0
      from generate_series(1, 100000) n`,
    'analyze received_messages',
  ]);
  onTestFinished(remove);
  // A vacuum after each batch leaves almost no bloat, as in a new index.
  const { plan, figure } = await planTable(url, ['library=eventuate', 'inbox.retention.vacuum=after-batch']);
  await query('create index by_age on received_messages (creation_time)');
  const { rows } = await query(`select pg_relation_size('by_age') / 100000.0 as bytes`);
  const added = Number(planCorrected(plan)?.figures.get('inbox.bytesPerRow')?.value) - figure('measured.bytesPerRow');
  expect(Math.abs(added / Number(rows[0]?.['bytes']) - 1)).toBeLessThan(0.05);
});
