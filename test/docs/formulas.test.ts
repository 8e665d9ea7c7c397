import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { listMetricIds } from '../../src/model/plan/known-figures.ts';
import { commonFigures } from '../../src/model/evaluation/common-figures.ts';
import { allTables } from '../../src/model/designs/index.ts';
import { modelledStores } from '../../src/model/stores/index.ts';
import { listTableFormulas } from '../../src/model/tables/scope.ts';

const page = fileURLToPath(new URL('../../docs/formulas.md', import.meta.url));

test('docs/formulas.md matches the formulas of the model (UPDATE_GOLDEN=1 rewrites it)', async () => {
  const { stdout, code } = await runInMemory(['formulas']);
  expect(code).toBe(0);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(page, stdout);
  expect(stdout).toBe(readFileSync(page, 'utf8'));
});

test('the formula page names every metric, and gives each table formula once', () => {
  const text = readFileSync(page, 'utf8');
  const names = listMetricIds();
  expect(names.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
  const formulas = [
    commonFigures,
    ...allTables.flatMap((table) => modelledStores.map((store) => listTableFormulas(table, store, 'model'))),
  ];
  const rows = new Set(
    formulas
      .flatMap((figures) => Object.entries(figures))
      .map(([id, { unit, expression, isIntermediate, isStep }]) =>
        isStep
          ? `| _\`${id}\`_ | ${unit} | \`${expression}\` |`
          : `| \`${id}\`${isIntermediate ? ' (intermediate)' : ''} | ${unit} | \`${expression}\` |`,
      ),
  );
  expect([...rows].filter((row) => text.split(row).length !== 2)).toEqual([]);
});
