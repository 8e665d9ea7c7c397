import { expect, test } from 'vitest';
import { mysqlScript } from '../../../src/ddl/mysql.ts';
import { postgresScript } from '../../../src/ddl/postgres.ts';
import type { DdlScript } from '../../../src/ddl/script.ts';
import { loadProfile, plan, readSettings, renderDdl } from '../../../src/index.ts';
import { folderWith } from '../../cli/folder.ts';
import type { Given } from '../given.ts';
import { combine, planWith } from './combinations.ts';
import { expiringTable } from '../../../src/model/tables/inbox.ts';
import { evaluateProfile } from '../../../src/model/evaluation/evaluation.ts';
import { metricOf } from '../../../src/model/tables/metric-ids.ts';
import { findDeclaredTable } from '../../../src/model/schema/declared-table.ts';
import { placeTable } from '../../../src/model/tables/table.ts';
import type { Column } from '../../../src/model/inputs/input.ts';
import type { TableColumn } from '../../../src/model/schema/shape.ts';

const additions: Readonly<Record<string, Given>> = {
  nothing: {},
  'columns, indexes, handlers and claims': {
    'workload.handlers': '2',
    'inbox.columns': '[{type: text, length: 300}, {type: uuid}]',
    'inbox.indexes': '[{type: uuid}, {type: text, length: 20}]',
    'inbox.claim.expiry': '5 min',
  },
};

const cases = combine(['postgres', 'mysql'])
  // A SQL database has no TTL, so these designs are never candidates there.
  .filter(({ design }) => design.tables.length > 0 && !design.tables.includes(expiringTable))
  .flatMap((each) =>
    Object.entries(additions).map(([added, more]) => ({ ...each, added, given: { ...each.given, ...more } })),
  );

function print({ design, store, given }: (typeof cases)[number]) {
  const planned = planWith(given);
  const selected = { ...planned.selected, key: design.key };
  const { review: _review, ...unreviewed } = planned;
  return { planned, script: (store === 'mysql' ? mysqlScript : postgresScript)({ ...unreviewed, selected }) };
}

/** The parts that run for every message, unlike recovery and maintenance. */
const perMessage = ['Consumer transaction', 'Claim and completion', 'Provider calls', 'Outbox table', 'Outbox relay'];

function countStatements({ parts }: DdlScript, table: string): readonly number[] {
  const statements = parts
    .filter(({ title }) => perMessage.includes(title))
    .flatMap(({ application }) => application.map(({ sql }) => sql));
  const count = (verb: string): number => statements.filter((sql) => sql.startsWith(`${verb} ${table} `)).length;
  const deleting = parts
    .flatMap(({ setup }) => setup)
    .filter((sql) => new RegExp(`DELETE FROM \\S*${table}\\b`).test(sql));
  return [count('INSERT INTO'), count('UPDATE'), count('DELETE FROM') + deleting.length];
}

test.each(cases)('$design.key in $store with $cleanup and $added: the planned writes are the printed ones', (each) => {
  const { planned, script } = print(each);
  const { read } = evaluateProfile(planned.profile);
  let total = 0;
  for (const table of each.design.tables) {
    const rate = 1000 * (table.role === 'outbox' ? 1 : Number(each.given['workload.handlers'] ?? 1));
    const printed = countStatements(script, table.name).map((count) => count * rate);
    expect(['inserts', 'updates', 'deletes'].map((kind) => read(metricOf(table, `${kind}PerSecond`)))).toEqual(
      printed.map((writes) => expect.closeTo(writes)),
    );
    total += printed.reduce((sum, writes) => sum + writes);
  }
  expect(read(`design.${each.design.key}.writesPerSecond`)).toBeCloseTo(total);
});

const names = (columns: readonly { name: string }[]): string => columns.map(({ name }) => name).join();

/** Many designs print the same tables. */
const distinct = new Map(
  cases.flatMap((each) =>
    each.design.tables.map(
      (table) => [[table.key, each.store, each.cleanup, each.added].join(), { ...each, table }] as const,
    ),
  ),
);

test.each([...distinct.values()])(
  '$table.key in $store with $cleanup and $added is read back as it was sized',
  async (each) => {
    const { table, store } = each;
    const { planned, script } = print(each);
    const statements = script.parts.flatMap(({ setup }) => setup).filter((sql) => /^CREATE (TABLE|INDEX)/.test(sql));
    const cwd = folderWith({ 'schema.sql': statements.map((sql) => `${sql};\n`).join('') });
    const settings = await readSettings('schema.sql', { cwd, tables: [`inbox=${table.name}`] });
    const profile = loadProfile({ settings, values: { workload: { throughput: '1/s' } } });
    const found = findDeclaredTable(profile);
    const { columns, primaryKey, indexes } = table.layOut(placeTable(planned.profile, table));
    // MySQL stores text keys and UUIDs in binary columns.
    const typeOf = ({ type }: Column): string =>
      store === 'mysql' && ['text', 'uuid'].includes(type) ? 'bytes' : type;
    const describe = (column: TableColumn) => [column.name, typeOf(column), column.nulls === undefined];
    expect(found?.columns.map(describe)).toEqual(columns.map(describe));
    expect(found?.indexes.map((index) => names(index.columns)).toSorted()).toEqual(
      [primaryKey, ...indexes.map((index) => index.columns)].map(names).toSorted(),
    );
  },
);

test.each([
  [{}, 'scale_factor = 0.2, autovacuum_vacuum_threshold = 50,'],
  [
    { 'inbox.retention.vacuumScaleFactor': '1%', 'inbox.retention.vacuumThreshold': '900' },
    'scale_factor = 0.01, autovacuum_vacuum_threshold = 900,',
  ],
  [{ 'inbox.retention.vacuum': 'after-batch' }, 'Run VACUUM inbox after each cleanup'],
])('the SQL has the vacuum settings of the plan: %j', (given, expected) => {
  const { parts } = postgresScript(planWith({ 'inbox.store': 'postgres', design: 'inbox-table', ...given }));
  expect(JSON.stringify(parts)).toContain(expected);
});

test.each(['stored-offsets', 'inbox-table', 'time-partitioned-inbox'])(
  'the script of %s selects that design when it is read',
  async (design) => {
    const values = {
      workload: { throughput: '2000/s' },
      source: { partitions: 12 },
      producer: { upstreamHorizon: '5 min' },
    };
    const printed = plan(loadProfile({ values: { ...values, design } }));
    const settings = await readSettings('schema.sql', {
      cwd: folderWith({ 'schema.sql': renderDdl(printed, 'postgres') }),
    });
    expect(plan(loadProfile({ settings, values })).selected.key).toBe(printed.selected.key);
  },
);
