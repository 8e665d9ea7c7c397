import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const service = 'source: rabbitmq\ndatabase: postgres\nthroughput: 50/s\ndesign: inbox-table\n';

test.each([
  ['enforces the stated window', 'window: 7d\npractices.expiry: none', 'window: 7d', 0],
  ['also shortens the stated window', 'window: 7d\npractices.expiry: none', 'window: 3h', 1],
  ['brings a window that the baseline did not state', 'window: forever', 'window: 3h', 1],
])('a cleanup that %s, while no redrive is stated', async (_, base, head, code) => {
  const cwd = folderWith({ 'base.yaml': service + base, 'head.yaml': service + head });
  expect(await runInMemory(['check', 'head.yaml', '--baseline', 'base.yaml'], { cwd })).toMatchObject({ code });
});
