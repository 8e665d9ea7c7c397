import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

/**
 * Runs a TypeScript program in this process. Node 20 cannot import one directly.
 * @param {string} entry Relative to the working directory, which must be the project root.
 * @returns {Promise<string[]>} The source files of the program.
 */
export async function runTypeScript(entry) {
  // Under node_modules, so that the program resolves the project's packages.
  const cache = resolve('node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'script-'));
  try {
    const outfile = join(folder, 'main.mjs');
    const { metafile } = await build({
      metafile: true,
      entryPoints: [entry],
      outfile,
      bundle: true,
      packages: 'external',
      format: 'esm',
      platform: 'node',
    });
    await import(pathToFileURL(outfile).href);
    return Object.keys(metafile.inputs);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
