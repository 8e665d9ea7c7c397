import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { folderWith } from '../cli/folder.ts';
import { env } from './fresh-copy.ts';

function listUnsupported(folder: string): readonly string[] {
  const files = ['package.json', 'package-lock.json'].map(
    (name) => [name, readFileSync(`${folder}/${name}`, 'utf8')] as const,
  );
  const oldest = `${manifest.engines.node.replace('>=', '')}.0`;
  const query = `:attr(engines, [node]):not(:semver(${oldest}, :attr(engines, [node]), satisfies))`;
  const cwd = folderWith(Object.fromEntries(files));
  const { stdout } = spawnSync('npm', ['query', query, '--package-lock-only'], { cwd, env, encoding: 'utf8' });
  const found: { name: string }[] = JSON.parse(stdout);
  return found.map(({ name }) => name);
}

test('npm ci installs no package that would warn about the oldest supported Node.js', () => {
  expect(listUnsupported('.')).toEqual([]);
  expect(listUnsupported('dev-packages')).toContain('@polyglot-sql/sdk');
});
