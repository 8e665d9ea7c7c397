import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';

const service =
  'source: kafka\ndatabase: postgres\ndesign: inbox-table\nwindow: 1 d\nreplay: 1 h\nresend-delay: 1 h\nthroughput: 100/s\n';

const run = (line: string): Promise<Outcome> =>
  runInMemory(line.split(' '), { cwd: folderWith({ 's/a.yaml': service, '.base/s/a.yaml': service }) });

test('an input option of check is the same as --set, and does not apply to the baseline', async () => {
  const given = await run('check s --baseline .base --resend-delay 3d');
  expect(given).toEqual(await run('check s --baseline .base --set resend-delay=3d'));
  expect(given.code).toBe(1);
  expect(given.stdout).toMatch(/resend-delay \(input\) +1 h +3 d/);
});

test('--preset alone names the profile to check, and with profiles it is their base', async () => {
  expect(await run('check --preset payments-ledger')).toEqual(await run('check preset:payments-ledger'));
  // The preset retries 0.05% of 8,640,000 sends a day. The profile alone has no known rate.
  const budget = 'check s --budget duplicates>=4320/day';
  expect([(await run(budget)).code, (await run(`${budget} --preset payments-ledger`)).code]).toEqual([1, 0]);
});

test.each(['check preset:telemetry', 'diff s/a.yaml preset:telemetry'])('%s rejects a second preset', async (line) => {
  const { code, stdout, stderr } = await run(`${line} --preset payments-ledger`);
  expect(code).toBe(2);
  expect(stdout + stderr).toContain('cannot be combined with preset:telemetry');
});

test.each([
  'diff s/a.yaml --throughput 200/s',
  'diff s/a.yaml --set throughput=200/s',
  'diff .base/s/a.yaml s/a.yaml --throughput 200/s',
  'diff .base/s s --throughput 200/s',
  'diff .base . --throughput 200/s',
])('%s applies the input to the new side, and prices to both', async (line) => {
  const { code, stdout } = await run(`${line} --cost aws-rds`);
  expect(code).toBe(0);
  expect(stdout).toMatch(/throughput \(input\) +100 msg\/s +200 msg\/s/);
  expect(stdout).toMatch(/added cost per month +\$[\d.]+ +\$/);
});
