import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const offsets = 'source: kafka\ndatabase: postgres\nthroughput: 100/s\ndesign: stored-offsets\nresend-delay: none\n';

test.each([
  ['', false],
  ['window: 2d', false],
  ['resend-window: 2h', true],
  ['window: 2d\nresend-window: 2d', true],
])('without resends, offsets with %j have a dedup table: %s, also once they are saved', async (lines, hasTable) => {
  const cwd = folderWith({ 'a.yaml': offsets + lines });
  await runInMemory(['plan', 'a.yaml', '-o', 'saved.yaml', '-o', 'saved.json'], { cwd });
  for (const file of ['a.yaml', 'saved.yaml']) {
    const { stdout } = await runInMemory(['ddl', file], { cwd });
    expect(stdout.includes('CREATE TABLE inbox'), file).toBe(hasTable);
  }
  const { stdout } = await runInMemory(['check', 'a.yaml', '--baseline', 'saved.json'], { cwd });
  expect(stdout).toContain('No plan differs');
});
