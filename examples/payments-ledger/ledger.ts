import type { Client } from 'pg';
import { parsePayment } from './payment.ts';
import type { RunQuery } from './queries.ts';

/** A partition of one log. The log id is the topic id, which changes when the topic is recreated. */
export interface LogPartition {
  readonly partition: number;
  readonly logId: string;
}

/** The database side of the consumer: the named queries, and the effect of a payment. */
export class Ledger {
  readonly #database: Client;
  readonly #run: RunQuery;
  readonly #source: { readonly consumer_group: string; readonly topic: string };

  constructor(database: Client, run: RunQuery, group: string, topic: string) {
    this.#database = database;
    this.#run = run;
    this.#source = { consumer_group: group, topic };
  }

  /** Makes a partition start at the offset `next`, unless it has a stored offset. */
  async addPartition(at: LogPartition, next: bigint): Promise<void> {
    await this.#run('add_partition', { ...this.#identify(at), offset: next - 1n });
  }

  /** Returns the stored offset if there is one, without a check of its range: another instance may be moving it. */
  async findOffset(at: LogPartition): Promise<bigint | undefined> {
    try {
      return await this.resumePartition(at, 0n, 2n ** 63n - 1n);
    } catch (error) {
      if (error instanceof Error && error.message.startsWith('The partition is not registered')) return undefined;
      throw error;
    }
  }

  /** Returns the stored offset. Fails if it belongs to another log, or is outside the range. */
  async resumePartition(at: LogPartition, first: bigint, end: bigint): Promise<bigint> {
    const range = { first_offset: first, end_offset: end };
    const { rows } = await this.#run('resume_partition', { ...this.#identify(at), ...range });
    return BigInt(String(rows[0]?.['applied_offset']));
  }

  /** Commits the offset, the key and the effect together. Returns false if the stored offset is not `previous`. */
  async applyRecord(at: LogPartition, previous: bigint, offset: bigint, payload: Buffer | null): Promise<boolean> {
    const record = { ...this.#identify(at), offset };
    await this.#run('begin');
    await this.#run('limit_idle');
    if ((await this.#run('advance_offset', { ...record, previous })).rowCount === 0) {
      await this.#database.query('ROLLBACK');
      return false;
    }
    const payment = parsePayment(payload);
    if ('reason' in payment) {
      await this.#run('insert_dead_record', { ...record, reason: payment.reason, message_key: payment.key, payload });
    } else if ((await this.#run('insert_inbox_key', { message_key: payment.key })).rowCount === 1) {
      await this.#database.query(
        'INSERT INTO account VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET balance = account.balance + $2',
        [payment.account, payment.amount],
      );
    }
    await this.#run('commit');
    if ('reason' in payment)
      console.warn(`Dead-lettered offset ${offset} of partition ${at.partition}: ${payment.reason}`);
    return true;
  }

  /**
   * Advances the offset over transaction markers and aborted records. Otherwise it would be out of range once retention
   * has deleted them. Returns false if the stored offset is not `previous`.
   */
  async passMarkers(at: LogPartition, previous: bigint, offset: bigint): Promise<boolean> {
    return (await this.#run('advance_offset', { ...this.#identify(at), offset, previous })).rowCount === 1;
  }

  async readClock(): Promise<Date> {
    const time = (await this.#run('read_clock')).rows[0]?.['consumed_until'];
    if (!(time instanceof Date)) throw new Error('read_clock returned no time');
    return time;
  }

  /** Returns false if the stored offset is behind `previous`, or belongs to another log. */
  async reportProgress(at: LogPartition, previous: bigint, time: Date): Promise<boolean> {
    const report = { ...this.#identify(at), offset: previous, consumed_until: time };
    return (await this.#run('report_progress', report)).rowCount === 1;
  }

  #identify({ partition, logId }: LogPartition): Record<string, unknown> {
    return { ...this.#source, partition_number: partition, log_id: logId };
  }
}
