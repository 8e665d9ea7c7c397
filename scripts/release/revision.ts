import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The revision that the benchmark compares with by default: the last build of 0.3.0. */
export const lastRelease = '26f382f';

/** Builds a git revision in an empty folder. It uses today's packages, so that only the project's code differs. */
export function buildRevision(revision: string, folder: string): void {
  const archive = join(folder, 'source.tar');
  execFileSync('git', ['archive', '--output', archive, revision]);
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: folder });
}
