import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

/** Builds a git revision in an empty folder, with its own packages, because this checkout may have dropped one. */
export function buildRevision(revision: string, folder: string): void {
  const archive = join(folder, 'source.tar');
  execFileSync('git', ['archive', '--output', archive, revision]);
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  execFileSync('npm', ['ci', '--ignore-scripts', '--prefer-offline', '--no-audit', '--loglevel=error'], {
    cwd: folder,
  });
  execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: folder });
}
