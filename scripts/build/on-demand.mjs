import { createRequire } from 'node:module';

/** @type {object} */
const yaml = createRequire(import.meta.url)('yaml');

/**
 * Large modules that many runs do not need, and that the CLI therefore loads on first use. `names` lists their exports.
 * Each is bundled separately, so it must not import a module of the planner.
 */
const modules = [
  { name: 'yaml', entry: 'yaml', filter: /^yaml$/, names: Object.keys(yaml) },
  { name: 'presets', entry: 'src/generated/preset-trees.ts', filter: /\/preset-trees\.ts$/, names: ['presetTrees'] },
];

/**
 * Options that build each on-demand module as a CommonJS file, because its callers are synchronous and cannot use
 * `import()`.
 * @satisfies {import('esbuild').BuildOptions}
 */
export const onDemandBundles = {
  entryPoints: modules.map(({ name, entry }) => ({ in: entry, out: name })),
  format: 'cjs',
  splitting: false,
  banner: {},
  outExtension: { '.js': '.cjs' },
};

const namespace = 'on-demand';

/**
 * An esbuild plugin that replaces each on-demand module with getters, which load its file when an export is first read.
 * @type {import('esbuild').Plugin}
 */
export const onDemand = {
  name: namespace,
  setup(build) {
    build.onResolve({ filter: /./, namespace }, ({ path }) => ({ path, external: true }));
    for (const { name, filter, names } of modules) {
      const getters = names.map((key) => `get ${key}() { return (loaded ??= require('./${name}.cjs')).${key}; }`);
      build.onResolve({ filter }, () => ({ namespace, path: name }));
      build.onLoad({ filter: new RegExp(`^${name}$`), namespace }, () => ({
        contents: `let loaded; module.exports = { ${getters.join(', ')} };`,
      }));
    }
  },
};
