import { hasStableEventTime } from '../delivery/resends.ts';
import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice, flag, quantity, type DerivedInput, type Profile } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { because, unless } from './condition.ts';
import type { DesignContext } from './design.ts';

/**
 * 1 if the store has the trait and each message adds a row, otherwise NaN. The warehouse metrics do not apply to
 * updates of existing rows, which can touch rows of any date.
 */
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
    expression: 'when(warehouse.storesKeys, inbox.insertsPerSecond * 30 * oneDay * uniqueKey.length)',
    note: 'Before compression, which saves little on random keys.',
  },
  'warehouse.mergeBytes': {
    label: 'warehouse: keys that one MERGE reads',
    unit: 'B',
    expression:
      'when(warehouse.merges, inbox.insertsPerSecond * shortest(window.configured, inbox.rowRetention) * uniqueKey.length)',
    note: 'The keys of one window. Random keys are in every file, so only a bound on the event date prunes the scan.',
  },
});

/** Advice on how to write by key in the effect's system. Undefined if the built-in data on that system has none. */
export function describeUpsert(profile: Profile, window: string): string | undefined {
  const method = profile.systems?.effect?.upsert;
  if (!hasTrait(profile, 'effect', 'merges-batches')) return method;
  // A resend that is replayed can be the oldest event of its batch, while its row has an even older time.
  const variant = hasStableEventTime(profile)
    ? 'Your event times are stable, so the oldest event alone is a safe bound too, and usually reads far less.'
    : `In a replay or backlog, start ${window} before that event, because a resend can have a later time than its row.`;
  return `${method} Partition or cluster the target by event date. Limit each MERGE to the last ${window}, or go back to the batch's oldest event if that is earlier. ${variant}`;
}

/**
 * Whether a MERGE misses resends that arrive after its window. Only resends are at risk, because they can get a new
 * event time. Other duplicates keep the time of the original.
 */
export const limitsResends = ({ profile, value }: DesignContext): boolean =>
  value('warehouse.mergeBytes') !== undefined && !hasStableEventTime(profile);

/**
 * If the stated resend delay exceeds the window of the MERGE, requires that a resend keeps its event time. Otherwise
 * the MERGE would not find the original row.
 */
export function listMergeConditions(context: DesignContext): readonly Condition[] {
  const { profile, value } = context;
  const isLate = (quantity(profile, 'producer.upstreamHorizon') ?? 0) > (value('window.configured') ?? Infinity);
  if (!isLate || !limitsResends(context)) return [];
  const input = 'producer.stableEventTime';
  const limit = 'A resend keeps its event time, or you lengthen the window of the MERGE to cover the resend delay';
  const verdict = flag(profile, input) === false ? unless(because(input)) : { holds: undefined };
  return [{ id: 'merge-finds-resends', text: `${limit}.`, limit, input, isPractice: true, ...verdict }];
}
