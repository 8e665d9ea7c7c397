import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice, type DerivedInput, type Profile } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { DesignContext } from './design.ts';

/** An update of an existing row can concern any date, so only a row for each message has these figures. */
const ifAppended = (profile: Profile, isSo: boolean): number =>
  isSo && ['append', 'relative'].includes(choice(profile, 'effect.kind')) ? 1 : Number.NaN;

export const warehouseInputs = {
  'warehouse.storesKeys': {
    label: 'a warehouse has a key for each message',
    unit: '1',
    note: '1 if each message becomes a row in a columnar store. Otherwise absent.',
    from: ['effect.system', 'effect.kind'],
    value: (profile) => ifAppended(profile, hasTrait(profile, 'effect', 'columnar')),
  },
  'warehouse.merges': {
    label: 'a MERGE compares those keys',
    unit: '1',
    note: '1 if that store removes duplicates with a MERGE. Otherwise absent.',
    from: ['effect.system', 'effect.kind'],
    value: (profile) => ifAppended(profile, hasTrait(profile, 'effect', 'merges-batches')),
  },
} as const satisfies Record<string, DerivedInput>;

export const warehouseFigures = cite(sections.warehouses, {
  'warehouse.monthBytes': {
    label: 'warehouse: growth of the key column in 30 days',
    unit: 'B',
    expression: 'warehouse.storesKeys * inbox.insertsPerSecond * 30 * oneDay * uniqueKey.length',
    note: 'Before compression, which saves little on random keys.',
  },
  'warehouse.mergeBytes': {
    label: 'warehouse: keys that one MERGE reads',
    unit: 'B',
    expression:
      'warehouse.merges * inbox.insertsPerSecond * shortest(window.configured, inbox.rowRetention) * uniqueKey.length',
    note: 'The keys of one window. Random keys are in every file, so only a bound on the event date prunes the scan.',
  },
});

/** How the system of the effect writes one row for each message, if its record says so. */
export function describeUpsert(profile: Profile, window: string): string | undefined {
  const method = profile.systems?.effect?.upsert;
  return hasTrait(profile, 'effect', 'merges-batches')
    ? `${method} Partition or cluster the target by event date, and limit each MERGE to the last ${window}. Extend that bound for a batch with older events, or they are inserted again.`
    : method;
}

/** How far back an upsert finds its key: the bound of its MERGE, or else without a limit. */
export const findMergeBound = (value: DesignContext['value']): number =>
  value('warehouse.mergeBytes') === undefined ? Infinity : (value('window.configured') ?? Infinity);
