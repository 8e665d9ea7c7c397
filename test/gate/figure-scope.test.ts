import { describe, expect, test } from 'vitest';
import { check, explain, loadProfile, plan, type ProfileValues, renderText } from '../../src/index.ts';
import { runInMemory } from '../cli/program.ts';

const planOf = (values: ProfileValues) => plan(loadProfile({ values }), { details: false });
const judge = async (values: ProfileValues, ...budgets: string[]) => (await check(planOf(values), { budgets })).budgets;
const expectVerdict = (outcome: string, value: number, note: string) => ({
  outcome,
  measured: { value: expect.closeTo(value, 0) },
  note: expect.stringContaining(note),
});

const insert = { source: 'sqs', database: 'postgres', throughput: '250/s', effect: 'insert' };

// A key has 30 B. Its index entry adds 15 B, in pages that are 69% full.
describe.each([
  ['postgres', 30 + 45 / 0.69],
  ['dynamodb', 30],
  ['bigquery', 30],
])('keys in the rows of %s', (database, bytes) => {
  const perDay = 250 * 86_400 * bytes;

  test('are counted over 30 d in size, and over one year in provision.dataBytes', async () => {
    const limits = ['size <= 1 GB', 'size <= 70 GB', 'provision.dataBytes <= 70 GB', 'provision.dataBytes <= 1 TB'];
    expect(await judge({ ...insert, database }, ...limits)).toMatchObject([
      expectVerdict('broken', 30 * perDay, 'keys of 30 d'),
      expectVerdict('met', 30 * perDay, 'keys of 30 d'),
      expectVerdict('broken', 365 * perDay, 'keys of one year'),
      expectVerdict('met', 365 * perDay, 'keys of one year'),
    ]);
  });

  test('are counted over the row retention, if it is stated', async () => {
    expect(await judge({ ...insert, database, 'inbox.rowRetention': '20d' }, 'size <= 500 GB')).toMatchObject([
      expectVerdict('met', 20 * perDay, 'keys of 20 d'),
    ]);
  });

  test('are shown with their size over 30 d in the summary and in explain', () => {
    const planned = planOf({ ...insert, database });
    for (const text of [renderText(planned), explain(planned, 'size')])
      expect(text?.replaceAll(/\s+/g, ' ')).toContain(`${((30 * perDay) / 1e9).toFixed(1)} GB`);
  });
});

test('the summary says what each passed budget of a unique key leaves out', async () => {
  const flags = '--source stripe --database postgres --throughput 100/day --effect insert --cost aws'.split(' ');
  const { code, stdout } = await runInMemory(['plan', ...flags, '--budget=size <= 50 GB', '--budget=cost <= 500 USD']);
  expect(code).toBe(0);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(/2 passed.*keys of 30 d.*keys of one year, but not writing them/);
});

test.each(['size', 'provision.dataBytes', 'inbox.bytes'])(
  'an inbox that is never cleaned exceeds any %s',
  async (id) => {
    expect(await judge({ ...insert, design: 'inbox', window: 'forever' }, `${id} <= 1 PB`)).toMatchObject([
      { outcome: 'broken', reason: expect.stringContaining('never cleaned') },
    ]);
  },
);

describe('an outbox', () => {
  const outbox = { throughput: '50/s', outbox: { store: 'mysql', payload: '2kB', rowRetention: '3d' } };

  test.each([
    ['size', '10 GB'],
    ['provision.dataBytes', '10 GB'],
    ['writes', '120/s'],
  ])('is not counted in %s, whose note names a metric that fails', async (id, limit) => {
    const [{ outcome, note = '' } = {}] = await judge(outbox, `${id} <= ${limit}`);
    expect(outcome).toBe('met');
    const metric = /^The outbox is not counted .* use (\S+)/.exec(note)?.[1];
    const both = await judge(outbox, `${id} <= ${limit}`, `${metric} <= ${limit}`);
    expect([both[0]?.note, both[1]?.outcome]).toEqual([undefined, 'broken']);
  });

  test('is counted in size if the service only publishes', async () => {
    const [verdict] = await judge({ ...outbox, effect: 'none' }, 'size <= 10 GB');
    expect(verdict?.outcome).toBe('broken');
    expect(verdict?.note ?? '').not.toContain('not counted');
  });
});
