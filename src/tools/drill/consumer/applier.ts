import { randomUUID } from 'node:crypto';
import { randomKey } from '../../connections/scratch-values.ts';
import { createdAt } from '../../connections/scratch-name.ts';
import type { Column } from '../../../model/inputs.ts';
import type { Delivery } from '../brokers/message.ts';
import { applyClaimed } from './claim.ts';
import type { Application, ConsumerConfig } from './config.ts';
import type { Hooks } from './hooks.ts';
import type { Pool } from './pool.ts';
import { applyMessage, type ApplyOutcome, execute, isTransient, type Values } from './transaction.ts';

export interface ApplyResult {
  readonly outcome: ApplyOutcome;
  /** The offset to continue from, if it is not the next one. */
  readonly seekTo?: number;
}

/** A consumer's offsets in one partition. */
interface Cursor {
  /** The offset of the last record that this consumer applied, or the stored offset before it has applied any. */
  applied: number;
  /** The last record delivered, applied or not. */
  last: number;
  /**
   * The offset before `last`. The fence is the check that the stored offset still has this value when it is updated.
   */
  previous: number;
}

/**
 * Added to the key of a resend to simulate keys that change between attempts (`unstable-key`). It exceeds every message
 * number, so the result collides with no other key.
 */
const resendKeyOffset = 100_000_000;

/** Moves the cursor to a delivered record. A retry of the same record leaves `previous` unchanged. */
function advance(cursor: Cursor, offset: number): void {
  if (offset === cursor.last) return;
  cursor.previous = cursor.last;
  cursor.last = offset;
}

type Offsets = NonNullable<Application['offsets']>;

/**
 * The bind parameters of the offset statements. If the table stores shard sequence numbers as text, offset n is written
 * as n + 1, and -1 (before the first record) as the empty string.
 */
function buildOffsetParameters({ isNumeric }: Offsets, partition: number, offset: number, previous: number): Values {
  if (isNumeric) return { partition_number: partition, offset, previous };
  const write = (value: number): string => (value < 0 ? '' : String(value + 1));
  return { shard_id: String(partition), offset: write(offset), previous: write(previous) };
}

/** Applies the messages of one queue or topic, and tracks its stored offsets. */
export class Applier {
  readonly #config: ConsumerConfig;
  readonly #pool: Pool;
  readonly #constants: Values;
  readonly #cursors = new Map<number, Cursor>();

  constructor(config: ConsumerConfig, pool: Pool, topic: string) {
    this.#config = config;
    this.#pool = pool;
    const time = createdAt(config.schema);
    const eventTime = { event_time: time.toISOString(), event_time_epoch: time.getTime() / 1000 };
    // A drill never recreates or truncates a topic, so its name identifies the log and every offset is in range.
    const log = { topic, log_id: topic, first_offset: 0, end_offset: Number.MAX_SAFE_INTEGER };
    this.#constants = { amount: 1, handler: 'drill', consumer_group: 'drill', ...eventTime, ...log };
  }

  /** After a rebalance, the stored offsets must be read again. */
  resetOffsets(): void {
    this.#cursors.clear();
  }

  /** Moves past a failed record without applying it, like a client that only logs errors. */
  async #skip({ position }: Delivery): Promise<void> {
    const { offsets } = this.#config.application;
    if (offsets !== undefined && position !== undefined)
      advance(await this.#loadCursor(offsets, position.partition), position.offset);
  }

  async apply(delivery: Delivery, hooks: Hooks): Promise<ApplyResult> {
    try {
      return await this.#apply(delivery, hooks);
    } catch (error) {
      if (isTransient(error)) return { outcome: 'transaction ended' };
      throw error;
    }
  }

  async #apply(delivery: Delivery, hooks: Hooks): Promise<ApplyResult> {
    const { application } = this.#config;
    const { offsets, claims } = application;
    const values = { ...this.#constants, account: delivery.message, ...this.#createKey(delivery) };
    if (claims !== undefined) {
      const attempt = { ...values, claim_token: this.#encode('uuid', randomUUID()) };
      return { outcome: await applyClaimed(this.#pool, claims, application.transaction, attempt, hooks) };
    }
    if (!(await hooks.work())) {
      await this.#skip(delivery);
      return { outcome: 'failed' };
    }
    if (offsets === undefined || delivery.position === undefined) {
      return { outcome: await applyMessage(this.#pool, application, values, hooks) };
    }
    const { partition, offset } = delivery.position;
    const cursor = await this.#loadCursor(offsets, partition);
    if (offset <= cursor.applied) return { outcome: 'position passed' };
    // The broker's committed offset may be ahead of the stored offset, which is authoritative, so seek back. The
    // outcome 'another owner' stands for any offset mismatch.
    if (offset > cursor.last + 1) return { outcome: 'another owner', seekTo: cursor.last + 1 };
    advance(cursor, offset);
    // To simulate a consumer without the fence, expect whatever offset is stored now, so that the update overwrites it.
    const previous = application.deviations.includes('no-fence')
      ? await this.#readOffset(offsets, partition)
      : cursor.previous;
    const outcome = await applyMessage(
      this.#pool,
      application,
      { ...values, ...buildOffsetParameters(offsets, partition, offset, previous) },
      hooks,
    );
    if (outcome !== 'another owner') {
      cursor.applied = offset;
      return { outcome };
    }
    this.#cursors.delete(partition);
    return { outcome, seekTo: (await this.#loadCursor(offsets, partition)).applied + 1 };
  }

  async #loadCursor(offsets: Offsets, partition: number): Promise<Cursor> {
    const known = this.#cursors.get(partition);
    if (known !== undefined) return known;
    const applied = await this.#readOffset(offsets, partition);
    const cursor = { applied, last: applied, previous: applied };
    this.#cursors.set(partition, cursor);
    return cursor;
  }

  #readOffset(offsets: Offsets, partition: number): Promise<number> {
    const values = { ...this.#constants, ...buildOffsetParameters(offsets, partition, -1, -1) };
    return this.#pool.use(async (session) => {
      for (const statement of offsets.start) await execute(session, statement, values);
      const stored = Number((await execute(session, offsets.resume, values)).rows[0]?.['applied_offset']);
      return offsets.isNumeric ? stored : stored - 1;
    });
  }

  #createKey({ message, isResend }: Delivery): Values {
    const { application } = this.#config;
    // Start at 1, because the table that `ddl` generates rejects the key 0.
    const id = 1 + message + (isResend && application.deviations.includes('unstable-key') ? resendKeyOffset : 0);
    return Object.fromEntries(
      Object.entries(application.key).map(([name, column]) => [name, this.#encode(column.type, randomKey(column, id))]),
    );
  }

  #encode(type: Column['type'], text: string): string | Buffer {
    const isBinary = type === 'bytes' || (type === 'uuid' && this.#config.database.kind === 'mysql');
    return isBinary ? Buffer.from(text.replaceAll('-', ''), 'hex') : text;
  }
}
