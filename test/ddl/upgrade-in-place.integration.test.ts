import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadProfile, plan as planProfile, renderDdl } from '../../src/index.ts';
import type { Plan } from '../../src/model/results/plan.ts';
import { readSqlBlock } from '../docs/sql-block.ts';
import { nilUuid } from './conformance/handler.ts';
import { createSchema, hour, install, printTime, scriptOf } from './database.ts';
import { planPreset } from './plans.ts';
import { mysqlServers, postgres, type Server, servers, testOn } from './servers.ts';
import { Session } from './session.ts';

// With a stated window, an upgrade gives the routines of a new installation. upgrade-window has the other cases.
const plans = {
  offsets: planPreset('payments-ledger', { inbox: { shortWindow: { length: '12 min' } } }),
  outbox: planPreset('outbox-to-broker', { design: 'stored-offsets', inbox: { shortWindow: { length: '10 h' } } }),
  'inbox-table': planPreset('payments-ledger-queue', { design: 'inbox-table' }),
  'time-partitioned-inbox': planPreset('payments-ledger-queue', { design: 'time-partitioned-inbox' }),
  claim: planPreset('redis-dedup-set', { design: 'claim' }),
  'provider-key': planPreset('notifications'),
  'batched-inbox': planProfile(loadProfile({ file: 'test/released/26f382f/profiles/batched-inbox.yaml' })),
  'short-inbox': planPreset('payments-ledger-queue', { design: 'inbox-table' }),
};
const kinesis = planPreset('payments-ledger', {
  source: { system: 'kinesis' },
  producer: { system: 'kinesis' },
  design: 'stored-offsets',
});
const now = printTime(Date.now());
const listRows = (row: (index: number) => string): string =>
  Array.from({ length: 1000 }, (_, index) => `(${row(index)})`).join();

async function installScript(server: Server, release: string, name: keyof typeof plans) {
  const { schema, connect } = await createSchema(server);
  const session = new Session(await connect(), scriptOf[server.dialect](plans[name]));
  const file = ['26f382f', '58a444e', '35b5c4e'].includes(release)
    ? `../released/${release}/sql/${name}.${server.dialect}.sql`
    : `released/${release}-${server.dialect}-${name}.sql`;
  await session.connection.runScript(readFileSync(new URL(file, import.meta.url), 'utf8'));
  await session.run('CREATE TABLE account (id integer PRIMARY KEY, balance integer NOT NULL)');
  const upgrade = (plan: Plan = plans[name], options = {}) =>
    session.connection.runScript(renderDdl(plan, server.dialect, { upgrade: true, ...options }));
  return { schema, session, upgrade };
}

/** Columns, indexes, constraints and routines, without the partitions that depend on the date. */
async function readCatalog(server: Server, { connection }: Session, schema: string): Promise<readonly string[]> {
  const queries = [
    `SELECT table_name, column_name, is_nullable, column_default, ${server === postgres ? 'data_type, collation_name, is_identity' : 'column_type, extra'}
       FROM information_schema.columns WHERE table_schema`,
    server === postgres
      ? 'SELECT indexdef FROM pg_indexes WHERE schemaname'
      : 'SELECT table_name, index_name, seq_in_index, column_name, non_unique FROM information_schema.statistics WHERE table_schema',
    "SELECT table_name, constraint_name FROM information_schema.table_constraints WHERE constraint_name LIKE '%key_is_set' AND table_schema",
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
    .filter((row) => !/inbox_\d{8}|_invalid_keys/.test(row))
    .toSorted();
}

describe.each(servers)('ddl --upgrade from 0cf7ee7 on $name', (server) => {
  const it = testOn(server);
  const installReleased = (name: keyof typeof plans) => installScript(server, '0cf7ee7', name);

  it.each(['inbox-table', 'time-partitioned-inbox'] as const)(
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

  it.each(['offsets', 'outbox', 'inbox-table', 'time-partitioned-inbox'] as const)(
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
      const catalog = await readCatalog(server, await fresh.session(), fresh.schema);
      expect(await readCatalog(server, session, schema)).toEqual(catalog);
      expect(await session.handle(now, 'key-7')).toBe('duplicate');
      expect(await session.handle(now, 'new')).toBe('applied');
      expect(await session.numbers('SELECT count(*) FROM inbox')).toEqual([1001]);
      await upgrade();
      expect(await readCatalog(server, session, schema)).toEqual(catalog);
    },
  );

  it('keeps offsets and dead letters, and binds the offsets to a log once', async () => {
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

  it('relays waiting events in their order, before new ones', async () => {
    const { session, upgrade } = await installReleased('outbox');
    const event = (index: number) =>
      `'event-${index}', '${printTime(Date.now() - index * hour)}', 'payload', ${index < 3 ? 'NULL' : `'${now}'`}`;
    await session.run(`INSERT INTO outbox VALUES ${listRows(event)}`);
    await upgrade();
    await session.connection.runScript(readSqlBlock('../CHANGELOG.md', 'Tables of 0.1.0'));
    await session.execute('write event', { event_id: 'a-new-event', topic: 'orders', payload: 'payload' });
    const rows = await session.rows('claim events');
    expect(rows.map((row) => String(row['event_id']))).toEqual(['event-2', 'event-1', 'event-0', 'a-new-event']);
    expect(rows.every(({ topic }) => topic === 'orders')).toBe(true);
    expect(await session.numbers('SELECT count(*) FROM outbox')).toEqual([1001]);
  });

  it.each([
    ['offsets', plans['inbox-table'], /another layout/],
    ['offsets', planPreset('payments-ledger', { workload: { handlers: 2 } }), /inbox has another primary key/],
    ['offsets', kinesis, /another layout/],
    ['inbox-table', plans['time-partitioned-inbox'], /another layout/],
    // An empty claim table would accept every message whose key is in the inbox.
    ['inbox-table', plans.claim, /another layout. Use --design inbox-table/],
    [
      'time-partitioned-inbox',
      planPreset('payments-ledger-queue', {
        design: 'time-partitioned-inbox',
        inbox: { retention: { partition: '2 d' } },
      }),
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

describe.each(servers)('ddl --upgrade from 7136128 on $name', (server) => {
  const it = testOn(server);
  const toUuid = (digits: string): string => (server === postgres ? `'${digits}'` : `x'${digits}'`);
  const nil = toUuid('0'.repeat(32));
  const [plain, partitioned] = [
    ['received_at', `'${now}'`],
    ['event_date', `'${now.slice(0, 10)}'`],
  ] as const;
  const inText = (index: number): string => (index === 0 ? "''" : `'key-${index}'`);
  const inUuid = (index: number): string => toUuid(String(index).padStart(32, '0'));

  // The first of the 1,000 keys is the empty one that the release accepted.
  it.each([
    ['offsets', 'inbox', 'message_key', inText, plain],
    ['outbox', 'inbox', 'message_key', inText, plain],
    ['inbox-table', 'inbox', 'message_key', inText, plain],
    ['time-partitioned-inbox', 'inbox', 'message_key', inText, partitioned],
    ['claim', 'claim', 'message_key', inUuid, ['claim_token', nil]],
    ['provider-key', 'provider_call', 'idempotency_key', inText, ['requested_at', `'${now}'`]],
  ] as const)('keeps the rows of %s, and rejects an empty key', async (name, table, key, printKey, [column, value]) => {
    const { schema, session, upgrade } = await installScript(server, '7136128', name);
    const insert = (rows: string) => session.run(`INSERT INTO ${table} (${key}, ${column}) VALUES ${rows}`);
    await insert(listRows((index) => `${printKey(index)}, ${value}`));
    await upgrade();
    await upgrade(plans[name], { schema });
    const fresh = await install(server, plans[name], { qualified: true });
    const withoutRoutines = (rows: readonly string[]) => rows.filter((row) => !/routine_name/i.test(row));
    expect(withoutRoutines(await readCatalog(server, session, schema))).toEqual(
      withoutRoutines(await readCatalog(server, await fresh.session(), fresh.schema)),
    );
    const tables = server === postgres ? [table] : [table, `${table}_invalid_keys`];
    const counts = await session.numbers(tables.map((each) => `SELECT count(*) FROM ${each}`).join(' UNION ALL '));
    expect(counts).toEqual(server === postgres ? [1000] : [999, 1]);
    await expect(insert(`(${printKey(0)}, ${value})`)).rejects.toThrow(`${table}_key_is_set`);
    await expect(insert(`(${printKey(7)}, ${value})`)).rejects.toThrow(/duplicate/i);
  });

  it('keeps offsets, their log and waiting events', async () => {
    const { session, upgrade } = await installScript(server, '7136128', 'outbox');
    await session.execute('start', { offset: 41 });
    for (const event_id of ['b', 'a']) await session.execute('write event', { event_id, payload: 'payload' });
    await upgrade();
    expect([await session.resume(), await session.advance(42, 41)]).toEqual([41, true]);
    expect((await session.rows('claim events')).map((row) => String(row['event_id']))).toEqual(['b', 'a']);
  });

  it('creates a partition that also rejects an empty key', async () => {
    const { session, upgrade } = await installScript(server, '7136128', 'time-partitioned-inbox');
    await upgrade();
    expect(await session.handle('2100-01-01 00:00:00', 'new')).toBe('applied');
    await expect(session.handle('2100-01-01 00:00:00', '')).rejects.toThrow('inbox_key_is_set');
  });

  it('accepts the tables of Kinesis', async () => {
    const session = await (await install(server, kinesis)).session();
    await session.execute('start', { offset: '4'.repeat(56) });
    await session.connection.runScript(renderDdl(kinesis, server.dialect, { upgrade: true }));
    expect(await session.advance('5'.repeat(56), '4'.repeat(56))).toBe(true);
  });
});

describe.each(servers)('ddl --upgrade from 26f382f on $name', (server) => {
  const it = testOn(server);

  it.each([
    ['offsets', 'inbox'],
    ['outbox', 'inbox'],
    ['inbox-table', 'inbox'],
    ['short-inbox', 'inbox'],
    ['batched-inbox', 'inbox'],
    ['time-partitioned-inbox', 'inbox'],
    ['provider-key', 'provider_call'],
  ] as const)('keeps the rows of %s, and rejects the nil UUID', async (name, table) => {
    const { schema, session, upgrade } = await installScript(server, '26f382f', name);
    const insert = (key: string) =>
      session.execute(table === 'inbox' ? 'remember' : 'claim', {
        message_key: key,
        idempotency_key: key,
        event_time: now,
      });
    for (const key of ['a', nilUuid]) await insert(key);
    await upgrade();
    await upgrade(plans[name], { schema });
    for (const key of ['', nilUuid]) await expect(insert(key)).rejects.toThrow(`${table}_key_is_set`);
    const tables = server === postgres ? [table] : [table, `${table}_invalid_keys`];
    const counts = await session.numbers(tables.map((each) => `SELECT count(*) FROM ${each}`).join(' UNION ALL '));
    expect(counts).toEqual(server === postgres ? [2] : [1, 1]);
  });

  // On MySQL, a second replacement would copy the table again.
  it('leaves a current constraint alone', async () => {
    const { session, upgrade } = await installScript(server, '26f382f', 'inbox-table');
    await session.run('ALTER TABLE inbox DROP CONSTRAINT inbox_key_is_set');
    await session.run(
      `ALTER TABLE inbox ADD CONSTRAINT inbox_key_is_set CHECK (message_key NOT IN ('', 'undefined', 'own'))`,
    );
    await upgrade();
    await expect(session.remember(now, 'own')).rejects.toThrow('inbox_key_is_set');
  });
});

describe.each(servers)('ddl --upgrade from 35b5c4e on $name', (server) => {
  const it = testOn(server);

  it.each([
    ['offsets', 'inbox'],
    ['inbox-table', 'inbox'],
    ['time-partitioned-inbox', 'inbox'],
    ['provider-key', 'provider_call'],
  ] as const)('succeeds although %s holds the key undefined, and then rejects it', async (name, table) => {
    const { session, upgrade } = await installScript(server, '35b5c4e', name);
    const insert = (key: string) =>
      session.execute(table === 'inbox' ? 'remember' : 'claim', {
        message_key: key,
        idempotency_key: key,
        event_time: now,
      });
    // What an earlier upgrade left, before the table gained a column or a partition.
    await session.run(`CREATE TABLE ${table}_empty_keys (message_key varchar(9))`);
    for (const key of ['a', 'undefined', 'None']) await insert(key);
    await upgrade();
    await upgrade();
    for (const key of ['undefined', 'null']) await expect(insert(key)).rejects.toThrow(`${table}_key_is_set`);
    const tables = server === postgres ? [table] : [table, `${table}_invalid_keys`];
    const counts = await session.numbers(tables.map((each) => `SELECT count(*) FROM ${each}`).join(' UNION ALL '));
    expect(counts).toEqual(server === postgres ? [3] : [1, 2]);
  });

  it('gives a UUID key a constraint that rejects a padded word', async () => {
    const { session, upgrade } = await installScript(server, '35b5c4e', 'claim');
    const claim_token = server === postgres ? '1'.repeat(32) : Buffer.alloc(16, 1);
    const claim = (message_key: unknown) => session.execute('claim', { message_key, claim_token });
    if (server !== postgres) await claim('undefined');
    await upgrade();
    await expect(claim('undefined')).rejects.toThrow(/claim_key_is_set|invalid input syntax for type uuid/);
    const endsInZeros = 'ab'.padEnd(32, '0');
    expect((await claim(server === postgres ? endsInZeros : Buffer.from(endsInZeros, 'hex'))).changed).toBe(1);
  });

  // On MySQL, a replacement would copy the table, or warn that it is too large.
  it.each(['text', 'bytes', 'uuid', 'bigint'])('leaves the current constraint on a %s key alone', async (type) => {
    const plan = planPreset('payments-ledger-queue', { design: 'inbox-table', inbox: { key: { type } } });
    const { connection } = await (await install(server, plan)).session();
    const script = renderDdl(plan, server.dialect, { upgrade: true });
    const failing = script.replaceAll('CONSTRAINT inbox_key_is_set\n', 'COLUMN message_key integer, ADD $&');
    expect(failing).not.toBe(script);
    await connection.runScript(failing);
  });
});

test.each(mysqlServers)('$name finds a number that 26f382f stored with an exponent', async (server) => {
  const { session, upgrade } = await installScript(server, '26f382f', 'batched-inbox');
  for (const key of [1_735_689_600_123_456, 1_735_689_600_123_457, '1735689600123457', '3e15'])
    await session.connection.query('INSERT INTO inbox (message_key) VALUES (CAST(? AS BINARY))', [key]);
  await upgrade();
  for (const key of ['1735689600123456', '1735689600123457', '3e15'])
    expect(await session.remember(now, key)).toBe('duplicate');
  expect(await session.numbers('SELECT count(*) FROM inbox')).toEqual([4]);
});

describe.each(servers)('claims on $name', (server) => {
  const it = testOn(server);

  it.each(['26f382f', '58a444e', '35b5c4e'])('of %s can be completed after the upgrade', async (release) => {
    const { session, upgrade } = await installScript(server, release, 'claim');
    const uuid = server === postgres ? '1'.repeat(32) : Buffer.alloc(16, 1);
    const claim = { message_key: uuid, claim_token: uuid };
    await session.execute('claim', claim);
    await upgrade();
    expect((await session.execute('complete', claim)).changed).toBe(1);
  });
});

describe.each(mysqlServers)('an upgrade that $name cannot roll back', (server) => {
  test.each([
    ['outbox', plans.outbox],
    [
      'inbox-table',
      planPreset('payments-ledger-queue', { design: 'inbox-table', inbox: { claim: { expiry: '5 min' } } }),
    ],
  ] as const)('of %s is resumed after a failure at each change', async (name, plan) => {
    const { schema, session, upgrade } = await installScript(server, '0cf7ee7', name);
    const script = renderDdl(plan, 'mysql', { upgrade: true });
    // These tables have no constraint to replace.
    const changes = [...script.matchAll(/^ +(?:ALTER TABLE|CREATE INDEX)(?!.*DROP CONSTRAINT)/gm)];
    expect(changes.length).toBeGreaterThan(2);
    for (const { index } of changes) {
      const failing = `${script.slice(0, index)}SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'injected';${script.slice(index)}`;
      await expect(session.connection.runScript(failing)).rejects.toThrow('injected');
    }
    await upgrade(plan);
    const fresh = await install(server, plan);
    expect(await readCatalog(server, session, schema)).toEqual(
      await readCatalog(server, await fresh.session(), fresh.schema),
    );
  });
});
