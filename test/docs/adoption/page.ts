import { readCodeBlock } from '../sql-block.ts';
import type { Server } from '../../ddl/servers.ts';

const blocks = {
  copyOwnKeys: ['No dedup to an inbox', 'sql', 0],
  describeGroup: ['No dedup to stored offsets', 'sh', 0],
  storeOffset: ['No dedup to stored offsets', 'sql', 0],
  copyRecentKeys: ['An inbox to stored offsets', 'sql', 0],
  readOldestKey: ['A plain inbox to time partitions', 'sql', 0],
  listKeysAhead: ['Another partition interval', 'sql', 0],
  readWatermark: ['Another partition interval', 'sql', 1],
  exportOffsets: ['Back from stored offsets', 'sql', 0],
  commitOffsets: ['Back from stored offsets', 'sh', 0],
  copyKeysBack: ['Back from stored offsets', 'sql', 1],
  deleteOffsets: ['Back from stored offsets', 'sql', 2],
} as const;

export type Step = keyof typeof blocks;

/** The reader's own value for each word of the page's example, such as `new_dedup` or `2001`. */
export type Names = Readonly<Record<string, string>>;

export const nameSchemas = (from: string, to: string): Names => ({
  old_dedup: from,
  new_dedup: to,
  offsets_schema: from,
  inbox_schema: to,
});

/** A block of docs/adoption.md, edited as the page tells its reader to. */
export function readStep(step: Step, { dialect }: Server, names: Names): string {
  const [heading, language, index] = blocks[step];
  const code = readCodeBlock('adoption.md', heading, language, index).replaceAll(/\w+/g, (word) => names[word] ?? word);
  if (dialect === 'postgres') return code;
  return code
    .replace(/SELECT(?= \w+\.add_partition)/, 'CALL')
    .replace('DISTINCT event_id', 'DISTINCT CAST(event_id AS BINARY)');
}
