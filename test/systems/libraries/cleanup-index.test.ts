import { describe, expect, test } from 'vitest';
import { loadProfile, type Plan, plan, renderText } from '../../../src/index.ts';
import { planCorrected } from '../../../src/model/plan/plan.ts';
import { libraries } from '../../../src/systems/libraries.ts';
import { planTable } from '../../tools/settings/table/plan-table.ts';
import { cases, readTable } from './cases.ts';
import { say } from './run.ts';

const print = (planned: Plan): string => renderText(planned).replaceAll(/\s+/g, ' ');

const readFixedRow = (planned: Plan, section = 'inbox'): number =>
  planCorrected(planned)?.figures.get(`${section}.bytesPerRow`)?.value ?? Number.NaN;

const lacksIndex = (planned: Plan | undefined): boolean | undefined =>
  planned?.findings.some(({ rule }) => rule === 'table.no-cleanup-index');

const uncleaned = { inbox: 'practices.expiry=none', outbox: 'outbox.retention.kind=none' };

/** The expected size is that of the same table after the user has run the migration. */
async function compare(sql: string, migration: string, section: 'inbox' | 'outbox', set: readonly string[]) {
  const read = async (text: string): Promise<Plan> =>
    (await planTable({ 'a.sql': text }, ['workload.throughput=50/s', uncleaned[section], ...set])).plan;
  const [before, after] = [await read(sql), await read(`${sql};${migration}`)];
  const countRequests = (planned: Plan): number => print(planned).match(/an index(?: on|ed time)/g)?.length ?? 0;
  return {
    sizeRatio: readFixedRow(before, section) / readFixedRow(after, section),
    requests: [before, after].map(countRequests),
    asksAgain: lacksIndex(planCorrected(before)),
  };
}

describe.each(libraries.flatMap(({ id, section, table }) => (table ? { id, section, table } : [])))(
  'the cleanup fix for $id',
  ({ id, section, table }) => {
    const [sql, index] = [readTable(id), cases[id]?.index];
    // This library has a second cleanup after 60 d, so its fix is a longer retention.
    const problem = id === 'pg-transactional-outbox' ? ['horizons.replay=70d'] : [];

    test('counts the index that the imported table lacks', async () => {
      const column = sql.includes(index ?? '') ? '' : `alter table ${table.name} add ${index} timestamptz not null;`;
      const migration = index === undefined ? '' : `${column} create index on ${table.name} (${index})`;
      expect(await compare(sql, migration, section, [`library=${id}`, ...problem])).toEqual({
        sizeRatio: 1,
        requests: [Number(index !== undefined), 0],
        asksAgain: false,
      });
    });

    test("accepts an index on another time column only if the cleanup job is the user's own", async () => {
      const columns = table.columns.map(({ name, type }) => `"${name}" ${type}`).join(', ');
      const other = `create table ${table.name} (${columns}, audited_at timestamptz not null, primary key ("${table.key}"));
        create index on ${table.name} (audited_at)`;
      const stated = await planTable(
        { 'a.sql': other },
        [`library=${id}`, 'practices.expiry=each-key'],
        [`${section}=${table.name}`],
      );
      expect(lacksIndex(stated.plan)).toBe(!cases[id]?.job);
    });

    test('reports no missing index without --from', async () => {
      const text = await say(
        `plan --source sqs --throughput 50/s --library ${id} --set ${problem[0] ?? uncleaned[section]}`,
      );
      expect(text).toContain(problem.length > 0 ? 'too short' : 'never cleaned');
      expect(text).not.toMatch(/index starts with|no time column/);
    });

    test('still reports a missing index for an imported table with a stated cleanup', async () => {
      const stated = await planTable({ 'a.sql': sql }, [`library=${id}`, 'practices.expiry=each-key']);
      expect(lacksIndex(stated.plan)).toBe(index !== undefined);
    });
  },
);

test.each(libraries.filter(({ id }) => cases[id]?.job && cases[id].index))(
  'after the cleanup fix, a row of $id has the same size with and without --from',
  async ({ id }) => {
    const imported = await planTable({ 'a.sql': readTable(id) }, [`library=${id}`]);
    const shipped = plan(loadProfile({ values: { library: id, workload: { throughput: 1000 } } }));
    expect(readFixedRow(imported.plan) / readFixedRow(shipped)).toBe(1);
  },
);

describe.each(['inbox', 'outbox'] as const)('the cleanup fix for a plain %s', (section) => {
  test.each([
    ['index', ', created_at timestamptz not null', ''],
    ['column and index', '', `alter table ${section} add created_at timestamptz not null;`],
  ])('counts the missing %s', async (_name, column, change) => {
    const sql = `create table ${section} (message_id uuid primary key${column})`;
    const result = await compare(sql, `${change} create index on ${section} (created_at)`, section, []);
    expect(result).toEqual({ sizeRatio: 1, requests: [1, 0], asksAgain: false });
  });
});

test.each([1, 400])('a new cleanup is not blamed for the %i d of rows that were measured before it', async (days) => {
  const measured = `--set inbox.measured.retention=${days}d --set inbox.measured.rows=${days * 86_400}`;
  const text = await say(`plan --source sqs --throughput 1/s --library eventuate ${measured}`);
  expect(text).toContain('never cleaned');
  expect(text).not.toContain('After the fix');
});
