import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadProfile, plan } from '../../src/index.ts';

const example = plan(
  loadProfile({
    values: {
      throughput: '2000/s',
      partitions: 24,
      'commit-interval': '5s',
      'rebalance-rate': '20/day',
      'retry-rate': '0.05%',
      'row-size': '120B',
      window: '7d',
    },
  }),
);
const figures = new Map([...example.figures, ...example.steps]);

const rows = Array.from(
  readFileSync('docs/architecture.md', 'utf8').matchAll(
    /^\| `(\w+\.\w+)` +\| (.+?) +\| +([\d,.]+)( GB)? \| `(.+)` +\|$/gm,
  ),
  ([, id = '', arithmetic = '', value = '', unit, file]) => ({
    id,
    declaredAs: /`(table\.\w+)`/.exec(arithmetic)?.[1] ?? id,
    value: Number(value.replaceAll(',', '')),
    isRounded: unit !== undefined,
    file,
  }),
);

test('the architecture leads through the published figures of the worked example', () => {
  expect(rows.map(({ value }) => value)).toEqual(expect.arrayContaining([186_400, 145, 24]));
});

test.each(rows)('$id has the value and the file that the architecture gives', (row) => {
  const value = figures.get(row.id)?.value ?? Number.NaN;
  expect(row.isRounded ? Number((value / 1e9).toPrecision(3)) : Math.round(value)).toBe(row.value);
  expect(readFileSync(`src/model/${row.file}`, 'utf8')).toContain(`'${row.declaredAs}': `);
});
