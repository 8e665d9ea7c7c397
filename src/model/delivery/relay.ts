import { isInputPath } from '../inputs/ids.ts';
import { type InputPath, inputPaths } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import { readOptionalChoice, type DerivedInput, findOwningLibrary, type Profile, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';

/** Whether the profile describes a producer alone, so that its only database is that of the outbox. */
export const publishesOnly = ({ inputs }: Profile): boolean => inputs.get('effect.kind')?.value === 'none';

/** Whether the producer has an outbox: the profile names one, or sets any of its inputs. */
export const usesOutbox = memoize((profile): boolean => {
  if (hasTrait(profile, 'producer', 'relays-outbox') || publishesOnly(profile)) return true;
  if (readOptionalChoice(profile, 'practices.publishes') === 'outbox') return true;
  return describingPaths.some((path) => {
    const input = profile.inputs.get(path);
    return input !== undefined && input.origin.kind !== 'default' && input.value !== 0;
  });
});

const describingPaths = inputPaths.filter((path) => path.startsWith('outbox.')).filter(isInputPath);

export const isRelayOutageUnknown = (profile: Profile): boolean =>
  usesOutbox(profile) && !profile.inputs.has('outbox.outage');

/** Whether a connector reads the outbox from the WAL (change data capture), instead of a relay that polls it. */
const isReadFromWal = (profile: Profile): boolean =>
  hasTrait(profile, 'producer', 'reads-wal') || quantity(profile, 'outbox.flushInterval') !== undefined;

/** How a published row is marked. By default, a connector marks nothing. */
export const markedBy = (profile: Profile): 'update' | 'delete' | undefined =>
  readOptionalChoice(profile, 'outbox.mark') ?? (isReadFromWal(profile) ? undefined : 'update');

/**
 * How relays in the generated SQL claim outbox rows, so that only one relay publishes each row. The stated methods
 * `none` and `permanent-mark` repeat or lose events, so they are replaced with the default.
 */
export function chooseClaim(profile: Profile): 'single' | 'session-lock' | 'skip-locked' | 'lease' {
  const stated = readOptionalChoice(profile, 'outbox.claim');
  if (stated !== undefined && stated !== 'none' && stated !== 'permanent-mark') return stated;
  if (stated === undefined && profile.inputs.has('outbox.claimLease')) return 'lease';
  return (quantity(profile, 'outbox.relays') ?? 1) > 1 ? 'skip-locked' : 'single';
}

/** Whether a relay passes over the rows that another one has claimed. */
export function skipsClaimedRows(profile: Profile): boolean {
  const claim = markedBy(profile) && chooseClaim(profile);
  return claim === 'skip-locked' || (claim === 'lease' && (quantity(profile, 'outbox.relays') ?? 1) > 1);
}

export const leasesRows = (profile: Profile): boolean =>
  markedBy(profile) !== undefined && chooseClaim(profile) === 'lease';

const isGiven = ({ inputs }: Profile, path: InputPath): boolean => inputs.has(path);

/** The inputs that `usesOutbox` reads. */
export const outboxPaths: readonly InputPath[] = [
  'practices.publishes',
  'producer.system',
  'effect.kind',
  ...describingPaths,
];

/** The inputs that `markedBy` reads. */
export const markFrom = ['outbox.mark', 'outbox.flushInterval', 'producer.system'] as const;

export const outboxInputs = {
  'outbox.present': {
    label: 'an outbox is used',
    unit: '1',
    note: '1 if the profile describes an outbox, otherwise absent.',
    from: outboxPaths,
    value: (profile) => (usesOutbox(profile) ? 1 : Number.NaN),
  },
  'outbox.rowsPerEvent': {
    label: 'rows per event',
    unit: '1',
    note: 'workload.handlers if a library logs each event for each handler, otherwise absent.',
    from: ['library', 'workload.handlers'],
    value: (profile) => (findOwningLibrary(profile, 'outbox') && quantity(profile, 'workload.handlers')) ?? Number.NaN,
  },
  'outbox.keptFor': {
    label: 'retention of published rows',
    unit: 's',
    note: 'outbox.rowRetention. Absent if rows are deleted on publishing.',
    from: [...markFrom, 'outbox.rowRetention'],
    value: (profile) =>
      markedBy(profile) === 'delete' ? Number.NaN : (quantity(profile, 'outbox.rowRetention') ?? Number.NaN),
  },
  'outbox.relayPolls': {
    label: 'a relay polls the outbox',
    unit: '1',
    note: '0 if a connector reads the WAL, otherwise 1.',
    from: markFrom,
    value: (profile) => Number(markedBy(profile) !== undefined),
  },
  'outbox.deletesAtOnce': {
    label: 'rows are deleted on publishing',
    unit: '1',
    note: '1 if outbox.mark is delete, otherwise 0.',
    from: markFrom,
    value: (profile) => Number(markedBy(profile) === 'delete'),
  },
  'outbox.leasesRows': {
    label: 'rows are leased',
    unit: '1',
    note: '1 if a relay commits a lease before it publishes, otherwise 0.',
    from: [...markFrom, 'outbox.claim', 'outbox.claimLease', 'outbox.relays'],
    value: (profile) => Number(leasesRows(profile)),
  },
  'outbox.unclaimed': {
    label: 'relays do not claim rows',
    unit: '1',
    note: '1 if outbox.claim is none, otherwise 0.',
    from: ['outbox.claim'],
    value: (profile) => (readOptionalChoice(profile, 'outbox.claim') === 'none' ? 1 : 0),
  },
  'outbox.publishesAlone': {
    label: 'further relays add no capacity',
    unit: '1',
    note: '1 if only one relay is active, or if all publish the same events. Otherwise 0.',
    from: ['outbox.claim'],
    value: (profile) =>
      Number(['none', 'single', 'session-lock'].includes(readOptionalChoice(profile, 'outbox.claim') ?? '')),
  },
  'outbox.claimEnds': {
    label: 'claim duration',
    unit: 's',
    note: 'outbox.claimLease. Absent if the claim is not a lease.',
    from: ['outbox.claim', 'outbox.claimLease'],
    value: (profile) =>
      (readOptionalChoice(profile, 'outbox.claim') ?? 'lease') === 'lease'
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
      return part !== undefined && readOptionalChoice(profile, 'outbox.markedAfter') === 'part'
        ? Math.min(batch, part)
        : batch;
    },
  },
  'outbox.slotted': {
    label: 'a replication slot retains WAL',
    unit: '1',
    note: '1 if a connector reads the WAL or the profile has slot settings, otherwise absent.',
    from: ['producer.system', 'outbox.flushInterval', 'outbox.slotCap', 'outbox.databaseWal', 'outbox.snapshot'],
    value: (profile) =>
      isReadFromWal(profile) ||
      (['outbox.slotCap', 'outbox.databaseWal', 'outbox.snapshot'] as const).some((path) => isGiven(profile, path))
        ? 1
        : Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;
