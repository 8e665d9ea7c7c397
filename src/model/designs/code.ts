import type { Profile } from '../inputs/profile.ts';
import { cleanupOf } from '../tables/table.ts';
import { type Design, findKeyTable, hasTable, listConsumerOutbox } from './design.ts';
import { hasDedupTable } from './index.ts';

const cleanupCode = {
  delete: ['a job that deletes old rows'],
  ttl: [],
  never: [],
  'drop-partitions': [
    "the event's time in every payload",
    'a job that creates and drops partitions',
    'a path for an event whose partition is missing or dropped',
  ],
} as const;

/** What the team writes and operates for a design. */
export function listCode(profile: Profile, design: Design): readonly string[] {
  const table = findKeyTable(design);
  const cleanup = table && cleanupOf(profile, table);
  const hasOffsets = hasTable(design, 'offsets');
  const parts: readonly (readonly [applies: boolean | undefined, ...code: string[]])[] = [
    [
      hasOffsets,
      'a conditional offset update',
      'a seek on every assignment',
      'a check that the log was not replaced',
      'a table for dead letters',
    ],
    [hasTable(design, 'keys') || hasTable(design, 'dedup-table'), 'an insert of each id'],
    [hasOffsets && hasDedupTable(design) && cleanup !== 'ttl', 'progress reports for the cleanup'],
    [
      hasTable(design, 'claims'),
      'statements to claim, take over, complete and release',
      'a delayed retry for a held claim',
    ],
    [design.choices?.includes('provider-key'), 'a key in each call'],
    [hasTable(design, 'call-results'), 'a lookup and an insert of each result'],
    [design.guarantee?.(profile) === 'reconciled', 'a reconciliation'],
    [design.hasUniqueRow, 'a unique index', 'an insert that ignores conflicts'],
    [design.parts.includes('upsert-by-key'), 'a write by key'],
    [
      design.id === 'broker-transactions',
      'a transactional producer',
      ...(hasDedupTable(design) ? ['a state store of ids'] : []),
    ],
    [listConsumerOutbox(profile, design).length > 0, 'an outbox with its workers'],
    [true, ...cleanupCode[cleanup ?? 'never']],
  ];
  return parts.flatMap(([applies, ...code]) => (applies ? code : []));
}

/** Whether the design decides by itself when the source learns of a message, so that the handler has no such moment. */
export const tracksProgress = (design: Design): boolean =>
  design.acknowledgesFirst === true || design.id === 'stored-position' || design.id === 'broker-transactions';
