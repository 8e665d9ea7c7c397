// What a CI job needs to build the CLI. This module runs before any package is installed.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = dirname(import.meta.dirname);

export const sources = [
  'action',
  'bin',
  'package-lock.json',
  'package.json',
  'presets',
  'prices',
  'scripts',
  'src',
  'tsconfig.json',
];

/** The development dependencies that the build runs or bundles. It also needs all of `dependencies`. */
export const buildPackages = [
  '@inquirer/prompts',
  '@tree-sitter-grammars/tree-sitter-hcl',
  'asciichart',
  'csv-parse',
  'd3-scale',
  'd3-shape',
  'esbuild',
  'fzstd',
  'jstat',
  'mathjs',
  'yargs',
];

/** The unbundled parsers with their dependencies, and the imports of these scripts. None has native code. */
export const runtimePackages = ['@pgsql/types', 'libpg-query', 'undici', 'valibot', 'web-tree-sitter'];

/** Identifies a build. A branch or tag can move, and GitHub downloads an action without its commit id. */
export function hashSources() {
  const hash = createHash('sha256');
  for (const file of sources.flatMap(listFiles)) hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex').slice(0, 32);
}

/**
 * @param {string} path relative to `root`
 * @returns {string[]}
 */
function listFiles(path) {
  if (!statSync(join(root, path)).isDirectory()) return [path];
  return readdirSync(join(root, path))
    .toSorted()
    .flatMap((name) => listFiles(`${path}/${name}`));
}
