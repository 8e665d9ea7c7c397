import { capabilitiesOf, keysAreSeparate } from '../stores/capabilities.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import type { Design, DesignContext } from './design.ts';

/** The kind of table in which a design keeps one row per message. */
export type KeyTable = 'plain' | 'partitioned' | 'expiring' | 'short-window' | 'call-results';

/** The table that a design keeps in the dedup store, if any. */
export function keyTableOf({ id, parts }: Pick<Design, 'id' | 'parts'>): KeyTable | undefined {
  if (id === 'stored-position') return parts.includes('narrow-key-check') ? 'short-window' : undefined;
  if (id !== 'keyed-inbox') return parts.includes('stored-call-results') ? 'call-results' : undefined;
  if (parts.includes('drop-partitions')) return 'partitioned';
  return parts.includes('ttl') ? 'expiring' : 'plain';
}

/** The figure with the size of each table. */
export const keyTableBytes: Readonly<Record<KeyTable, string>> = {
  plain: 'design.keyedInbox.bytes',
  partitioned: 'inbox.partitionedPeakBytes',
  expiring: 'design.keyedInboxExpiring.bytes',
  'short-window': 'narrowCheck.outageBytes',
  'call-results': 'inbox.bytes',
};

/** Whether `inbox.window` is the retention of the design's table. */
export const usesWindow = (design: Design): boolean => (keyTableOf(design) ?? 'short-window') !== 'short-window';

/** Whether the design needs its keys to commit with the effect, and the dedup store cannot do that. */
export const hasSeparateKeys = (profile: Profile, design: Design): boolean =>
  (design.id === 'keyed-inbox' || keyTableOf(design) === 'short-window') && keysAreSeparate(profile);

/** A template with the name of the dedup store. */
export function storeName(profile: Profile): string {
  const { name, ids } = capabilitiesOf(profile);
  return ids.length === 0 && profile.inputs.has('inbox.store') ? '{inbox.store}' : name;
}

/** The figures that make an inbox small, each with the input that limits it. */
export const smallInboxLimits = [
  { figure: 'inbox.coveringBytes', limit: 'inbox.small.bytes' },
  { figure: 'inbox.peakInsertsPerSecond', limit: 'inbox.small.insertRate' },
] as const;

/** The first limit of a small inbox that this workload exceeds. An unknown size does not count as small. */
export const exceededSmallLimit = ({ profile, value }: DesignContext): (typeof smallInboxLimits)[number] | undefined =>
  smallInboxLimits.find(({ figure, limit }) => (value(figure) ?? Infinity) > (quantity(profile, limit) ?? 0));
