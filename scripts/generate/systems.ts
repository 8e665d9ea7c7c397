import { readdirSync, readFileSync } from 'node:fs';
import type { SystemRecord } from '../../src/systems/system.ts';
import { type DataText, readDataFile } from './data-file.ts';
import {
  defineFactsSchema,
  defineRecordSchema,
  fileSchema,
  listFactIds,
  type Sources,
  sourcesSchema,
} from './system-schema.ts';
import { trimForPage } from './page-systems.ts';

const folder = 'src/systems/data';
const sourcesFile = 'sources.yaml';

const readText = (file: string): DataText => ({
  name: `${folder}/${file}`,
  text: readFileSync(`${folder}/${file}`, 'utf8'),
});

/** The records, the part of them that the page embeds, and the titles that the settings tables cite. */
export function generateSystems(): Readonly<Record<'records' | 'pageRecords' | 'sources', string>> {
  const sources = readSources(readText(sourcesFile));
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml') && file !== sourcesFile);
  const records = readSystems(files.toSorted().map(readText), sources);
  const titles = Object.fromEntries(Object.entries(sources).map(([id, { source }]) => [id, source]));
  return {
    records: printRecords(records),
    pageRecords: printRecords(records.map(trimForPage)),
    sources: `export const sources = ${JSON.stringify(titles, undefined, 2)};`,
  };
}

function printRecords(records: readonly SystemRecord[]): string {
  const { constants, expression } = printWithoutRepeats(records);
  return `import type { SystemRecord } from '../systems/system.ts';

${constants.join('\n')}

export const systemRecords: readonly SystemRecord[] = ${expression};`;
}

export function readSources(text: DataText): Sources {
  const file = readDataFile(text);
  return file.parse(sourcesSchema, file.content);
}

/** The validated records of all files, in order. */
export function readSystems(texts: readonly DataText[], sources: Sources): readonly SystemRecord[] {
  const factsSchema = defineFactsSchema(sources);
  const fileById = new Map<string, string>();
  return texts.flatMap((text) => {
    const file = readDataFile(text);
    return file.parse(fileSchema, file.content).systems.map((written, index) => {
      const path = ['systems', index];
      const { facts: writtenFacts, ...rest } = written;
      const facts = file.parse(factsSchema, writtenFacts, [...path, 'facts']);
      const record = file.parse(defineRecordSchema(listFactIds(facts)), rest, path);
      const earlier = fileById.get(record.id);
      if (earlier !== undefined) file.fail([...path, 'id'], `duplicate id "${record.id}", first used in ${earlier}`);
      fileById.set(record.id, text.name);
      // `systems show` prints the keys as JSON in their written order.
      return { ...written, ...record, facts };
    });
  });
}

/** Declares each repeated object or long text once. Every run loads the records, and aliases multiply them. */
function printWithoutRepeats(root: unknown): { readonly constants: readonly string[]; readonly expression: string } {
  const counts = new Map<string, number>();
  function count(value: unknown): void {
    const json = JSON.stringify(value);
    const seen = counts.get(json) ?? 0;
    counts.set(json, seen + 1);
    if (seen === 0 && typeof value === 'object' && value !== null) Object.values(value).forEach(count);
  }
  const names = new Map<string, string>();
  const constants: string[] = [];
  function print(value: unknown): string {
    const json = JSON.stringify(value);
    if (json.length < 20 || counts.get(json) === 1) return printLiteral(value);
    const known = names.get(json);
    if (known !== undefined) return known;
    const literal = printLiteral(value);
    const name = `part${names.size}`;
    names.set(json, name);
    constants.push(`const ${name} = ${literal} as const;`);
    return name;
  }
  function printLiteral(value: unknown): string {
    if (Array.isArray(value)) return `[${value.map(print).join(', ')}]`;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const entries = Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}: ${print(each)}`);
    return `{ ${entries.join(', ')} }`;
  }
  count(root);
  return { expression: print(root), constants };
}
