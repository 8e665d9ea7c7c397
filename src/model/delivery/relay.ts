import { findCapabilities } from '../stores/capabilities.ts';
import { isInputPath } from '../inputs/ids.ts';
import type { Column } from '../inputs/input.ts';
import type { InputPath } from '../inputs/index.ts';
import { type DerivedInput, chosen, type Profile, quantity, type ResolvedInput, text } from '../inputs/profile.ts';
import { outbox, outboxTable } from '../inputs/outbox.ts';
import { furtherColumns, impliesTimeIndex, indexColumns } from '../stores/store-model.ts';

/** Whether an outbox stands on the producing side: it is named, relied on, or something is said of it. */
export function usesOutbox(profile: Profile): boolean {
  const producer = profile.systems?.producer?.id;
  if (producer === 'outbox-relay' || producer === 'debezium') return true;
  if (chosen(profile, 'practices.publishes') === 'outbox') return true;
  for (const { path, value, origin } of profile.inputs.values()) {
    if (path.startsWith('outbox.') && origin.kind !== 'default' && value !== 0) return true;
  }
  return false;
}

export const isRelayOutageUnknown = (profile: Profile): boolean =>
  usesOutbox(profile) && !profile.inputs.has('outbox.outage');

/** Whether a connector reads the log of the database: then nobody has to mark a row. */
const isRead = (profile: Profile): boolean =>
  profile.systems?.producer?.id === 'debezium' || quantity(profile, 'outbox.flushInterval') !== undefined;

/** How a published row is marked; not at all where a connector reads the log and the profile does not say. */
export const markedBy = (profile: Profile): 'update' | 'delete' | undefined =>
  chosen(profile, 'outbox.mark') ?? (isRead(profile) ? undefined : 'update');

/** How relays coordinate in the printed SQL. A claim that loses or repeats events is replaced with the default. */
export function chooseClaim(profile: Profile): 'single' | 'session-lock' | 'skip-locked' | 'lease' {
  const stated = chosen(profile, 'outbox.claim');
  if (stated !== undefined && stated !== 'none' && stated !== 'permanent-mark') return stated;
  if (stated === undefined && profile.inputs.has('outbox.claimLease')) return 'lease';
  return (quantity(profile, 'outbox.relays') ?? 1) > 1 ? 'skip-locked' : 'single';
}

/** Whether a relay passes over the rows that another one has claimed. */
export function skipsClaimedRows(profile: Profile): boolean {
  const claim = markedBy(profile) && chooseClaim(profile);
  return claim === 'skip-locked' || (claim === 'lease' && (quantity(profile, 'outbox.relays') ?? 1) > 1);
}

const leasesRows = (profile: Profile): boolean => markedBy(profile) !== undefined && chooseClaim(profile) === 'lease';

export const relayColumnNames = [
  'sequence_number',
  'claimed_until',
  'published_at',
  'topic',
  'record_key',
  'payload',
] as const;

/** A column that the printed outbox has in addition to its id, its creation time and the profile's own columns. */
export interface RelayColumn extends Column {
  readonly name: (typeof relayColumnNames)[number];
}

/** A connector reads events in commit order, so it needs no sequence. The lengths of topic and key are assumed. */
export function listRelayColumns(profile: Profile): readonly RelayColumn[] {
  const mark = markedBy(profile);
  const columns: RelayColumn[] = [];
  if (mark !== undefined) columns.push({ name: 'sequence_number', type: 'bigint' });
  if (leasesRows(profile)) columns.push({ name: 'claimed_until', type: 'timestamp' });
  if (mark === 'update') columns.push({ name: 'published_at', type: 'timestamp' });
  return [
    ...columns,
    { name: 'topic', type: 'text', length: 12 },
    { name: 'record_key', type: 'text', length: 36 },
    { name: 'payload', type: 'bytes', length: quantity(profile, 'outbox.payload') ?? 0 },
  ];
}

/** The outbox described as an inbox, so that the same store models size both. */
export function outboxAsInbox(profile: Profile): Profile {
  const inputs = new Map<string, ResolvedInput>();
  for (const [path, input] of profile.inputs) {
    if (path.startsWith('outbox.')) inputs.set(path.replace('outbox.', 'inbox.'), input);
  }
  const payload = profile.inputs.get('outbox.payload');
  if (payload !== undefined) inputs.set('outbox.payload', payload);
  const table = { ...profile, inputs };
  const value = [...furtherColumns(table), ...listRelayColumns(profile)];
  inputs.set('inbox.columns', { path: 'inbox.columns', value, written: '', origin: { kind: 'program' } });
  if (
    markedBy(profile) === 'update' &&
    findCapabilities(text(profile, 'outbox.store'))?.ids.includes('mysql') === true
  ) {
    // AUTO_INCREMENT needs its own index next to the one for cleanup. Its entries are as wide as a time, and ascend too.
    const time: Column = { type: 'timestamp' };
    const indexes = [...indexColumns(table), ...(impliesTimeIndex(table) ? [time] : []), time];
    inputs.set('inbox.indexes', { path: 'inbox.indexes', value: indexes, written: '', origin: { kind: 'program' } });
  }
  return table;
}

const isGiven = ({ inputs }: Profile, path: InputPath): boolean => inputs.has(path);

/** Anything that is said of an outbox tells that there is one. */
export const outboxPaths: readonly InputPath[] = [
  'practices.publishes',
  'producer.system',
  ...Object.keys({ ...outbox, ...outboxTable }).filter(isInputPath),
];

export const markFrom = ['outbox.mark', 'outbox.flushInterval', 'producer.system'] as const;

/** Numbers about the outbox that stand in no key of a profile as such. */
export const outboxInputs = {
  'outbox.present': {
    label: 'an outbox is used',
    unit: '1',
    note: '1 if the profile describes an outbox, otherwise absent.',
    from: outboxPaths,
    value: (profile) => (usesOutbox(profile) ? 1 : Number.NaN),
  },
  'outbox.marksRows': {
    label: 'updates per outbox row',
    unit: '1',
    note: 'One if outbox.mark is update, which is the default for a polling relay, plus one if rows are claimed with a lease.',
    from: [...markFrom, 'outbox.claim', 'outbox.claimLease'],
    value: (profile) => Number(markedBy(profile) === 'update') + Number(leasesRows(profile)),
  },
  'outbox.droppedPartition': {
    label: 'outbox partition length',
    unit: 's',
    note: 'outbox.retention.partition if outbox.retention.kind is drop-partitions.',
    from: ['outbox.retention.kind', 'outbox.retention.partition'],
    value: (profile) =>
      chosen(profile, 'outbox.retention.kind') === 'drop-partitions'
        ? (quantity(profile, 'outbox.retention.partition') ?? Number.NaN)
        : Number.NaN,
  },
  'outbox.keptFor': {
    label: 'retention of published rows',
    unit: 's',
    note: 'outbox.rowRetention. Absent if rows are deleted on publishing.',
    from: [...markFrom, 'outbox.rowRetention'],
    value: (profile) =>
      markedBy(profile) === 'delete' ? Number.NaN : (quantity(profile, 'outbox.rowRetention') ?? Number.NaN),
  },
  'outbox.unclaimed': {
    label: 'relays do not claim rows',
    unit: '1',
    note: '1 if outbox.claim is none, otherwise 0.',
    from: ['outbox.claim'],
    value: (profile) => (chosen(profile, 'outbox.claim') === 'none' ? 1 : 0),
  },
  'outbox.claimEnds': {
    label: 'claim duration',
    unit: 's',
    note: 'outbox.claimLease. Absent if the claim is not a lease.',
    from: ['outbox.claim', 'outbox.claimLease'],
    value: (profile) =>
      (chosen(profile, 'outbox.claim') ?? 'lease') === 'lease'
        ? (quantity(profile, 'outbox.claimLease') ?? Number.NaN)
        : Number.NaN,
  },
  'outbox.repeated': {
    label: 'events published between marks',
    unit: 'msg',
    note: 'outbox.batch, or outbox.part if each part is marked.',
    from: outboxPaths,
    value: (profile) => {
      if (!usesOutbox(profile)) return Number.NaN;
      const batch = quantity(profile, 'outbox.batch') ?? Number.NaN;
      const part = quantity(profile, 'outbox.part');
      return part !== undefined && chosen(profile, 'outbox.markedAfter') === 'part' ? Math.min(batch, part) : batch;
    },
  },
  'outbox.slotted': {
    label: 'a replication slot retains WAL',
    unit: '1',
    note: '1 if a connector reads the WAL or the profile has slot settings, otherwise absent.',
    from: ['producer.system', 'outbox.flushInterval', 'outbox.slotCap', 'outbox.databaseWal', 'outbox.snapshot'],
    value: (profile) =>
      isRead(profile) ||
      (['outbox.slotCap', 'outbox.databaseWal', 'outbox.snapshot'] as const).some((path) => isGiven(profile, path))
        ? 1
        : Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;
