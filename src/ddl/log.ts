import { readsKafka } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import type { Dialect } from './dialect.ts';

/** How a log names its partitions and the positions in them. */
export interface Log {
  readonly partition: 'partition_number' | 'shard_id';
  /** Positions are integers, which can be compared with the range that the broker retains. */
  readonly isNumeric: boolean;
  readonly notes: Readonly<Record<'identity' | 'start' | 'resume' | 'end' | 'retired', string>>;
}

const numbered: Log = {
  partition: 'partition_number',
  isNumeric: true,
  notes: {
    identity: 'log_id must change when the log is recreated or replaced. Use its address and creation time.',
    start: 'Pass the offset before the first record to process: the first offset of the partition minus 1.',
    resume:
      "Pass the partition's first offset and end offset from the broker. Seek to applied_offset + 1 and ignore the broker's committed offset.",
    end: "Then fetch the partition's end offset from the broker and keep consuming.",
    retired: 'Delete the rows of a retired group or partition, or they block cleanup.',
  },
};

const kafka: Log = {
  ...numbered,
  notes: {
    ...numbered.notes,
    identity:
      'log_id is the Kafka topic id (Admin.describeTopics). It changes when the topic is recreated, and differs on a mirror.',
  },
};

const kinesis: Log = {
  partition: 'shard_id',
  isNumeric: false,
  notes: {
    identity:
      'topic is the stream name, and log_id its ARN and StreamCreationTimestamp. An offset is a sequence number, passed as text. Apply all parts of an aggregated record in one transaction.',
    start: 'Pass an empty string as the offset. Read a child shard only after its parents are finished.',
    resume:
      'Get a shard iterator of type AFTER_SEQUENCE_NUMBER with applied_offset, or TRIM_HORIZON if it is empty. Sequence numbers have gaps, so expired records go unnoticed: alert on the iterator age.',
    end: 'Then keep consuming. The end offset is reached when MillisBehindLatest is 0.',
    retired:
      'When a shard is finished, add the rows of its children, and then report 9999-01-01 for it. Delete the rows of a retired group.',
  },
};

export function describeLog(profile: Profile): Log {
  if (profile.systems?.source?.id === 'kinesis') return kinesis;
  return readsKafka(profile) ? kafka : numbered;
}

/** The longest Kinesis sequence number. MySQL has no numeric type that holds it. */
const sequenceDigits = 129;

/** The types of the columns that identify a partition, its log and a position. */
export function listLogTypes(
  { types }: Dialect,
  { partition, isNumeric }: Log,
): {
  readonly partition: Readonly<Record<string, string>>;
  readonly logId: string;
  readonly offset: string;
} {
  return {
    partition: {
      consumer_group: types.name(200),
      topic: types.name(249),
      [partition]: isNumeric ? types.integer : types.name(128),
    },
    logId: types.name(255),
    offset: isNumeric ? 'bigint' : types.name(sequenceDigits),
  };
}

/** Compares the stored position with `:offset`. */
export const compareOffset = ({ isNumeric }: Log, operator: '<' | '>='): string =>
  ['applied_offset', ':offset']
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
