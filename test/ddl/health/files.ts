import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';

const rule = v.looseObject({
  alert: v.string(),
  expr: v.string(),
  labels: v.record(v.string(), v.string()),
  annotations: v.record(v.string(), v.string()),
});
const ruleFile = v.object({ groups: v.tuple([v.object({ name: v.string(), rules: v.array(rule) })]) });

export const parseRuleFile = (text: string) => v.parse(ruleFile, parse(text));
export const readRules = (text: string) => parseRuleFile(text).groups[0].rules;

/** The health query in a file of queries, and the columns that its comment lists. */
export function readHealthQuery(queries: string): { sql: string; columns: string[] } {
  const lines = (queries.split('-- name: health :one\n')[1] ?? '').split('\n');
  const notes = lines.flatMap((line) => (line.startsWith('-- ') ? line.slice(3) : [])).join(' ');
  return {
    sql: lines.filter((line) => !line.startsWith('-- ')).join('\n'),
    columns: /Columns: ((?:\w+, )*\w+)/.exec(notes)?.[1]?.split(', ') ?? [],
  };
}

export const readPage = (name: string): string =>
  readFileSync(new URL(`../../../docs/${name}`, import.meta.url), 'utf8');

export const readManualBlocks = (language: string): string[] =>
  [...readPage('monitoring.md').matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map(
    ([, text = '']) => text,
  );

/** The manual's configuration of sql_exporter, with a database and the health query in `queries`, run every second. */
export function fillExporterSetup(address: string, queries: string): string {
  const [setup = ''] = readManualBlocks('yaml');
  const { sql, columns } = readHealthQuery(queries);
  return setup
    .replace('1m', '1s')
    .replace(/postgres:[^']+/, () => address)
    .replace('COLUMNS', columns.join(', '))
    .replace(/( +)QUERY/, (_, indent: string) => sql.replaceAll(/^/gm, indent));
}
