import type { Plan } from '../../model/index.ts';
import { listSpecs } from '../design.ts';
import { describeBatchSize, onePartitionNote, readBatchSize, retrySinglyNote } from './size.ts';

/** The size of a batch, and whether it writes dedup keys and stored offsets in addition to its effects. */
export interface BatchWrites {
  readonly size: number;
  /** The text about the batch size that opens the instructions. */
  readonly sizeNote: string;
  readonly hasKeys: boolean;
  readonly hasOffsets: boolean;
}

/** Builds the instructions for processing messages in batches by calling `describe`. Empty if the plan has no batch. */
export function describeBatch(plan: Plan, describe: (writes: BatchWrites) => readonly string[]): readonly string[] {
  const size = readBatchSize(plan);
  if (size === undefined) return [];
  const roles = listSpecs(plan, 'consumer').map(({ role }) => role);
  return describe({
    size,
    sizeNote: describeBatchSize(plan),
    hasKeys: roles.some((role) => role !== 'offsets'),
    hasOffsets: roles.includes('offsets'),
  });
}

const when = (condition: boolean, ...notes: readonly string[]): readonly string[] => (condition ? notes : []);

/** How to run a batch in any store. */
export const listBatchSteps = ({ sizeNote, hasKeys, hasOffsets }: BatchWrites): readonly string[] => [
  [sizeNote, ...when(hasOffsets, onePartitionNote)].join(' '),
  ...when(hasKeys, 'Of several messages with one key, keep only the first.'),
  'Begin a transaction.',
  ...when(
    hasOffsets,
    'Set applied_offset once, to the offset of the last record delivered, only if log_id matches, and applied_offset is the offset of the record before the batch and below that of its first record. Otherwise roll back, and resume from the stored offset.',
  ),
  ...when(
    hasKeys,
    'Insert the keys in sorted order, each only if it is absent. A message whose key exists is a duplicate: skip its effect.',
  ),
  'Apply the effects in the same transaction, in the order of the messages.',
  `Commit, and then acknowledge the whole batch. ${retrySinglyNote}`,
];

const partitionNote = `${onePartitionNote} Resume instead if the first record's offset is not above its "previous".`;

const lastRecord = 'the last record, with the "previous" of the first';

/** The items that DynamoDB accepts in one transaction. */
const mostItems = 100;

export function describeDynamodbBatch({ size, sizeNote, hasKeys, hasOffsets }: BatchWrites): readonly string[] {
  const most = Math.floor((mostItems - (hasOffsets ? 1 : 0)) / (hasKeys ? 2 : 1));
  return [
    `${sizeNote} One TransactWriteItems holds at most ${mostItems} items and 4 MB: ${most} messages with one effect item each.${size > most ? ' Split a batch that does not fit.' : ''}`,
    ...when(
      hasOffsets,
      `${partitionNote} The first item is that of advanceOffset for ${lastRecord}. If its condition fails, discard the fetched records and resume.`,
    ),
    ...when(
      hasKeys,
      'A key must not occur twice in one transaction, so first drop all but the first message with each key. Then add the Put item of applyOnce(names, message, []) for each message.',
    ),
    'Add the effects last, and merge those that write the same item.',
    ...when(
      hasKeys,
      "A cancelled transaction writes nothing. Its CancellationReasons are in the order of the items. A key is a duplicate if its Code is 'ConditionalCheckFailed' and its Item has expires_at and no claim_token. Remove those messages and their effects, and send the remaining items again.",
    ),
    'After any other error, retry the batch one message at a time.',
  ];
}

export const describeMongodbBatch = ({ sizeNote, hasKeys, hasOffsets }: BatchWrites): readonly string[] => [
  `${sizeNote} For a batch, add a function to this module that calls transact once, and pass { session } as the options of each call in it.`,
  ...when(
    hasOffsets,
    `${partitionNote} First call moveOffset for ${lastRecord}. If it returns false, write nothing, discard the fetched records and resume.`,
  ),
  ...when(
    hasKeys,
    'Await writeKey for each message in turn. It returns true only for the first message with a key that was not stored. Collect these new messages inside the callback, because it can run again.',
  ),
  'Apply the effects of the new messages in the same session. After an error, retry the batch one message at a time.',
];
