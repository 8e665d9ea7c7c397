import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readSavedPlan } from '../../src/gate/index.ts';
import { check, explain, loadProfile, plan, type ProfileValues, summarize } from '../../src/index.ts';
import { runInMemory } from '../cli/program.ts';
import { locateRelease } from '../released/releases.ts';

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

  test('are counted over one year', async () => {
    const limits = ['size <= 70 GB', 'size <= 1 TB', 'provision.dataBytes <= 70 GB', 'provision.dataBytes <= 1 TB'];
    expect(await judge({ ...insert, database }, ...limits, 'rows <= 7e9', 'rows <= 8e9')).toMatchObject([
      expectVerdict('broken', 365 * perDay, 'keys of one year'),
      expectVerdict('met', 365 * perDay, 'keys of one year'),
      expectVerdict('broken', 365 * perDay, 'keys of one year'),
      expectVerdict('met', 365 * perDay, 'keys of one year'),
      expectVerdict('broken', 365 * 250 * 86_400, 'keys of one year'),
      expectVerdict('met', 365 * 250 * 86_400, 'keys of one year'),
    ]);
  });

  test('are counted over the row retention, if it is stated', async () => {
    expect(await judge({ ...insert, database, 'inbox.rowRetention': '20d' }, 'size <= 500 GB')).toMatchObject([
      expectVerdict('met', 20 * perDay, 'keys of 20 d'),
    ]);
  });

  test('have the period of an uncleaned table in JSON and in explain', () => {
    const planned = planOf({ ...insert, database });
    expect(summarize(planned).qualifiers).toMatchObject({ rows: 'after one year', size: 'after one year' });
    expect(explain(planned, 'size')).toContain(`${Math.round((365 * perDay) / 1e9)} GB in a year`);
  });
});

test.each([
  // 50 keys/s of 95 B pass 20 GB on day 49, and 5 keys/s take 15 GB in a year.
  ['50/s', 'broken'],
  ['5/s', 'met'],
])('a limit of 20 GB on a unique key at %s is %s', async (throughput, outcome) => {
  expect(await judge({ ...insert, throughput }, 'size <= 20 GB')).toMatchObject([{ outcome }]);
});

test('a unique key and the outbox beside it are counted together', () => {
  const planned = planOf({ ...insert, effect: ['insert', 'publish'], design: 'unique-key' });
  const { size, rows, qualifiers } = summarize(planned);
  const keys = 365 * 250 * 86_400;
  expect(rows).toBeCloseTo(keys + (planned.figures.get('consumerOutbox.rows')?.value ?? Number.NaN), -1);
  expect(size).toBeGreaterThan(keys * (30 + 45 / 0.69));
  expect(qualifiers).toMatchObject({ rows: 'after one year', size: 'after one year' });
});

test.each(['35b5c4e', '58a444e'])('a unique key that %s saved for 30 d is read for one year', (release) => {
  const text = readFileSync(join(locateRelease(release), 'plans/saved-unique-key.json'), 'utf8');
  const size = { value: expect.closeTo(35 * 86_400 * 365 * (30 + 45 / 0.69), 0), grows: true };
  expect(readSavedPlan(text)).toMatchObject({ document: { headline: { size }, results: { size } } });
});

test('the summary says what each passed budget of a unique key leaves out', async () => {
  const flags = '--source stripe --database postgres --throughput 100/day --effect insert --cost aws'.split(' ');
  const { code, stdout } = await runInMemory(['plan', ...flags, '--budget=size <= 50 GB', '--budget=cost <= 500 USD']);
  expect(code).toBe(0);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /2 passed.*keys of one year, but not the rest.*keys of one year, but not writing them/,
  );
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
