import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';

const common = ['package*.json', 'tsconfig*.json', 'scripts/*.mjs', 'scripts/build', 'scripts/generate'];

/** @param {readonly string[]} patterns @param {readonly string[]} imported */
function computeChecksum(patterns, imported) {
  const hash = createHash('sha256');
  const files = [...globSync([...common, ...patterns]).toSorted(), ...imported.filter((file) => existsSync(file))];
  for (const file of files) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

/**
 * Runs a step of the build, unless its files are as it left them the last time.
 * @param {string} name
 * @param {readonly string[]} patterns What it reads and writes, so that an edited or deleted result is built again.
 * @param {() => Promise<readonly string[] | void> | void} run It may return further files that it has imported.
 */
export async function runStep(name, patterns, run) {
  const stamp = `src/generated/.${name}.checksum`;
  const [recorded, ...known] = existsSync(stamp) ? readFileSync(stamp, 'utf8').split('\n') : [];
  if (recorded === computeChecksum(patterns, known)) return;
  mkdirSync('src/generated', { recursive: true });
  rmSync(stamp, { force: true });
  // The lock file stands for the packages.
  const imported = [...new Set((await run()) ?? [])].filter((file) => !file.includes('node_modules/'));
  writeFileSync(stamp, [computeChecksum(patterns, imported), ...imported].join('\n'));
}
