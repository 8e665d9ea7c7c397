import { describe, expect, test } from 'vitest';
import type { Given } from '../../model/given.ts';
import { services } from '../../services.ts';
import { planInbox, planOffsets, planUniqueRow } from './plans.ts';
import { runTestScenario, type TestScenario } from './scenario.ts';

const queue: TestScenario = {
  broker: 'embedded',
  rate: 5,
  cooldown: 1,
  queue: { partitions: 1, lease: 2 },
  handler: { concurrency: 2, prefetch: 4 },
};
const log: TestScenario = {
  ...queue,
  queue: { kind: 'log', partitions: 1 },
  handler: { ack: { by: 'count', messages: 5 } },
};
const kill = { fault: 'kill' } as const;
const stall = { fault: 'stall', duration: 5 } as const;

describe.concurrent('a drill', { timeout: 300_000 }, () => {
  test.each<[string, 'appliedTwice' | 'missing', TestScenario]>([
    ['marker=after-effect', 'appliedTwice', { ...queue, ...kill }],
    ['marker=after-effect', 'appliedTwice', { ...log, ...kill, database: services.mysql }],
    ['marker=before-effect', 'missing', { ...queue, ...kill }],
    ['marker=before-effect', 'missing', { ...log, ...kill }],
    ['uniqueness=read-before-write', 'appliedTwice', { ...queue, ...stall }],
    ['fence=none', 'appliedTwice', { ...log, ...stall }],
    ['progress=on-receipt', 'missing', { ...queue, ...kill }],
    ['progress=auto-commit handsOff=true', 'missing', { ...queue, ...kill }],
    ['key=broker-assigned', 'appliedTwice', { ...queue, resendEvery: 3 }],
  ])('catches the practice %s as %s', async (practices, harm, scenario) => {
    const given: Given = Object.fromEntries(
      practices.split(' ').map((practice) => [`practices.${practice.replace(/=.*/, '')}`, practice.replace(/.*=/, '')]),
    );
    const plan = (scenario.queue?.kind === 'log' ? planOffsets : planInbox)(given);
    const outcome = await runTestScenario({ ...scenario, plan });
    expect(outcome[harm]).toBeGreaterThan(0);
    expect(outcome).toMatchObject({ [harm === 'missing' ? 'appliedTwice' : 'missing']: 0, isUnfinished: false });
  });

  test.each<[string, TestScenario]>([
    [
      'an inbox under a stall',
      { ...queue, ...stall, plan: planInbox(), broker: services.nats, database: services.mariadb },
    ],
    [
      'an inbox with competing consumers',
      { ...queue, members: 2, resendEvery: 1, rate: 30, plan: planInbox(), broker: services.rabbitmq },
    ],
    ['a unique key under a stall', { ...queue, ...stall, plan: planUniqueRow() }],
    [
      'a unique key with resends and a kill',
      { ...log, ...kill, resendEvery: 2, plan: planUniqueRow(), database: services.mysql },
    ],
    ['stored offsets under a stall', { ...log, ...stall, plan: planOffsets() }],
    [
      'stored offsets with commits on receipt',
      { ...log, ...kill, plan: planOffsets({ 'practices.progress': 'on-receipt' }) },
    ],
    [
      'a late marker as long as nothing crashes',
      { ...queue, handler: {}, resendEvery: 2, plan: planInbox({ 'practices.marker': 'after-effect' }) },
    ],
  ])('passes %s', async (_, scenario) => {
    const outcome = await runTestScenario(scenario);
    expect(outcome).toMatchObject({ appliedTwice: 0, missing: 0 });
    expect(outcome.lanes[0]?.skipped).not.toEqual({});
  });

  test('catches an offset update that skips a failed record', async () => {
    const outcome = await runTestScenario({
      ...log,
      plan: planOffsets(),
      handler: { failEvery: 4 },
      mutate: (statement) => ({
        ...statement,
        sql: statement.sql.replace('AND applied_offset = ', 'AND applied_offset <= '),
      }),
    });
    expect(outcome.missing).toBeGreaterThan(0);
  });

  test('catches an inbox that is partitioned by arrival time', async () => {
    const outcome = await runTestScenario({
      ...queue,
      handler: { concurrency: 40, prefetch: 40, slow: { every: 2, seconds: 3 } },
      plan: planInbox({
        'inbox.window': '1 min',
        'inbox.retention.kind': 'drop-partitions',
        'inbox.retention.partition': '1 s',
      }),
      mutate: (statement) => ({
        ...statement,
        sql: statement.sql.replace(/(?<=epoch FROM CAST\(|_partition\()\$\d+/, 'greatest(now(), $&::timestamptz)'),
      }),
    });
    expect(outcome.appliedTwice).toBeGreaterThan(0);
  });
});
