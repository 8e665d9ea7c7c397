import { leaseOverFunction } from '../capacity/deadlines.ts';
import { retriesUntilExpiry } from '../delivery/handler-errors.ts';
import { joinWords } from '../inputs/template.ts';
import {
  applies,
  readOptionalChoice,
  flag,
  isFromSystem,
  isOmitted,
  isUnknown,
  nameOf,
  type Profile,
  quantity,
  subjectOf,
  type ResolvedInput,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { ifCommittedByHand, ifOffsetsStored, ifRemoved, ifReplayRemoved, leavesReplayOpen } from './harmless.ts';
import type { SettingsRule } from './rule.ts';

/** A session timeout should span this many heartbeat intervals, so that it survives two lost heartbeats. */
const heartbeatsPerSession = 3;
/** The range of session timeouts that Kafka brokers accept by default, in seconds. */
const shortestSession = 6;
const longestSession = 1800;
/** The usual default of auto.commit.interval.ms, in seconds. */
const defaultCommitInterval = 5;

/** Whether the user or the service's configuration sets an input. A value from a preset or a system is only assumed. */
export const isConfigured = (input: ResolvedInput | undefined): boolean =>
  ['setting', 'file', 'flag', 'program'].includes(input?.origin.kind ?? '') && !isOmitted(input);

/** The settings that the broker manages with group.protocol=consumer, and that the client must therefore not set. */
const brokerManagedPaths = ['consumer.sessionTimeout', 'consumer.heartbeat', 'consumer.assignment'] as const;

/** Whether the dead-letter retention of a Lambda function's queue is unknown, and no maximum redrive delay is set. */
const lacksDeadLetterDelay = (profile: Profile): boolean =>
  hasTrait(profile, 'source', 'lambda-queue') &&
  isUnknown(profile, 'source.deadLetterRetention') &&
  !profile.inputs.has('horizons.deadLetter');

/** The advice for a consumer whose queue is not declared in the configuration files that were read. */
function adviseOnUnreadQueue(profile: Profile): string {
  const isAssumed = isFromSystem(profile, 'source.retention');
  const missing = joinWords([
    ...(profile.inputs.has('source.lease') ? [] : ['source.lease']),
    ...(isAssumed ? ['source.retention'] : []),
    ...(lacksDeadLetterDelay(profile) ? ['horizons.deadLetter'] : []),
  ]);
  const alternative = hasTrait(profile, 'source', 'lambda-queue')
    ? "read both stacks and join them with --from 'PATH#FUNCTION+QUEUE'"
    : 'add the file that declares the queue';
  return `Set ${missing}, or ${alternative}.${isAssumed ? ' Until then, the default retention is assumed.' : ''}`;
}

export const clientSettingsRules: readonly SettingsRule[] = [
  {
    id: 'settings.misspelled',
    level: 'warning',
    when: 'An unknown setting closely resembles a known one.',
    why: 'Clients ignore unknown settings or only log a warning, so the intended setting keeps its default.',
    applies: ({ profile }) => {
      const names = profile.inputs.get('practices.misspelled')?.value;
      return Array.isArray(names) && names.length > 0;
    },
    message: 'These settings look misspelled and have no effect: {practices.misspelled}.',
    inputs: ['practices.misspelled'],
    advice: 'Correct the name, and check whether the service has been running with the default.',
  },
  {
    id: 'lease.not-read',
    level: 'warning',
    needsConsumer: true,
    when: 'A function reads a queue whose visibility timeout or dead-letter retention is declared elsewhere.',
    why: 'A timeout that is too short redelivers a message while the function is still processing it, and a dead letter can be redriven after its key has expired.',
    check: ({ profile }) => {
      const timeout = quantity(profile, 'consumer.functionTimeout');
      const isUnread =
        flag(profile, 'practices.sourceRead') === false && readOptionalChoice(profile, 'source.kind') === 'queue';
      if (!isUnread) return undefined;
      const advice = adviseOnUnreadQueue(profile);
      if (profile.inputs.has('source.lease')) {
        const message =
          'The queue was not read, so its dead-letter retention is unknown. A redrive may come after the dedup window.';
        return lacksDeadLetterDelay(profile) ? { message, advice } : undefined;
      }
      const message = 'The queue was not read, so its visibility timeout (source.lease) is unknown.';
      if (timeout === undefined)
        return isUnknown(profile, 'source.lease') && hasTrait(profile, 'source', 'lambda-queue')
          ? { message, advice }
          : undefined;
      const minimumTimeout = leaseOverFunction * timeout + (quantity(profile, 'consumer.batchWindow') ?? 0);
      return {
        message: `${message} It should be at least ${minimumTimeout} s for a function timeout of {consumer.functionTimeout} (${nameOf(profile, 'consumer.functionTimeout')}).`,
        inputs: ['consumer.functionTimeout'],
        advice,
      };
    },
  },
  {
    id: 'consumer.batch-comes-back-whole',
    level: 'warning',
    needsConsumer: true,
    when: 'A function does not report partial batch failures.',
    why: 'One failed message causes the whole batch to be redelivered, including messages already processed.',
    risk: 'repeated-batch',
    harmless: ifRemoved('redelivery', ({ value }) => value('horizon.redelivery')),
    applies: ({ profile }) =>
      hasTrait(profile, 'source', 'lambda-queue') &&
      readOptionalChoice(profile, 'consumer.acknowledge') === 'batch' &&
      (quantity(profile, 'consumer.batch') ?? 10) > 1,
    message:
      '{subject consumer.acknowledge} does not enable partial batch responses. If one message fails, the whole batch is redelivered and processed again.',
    inputs: ['consumer.acknowledge', 'consumer.batch'],
    advice: 'Enable ReportBatchItemFailures and return the ids of the failed messages.',
  },
  {
    id: 'consumer.poison-batch-repeats',
    level: 'warning',
    needsConsumer: true,
    when: 'A failed stream batch is retried until its records expire.',
    why: 'One poison record blocks the shard and repeats its whole batch for a day or more.',
    risk: 'no-delivery-limit',
    applies: ({ profile }) => retriesUntilExpiry(profile),
    message:
      '{subject consumer.poisonBatch} does not limit retries, so a failing batch is reprocessed until its records expire.',
    inputs: ['consumer.poisonBatch'],
    advice:
      'Report partial batch failures, and limit the retries. Add an on-failure destination in S3, because Lambda then discards the batch.',
  },
  {
    id: 'consumer.offset-reset-earliest',
    level: 'warning',
    needsConsumer: true,
    when: 'The consumer uses auto.offset.reset=earliest.',
    why: 'A group that is renamed, or inactive for longer than the offset retention, has no committed offsets and reprocesses the whole topic.',
    risk: 'replayed-log',
    harmless: ifReplayRemoved,
    applies: ({ profile, value, choice }) =>
      readOptionalChoice(profile, 'consumer.offsetReset') === 'earliest' &&
      !(value && choice && leavesReplayOpen({ profile, value, choice })),
    message:
      '{subject consumer.offsetReset} is earliest. If the group loses its committed offsets, it replays all retained records.',
    inputs: ['consumer.offsetReset'],
    fix: { 'consumer.offsetReset': 'none' },
    advice:
      'Use auto.offset.reset=none and reset offsets manually, or keep dedup keys for as long as the topic retains records.',
  },
  {
    id: 'consumer.offset-reset-latest',
    level: 'warning',
    needsConsumer: true,
    when: 'The consumer uses auto.offset.reset=latest or by_duration.',
    why: 'A group that loses its committed offsets silently skips every record since its last commit.',
    risk: 'offset-reset',
    applies: ({ profile }) =>
      applies(profile, 'consumer.offsetReset') &&
      ['latest', 'by-duration'].includes(readOptionalChoice(profile, 'consumer.offsetReset') ?? ''),
    message:
      '{subject consumer.offsetReset} is {consumer.offsetReset}. If the group loses its committed offsets, it silently skips unprocessed records.',
    inputs: ['consumer.offsetReset'],
    fix: { 'consumer.offsetReset': 'none' },
    advice:
      'Use none and reset offsets manually. If dedup keys outlast the retention of the topic, earliest is also safe.',
  },
  {
    id: 'consumer.session-timeout',
    level: 'warning',
    needsConsumer: true,
    when: `The session timeout is shorter than ${heartbeatsPerSession} heartbeat intervals, or outside the range that brokers accept.`,
    why: 'One missed heartbeat can evict a healthy consumer and cause redeliveries. The broker rejects a timeout outside its range.',
    risk: 'dropped-consumer',
    check: ({ profile }) => {
      const session = quantity(profile, 'consumer.sessionTimeout');
      const heartbeat = quantity(profile, 'consumer.heartbeat');
      if (session === undefined) return undefined;
      const isShort = heartbeat !== undefined && session < heartbeatsPerSession * heartbeat;
      if (!isShort && session >= shortestSession && session <= longestSession) return undefined;
      const reason = isShort
        ? 'less than three heartbeat intervals of {consumer.heartbeat}'
        : 'outside the range of 6 s to 30 min that brokers accept by default';
      return {
        message: `${subjectOf(profile, 'consumer.sessionTimeout')} is {consumer.sessionTimeout}, ${reason}.`,
        inputs: ['consumer.sessionTimeout', ...(isShort ? (['consumer.heartbeat'] as const) : [])],
        advice:
          'Keep the defaults (a 45 s session timeout and a 3 s heartbeat interval) unless measurements justify a change.',
      };
    },
  },
  {
    id: 'consumer.session-of-the-broker',
    level: 'failure',
    needsConsumer: true,
    when: 'A client with group.protocol=consumer has settings of the classic protocol.',
    why: 'The client fails to start if it sets a session timeout, heartbeat interval or assignment strategy.',
    check: ({ profile }) => {
      const conflictingPath = brokerManagedPaths.find((path) => isConfigured(profile.inputs.get(path)));
      return readOptionalChoice(profile, 'consumer.groupProtocol') === 'consumer' && conflictingPath !== undefined
        ? {
            message: `${subjectOf(profile, conflictingPath)} is not allowed with ${nameOf(profile, 'consumer.groupProtocol')}. In the consumer protocol, the broker manages sessions and partition assignment.`,
            inputs: ['consumer.groupProtocol', conflictingPath],
            advice: 'Remove the setting from the client, and configure group.consumer.* on the broker.',
          }
        : undefined;
    },
  },
  {
    id: 'consumer.long-auto-commit',
    level: 'info',
    needsConsumer: true,
    when: `The auto-commit interval is longer than the usual default of ${defaultCommitInterval} s.`,
    why: 'A crash or rebalance redelivers everything processed since the last commit.',
    applies: ({ profile }) => {
      const interval = quantity(profile, 'consumer.commitInterval');
      return (
        readOptionalChoice(profile, 'practices.progress') === 'auto-commit' &&
        interval !== undefined &&
        interval > defaultCommitInterval
      );
    },
    message:
      '{subject consumer.commitInterval} is {consumer.commitInterval}. Each crash redelivers the messages processed in up to one such interval.',
    inputs: ['consumer.commitInterval'],
    advice: 'Shorten the interval, or commit manually after processing.',
  },
  {
    id: 'consumer.offset-stored-on-delivery',
    level: 'warning',
    needsConsumer: true,
    when: 'The client stores an offset as soon as it delivers the record to the application.',
    why: 'The offset can be committed before processing finishes, so a crash loses the record.',
    risk: 'early-commit',
    harmless: (context) => ifOffsetsStored(context) ?? ifCommittedByHand(context),
    applies: ({ profile }) => readOptionalChoice(profile, 'consumer.storesOffset') === 'on-delivery',
    message:
      '{subject consumer.storesOffset} stores each offset before its record is processed, so a crash can lose records.',
    inputs: ['consumer.storesOffset'],
    fix: { 'consumer.storesOffset': 'after-effect' },
    advice: 'Set enable.auto.offset.store=false and store the offset after processing.',
  },
  {
    id: 'consumer.random-group',
    level: 'warning',
    needsConsumer: true,
    when: 'The group.id, or the application.id of Kafka Streams, changes at every start.',
    why: 'Every instance gets all records. A new group has no committed offsets, so a restart skips the backlog or replays the topic.',
    risk: 'lost-offsets',
    applies: ({ profile }) => flag(profile, 'consumer.randomGroup') === true,
    message:
      '{subject consumer.randomGroup} makes a new group at every start. Every instance gets all records, and a restart skips or repeats some.',
    inputs: ['consumer.randomGroup'],
    fix: { 'consumer.randomGroup': false },
    advice: 'Give all instances of the service one fixed group id.',
  },
  {
    id: 'consumer.member-id',
    level: 'warning',
    needsConsumer: true,
    when: 'The group.instance.id changes at every start, or is shared by several instances.',
    why: "After an id changes, the old member's partitions go unread until its session times out. Instances that share an id fence each other.",
    check: ({ profile }) => {
      const id = readOptionalChoice(profile, 'consumer.memberId');
      return id === 'random-per-start' || id === 'shared'
        ? {
            message: `${subjectOf(profile, 'consumer.memberId')} ${id === 'shared' ? 'is shared by several instances, so they fence each other' : "changes at every start, so the old member's partitions go unread until its session times out"}.`,
            inputs: ['consumer.memberId'],
            advice: 'Give each instance a stable, unique id, such as its StatefulSet ordinal, or remove the setting.',
          }
        : undefined;
    },
  },
  {
    id: 'consumer.auto-commit-beside-container',
    level: 'warning',
    needsConsumer: true,
    when: 'Auto-commit is enabled in a Spring Kafka listener container.',
    why: 'The client commits on a timer whether or not the listener succeeded, which bypasses the ack mode and error retries.',
    risk: 'early-commit',
    harmless: ifOffsetsStored,
    applies: ({ profile }) =>
      hasTrait(profile, 'source', 'listener-container') &&
      readOptionalChoice(profile, 'practices.progress') === 'auto-commit' &&
      isConfigured(profile.inputs.get('practices.progress')),
    message:
      "{subject practices.progress} is on, so the client commits on a timer and the container's ack mode has no effect.",
    inputs: ['practices.progress'],
    advice: 'Remove the setting. The container then commits after the listener returns.',
  },
  {
    id: 'consumer.checkpoints-dropped',
    level: 'warning',
    needsConsumer: true,
    when: 'A stream processor deletes its checkpoint when a job is cancelled.',
    why: "The job restarts without state, from the group's offsets or its configured start offsets, and so reprocesses or skips records.",
    risk: 'lost-offsets',
    harmless: ifOffsetsStored,
    applies: ({ profile }) => readOptionalChoice(profile, 'consumer.checkpoints') === 'dropped',
    message:
      '{subject consumer.checkpoints} deletes the last checkpoint of a cancelled job, so the next run reprocesses or skips records.',
    inputs: ['consumer.checkpoints'],
    advice: 'Use RETAIN_ON_CANCELLATION and restore the job from the checkpoint.',
  },
];
