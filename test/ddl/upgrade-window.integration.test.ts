import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import { loadProfile, type Plan, plan, type ProfileValues, renderDdl } from '../../src/index.ts';
import { createSchema, day, hour, install, minute, printTime, scriptOf } from './database.ts';
import { planPreset, unnumberedPlan } from './plans.ts';
import { postgres, type Server, servers, testOn } from './servers.ts';
import { Session } from './session.ts';

const planService = (source: string, values: ProfileValues): Plan =>
  plan(
    loadProfile({
      text: `{ source: { system: ${source} }, effect: { system: postgres }, workload: { throughput: 2000/s } }`,
      values,
    }),
  );

const planOffsets = (values: ProfileValues = {}): Plan => planService('kafka', { design: 'stored-offsets', ...values });
const keepFor = (length: string): ProfileValues => ({ inbox: { shortWindow: { length } } });

async function installScript(server: Server, file: string, planned: Plan, edit = (script: string) => script) {
  const { schema, connect } = await createSchema(server);
  const session = new Session(await connect(), scriptOf[server.dialect](planned));
  const url = new URL(file.replace('DIALECT', server.dialect), import.meta.url);
  await session.connection.runScript(edit(readFileSync(url, 'utf8')));
  return { schema, session };
}

const upgrade = (server: Server, { connection }: Session, planned: Plan, options = {}): Promise<void> =>
  connection.runScript(renderDdl(planned, server.dialect, { upgrade: true, ...options }));

const ages = [5 * minute, 11 * minute, hour, 5 * hour, 30 * hour, 5 * day, 10 * day, 40 * day];

/** Stores one key of each age, runs the cleanup, and returns the greatest age that is left. */
async function findOldestKept(session: Session, table = 'inbox'): Promise<number> {
  const now = Date.now();
  const key = table === 'provider_call' ? 'idempotency_key' : 'message_key';
  if (session.has('advance')) {
    await session.execute('start', { offset: -1 });
    await session.run(`UPDATE consumer_position SET consumed_until = '${printTime(now)}'`);
  }
  for (const age of ages) {
    const time = printTime(now - age);
    const values = { event_time: time, [key]: String(age) };
    if (session.has('drop')) await session.ensure(time);
    if (table === 'claim')
      await session.run(`INSERT INTO claim (message_key, claim_token) VALUES ('${age}', ${printToken(session)})`);
    else await session.execute(table === 'inbox' ? 'remember' : 'claim', values);
    const column = table === 'provider_call' ? 'answered_at' : 'received_at';
    if (!session.has('drop')) await session.run(`UPDATE ${table} SET ${column} = '${time}' WHERE ${key} = '${age}'`);
  }
  await session.execute(session.has('drop') ? 'drop' : 'clean', { consumed_until: printTime(now) });
  const kept = await session.numbers(`SELECT ${key} FROM ${table}`);
  await session.run(`DELETE FROM ${table}`);
  return Math.max(0, ...kept);
}

const printToken = (session: Session): string =>
  session.readNotes('claim').includes('UUID') ? `'${'1'.repeat(32)}'` : `x'${'1'.repeat(32)}'`;

const partitioned = { design: 'time-partitioned-inbox', producer: { stableEventTime: true } };

/** Each is planned with a window of 7 d unless one is stated. */
const designs: readonly (readonly [name: string, table: string, values: ProfileValues])[] = [
  ['an inbox', 'inbox', { design: 'inbox-table' }],
  ['a time-partitioned inbox', 'inbox', partitioned],
  ['claims', 'claim', { design: 'claim', effect: { kind: 'external-call' } }],
  [
    'provider calls',
    'provider_call',
    { design: 'provider-key', effect: { system: 'stripe' }, practices: { callResults: 'stored' } },
  ],
];

describe.each(servers)('ddl --upgrade on $name', (server) => {
  const it = testOn(server);
  const assumed = 'released/7136128-DIALECT-assumed-window.sql';

  it('keeps the 1 d that 0.2.0 assumed, so that resends after 1 h are duplicates', async () => {
    const { session } = await installScript(server, assumed, planOffsets());
    const keys = Array.from({ length: 100 }, (_, index) => `key-${index}`);
    const rows = keys.map((key) => `('${key}', '${printTime(Date.now() - hour)}')`);
    await session.run(`INSERT INTO inbox (message_key, received_at) VALUES ${rows.join()}`);
    await upgrade(server, session, planOffsets({ producer: { upstreamHorizon: '10 min' } }));
    await session.execute('start', { offset: -1 });
    await session.run(`UPDATE consumer_position SET consumed_until = '${printTime(Date.now())}'`);
    await session.execute('clean');
    for (const key of keys) expect(await session.remember(null, key)).toBe('duplicate');
    expect(session.connection.warnings).toEqual([
      expect.stringMatching(/^inbox keeps its window of 86400 s, .* Set resend-window/),
    ]);
  });

  it.each([
    ['7136128', 'released/7136128-DIALECT-offsets.sql'],
    ['26f382f', '../released/26f382f/sql/offsets.DIALECT.sql'],
  ])('does not lengthen the 12 min of %s until a window is stated', async (_release, file) => {
    const longer = planOffsets({ producer: { upstreamHorizon: '1 d' } });
    const { schema, session } = await installScript(server, file, longer);
    await upgrade(server, session, longer);
    await upgrade(server, session, longer, { schema });
    expect(await findOldestKept(session)).toBe(11 * minute);
    await upgrade(server, session, planOffsets(keepFor('6 h')));
    expect(await findOldestKept(session)).toBe(5 * hour);
    await upgrade(server, session, planOffsets(keepFor('10 min')));
    expect(await findOldestKept(session)).toBe(5 * minute);
    expect(session.connection.warnings?.slice(2)).toEqual([
      'The window of inbox changes from 720 s to 21600 s.',
      'The window of inbox changes from 21600 s to 600 s.',
    ]);
  });

  describe.each(designs)('of %s', (_name, table, values) => {
    const planWith = (window?: string): Plan =>
      planService('rabbitmq', {
        ...values,
        inbox: { store: 'postgres', retention: { partition: '1 d' }, ...(window !== undefined && { window }) },
      });

    it.each([
      ['3 d', 30 * hour],
      ['30 d', 10 * day],
    ])('keeps %s, and takes a stated window', async (window, oldest) => {
      const session = await (await install(server, planWith(window))).session();
      await upgrade(server, session, planWith());
      expect(await findOldestKept(session, table)).toBe(oldest);
      expect(session.connection.warnings).toEqual([expect.stringMatching(/keeps its window .* Set window /)]);
      const other = await (await install(server, planWith(window))).session();
      await upgrade(server, other, planWith('7 d'));
      expect(await findOldestKept(other, table)).toBe(5 * day);
    });
  });

  it('keeps both windows of a design with two tables', async () => {
    const session = await (await install(server, unnumberedPlan())).session();
    const longer = { producer: { upstreamHorizon: '2 d', upstreamShare: '10%' }, horizons: { producerRetry: '1 h' } };
    await upgrade(server, session, unnumberedPlan(longer));
    const call = async (table: string) => (await readRoutine(session, `clean_${table}`)).match(/(\d+) second/i)?.[1];
    // The delays of 1 h 2 min and of 2 min, each with its margin.
    expect([await call('inbox'), await call('retried_inbox')]).toEqual([String(3720 * 1.2), '180']);
    expect(session.connection.warnings).toHaveLength(2);
  });

  async function readRoutine({ connection }: Session, name: string): Promise<string> {
    const { rows } = await connection.query(`SELECT routine_definition AS body FROM information_schema.routines
      WHERE routine_name = '${name}' AND routine_schema = ${server === postgres ? 'current_schema()' : 'database()'}`);
    return String(rows[0]?.['body']);
  }

  it('names the window of time partitions that have another length', async () => {
    const planWith = (shortWindow: ProfileValues): Plan =>
      planOffsets({ inbox: { shortWindow: { retention: 'drop-partitions', ...shortWindow } } });
    const session = await (await install(server, planWith({ length: '6 h' }))).session();
    await expect(upgrade(server, session, planWith({}))).rejects.toThrow('Set resend-window=21600s');
    await upgrade(server, session, planWith({ length: '21600s' }));
    expect(session.connection.warnings).toEqual([]);
  });

  it.each([
    ['another unit', "'720 seconds'", "'2 days'", '720 SECOND', '2 DAY'],
    [
      'a further term',
      "'720 seconds'",
      "'720 seconds' - interval '2 days'",
      '720 SECOND',
      '720 SECOND - INTERVAL 2 DAY',
    ],
  ])('stops before any change if the cleanup was edited to %s', async (_name, ...[a, b, c, d]) => {
    const edit = (script: string): string => script.replace(a, b).replace(c, d);
    const { session } = await installScript(server, 'released/7136128-DIALECT-offsets.sql', planOffsets(), edit);
    await expect(upgrade(server, session, planOffsets())).rejects.toThrow(
      'Cannot read the window of inbox. Set resend-window to the installed window and print the script again.',
    );
    expect(await findOldestKept(session)).toBe(30 * hour);
    expect(await session.remember(null, '')).toBe('new');
  });

  it("stops for a table of --short until its window is stated, because only the user's job has it", async () => {
    const inbox = planService('rabbitmq', { design: 'inbox-table' });
    const { session } = await installScript(server, '../released/26f382f/sql/short-inbox.DIALECT.sql', inbox);
    await expect(upgrade(server, session, inbox)).rejects.toThrow('Set window to the installed window');
    await upgrade(server, session, planService('rabbitmq', { design: 'inbox-table', inbox: { window: '3 d' } }));
    expect(await findOldestKept(session)).toBe(30 * hour);
  });

  it.each([false, true])(
    'gives the cleanup of 0.1.0 its dead letters and keeps its 10 min (qualified: %s)',
    async (isQualified) => {
      const ledger = planPreset('payments-ledger');
      const { schema, session } = await installScript(server, 'released/0cf7ee7-DIALECT-offsets.sql', ledger);
      const options = isQualified ? { schema } : {};
      const failure = await upgrade(server, session, ledger, options).catch((error: unknown) => String(error));
      // MySQL cannot create a routine from computed text.
      expect(failure).toEqual(
        server === postgres ? undefined : expect.stringContaining('set resend-window=600s and print the script again.'),
      );
      if (failure !== undefined)
        await upgrade(server, session, planPreset('payments-ledger', keepFor('600s')), options);
      expect(await findOldestKept(session)).toBe(5 * minute);
      expect(await readRoutine(session, 'clean_inbox')).toContain('dead_record');
    },
  );

  describe.each(['26f382f', '58a444e', '35b5c4e'])('from %s', (release) => {
    it.each([
      ['offsets', 'inbox', planPreset('payments-ledger')],
      [
        'outbox',
        'inbox',
        planPreset('outbox-to-broker', { design: 'stored-offsets', producer: { upstreamHorizon: 'none' } }),
      ],
      ['inbox-table', 'inbox', planPreset('payments-ledger-queue', { design: 'inbox-table' })],
      ['time-partitioned-inbox', 'inbox', planPreset('payments-ledger-queue', { design: 'time-partitioned-inbox' })],
      ['batched-inbox', 'inbox', plan(loadProfile({ file: `test/released/${release}/profiles/batched-inbox.yaml` }))],
      ['provider-key', 'provider_call', planPreset('notifications')],
    ])('upgrades the %s with its rows and without a warning', async (name, table, planned) => {
      const { session } = await installScript(server, `../released/${release}/sql/${name}.DIALECT.sql`, planned);
      const values = { event_time: printTime(Date.now()), message_key: 'old', idempotency_key: 'old' };
      await session.execute(table === 'inbox' ? 'remember' : 'claim', values);
      await upgrade(server, session, planned);
      expect(await session.numbers(`SELECT count(*) FROM ${table}`)).toEqual([1]);
      expect(session.connection.warnings).toEqual([]);
    });
  });

  it.each(
    server === postgres
      ? [
          ['saved-partitions', 'saved-partitions.postgres.sql'],
          ['partitioned-offsets', 'offsets-directory/consumer.schema.sql'],
        ]
      : [['saved-offsets', 'saved-offsets.mysql.sql']],
  )('upgrades the %s of d42d6b7 with its rows and without a warning', async (name, file) => {
    const planned = plan(loadProfile({ file: `test/released/d42d6b7/profiles/${name}.yaml` }));
    const { session } = await installScript(server, `../released/d42d6b7/sql/${file}`, planned);
    await session.execute('remember', { event_time: printTime(Date.now()), message_key: 'old' });
    await upgrade(server, session, planned);
    expect(await session.numbers('SELECT count(*) FROM inbox')).toEqual([1]);
    expect(session.connection.warnings).toEqual([]);
  });

  it.each([
    ['saved-hourly', 'saved-hourly.DIALECT.sql'],
    ['saved-kafkajs', 'saved-kafkajs.DIALECT.sql'],
    ...(server === postgres
      ? [
          ['saved-hourly', 'hourly-directory/consumer.schema.sql'],
          ['saved-provider', 'saved-provider.postgres.sql'],
        ]
      : [['lambda-parallel', 'lambda-parallel.mysql.sql']]),
  ])('upgrades the %s of 0c70d16 in %s with its rows and without a warning', async (name, file) => {
    // That profile leaves the design to the planner, so the upgrade states the installed one.
    const values: ProfileValues = name === 'lambda-parallel' ? { design: 'time-partitioned-inbox' } : {};
    const planned = plan(loadProfile({ file: `test/released/0c70d16/profiles/${name}.yaml`, values }));
    const { session } = await installScript(server, `../released/0c70d16/sql/${file}`, planned);
    const [table, statement] = name === 'saved-provider' ? ['provider_call', 'claim'] : ['inbox', 'remember'];
    await session.execute(statement, { event_time: printTime(Date.now()), message_key: 'old', idempotency_key: 'old' });
    await upgrade(server, session, planned);
    expect(await session.numbers(`SELECT count(*) FROM ${table}`)).toEqual([1]);
    expect(session.connection.warnings).toEqual([]);
  });

  const call = { consumer_outbox: "(event_id, payload, attempts) VALUES ('old', 'receipt', 0)" };
  const inbox = { inbox: "(message_key) VALUES ('old')" };

  it.each<[string, string, Record<string, string>]>(
    server === postgres
      ? [
          ['write-then-call', 'write-then-call.postgres.sql', { ...inbox, ...call }],
          ['saved-order-receipt', 'receipt-directory/consumer.schema.sql', call],
          [
            'call-then-write',
            'call-then-write.postgres.sql',
            { claim: "(message_key, claim_token) VALUES ('old', gen_random_uuid())" },
          ],
        ]
      : [
          ['key-then-write', 'key-then-write.mysql.sql', { provider_call: "(idempotency_key) VALUES ('old')" }],
          [
            'write-then-publish',
            'write-then-publish.mysql.sql',
            { ...inbox, consumer_outbox: "(event_id, topic, payload) VALUES ('old', 'orders', 'order')" },
          ],
        ],
  )('upgrades the %s of 2e9fac2 in %s with its rows and without a warning', async (name, file, rows) => {
    const planned = plan(loadProfile({ file: `test/released/2e9fac2/profiles/${name}.yaml` }));
    const { session } = await installScript(server, `../released/2e9fac2/sql/${file}`, planned);
    for (const [table, row] of Object.entries(rows)) await session.run(`INSERT INTO ${table} ${row}`);
    await upgrade(server, session, planned);
    for (const table of Object.keys(rows)) expect(await session.numbers(`SELECT count(*) FROM ${table}`)).toEqual([1]);
    expect(session.connection.warnings).toEqual([]);
  });

  const [savedName, savedFile] =
    server === postgres
      ? ['partitioned-offsets', 'offsets-directory/consumer.schema.sql']
      : ['saved-offsets', 'saved-offsets.mysql.sql'];

  it.each([
    ['released/7136128-DIALECT-offsets.sql', planPreset('payments-ledger')],
    ...['26f382f', '58a444e', '35b5c4e'].map(
      (release) => [`../released/${release}/sql/offsets.DIALECT.sql`, planPreset('payments-ledger')] as const,
    ),
    [
      `../released/d42d6b7/sql/${savedFile}`,
      plan(loadProfile({ file: `test/released/d42d6b7/profiles/${savedName}.yaml` })),
    ],
  ] as const)('keeps the log id of %s as it was passed, and then shows both ids', async (file, planned) => {
    const { session } = await installScript(server, file, planned);
    // The same id from librdkafka and in hex. MySQL cuts a long message.
    const [stored, other] = ['gPQ64iSWR+u/eVj2/pe0hA', '80f43ae2-2496-47eb-bf79-58f6fe97b484'];
    await session.execute('start', { offset: 41, log_id: stored });
    await session.execute('file', { offset: 7, log_id: stored, reason: 'failed', message_key: 'old' });
    await expect(session.resume({ log_id: other })).rejects.not.toThrow(stored);
    await upgrade(server, session, planned);
    await expect(session.resume({ log_id: other })).rejects.toThrow(`(${stored}, not ${other}): payments-0`);
    expect(await session.resume({ log_id: stored })).toBe(41);
    expect(await session.advance(42, 41, { log_id: stored })).toBe(true);
    expect(await session.numbers('SELECT record_offset FROM dead_record')).toEqual([7]);
  });
});
