import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { type DrillCrash, drillSchema } from '../../../src/tools/drill/document.ts';
import { hasFailed } from '../../../src/tools/drill/report.ts';
import { planClaims } from '../../ddl/plans.ts';
import { services } from '../../services.ts';
import { startDrill } from './command.ts';
import { runTestScenario, type TestScenario } from './scenario.ts';

/** In one lane a fault falls after the effect, and in the other before it. */
const queue: TestScenario = {
  broker: 'embedded',
  plan: planClaims(),
  lanes: 2,
  rate: 5,
  cooldown: 1,
  queue: { partitions: 1, lease: 2.5 },
};
const log: TestScenario = {
  ...queue,
  queue: { kind: 'log', partitions: 1 },
  handler: { ack: { by: 'count', messages: 5 } },
};
const stall: TestScenario = { ...queue, fault: 'stall', duration: 4, handler: { concurrency: 2, prefetch: 4 } };

const run = async (scenario: TestScenario): Promise<readonly DrillCrash[]> => (await runTestScenario(scenario)).crashes;

const replaceIn =
  (name: string, pattern: RegExp, replacement: string): NonNullable<TestScenario['mutate']> =>
  (statement) =>
    statement.name === name ? { ...statement, sql: statement.sql.replace(pattern, replacement) } : statement;

describe.concurrent('a drill of claimed keys', { timeout: 300_000 }, () => {
  test('passes on PGlite and reports the repeated effects', async () => {
    const profile = { throughput: '5/s', set: 'source.kind=queue', design: 'claim' };
    const flags = { ...profile, cause: 'lease', crashes: 2, rate: '32/s' };
    const { code, stdout, stderr } = await startDrill({ ...flags, seed: 7, format: 'json' }).done;
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(v.parse(drillSchema, JSON.parse(stdout)).design).toMatchObject({
      id: 'claim',
      appliedTwice: 2,
      lost: 0,
      claims: { planned: 2, interrupted: 2, takenOver: 2, fenced: 2, unfenced: 0 },
    });
  });

  test('applies resends to competing consumers once, also after handler errors', async () => {
    const crashes = await run({ ...queue, members: 2, resendEvery: 1, handler: { before: 0.05, failEvery: 4 } });
    for (const crash of crashes) {
      expect(crash).toMatchObject({ appliedTwice: 0, lost: 0, unfinished: 0, claims: { takenOver: 0 } });
      expect(Object.keys(crash.reasons).toSorted()).toEqual(['failed', 'marker stands']);
    }
    expect(crashes).toHaveLength(2);
  });

  test.each<[string, TestScenario]>([
    ['RabbitMQ and PostgreSQL', { ...queue, broker: services.rabbitmq, queue: { partitions: 1 } }],
    ['a log and MySQL', { ...log, database: services.mysql }],
  ])('loses nothing in a kill on %s, and repeats only the effect that was applied', async (_, scenario) => {
    const crashes = await run({ ...scenario, fault: 'kill' });
    expect(crashes).toMatchObject([
      { appliedTwice: 1, lost: 0, unfinished: 0, claims: { takenOver: 1, planned: 1, interrupted: 1 } },
      { appliedTwice: 0, lost: 0, unfinished: 0, claims: { takenOver: 1, planned: 1, interrupted: 0 } },
    ]);
    expect(crashes.filter(hasFailed)).toEqual([]);
  });

  test('takes over from a stalled worker, which then changes nothing', async () => {
    const lane = { appliedTwice: 1, lost: 0, claims: { takenOver: 1, interrupted: 1, fenced: 1, unfenced: 0 } };
    expect(await run(stall)).toMatchObject([lane, lane]);
  });

  test.each(['complete', 'release'])('fails if "%s" ignores the token', async (name) => {
    const crashes = await run({ ...stall, mutate: replaceIn(name, /claim_token = \S+/, '($& OR true)') });
    expect(crashes.filter(hasFailed)).toContainEqual(
      expect.objectContaining({ claims: expect.objectContaining({ unfenced: 1 }) }),
    );
  });

  test('fails if a held claim counts as complete', async () => {
    const mutate = replaceIn('lookup', / AND completed_at IS NOT NULL/, '');
    const scenario = { ...queue, fault: 'kill', mutate } as const;
    expect((await run(scenario)).filter(hasFailed)).toMatchObject([{ lost: 1 }]);
  });

  test('fails if a completed claim can be taken over', async () => {
    const mutate = replaceIn('take over', /AND completed_at IS NULL.*/, '');
    const crashes = await run({ ...queue, messagesPerLane: 30, resendEvery: 10, mutate });
    expect(crashes.map(hasFailed)).toEqual([true, true]);
  });
});
