import { flag, quantity, subjectOf, text } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { ifResendsRemoved } from './harmless.ts';
import type { SettingsRule } from './rule.ts';

const longestLock = 300;
/** The shortest window or age that JetStream accepts. */
const shortestTime = 0.1;

export const dedupSettingsRules: readonly SettingsRule[] = [
  {
    id: 'broker.group-throughput-without-scope',
    level: 'failure',
    when: 'A FIFO queue has a per-group throughput limit but a queue-wide deduplication scope.',
    why: 'SQS rejects the combination or runs the queue at normal throughput.',
    applies: ({ profile }) =>
      flag(profile, 'source.groupThroughput') === true &&
      text(profile, 'producer.brokerWindowScope')?.toLowerCase() !== 'message group',
    message:
      '{subject source.groupThroughput} is per message group, but the deduplication scope is not. High throughput mode requires both.',
    inputs: ['source.groupThroughput', 'producer.brokerWindowScope'],
    advice:
      'Set the deduplication scope to messageGroup if retries always use the same group. Otherwise, use a per-queue throughput limit.',
  },
  {
    id: 'broker.id-from-content',
    level: 'warning',
    when: 'Content-based deduplication is enabled.',
    why: 'Legitimate identical messages are dropped for five minutes, while a timestamp or trace id in the body makes every retry look new.',
    risk: 'identical-content',
    applies: ({ profile }) => flag(profile, 'producer.contentBasedId') === true,
    message:
      '{subject producer.contentBasedId} derives the dedup id from the body. Legitimate identical messages are dropped, and retries with a changed body are missed.',
    inputs: ['producer.contentBasedId'],
    advice: 'Send a business key as the deduplication id of each message.',
  },
  {
    id: 'broker.window-without-detection',
    level: 'warning',
    when: 'A duplicate detection window is set, but duplicate detection is off.',
    why: 'The window has no effect, and detection can be enabled only when the queue is created.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    applies: ({ profile }) => flag(profile, 'source.detectionUnused') === true,
    message:
      '{subject source.detectionUnused} has no effect because duplicate detection is off. It can be enabled only on a new queue.',
    inputs: ['source.detectionUnused'],
    advice: 'Recreate the queue with duplicate detection, or remove the window and deduplicate at the consumer.',
  },
  {
    id: 'broker.detection-unsupported',
    level: 'failure',
    when: 'Duplicate detection is enabled in a tier that does not support it.',
    why: 'Creating the queue fails.',
    applies: ({ profile }) =>
      flag(profile, 'source.duplicateDetection') === true && flag(profile, 'source.basicTier') === true,
    message:
      '{subject source.duplicateDetection} enables duplicate detection, which the Basic tier does not support ({name source.basicTier}).',
    inputs: ['source.duplicateDetection', 'source.basicTier'],
    advice: 'Use the Standard or Premium tier.',
  },
  {
    id: 'broker.detection-window-bounds',
    level: 'failure',
    when: 'The duplicate detection window is outside the allowed range of 20 s to 7 d.',
    why: 'Creating the queue fails.',
    applies: ({ profile }) => {
      const window = quantity(profile, 'producer.brokerWindow');
      return (
        flag(profile, 'source.duplicateDetection') === true && window !== undefined && (window < 20 || window > 604_800)
      );
    },
    message: '{subject producer.brokerWindow} is {producer.brokerWindow}, outside the allowed range of 20 s to 7 d.',
    inputs: ['producer.brokerWindow'],
    advice: 'Choose a window in that range. For a longer window, deduplicate at the consumer.',
  },
  {
    id: 'broker.detection-partitioned',
    level: 'warning',
    when: 'Duplicate detection is enabled on a partitioned queue or topic.',
    why: 'Detection works per partition, so it misses a retry with a different partition key.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    applies: ({ profile }) =>
      flag(profile, 'source.duplicateDetection') === true && flag(profile, 'source.partitionedEntity') === true,
    message:
      '{subject source.partitionedEntity} enables partitioning. Duplicates are detected per partition, so a retry with a different partition key is stored as a new message.',
    inputs: ['source.partitionedEntity', 'source.duplicateDetection'],
    advice: 'Derive the partition key from the message id.',
  },
  {
    id: 'broker.express-entity',
    level: 'warning',
    when: 'An express entity buffers messages in memory before persisting them.',
    why: 'A broker restart loses buffered messages, and resending them can create duplicates.',
    risk: 'broker-failure',
    applies: ({ profile }) => flag(profile, 'source.express') === true,
    message: '{subject source.express} buffers messages in memory, so a broker restart can lose them.',
    inputs: ['source.express'],
    advice: 'Disable express mode.',
  },
  {
    id: 'broker.lock-too-long',
    level: 'failure',
    when: 'The lock duration exceeds the Service Bus maximum of five minutes.',
    why: 'Creating the queue fails. Longer processing requires lock renewal.',
    applies: ({ profile }) =>
      hasTrait(profile, 'source', 'five-minute-lock') && (quantity(profile, 'source.lease') ?? 0) > longestLock,
    message: '{subject source.lease} is {source.lease}, above the maximum of five minutes.',
    inputs: ['source.lease'],
    advice: 'Set the lock duration to five minutes or less, and renew the lock during processing.',
  },
  {
    id: 'broker.window-beyond-retention',
    level: 'failure',
    when: "A stream's dedup window is longer than its retention.",
    why: 'The server rejects the stream configuration or shortens the window.',
    applies: ({ profile }) => {
      const window = quantity(profile, 'producer.brokerWindow');
      const kept = quantity(profile, 'source.retention');
      return (
        hasTrait(profile, 'source', 'window-within-retention') &&
        window !== undefined &&
        kept !== undefined &&
        window > kept
      );
    },
    message:
      '{subject producer.brokerWindow} is {producer.brokerWindow}, longer than the retention of {source.retention} ({name source.retention}).',
    inputs: ['producer.brokerWindow', 'source.retention'],
    advice: 'Shorten the dedup window, or lengthen the retention to match.',
  },
  {
    id: 'broker.counted-in-nanoseconds',
    level: 'failure',
    when: 'A JetStream duration is below 100 ms, probably because it was written in seconds instead of nanoseconds.',
    why: 'The server rejects such a stream, and such a short ack wait causes endless redeliveries.',
    check: ({ profile }) => {
      const path = (['producer.brokerWindow', 'source.retention', 'source.lease'] as const).find(
        (each) => (quantity(profile, each) ?? shortestTime) < shortestTime,
      );
      return hasTrait(profile, 'source', 'nanosecond-durations') && path !== undefined
        ? {
            message: `${subjectOf(profile, path)} is {${path}}. JetStream JSON durations are in nanoseconds.`,
            inputs: [path],
            advice: 'Multiply the value in seconds by 1,000,000,000.',
          }
        : undefined;
    },
  },
  {
    id: 'broker.copy-without-dedup',
    level: 'warning',
    when: 'A mirror or sourced stream has a dedup window.',
    why: 'JetStream deduplicates on publish. A mirror stores everything it receives, and a sourced stream may do the same.',
    risk: 'stored-twice',
    harmless: ifResendsRemoved,
    applies: ({ profile }) => flag(profile, 'source.mirrors') === true,
    message: '{subject source.mirrors} is set on a mirror or sourced stream, where deduplication is not guaranteed.',
    inputs: ['source.mirrors'],
    advice: 'Deduplicate in the origin stream or at the consumer.',
  },
];
