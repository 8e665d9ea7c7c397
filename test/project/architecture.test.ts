import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { importOverrides } from '../../scripts/lint/import-order.mjs';
import { folderWith } from '../cli/folder.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const linter = join(createRequire(import.meta.url).resolve('oxlint/package.json'), '../bin/oxlint');
const config = 'oxlint.config.mjs';

const value = (from: string) => `import { thing } from '${from}';\nexport const copy = thing;\n`;
const type = (from: string) => `import type { Thing } from '${from}';\nexport type Copy = Thing;\n`;

const forbidden = [
  ['src/units/a.ts', value('../model/index.ts')],
  ['src/model/a.ts', value('../profile/index.ts')],
  ['src/model/designs/a.ts', value('../../systems/index.ts')],
  ['src/systems/a.ts', value('../model/index.ts')],
  ['src/systems/a.ts', value('../profile/index.ts')],
  ['src/profile/a.ts', value('../report/text.ts')],
  ['src/model/a.ts', type('../documents/plan.ts')],
  ['src/documents/a.ts', value('../report/text.ts')],
  ['src/gate/a.ts', value('../cli/run.ts')],
  ['src/report/text/a.ts', value('../../page/page.ts')],
  ['src/report/a.ts', type('../cli/io.ts')],
  ['src/tools/measure/a.ts', value('../../cli/run.ts')],
  ['src/tools/observe/a.ts', value('../../cli/run.ts')],
  ['src/tools/measure/a.ts', value('../observe/query.ts')],
  ['src/tools/observe/a.ts', value('../measure/store.ts')],
  ['src/tools/drill/brokers/a.ts', type('../../settings/index.ts')],
  ['src/tools/connections/a.ts', value('../measure/store.ts')],
  ['src/report/plan/a.ts', type('../../tools/drill/document.ts')],
  ['src/files/a.ts', value('../tools/connections/driver.ts')],
  ['src/a.ts', value('./cli/run.ts')],
  ['src/library/a.ts', value('../cli/run.ts')],
  ['src/files/a.ts', value('../cli/io.ts')],
  ['src/cli/a.ts', value('pg')],
  ['src/cli/a.ts', value('@duckdb/node-api')],
  ['src/tools/measure/a.ts', value('@duckdb/node-api')],
  ['src/model/a.ts', value('mysql2/promise')],
  ['src/model/tables/a.ts', value('../designs/index.ts')],
  ['src/model/formula/a.ts', type('../inputs/profile.ts')],
  ['src/model/cost/a.ts', value('../recommend/ranking.ts')],
  ['src/model/rules/a.ts', value('../index.ts')],
  ['src/model/stores/a.ts', value('pg')],
  ['src/model/rules/a.ts', value('valibot')],
  ['src/model/results/a.ts', value('mathjs/number')],
  ['src/report/a.ts', value('../model/plan/plan.ts')],
  ['src/cli/a.ts', type('../model/results/plan.ts')],
];

const impure = [
  [
    'src/model/a.ts',
    "import { readFileSync } from 'node:fs';\nexport const read = readFileSync;\n",
    'no-nodejs-modules',
  ],
  ['src/report/a.ts', 'export const color = process.env;\n', 'no-restricted-globals'],
  ['src/tools/observe/report/a.ts', 'export const color = process.env;\n', 'no-restricted-globals'],
  ['src/profile/a.ts', "export const say = () => console.log('x');\n", 'no-console'],
  ['src/model/a.ts', 'export const now = () => Date.now();\n', 'no-restricted-properties'],
  ['src/units/a.ts', 'export const dice = () => Math.random();\n', 'no-restricted-properties'],
  ['src/units/a.ts', 'export const loose = (thing: any): any => thing;\n', 'no-explicit-any'],
];

const allowed = [
  ['src/model/results/a.ts', value('valibot')],
  ['src/model/a.ts', value('../units/index.ts')],
  ['src/model/designs/a.ts', value('../tables/table.ts')],
  ['src/systems/a.ts', type('../model/inputs.ts')],
  ['src/systems/a.ts', value('../units/index.ts')],
  ['src/gate/a.ts', value('../documents/plan.ts')],
  ['src/report/a.ts', value('../model/index.ts')],
  ['src/tools/measure/postgres/a.ts', value('pg')],
  ['src/tools/observe/a.ts', value('../connections/driver.ts')],
  ['src/tools/observe/a.ts', value('../../report/content.ts')],
  ['src/tools/observe/duckdb/a.ts', value('../files/workspace.ts')],
  ['src/report/plan/a.ts', value('../page/section.ts')],
  ['src/tools/observe/a.ts', value('@duckdb/node-api')],
  ['src/cli/a.ts', value('../tools/measure/measure.ts')],
];

const cases = [...forbidden.map((entry) => [...entry, 'no-restricted-imports']), ...impure, ...allowed].map(
  ([file = '', text = '', rule], index) => ({ file: file.replace('a.ts', `a${index}.ts`), text, rule }),
);

test('the linter enforces the import order and purity', () => {
  const folder = folderWith(Object.fromEntries(cases.map(({ file, text }) => [file, text])));
  for (const path of [config, 'scripts/lint']) cpSync(join(root, path), join(folder, path), { recursive: true });
  const { stdout } = spawnSync(process.execPath, [linter, '--config', config, '--format', 'unix', 'src'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const wrong = cases.filter(({ file, rule }) => {
    const complaints = stdout.split('\n').filter((line) => line.startsWith(`${file}:`));
    return rule === undefined ? complaints.length > 0 : !complaints.some((line) => line.includes(rule));
  });
  expect(wrong).toEqual([]);
});

test('every source file has a place in the import order', () => {
  const ignore = [
    'src/generated',
    '**/*.d.ts',
    ...importOverrides.flatMap(({ files }) => files.map((glob) => `${glob}.ts`)),
  ];
  expect(globSync('src/**/*.ts', { cwd: root, ignore })).toEqual([]);
});
