import { readdirSync, readFileSync } from 'node:fs';
import type { SystemRecord } from '../../src/systems/system.ts';
import { type DataText, readDataFile } from './data-file.ts';
import { printRecords } from './print-records.ts';
import {
  defineFactsSchema,
  defineRecordSchema,
  fileSchema,
  listFactIds,
  type ModelChecks,
  type Sources,
  sourcesSchema,
} from './system-schema.ts';

const folder = 'src/systems/data';
const sourcesFile = 'sources.yaml';

const readText = (file: string): DataText => ({
  name: `${folder}/${file}`,
  text: readFileSync(`${folder}/${file}`, 'utf8'),
});

/** The records, and the titles that the settings tables cite. */
export function generateSystems(
  model?: ModelChecks,
): Readonly<Record<'records' | 'sources', string> & { ids: readonly string[]; cited: Sources }> {
  const sources = readSources(readText(sourcesFile));
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml') && file !== sourcesFile);
  const records = readSystems(files.toSorted().map(readText), sources, model);
  const titles = Object.fromEntries(Object.entries(sources).map(([id, { source }]) => [id, source]));
  return {
    ids: records.map(({ id }) => id),
    cited: sources,
    records: printRecords(records),
    sources: `export const sources = ${JSON.stringify(titles, undefined, 2)};`,
  };
}

export function readSources(text: DataText): Sources {
  const file = readDataFile(text);
  return file.parse(sourcesSchema, file.content);
}

/** The validated records of all files, in order. */
export function readSystems(
  texts: readonly DataText[],
  sources: Sources,
  model?: ModelChecks,
): readonly SystemRecord[] {
  const factsSchema = defineFactsSchema(sources);
  const fileById = new Map<string, string>();
  return texts.flatMap((text) => {
    const file = readDataFile(text);
    return file.parse(fileSchema, file.content).systems.map((written, index) => {
      const path = ['systems', index];
      const { facts: writtenFacts, ...rest } = written;
      const facts = file.parse(factsSchema, writtenFacts, [...path, 'facts']);
      const record = file.parse(defineRecordSchema(listFactIds(facts), model), rest, path);
      const earlier = fileById.get(record.id);
      if (earlier !== undefined) file.fail([...path, 'id'], `duplicate id "${record.id}", first used in ${earlier}`);
      fileById.set(record.id, text.name);
      // `systems show` prints the keys as JSON in their written order.
      return { ...written, ...record, facts };
    });
  });
}
