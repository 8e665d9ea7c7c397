import { printEstimate } from '../../units/index.ts';
import { joinWords, sentenceCase } from '../inputs/template.ts';
import { constants } from '../formula/constants.ts';
import type { InputPath, QuantityPath } from '../inputs/index.ts';
import { trackResult } from '../inputs/memoize.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import { redeliversWithoutEnd } from './redelivery.ts';
import { isRelayOutageUnknown } from './relay.ts';
import { resendsNothing } from './resends.ts';
import { removesRetries } from './retries.ts';

/**
 * The causes of duplicates that a design can treat differently. `words` and `brief` are the long and the short name in
 * reports, and `count` is the id of the metric with the duplicates per day.
 */
export const duplicateCauses = {
  redelivery: { words: 'redeliveries', brief: 'redeliveries', count: 'duplicates.hop2' },
  producerRetry: { words: 'producer retries', brief: 'retries', count: 'duplicates.producerRetry' },
  upstreamResend: { words: 'upstream resends', brief: 'resends', count: 'duplicates.upstreamResend' },
  outboxRelay: { words: 'outbox relay resends', brief: 'resends', count: 'duplicates.outboxRelay' },
} as const;

export type DuplicateCause = keyof typeof duplicateCauses;

/**
 * Each delay has a metric `horizon.<id>` for its maximum, and `escape.<id>` if its missed duplicates can be counted.
 */
export type DelayId =
  'producerRetry' | 'upstream' | 'outbox' | 'redelivery' | 'outage' | 'delayedResend' | 'replay' | 'deadLetter';

/** One way in which a duplicate arrives late. */
export interface Delay {
  readonly id: DelayId;
  /** The id of the metric with the length of the delay. The metric has no value if no duplicate arrives this way. */
  readonly metric: string;
  readonly cause: DuplicateCause;
  /** One such duplicate, as the subject of a sentence. */
  readonly label: string;
  /** The label says when the duplicate comes, so "after" and a duration cannot follow it. */
  readonly labelSaysWhen?: true;
  /** What starts it: the clients and the broker in normal operation, an outage, or an operator. */
  readonly trigger: 'system' | 'outage' | 'operator';
}

/** A delay that a profile can state, as opposed to a sum of others. */
export interface InputDelay extends Delay {
  readonly input: QuantityPath;
  /** Inputs that state the delay in another way than `input` does, such as a retry schedule. */
  readonly alternatives?: readonly InputPath[];
  /** The source's timeouts and limits from which the delay is calculated, unless `input` takes precedence. */
  readonly settings?: readonly InputPath[];
  /** Further inputs that can lengthen it, but never replace `input`. */
  readonly terms?: readonly InputPath[];
  /**
   * Whether the delay can occur but its length is unknown. Called only if `input` is not set. `hasLength` says whether
   * a length could be calculated from other inputs, and the default is `!hasLength`.
   */
  readonly isUnknown?: (profile: Profile, hasLength: boolean) => boolean;
  /**
   * A typical length in seconds. Used only to sort the summary's "Safe if" conditions by how likely they are to fail.
   */
  readonly usual: number;
  /** The tie-breaker for the order of the summary's "Safe if" and "Assumed" entries. Lower values come first. */
  readonly rank: number;
  readonly words: {
    readonly plural: string;
    /** A shorter plural, for a sentence that already names the actor: "retries" for "producer retries". */
    readonly brief?: string;
    /** Sentence openings that a duration completes: `limit` for the summary's "Safe if", `assumption` for "Assumed". */
    readonly limit: string;
    readonly assumption: string;
  };
}

const mayRetry = trackResult((profile) => quantity(profile, 'producer.retryRate') !== 0);

const [hour, day] = [constants.oneHour.value, constants.oneDay.value];

/** In the order of a message's path. Every other list of delays is derived from this one. */
export const delays: { readonly [Id in DelayId]: (Delay | InputDelay) & { readonly id: Id } } = {
  producerRetry: {
    id: 'producerRetry',
    metric: 'horizon.producerRetry',
    cause: 'producerRetry',
    label: 'a producer retry',
    trigger: 'system',
    input: 'horizons.producerRetry',
    alternatives: ['horizons.retryDelays', 'horizons.retryBase'],
    terms: ['horizons.retryFactor', 'horizons.retryCap', 'horizons.retryAttempts', 'horizons.maximumAge'],
    isUnknown: (profile, hasLength) => !hasLength && !removesRetries(profile) && mayRetry(profile),
    usual: 120,
    rank: 2,
    words: {
      plural: 'producer retries',
      brief: 'retries',
      limit: 'The producer stops retrying within',
      assumption: 'The producer retries for up to',
    },
  },
  upstream: {
    id: 'upstream',
    metric: 'horizon.upstream',
    cause: 'upstreamResend',
    label: 'an upstream resend',
    trigger: 'system',
    input: 'producer.upstreamHorizon',
    isUnknown: (profile) =>
      resendsNothing(profile) === undefined && quantity(profile, 'producer.upstreamRetryRate') !== 0,
    usual: hour,
    rank: 1,
    words: {
      plural: 'upstream resends',
      brief: 'resends',
      limit: 'Callers stop resending within',
      assumption: 'Callers resend for up to',
    },
  },
  outbox: {
    id: 'outbox',
    metric: 'horizon.outbox',
    cause: 'outboxRelay',
    label: 'a restart of the outbox relay',
    trigger: 'system',
    input: 'outbox.outage',
    terms: ['outbox.claimLease', 'outbox.restartTime', 'outbox.flushInterval'],
    isUnknown: isRelayOutageUnknown,
    usual: hour,
    rank: 3,
    words: {
      plural: 'relay outages',
      limit: 'No relay outage lasts longer than',
      assumption: 'The relay is down for up to',
    },
  },
  redelivery: {
    id: 'redelivery',
    metric: 'horizon.redelivery',
    cause: 'redelivery',
    label: 'a redelivery',
    trigger: 'system',
    input: 'horizons.redelivery',
    alternatives: ['source.retryDelays', 'source.backoff'],
    settings: [
      'source.lease',
      'consumer.pollInterval',
      'source.backoffLeast',
      'source.backoffMost',
      'source.deliveries',
      'source.leaseMaximum',
      'source.leaseCheck',
      'consumer.leaseRenewal',
      'consumer.renewEvery',
    ],
    terms: ['source.retention', 'consumer.functionTimeout', 'consumer.timeLimit', 'consumer.slowTime'],
    isUnknown: (profile, hasLength) => !hasLength || redeliversWithoutEnd(profile),
    usual: hour,
    rank: 7,
    words: { plural: 'redeliveries', limit: 'Redeliveries end within', assumption: 'Redeliveries end after' },
  },
  outage: {
    id: 'outage',
    metric: 'outage.redeliveryDelay',
    cause: 'redelivery',
    label: 'a redelivery after an outage',
    labelSaysWhen: true,
    trigger: 'outage',
    input: 'horizons.outage',
    usual: 8 * hour,
    rank: 6,
    words: { plural: 'outages', limit: 'No outage lasts longer than', assumption: 'Consumers are down for up to' },
  },
  delayedResend: {
    id: 'delayedResend',
    metric: 'horizon.delayedResend',
    cause: 'upstreamResend',
    label: 'a resend delayed by an outage',
    trigger: 'outage',
  },
  replay: {
    id: 'replay',
    metric: 'horizon.replay',
    cause: 'redelivery',
    label: 'a manual replay',
    trigger: 'operator',
    input: 'horizons.replay',
    settings: ['source.retention'],
    usual: day,
    rank: 5,
    words: { plural: 'replays', limit: 'Nobody replays a message older than', assumption: 'A replay goes back' },
  },
  deadLetter: {
    id: 'deadLetter',
    metric: 'horizon.deadLetter',
    cause: 'redelivery',
    label: 'a dead-letter redrive',
    trigger: 'operator',
    input: 'horizons.deadLetter',
    alternatives: ['source.deadLetterRetention'],
    settings: ['source.retention'],
    terms: ['source.deadLetterAge'],
    usual: 3 * day,
    rank: 4,
    words: {
      plural: 'dead-letter redrives',
      brief: 'redrives',
      limit: 'Nobody redrives a dead letter older than',
      assumption: 'Dead letters are redriven within',
    },
  },
};

export const allDelays: readonly (Delay | InputDelay)[] = Object.values(delays);

/** In the order of their rank. */
export const inputDelays: readonly InputDelay[] = allDelays
  .filter((delay) => 'input' in delay)
  .toSorted((one, other) => one.rank - other.rank);

/**
 * The delays that the window of a dedup table must cover if stored offsets already remove redeliveries: those of
 * producer-side duplicates, and a consumer outage, which holds such a duplicate up.
 */
export const resendDelays: readonly InputDelay[] = inputDelays.filter(
  ({ cause, trigger }) => cause !== 'redelivery' || trigger === 'outage',
);

/** The delays of the duplicates that a cause's daily count includes. Replays and redrives are not counted. */
export const listCountedDelays = (cause: DuplicateCause): readonly Delay[] =>
  allDelays.filter((delay) => 'input' in delay && delay.cause === cause && delay.trigger !== 'operator');

/** Looks a delay up by a plain string, which is how results and saved plans store its id. */
export const findDelay = (id: string): InputDelay | undefined => inputDelays.find((delay) => delay.id === id);

/** Every input that gives a delay its length, the most direct first. */
export const listDelayInputs = ({
  input,
  alternatives = [],
  settings = [],
  terms = [],
}: InputDelay): readonly InputPath[] => [input, ...alternatives, ...settings, ...terms];

export const nameBriefly = ({ words }: InputDelay): string => words.brief ?? words.plural;

/** The "Safe if" sentence that limits the sum of several delays. */
export const describeJointLimit = (joint: readonly InputDelay[], seconds: number): string =>
  `${sentenceCase(joinWords(joint.map(nameBriefly)))}${joint.length > 1 ? ' together' : ''} delay a duplicate by at most ${printEstimate(seconds, 's')}`;
