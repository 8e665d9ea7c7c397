import { quotedFacts } from '../../src/model/inputs/system.ts';
import type { SystemRecord } from '../../src/systems/system.ts';

/**
 * A record without what only `systems` and `explain` print: its summary, its limits and costs, the facts that no plan cites,
 * and the addresses of their sources.
 */
export function trimForPage(record: SystemRecord): SystemRecord {
  const { defaults, unsettled = [], commits = {}, requires = [], asSource } = record;
  const citing = [...Object.values(defaults).flat(), ...unsettled, ...requires, ...Object.values(commits)];
  const cited = new Set([...quotedFacts, ...citing.map(({ fact }) => fact)]);
  const facts = record.facts.flatMap(({ url: _url, ...group }) => {
    const texts = Object.entries(group.texts).filter(([id]) => cited.has(id));
    return texts.length === 0 ? [] : { ...group, texts: Object.fromEntries(texts) };
  });
  return {
    ...record,
    summary: '',
    limits: [],
    costs: [],
    ...(asSource && { asSource: { ...asSource, costs: [] } }),
    facts,
  };
}
