/**
 * Loads a package when one of its exports is first read, for synchronous code that cannot use `import()`.
 * @param {string} name The package. It must be bundled separately, as `<name>.cjs` in the same output folder.
 * @returns {import('esbuild').Plugin}
 */
export function lazyPackage(name) {
  const namespace = `lazy-${name}`;
  return {
    name: namespace,
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${name}$`) }, ({ path }) => ({ namespace, path }));
      build.onResolve({ filter: /./, namespace }, () => ({ external: true }));
      build.onLoad({ filter: /./, namespace }, async () => {
        /** @type {Record<string, unknown>} */
        const exported = await import(name);
        const keys = Object.keys(exported).map((key) => JSON.stringify(key));
        const getters = keys.map((key) => `get ${key}() { return load()[${key}]; }`);
        return {
          contents: `let loaded; const load = () => (loaded ??= require('./${name}.cjs')); module.exports = { ${getters.join()} };`,
        };
      });
    },
  };
}
