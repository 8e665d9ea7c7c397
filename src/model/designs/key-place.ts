import { choice, type Profile } from '../inputs/profile.ts';
import type { Design } from './design.ts';
import { hasDedupTable } from './index.ts';

/**
 * Where a design that adds no table can still store a dedup key for each message.
 * - `unique-index`: in a unique index on the user's own table.
 * - `written-row`: as the key of the row that the handler upserts.
 * - `state-store`: in the state store of a stream processor.
 */
export const keyPlaces = ['unique-index', 'written-row', 'state-store'] as const;

export type KeyPlace = (typeof keyPlaces)[number];

/**
 * Whether the handler stores the dedup key in the row that it inserts: either under a unique index, or because the
 * design turns the insert (`append`) into an upsert on that key.
 */
export const keysInsertedRow = (profile: Profile, { hasUniqueRow, hasIdempotentEffect }: Design): boolean =>
  hasUniqueRow === true || (hasIdempotentEffect === true && choice(profile, 'effect.kind') === 'append');

/** Undefined if the design has tables, or leaves the consumer no keys to store. */
export function findKeyPlace(profile: Profile, design: Design): KeyPlace | undefined {
  if (design.tables.length > 0) return undefined;
  if (design.hasUniqueRow) return 'unique-index';
  if (keysInsertedRow(profile, design) || design.parts.includes('upsert-by-key')) return 'written-row';
  return hasDedupTable(design) ? 'state-store' : undefined;
}

export function keepsKeysInOwnRows(profile: Profile, design: Design): boolean {
  const place = findKeyPlace(profile, design);
  return place !== undefined && place !== 'state-store';
}

/** Whether the lifetime of the keys is unknown: they are in the user's own rows, whose retention is not stated. */
export const lacksRowRetention = (profile: Profile, design: Design): boolean =>
  keepsKeysInOwnRows(profile, design) && !profile.inputs.has('inbox.rowRetention');
