// Bundles the CLI and the library into dist/ and writes the license notices and the JSON Schemas.
// `npm run build` adds the type declarations.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { build } from 'esbuild';
import { escapeOutputs } from './build/ascii.mjs';
import { coreChunk } from './build/core-chunk.mjs';
import { listBundledFiles, renderNotices } from './build/notices.mjs';
import { onDemand, onDemandBundles } from './build/on-demand.mjs';
import { runStep } from './build/step.mjs';
import './generate.mjs';

/** @type {Record<'dependencies' | 'peerDependencies', Record<string, string>>} */
const { dependencies, peerDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));

/** @type {import('esbuild').BuildOptions} */
const sharedOptions = { bundle: true, splitting: true, format: 'esm', platform: 'node', target: 'node20' };

/**
 * Options for the executables. They bundle their dependencies, because loading those file by file would dominate the
 * start-up time.
 * @satisfies {import('esbuild').BuildOptions}
 */
const executableOptions = {
  ...sharedOptions,
  metafile: true,
  outdir: 'dist/bundle',
  minify: true,
  legalComments: 'linked',
  // The UMD entry of jsonc-parser cannot be bundled.
  mainFields: ['module', 'main'],
  // The version of string-width that yargs depends on builds an emoji pattern and an Intl.Segmenter on import, which
  // takes a tenth of a plan's run time. Use the older version from cli-table3, which gives the same widths for the
  // help.
  alias: { 'string-width': createRequire(import.meta.resolve('cli-table3')).resolve('string-width') },
  // Database and broker drivers are optional peers. The two parsers load WebAssembly files from their own packages.
  external: [...Object.keys(peerDependencies), 'web-tree-sitter', 'libpg-query'],
  // Bundled CommonJS dependencies need require() for Node's built-in modules. The namespace import avoids a name clash
  // with yargs, which also imports createRequire.
  banner: {
    js: "import * as nodeModule from 'node:module'; const require = nodeModule.createRequire(import.meta.url);",
  },
};

/**
 * The source files that are compiled into a generated asset. Their packages need license notices too.
 * @param {string} asset
 * @returns {string[]}
 */
function listEmbeddedFiles(asset) {
  /** @type {{ embedded: string[] }} */
  const { embedded } = JSON.parse(readFileSync(`src/generated/${asset}-files.json`, 'utf8'));
  return embedded;
}

// The step is skipped if these files are unchanged, which avoids a second build when npx first links a clone.
await runStep('bundles', ['src', 'bin', 'dist', '!dist/**/*.d.ts'], async () => {
  rmSync('dist', { recursive: true, force: true });

  const library = await build({
    ...sharedOptions,
    metafile: true,
    entryPoints: ['src/index.ts'],
    outdir: 'dist',
    chunkNames: 'chunks/[name]-[hash]',
    // This leaves mathjs to be bundled. Loading its hundreds of files would take longer than importing all the rest.
    external: Object.keys({ ...dependencies, ...peerDependencies }),
  });

  const bundles = await Promise.all([
    build({
      ...executableOptions,
      entryPoints: { cli: 'src/cli/main.ts' },
      plugins: [coreChunk('src/cli/run.ts'), onDemand],
    }),
    build({ ...executableOptions, ...onDemandBundles }),
    // The drill's consumer process is built separately, so that it does not load the planner.
    build({ ...executableOptions, entryPoints: { 'drill-consumer': 'src/tools/drill/consumer-program.ts' } }),
  ]);

  for (const { metafile } of bundles) escapeOutputs(metafile);

  const embedded = ['grammar', 'page'].flatMap(listEmbeddedFiles);
  const bundled = [library, ...bundles].flatMap(({ metafile }) => listBundledFiles(metafile));
  writeFileSync('dist/THIRD-PARTY-NOTICES.txt', renderNotices([...bundled, ...embedded]));

  for (const name of ['profile', 'plan']) {
    writeFileSync(`dist/${name}.schema.json`, execFileSync(process.execPath, ['bin/dedup-planner.js', 'schema', name]));
  }
});
