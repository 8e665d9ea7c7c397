import { type HeadlineId, headlineIds } from '../model/index.ts';
import { findClosestMatch } from '../units/index.ts';
import { suggestId } from './suggestions.ts';

/** Other words for the figures of the summary. */
const synonyms: Readonly<Partial<Record<HeadlineId, readonly string[]>>> = {
  window: ['ttl', 'retention'],
  rows: ['keys'],
  size: ['space', 'storage', 'bytes'],
  ram: ['memory'],
  vcpus: ['cpu', 'cores'],
  cost: ['price'],
  bill: ['spend', 'monthly', 'total'],
};

export const expectedMetric = `one of ${headlineIds.join(', ')}, or a metric id; search with \`dedup-planner explain WORD\``;

/** Suggests a figure of the summary, or else one of `ids`. */
export function suggestMetric(word: string, ids: readonly string[]): string | undefined {
  const meant = findClosestMatch(word.toLowerCase(), [...headlineIds, ...Object.values(synonyms).flat()]) ?? '';
  return headlineIds.find((id) => id === meant || synonyms[id]?.includes(meant)) ?? suggestId(word, ids);
}
