// Bundles the CLI and the library into dist/ and writes the license notices and the JSON Schemas.
// `npm run build` adds the type declarations.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { build } from 'esbuild';
import { coreChunk } from './build/core-chunk.mjs';
import { listBundledFiles, renderNotices } from './build/notices.mjs';
import { onDemand, onDemandBundles } from './build/on-demand.mjs';
import { runStep } from './build/step.mjs';
import './generate.mjs';

/** @type {{ peerDependencies: Record<string, string> }} */
const { peerDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));

/** @type {import('esbuild').BuildOptions} */
const shared = { bundle: true, splitting: true, format: 'esm', platform: 'node', target: 'node20' };

/**
 * The programs include their dependencies, because loading them file by file would dominate the start-up time.
 * @satisfies {import('esbuild').BuildOptions}
 */
const program = {
  ...shared,
  metafile: true,
  outdir: 'dist/bundle',
  minify: true,
  legalComments: 'linked',
  // The UMD entry of jsonc-parser cannot be bundled.
  mainFields: ['module', 'main'],
  // The newer copies under yargs build an emoji pattern and an Intl.Segmenter on import, in a tenth of a plan's time.
  // yargs measures only the help text, for which the copy that cli-table3 uses gives the same widths.
  alias: { 'string-width': createRequire(import.meta.resolve('cli-table3')).resolve('string-width') },
  // Drivers are optional, and the two parsers load WebAssembly files from their own packages.
  external: [...Object.keys(peerDependencies), 'web-tree-sitter', 'libpg-query'],
  // CommonJS dependencies call require() for Node's built-in modules. yargs imports createRequire under its own name.
  banner: {
    js: "import * as nodeModule from 'node:module'; const require = nodeModule.createRequire(import.meta.url);",
  },
};

/** @param {string} asset @returns {string[]} */
function listEmbeddedFiles(asset) {
  /** @type {{ embedded: string[] }} */
  const { embedded } = JSON.parse(readFileSync(`src/generated/${asset}-files.json`, 'utf8'));
  return embedded;
}

// npx runs the build again when it first links a clone.
await runStep('bundles', ['src', 'bin', 'dist', '!dist/**/*.d.ts'], async () => {
  rmSync('dist', { recursive: true, force: true });

  await build({
    ...shared,
    entryPoints: ['src/index.ts'],
    outdir: 'dist',
    chunkNames: 'chunks/[name]-[hash]',
    packages: 'external',
  });

  const bundles = await Promise.all([
    build({
      ...program,
      entryPoints: { cli: 'src/cli/main.ts' },
      plugins: [coreChunk('src/cli/run.ts'), onDemand],
    }),
    build({ ...program, ...onDemandBundles }),
    // Built separately, so that it does not load the planner.
    build({ ...program, entryPoints: { 'drill-consumer': 'src/tools/drill/consumer-program.ts' } }),
  ]);

  const embedded = ['grammar', 'page'].flatMap(listEmbeddedFiles);
  const bundled = bundles.flatMap(({ metafile }) => listBundledFiles(metafile));
  writeFileSync('dist/THIRD-PARTY-NOTICES.txt', renderNotices([...bundled, ...embedded]));

  for (const name of ['profile', 'plan']) {
    writeFileSync(`dist/${name}.schema.json`, execFileSync(process.execPath, ['bin/dedup-planner.js', 'schema', name]));
  }
});
