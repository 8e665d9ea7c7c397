import { expect, test } from 'vitest';
import { runInMemory } from './program.ts';

const run = (line: string) => runInMemory(line.split(' '));

test('flags without a command run plan', async () => {
  const flags = '--throughput 2000/s --window 7d';
  expect(await run(flags)).toEqual({ ...(await run(`plan ${flags}`)), code: 0 });
});

test.each(['', ' --effect nothing', ' --window 7 days', ' --window'])(
  'all unknown flags are reported in one run, with "%s"',
  async (more) => {
    const { code, stderr } = await run(`plan --tps 5 --zebra --ttl=1d${more}`);
    expect(code).toBe(2);
    expect(stderr.match(/^\S+(?=: unknown option)/gm)).toEqual(['--tps', '--zebra', '--ttl']);
  },
);

test('a profile that describes only an outbox leads with it', async () => {
  const outbox = '--throughput 50/s --set outbox.rowSize=1kB --set outbox.rowRetention=3d';
  expect((await run(outbox)).stdout).toMatch(
    /^.*\n\n→ The outbox holds 12,960,000 rows and takes 13 GB\.[^✓]*--effect none/,
  );
  for (const more of ['--effect none', '--instances 2'])
    expect((await run(`${outbox} ${more}`)).stdout).not.toContain('To plan it alone');
});
