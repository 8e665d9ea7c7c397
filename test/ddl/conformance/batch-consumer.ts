import type { DdlDialect } from '../../../src/ddl/index.ts';
import { errorCode } from '../error-code.ts';
import type { Connection, Result, Row } from '../servers.ts';
import { type Borrow, isListedAsInvalid, printFiles, printShort } from './sql.ts';

export interface BatchDatabase {
  readonly name: string;
  readonly dialect: DdlDialect;
  readonly open: () => Promise<Borrow>;
}

/** A message. Its effect stores `id`, so the effects show which of several duplicates was applied. */
export interface Delivery extends Row {
  readonly id: number;
}

/** The position of a batch in its partition. */
export interface Span extends Row {
  readonly previous: number | string;
  readonly first_record_offset: number | string;
  readonly offset: number | string;
}

/** A consumer that runs the printed queries as their comments say. */
export interface BatchConsumer {
  readonly borrow: Borrow;
  readonly execute: (name: string, values?: Row) => Promise<Result>;
  /** One batch transaction. Returns the ids of the new messages. `pause` runs before the commit. */
  readonly run: (
    batch: readonly Delivery[],
    spans?: readonly Span[],
    pause?: () => Promise<void>,
  ) => Promise<readonly number[] | 'fenced'>;
  /** The retry after an error. Returns the outcome of each message. */
  readonly runSingly: (batch: readonly Delivery[]) => Promise<readonly string[]>;
  readonly listEffects: () => Promise<readonly number[]>;
}

const source = { consumer_group: 'ledger', topic: 'payments', log_id: 'log-1', partition_number: 0, shard_id: 's' };

export const now = new Date();

function addTime(message: Delivery): Delivery {
  const time = message['time'] instanceof Date ? message['time'] : now;
  return { ...message, event_time: time.toISOString(), event_time_epoch: time.getTime() / 1000 };
}

async function applyEffects({ query }: Connection, messages: readonly Delivery[]): Promise<void> {
  if (messages.length > 0) await query(`INSERT INTO effect VALUES ${messages.map(({ id }) => `(${id})`).join(', ')}`);
}

async function transact<Value>(connection: Connection, work: () => Promise<Value>): Promise<Value> {
  try {
    return await work();
  } finally {
    await connection.query('ROLLBACK');
  }
}

/** Installs what `ddl` prints for a batch of 50. An effect with a negative id fails. */
export async function installBatches({ dialect, open }: BatchDatabase, flags: string): Promise<BatchConsumer> {
  const print = flags.includes('--short') ? printShort : printFiles;
  const { schema, queries } = await print(
    `--database ${dialect} --throughput 10/s --set inbox.messagesPerTransaction=50 ${flags.replace(' --short', '')}`,
  );
  const borrow = await open();
  await borrow(({ runScript }) => runScript(`${schema}CREATE TABLE effect (id integer CHECK (id >= 0));\n`));
  const find = (name: string) => queries.find((query) => query.name === name);
  function execute(connection: Connection, name: string, values: Row = {}): Promise<Result> {
    const query = find(name);
    if (query === undefined) throw new Error(`no query ${name} was printed`);
    const all: Row = { ...source, ...values };
    return connection.query(
      query.sql,
      query.parameters.map((parameter) => all[parameter] ?? null),
    );
  }
  async function selectNew(connection: Connection, name: string, batch: readonly Delivery[]) {
    const arrays = (find(name)?.parameters ?? []).map((parameter): [string, unknown] => [
      parameter,
      batch.map((message) => message[parameter.slice(0, -1)] ?? null),
    ]);
    const { rows } = await execute(connection, name, {
      ...Object.fromEntries(arrays),
      messages: JSON.stringify(batch),
    });
    if (rows.length !== batch.length || rows.some(({ place }, at) => Number(place) !== at + 1))
      throw new Error('not one row per message');
    return batch.filter((_, at) => Number(rows[at]?.['is_new']) === 1);
  }
  const tables = ['inbox', 'retried_inbox'].filter((table) => find(`insert_${table}_batch`));

  const run: BatchConsumer['run'] = (given, spans = [], pause) =>
    borrow(async (connection) => {
      const batch = given.map(addTime);
      const members = new Map<string, readonly Delivery[]>(
        tables.map((table) => [table, batch.filter((message) => (message['table'] ?? 'inbox') === table)]),
      );
      if (dialect === 'mysql') {
        for (const [table, messages] of members)
          members.set(table, await selectNew(connection, `find_new_${table}_keys`, messages));
      }
      await execute(connection, 'begin');
      return transact(connection, async () => {
        for (const span of spans) {
          if ((await execute(connection, 'advance_batch_offset', span)).changed === 0) return 'fenced';
        }
        for (const [table, messages] of members) {
          const name = `insert_${table}_batch`;
          if (dialect === 'postgres') members.set(table, await selectNew(connection, name, messages));
          else {
            const { changed } = await execute(connection, name, { new_messages: JSON.stringify(messages) });
            if (changed !== messages.length) throw new Error('not one row per message');
          }
        }
        const inserted = new Set([...members.values()].flat());
        const fresh = batch.filter((message) => tables.length === 0 || inserted.has(message));
        await applyEffects(connection, fresh);
        await pause?.();
        await execute(connection, 'commit');
        return fresh.map(({ id }) => id);
      });
    });

  const runOne = (message: Delivery): Promise<string> =>
    borrow((connection) =>
      transact(connection, async () => {
        await execute(connection, 'begin');
        try {
          if ((await execute(connection, 'insert_inbox_key', addTime(message))).changed === 0) return 'duplicate';
        } catch (error) {
          if (errorCode(error) === '1062') return 'duplicate';
          if (isListedAsInvalid(find('insert_inbox_key')?.notes ?? '', error)) return 'invalid';
          throw error;
        }
        try {
          await applyEffects(connection, [message]);
        } catch {
          return 'failed';
        }
        await execute(connection, 'commit');
        return 'applied';
      }),
    );

  return {
    borrow,
    run,
    execute: (name, values) => borrow((connection) => execute(connection, name, values)),
    runSingly: async (batch) => {
      const outcomes: string[] = [];
      for (const message of batch) outcomes.push(await runOne(message));
      return outcomes;
    },
    listEffects: () =>
      borrow(async ({ query }) => (await query('SELECT id FROM effect ORDER BY id')).rows.map(({ id }) => Number(id))),
  };
}
