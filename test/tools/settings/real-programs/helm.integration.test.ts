import { spawnSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isMap, parseAllDocuments } from 'yaml';
import { programPath } from '../../../../scripts/integration/tools.mjs';
import { folderWith } from '../../../cli/folder.ts';
import { commonCharts, rareCharts, readRetention, writeChart } from '../helm-charts.ts';
import type { Files } from '../write-files.ts';
import { type Comparison, expectExactOrUnread, unread } from './comparison.ts';

/** Returns nothing for a chart that Helm rejects. */
async function compare(name: string, files: Files, mustBeExact = false): Promise<Comparison[]> {
  const cwd = folderWith(files);
  const overrides = Object.keys(files).filter((file) => file.startsWith('values-'));
  const helm = spawnSync(programPath('helm'), ['template', '.', ...overrides.map((file) => `--values=${file}`)], {
    cwd,
    encoding: 'utf8',
    env: { HOME: cwd },
  });
  if (helm.status !== 0) return [];
  const [topic] = parseAllDocuments(helm.stdout, { uniqueKeys: false }).filter((document) => document.has('spec'));
  const rendered = topic?.getIn(['spec', 'config'], true);
  const config: Record<string, unknown> = isMap(rendered) ? rendered.toJSON() : {};
  const retention = config['retention.ms'] ?? '';
  const theirs = retention === '' ? undefined : Number(typeof retention === 'boolean' ? NaN : retention);
  const ours = await readRetention(files);
  return [{ name, files, theirs, ours: ours === 'not read' ? unread : ours, mustBeExact }];
}

test('written charts are read as Helm renders them, or not at all', async () => {
  const comparisons: Comparison[] = [];
  for (const [name, files] of commonCharts) comparisons.push(...(await compare(name, files, true)));
  expect(comparisons.map(({ name, theirs }) => [name, theirs])).toEqual(commonCharts.map(([name, , ms]) => [name, ms]));
  for (const [name, files] of rareCharts) comparisons.push(...(await compare(name, files)));
  expect(comparisons).toHaveLength(commonCharts.length + rareCharts.length);
  expectExactOrUnread('Helm, written', comparisons);
});

const reference = fc.constantFrom('.Values.a', '.Values.b', '$.Values.c', '.Values.m.a');
const literal = fc.constantFrom('7000', '"8000"', '2592000000', '0', '""');
const cast = fc.constantFrom(
  'int',
  'int64',
  'float64',
  'quote',
  'squote',
  'toString',
  'toJson',
  'trim',
  'required "x"',
  'abs',
);

const { lines } = fc.letrec<Record<'pipeline' | 'condition' | 'lines', string>>((tie) => ({
  pipeline: fc.oneof(
    { maxDepth: 3 },
    reference,
    fc.tuple(tie('pipeline'), literal).map(([inner, fallback]) => `${inner} | default ${fallback}`),
    fc
      .tuple(tie('pipeline'), fc.oneof(literal, reference))
      .map(([inner, fallback]) => `default ${fallback} (${inner})`),
    fc.tuple(tie('pipeline'), cast).map(([inner, name]) => `${inner} | ${name}`),
  ),
  condition: fc.oneof(
    { maxDepth: 2 },
    { arbitrary: reference, weight: 4 },
    tie('pipeline'),
    fc.tuple(fc.constantFrom('not', 'empty'), tie('condition')).map(([name, inner]) => `${name} (${inner})`),
    fc
      .tuple(fc.constantFrom('and', 'or'), tie('condition'), tie('condition'))
      .map(([name, a, b]) => `${name} (${a}) (${b})`),
    fc
      .tuple(fc.constantFrom('eq', 'ne'), tie('pipeline'), fc.constantFrom('"5000"', '"true"', 'true', '5000'))
      .map(([name, a, b]) => `${name} (${a}) ${b}`),
    fc.constantFrom('.Release.IsInstall', 'hasKey .Values "a"'),
  ),
  lines: fc.oneof(
    { maxDepth: 2 },
    fc
      .oneof(
        fc.integer({ min: 1, max: 99 }).map((n) => `${n}000`),
        tie('pipeline').map((inner) => `{{ ${inner} }}`),
      )
      .map((value) => `retention.ms: ${value}`),
    fc.tuple(tie('condition'), tie('lines')).map(([condition, body]) => `{{- if ${condition} }}\n${body}\n{{- end }}`),
    fc
      .tuple(tie('condition'), tie('lines'), tie('lines'))
      .map(([condition, a, b]) => `{{ if ${condition} }}\n${a}\n{{ else }}\n${b}\n{{ end }}`),
    fc
      .tuple(tie('condition'), tie('lines'), tie('condition'), tie('lines'))
      .map(([one, a, other, b]) => `{{- if ${one} }}\n${a}\n{{- else if ${other} }}\n${b}\n{{- end }}`),
    fc
      .tuple(tie('condition'), tie('pipeline'))
      .map(([condition, a]) => `retention.ms: {{ if ${condition} -}} {{ ${a} }} {{- else -}} 3000 {{- end }}`),
    fc.tuple(tie('lines'), tie('lines')).map((both) => both.join('\n')),
  ),
}));

const value = fc.constantFrom(
  '5000',
  '"5000"',
  '6000',
  '86400000',
  '1500.5',
  '0',
  '"0"',
  '""',
  'null',
  'true',
  'false',
  '"false"',
  'no',
  'yes',
  '[]',
  '{}',
  '[1]',
);
const values = fc
  .record({ a: value, b: value, c: value, m: value.map((inner) => `{ a: ${inner}, z: 1 }`) }, { requiredKeys: ['m'] })
  .map((record) =>
    Object.entries(record)
      .map(([key, text]) => `${key}: ${text}\n`)
      .join(''),
  );

test('generated charts are read as Helm renders them, or not at all', async () => {
  const seed = Number(process.env['TEST_SEED'] ?? 1);
  const charts = fc.sample(fc.tuple(lines, values, fc.option(values, { freq: 2 })), { seed, numRuns: 500 });
  const comparisons: Comparison[] = [];
  for (const [index, [config, base, production]] of charts.entries()) {
    const files = writeChart(config, base, production === null ? {} : { 'values-prod.yaml': production });
    comparisons.push(...(await compare(`chart ${index}`, files)));
  }
  expect(comparisons.length).toBeGreaterThan(charts.length / 2);
  expectExactOrUnread('Helm, generated', comparisons);
}, 600_000);
