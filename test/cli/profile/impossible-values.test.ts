import { expect, test } from 'vitest';
import { runInMemory } from '../program.ts';

const runPlan = (...args: string[]) => runInMemory(['plan', '--throughput=10/s', ...args]);

test.each([
  ['inbox.measured.at', '2026-99-99', '2026-12-31'],
  ['inbox.measured.at', '2026-02-29', '2024-02-29'],
  ['inbox.measured.at', '2026-01-011', '2026-01-01 after vacuum'],
  ['inbox.measured.at', '2026-01-01T25:00Z', '2026-01-01T23:00:00-05:00'],
  ['inbox.key.length', '1.5B', '1.5 kB'],
  ['inbox.key.length', '1.5B..8B', '16..33'],
  ['outbox.key.length', '1.5B', '36'],
  ['inbox.columns', '[{type: text, length: 1.5B}]', '[{type: text, length: 2}]'],
  ['outbox.key', '[{type: text, length: 1.5B}]', '[{type: uuid}]'],
  ['inbox.rowsToday', '1.5', '1.1M'],
  ['observed.unique', '0.5', '4.35k'],
])('%s rejects %s and accepts %s', async (path, invalid, valid) => {
  expect(await runPlan(`--set=${path}=${invalid}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`--set ${path}: `),
  });
  expect(await runPlan(`--set=${path}=${valid}`)).toMatchObject({ code: 0 });
});

test.each(['inbox.bytes <= -5 GB', '-1 < inbox.rows * 2', 'inbox.bytes > 2 GB - 7 GB', 'window.effective >= −(1 h)'])(
  'the negative limit in %s is rejected',
  async (expression) => {
    expect(await runPlan(`--budget=${expression}`)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/^--budget: .*negative/),
    });
    const solved = await runInMemory(['solve', 'inbox.window', '--throughput=10/s', `--such-that=${expression}`]);
    expect(solved).toMatchObject({ code: 2, stderr: expect.stringMatching(/^--such-that: .*negative/) });
  },
);

test.each(['inbox.dayBytes - inbox.bytes >= -5 GB', 'integerKey.saved > -5 GB', 'inbox.indexBytes < 5 GB'])(
  'the budget %s is valid',
  async (expression) => {
    expect(await runPlan('--set=inbox.store=postgres', `--budget=${expression}`)).toMatchObject({ code: 0 });
  },
);
