import { expect, test } from 'vitest';
import { parseStore } from '../../../src/tools/connections/store-url.ts';
import { renderDdl } from '../../../src/ddl/index.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { causeNames } from '../../../src/tools/drill/causes.ts';
import { extractDesign } from '../../../src/tools/drill/design.ts';
import { describePractices } from '../../../src/tools/drill/practices.ts';
import { scaleConsumer } from '../../../src/tools/drill/scale.ts';
import { parallelScenarios, scheduleDrill } from '../../../src/tools/drill/schedule.ts';
import { planClaims } from '../../ddl/plans.ts';
import { planInbox, planOffsets, planUniqueRow } from './plans.ts';

const normalize = (sql: string): string => sql.replaceAll(/^--\s+/gm, '').replaceAll(/\s+/g, ' ');
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

test.each([
  ['postgres', 'remember', planInbox],
  ['postgres', 'advance', planOffsets],
  ['mysql', 'remember', planInbox],
  ['mysql', 'advance', planOffsets],
] as const)('a drill on %s runs the SQL that ddl prints, guarded by "%s"', (dialect, guard, createPlan) => {
  const plan = createPlan();
  const { setup, application } = extractDesign(plan, dialect, 'own');
  expect(application.transaction.map(({ name }) => name).slice(-3)).toEqual([guard, 'effect', 'commit']);
  const printed = normalize(renderDdl(plan, dialect, { schema: 'own' }));
  for (const sql of [...setup, ...application.transaction.map((statement) => statement.sql)])
    expect(printed).toContain(normalize(sql));
});

test.each(['postgres', 'mysql'] as const)('a drill on %s runs the printed claims with an expiry of 2 s', (dialect) => {
  const { setup, application } = extractDesign(planClaims(), dialect, 'own');
  const names = ['claim', 'takeOver', 'lookup', 'complete', 'release'] as const;
  const statements = names.flatMap((name) => application.claims?.[name].sql ?? []);
  const printed = normalize(renderDdl(planClaims({}, { claim: { expiry: '2 s' } }), dialect, { schema: 'own' }));
  expect(statements).toHaveLength(5);
  for (const sql of [...setup, ...statements]) expect(printed).toContain(normalize(sql));
});

test.each(['postgres', 'mysql'] as const)('a drill on %s counts the rows of the printed insert', (dialect) => {
  const { transaction } = extractDesign(planUniqueRow(), dialect, 'own').application;
  expect(transaction.map(({ name, query = name }) => query).slice(-3)).toEqual(['insert_row', 'effect', 'commit']);
});

test('a drill of claims reports practices that apply only to transactions as not tested', () => {
  const { profile } = planClaims({ practices: { marker: 'after-effect', key: 'business' } });
  const practices = describePractices(profile, 'claim').map(({ path, drilled }) => [path, drilled]);
  expect(Object.fromEntries(practices)).toEqual({ 'practices.marker': false, 'practices.key': true });
});

test('a stated practice that a drill cannot reproduce is reported as such', () => {
  const { profile } = planInbox({ 'practices.marker': 'after-effect', 'practices.expiry': 'none' });
  const practices = describePractices(profile, 'keyed-inbox').map(({ path, drilled }) => [path, drilled]);
  expect(Object.fromEntries(practices)).toEqual({ 'practices.marker': true, 'practices.expiry': false });
});

test('a drill reports that it does not test an effect in Redis', () => {
  const { profile } = planInbox({ 'effect.system': 'redis' });
  expect(describePractices(profile, 'keyed-inbox')).toEqual([
    { path: 'effect.system', value: 'redis', drilled: false },
  ]);
});

test.each([1, 5, 16, 200])('a drill of %i faults stays within --rate and --rows', (crashes) => {
  const limits = { rate: 160, rows: 40_000 };
  const servers = { broker: parseBroker('embedded'), database: parseStore('pglite') };
  const { trials } = scheduleDrill({
    servers,
    program: '',
    plan: planOffsets(),
    causes: causeNames,
    crashes,
    limits,
    seed: 1,
  });
  const scenarios = trials.flatMap(({ control, design }) => [control, design]);
  const rates = trials.map(
    ({ control: { lanes, rate = 0, resendEvery = Infinity } }) => lanes * rate * (1 + 1 / resendEvery),
  );
  const messages = scenarios.map(
    ({ lanes, messagesPerLane, resendEvery = Infinity }) =>
      lanes * (messagesPerLane + Math.ceil(messagesPerLane / resendEvery)),
  );
  expect(sum(trials.map(({ design }) => design.lanes))).toBe(crashes);
  expect(sum(rates.toSorted((a, b) => b - a).slice(0, parallelScenarios))).toBeLessThan(limits.rate + 1e-9);
  expect(sum(messages)).toBeLessThanOrEqual(limits.rows);
});

test('a drill reports that it does not run the batch that the planner chose', () => {
  const listBatches = (throughput: string) => {
    const { profile } = planOffsets({ 'inbox.store': 'postgres', 'workload.throughput': throughput });
    return scaleConsumer(profile, true, 1).scaled.filter(({ path }) => path === 'inbox.messagesPerTransaction');
  };
  expect(listBatches('20000/s')).toEqual([{ path: 'inbox.messagesPerTransaction', profile: '50', drilled: '1' }]);
  expect(listBatches('200/s')).toEqual([]);
});
