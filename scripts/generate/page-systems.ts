import { quotedFacts, type SystemName } from '../../src/model/inputs/system.ts';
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

/** A name without the addresses of its sources. */
export const trimNameForPage = ({ facts, ...name }: SystemName): SystemName => ({
  ...name,
  ...(facts && { facts: facts.map(({ url: _url, ...fact }) => fact) }),
});

/**
 * A module for the page, where size matters more than loading time. Related systems repeat each other's facts, sources,
 * defaults and requirements, so each repeated text, list or object is a constant.
 * @param declare writes the export, given a function that prints one of the records
 */
function printShared(records: readonly unknown[], declare: (print: (record: unknown) => string) => string): string {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  const count = (value: unknown): void => {
    if (typeof value !== 'string' && typeof value !== 'object') return;
    const json = JSON.stringify(value);
    if (seen.has(json)) repeated.add(json);
    else if (typeof value === 'object' && value !== null) Object.values(value).forEach(count);
    seen.add(json);
  };
  records.forEach(count);

  const names = new Map<string, string>();
  const constants: string[] = [];
  function print(value: unknown): string {
    const json = JSON.stringify(value);
    if (!repeated.has(json)) return printParts(value);
    if (!names.has(json)) {
      // The constants among its parts have to be declared first.
      const parts = printParts(value);
      names.set(json, `shared${names.size}`);
      constants.push(`const ${names.get(json)} = ${parts};`);
    }
    return names.get(json) ?? json;
  }
  function printParts(value: unknown): string {
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    if (Array.isArray(value)) return `[${value.map(print).join()}]`;
    const fields = Object.entries(value).map(([key, field]) => `${JSON.stringify(key)}:${print(field)}`);
    return `{${fields.join()}}`;
  }
  const declaration = declare(print);
  return `${constants.join('\n')}\n${declaration}`;
}

export const printForPage = (records: readonly SystemRecord[]): string =>
  printShared(records, (print) => {
    const entries = records.map((record) => `[${JSON.stringify(record.id)}, () => (${print(record)})]`);
    return `export const systemRecords = new Map([${entries.join()}]);`;
  });

/** @param opening what precedes the list in its declaration, such as `names =` */
export const printListForPage = (opening: string, list: readonly unknown[]): string =>
  printShared(list, (print) => `export const ${opening} [${list.map(print).join()}];`);
