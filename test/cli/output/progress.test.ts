import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Io } from '../../../src/cli/io.ts';
import { ProgressBar } from '../../../src/cli/output/progress.ts';
import { DeprecationLog } from '../../../src/cli/profile/deprecations.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** What a bar writes when a quarter of 40 million events took ten seconds. */
function written(isTTY: boolean, total: number | undefined): readonly string[] {
  const texts: string[] = [];
  const stream = { write: (text: string) => void texts.push(text), isTTY, columns: 100 };
  const io: Io = {
    stdout: stream,
    stderr: stream,
    env: {},
    stdin: (async function* () {})(),
    cwd: '.',
    deprecations: new DeprecationLog(),
    filesRead: new Set(),
    conversation: undefined,
  };
  const bar = new ProgressBar(io, 'events');
  vi.advanceTimersByTime(10_000);
  bar.at(0.25, total);
  bar.end();
  return texts;
}

test('the progress bar shows the fraction done, rate and remaining time, and is erased at the end', () => {
  expect(written(true, 40e6)).toEqual([
    `\r\u001B[K${'█'.repeat(6)}${'░'.repeat(18)} 25% 10,000,000 events, 1,000,000 a second, 30 s left`,
    '\r\u001B[K',
  ]);
  expect(written(true, undefined)[0]).toMatch(/ 25% 30 s left$/);
});

test('no progress bar is written to a pipe', () => {
  expect(written(false, 40e6)).toEqual([]);
});
