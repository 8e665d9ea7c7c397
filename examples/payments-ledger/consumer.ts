// The poll loop. It is the same with any Kafka client.
import type { TopicConsumer } from './kafka.ts';
import type { Ledger } from './ledger.ts';

interface PartitionState {
  /** The offset of the last record or marker passed. Offsets have gaps, so it cannot be derived from the next record's. */
  previous: bigint;
  /** A progress report that waits until the consumer's position reaches `end`. */
  report?: { readonly time: Date; readonly end: bigint } | undefined;
}

type Partitions = ReadonlyMap<number, PartitionState>;

/** Consumes until `stop`, and starts a progress report every `interval` milliseconds. */
export async function consume(
  kafka: TopicConsumer,
  ledger: Ledger,
  interval: number,
  stop: AbortSignal,
): Promise<void> {
  let assignment: readonly number[] = [];
  await kafka.subscribe((partitions) => (assignment = partitions));
  while (!stop.aborted) {
    const assigned = assignment;
    const partitions = await resume(kafka, ledger, assigned);
    await pollWhileOwner(kafka, ledger, partitions, interval, () => assignment === assigned && !stop.aborted);
  }
}

/** Seeks to the stored offsets. The offsets that the group has committed to Kafka play no part. */
async function resume(kafka: TopicConsumer, ledger: Ledger, assigned: readonly number[]): Promise<Partitions> {
  const logId = await kafka.readTopicId();
  const [firsts, ends] = [await kafka.readFirstOffsets(), await kafka.readHighWatermarks()];
  const partitions = new Map<number, PartitionState>();
  for (const partition of assigned) {
    const previous = await ledger.resumePartition({ partition, logId }, find(firsts, partition), find(ends, partition));
    partitions.set(partition, { previous });
  }
  await kafka.seek(new Map([...partitions].map(([partition, { previous }]) => [partition, previous + 1n])));
  return partitions;
}

/** Returns after a rebalance, or when the database rejects an offset. The rest of the poll is then discarded. */
async function pollWhileOwner(
  kafka: TopicConsumer,
  ledger: Ledger,
  partitions: Partitions,
  interval: number,
  isOwner: () => boolean,
): Promise<void> {
  let reportDue = 0;
  while (isOwner()) {
    if (performance.now() >= reportDue) {
      await startReports(kafka, ledger, partitions);
      reportDue = performance.now() + interval;
    }
    const { records, positions } = await kafka.poll();
    // A topic can be recreated without a rebalance. The queries reject the new id.
    const logId = await kafka.readTopicId();
    for (const { partition, offset, value } of records) {
      if (!isOwner()) return;
      const state = find(partitions, partition);
      if (!(await ledger.applyRecord({ partition, logId }, state.previous, offset, value))) return;
      state.previous = offset;
    }
    if (records.length > 0 && isOwner()) await kafka.commit(positions);
    for (const [partition, state] of partitions) {
      // Compare the position, not the last record's offset: a partition can end in a marker or in aborted records.
      const position = find(positions, partition);
      if (state.report === undefined || position < state.report.end) continue;
      // Every record below the position is committed by now. During a rebalance, the client can move the position.
      if (position - 1n > state.previous && isOwner()) {
        if (!(await ledger.passMarkers({ partition, logId }, state.previous, position - 1n))) return;
        state.previous = position - 1n;
      }
      if (!(await ledger.reportProgress({ partition, logId }, state.previous, state.report.time))) return;
      state.report = undefined;
    }
  }
}

/** Keys expire only by these reports. The clock comes first, so every record appended before it is below `end`. */
async function startReports(kafka: TopicConsumer, ledger: Ledger, partitions: Partitions): Promise<void> {
  const time = await ledger.readClock();
  // With the last stable offset, keys would expire while their resends wait behind an open transaction.
  const ends = await kafka.readHighWatermarks();
  // A waiting report is kept. If it were replaced, a consumer that always lags would never complete one.
  for (const [partition, state] of partitions) state.report ??= { time, end: find(ends, partition) };
}

function find<Value>(values: ReadonlyMap<number, Value>, partition: number): Value {
  const value = values.get(partition);
  if (value === undefined) throw new Error(`Unknown partition ${partition}`);
  return value;
}
