import type { Lookup } from '../inputs/ids.ts';
import { capabilitiesOf } from '../stores/capabilities.ts';
import { outboxPaths, usesOutbox } from './relay.ts';
import { choice, type DerivedInput, type Profile, quantity } from '../inputs/profile.ts';
import { rowsLeaveBy } from '../stores/index.ts';
import { requestsShortWindowPartitions } from '../stores/table-layout.ts';
import type { NamedSystem } from '../inputs/system.ts';

/** How keys leave the short-window dedup table. A plain table is the default: only there is the business key alone unique. */
export function shortWindowCleanup(profile: Profile): 'delete' | 'drop-partitions' | 'ttl' {
  if (capabilitiesOf(profile).ttl !== undefined && rowsLeaveBy(profile) === 'ttl') return 'ttl';
  return requestsShortWindowPartitions(profile) ? 'drop-partitions' : 'delete';
}

/** The inputs that `shortWindowCleanup` reads. */
export const shortWindowPaths = [
  'inbox.shortWindow.retention',
  'inbox.retention.kind',
  'inbox.retention.partitionBy',
  'producer.stableEventTime',
  'inbox.store',
] as const;

/**
 * The system whose publishing end does not number what producers send: the producer, or the source where that is the
 * broker itself and not only a client that reads.
 */
export function findSystemWithoutIdempotence({ systems = {} }: Profile): NamedSystem | undefined {
  const publishing = [systems.producer, systems.source].filter((system) => system?.hops.hop1 !== 'not-applicable');
  return publishing.find(
    (system) => system?.designs.some((id) => id === 'idempotent-producer' || id === 'broker-transactions') === false,
  );
}

/** Whether the source is a log that stores a message twice when its client did not hear that it was stored. */
export const lacksIdempotentProducer = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' && findSystemWithoutIdempotence(profile) !== undefined;

/** Why upstream needs no key check, where the profile states that it sends nothing again. */
export function resendsNothing(profile: Profile): string | undefined {
  if (quantity(profile, 'producer.upstreamShare') === 0) return 'producer.upstreamShare is 0%';
  return quantity(profile, 'producer.upstreamHorizon') === 0 ? 'producer.upstreamHorizon is none' : undefined;
}

/** Whether a key check is sized by how long clients retry, and nothing says that. */
export const lacksRetries = (profile: Profile, read: Lookup<number>): boolean =>
  lacksIdempotentProducer(profile) && Number.isNaN(read('horizon.producerRetry'));

/** The figure that is missing if the short-window dedup table is written to, but its size is unknown. */
export const lackedByCheck = (read: Lookup<number>): string | undefined =>
  read('narrowCheck.insertsPerSecond') > 0 && Number.isNaN(read('narrowCheck.rows')) ? 'narrowCheck.rows' : undefined;

const checksAll = (profile: Profile): boolean => lacksIdempotentProducer(profile) || usesOutbox(profile);

/** The longest upstream resend delay. NaN if it is unknown, or if no cause of any kind needs the table. */
export function findUpstreamDelay(profile: Profile): number {
  const delay = quantity(profile, 'producer.upstreamHorizon');
  if (!checksAll(profile)) return delay === undefined || delay === 0 ? Number.NaN : delay;
  if (resendsNothing(profile) !== undefined) return 0;
  return delay ?? (quantity(profile, 'producer.upstreamRetryRate') === 0 ? 0 : Number.NaN);
}

const retryPaths = ['source.kind', 'source.system', 'producer.system'] as const;
const checksAllPaths = [...new Set([...retryPaths, ...outboxPaths])];

/** Which causes of duplicates reach the short-window dedup table. */
export const shortWindowInputs = {
  'narrowCheck.checksRetries': {
    label: 'producer retries reach the consumer',
    unit: '1',
    note: '1 on a log that has no idempotent producer, otherwise 0.',
    from: retryPaths,
    value: (profile) => Number(lacksIdempotentProducer(profile)),
  },
  'narrowCheck.checksAll': {
    label: 'any message can be published again',
    unit: '1',
    note: '1 with an outbox, or on a log that has no idempotent producer. Otherwise absent.',
    from: checksAllPaths,
    value: (profile) => (checksAll(profile) ? 1 : Number.NaN),
  },
  'narrowCheck.upstreamDelay': {
    label: 'longest upstream resend delay',
    unit: 's',
    note: 'producer.upstreamHorizon, or 0 if only a client or relay publishes messages again.',
    from: ['producer.upstreamHorizon', 'producer.upstreamShare', 'producer.upstreamRetryRate', ...checksAllPaths],
    value: findUpstreamDelay,
  },
} as const satisfies Record<string, DerivedInput>;
