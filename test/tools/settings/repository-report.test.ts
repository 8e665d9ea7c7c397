import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

const consumer = 'group.id=billing\nauto.offset.reset=earliest\n';

test.each(['plan', 'check'])('%s --from warns when the files contain nothing relevant', async (command) => {
  const cwd = folderWith({ 'app.json': '{"port": 80}' });
  const { stdout } = await runInMemory([command, '--from', '.', '--set', 'workload.throughput=5/s'], { cwd });
  expect(stdout).toMatch(command === 'plan' ? /^! No /m : /settings\.nothing-read/);
});

test.each(['src/it/resources', 'api/src/integrationTest/resources', 'Api.UnitTests', 'tests'])(
  '%s is read only when named',
  async (directory) => {
    const cwd = folderWith({ 'app.json': '{}', [`${directory}/c.properties`]: consumer });
    expect((await runInMemory(['settings', '.'], { cwd })).stdout).not.toContain('earliest');
    expect((await runInMemory(['settings', directory], { cwd })).stdout).toContain('earliest');
  },
);

test('groups findings first, names every file with the value and counts the rest', async () => {
  const cwd = folderWith({ 'a.properties': consumer, 'b.properties': consumer, 'c.json': '{}', 'd.json': '{}' });
  const { stdout } = await runInMemory(['settings', '.'], { cwd });
  expect(stdout.match(/consumer\.offset-reset-earliest/g)).toHaveLength(1);
  expect(stdout).toMatch(
    /Findings.*a\.properties:2.*b\.properties:2.*a\.properties \(.*b\.properties \(.*2 files without/s,
  );
});

test('--write rejects a named pipe', async () => {
  const cwd = folderWith({ 'a.properties': consumer });
  execFileSync('mkfifo', ['out.yaml'], { cwd });
  const result = await runInMemory(['settings', 'a.properties', '--write', 'out.yaml'], { cwd });
  expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining('named pipe') });
});
