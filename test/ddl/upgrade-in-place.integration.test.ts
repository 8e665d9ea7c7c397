import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { renderDdl } from '../../src/index.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import { readSqlBlock } from '../docs/sql-block.ts';
import { createSchema, hour, install, printTime, scriptOf } from './database.ts';
import { planPreset } from './plans.ts';
import { postgres, servers } from './servers.ts';
import { Session } from './session.ts';

const plans = {
  offsets: planPreset('payments-ledger'),
  outbox: planPreset('outbox-to-broker'),
  'inbox-table': planPreset('payments-ledger-queue', { design: 'inbox-table' }),
  'time-partitioned-inbox': planPreset('payments-ledger-queue'),
};
const now = printTime(Date.now());
const listRows = (row: (index: number) => string): string =>
  Array.from({ length: 1000 }, (_, index) => `(${row(index)})`).join();

describe.each(servers)('ddl --upgrade from 0cf7ee7 on $name', (server) => {
  async function installReleased(name: keyof typeof plans) {
    const { schema, connect } = await createSchema(server);
    const session = new Session(await connect(), scriptOf[server.dialect](plans[name]));
    await session.connection.runScript(
      readFileSync(new URL(`released/0cf7ee7-${server.dialect}-${name}.sql`, import.meta.url), 'utf8'),
    );
    await session.run('CREATE TABLE account (id integer PRIMARY KEY, balance integer NOT NULL)');
    const upgrade = (plan: Plan = plans[name], options = {}) =>
      session.connection.runScript(renderDdl(plan, server.dialect, { upgrade: true, ...options }));
    return { schema, session, upgrade };
  }

  test.each(['inbox-table', 'time-partitioned-inbox'] as const)(
    'with claims, the keys of %s count as completed',
    async (design) => {
      const { session: old, upgrade } = await installReleased(design);
      await old.execute('remember', { message_key: 'old', event_time: now });
      const claiming = planPreset('payments-ledger-queue', { design, inbox: { claim: { expiry: '5 min' } } });
      await upgrade(claiming);
      const session = new Session(old.connection, scriptOf[server.dialect](claiming));
      const count = async (name: string, key: string) =>
        (await session.execute(name, { message_key: key, event_time: now })).changed;
      expect([await count('claim', 'new'), await count('take over', 'new')]).toEqual([1, 0]);
      await session.run("UPDATE inbox SET received_at = received_at - INTERVAL '301' SECOND");
      expect([await count('take over', 'old'), await count('remember', 'old')]).toEqual([0, 0]);
      expect([await count('take over', 'new'), await count('remember', 'new'), await count('remember', 'new')]).toEqual(
        [1, 1, 0],
      );
    },
  );

  /** Columns, indexes and routines, without the partitions that depend on the date. */
  async function readCatalog({ connection }: Session, schema: string): Promise<readonly string[]> {
    const queries = [
      `SELECT table_name, column_name, is_nullable, column_default, ${server === postgres ? 'data_type, collation_name, is_identity' : 'column_type, extra'}
       FROM information_schema.columns WHERE table_schema`,
      server === postgres
        ? 'SELECT indexdef FROM pg_indexes WHERE schemaname'
        : 'SELECT table_name, index_name, seq_in_index, column_name, non_unique FROM information_schema.statistics WHERE table_schema',
      'SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema',
    ];
    const rows = [];
    for (const query of queries) rows.push(...(await connection.query(`${query} = '${schema}'`)).rows);
    return rows
      .map((row) =>
        JSON.stringify(row)
          .replaceAll(/(?:\\n| )+/g, ' ')
          .replaceAll(schema, ''),
      )
      .filter((row) => !/inbox_\d{8}/.test(row))
      .toSorted();
  }

  test.each(['offsets', 'outbox', 'inbox-table', 'time-partitioned-inbox'] as const)(
    'gives %s the objects of a new installation and keeps its keys',
    async (name) => {
      const { schema, session, upgrade } = await installReleased(name);
      const [column, value] =
        name === 'time-partitioned-inbox' ? ['event_date', now.slice(0, 10)] : ['received_at', now];
      await session.run(
        `INSERT INTO inbox (message_key, ${column}) VALUES ${listRows((index) => `'key-${index}', '${value}'`)}`,
      );
      await upgrade();
      const fresh = await install(server, plans[name]);
      expect(await readCatalog(session, schema)).toEqual(await readCatalog(await fresh.session(), fresh.schema));
      expect(await session.handle(now, 'key-7')).toBe('duplicate');
      expect(await session.handle(now, 'new')).toBe('applied');
      expect(await session.numbers('SELECT count(*) FROM inbox')).toEqual([1001]);
      await expect(upgrade()).rejects.toThrow(/already upgraded/);
    },
  );

  test('keeps offsets and dead letters, and binds the offsets to a log once', async () => {
    const { schema, session, upgrade } = await installReleased('offsets');
    await session.run(`INSERT INTO consumer_position VALUES ('ledger', 'payments', 0, 41, '${now}', '${now}')`);
    await session.run(`INSERT INTO dead_record VALUES ('ledger', 'payments', 0, 7, 'failed', '${now}')`);
    await upgrade(plans.offsets, { schema });
    await expect(session.resume()).rejects.toThrow(/Run add_partition/);
    for (const logId of ['log-1', 'log-2']) await session.execute('start', { offset: -1, log_id: logId });
    expect(await session.resume()).toBe(41);
    expect(await session.advance(42, 41)).toBe(true);
    expect((await session.execute('redrive', { log_id: '', record_offset: 7 })).changed).toBe(1);
  });

  test('relays waiting events in their order, before new ones', async () => {
    const { session, upgrade } = await installReleased('outbox');
    const event = (index: number) =>
      `'event-${index}', '${printTime(Date.now() - index * hour)}', 'payload', ${index < 3 ? 'NULL' : `'${now}'`}`;
    await session.run(`INSERT INTO outbox VALUES ${listRows(event)}`);
    await upgrade();
    await session.connection.runScript(readSqlBlock('ddl.md', 'Upgrade in place'));
    await session.execute('write event', { event_id: 'a-new-event', topic: 'orders', payload: 'payload' });
    const rows = await session.rows('claim events');
    expect(rows.map((row) => String(row['event_id']))).toEqual(['event-2', 'event-1', 'event-0', 'a-new-event']);
    expect(rows.every(({ topic }) => topic === 'orders')).toBe(true);
    expect(await session.numbers('SELECT count(*) FROM outbox')).toEqual([1001]);
  });

  test.each([
    ['offsets', plans['inbox-table'], /another layout/],
    ['offsets', planPreset('payments-ledger', { workload: { handlers: 2 } }), /another layout/],
    ['inbox-table', plans['time-partitioned-inbox'], /another layout/],
    [
      'time-partitioned-inbox',
      planPreset('payments-ledger-queue', { inbox: { retention: { partition: '2 d' } } }),
      /not 172800 s long/,
    ],
  ] as const)(
    'rejects the upgrade of %s for another layout, and accepts the right one afterwards',
    async (name, other, error) => {
      const { upgrade } = await installReleased(name);
      await expect(upgrade(other)).rejects.toThrow(error);
      await upgrade();
    },
  );
});
