import { choice, type Profile } from '../inputs/profile.ts';
import type { Design } from './design.ts';
import { hasDedupTable } from './index.ts';

/** Where a design without tables can still keep a key for each message. */
export const keyPlaces = ['unique-index', 'written-row', 'state-store'] as const;

export type KeyPlace = (typeof keyPlaces)[number];

/** Whether the handler stores the dedup key in the row that it inserts. An insert that becomes an upsert does too. */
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

/** Keys in the user's own rows last as long as those do. */
export const lacksRowRetention = (profile: Profile, design: Design): boolean =>
  keepsKeysInOwnRows(profile, design) && !profile.inputs.has('inbox.rowRetention');
