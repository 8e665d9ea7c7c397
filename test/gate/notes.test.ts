import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';

async function run(command: string, budget: string) {
  const { code, stdout } = await runInMemory([...command.split(' '), '--budget', budget]);
  return { code, text: stdout.replaceAll(/\s+/g, ' ') };
}

const ranged = 'check preset:payments-ledger --set workload.throughput=1000/s..3000/s';

test.each([
  'plan --preset payments-ledger',
  'check preset:payments-ledger',
  'check preset:payments-ledger --format markdown',
  'check preset:payments-ledger --format json',
])('%s notes a passed budget on a table that is not selected', async (command) => {
  expect(await run(command, 'inbox.bytes <= 500 GB')).toEqual({
    code: 0,
    text: expect.stringContaining('but the selected design is'),
  });
});

// The range is uniform. An inbox has an insert and a delete per message.
test.each([
  ['traffic.perSecond <= 2500 msg/s', 0, 25],
  ['traffic.perSecond <= 1200 msg/s', 1, 90],
  ['provision.writesPerSecond <= 4400 rows/s', 0, 40],
])('%s exits %d and fails in about %d percent of the samples', async (budget, exitCode, percent) => {
  const { code, text } = await run(`${ranged} --set design=inbox-table`, budget);
  expect(code).toBe(exitCode);
  expect(Math.abs(Number(/fails in (\d+)%/.exec(text)?.[1]) - percent)).toBeLessThanOrEqual(4);
});

test.each([
  ['traffic.perSecond <= 3000 msg/s', 0],
  ['traffic.perSecond <= 900 msg/s', 1],
  ['position.rows <= 24 rows', 0],
])('%s has the same result in every sample, and no note', async (budget, code) => {
  expect(await run(ranged, budget)).toEqual({ code, text: expect.not.stringContaining('samples') });
});
