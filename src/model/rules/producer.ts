import { mostInFlight } from '../delivery/retries.ts';
import { reliesOn } from '../designs/choices.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { readOptionalChoice, flag, quantity } from '../inputs/profile.ts';
import { type Rule } from './rule.ts';

export const producerRules: readonly Rule[] = [
  {
    id: 'producer.idempotence-is-not-exactly-once',
    level: 'failure',
    when: 'The design relies only on the idempotent producer.',
    why: 'Idempotence removes retries within one producer session. It does not cover producer restarts or consumer redeliveries.',
    check: ({ profile, value }) => {
      if (toleratesDuplicates(profile) || reliesOn(profile) !== 'idempotent-producer') return undefined;
      const resendClause =
        (value('duplicates.upstreamResend') ?? 0) > 0 ? ', upstream resends ({duplicates.upstreamResend})' : '';
      return {
        message: `The idempotent producer does not provide exactly-once processing. It misses consumer-side duplicates ({duplicates.hop2})${resendClause} and resends after a producer restart.`,
        figures: ['duplicates.hop2', ...(resendClause === '' ? [] : (['duplicates.upstreamResend'] as const))],
        advice: 'Keep idempotence enabled, and also deduplicate in the target database.',
      };
    },
  },
  {
    id: 'broker.dedup-is-not-exactly-once',
    level: 'failure',
    when: 'The design relies only on broker deduplication.',
    why: 'The broker deduplicates publishes only. It still redelivers a message if the consumer crashes before acknowledging it.',
    check: (context) =>
      !toleratesDuplicates(context.profile) && reliesOn(context.profile) === 'broker-dedup'
        ? {
            message: `Broker deduplication does not provide exactly-once processing. It misses consumer-side duplicates ({duplicates.hop2})${context.value('broker.window') === undefined ? '' : ' and resends later than {broker.window}'}.`,
            figures: [
              'duplicates.hop2',
              ...(context.value('broker.window') === undefined ? [] : (['broker.window'] as const)),
            ],
            advice: 'Record dedup keys at the consumer, in the same transaction as the business write.',
          }
        : undefined,
  },
  {
    id: 'producer.acks-with-idempotence',
    level: 'warning',
    when: 'Idempotence is enabled, but acks is not all.',
    why: 'The client disables idempotence, sometimes with only a log message, and acknowledged records can be lost.',
    risk: 'broker-failure',
    check: ({ profile }) => {
      const acks = readOptionalChoice(profile, 'practices.acks');
      return flag(profile, 'producer.idempotent') === true && (acks === 'leader' || acks === 'none')
        ? {
            message: `Idempotence requires acks=all, but the producer waits for ${acks === 'leader' ? "only the leader's" : 'no'} acknowledgement. The client fails to start, or retries {producer.retryRate} of sends without idempotence.`,
            figures: ['duplicates.producerRetry'],
            inputs: ['practices.acks'],
            fix: { 'practices.acks': 'all' },
            advice: 'Set acks=all, with min.insync.replicas of at least 2.',
          }
        : undefined;
    },
  },
  {
    id: 'producer.too-many-in-flight',
    level: 'warning',
    when: `The producer is idempotent and has more than ${mostInFlight} requests in flight.`,
    why: 'The broker tracks only the last five batches per producer and partition, so it cannot detect older retries. Older clients disable idempotence.',
    risk: 'stored-twice',
    applies: ({ profile }) =>
      flag(profile, 'producer.idempotent') === true && (quantity(profile, 'practices.inFlight') ?? 0) > mostInFlight,
    message: `The producer allows {practices.inFlight} requests in flight, but the broker tracks only the last ${mostInFlight} batches. The client disables idempotence or fails to start.`,
    figures: ['duplicates.producerRetry'],
    inputs: ['practices.inFlight'],
    fix: { 'practices.inFlight': mostInFlight },
    advice: `Keep at most ${mostInFlight} requests in flight.`,
  },
];
