import { readdirSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { markerText, newSpaceName } from '../../../src/tools/connections/scratch-name.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

// The error codes are those of kill(2).
test.each([
  { owner: 'has ended', host: hostname(), code: 'ESRCH', isKept: false },
  { owner: 'belongs to another user', host: hostname(), code: 'EPERM', isKept: true },
  { owner: 'is on another host', host: `other-${hostname()}`, code: 'ESRCH', isKept: true },
])('--clean on a directory whose process $owner', async ({ host, code, isKept }) => {
  const name = newSpaceName();
  const marker = JSON.stringify({ marker: markerText(name), process: process.pid + 1, host });
  const folder = folderWith({ [`${name}/marker.json`]: marker, [`${name}/inbox.db`]: '' });
  const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error(`kill ${code}`), { code });
  });
  onTestFinished(() => kill.mockRestore());

  const outcome = await runInMemory(['measure', '--store', `sqlite:${join(folder, 'app.db')}`, '--clean']);

  expect(outcome.code).toBe(0);
  expect(readdirSync(folder)).toEqual(isKept ? [name] : []);
});
