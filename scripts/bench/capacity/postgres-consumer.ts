import type { Client } from 'pg';
import { bindValues } from '../../../src/ddl/script.ts';
import { fillTable, vacuum } from './postgres-aging.ts';
import { countReads } from './postgres-counters.ts';
import type { Workload } from './postgres-workload.ts';

const accounts = 200;
const source = { consumer_group: 'billing', topic: 'payments', log_id: 'q1Sh-9_ISia_zwGINzRvyQ' };

export interface ConsumerOptions {
  /** The simulated time of one `run`. */
  readonly seconds: number;
  readonly runs: number;
  /** False if max_wal_size starts the checkpoints. */
  readonly forcesCheckpoints: boolean;
  /** Runs the transaction without the statements of the design. */
  readonly effectOnly?: boolean;
}

export interface Consumer {
  /** Processes the next messages with the maintenance that is due, and ends on a checkpoint if it forces them. */
  readonly run: () => Promise<{ readonly messages: number; readonly vacuumReads: number }>;
}

/** Installs the printed SQL in an empty database and warms it up. Messages drive the clock, so speed does not matter. */
export async function startConsumer(client: Client, workload: Workload, options: ConsumerOptions): Promise<Consumer> {
  const { script, rate, batch, partitions, checkpointSeconds } = workload;
  const { seconds, runs, forcesCheckpoints, effectOnly = false } = options;
  const keys = effectOnly ? undefined : workload.keys;
  const printed = script.parts.flatMap((part) => part.application);
  const statements = effectOnly ? printed.filter(({ name }) => ['begin', 'effect', 'commit'].includes(name)) : printed;

  /** Runs a statement, prepared, if the design has it. */
  async function execute(name: string, parameters: Readonly<Record<string, unknown>> = {}): Promise<void> {
    const statement = statements.find((candidate) => candidate.name === name);
    if (statement === undefined) return;
    const { sql, values } = bindValues(statement, { ...source, ...parameters });
    const { rowCount } = await client.query({ name, text: sql, values: [...values] });
    if (rowCount === 0) throw new Error(`This statement changed no row: ${sql}`);
  }

  await client.query(`CREATE TABLE account (id integer PRIMARY KEY, balance bigint NOT NULL) WITH (fillfactor = 50);
    INSERT INTO account SELECT id, 0 FROM generate_series(0, ${accounts - 1}) id`);
  for (const sql of script.parts.flatMap((part) => part.setup)) await client.query(sql);
  const offsets = Array.from({ length: partitions }, () => -1);
  for (const [partition_number, offset] of offsets.entries()) await execute('start', { partition_number, offset });

  // Checkpoints fall between vacuums, as they would on independent timers.
  const warmUp = Math.min(checkpointSeconds, keys?.vacuumSeconds ?? Infinity) / 2;
  const filled = keys ? await fillTable(client, keys, warmUp + runs * seconds) : { nextKey: 0, time: 0 };
  const share = (keys?.insertsPerSecond ?? 0) / rate;
  const event_time = new Date(filled.time * 1000);
  let messages = 0;
  let vacuumReads = 0;

  async function runTransaction(): Promise<void> {
    const partition_number = (messages / batch) % partitions;
    const previous = offsets[partition_number] ?? -1;
    offsets[partition_number] = previous + batch;
    await execute('begin');
    await execute('limit idle');
    await execute('advance', { partition_number, previous, offset: previous + batch });
    for (const end = messages + batch; messages < end; messages++) {
      const key = Math.floor(messages * share);
      if (keys && key < Math.floor((messages + 1) * share)) {
        await execute('remember', { message_key: keys.createKey(filled.nextKey + key), event_time });
      }
      await execute('effect', { amount: 1, account: messages % accounts });
    }
    await execute('commit');
  }

  async function cleanUp(): Promise<void> {
    const consumed_until = new Date((filled.time + messages / rate) * 1000);
    for (const [partition_number, offset] of offsets.entries()) {
      await execute('progress', { consumed_until, partition_number, offset });
    }
    for (const name of ['clean', 'make', 'drop']) await execute(name, { consumed_until });
  }

  function isDue(interval: number, first = 0): boolean {
    const count = (sent: number): number => Math.floor((sent - first * rate) / Math.round(interval * rate));
    return count(messages) > count(messages - batch);
  }

  async function runUntil(time: number): Promise<void> {
    for (let left = time * rate - messages; left > 0; left -= batch) {
      await runTransaction();
      if (keys && isDue(keys.cleanup.intervalSeconds)) await cleanUp();
      if (keys && isDue(keys.vacuumSeconds)) vacuumReads += await countReads(client, () => vacuum(client, keys));
      if (forcesCheckpoints && isDue(checkpointSeconds, warmUp)) await client.query('CHECKPOINT');
    }
  }

  await runUntil(warmUp);
  let finished = 0;
  return {
    async run() {
      const before = messages;
      vacuumReads = 0;
      await runUntil(warmUp + ++finished * seconds);
      return { messages: messages - before, vacuumReads };
    },
  };
}
