import { expect, it } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const queue = 'source: sqs\ndatabase: postgres\nthroughput: 100/s\nrow-size: 100 B\ndesign: inbox-table\n';
const log = 'source: kafka\ndatabase: postgres\nthroughput: 1000/s\nrow-size: 100 B\ndesign: stored-offsets\n';

const run = (words: readonly string[], files: Record<string, string>) =>
  runInMemory(words, { cwd: folderWith(files), env: { COLUMNS: '400' } });

async function findFix(profile: string, budget: string): Promise<string | undefined> {
  const { stdout, code } = await run(['check', 'a.yaml', '--budget', budget], { 'a.yaml': profile });
  expect(code).toBe(1);
  return /Fix: set (.*?), which/.exec(stdout.replaceAll(/\s+/g, ' '))?.[1];
}

it.each([
  // 864 MB per day
  [queue, 'size <= 5 GB', 'window to 5 d'],
  // Whole days would not cover the redrive.
  [`${queue}redrive: 100 h`, 'size <= 4.3 GB', 'window to 4 d 23 h'],
  // 396 MB per hour, with the expired rows
  [`${log}resend-delay: 10 min\nresend-window: 1 d`, 'size <= 2 GB', 'resend-window to 5 h'],
  [`${log}resend-delay: 10 min\nresend-window: 1 h`, 'vcpus <= 0.5', 'inbox.messagesPerTransaction to 10'],
])('a failed budget has a fix that passes: %#', async (profile, budget, fix) => {
  expect(await findFix(profile, budget)).toBe(fix);
  const set = ['--set', fix.replace(' to ', '=')];
  const fixed = await run(['check', 'a.yaml', '--budget', budget, '--fail-on=warning', ...set], { 'a.yaml': profile });
  expect(fixed.code).toBe(0);
});

it.each([
  ['a window that misses redrives', queue, 'size <= 1 GB'],
  ['a window that misses resends', `${log}resend-delay: 6 h`, 'size <= 1 GB'],
  ['a window below the assumed resend', `${log}resend-window: 1 d`, 'size <= 2 GB'],
  ['less of a window that is already too short', `${queue}window: 1 d`, 'size <= 500 MB'],
  ['less traffic', log, 'traffic.perSecond <= 500 msg/s'],
])('no fix proposes %s', async (_, profile, budget) => {
  expect(await findFix(profile, budget)).toBeUndefined();
});

it('a limit relative to the baseline has a fix too', async () => {
  const base = `${log}resend-delay: 10 min\nresend-window: 1 d\nbudgets: [{ expression: size, baseline: +20% }]`;
  const files = { 'base.yaml': base, 'a.yaml': base.replace('1000/s', '2000/s') };
  // Twice the rate fits in 1.2 times the size for 14.4 h.
  expect((await run(['check', 'a.yaml', '--baseline', 'base.yaml'], files)).stdout).toContain('resend-window to 14 h');
});

it('the summary of a plan shows the fix and its drawback', async () => {
  const { stdout } = await run(['plan', 'a.yaml', '--budget', 'size <= 5 GB'], { 'a.yaml': queue });
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(
    '5 d, which gives 4.32 GB. A later duplicate is then applied twice.',
  );
});
