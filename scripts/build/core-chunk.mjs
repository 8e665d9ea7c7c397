import { basename, dirname, relative, resolve } from 'node:path';

/**
 * An esbuild plugin that keeps the module `core` and all its static imports in one chunk.
 *
 * esbuild makes one chunk for each set of lazy modules that share code, which would split the planner into dozens of
 * files. The plugin routes every `import()` through a wrapper that also imports `core`. Every lazy module then depends
 * on all of `core`, so esbuild has no reason to split it.
 *
 * `core` must be loaded before any other lazy module. Lazy modules must have only named exports, because the wrapper's
 * `export *` omits a default export.
 * @param {string} core the path of the module
 * @returns {import('esbuild').Plugin}
 */
export function coreChunk(core) {
  const name = 'core-chunk';
  return {
    name,
    setup(build) {
      build.onResolve({ filter: /^\..*\.ts$/ }, ({ kind, path, resolveDir }) =>
        // A relative path keeps the hashes in file names independent of the checkout's location.
        kind === 'dynamic-import' ? { namespace: name, path: relative('.', resolve(resolveDir, path)) } : undefined,
      );
      build.onLoad({ filter: /./, namespace: name }, ({ path }) => ({
        contents: `import {} from ${JSON.stringify(resolve(core))}; export * from './${basename(path)}';`,
        resolveDir: resolve(dirname(path)),
      }));
    },
  };
}
