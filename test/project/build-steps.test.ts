import { spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';

const step = `import { copyFileSync } from 'node:fs';
import { runStep } from '${new URL('../../scripts/build/step.mjs', import.meta.url).href}';
await runStep('copy', ['data', 'result'], async () => {
  console.log('ran');
  copyFileSync('imported', 'result');
  return ['imported'];
});`;

test('a step runs again only if a file that it read or wrote has changed, or if it failed', () => {
  const cwd = folderWith({ 'step.mjs': step, 'data/one': '', imported: '', other: '' });
  const runs = (): boolean => spawnSync(process.execPath, ['step.mjs'], { cwd, encoding: 'utf8' }).stdout === 'ran\n';
  const runsAfterEdit = (file: string): boolean => {
    writeFileSync(join(cwd, file), `edited ${file}`);
    return runs();
  };
  expect([runs(), runsAfterEdit('other')]).toEqual([true, false]);
  expect(['data/two', 'imported', 'result'].map(runsAfterEdit)).toEqual([true, true, true]);
  rmSync(join(cwd, 'imported'));
  expect([runs(), runs()]).toEqual([true, true]);
});
