import type { InputPath } from '../inputs/index.ts';
import { selectionInputs } from '../designs/selection-figures.ts';
import { type DerivedInput, type Profile, quantity, applies, choice, chosen, flag } from '../inputs/profile.ts';
import { retentionLimitInputs } from '../tables/retention-inputs.ts';
import { bufferInputs } from '../delivery/deliveries.ts';
import { commitInputs } from '../delivery/commits.ts';
import { leaseInputs } from '../delivery/leases.ts';
import { redeliveryInputs } from '../delivery/redelivery.ts';
import { markedBy, markFrom, outboxAsInbox, outboxInputs } from '../delivery/relay.ts';
import { shortWindowCleanup, shortWindowInputs, shortWindowPaths } from '../delivery/resends.ts';
import { overheadInputs } from '../tables/overhead.ts';
import { capabilitiesOf } from '../stores/capabilities.ts';
import { rowsLeaveBy, storeInputs } from '../stores/index.ts';
import { partitionLength, partitionPaths } from '../stores/table-layout.ts';

/**
 * How often a message is sent again on average, when each attempt needs another one with the same probability:
 * p + p² + … up to the last attempt, p ÷ (1 − p) without one.
 * @param attempts in all, the first one included; 0 for no limit
 */
function meanRepeats(probability: number, attempts: number): number {
  if (attempts === 0) return probability / (1 - probability);
  if (probability === 1) return attempts - 1;
  return (probability * (1 - probability ** (attempts - 1))) / (1 - probability);
}

/** A rate that nobody bounds is the share of messages that are sent once more, as people count it. */
const repeatsOf = (rate: number | undefined, attempts: number | undefined): number => {
  if (rate === undefined) return Number.NaN;
  return attempts === undefined ? rate : meanRepeats(rate, attempts);
};

const attemptsOfProducer = (profile: Profile): number | undefined =>
  quantity(profile, 'producer.attempts') ?? quantity(profile, 'horizons.retryAttempts');

/** How often messages are sent again, where attempts have a limit. */
const resendInputs = {
  'producer.repeats': {
    label: 'retries per message',
    unit: '1',
    note: 'producer.retryRate. With a known number of attempts, retries can fail too: p + p² + … up to the last attempt.',
    from: ['producer.retryRate', 'producer.attempts', 'horizons.retryAttempts'],
    value: (profile) => repeatsOf(quantity(profile, 'producer.retryRate'), attemptsOfProducer(profile)),
  },
  'producer.upstreamRepeats': {
    label: 'upstream resends per message',
    unit: '1',
    note: 'Calculated from producer.upstreamRetryRate and producer.upstreamAttempts, or producer.upstreamCopies minus 1.',
    from: ['producer.upstreamRetryRate', 'producer.upstreamAttempts', 'producer.upstreamCopies'],
    value: (profile) => {
      const copies = quantity(profile, 'producer.upstreamCopies');
      return copies === undefined
        ? repeatsOf(quantity(profile, 'producer.upstreamRetryRate'), quantity(profile, 'producer.upstreamAttempts'))
        : Math.max(0, copies - 1);
    },
  },
} as const satisfies Record<string, DerivedInput>;

const deletedRows = 'inbox.retention.deletedPerRun';

/** Numbers about the rows that the last runs of the cleanup deleted. */
const cleanupInputs = {
  'inbox.retention.deletedTotal': {
    label: 'rows deleted by all runs',
    unit: 'row',
    note: 'The sum of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => {
      const runs = deletedPerRun(profile);
      return runs.length === 0 ? Number.NaN : runs.reduce((all, rows) => all + rows, 0);
    },
  },
  'inbox.retention.deletedBefore': {
    label: 'rows deleted by the previous run',
    unit: 'row',
    note: 'The second-to-last entry of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => deletedPerRun(profile).at(-2) ?? Number.NaN,
  },
  'inbox.retention.deletedLast': {
    label: 'rows deleted by the last run',
    unit: 'row',
    note: 'The last entry of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => deletedPerRun(profile).at(-1) ?? Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;

function deletedPerRun(profile: Profile): readonly number[] {
  const value = applies(profile, deletedRows) ? profile.inputs.get(deletedRows)?.value : undefined;
  return typeof value === 'object' ? value.filter((item) => typeof item === 'number') : [];
}

/** Pauses that change by a factor and are cut at a cap, in seconds. */
export interface Backoff {
  readonly base: number;
  readonly factor: number;
  /** No pause is longer; absent when they are not cut. */
  readonly cap: number | undefined;
  /** Attempts in all, the first one included. */
  readonly attempts: number;
}

/** The sum of all pauses: what a client spends waiting before its last attempt. In closed form, however many there are. */
export function totalBackoff({ base, factor, cap = Infinity, attempts }: Backoff): number {
  const pauses = Math.max(0, Math.floor(attempts) - 1);
  if (factor === 1) return pauses * Math.min(base, cap);
  // Pauses move one way only, so those that the cap cuts are all at the end, or all at the beginning.
  const towardsCap = Math.log(cap / base) / Math.log(factor);
  if (factor > 1) {
    const uncut = between(0, Math.ceil(towardsCap), pauses);
    return geometric(base, factor, uncut) + cut(pauses - uncut, cap);
  }
  const first = base > cap ? between(0, Math.ceil(towardsCap), pauses) : 0;
  return cut(first, cap) + geometric(base * factor ** first, factor, pauses - first);
}

const between = (least: number, value: number, most: number): number => Math.min(Math.max(value, least), most);

const cut = (pauses: number, cap: number): number => (pauses > 0 ? pauses * cap : 0);

const geometric = (first: number, factor: number, terms: number): number =>
  terms === 0 ? 0 : (first * (factor ** terms - 1)) / (factor - 1);

/** The derived inputs by the name that expressions use. */
export const derivedInputs = {
  'horizons.retryTotal': {
    label: 'sum of the retry delays',
    unit: 's',
    note: 'The sum of horizons.retryDelays.',
    from: ['horizons.retryDelays'],
    value: (profile) => sum(profile, 'horizons.retryDelays'),
  },
  'horizons.backoffTotal': {
    label: 'total exponential backoff',
    unit: 's',
    note: 'The sum of all delays, starting at horizons.retryBase, multiplied by horizons.retryFactor and capped at horizons.retryCap.',
    from: ['horizons.retryBase', 'horizons.retryFactor', 'horizons.retryCap', 'horizons.retryAttempts'],
    value: backoffOf,
  },
  'producer.removesRetries': {
    label: 'the broker removes producer retries',
    unit: '1',
    note: '1 for an idempotent producer with acks=all and at most five requests in flight, otherwise 0.',
    from: ['producer.idempotent', 'practices.acks', 'practices.inFlight'],
    value: (profile) => (removesRetries(profile) ? 1 : 0),
  },
  'inbox.deletesRows': {
    label: 'rows are deleted',
    unit: '1',
    note: '1 if the cleanup deletes rows, 0 with partitions or TTL.',
    from: ['inbox.retention.kind', 'inbox.store'],
    value: (profile) => (rowsLeaveBy(profile) === 'delete' ? 1 : 0),
  },
  'outbox.deletesRows': {
    label: 'outbox rows are deleted',
    unit: '1',
    note: '1 if the relay or the cleanup deletes rows, otherwise 0.',
    from: [...markFrom, 'outbox.retention.kind', 'outbox.store'],
    value: (profile) => (markedBy(profile) === 'delete' || rowsLeaveBy(outboxAsInbox(profile)) === 'delete' ? 1 : 0),
  },
  'narrowCheck.deletesRows': {
    label: 'short-window keys are deleted in batches',
    unit: '1',
    note: '1 by default, or 0 if the table is partitioned or the store expires keys.',
    from: shortWindowPaths,
    value: (profile) => Number(shortWindowCleanup(profile) === 'delete'),
  },
  'narrowCheck.ttlLag': {
    label: 'TTL lag of short-window keys',
    unit: 's',
    note: 'The TTL lag if the store expires these keys, otherwise absent.',
    from: [...shortWindowPaths, 'inbox.retention.expiryLag'],
    value: (profile) => (shortWindowCleanup(profile) === 'ttl' ? ttlLag(profile) : Number.NaN),
  },
  'inbox.ttlLag': {
    label: 'TTL lag',
    unit: 's',
    note: 'inbox.retention.expiryLag, or the typical time that the store takes to remove an expired row.',
    from: ['inbox.retention.expiryLag', 'inbox.store'],
    value: ttlLag,
  },
  'inbox.usesClaims': {
    label: 'keys are claimed before the effect',
    unit: '1',
    note: '1 if inbox.claim.expiry is set, otherwise 0.',
    from: ['inbox.claim.expiry'],
    value: (profile) => Number(quantity(profile, 'inbox.claim.expiry') !== undefined),
  },
  'inbox.partitionLength': {
    label: 'partition length',
    unit: 's',
    note: 'inbox.retention.partition if set. Otherwise the longest of 1 d, 1 h, 10 min and 1 min that fits three times in the window.',
    from: partitionPaths,
    value: partitionLength,
  },
  'inbox.droppedPartition': {
    label: 'length of a dropped partition',
    unit: 's',
    note: 'The partition length if inbox.retention.kind is drop-partitions.',
    from: ['inbox.retention.kind', ...partitionPaths],
    value: (profile) => (dropsPartitions(profile) ? partitionLength(profile) : Number.NaN),
  },
  'inbox.arrivalPartition': {
    label: 'length of an arrival-time partition',
    unit: 's',
    note: 'The partition length if the inbox is partitioned by arrival time.',
    from: ['inbox.retention.kind', 'inbox.retention.partitionBy', ...partitionPaths],
    value: (profile) =>
      dropsPartitions(profile) && choice(profile, 'inbox.retention.partitionBy') === 'arrival-time'
        ? partitionLength(profile)
        : Number.NaN,
  },
  'inbox.refusingPartition': {
    label: 'length of an event-time partition',
    unit: 's',
    note: 'The partition length if the inbox is partitioned by event time. Rows for a dropped partition are rejected.',
    from: ['inbox.retention.kind', 'inbox.retention.partitionBy', ...partitionPaths],
    value: (profile) =>
      dropsPartitions(profile) && choice(profile, 'inbox.retention.partitionBy') === 'event-time'
        ? partitionLength(profile)
        : Number.NaN,
  },
  ...cleanupInputs,
  ...bufferInputs,
  ...leaseInputs,
  ...retentionLimitInputs,
  ...outboxInputs,
  ...shortWindowInputs,
  ...resendInputs,
  ...redeliveryInputs,
  ...commitInputs,
  ...overheadInputs,
  ...storeInputs,
  ...selectionInputs,
} as const satisfies Record<string, DerivedInput>;

/** The broker keeps the numbers of the last five batches of a producer. */
export const mostInFlight = 5;

/** Whether an idempotent producer is one in fact: the client switches that off where it cannot hold. */
export const removesRetries = (profile: Profile): boolean =>
  flag(profile, 'producer.idempotent') === true &&
  (chosen(profile, 'practices.acks') ?? 'all') === 'all' &&
  (quantity(profile, 'practices.inFlight') ?? 1) <= mostInFlight;

const dropsPartitions = (profile: Profile): boolean => rowsLeaveBy(profile) === 'drop-partitions';

function ttlLag(profile: Profile): number {
  const typical = capabilitiesOf(profile).ttl?.lag ?? 0;
  return quantity(profile, 'inbox.retention.expiryLag') ?? typical;
}

function backoffOf(profile: Profile): number {
  const base = quantity(profile, 'horizons.retryBase');
  const attempts = quantity(profile, 'horizons.retryAttempts');
  if (base === undefined || attempts === undefined) return Number.NaN;
  const factor = quantity(profile, 'horizons.retryFactor') ?? 1;
  return totalBackoff({ base, factor, attempts, cap: quantity(profile, 'horizons.retryCap') });
}

function sum(profile: Profile, path: InputPath): number {
  const value = profile.inputs.get(path)?.value;
  if (typeof value !== 'object') return Number.NaN;
  let total = 0;
  for (const item of value) {
    if (typeof item !== 'number') return Number.NaN;
    total += item;
  }
  return total;
}
