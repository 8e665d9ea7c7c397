import { type LayoutColumn, readsKafka, sequenceDigits } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import type { Dialect } from './dialect.ts';
import { describeHighWatermark, describeMarkers, describeTopicId, findSubstitutes } from './kafka-client.ts';
import type { SqlTable } from './schedule.ts';
import { printType } from './table.ts';

/** What the generated code for stored offsets needs to know about a log, such as Kafka or Kinesis. */
export interface Log {
  /** The table of stored offsets. */
  readonly offsets: SqlTable;
  /** The name of the column of that table that identifies a partition. */
  readonly partition: string;
  /** Offsets are integers, which can be compared with the range that the broker retains. */
  readonly isNumeric: boolean;
  /**
   * Whether the client can ask the broker for `log_id`, which changes when the log is recreated. Otherwise, the id is a
   * setting of the consumer.
   */
  readonly hasBrokerId: boolean;
  /**
   * Sentences that the generated script inserts into its instructions.
   * - `identity`: what to pass as `log_id`.
   * - `start`: the first offset to store for a partition that the group has never consumed.
   * - `adopt`: the first offset to store when a running service switches to stored offsets.
   * - `commit`: why the consumer must still commit the broker's own offsets or checkpoints.
   * - `resume`: where to seek when a partition is assigned.
   * - `end`: how to find the end of a partition, when reporting up to which time it has been consumed.
   * - `retired`: what to do with the rows of a group or partition that is no longer read.
   */
  readonly notes: Readonly<Record<'identity' | 'start' | 'adopt' | 'commit' | 'resume' | 'end' | 'retired', string>>;
  /** How to advance the stored offset past Kafka's transaction markers. Empty for other logs. */
  readonly markerNotes: readonly string[];
  /** Which offset to use as the consumer's fetch position when the Kafka client cannot report one. */
  readonly positionNotes: readonly string[];
  /** How to seek and to stop on an offset out of range, if the client has no callback or error for that. */
  readonly assignmentNotes: readonly string[];
}

/** The notes for any log with integer offsets. Kafka overrides some of them. */
const numbered: Log['notes'] = {
  identity: 'log_id must change when the log is recreated or replaced. Use its address and creation time.',
  start: "Such a partition has no checkpoint. Use the partition's first offset minus 1.",
  adopt:
    'Use the offset of the last record that they processed. That is their checkpoint, minus 1 if it names the next record.',
  commit: 'Keep saving checkpoints, because they show which partitions the group has consumed.',
  resume:
    "Pass the partition's first offset and end offset from the broker. Seek to applied_offset + 1, not to the broker's committed offset.",
  end: "Then fetch the partition's end offset from the broker and keep consuming.",
  retired: 'Delete the rows of a retired group or partition, or they block cleanup.',
};

const describeKafka = (profile: Profile): Log['notes'] => ({
  ...numbered,
  identity: describeTopicId(profile),
  start:
    "Such a partition has no committed offset above 0. Use the partition's first offset minus 1, and store it before you commit any offset to Kafka.",
  adopt: "Use the group's committed offset minus 1.",
  commit: 'Keep committing offsets to Kafka, because they show which partitions the group has consumed.',
  end: `Then fetch the partition's high watermark as its end offset, and keep consuming. ${describeHighWatermark(profile)}`,
});

const kinesis: Log['notes'] = {
  identity:
    'topic is the stream name, and log_id its ARN and StreamCreationTimestamp. An offset is a sequence number, passed as text. Apply all parts of an aggregated record in one transaction.',
  start:
    'The checkpoint of such a shard is neither a sequence number nor SHARD_END. Use an empty string as the offset. Read a child shard only after its parents are finished.',
  adopt: 'Use the sequence number of their checkpoint unchanged. Do not register or read a shard that they finished.',
  commit: numbered.commit,
  resume:
    'Get a shard iterator of type AFTER_SEQUENCE_NUMBER with applied_offset, or TRIM_HORIZON if it is empty. Sequence numbers have gaps, so expired records go unnoticed: alert on the iterator age.',
  end: 'Then keep consuming. The end offset is reached when MillisBehindLatest is 0.',
  retired:
    'When a shard is finished, add the rows of its children, and then report 9999-01-01 for it. Delete the rows of a retired group.',
};

const initialPosition = 'If the client has no position until its first fetch, use the stored offset plus 1.';

export function describeLog(offsets: SqlTable): Log {
  const {
    layout,
    context: { profile },
  } = offsets;
  const isNumeric = layout.columns.some(({ name, type }) => name === 'applied_offset' && type === 'bigint');
  const isKafka = isNumeric && readsKafka(profile);
  const { topicId, position, assignment } = findSubstitutes(profile);
  return {
    offsets,
    partition: layout.primaryKey.at(-1)?.name ?? '',
    isNumeric,
    hasBrokerId: topicId === undefined,
    notes: isKafka ? describeKafka(profile) : isNumeric ? numbered : kinesis,
    markerNotes: isKafka ? describeMarkers(profile) : [],
    positionNotes: isKafka ? [position ?? initialPosition] : [],
    assignmentNotes: assignment === undefined ? [] : [assignment],
  };
}

/** The types of the columns that identify a partition, its log and an offset. */
export function listLogTypes(
  sql: Dialect,
  { offsets: { layout } }: Log,
): {
  readonly partition: Readonly<Record<string, string>>;
  readonly logId: string;
  readonly offset: string;
} {
  const listTypes = (columns: readonly LayoutColumn[]): Record<string, string> =>
    Object.fromEntries(columns.map((column) => [column.name, printType(sql, layout, column)]));
  const { log_id: logId = '', applied_offset: offset = '' } = listTypes(layout.columns);
  return { partition: listTypes(layout.primaryKey), logId, offset };
}

/** Compares the stored offset with a parameter. */
export const compareOffset = ({ isNumeric }: Log, operator: '<' | '>=', parameter = ':offset'): string =>
  ['applied_offset', parameter]
    .map((value) => (isNumeric ? value : `lpad(${value}, ${sequenceDigits}, '0')`))
    .join(` ${operator} `);

/** @param prefix turns a column name into its parameter */
export const wherePartition = ({ partition }: Log, prefix = ':'): string =>
  `WHERE ${['consumer_group', 'topic', partition].map((name) => `${name} = ${prefix}${name}`).join(' AND ')}`;

export function declarePartition(sql: Dialect, log: Log): string {
  const { partition, logId } = listLogTypes(sql, log);
  return Object.entries({ ...partition, log_id: logId })
    .map(([name, type]) => `  ${name} ${type} NOT NULL,`)
    .join('\n');
}
