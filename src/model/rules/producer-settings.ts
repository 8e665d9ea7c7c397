import { reliesOn } from '../designs/choices.ts';
import { explainMissingIdempotence } from '../designs/condition.ts';
import {
  readOptionalChoice,
  flag,
  isFromSystem,
  isOmitted,
  nameOf,
  type Profile,
  quantity,
  subjectOf,
} from '../inputs/profile.ts';
import { isConfigured } from './client-settings.ts';
import { ifResendsRemoved, ifRetriesRemoved, ifTolerated } from './harmless.ts';
import type { SettingsRule } from './rule.ts';

/** The maximum backoff between two attempts of a producer client, in seconds. */
const maxBackoffSeconds = 1;

/**
 * The producer's delivery timeout, in seconds. Undefined if `horizons.producerRetry` was measured in an event log,
 * because an observed delay is not a setting.
 */
function readDeliveryTimeout(profile: Profile): number | undefined {
  const origin = profile.inputs.get('horizons.producerRetry')?.origin;
  const isObserved = origin?.kind === 'file' && origin.counted !== undefined;
  return isObserved ? undefined : quantity(profile, 'horizons.producerRetry');
}

/** Whether idempotence is off as a side effect of acks, rather than through enable.idempotence. */
function isDisabledByAcks(profile: Profile): boolean {
  const isExplicit = flag(profile, 'practices.idempotenceDisabled') === true;
  return hasWeakAcks(profile) && flag(profile, 'producer.idempotent') === false && !isExplicit;
}

const hasWeakAcks = (profile: Profile): boolean =>
  ['leader', 'none'].includes(readOptionalChoice(profile, 'practices.acks') ?? '');

/**
 * The name of the idempotence setting in the producer's client. If no producer is named, the source's client is
 * assumed.
 */
function nameIdempotence({ systems }: Profile): string {
  return (systems?.producer ?? systems?.source)?.settings?.['producer.idempotent']?.name ?? 'enable.idempotence';
}

export const producerSettingsRules: readonly SettingsRule[] = [
  {
    id: 'producer.idempotence-lost-silently',
    level: 'failure',
    when: 'The producer does not use acks=all, which implicitly disables idempotence.',
    why: 'Unless enable.idempotence is set explicitly, the client silently disables it. Retries can be stored twice, and acknowledged records can be lost.',
    risk: 'broker-failure',
    check: ({ profile }) => {
      const acks = readOptionalChoice(profile, 'practices.acks');
      return isDisabledByAcks(profile) && isConfigured(profile.inputs.get('practices.acks'))
        ? {
            message: `${subjectOf(profile, 'practices.acks')} waits for ${acks === 'leader' ? "only the leader's" : 'no'} acknowledgement, which silently disables idempotence. Retries can be stored twice, and records can be lost.`,
            inputs: ['practices.acks', 'producer.idempotent'],
            fix: { 'practices.acks': 'all', 'producer.idempotent': true },
            advice:
              'Set acks=all and enable.idempotence=true. The client then rejects conflicting settings at startup.',
          }
        : undefined;
    },
  },
  {
    id: 'producer.idempotence-off',
    level: 'failure',
    when: "Producer idempotence is disabled, explicitly or by the client's default. It is a warning if the settings of that client were not read.",
    why: 'A retry after a lost acknowledgement is stored twice. With several requests in flight, retries can also reorder records.',
    risk: 'stored-twice',
    harmless: ifRetriesRemoved,
    check: ({ profile }) => {
      const idempotent = profile.inputs.get('producer.idempotent');
      const isClientDefault = isFromSystem(profile, 'producer.idempotent');
      if (
        idempotent?.value !== false ||
        !(isConfigured(idempotent) || isOmitted(idempotent) || isClientDefault) ||
        isDisabledByAcks(profile)
      )
        return undefined;
      // Do not advise idempotence on a system that does not support it.
      if (explainMissingIdempotence({ profile }) !== undefined) return undefined;
      return {
        ...(isClientDefault && { level: 'warning' }),
        message: `${idempotent.origin.kind === 'setting' ? subjectOf(profile, 'producer.idempotent') : 'Producer idempotence'} is ${isClientDefault ? 'not set and defaults to off in this client' : 'off'}, so any send that times out may be stored twice.`,
        inputs: ['producer.idempotent'],
        fix: { 'producer.idempotent': true },
        advice: `Set ${nameIdempotence(profile)}=true, with at most five requests in flight.`,
      };
    },
  },
  {
    id: 'producer.weak-acks',
    level: 'warning',
    when: 'The producer sets acks to 0 or 1, and disables idempotence explicitly.',
    why: 'A record is lost if the leader fails before it is replicated.',
    risk: 'broker-failure',
    applies: ({ profile }) => hasWeakAcks(profile) && flag(profile, 'practices.idempotenceDisabled') === true,
    message: '{subject practices.acks} does not wait for replicas, so records can be lost when the leader fails.',
    inputs: ['practices.acks'],
    fix: { 'practices.acks': 'all' },
    advice: 'Set acks=all, which idempotence also requires.',
  },
  {
    id: 'producer.in-flight-without-asking',
    level: 'failure',
    when: 'More than five requests can be in flight, and enable.idempotence is not set.',
    why: 'Clients before 4.0 silently disable idempotence. Later clients fail to start.',
    applies: ({ profile }) => {
      const idempotent = profile.inputs.get('producer.idempotent');
      // Skip clients whose idempotence is off by default, because this limit cannot disable it there.
      const isImplicitlyIdempotent =
        !isConfigured(idempotent) &&
        !((idempotent?.origin.kind === 'system' || isOmitted(idempotent)) && idempotent?.value === false);
      return (
        isConfigured(profile.inputs.get('practices.inFlight')) &&
        (quantity(profile, 'practices.inFlight') ?? 0) > 5 &&
        isImplicitlyIdempotent
      );
    },
    message:
      '{subject practices.inFlight} is {practices.inFlight}, but idempotence allows at most 5. The client silently disables idempotence or fails to start.',
    inputs: ['practices.inFlight'],
    fix: { 'practices.inFlight': 5, 'producer.idempotent': true },
    advice: 'Allow at most 5 requests in flight, and set enable.idempotence=true.',
  },
  {
    id: 'producer.no-client-retries',
    level: 'failure',
    when: 'Producer retries are disabled, and enable.idempotence is not set.',
    why: 'Idempotence requires retries, so it is disabled. An application-level resend creates a new record.',
    risk: 'stored-twice',
    harmless: ifRetriesRemoved,
    applies: ({ profile }) =>
      quantity(profile, 'producer.clientRetries') === 0 && flag(profile, 'producer.idempotent') === false,
    message:
      '{subject producer.clientRetries} is 0, which disables idempotence. Application-level resends can be stored twice.',
    inputs: ['producer.clientRetries', 'producer.idempotent'],
    advice: 'Leave retries at its default, and limit the retry time with delivery.timeout.ms.',
  },
  {
    id: 'producer.delivery-below-request',
    level: 'failure',
    when: 'The delivery timeout is shorter than the linger time plus the request timeout.',
    why: 'The client fails to start, or gives up before its first request completes. Application-level resends can then be stored twice.',
    check: ({ profile }) => {
      const delivery = readDeliveryTimeout(profile);
      const linger = quantity(profile, 'producer.linger');
      const request = quantity(profile, 'producer.requestTimeout');
      const hasBothTimeouts = [delivery, request].every((time) => time !== undefined);
      if (!hasBothTimeouts || (delivery ?? 0) >= (linger ?? 0) + (request ?? 0)) return undefined;
      const requestTimeoutText = `{producer.requestTimeout} (${nameOf(profile, 'producer.requestTimeout')})`;
      return {
        message: `${subjectOf(profile, 'horizons.producerRetry')} is {horizons.producerRetry}, less than ${linger === undefined ? `the request timeout of ${requestTimeoutText}` : `{producer.linger} (${nameOf(profile, 'producer.linger')}) plus ${requestTimeoutText}`}.`,
        inputs: [
          'horizons.producerRetry',
          ...(linger === undefined ? [] : (['producer.linger'] as const)),
          'producer.requestTimeout',
        ],
        advice: 'Set delivery.timeout.ms to at least linger.ms + request.timeout.ms.',
      };
    },
  },
  {
    id: 'producer.retries-end-first',
    level: 'warning',
    when: 'The producer can run out of retries before its delivery timeout.',
    why: 'Immediate errors, such as those during a leader election, exhaust the retries in seconds. An application-level resend then creates a new record.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    applies: ({ profile }) => {
      const retries = quantity(profile, 'producer.clientRetries');
      const delivery = readDeliveryTimeout(profile);
      const request = quantity(profile, 'producer.requestTimeout') ?? 0;
      // A delivery timeout that is too short for one request is reported by `producer.delivery-below-request` instead.
      const allowsOneRequest =
        delivery !== undefined && delivery >= request + (quantity(profile, 'producer.linger') ?? 0);
      // `producer.no-client-retries` reports this case.
      if (retries === 0 && flag(profile, 'producer.idempotent') === false) return false;
      return retries !== undefined && allowsOneRequest && retries * maxBackoffSeconds < delivery;
    },
    message:
      '{subject producer.clientRetries} is {producer.clientRetries}, so immediate errors exhaust the retries well before the timeout of {horizons.producerRetry} ({name horizons.producerRetry}). Application-level resends can then be stored twice.',
    inputs: ['producer.clientRetries', 'horizons.producerRetry'],
    advice: 'Leave retries at its default, and limit the retry time with delivery.timeout.ms.',
  },
  {
    id: 'transaction.two-phase-commit',
    level: 'warning',
    when: 'Two-phase commit with an external coordinator is enabled.',
    why: 'These transactions never time out, so an abandoned one blocks read_committed consumers indefinitely.',
    applies: ({ profile }) => flag(profile, 'practices.twoPhaseCommit') === true,
    message:
      '{subject practices.twoPhaseCommit} is on, so an abandoned transaction never times out and blocks read_committed consumers.',
    inputs: ['practices.twoPhaseCommit'],
    advice:
      'Use two-phase commit only with a coordinator that completes every transaction. Otherwise, set a transaction timeout.',
  },
  {
    id: 'streams.removed-guarantee',
    level: 'failure',
    needsConsumer: true,
    when: 'The processing guarantee has a value that newer versions no longer support.',
    why: 'After an upgrade, the application fails to start or falls back to at-least-once.',
    applies: ({ profile }) => readOptionalChoice(profile, 'practices.streamsGuarantee') === 'removed',
    message: '{subject practices.streamsGuarantee} has a value that was removed in newer versions.',
    inputs: ['practices.streamsGuarantee'],
    advice: 'Use exactly_once_v2, which requires brokers of version 2.5 or later.',
  },
  {
    id: 'streams.guarantee-below-reliance',
    level: 'failure',
    needsConsumer: true,
    when: 'The design relies on broker transactions, but the stream processor runs at-least-once. It is a warning if that is only its default.',
    why: 'Output and offsets are not committed atomically, so crashes and rebalances duplicate output.',
    risk: 'repeated-output',
    harmless: ifTolerated,
    check: ({ profile, choice }) => {
      const input = 'practices.streamsGuarantee';
      if (readOptionalChoice(profile, input) !== 'at-least-once') return undefined;
      if ((choice?.().selected.id ?? reliesOn(profile)) !== 'broker-transactions') return undefined;
      const isDefault = isFromSystem(profile, input);
      return {
        ...(isDefault && { level: 'warning' }),
        message: isDefault
          ? 'By default, the stream processor runs at-least-once, so a crash repeats all output since the last commit.'
          : `${subjectOf(profile, input)} is at-least-once, which does not use the broker transactions that the design relies on.`,
        inputs: [input],
        fix: { [input]: 'exactly-once' },
        advice:
          'Enable exactly-once processing (processing.guarantee=exactly_once_v2 in Kafka Streams), and set downstream consumers to read_committed.',
      };
    },
  },
  {
    id: 'streams.commit-beyond-transaction',
    level: 'failure',
    needsConsumer: true,
    when: "A stream processor's commit interval exceeds its transaction timeout.",
    why: 'The application fails to start, or its transactions abort and records are reprocessed.',
    applies: ({ profile }) => {
      const commit = quantity(profile, 'consumer.commitInterval');
      const timeout = quantity(profile, 'producer.transactionTimeout');
      return (
        readOptionalChoice(profile, 'practices.streamsGuarantee') === 'exactly-once' &&
        commit !== undefined &&
        timeout !== undefined &&
        commit > timeout
      );
    },
    message:
      '{subject consumer.commitInterval} is {consumer.commitInterval}, longer than the transaction timeout of {producer.transactionTimeout}.',
    inputs: ['consumer.commitInterval', 'producer.transactionTimeout'],
    advice: "Commit more often, or raise the producer's transaction timeout.",
  },
];
