import { usesOneBroker } from '../delivery/effects.ts';
import { reliesOn } from '../designs/choices.ts';
import { designs } from '../designs/index.ts';
import { choice, readOptionalChoice, flag, isStated, quantity, type Profile } from '../inputs/profile.ts';
import { storeName, storeOf } from '../stores/index.ts';
import { ifTolerated } from './harmless.ts';
import type { RuleResult, Rule, RuleContext } from './rule.ts';

const usesTransactions = (profile: Profile): boolean =>
  usesOneBroker(profile) ||
  reliesOn(profile) === 'broker-transactions' ||
  flag(profile, 'producer.transactional') === true;

/** Reports a stated value that makes the consumer resume from offsets which the output's transaction did not commit. */
function findOffsetsOutside(profile: Profile): RuleResult | undefined {
  if (flag(profile, 'producer.transactional') === false)
    return {
      message: 'The producer uses no transactions, so every redelivery publishes its output again.',
      inputs: ['producer.transactional'],
      fix: { 'producer.transactional': true },
      advice: 'Set a transactional.id. If you meant the producer of the input topic, remove producer.transactional.',
    };
  if (readOptionalChoice(profile, 'practices.progress') === 'auto-commit' && isStated(profile, 'practices.progress'))
    return {
      message: 'Auto-commit commits offsets outside the broker transaction, so a crash loses or repeats output.',
      inputs: ['practices.progress'],
      fix: { 'practices.progress': 'with-effect' },
      advice: 'Set enable.auto.commit=false, and commit offsets with sendOffsetsToTransaction.',
    };
  const advice = 'Keep the id of the input record in the output, and deduplicate by it downstream.';
  if (isStated(profile, 'horizons.replay') && (quantity(profile, 'horizons.replay') ?? 0) > 0)
    return {
      level: 'warning',
      message:
        'A replay of {horizons.replay} resets the committed offsets, so broker transactions publish its output again.',
      inputs: ['horizons.replay'],
      advice,
    };
  if (flag(profile, 'source.failover') !== true) return undefined;
  return {
    level: 'warning',
    message:
      'A broker transaction does not span clusters. After a failover, consumers resume from a translated offset and repeat output.',
    inputs: ['source.failover'],
    advice,
  };
}

/**
 * Reports dedup keys in a store that does not commit with the broker transaction. Only RocksDB does, as the state store
 * of Kafka Streams and Flink. Any other store is a separate server.
 */
function findKeysOutside(context: RuleContext): RuleResult | undefined {
  const { profile } = context;
  if (
    !isStated(profile, 'inbox.store') ||
    storeOf(profile).id === 'rocksdb' ||
    choice(profile, 'effect.kind') !== 'broker-write'
  )
    return undefined;
  if (context.choice().selected !== designs.transactionsWithDedupTable) return undefined;
  return {
    message: `Keys in ${storeName(profile)} do not commit with the broker transaction. If it aborts, the key remains, and the record is skipped without any output.`,
    inputs: ['inbox.store'],
    fix: { 'inbox.store': 'rocksdb' },
    advice: "Keep the keys in the stream processor's own state store.",
  };
}

export const transactionRules: readonly Rule[] = [
  {
    id: 'transaction.offsets-outside',
    level: 'failure',
    needsConsumer: true,
    when: 'The design relies on broker transactions, but the producer uses none or offsets are auto-committed. It is a warning for a stated replay, or a failover to another cluster.',
    why: 'Output is exactly-once only if its transaction also commits the offsets from which the consumer resumes.',
    risk: 'repeated-output',
    harmless: ifTolerated,
    check: (context) => {
      const found = findOffsetsOutside(context.profile);
      return found && context.choice().selected.id === 'broker-transactions' ? found : undefined;
    },
  },
  {
    id: 'transaction.one-a-message',
    level: 'warning',
    when: 'Each message uses a separate broker transaction.',
    why: 'Every transaction writes commit markers and coordinator state, which takes tens of milliseconds regardless of its size.',
    check: ({ profile, value }) => {
      if (readOptionalChoice(profile, 'practices.transactionScope') !== 'message') return undefined;
      const batched = value('position.batchedUpdatesPerSecond') !== undefined;
      return {
        message: `Each message uses a separate transaction, at a peak of {traffic.peakPerSecond}${batched ? '. One transaction per commit interval would need {position.batchedUpdatesPerSecond}' : ''}.`,
        figures: ['traffic.peakPerSecond', ...(batched ? (['position.batchedUpdatesPerSecond'] as const) : [])],
        fix: { 'practices.transactionScope': 'batch' },
        advice: 'Use one transaction per batch. Latency then depends on the batch interval.',
      };
    },
  },
  {
    id: 'transaction.readers-uncommitted',
    level: 'failure',
    when: 'Consumers of transactional output use read_uncommitted.',
    why: 'They read the records of an aborted transaction, and then the same records from its retry.',
    risk: 'aborted-records',
    applies: ({ profile }) =>
      usesTransactions(profile) && readOptionalChoice(profile, 'practices.readers') === 'read-uncommitted',
    message:
      'Consumers use read_uncommitted, so they apply the records of an aborted transaction, and again those of its retry.',
    inputs: ['practices.readers'],
    fix: { 'practices.readers': 'read-committed' },
    advice:
      'Set isolation.level=read_committed on every consumer of the topic. Some clients default to read_uncommitted.',
  },
  {
    id: 'transaction.shared-id',
    level: 'failure',
    when: 'Several instances share one transactional id.',
    why: 'The instances keep fencing each other, so none makes progress.',
    applies: ({ profile }) => readOptionalChoice(profile, 'practices.transactionalId') === 'shared',
    message:
      'Several instances share one transactional id and fence each other, which stalls the output of {traffic.perSecond}.',
    figures: ['traffic.perSecond'],
    inputs: ['practices.transactionalId'],
    fix: { 'practices.transactionalId': 'stable-per-instance' },
    advice: 'Give each instance a stable, unique id, such as its StatefulSet ordinal.',
  },
  {
    id: 'transaction.random-id',
    level: 'warning',
    when: 'The transactional id changes at every start.',
    why: 'The previous instance is not fenced, and its open transaction blocks read_committed consumers until it times out.',
    risk: 'unfenced-producer',
    check: ({ profile }) => {
      if (readOptionalChoice(profile, 'practices.transactionalId') !== 'random-per-start') return undefined;
      const timeout =
        quantity(profile, 'producer.transactionTimeout') === undefined
          ? 'the transaction timeout'
          : '{producer.transactionTimeout}';
      return {
        message: `The transactional id changes at every start, so the previous instance is not fenced. Its open transaction blocks read_committed consumers for up to ${timeout}.`,
        inputs: ['practices.transactionalId'],
        fix: { 'practices.transactionalId': 'stable-per-instance' },
        advice: 'Give each instance an id that is stable across restarts.',
      };
    },
  },
  {
    id: 'transaction.effect-outside',
    level: 'failure',
    when: 'The design relies on broker transactions for a side effect, or for dedup keys, outside the broker.',
    why: 'Aborting a broker transaction does not undo database writes or API calls. It only adds commit latency.',
    risk: 'outside-transaction',
    check: (context) =>
      reliesOn(context.profile) === 'broker-transactions' && choice(context.profile, 'effect.kind') !== 'broker-write'
        ? {
            message:
              'Broker transactions do not cover side effects outside the broker, so {duplicates.hop2} are still applied twice.',
            figures: ['duplicates.hop2'],
            advice:
              'Store the offset or dedup key in the business transaction, or send an idempotency key to the provider.',
          }
        : findKeysOutside(context),
  },
];
