import { isBuiltin } from 'node:module';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

// The checkout also has the development dependencies, so no other test here would miss one.
test('the built library and CLI import only packages that an installation has', async () => {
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
  const imported = Object.values(metafile.inputs)
    .flatMap(({ imports }) => imports)
    .filter(({ external = false, path }) => external && !isBuiltin(path))
    .flatMap(({ path }) => /^(?:@[\w.-]+\/)?\w[\w.-]*/.exec(path) ?? []);
  const declared = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });
  expect(imported).toContain('valibot');
  expect(imported.filter((name) => !declared.includes(name))).toEqual([]);
});
