// Notes for generated scripts on the Kafka client features that stored offsets need, and on workarounds for clients
// that lack them.
import { isFunction, type Profile, type Substitutes } from '../model/inputs.ts';

/** The advice to print for each feature of Kafka's Java client that the profile's client lacks. */
export const findSubstitutes = ({ systems }: Profile): Substitutes => systems?.source?.substitutes ?? {};

const readTopicId =
  "Read it with Admin.describeTopics (in Python, AdminClient.describe_topics), and always pass the same form. Java and Kafka's tools print base64 with - and _, librdkafka prints + and / for those, and other clients print hex.";

export const describeTopicId = (profile: Profile): string =>
  [
    'log_id is the Kafka topic id, which changes when the topic is recreated, and differs on a mirror.',
    findSubstitutes(profile).topicId ?? readTopicId,
    'Without a topic id, pass the cluster id and a number that you raise whenever you recreate the topic. If you forget that, records of the new topic can be skipped without an error. An inbox table needs no topic id.',
  ].join(' ');

const readHighWatermark =
  'Use Admin.listOffsets (in Python, AdminClient.list_offsets) with its default isolation level, READ_UNCOMMITTED. Do not use consumer.endOffsets or the watermark offsets of a librdkafka consumer (get_watermark_offsets): with read_committed they stop at an open transaction.';

/**
 * Explains how to read the high watermark. A client that can only read up to an open transaction subtracts the
 * transaction timeout instead. That is safe because every record after that offset was appended after the transaction
 * began, so none is older than the timeout.
 */
export const describeHighWatermark = (profile: Profile): string =>
  [
    findSubstitutes(profile).highWatermark ?? readHighWatermark,
    'Keys would then expire while their resends wait behind it. If your client has no other offset, use that one, and subtract the longest transaction timeout of the producers from the time.',
  ].join(' ');

const markerProblem =
  'A partition can end in a transaction marker or in aborted records. If retention deletes them, the stored offset is out of range at the next assignment, although nothing was lost.';

/**
 * Explains how to advance the stored offset past the transaction markers at the end of a partition. A client whose
 * fetch position can run ahead of the handler must not do so, because it would skip unprocessed records.
 */
export function describeMarkers(profile: Profile): readonly string[] {
  if (isFunction(profile)) return [];
  if (findSubstitutes(profile).position !== undefined) {
    return [
      `${markerProblem} This client cannot tell whether it still holds unprocessed records, so do not advance the offset past a marker. See "Offset out of range" in the dedup-planner manual.`,
    ];
  }
  return [
    `${markerProblem} So once a minute, if every fetched record of the partition is committed, compare the consumer's position minus 1 with the offset of the preceding record. If it is higher, advance the stored offset to it, without a key or an effect. It then counts as the preceding record.`,
    "Never advance to the partition's end offset, because that skips unread records. Do not pass markers if your client's position can include records that your handler has yet to receive. With the poll of the Java client or librdkafka, it cannot.",
  ];
}
