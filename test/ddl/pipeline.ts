import { expect } from 'vitest';
import { type Database, day, hour, printTime } from './database.ts';
import type { Row } from './servers.ts';
import type { Session } from './session.ts';

export const window = 3 * hour;

/** Simulated time runs in the past, because the routines never expire keys ahead of the real clock. */
const [start, end] = [Date.parse('2010-01-01T00:00:00Z'), '2020-01-01'];

export type Crash = 'none' | 'before commit' | 'after commit';

interface Delivery {
  readonly id: number;
  readonly partition: number;
  readonly offset: number;
  readonly eventTime: number;
  readonly publishedAt: number;
}

/** One handler reading one partition. */
interface Reader {
  readonly handler: number;
  readonly partition: number;
  acknowledged: number;
  report?: { readonly time: number; readonly lastOffset: number } | undefined;
}

const handlers = [0, 1];
const accountOf = (id: number, handler: number): number => 10 * (id + 1) + handler;
const rowOf = ({ handler, partition }: Reader): Row => ({
  consumer_group: `handler-${handler}`,
  handler: `handler-${handler}`,
  partition_number: partition,
});

/** A simulated broker and clock, with consumers that follow the printed script on a real database. */
export class Pipeline {
  readonly readers: readonly Reader[] = handlers.flatMap((handler) =>
    [0, 1].map((partition) => ({ handler, partition, acknowledged: -1 })),
  );
  readonly outcomes = new Set<string>();
  readonly #database: Database;
  readonly #originals: Delivery[] = [];
  readonly #log: Delivery[] = [];
  readonly #rejected = new Set<number>();
  readonly #hasOffsets: boolean;
  readonly #isPartitioned: boolean;
  #session: Session;
  #now = start;

  constructor(database: Database, session: Session) {
    this.#database = database;
    this.#session = session;
    this.#hasOffsets = session.has('advance');
    this.#isPartitioned = session.has('ensure');
  }

  async start(): Promise<void> {
    await this.#session.run('DELETE FROM account');
    if (!this.#hasOffsets) return;
    for (const reader of this.readers) await this.#session.execute('start', { ...rowOf(reader), offset: -1 });
  }

  async publish(partition: number, clockError: number): Promise<void> {
    const id = this.#originals.length;
    this.#originals.push(this.#append(id, partition, this.#now + clockError));
    await this.#session.run(
      `INSERT INTO account VALUES ${handlers.map((handler) => `(${accountOf(id, handler)}, 0)`).join(', ')}`,
    );
  }

  /** A plain table covers any timestamp within the window. A partitioned one covers the same timestamp at any age. */
  resend(pick: number, partition: number): void {
    const covered = this.#originals.filter(
      ({ publishedAt }) => this.#isPartitioned || this.#now - publishedAt <= window,
    );
    const original = covered[pick % covered.length];
    if (original !== undefined)
      this.#append(original.id, partition, this.#isPartitioned ? original.eventTime : this.#now);
  }

  async wait(duration: number): Promise<void> {
    await this.#session.run(`UPDATE inbox SET received_at = '${printTime(this.#now)}' WHERE received_at > '${end}'`);
    this.#now += duration;
  }

  async deliver(reader: Reader, crash: Crash): Promise<void> {
    const next = this.#next(reader);
    if (next === undefined) return;
    await this.#apply(reader, next, reader.acknowledged, crash);
    if (crash === 'none') {
      reader.acknowledged = next.offset;
      return;
    }
    this.#session.crash();
    this.#session = await this.#database.session();
    reader.report = undefined;
    if (this.#hasOffsets) reader.acknowledged = await this.#session.resume(rowOf(reader));
  }

  async drain(readers: readonly Reader[]): Promise<void> {
    for (const reader of readers) while (this.#next(reader) !== undefined) await this.deliver(reader, 'none');
  }

  /** Delivers acknowledged messages again. A plain inbox covers only those within its window. */
  async replay(reader: Reader): Promise<void> {
    let previous = -1;
    for (const delivery of this.#deliveries(reader).filter(({ offset }) => offset <= reader.acknowledged)) {
      const age = this.#now - (this.#originals[delivery.id]?.publishedAt ?? 0);
      if (this.#hasOffsets || this.#isPartitioned || age <= window) {
        await this.#apply(reader, { ...delivery, publishedAt: this.#now }, previous, 'none');
      }
      previous = delivery.offset;
    }
  }

  /** Reports even when behind: the statement must then change nothing. */
  async report(readers: readonly Reader[]): Promise<void> {
    if (!this.#hasOffsets) return;
    for (const reader of readers) {
      reader.report ??= { time: this.#now, lastOffset: this.#deliveries(reader).at(-1)?.offset ?? -1 };
      const { time, lastOffset } = reader.report;
      await this.#session.execute('progress', {
        ...rowOf(reader),
        consumed_until: printTime(time),
        offset: lastOffset,
      });
      if (reader.acknowledged >= lastOffset) reader.report = undefined;
    }
  }

  async makePartitions(): Promise<void> {
    if (this.#isPartitioned) await this.#session.makePartitions(printTime(this.#now));
  }

  async expire(): Promise<void> {
    const oldest = printTime(Math.min(...this.readers.map((reader) => this.#next(reader)?.publishedAt ?? this.#now)));
    const before = await this.#countKeys();
    if (this.#isPartitioned) await this.#session.dropPartitions(oldest);
    else if (this.#hasOffsets) await this.#session.execute('clean');
    else await this.#session.execute('clean', { consumed_until: oldest });
    if ((await this.#countKeys()) < before) this.outcomes.add('keys removed');
  }

  /** Every handler applied every message once or rejected it, and all keys expire in the end. */
  async verify(): Promise<void> {
    await this.drain(this.readers);
    expect(await this.#session.numbers('SELECT id FROM account WHERE balance > 1'), 'applied twice').toEqual([]);
    const unapplied = await this.#session.numbers('SELECT id FROM account WHERE balance = 0');
    expect(
      unapplied.filter((account) => !this.#rejected.has(account)),
      'lost',
    ).toEqual([]);
    await this.report(this.readers);
    await this.wait(30 * day);
    await this.report(this.readers);
    await this.expire();
    expect(await this.#countKeys(), 'keys left').toBe(0);
  }

  async #apply(reader: Reader, delivery: Delivery, previous: number, crash: Crash): Promise<void> {
    const session = this.#session;
    await session.begin();
    if (this.#hasOffsets && !(await session.advance(delivery.offset, previous, rowOf(reader)))) {
      this.outcomes.add('fenced');
      return session.rollback();
    }
    const eventTime = printTime(delivery.eventTime);
    const result = await session.remember(eventTime, `order-${delivery.id}`, `handler-${reader.handler}`);
    this.outcomes.add(result);
    if (result === 'no-partition') {
      await session.rollback();
      if ((await session.ensure(eventTime)) === 'ready') return this.#apply(reader, delivery, previous, crash);
      await this.#reject(reader, delivery, previous);
    }
    if (result === 'new') await session.effect(1, accountOf(delivery.id, reader.handler));
    if (crash !== 'before commit') await session.commit();
  }

  async #reject(reader: Reader, { id, offset, eventTime, publishedAt }: Delivery, previous: number): Promise<void> {
    const session = this.#session;
    expect(
      await session.numbers(`SELECT id FROM inbox_watermark WHERE dropped_before > '${printTime(eventTime)}'`),
    ).toEqual([1]);
    // Lag alone must never expire a message, whatever the watermark says.
    expect(publishedAt - eventTime).toBeGreaterThan(window);
    this.outcomes.add('expired');
    this.#rejected.add(accountOf(id, reader.handler));
    await session.begin();
    if (!this.#hasOffsets) return;
    expect(await session.advance(offset, previous, rowOf(reader))).toBe(true);
    await session.execute('file', { ...rowOf(reader), offset, reason: 'expired', message_key: `order-${id}` });
  }

  #append(id: number, partition: number, eventTime: number): Delivery {
    // One counter for both partitions leaves gaps in the offsets of each.
    const delivery = { id, partition, eventTime, offset: this.#log.length, publishedAt: this.#now };
    this.#log.push(delivery);
    return delivery;
  }

  #deliveries(reader: Reader): readonly Delivery[] {
    return this.#log.filter(({ partition }) => partition === reader.partition);
  }

  #next(reader: Reader): Delivery | undefined {
    return this.#deliveries(reader).find(({ offset }) => offset > reader.acknowledged);
  }

  async #countKeys(): Promise<number> {
    return Number((await this.#session.numbers('SELECT count(*) FROM inbox'))[0]);
  }
}
