import { posix } from 'node:path';

/**
 * The folders of `src`. Each imports only from the rows above its own, so folders in one row are independent.
 * `model` stands for the entry points of the model.
 */
const importOrder = [
  ['units'],
  ['errors'],
  ['model/formula'],
  ['model/inputs'],
  ['model/results'],
  ['model/delivery'],
  ['model/schema'],
  ['model/stores'],
  ['model/tables'],
  ['model/designs'],
  ['model/evaluation'],
  ['model/capacity'],
  ['model/cost'],
  ['model/recommend'],
  ['model/rules'],
  ['model/verdict'],
  ['model/diagnosis'],
  ['model/plan'],
  ['model/explore'],
  ['model'],
  ['systems'],
  ['profile'],
  ['documents'],
  ['files'],
  ['gate'],
  ['ddl'],
  ['report'],
  ['page'],
  ['tools/connections'],
  ['tools/settings', 'tools/observe', 'tools/measure', 'tools/drill'],
  ['route'],
  ['library'],
  ['cli'],
];

/** @param {string} folder */
const isModel = (folder) => folder.startsWith('model');

/** The only npm packages that the model may import, by folder. Every plan loads the model, so it must stay small. */
const modelPackages = new Map([
  ['model/inputs', 'valibot'],
  ['model/results', 'valibot'],
  ['model/explore', 'quickselect'],
]);

/** @param {string} folder */
function restrictPackages(folder) {
  const allowed = ['./**', '../**', modelPackages.get(folder)].filter((glob) => glob !== undefined);
  return { group: ['**', ...allowed.map((glob) => `!${glob}`)], message: 'The model does not import this package.' };
}

/**
 * What a folder must not import, whatever its place in the order.
 * @type {{ in: (folder: string) => boolean, regex: string, message: string, allowTypeImports?: true }[]}
 */
const restrictions = [
  {
    in: (folder) => !/^tools\/(?:connections|measure|drill)$/.test(folder),
    regex: '^(pg|mysql2|redis|node-sqlite3-wasm|@electric-sql/pglite|amqplib|@nats-io|@platformatic/kafka)(/|$)',
    message: 'Drivers are imported only in connections, measure and drill.',
  },
  { in: (folder) => folder !== 'tools/observe', regex: '^@duckdb/', message: 'DuckDB is imported only in observe.' },
  { in: (folder) => !isModel(folder), regex: '/model/[^/]+/', message: 'Import the model through an entry point.' },
  {
    in: (folder) => folder === 'systems',
    regex: '/model/',
    allowTypeImports: true,
    message: 'The catalogue imports only types from the model.',
  },
];

/**
 * Matches the imports of `target` that a file in `directory` can write.
 * @param {string} directory
 * @param {string} target
 */
function matchImport(directory, target) {
  const path = posix.relative(directory, target);
  const escaped = (path.startsWith('..') ? path : `./${path}`).replaceAll('.', '\\.');
  return target === 'model' ? `^${escaped}/[^/]+$` : `^${escaped}/`;
}

/**
 * @param {string} directory A glob under `src`.
 * @param {string} folder The entry of `importOrder` that it belongs to.
 */
function restrictImports(directory, folder) {
  const row = importOrder.findIndex((folders) => folders.includes(folder));
  const later = importOrder.slice(row).flat();
  const patterns = [
    ...later
      .filter((target) => target !== folder)
      .map((target) => ({
        regex: matchImport(directory, target),
        message: `${folder} must not import from ${target}. See scripts/lint/import-order.mjs.`,
      })),
    ...restrictions.flatMap(({ in: appliesIn, ...pattern }) => (appliesIn(folder) ? [pattern] : [])),
    ...(isModel(folder) ? [restrictPackages(folder)] : []),
  ];
  return { files: [posix.join('src', directory, '*')], rules: { 'no-restricted-imports': ['error', { patterns }] } };
}

/**
 * Glob suffixes for each directory depth within a folder. The linter matches the text of an import, and the relative
 * path to another folder depends on the importer's depth, so each depth needs its own rule.
 */
const depths = ['', '*', '*/*', '*/*/*'];

/** The linter's `overrides` entries that enforce the import order. */
export const importOverrides = [
  restrictImports('', 'library'),
  ...importOrder
    .flat()
    .flatMap((folder) =>
      (folder === 'model' ? [''] : depths).map((below) => restrictImports(posix.join(folder, below), folder)),
    ),
];
