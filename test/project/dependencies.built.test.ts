import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

async function readModules() {
  const { metafile } = await build({
    entryPoints: ['dist/index.js', 'dist/bundle/cli.js', 'dist/bundle/drill-consumer.js'],
    absWorkingDir: fileURLToPath(new URL('../..', import.meta.url)),
    outdir: 'unused',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    metafile: true,
    write: false,
    logLevel: 'error',
  });
  return metafile.inputs;
}

// The checkout also has the development dependencies, so no other test here would miss one.
test('the built library and CLI import only packages that an installation has', async () => {
  const imported = Object.values(await readModules())
    .flatMap(({ imports }) => imports)
    .filter(({ external = false, path }) => external && !isBuiltin(path))
    .flatMap(({ path }) => /^(?:@[\w.-]+\/)?\w[\w.-]*/.exec(path) ?? []);
  const declared = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });
  expect(imported).toContain('valibot');
  expect(imported.filter((name) => !declared.includes(name))).toEqual([]);
});

test('importing the library does not load mathjs, which only budgets need', async () => {
  const modules = await readModules();
  const loaded = new Set(['dist/index.js']);
  for (const module of loaded)
    for (const { kind, path } of modules[module]?.imports ?? []) if (kind !== 'dynamic-import') loaded.add(path);
  expect(loaded).toContain('valibot');
  const withMathjs = Object.keys(modules).filter((path) => readFileSync(path, 'utf8').includes('node_modules/mathjs/'));
  expect(withMathjs).not.toEqual([]);
  expect(withMathjs.filter((path) => loaded.has(path))).toEqual([]);
});
