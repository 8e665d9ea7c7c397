import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';

/** The files that every build step depends on. */
const commonPatterns = ['package*.json', 'tsconfig*.json', 'scripts/*.mjs', 'scripts/build', 'scripts/generate'];

/** @param {readonly string[]} patterns @param {readonly string[]} imported */
function computeChecksum(patterns, imported) {
  const hash = createHash('sha256');
  const files = [
    ...globSync([...commonPatterns, ...patterns]).toSorted(),
    ...imported.filter((file) => existsSync(file)),
  ];
  for (const file of files) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

/**
 * Runs a build step, unless its files are unchanged since its last successful run.
 * @param {string} name
 * @param {readonly string[]} patterns Globs of the step's inputs and outputs. Outputs are included so that an edited or
 * deleted one is rebuilt.
 * @param {() => Promise<readonly string[] | void> | void} run May return further input files to add to the checksum.
 */
export async function runStep(name, patterns, run) {
  const stamp = `src/generated/.${name}.checksum`;
  const [recordedChecksum, ...recordedImports] = existsSync(stamp) ? readFileSync(stamp, 'utf8').split('\n') : [];
  if (recordedChecksum === computeChecksum(patterns, recordedImports)) return;
  mkdirSync('src/generated', { recursive: true });
  rmSync(stamp, { force: true });
  // Files in node_modules are left out, because the checksum already covers package-lock.json.
  const imported = [...new Set((await run()) ?? [])].filter((file) => !file.includes('node_modules/'));
  writeFileSync(stamp, [computeChecksum(patterns, imported), ...imported].join('\n'));
}
