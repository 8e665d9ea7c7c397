import { randomUUID } from 'node:crypto';
import { onTestFinished } from 'vitest';
import { renderDdl } from '../../../src/ddl/index.ts';
import { renderDdl as renderWithSteps } from '../../../src/index.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { install } from '../database.ts';
import type { Row, Server } from '../servers.ts';
import type { Session } from '../session.ts';
import { createTopic, type Partition } from './topic.ts';

interface Delivery {
  readonly offset: number;
  readonly key: string;
}

/** A consumer of one partition that uses only the printed statements and client settings. Message n adds 1 to account n. */
class Consumer {
  readonly #session: Session;
  readonly #partition: Partition;
  readonly #settings: readonly string[];
  readonly #group: string;
  #client = '';
  #previous = -1;
  #needsOffsets: boolean;
  /** The call that gives the end offset for a progress report. The consumer's own is the obvious one. */
  endCall: string;
  /** The call whose result minus 1 is stored after a batch. Without one, the stored offset stays at the last record. */
  markerCall: string | undefined;
  pollCall: 'poll' | 'pollOnce' = 'poll';
  /** The form in which it passes the topic id. */
  spellId = (id: string): string => id;
  /** The messages whose effect fails. */
  failing: readonly number[] = [];
  /** The event time of a message, for a table with time partitions. */
  eventTimeOf = (_message: number): string | null => null;
  /** The messages that it rejected because their partition was dropped. */
  readonly expired: string[] = [];

  constructor(session: Session, partition: Partition, settings: readonly string[], group: string, script: string) {
    this.#session = session;
    this.#partition = partition;
    this.#settings = settings;
    this.#group = group;
    this.#needsOffsets = !session.has('advance') && script.includes('Start only a new service at the first offset');
    this.endCall = /Use (Admin\.\w+)/.exec(session.readNotes('clock'))?.[1] ?? 'consumer.endOffsets';
    this.markerCall = /compare the consumer's (position) minus 1/.exec(script.replaceAll('\n-- ', ' '))?.[1];
  }

  async #identify(): Promise<Row> {
    const { topic, number } = this.#partition;
    const logId = this.spellId(await this.#partition.run('id'));
    return { consumer_group: this.#group, handler: this.#group, topic, partition_number: number, log_id: logId };
  }

  async execute(statement: string, values: Row = {}): Promise<void> {
    await this.#session.execute(statement, { ...(await this.#identify()), ...values });
  }

  /** Starts as a new process would. */
  async start(): Promise<void> {
    const [session, partition] = [this.#session, this.#partition];
    const client = (this.#client = randomUUID());
    const range = await partition.readRange();
    const hasOffsets = session.has('resume');
    await this.execute(hasOffsets ? 'start' : 'register', { offset: range.first_offset - 1 });
    if (this.#needsOffsets) await partition.run('rewind', this.#group, range.first_offset);
    this.#needsOffsets = false;
    await partition.run('open', client, ...this.#settings, ...(hasOffsets ? [] : [`group.id=${this.#group}`]));
    onTestFinished(async () => void (await partition.run('close', client)));
    if (hasOffsets) await this.#resume();
  }

  async #resume(): Promise<void> {
    this.#previous = await this.#session.resume({
      ...(await this.#identify()),
      ...(await this.#partition.readRange()),
    });
    await this.#partition.run('seek', this.#client, this.#previous + 1);
  }

  async poll(): Promise<readonly Delivery[]> {
    const records = (await this.#partition.run(this.pollCall, this.#client)).matchAll(/(\d+):(\d+)/g);
    return Array.from(records, ([, offset, key = '']) => ({ offset: Number(offset), key }));
  }

  /** Handles everything that is in the partition as one batch, and reports its progress. */
  async drain(action: 'apply' | 'dead-letter' | 'skip' = 'apply'): Promise<void> {
    const session = this.#session;
    const [clock] = session.has('clock') ? await session.rows('clock') : [];
    const end = clock && Number(await this.#partition.run(this.endCall, this.#client));
    const records = await this.poll();
    const row = await this.#identify();
    const last = records.at(-1)?.offset;
    const states = new Map<string | null, unknown>();
    for (const time of new Set(records.map(({ key }) => this.eventTimeOf(Number(key)))))
      if (session.has('ensure')) states.set(time, await session.ensure(time));
    await session.begin();
    if (last !== undefined && session.has('advance') && !(await session.advance(last, this.#previous, row))) {
      await session.rollback();
      await this.#resume();
      return this.drain(action);
    }
    for (const { offset, key } of records) {
      const isExpired = states.get(this.eventTimeOf(Number(key))) === 'expired';
      const fails = isExpired || this.failing.includes(Number(key));
      if (isExpired) this.expired.push(key);
      if (action === 'apply' && !fails) await this.#apply(key);
      if ((action === 'dead-letter' || fails) && session.has('file'))
        await session.execute('file', { ...row, offset, reason: 'failed', message_key: key, payload: key });
    }
    await session.commit();
    this.#previous = last ?? this.#previous;
    if (this.markerCall !== undefined) {
      const marker = Number(await this.#partition.run(this.markerCall, this.#client)) - 1;
      if (marker > this.#previous && (await session.advance(marker, this.#previous, row))) this.#previous = marker;
    }
    if (end !== undefined && Number(await this.#partition.run('position', this.#client)) >= end)
      await session.execute('progress', { ...row, ...clock, offset: this.#previous });
    if (!session.has('advance')) await this.#partition.run('commit', this.#client);
  }

  /** Fails on every new message and forwards it, without storing the offset. */
  async forward(retries: Partition): Promise<void> {
    for (const { key } of await this.poll()) {
      await this.#session.begin();
      if ((await this.#session.remember(null, key)) === 'new') await retries.send(Number(key), Number(key));
      await this.#session.rollback();
    }
  }

  async run(): Promise<void> {
    await this.start();
    await this.drain();
  }

  async redrive(rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      const values = Object.fromEntries(Object.entries(row).map(([name, value]) => [name, String(value)]));
      await this.#session.begin();
      if ((await this.#session.execute('redrive', values)).changed === 1) await this.#apply(String(row['payload']));
      await this.#session.commit();
    }
  }

  async #apply(key: string): Promise<void> {
    const session = this.#session;
    const isNew =
      !session.has('remember') || (await session.remember(this.eventTimeOf(Number(key)), key, this.#group)) === 'new';
    if (isNew) await session.effect(1, Number(key));
  }
}

/** Installs the script of a plan, with a new topic and its consumer. */
export async function deploy(server: Server, plan: Plan) {
  const session = await (await install(server, plan)).session();
  await session.run(`INSERT INTO account VALUES ${Array.from({ length: 399 }, (_, id) => `(${id + 2}, 0)`).join()}`);
  const script = renderDdl(plan, server.dialect);
  const [steps = ''] =
    /Consumer: .*?(?= (?:Cleanup|Required): )/.exec(renderWithSteps(plan, server.dialect).replaceAll('\n-- ', ' ')) ??
    [];
  const required = steps.matchAll(/(auto\.offset\.reset|isolation\.level)=(?:\w+ or )?(\w+)/g);
  const printed = Array.from(required, ([, name, value]) => `${name}=${value}`);
  const topic = await createTopic();
  const addConsumer = (partition: Partition, group = 'ledger', settings = printed) =>
    new Consumer(session, partition, settings, group, `${steps}\n${script}`);
  const count = async (from: string) => Number((await session.numbers(`SELECT count(*) FROM ${from}`))[0]);
  const tables = ['account', 'inbox', ...(session.has('advance') ? ['consumer_position'] : [])];
  return {
    session,
    topic,
    settings: printed,
    consumer: addConsumer(topic),
    addConsumer,
    count,
    tally: async () => ({
      once: await count('account WHERE balance = 1'),
      more: await count('account WHERE balance > 1'),
    }),
    /** Lets time pass by ageing the rows. Then the consumers that are up report their progress, and cleanup runs. */
    wait: async (milliseconds: number, ...running: readonly Consumer[]) => {
      const interval = `INTERVAL '${milliseconds / 1000}' SECOND`;
      await session.run(`UPDATE inbox SET received_at = received_at - ${interval}`);
      await session.run(`UPDATE consumer_position SET consumed_until = consumed_until - ${interval}`);
      for (const consumer of running) await consumer.drain();
      await session.execute('clean');
    },
    /** Copies the tables, and returns the function that restores them. */
    backUp: async () => {
      for (const table of tables) await session.run(`CREATE TABLE saved_${table} AS SELECT * FROM ${table}`);
      return async () => {
        for (const table of tables) {
          await session.run(`DELETE FROM ${table}`);
          await session.run(`INSERT INTO ${table} SELECT * FROM saved_${table}`);
        }
      };
    },
  };
}
