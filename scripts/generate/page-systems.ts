import { deflateSync, strToU8 } from 'fflate';
import { quotedFacts } from '../../src/model/inputs/system.ts';
import type { SystemRecord } from '../../src/systems/system.ts';

/** A record without what only `systems` and `explain` print: its summary, its limits and the facts that no plan cites. */
export function trimForPage(record: SystemRecord): SystemRecord {
  const { defaults, unsettled = [], costs, commits = {}, asSource } = record;
  const citing = [
    ...Object.values(defaults).flat(),
    ...unsettled,
    ...costs,
    ...(asSource?.costs ?? []),
    ...Object.values(commits),
  ];
  const cited = new Set([...quotedFacts, ...citing.map(({ fact }) => fact)]);
  const facts = record.facts.flatMap((group) => {
    const texts = Object.entries(group.texts).filter(([id]) => cited.has(id));
    return texts.length === 0 ? [] : { ...group, texts: Object.fromEntries(texts) };
  });
  return { ...record, summary: '', limits: [], facts };
}

/** The module that the page imports. The records repeat their keys and sources, so they compress well. */
export function printForPage(records: readonly SystemRecord[]): string {
  const packed = deflateSync(strToU8(JSON.stringify(records.map(trimForPage))), { level: 9 });
  return `import { inflateSync, strFromU8, strToU8 } from 'fflate';

const packed = strToU8(atob('${Buffer.from(packed).toString('base64')}'), true);
export const systemRecords = JSON.parse(strFromU8(inflateSync(packed)));`;
}
