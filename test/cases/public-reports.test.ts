import { describe, expect, test } from 'vitest';
import { readReferenceCases } from '../../src/files/reference-cases.ts';
import type { ReferenceRun } from '../../src/documents/reference-case.ts';
import { checkPlan, planRun } from '../../src/gate/verify.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import { rules } from '../../src/model/rules/index.ts';
import { profileSources } from '../../src/files/profile-files.ts';
import { runInMemory } from '../cli/program.ts';

const reports = readReferenceCases();
const sources = profileSources('.');
const unrelated = planRun({ 'workload.throughput': '3/s' }, sources);

/** The ids of every public report that was collected; none may be forgotten. */
const collected = [
  'worked-example nsb-778 nsb-575 nsb-docs-1369 ledger-6749 ledger-6749-partition drain-6842 wolverine-3116 cap-689',
  'cap-1771 webhooks-509 rows-1600M retention-3y rate-contradiction redis-84M rabbit-plugin-44 rabbit-plugin-122',
  'clickhouse-windows redis-idmp dotnet-1691 librdkafka-1958 vector-25764 knative-2240 poll-500 txn-11h celery-copies',
  'eventhubs-64 segment pinot-10571 creem-166 stripe-30d inbox-107 sweep-1299 oban-731 axon-4825 shipfox-309 window-90d',
  'jetstream-fixed swallowed-retry servicebus-default wolverine-1725 dynamodb-ttl rocksdb-space bloom-redis',
  'redis-5716 redis-fingerprints vacuum-9M compareids uuid7-index pubsub-2534 gateway-copies laravel-52493 redisbloom-184',
  'redisbloom-232 redisbloom-9 sidekiq-964',
].flatMap((line) => line.split(' '));

test('every reference case ships with the package', () => {
  expect(reports.map(({ id }) => id)).toEqual(expect.arrayContaining(collected));
  expect(new Set(reports.map(({ id }) => id)).size).toBe(reports.length);
});

test('cases link to their sources and name existing rules', () => {
  expect(reports.filter(({ url }) => url === undefined).map(({ id }) => id)).toEqual([
    'worked-example',
    'redis-84M',
    'bill-valkey-serverless',
  ]);
  const named = reports.flatMap(({ runs }) => runs.flatMap(({ findings = {} }) => Object.keys(findings)));
  expect(rules.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
});

/** Wrong plans, each with the one check that must reject it. All wording is left as it was. */
function* mutatePlan(plan: Plan, run: ReferenceRun, tolerance: number): Generator<[check: string, mutant: Plan]> {
  for (const [id, figure] of plan.figures) {
    if (run.expect?.[id] === undefined) continue;
    const error = (figure.value || 1) * Math.max(3 * tolerance, 1e-6);
    for (const value of [figure.value + error, figure.value - error]) {
      yield [id, { ...plan, figures: new Map(plan.figures).set(id, { ...figure, value }) }];
    }
    yield [id, { ...plan, figures: new Map([...plan.figures].filter(([other]) => other !== id)) }];
  }
  for (const [id, level] of Object.entries(run.findings ?? {})) {
    const rule = level === 'absent' ? id : 'another.rule';
    const findings = plan.findings.map((finding) =>
      level === 'absent' || finding.rule === id ? { ...finding, rule } : finding,
    );
    yield [`finding ${id}`, { ...plan, findings }];
  }
  for (const [id, covered] of Object.entries(run.covers ?? {})) {
    const horizons = plan.horizons.map((horizon) => (horizon.id === id ? { ...horizon, covered: !covered } : horizon));
    yield [`window covers ${id}`, { ...plan, horizons }];
  }
  if (run.recommends !== undefined) {
    const { recommendation } = plan;
    yield ['recommendation.design', { ...plan, recommendation: { ...recommendation, design: 'at-most-once' } }];
    yield [
      'recommendation.parts',
      { ...plan, recommendation: { ...recommendation, parts: recommendation.parts.slice(1) } },
    ];
  }
}

describe.each(reports.flatMap(({ id, runs, tolerance }) => runs.map((run, index) => ({ id, run, index, tolerance }))))(
  '$id, run $index',
  ({ run, tolerance }) => {
    const plan = planRun(run.given, sources);
    const findFailures = (candidate: Plan) => checkPlan(candidate, run, tolerance).filter(({ holds }) => !holds);

    test('passes', () => {
      expect(findFailures(plan)).toEqual([]);
    });

    test('each check rejects a plan that is wrong in that respect alone', () => {
      const mutants = [...mutatePlan(plan, run, tolerance)];
      expect(new Set(mutants.map(([check]) => check)).size).toBe(checkPlan(plan, run, tolerance).length);
      for (const [check, mutant] of mutants) {
        expect(findFailures(mutant).map(({ figure, field }) => figure ?? field)).toEqual([check]);
      }
    });

    test('fails for an unrelated workload', () => {
      expect(findFailures(unrelated)).not.toEqual([]);
    });
  },
);

test('verify prints the source, expected value and actual value of each case, as text and as JSON', async () => {
  const text = await runInMemory(['verify', '--width', '100']);
  expect(text).toMatchObject({ code: 0, stderr: '' });
  expect(text.stdout).toContain('https://github.com/Particular/NServiceBus.Persistence.Sql/issues/778');
  expect(text.stdout).toMatch(/✓ +duplicates\.total +186,400 msg\/day +186,400 msg\/day/);
  const json = await runInMemory(['verify', '--format', 'json']);
  const document: unknown = JSON.parse(json.stdout);
  expect(document).toMatchObject({
    cases: expect.arrayContaining([
      expect.objectContaining({
        id: 'worked-example',
        source: expect.any(String),
        checks: expect.arrayContaining([
          { figure: 'inbox.rows', apart: {}, expected: 1.2096e9, got: 1.2096e9, holds: true },
        ]),
      }),
    ]),
    held: reports.length,
    failed: 0,
  });
});
