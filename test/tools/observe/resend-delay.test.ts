import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Finding } from '../../../src/model/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

const [minute, hour, day] = [60, 3600, 86_400];

/** One message every 10 min for two weeks. The first hundred are resent, and the next hundred redelivered. */
function writeLog(resend: number | undefined, redelivery = 2 * hour): string {
  const events = Array.from({ length: 2016 }, (_, id) => ({ id, at: id * 600, offset: id })).flatMap((event) => {
    if (event.id < 100 && resend !== undefined)
      return [event, { ...event, at: event.at + resend, offset: 1e6 + event.id }];
    return event.id >= 100 && event.id < 200 ? [event, { ...event, at: event.at + redelivery }] : [event];
  });
  const start = Date.parse('2026-11-01T00:00:00Z') / 1000;
  return ['id,t,p,o', ...events.map(({ id, at, offset }) => `e${id},${start + at},0,${offset}`), ''].join('\n');
}

const columns = ['--key', 'id', '--time', 't'];
const offsets = ['--partition', 'p', '--offset', 'o'];

async function observe(log: string, ...flags: string[]): Promise<string> {
  const { stdout } = await runInMemory(['observe', 'log.csv', ...columns, ...flags], {
    cwd: folderWith({ 'log.csv': log }),
  });
  return stdout.replaceAll(/\s+/g, ' ');
}

test('the report gives the latest resend as a lower bound of resend-delay, and leaves redeliveries out', async () => {
  const log = writeLog(10 * minute);
  expect(await observe(log, ...offsets)).toContain('Every resend came within 10 min, so set resend-delay to at least');
  expect(JSON.parse(await observe(log, ...offsets, '--json'))).toMatchObject({ longestResendDelay: 600 });
});

test('without offsets, the report says that the latest duplicate may be a redelivery', async () => {
  expect(await observe(writeLog(10 * minute, 6 * hour))).toContain(
    'Every duplicate came within 6 h. Unless the latest was a redelivery, set resend-delay to at least that.',
  );
});

test.each([
  ['has only redeliveries', undefined],
  ['keeps the time of the original', 0],
])('a log that %s gives no delay', async (_, resend) => {
  expect(await observe(writeLog(resend), ...offsets)).toContain('This log shows no delay of a resend.');
});

async function planAfterWriting(resend: number, profile: string) {
  const cwd = folderWith({ 'log.csv': writeLog(resend), 'service.yaml': profile });
  await runInMemory(['observe', 'log.csv', ...columns, ...offsets, '--write', 'service.yaml'], { cwd });
  const flags = '--source kafka --database postgres --throughput 3000/s --samples 100 --json'.split(' ');
  const { stdout } = await runInMemory(['plan', 'service.yaml', ...flags], { cwd });
  const { summary, findings }: { summary: { safe: boolean; window: number }; findings: readonly Finding[] } =
    JSON.parse(stdout);
  const problems = findings.filter(({ level }) => level !== 'info').map(({ level, rule }) => `${level} ${rule}`);
  return { written: readFileSync(join(cwd, 'service.yaml'), 'utf8'), summary, problems };
}

test.each([
  ['the assumed day', 2.5 * day, 'partitions: 24\n'],
  ['a stated delay', 5 * hour, 'resend-delay: 10min\n'],
  ["a preset's delay", 5 * hour, 'extends: payments-ledger\n'],
])('after --write, the plan covers a resend that came later than %s', async (_, resend, profile) => {
  const { summary } = await planAfterWriting(resend, profile);
  expect(summary).toMatchObject({ design: 'stored-offsets', safe: true });
  // The histogram rounds a delay up by at most 9%, and the window adds 20%.
  expect(summary.window).toBeGreaterThan(resend);
  expect(summary.window).toBeLessThan(1.32 * resend);
});

test.each([
  ['the assumed day', 10 * minute, 'partitions: 24\n', day],
  ['a stated delay', 2.5 * day, 'resend-delay: 4d\ndesign: stored-offsets\n', 1.2 * 4 * day],
])('--write does not shorten %s', async (_, resend, profile, window) => {
  const { written, summary } = await planAfterWriting(resend, profile);
  expect(written).toContain(profile);
  expect(written).not.toMatch(/producerRetry|upstreamHorizon/);
  expect(summary.window).toBeCloseTo(window);
});

test('after --write, an inbox window that the log shows to be too short is unsafe', async () => {
  const profile = 'design: inbox-table\nwindow: 1h\nreplay: none\nresend-delay: 30min\n';
  expect((await planAfterWriting(10 * minute, profile)).summary.safe).toBe(true);
  expect((await planAfterWriting(5 * hour, profile)).summary.safe).toBe(false);
});

test('after --write, a resend window fails if the log shows a later resend, and otherwise needs a stated delay', async () => {
  const profile = 'design: stored-offsets\nresend-window: 1h\n';
  expect((await planAfterWriting(10 * minute, profile)).problems).toEqual([
    'warning window.resend-not-covered',
    'warning window.resend-delay-unknown',
  ]);
  expect((await planAfterWriting(10 * minute, `${profile}resend-delay: 30min\n`)).summary.safe).toBe(true);
  expect((await planAfterWriting(5 * hour, profile)).problems).toContain('failure window.resend-not-covered');
});
