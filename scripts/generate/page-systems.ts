import { quotedFacts } from '../../src/model/inputs/system.ts';
import type { SystemRecord } from '../../src/systems/system.ts';

type Description = NonNullable<SystemRecord['asSource']>;

const omitDescriptions = <Entry extends Description>(entry: Entry): Entry => ({
  ...entry,
  summary: '',
  boundary: '',
  limits: [],
  costs: [],
});

/**
 * A record without what only `systems` and `explain` print: its descriptions, its limits and costs, the facts that no
 * plan cites, and the addresses of their sources.
 */
export function trimForPage(record: SystemRecord): SystemRecord {
  const { defaults, unsettled = [], commits = {}, requires = [], asSource } = record;
  const citing = [...Object.values(defaults).flat(), ...unsettled, ...requires, ...Object.values(commits)];
  const cited = new Set([...quotedFacts, ...citing.map(({ fact }) => fact)]);
  const facts = record.facts.flatMap(({ url: _url, ...group }) => {
    const texts = Object.entries(group.texts).filter(([id]) => cited.has(id));
    return texts.length === 0 ? [] : { ...group, texts: Object.fromEntries(texts) };
  });
  return { ...omitDescriptions(record), ...(asSource && { asSource: omitDescriptions(asSource) }), facts };
}

/** A string in compact JSON, with the colon that follows if it is a key. */
const jsonString = /"(?:[^"\\]|\\.)*":?/g;

/**
 * The module of the records for the page, where size matters more than loading time. Related systems repeat each
 * other's facts and sources, so each such text is a constant.
 */
export function printForPage(records: readonly SystemRecord[]): string {
  const entries = records.map((record) => `[${JSON.stringify(record.id)}, () => (${JSON.stringify(record)})]`).join();
  const texts = (entries.match(jsonString) ?? []).filter((text) => !text.endsWith(':'));
  const repeated = [...new Set(texts)].filter((text) => texts.indexOf(text) !== texts.lastIndexOf(text));
  const names = new Map(repeated.map((text, at) => [text, `text${at}`]));
  return `${[...names].map(([text, name]) => `const ${name} = ${text};`).join('\n')}
export const systemRecords = new Map([${entries.replaceAll(jsonString, (text) => names.get(text) ?? text)}]);`;
}
