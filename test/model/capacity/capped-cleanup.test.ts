import { describe, expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readPart } from '../../report/plan/summary-parts.ts';
import type { Given } from '../given.ts';
import { findingOf, planned } from '../recommend/planned.ts';

async function readAssumed(given: Given): Promise<string> {
  const flags = Object.entries(given).flatMap(([key, value]) => ['--set', `${key}=${value}`]);
  return readPart((await runInMemory(['plan', ...flags])).stdout, 'Assumed');
}

describe.each<[string, string, Given]>([
  ['inbox', 'cleanup.cannot-keep-up', { source: 'webhook', database: 'mysql', design: 'inbox', window: '14 d' }],
  ['inbox', 'cleanup.cannot-keep-up', { source: 'sqs', store: 'postgres', effect: 'email', window: '14 d' }],
  ['outbox', 'outbox.cleanup-cannot-keep-up', { effect: 'none', 'outbox.store': 'postgres' }],
])('a job that deletes 500 of the 2,000 %s rows that expire in 6 h (%s, %j)', (section, rule, service) => {
  const retention = `${section}.retention`;
  const job = { ...service, throughput: '8000/day', [`${retention}.interval`]: '6 h', [`${retention}.batch`]: '500' };
  const listFixes = (more: Given) =>
    findingOf(planned({ ...job, ...more }), rule)?.fix?.options.map((option) =>
      option.map(({ input, value }) => `${input}=${value}`).join(),
    );

  test('is assumed to repeat its statement, unless a limit is stated', async () => {
    expect(await readAssumed(job)).toContain(`until no expired row is left (${retention}.batchesPerRun)`);
    expect(await readAssumed({ ...job, [`${retention}.batchesPerRun`]: '10' })).not.toContain('no expired row');
  });

  // 4 statements, or a run every 90 min, would only just keep up.
  test('gets more statements or more runs if it is capped', () => {
    expect(listFixes({ [`${retention}.batchesPerRun`]: '1' })).toEqual([
      `${retention}.batchesPerRun=5`,
      `${retention}.interval=3600`,
    ]);
  });

  test('gets more runs if its time budget ends after one statement', () => {
    const limits = { [`${retention}.batchTime`]: '1 s', [`${retention}.timeBudget`]: '1 s' };
    expect(listFixes(limits)).toEqual([`${retention}.interval=3600`]);
  });

  // One worker deletes 500 rows/s without a pause, and 4 would only just keep up.
  test('gets more workers only if one is too slow even without a cap', () => {
    const slow = { throughput: '2000/s', [`${retention}.batchTime`]: '1 s', [`${retention}.batchesPerRun`]: '50000' };
    expect(listFixes(slow)).toEqual([`${retention}.workers=5`]);
  });
});
