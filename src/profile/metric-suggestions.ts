import { type HeadlineId, headlineIds } from '../model/index.ts';
import { suggestId } from './suggestions.ts';

/** The metrics that a word of the summary stands for. There are several where no metric serves every design. */
const headlineMetrics: Readonly<Record<HeadlineId, readonly string[]>> = {
  duplicates: ['duplicates.total'],
  window: ['window.effective', 'narrowCheck.window'],
  rows: ['inbox.rows', 'narrowCheck.rows'],
  size: ['provision.dataBytes'],
  disk: ['provision.diskBytes'],
  ram: ['provision.memoryBytes'],
  writes: ['provision.writesPerSecond'],
  vcpus: ['provision.vcpus'],
  iops: ['provision.iops'],
  cost: ['cost.usageMonthly', 'cost.monthly'],
};

/** Suggests metrics among `ids`. A headline word gets its own or none, never one that merely mentions it. */
export function suggestMetric(word: string, ids: readonly string[]): string | undefined {
  const headline = headlineIds.find((id) => id === word.toLowerCase());
  if (headline === undefined) return suggestId(word, ids);
  return headlineMetrics[headline].filter((id) => ids.includes(id)).join(' or ') || undefined;
}
