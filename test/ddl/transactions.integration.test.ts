import { beforeEach, describe, expect, test } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { type Database, install } from './database.ts';
import { logPlan, queuePlan } from './plans.ts';
import { mariadb, postgres, servers, testOn } from './servers.ts';
import type { Session } from './session.ts';

/** A consumer of partition 0 from its assignment on, as the script says that one behaves. */
interface Owner {
  readonly session: Session;
  /** Hands a record over; a handler that fails throws away its transaction. */
  readonly deliver: (offset: number, key: string, handler?: 'works' | 'fails') => Promise<string>;
  /** Passes over a record on purpose. */
  readonly skip: (offset: number) => Promise<string>;
  /** What `previous` is for a record. */
  readonly previous: (offset: number) => number;
}

async function assigned(session: Session): Promise<Owner> {
  const position = await session.resume();
  const delivered = new Set<number>();
  const previous = (offset: number): number => Math.max(position, ...[...delivered].filter((other) => other < offset));
  const inTransaction = async (offset: number, work: () => Promise<string>): Promise<string> => {
    const expected = previous(offset);
    delivered.add(offset);
    await session.begin();
    if (!(await session.advance(offset, expected))) {
      await session.rollback();
      return 'stopped';
    }
    return work();
  };
  return {
    session,
    previous,
    deliver: (offset, key, handler = 'works') =>
      inTransaction(offset, async () => {
        const remembered = await session.remember(now, key);
        if (handler === 'fails' || remembered === 'no-partition') {
          await session.rollback();
          return remembered === 'no-partition' ? remembered : 'failed';
        }
        if (remembered === 'new') await session.effect(10);
        await session.commit();
        return remembered === 'new' ? 'applied' : remembered;
      }),
    skip: (offset) =>
      inTransaction(offset, async () => {
        await session.execute('file', { offset, reason: 'cannot be parsed', message_key: null });
        await session.commit();
        return 'filed';
      }),
  };
}

const now = '2026-03-10 12:00:00';

const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

describe.each(servers)('the time-partitioned inbox on $name', (server) => {
  const it = testOn(server);

  let database: Database;
  let session: Session;
  const plan = queuePlan();

  beforeEach(async () => {
    database = await install(server, plan);
    session = await database.session();
    await session.ensure(now);
  });

  it('does not apply a redelivery within the window, even on the next day', async () => {
    expect(await session.handle('2026-03-10', 'payment-1')).toBe('applied');
    expect(await session.handle('2026-03-10', 'payment-1')).toBe('duplicate');
    // The day after the partitions have moved on; the event still carries its own date.
    await session.makePartitions('2026-03-11 12:00:00');
    await session.dropPartitions('2026-03-11 12:00:00');
    expect(await session.handle('2026-03-10', 'payment-1')).toBe('duplicate');
    expect(await database.balance()).toBe(10);
  });

  it('distinguishes keys that differ in case or in a trailing space', async () => {
    for (const key of ['a', 'A', 'a ', 'ä']) expect(await session.handle('2026-03-10', key)).toBe('applied');
    expect(await database.balance()).toBe(40);
  });

  it('applies a message once for two concurrent consumers, if the first is only slow', async () => {
    const second = await database.session();
    await session.begin();
    expect(await session.remember('2026-03-10', 'payment-2')).toBe('new');
    // The lease ran out while the first consumer was paused: the broker hands the message to a second one.
    const waiting = second.handle('2026-03-10', 'payment-2');
    await pause(100);
    await session.effect(10);
    await session.commit();
    expect(await waiting).toBe('duplicate');
    expect(await database.balance()).toBe(10);
  });

  it('applies a message once for two concurrent consumers, if the first crashes', async () => {
    const paused = await database.session();
    await paused.begin();
    expect(await paused.remember('2026-03-10', 'payment-3')).toBe('new');
    await paused.effect(10);
    const waiting = session.handle('2026-03-10', 'payment-3');
    await pause(100);
    paused.crash();
    expect(await waiting).toBe('applied');
    await expect(paused.commit()).rejects.toThrow();
    expect(await database.balance()).toBe(10);
  });

  it('leaves no effect after a crash before the commit, and one after the redelivery', async () => {
    const crashing = await database.session();
    await crashing.begin();
    await crashing.remember('2026-03-10', 'payment-4');
    await crashing.effect(10);
    crashing.crash();
    expect(await database.balance()).toBe(0);
    expect(await session.handle('2026-03-10', 'payment-4')).toBe('applied');
    expect(await database.balance()).toBe(10);
  });

  it('rejects a key whose partition was dropped, instead of applying it again', async () => {
    expect(await session.handle('2026-03-10', 'payment-5')).toBe('applied');
    await session.makePartitions('2026-03-19 12:00:00');
    await session.dropPartitions('2026-03-19 12:00:00');
    expect(await session.numbers('SELECT count(*) FROM inbox')).toEqual([0]);
    expect(await session.handle('2026-03-10', 'payment-5')).toBe('expired');
    expect(await database.balance()).toBe(10);
  });

  it('keeps a partition for as long as its last event may be redelivered', async () => {
    expect(await session.handle('2026-03-10', 'payment-6')).toBe('applied');
    await session.dropPartitions('2026-03-17 23:59:59');
    expect(await session.handle('2026-03-10', 'payment-6')).toBe('duplicate');
    await session.dropPartitions('2026-03-18 00:00:00');
    expect(await session.handle('2026-03-10', 'payment-6')).toBe('expired');
  });

  it('accepts an event whose time is a day ahead', async () => {
    expect(await session.handle('2026-03-12', 'payment-7')).toBe('applied');
  });
});

describe.each(servers)('the naive implementations on $name', (server) => {
  const it = testOn(server);

  let database: Database;

  beforeEach(async () => {
    database = await install(server, logPlan());
  });

  it('fail by reading before the insert: two consumers at once both find nothing', async () => {
    const [first, second] = [await database.session(), await database.session()];
    await first.run('CREATE TABLE naive (message_key varchar(30) NOT NULL)');
    for (const session of [first, second]) {
      await session.begin();
      expect(await session.numbers("SELECT count(*) FROM naive WHERE message_key = 'payment-1'")).toEqual([0]);
    }
    for (const session of [first, second]) {
      await session.run("INSERT INTO naive VALUES ('payment-1')");
      await session.effect(10);
      await session.commit();
    }
    expect(await database.balance()).toBe(20);
  });

  it('fail with received_at in the key: the same key is accepted again a moment later', async () => {
    const session = await database.session();
    const stamp =
      server.dialect === 'postgres'
        ? 'timestamptz NOT NULL DEFAULT clock_timestamp()'
        : 'datetime(6) NOT NULL DEFAULT current_timestamp(6)';
    await session.run(
      `CREATE TABLE by_arrival (message_key varchar(30), received_at ${stamp}, PRIMARY KEY (message_key, received_at))`,
    );
    await session.run("INSERT INTO by_arrival (message_key) VALUES ('payment-1')");
    await pause(5);
    await session.run("INSERT INTO by_arrival (message_key) VALUES ('payment-1')");
    expect(await session.numbers('SELECT count(*) FROM by_arrival')).toEqual([2]);
  });
});

describe.each(servers)('stored offsets on $name', (server) => {
  const it = testOn(server);

  let database: Database;
  const plan = logPlan();
  const owner = async (): Promise<Owner> => assigned(await database.session());
  const position = async (session: Session): Promise<readonly number[]> =>
    session.numbers('SELECT applied_offset FROM consumer_position');

  beforeEach(async () => {
    database = await install(server, plan);
    const session = await database.session();
    // A second start must keep the stored offset.
    for (const offset of [-1, 5]) await session.execute('start', { offset });
  });

  it('applies each offset once, even with gaps between offsets', async () => {
    const { session, deliver } = await owner();
    expect(await deliver(0, 'a')).toBe('applied');
    expect(await deliver(1, 'b')).toBe('applied');
    // 2 to 6 are gone by compaction, or were the marks of a transaction.
    expect(await deliver(7, 'c')).toBe('applied');
    expect(await deliver(7, 'c')).toBe('stopped');
    expect(await position(session)).toEqual([7]);
    expect(await database.balance()).toBe(30);
  });

  it('advances past an upstream resend without applying it again', async () => {
    const { session, deliver } = await owner();
    await deliver(0, 'a');
    expect(await deliver(1, 'a')).toBe('duplicate');
    expect(await position(session)).toEqual([1]);
    expect(await database.balance()).toBe(10);
  });

  it('applies a record that is tried again', async () => {
    const { deliver } = await owner();
    await deliver(0, 'a');
    expect(await deliver(1, 'b', 'fails')).toBe('failed');
    expect(await deliver(1, 'b', 'fails')).toBe('failed');
    expect(await deliver(1, 'b')).toBe('applied');
    expect(await deliver(2, 'c')).toBe('applied');
    expect(await database.balance()).toBe(30);
  });

  it('stops a consumer that continues past a failed record', async () => {
    const { session, deliver } = await owner();
    await deliver(0, 'a');
    expect(await deliver(1, 'b', 'fails')).toBe('failed');
    expect(await deliver(2, 'c')).toBe('stopped');
    expect(await deliver(9, 'd')).toBe('stopped');
    expect(await position(session)).toEqual([0]);
    // Nothing is lost: after the next assignment it is delivered again.
    const next = await owner();
    for (const [offset, key] of [
      [1, 'b'],
      [2, 'c'],
      [9, 'd'],
    ] as const) {
      expect(await next.deliver(offset, key)).toBe('applied');
    }
    expect(await database.balance()).toBe(40);
  });

  it('advances past a record that is skipped on purpose, and stores it as a dead letter', async () => {
    const { session, deliver, skip } = await owner();
    await deliver(0, 'a');
    expect(await deliver(1, 'b', 'fails')).toBe('failed');
    expect(await skip(1)).toBe('filed');
    expect(await deliver(2, 'c')).toBe('applied');
    expect(await session.numbers('SELECT record_offset FROM dead_record')).toEqual([1]);
    expect(await database.balance()).toBe(20);
    // Who was replaced files nothing either.
    const stale = await owner();
    await deliver(3, 'd');
    expect(await stale.skip(3)).toBe('stopped');
    expect(await session.numbers('SELECT record_offset FROM dead_record')).toEqual([1]);
  });

  it('applies nothing of a replay from before the stored offset, with or without a seek', async () => {
    const first = await owner();
    for (const offset of [0, 1, 2, 3]) await first.deliver(offset, `key-${offset}`);
    // The same keys are long forgotten: only the position stands against the replay.
    await first.session.run('DELETE FROM inbox');
    const second = await owner();
    for (const offset of [0, 1, 2, 3])
      expect(await second.deliver(offset, `key-${offset}`), `${offset}`).toBe('stopped');
    // An operator rewinds the group under an owner that goes on.
    for (const offset of [1, 2, 3]) expect(await first.deliver(offset, `key-${offset}`), `${offset}`).toBe('stopped');
    expect(await position(first.session)).toEqual([3]);
    expect(await database.balance()).toBe(40);
    const third = await owner();
    expect(third.previous(4)).toBe(3);
    expect(await third.deliver(4, 'key-4')).toBe('applied');
  });

  it('rejects the writes of a consumer that was replaced', async () => {
    const stale = await owner();
    expect(await stale.deliver(0, 'a')).toBe('applied');
    const current = await owner();
    expect(await current.deliver(1, 'b')).toBe('applied');
    expect(await current.deliver(2, 'c')).toBe('applied');
    // It wakes with 1 in its hands; another one has 2, fetched before.
    expect(await stale.deliver(1, 'b')).toBe('stopped');
    expect(await position(current.session)).toEqual([2]);
    expect(await current.deliver(3, 'd')).toBe('applied');
    expect(await database.balance()).toBe(40);
  });

  it('lets only one of two concurrent consumers apply a record', async () => {
    const [one, other] = [await owner(), await owner()];
    await one.session.begin();
    expect(await one.session.advance(0, -1)).toBe(true);
    const waiting = other.deliver(0, 'a');
    await pause(100);
    expect(await one.session.remember(now, 'a')).toBe('new');
    await one.session.effect(10);
    await one.session.commit();
    expect(await waiting).toBe('stopped');
    expect(await database.balance()).toBe(10);
  });

  it('applies each record exactly once through failures, gaps, replays and replaced consumers', async () => {
    const offsets = Array.from({ length: 30 }, (_, index) => index * 3 + (index % 3));
    // A broker hands out in order from where a group stands; after an assignment that may be below the position.
    const [one, other] = [
      { owner: await owner(), cursor: 0 },
      { owner: await owner(), cursor: 0 },
    ];
    // A small generator of its own, so that a failure can be repeated.
    let state = 12;
    const below = (limit: number): number => {
      state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
      return Math.floor((state / 2_147_483_648) * limit);
    };
    let deliveries = 0;
    while ((await one.owner.session.resume()) !== offsets.at(-1)) {
      const reader = below(2) === 0 ? one : other;
      const offset = offsets[reader.cursor] ?? 0;
      const outcome = await reader.owner.deliver(offset, `key-${offset}`, below(4) === 0 ? 'fails' : 'works');
      if (outcome === 'stopped') {
        reader.owner = await assigned(reader.owner.session);
        const reached = reader.owner.previous(Infinity);
        const next = offsets.findIndex((candidate) => candidate > reached);
        reader.cursor = below(2) === 0 ? next : Math.max(0, next - below(3));
      } else if (outcome !== 'failed' || below(2) === 0) reader.cursor += 1;
      deliveries += 1;
      expect(deliveries).toBeLessThan(3000);
    }
    expect(await database.balance()).toBe(10 * offsets.length);
  });
});

describe.each([postgres, mariadb])('a stalled consumer on $name', (server) => {
  test.each([
    ['key', queuePlan({ retention: { kind: 'delete' } }, { lease: '4 s' }), 'remember'],
    ['offset row', logPlan(), 'advance'],
  ])('loses the lock on its %s after the printed timeout', async (_, plan, statement) => {
    const database = await install(server, plan);
    const [stalled, successor] = [await database.session(), await database.session()];
    const setting = /idle_transaction_timeout = \d+/.exec(renderDdl(plan, 'mysql').replaceAll(/\n[- ]+/g, ' '))?.[0];
    const values = { message_key: 'payment-1', offset: 0, previous: -1 };
    if (stalled.has('start')) await stalled.execute('start', { offset: -1 });
    await stalled.begin();
    await stalled.execute(statement, values);
    await stalled.effect(10);
    await (server === postgres ? stalled.execute('limit idle') : stalled.run(`SET SESSION ${setting}`));
    expect((await successor.execute(statement, values)).changed).toBe(1);
    await expect(stalled.commit()).rejects.toThrow();
    expect(await database.balance()).toBe(0);
  });
});
