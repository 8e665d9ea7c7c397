// Every statement of a design stores and finds the same key for the same message.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { postgres, type Server, servers, testOn } from '../servers.ts';
import { installBatches, now } from './batch-consumer.ts';
import { deliver, inbox, installLog, partitioned, range, shortWindow } from './batch.ts';
import { openPool } from './pool.ts';
import { printFiles } from './sql.ts';
import { combine, selectPairs } from '../../sample-cases.ts';

const describeServer = (server: Server) => ({ ...server, open: () => openPool(server) });

/** The forms of one key: those that every statement takes, and those that only single statements or batches take. */
interface Forms {
  readonly all?: readonly unknown[];
  readonly single?: readonly unknown[];
  readonly batch?: readonly unknown[];
}

const draw = <Value>(values: fc.Arbitrary<Value>, count = 12): Value[] => [
  ...new Set(fc.sample(values, { seed: 1, numRuns: count, unbiased: true })),
];
const numbers = [7, -7, 1_735_689_600_123_456, Number.MAX_SAFE_INTEGER, ...draw(fc.maxSafeInteger())];
const asNumber = (value: number): Forms => ({ all: [value, String(value)] });
const toHex = (uuid: string): string => uuid.replaceAll('-', '');
const texts = [
  '07',
  '3e15',
  '3000000000000000',
  '1.5',
  '1.5e3',
  ...draw(fc.string({ unit: 'grapheme', minLength: 3 })),
];

const keys: Readonly<Record<string, (server: Server) => readonly Forms[]>> = {
  // These do not share a connection, because MySQL can convert the strings that follow a number.
  text: () => texts.map((text) => ({ all: [text] })),
  'text with a number': () => numbers.map(asNumber),
  bigint: () => numbers.map(asNumber),
  uuid: (server) =>
    draw(fc.uuid()).map((uuid) => ({
      all: [uuid, uuid.toUpperCase(), toHex(uuid)],
      single: server === postgres ? [] : [Buffer.from(toHex(uuid), 'hex')],
    })),
  bytes: (server) =>
    draw(fc.uint8Array({ minLength: 4, maxLength: 40 })).map((array) => {
      const bytes = Buffer.from(array);
      return server === postgres ? { all: [bytes] } : { single: [bytes], batch: [bytes.toString('hex')] };
    }),
};

const cases = selectPairs(
  combine(['postgres', 'mysql'], Object.keys(keys), [inbox, `${inbox} --short`, partitioned, shortWindow]),
);

describe.each(servers)('on $name', (server) => {
  const it = testOn(server);
  const database = describeServer(server);

  describe.each(Object.entries(keys))('a key of type %s', (type, listKeys) => {
    const key = `--set inbox.key.type=${type.split(' ')[0]}`;
    const messages = listKeys(server).map(({ all = [], single = [], batch = [] }) => ({
      single: [...single, ...all],
      batch: [...all, ...batch],
    }));

    const designs = cases.flatMap(([dialect, each, flags]) =>
      dialect === server.dialect && each === type ? flags : [],
    );

    it.each(designs)('is applied once by %s', async (flags) => {
      const { run, runSingly, listEffects } = await installBatches(database, `${flags} ${key}`);
      for (const [id, { single, batch }] of messages.entries()) {
        const runBatch = () => run(batch.map((message_key) => ({ id, message_key })));
        if (id % 2 === 0) await runBatch();
        const outcomes = await runSingly(single.map((message_key) => ({ id, message_key })));
        expect(outcomes, String(single[0])).toEqual(
          single.map((_, at) => (at === 0 && id % 2 ? 'applied' : 'duplicate')),
        );
        expect(await runBatch()).toEqual([]);
      }
      expect(await listEffects()).toEqual(range(0, messages.length - 1));
    });

    it('is the same in a dead letter, and in its redrive', async () => {
      const { run, runSingly, execute, borrow } = await installLog(database, `${shortWindow} ${key}`);
      await run(deliver(1, ...messages.map(({ batch }) => batch[0])));
      const forms = messages.flatMap(({ single }) => single);
      for (const [offset, message_key] of forms.entries())
        await execute('insert_dead_record', { offset, reason: 'failed', message_key });
      const { rows } = await borrow(({ query }) =>
        query('SELECT message_key FROM dead_record JOIN inbox USING (message_key)'),
      );
      expect(await runSingly(deliver(1, ...rows.map((row) => row['message_key'])))).toEqual(
        forms.map(() => 'duplicate'),
      );
    });

    it('is found by every statement of a claim', async () => {
      const { execute, borrow } = await installBatches(database, `--source sqs --design claim ${key}`);
      const claim_token = '1'.repeat(server === postgres ? 32 : 16);
      for (const { single } of messages) {
        const run = (name: string) => execute(name, { claim_token, message_key: single[0] });
        const changed = [];
        for (const name of ['claim_key', 'release_claim', 'claim_key']) changed.push((await run(name)).changed);
        await borrow(({ query }) => query("UPDATE claim SET received_at = '2020-01-01'"));
        for (const name of ['take_over_claim', 'complete_claim']) changed.push((await run(name)).changed);
        expect([...changed, (await run('find_completed_claim')).rows.length]).toEqual([1, 1, 1, 1, 1, 1]);
      }
    });
  });

  it('16 zero bytes are not a key', async () => {
    const { runSingly } = await installBatches(database, `${inbox} --set inbox.key.type=bytes`);
    expect(await runSingly(deliver(1, Buffer.alloc(16), Buffer.alloc(1)))).toEqual(['invalid', 'applied']);
  });

  it.each(['ab', 'z'.repeat(32), 'ab'.repeat(17)])(
    'the UUID %s fails a batch, and then only its message',
    async (bad) => {
      const { run, runSingly } = await installBatches(database, `${inbox} --set inbox.key.type=uuid`);
      const batch = deliver(1, 'ab'.padEnd(32, '0'), bad);
      await expect(run(batch)).rejects.toThrow(/null|uuid|unhex/i);
      expect(await runSingly(batch)).toEqual(['applied', 'invalid']);
    },
  );

  it('an event time gives one key in every time zone', async () => {
    const { run, runSingly, borrow } = await installBatches(database, partitioned);
    const time = new Date(`${now.toISOString().slice(0, 10)}T02:00:00Z`);
    const message = [{ id: 1, message_key: 'a', time }];
    await run(message);
    for (const zone of ['+09:00', '-09:00']) {
      await borrow(({ query }) => query(`SET ${server === postgres ? 'timezone' : 'time_zone'} = '${zone}'`));
      expect([await run(message), await runSingly(message)]).toEqual([[], ['duplicate']]);
    }
  });
});

test.each([
  [`postgres ${partitioned}`, { insert_inbox_key: 'with its UTC offset', insert_inbox_batch: 'with its UTC offset' }],
  [`mysql ${inbox} --set inbox.key.type=bytes`, { insert_inbox_key: 'as bytes', find_new_inbox_keys: 'in hex' }],
  ['mysql --source sqs --design claim --set inbox.key.type=uuid', { claim_key: 'as 16 bytes, not as text' }],
  [`mysql ${inbox}`, { insert_inbox_key: 'as a string' }],
])('each statement documents the key format that it needs: %s', async (flags, forms) => {
  const { queries } = await printFiles(`--throughput 1/s --set inbox.messagesPerTransaction=50 --database ${flags}`);
  for (const [name, form] of Object.entries(forms))
    expect(queries.find((query) => query.name === name)?.notes).toContain(form);
});
