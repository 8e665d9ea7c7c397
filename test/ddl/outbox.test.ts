import { expect, test } from 'vitest';
import { type Plan, renderDdl } from '../../src/index.ts';
import { planTable } from '../tools/settings/table/plan-table.ts';
import { planPreset } from './plans.ts';

const printOutbox = (plan: Plan): string => /CREATE TABLE outbox [^;]+;/.exec(renderDdl(plan, 'postgres'))?.[0] ?? '';

async function readBack(sql: string): Promise<string> {
  return printOutbox((await planTable({ 'outbox.sql': sql }, ['effect.system=postgres'])).plan);
}

test.each([{}, { claim: 'lease' }, { mark: 'delete' }])(
  'the printed outbox for %j gains no columns when it is read',
  async (outbox) => {
    const table = await readBack(printOutbox(planPreset('outbox-to-broker', { outbox })));
    expect(table).toContain('sequence_number');
    expect(table).not.toContain('column_');
  },
);

test.each([
  'tenant integer NOT NULL, payload jsonb NOT NULL, published_at timestamptz',
  'body jsonb NOT NULL, sent_at timestamptz, tenant integer NOT NULL',
  'topic text NOT NULL, tenant integer NOT NULL, payload jsonb NOT NULL',
])('an outbox with %s keeps its tenant column only', async (columns) => {
  const table = await readBack(
    `CREATE TABLE outbox (id uuid PRIMARY KEY, created_at timestamptz NOT NULL, ${columns});`,
  );
  expect(table.match(/column_\d+ \w+/g)).toEqual(['column_1 integer']);
});

test.each([
  [{}, true],
  [{ claim: 'lease' }, true],
  [{ claim: 'none' }, false],
  [{ claim: 'permanent-mark' }, false],
])('with %j, a lease is printed only if the dedup window counts it', (claim, isLeased) => {
  const plan = planPreset('payments-ledger', { outbox: { outage: '1 min', claimLease: '1 h', ...claim } });
  expect(printOutbox(plan).includes('claimed_until')).toBe(isLeased);
  expect(plan.figures.get('narrowCheck.relayDelay')?.value).toBe(isLeased ? 3600 : 60);
});
