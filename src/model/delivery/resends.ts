import { constants } from '../formula/constants.ts';
import { choice, type DerivedInput, flag, isExplicit, type Profile, quantity } from '../inputs/profile.ts';
import type { NamedSystem } from '../inputs/system.ts';
import { findOldestRecord, oldestRecordPaths } from './oldest-messages.ts';
import { outboxPaths, usesOutbox } from './relay.ts';

/**
 * The named producer client or broker that has no idempotent producer, if any. A consumer library is skipped, because
 * it takes no part in publishing.
 */
export function findSystemWithoutIdempotence({ systems = {} }: Profile): NamedSystem | undefined {
  const publishing = [systems.producer, systems.source].filter((system) => system?.hops.hop1 !== 'not-applicable');
  return publishing.find(
    (system) => system?.designs.some((id) => id === 'idempotent-producer' || id === 'broker-transactions') === false,
  );
}

/** Whether the source is a log that stores a producer retry a second time. */
export const lacksIdempotentProducer = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' && findSystemWithoutIdempotence(profile) !== undefined;

/** If an input rules out upstream resends, a clause that says so, such as "producer.upstreamShare is 0%". */
export function resendsNothing(profile: Profile): string | undefined {
  if (quantity(profile, 'producer.upstreamShare') === 0) return 'producer.upstreamShare is 0%';
  return quantity(profile, 'producer.upstreamHorizon') === 0 ? 'producer.upstreamHorizon is none' : undefined;
}

/** Whether the profile or the source's record says that a resend keeps its event time. It is never assumed. */
export const hasStableEventTime = (profile: Profile): boolean => flag(profile, 'producer.stableEventTime') === true;

/** Whether any message can be published twice, so that the dedup table must check every message. */
const checksAll = (profile: Profile): boolean => lacksIdempotentProducer(profile) || usesOutbox(profile);

/** Whether the dedup table's window covers resends whose delay the profile does not state. */
export const assumesResendDelay = (profile: Profile): boolean =>
  quantity(profile, 'producer.upstreamHorizon') === undefined &&
  resendsNothing(profile) === undefined &&
  !(checksAll(profile) && quantity(profile, 'producer.upstreamRetryRate') === 0);

/** How far back a replay of the named source can go. Infinity if the source or its retention is unknown. */
const findLongestReplay = (profile: Profile): number =>
  profile.systems?.source === undefined
    ? Infinity
    : Math.max(
        findOldestRecord(profile) ?? quantity(profile, 'source.retention') ?? Infinity,
        quantity(profile, 'horizons.replay') ?? 0,
      );

/**
 * The stated inbox window, if it takes the place of the assumed resend delay. It does if it is shorter, or too long to
 * be meant for replays. Beside a stated design, it only sizes the inbox that is compared, so it shortens nothing.
 */
export function findResendWindow(profile: Profile): number | undefined {
  const window = isExplicit(profile, 'inbox.window') ? quantity(profile, 'inbox.window') : undefined;
  if (window === undefined || !assumesResendDelay(profile)) return undefined;
  const isCap = window < constants.assumedResendDelay.value && !profile.inputs.has('design');
  return isCap || window > findLongestReplay(profile) ? window : undefined;
}

/** The stated delay of upstream resends. 0 if there are none, or if their delay is only assumed. */
const findUpstreamDelay = (profile: Profile): number =>
  resendsNothing(profile) === undefined ? (quantity(profile, 'producer.upstreamHorizon') ?? 0) : 0;

const retryPaths = ['source.kind', 'source.system', 'producer.system'] as const;
const checksAllPaths = [...new Set([...retryPaths, ...outboxPaths])];
/** The inputs that say whether messages are resent, and how late. */
export const resendPaths = [
  'producer.upstreamHorizon',
  'producer.upstreamShare',
  'producer.upstreamRetryRate',
  ...checksAllPaths,
] as const;

/** Which causes of duplicates reach the dedup table. */
export const dedupTableInputs = {
  'narrowCheck.checksRetries': {
    label: 'producer retries reach the consumer',
    unit: '1',
    note: '1 on a log that has no idempotent producer, otherwise 0.',
    from: retryPaths,
    value: (profile) => Number(lacksIdempotentProducer(profile)),
  },
  'narrowCheck.statedWindow': {
    label: 'resend window as stated',
    unit: 's',
    note: 'inbox.shortWindow.length, unless it only repeats the window of a separate store. That window does not merge the two tables.',
    from: ['inbox.shortWindow.length'],
    value: (profile) =>
      profile.inputs.get('inbox.shortWindow.length')?.followsWindow
        ? Number.NaN
        : (quantity(profile, 'inbox.shortWindow.length') ?? Number.NaN),
  },
  'narrowCheck.checksAll': {
    label: 'any message can be published again',
    unit: '1',
    note: '1 with an outbox, or on a log that has no idempotent producer. Otherwise absent.',
    from: checksAllPaths,
    value: (profile) => (checksAll(profile) ? 1 : Number.NaN),
  },
  'narrowCheck.assumedDelay': {
    label: 'assumed resend delay',
    unit: 's',
    note: '1 d. Absent if the resend delay is known.',
    from: resendPaths,
    value: (profile) => (assumesResendDelay(profile) ? constants.assumedResendDelay.value : Number.NaN),
  },
  'narrowCheck.inboxWindow': {
    label: 'stated window in place of the assumed resend delay',
    unit: 's',
    note: 'inbox.window, if it is shorter than the assumed delay or outlasts every replay of the named source. Otherwise absent.',
    from: [...new Set([...resendPaths, ...oldestRecordPaths, 'design', 'inbox.window', 'horizons.replay'] as const)],
    value: (profile) => findResendWindow(profile) ?? Number.NaN,
  },
  'narrowCheck.upstreamDelay': {
    label: 'longest upstream resend delay',
    unit: 's',
    note: 'producer.upstreamHorizon. It is 0 if the delay is only assumed, or if only a client or relay publishes messages again.',
    from: resendPaths,
    value: findUpstreamDelay,
  },
} as const satisfies Record<string, DerivedInput>;
