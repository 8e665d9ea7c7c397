import { setTimeout as sleep } from 'node:timers/promises';
import type { Consumer } from '@platformatic/kafka';
import type { Handler } from './broker.ts';
import { decodePayload, type Delivery, type LogPosition } from './message.ts';
import { listCauses } from './errors.ts';
import type { GroupMember } from './kafka-client.ts';

/** The Java client's max.poll.interval.ms and max.poll.records. */
interface PollLimits {
  readonly pollMilliseconds: number;
  readonly pollRecords: number;
}

const retryMilliseconds = 250;
const maxAttempts = 80;
const fetchWaitMilliseconds = 1000;
const fetchBytes = 1_048_576;

/** An error of the broker that joining again cannot fix, such as a missing ACL or a rejected session timeout. */
const isFatal = (error: unknown): boolean =>
  listCauses(error).some(
    (cause) => 'apiId' in cause && /AUTHORIZATION|AUTHENTICATION|^INVALID_/.test(String(cause.apiId)),
  );

/**
 * A group member on @platformatic/kafka that polls like the Java consumer. The library's message stream is not used,
 * because it cannot seek and keeps buffered records across a rebalance.
 */
export class PollLoop implements GroupMember {
  readonly #createConsumer: () => Consumer;
  readonly #topic: string;
  readonly #limits: PollLimits;
  readonly #handler: Handler;
  #member: Consumer | undefined;
  /** Replaced at every rebalance, which ends the loops of the previous assignment. */
  #assignment: readonly number[] = [];
  #polling: Promise<unknown> = Promise.resolve();
  #failures = 0;
  #hasLeft = false;

  constructor(createConsumer: () => Consumer, topic: string, limits: PollLimits, handler: Handler) {
    this.#createConsumer = createConsumer;
    this.#topic = topic;
    this.#limits = limits;
    this.#handler = handler;
  }

  async start(): Promise<void> {
    if (this.#hasLeft) return;
    const member = this.#createConsumer();
    this.#member = member;
    member.topics.track(this.#topic);
    member.on('consumer:group:rebalance', () => this.#assign(member, []));
    member.on('consumer:group:join', () => this.#assign(member, member.assignments?.[0]?.partitions ?? []));
    member.on('consumer:heartbeat:error', ({ error }) => this.#recover(member, error));
    member.on('error', (error) => this.#recover(member, error));
    await member.joinGroup({}).catch((error: unknown) => this.#rejoin(member, error));
  }

  partitions(): readonly number[] {
    return this.#assignment;
  }

  async commit(offsets: readonly LogPosition[]): Promise<void> {
    await this.#member?.commit({
      offsets: offsets.map(({ partition, offset }) => ({
        topic: this.#topic,
        partition,
        offset: BigInt(offset),
        leaderEpoch: -1,
      })),
    });
  }

  async leave(): Promise<void> {
    this.#hasLeft = true;
    await this.#disconnect();
  }

  async #disconnect(): Promise<void> {
    const member = this.#member;
    this.#member = undefined;
    this.#assignment = [];
    // The coordinator may have removed the member already.
    await member?.close().catch(() => undefined);
  }

  #recover(member: Consumer, error: unknown): void {
    this.#rejoin(member, error).catch(this.#handler.failed);
  }

  async #rejoin(member: Consumer, error: unknown): Promise<void> {
    if (member !== this.#member) return;
    await this.#disconnect();
    this.#failures += 1;
    if (isFatal(error) || this.#failures > maxAttempts) throw error;
    // A member that is stuck on a record stays out of the group until the record is done.
    await Promise.all([this.#polling, sleep(retryMilliseconds)]);
    await this.start();
  }

  #assign(member: Consumer, partitions: readonly number[]): void {
    if (member !== this.#member) return;
    const assignment = [...partitions];
    this.#assignment = assignment;
    this.#handler.assigned();
    const isAssigned = (): boolean => this.#assignment === assignment;
    const poll = (partition: number): Promise<void> =>
      this.#poll(member, partition, isAssigned).catch((error: unknown) => this.#recover(member, error));
    this.#polling = this.#polling.then(() => Promise.all(assignment.map(poll)));
  }

  async #poll(member: Consumer, partition: number, isAssigned: () => boolean): Promise<void> {
    if (!isAssigned()) return;
    const committed = await member.listCommittedOffsets({ topics: [{ topic: this.#topic, partitions: [partition] }] });
    let offset = Math.max(0, Number(committed.get(this.#topic)?.[partition] ?? 0));
    // Fetches use their own connection. A broker answers the requests of one connection in order, so a waiting fetch
    // would delay commits and heartbeats.
    const fetcher = this.#createConsumer();
    fetcher.topics.track(this.#topic);
    try {
      while (isAssigned()) {
        const records = await this.#fetch(fetcher, { partition, offset });
        this.#failures = 0;
        for (const record of records) {
          if (!isAssigned()) return;
          const seekTo = await this.#handle(member, record);
          offset = seekTo ?? record.position.offset + 1;
          if (seekTo !== undefined) break;
        }
        if (records.length > 0) await this.#handler.fetched();
      }
    } finally {
      await fetcher.close();
    }
  }

  /** Runs the handler, and leaves the group if it exceeds the poll interval. Returns the offset to seek to, if any. */
  async #handle(member: Consumer, record: Delivery): Promise<number | undefined> {
    const leave = (): void => this.#recover(member, new Error('the poll interval was exceeded'));
    const timer = setTimeout(leave, this.#limits.pollMilliseconds);
    return this.#handler.handle(record).finally(() => clearTimeout(timer));
  }

  async #fetch(fetcher: Consumer, { partition, offset }: LogPosition): Promise<readonly Required<Delivery>[]> {
    const topic = (await fetcher.metadata({ topics: [this.#topic] })).topics.get(this.#topic);
    const node = topic?.partitions[partition]?.leader;
    if (topic === undefined || node === undefined) throw new Error(`${this.#topic} has no partition ${partition}`);
    const request = {
      partition,
      fetchOffset: BigInt(offset),
      partitionMaxBytes: fetchBytes,
      currentLeaderEpoch: -1,
      lastFetchedEpoch: -1,
    };
    const { responses } = await fetcher.fetch({
      node,
      maxWaitTime: fetchWaitMilliseconds,
      topics: [{ topicId: topic.id, partitions: [request] }],
    });
    return (responses[0]?.partitions[0]?.records ?? [])
      .flatMap(({ firstOffset, records }) =>
        records.map(({ offsetDelta, value }) => ({
          ...decodePayload(String(value)),
          redelivered: false,
          position: { partition, offset: Number(firstOffset) + offsetDelta },
        })),
      )
      .filter(({ position }) => position.offset >= offset)
      .slice(0, this.#limits.pollRecords);
  }
}
