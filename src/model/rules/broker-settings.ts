import { printEstimate } from '../../units/index.ts';
import { readOptionalChoice, flag, isFromSystem, nameOf, quantity, subjectOf } from '../inputs/profile.ts';
import { ifOffsetsStored, ifReplayRemoved, ifRetriesRemoved } from './harmless.ts';
import type { SettingsRule } from './rule.ts';

const fewestReplicas = 3;
const longestTransaction = 900;

export const brokerSettingsRules: readonly SettingsRule[] = [
  {
    id: 'broker.one-replica-in-sync',
    level: 'failure',
    when: 'The broker has min.insync.replicas=1, or sets it with a replication factor of 1.',
    why: 'Even with acks=all, a write may exist on only one broker. If it fails, the record is lost, along with the sequence numbers that detect retries.',
    risk: 'broker-failure',
    check: ({ profile }) => {
      const [inSync, replicas] = [quantity(profile, 'source.inSyncReplicas'), quantity(profile, 'source.replicas')];
      if (inSync === undefined || (inSync > 1 && replicas !== 1)) return undefined;
      const factor =
        replicas === undefined
          ? ''
          : ` with a replication factor of {source.replicas} (${nameOf(profile, 'source.replicas')})`;
      return {
        message: `${subjectOf(profile, 'source.inSyncReplicas')} is {source.inSyncReplicas}${factor}, so an acknowledged write may exist on only one broker.`,
        inputs: ['source.inSyncReplicas', 'source.replicas'],
        fix: {
          ...(inSync < 2 && { 'source.inSyncReplicas': 2 }),
          ...(replicas !== undefined && replicas < fewestReplicas && { 'source.replicas': fewestReplicas }),
        },
        advice: `Use min.insync.replicas=2 with a replication factor of ${fewestReplicas}.`,
      };
    },
  },
  {
    id: 'broker.unclean-election',
    level: 'failure',
    when: 'Unclean leader election is enabled.',
    why: 'The log is truncated: acknowledged records are lost, and their offsets are reused for other records.',
    risk: 'broker-failure',
    applies: ({ profile }) => flag(profile, 'source.uncleanElection') === true,
    message:
      '{subject source.uncleanElection} allows an out-of-sync replica to become leader. Records it has not replicated are lost.',
    inputs: ['source.uncleanElection'],
    fix: { 'source.uncleanElection': false },
    advice: 'Set unclean.leader.election.enable=false.',
  },
  {
    id: 'broker.forgets-producers',
    level: 'warning',
    when: 'The broker expires a producer id while the producer may still retry.',
    why: 'The broker no longer has the sequence numbers, so it stores a late retry again.',
    risk: 'stored-twice',
    harmless: ifRetriesRemoved,
    applies: ({ profile }) => {
      const expiration = quantity(profile, 'source.producerIdExpiration');
      const delivery = quantity(profile, 'horizons.producerRetry');
      return expiration !== undefined && delivery !== undefined && delivery > expiration;
    },
    message:
      'The producer retries for {horizons.producerRetry} ({name horizons.producerRetry}), but its producer id expires after {source.producerIdExpiration} ({name source.producerIdExpiration}).',
    inputs: ['source.producerIdExpiration', 'horizons.producerRetry'],
    advice: 'Set producer.id.expiration.ms above the longest delivery.timeout.ms of any producer.',
  },
  {
    id: 'broker.forgets-offsets',
    level: 'warning',
    when: 'Committed offsets expire during the longest planned outage.',
    why: 'The group falls back to auto.offset.reset, and either replays the topic or skips everything it missed.',
    risk: 'lost-offsets',
    harmless: (context) =>
      ifOffsetsStored(context) ??
      (readOptionalChoice(context.profile, 'consumer.offsetReset') === 'earliest'
        ? ifReplayRemoved(context)
        : undefined),
    check: ({ profile }) => {
      const outage = quantity(profile, 'horizons.outage') ?? 0;
      if (outage <= (quantity(profile, 'source.offsetsRetention') ?? Infinity)) return undefined;
      const skipped =
        readOptionalChoice(profile, 'consumer.offsetReset') === 'latest'
          ? outage * (quantity(profile, 'workload.throughput') ?? 0)
          : 0;
      return {
        ...(skipped > 0 && { level: 'failure' }),
        message: `${isFromSystem(profile, 'source.offsetsRetention') ? 'By default, the broker' : subjectOf(profile, 'source.offsetsRetention')} retains offsets for {source.offsetsRetention}, but an outage may last {horizons.outage}. The group would lose its committed offsets${skipped > 0 ? `, and auto.offset.reset=latest would skip ${printEstimate(skipped, 'msg')}` : ''}.`,
        inputs: ['source.offsetsRetention', 'horizons.outage'],
        fix: { 'source.offsetsRetention': 2 * outage },
        advice: `Set offsets.retention.minutes to ${Math.ceil((2 * outage) / 60)}, which is twice the longest outage.`,
      };
    },
  },
  {
    id: 'broker.forgets-transactional-ids',
    level: 'warning',
    when: 'Transactional ids expire during the longest planned outage.',
    why: 'The producer epoch is lost, so a zombie instance is no longer fenced.',
    risk: 'unfenced-producer',
    harmless: ({ profile, choice }) =>
      flag(profile, 'producer.transactional') === true ||
      profile.inputs.has('producer.transactionTimeout') ||
      choice().selected.id === 'broker-transactions'
        ? undefined
        : 'No producer is known to use transactions.',
    applies: ({ profile }) => {
      const kept = quantity(profile, 'source.transactionalIdExpiration');
      const outage = quantity(profile, 'horizons.outage');
      return kept !== undefined && outage !== undefined && outage > kept;
    },
    message:
      '{subject source.transactionalIdExpiration} retains transactional ids for {source.transactionalIdExpiration}, but an outage may last {horizons.outage}. Zombie producers would no longer be fenced.',
    inputs: ['source.transactionalIdExpiration', 'horizons.outage'],
    advice: 'Set transactional.id.expiration.ms above the longest downtime of any application.',
  },
  {
    id: 'broker.state-on-one-replica',
    level: 'failure',
    when: 'Data topics are replicated, but the offsets or transaction state topic has one replica.',
    why: 'If that broker fails, committed offsets and transaction state are lost even though the records survive.',
    risk: 'broker-failure',
    applies: ({ profile }) => {
      const replicas = quantity(profile, 'source.replicas');
      return quantity(profile, 'source.stateReplicas') === 1 && replicas !== undefined && replicas > 1;
    },
    message:
      '{subject source.stateReplicas} is 1, while data topics have {source.replicas} replicas ({name source.replicas}). One broker failure can lose offsets or transaction state.',
    inputs: ['source.stateReplicas', 'source.replicas'],
    advice: 'Give the internal topics the same replication factor as data topics, with at least 2 in-sync replicas.',
  },
  {
    id: 'transaction.timeout-above-broker',
    level: 'failure',
    when: "The producer's transaction timeout exceeds the broker's maximum.",
    why: 'The broker rejects the producer at startup.',
    applies: ({ profile }) => {
      const asked = quantity(profile, 'producer.transactionTimeout');
      const granted = quantity(profile, 'source.transactionMaximum');
      return asked !== undefined && granted !== undefined && asked > granted;
    },
    message:
      '{subject producer.transactionTimeout} is {producer.transactionTimeout}, but the broker allows at most {source.transactionMaximum} ({name source.transactionMaximum}).',
    inputs: ['producer.transactionTimeout', 'source.transactionMaximum'],
    advice:
      'Lower transaction.timeout.ms on the producer, or raise transaction.max.timeout.ms on the broker and state that value (source.transactionMaximum).',
  },
  {
    id: 'transaction.broker-grants-long',
    level: 'info',
    when: 'The broker allows transactions longer than 15 minutes.',
    why: 'A crashed producer blocks read_committed consumers until its transaction times out.',
    applies: ({ profile }) => (quantity(profile, 'source.transactionMaximum') ?? 0) > longestTransaction,
    message:
      '{subject source.transactionMaximum} allows transactions of {source.transactionMaximum}. A crashed producer can block read_committed consumers for that long.',
    inputs: ['source.transactionMaximum'],
    advice: 'Lower the maximum to what the longest job needs.',
  },
  {
    id: 'transaction.partitions-not-verified',
    level: 'warning',
    when: 'The broker does not verify that a partition belongs to an open transaction.',
    why: 'A delayed write can create a hanging transaction that blocks read_committed consumers.',
    applies: ({ profile }) => flag(profile, 'source.partitionVerification') === false,
    message: '{subject source.partitionVerification} is off, so a delayed write can create a hanging transaction.',
    inputs: ['source.partitionVerification'],
    advice: 'Set transaction.partition.verification.enable=true.',
  },
];
