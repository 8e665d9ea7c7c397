import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import type { ProfileValues } from '../../src/profile/input-tree.ts';
import { type Database, install } from './database.ts';
import { servers, testOn } from './servers.ts';
import type { Session } from './session.ts';
import { planOf } from './plans.ts';

// The printed outbox on real servers: what relays publish, and what the clean-up leaves.

const planned = (outbox: ProfileValues) =>
  planOf({
    inbox: { retention: { kind: 'delete' } },
    source: { kind: 'queue' },
    effect: { kind: 'relative', harm: 'financial', transactional: true },
    outbox: { restartRate: '1/day', batch: '2 msg', ...outbox },
  });

describe.each(servers)('the outbox on $name', (server) => {
  const it = testOn(server);
  const opened = (outbox: ProfileValues = {}): Promise<Database> => install(server, planned(outbox));
  const write = async (session: Session, ids: readonly string[]): Promise<void> => {
    for (const id of ids) await session.rows('write event', { event_id: id, payload: `payload of ${id}` });
  };
  /** What a relay would publish of its next batch; it marks them unless it dies first. */
  const claimed = async (session: Session): Promise<readonly string[]> => {
    if (session.has('set isolation')) await session.execute('set isolation');
    await session.begin();
    return (await session.rows('claim events')).map(({ event_id: id }) => String(id));
  };
  const mark = async (session: Session, ids: readonly string[]): Promise<void> => {
    for (const id of ids) await session.rows('mark event', { event_id: id });
    await session.commit();
  };

  it.each(['update', 'delete'])('gives two relays different events, and each event once: %s', async (how) => {
    const database = await opened({ mark: how, claim: 'skip-locked' });
    const [one, other] = [await database.session(), await database.session()];
    await write(one, ['a', 'b', 'c', 'd', 'e']);
    const first = await claimed(one);
    const second = await claimed(other);
    expect([first, second]).toEqual([
      ['a', 'b'],
      ['c', 'd'],
    ]);
    await mark(one, first);
    await mark(other, second);
    expect(await claimed(one)).toEqual(['e']);
  });

  it.each(['update', 'delete'])('relays the rows of one INSERT in order, with topic and key: %s', async (how) => {
    const session = await (await opened({ mark: how, batch: '10 msg' })).session();
    const rows = ['c', 'a', 'b'].map((id) => `('${id}', 'orders', 'order-1', 'payload')`);
    await session.run(`INSERT INTO outbox (event_id, topic, record_key, payload) VALUES ${rows.join()}`);
    expect(await claimed(session)).toEqual(['c', 'a', 'b']);
    expect((await session.rows('claim events'))[0]).toMatchObject({ topic: 'orders', record_key: 'order-1' });
  });

  it.each([
    ['finishes', ['c', 'd']],
    ['dies', ['a', 'b']],
  ])('makes a second relay wait until the first %s', async (outcome, next) => {
    const database = await opened();
    const [first, second] = [await database.session(), await database.session()];
    await write(first, ['a', 'b', 'c', 'd']);
    const batch = await claimed(first);
    const waiting = claimed(second);
    expect(await Promise.race([waiting, sleep(300, 'waiting')])).toBe('waiting');
    if (outcome === 'dies') first.crash();
    else await mark(first, batch);
    expect(await waiting).toEqual(next);
  });

  it.each(['update', 'delete'])('lets a writer commit while the relay holds the last events: %s', async (how) => {
    const database = await opened({ mark: how });
    const [relay, writer] = [await database.session(), await database.session()];
    await write(writer, ['a']);
    const batch = await claimed(relay);
    await writer.run(server.dialect === 'mysql' ? 'SET innodb_lock_wait_timeout = 2' : "SET lock_timeout = '2s'");
    await write(writer, ['b']);
    await mark(relay, batch);
    expect(await claimed(relay)).toEqual(['b']);
  });

  it('gives a session lock to one relay at a time', async () => {
    const database = await opened({ claim: 'session-lock', relays: 2 });
    const [active, standby] = [await database.session(), await database.session()];
    const lock = async (session: Session) => Number((await session.rows('lock outbox'))[0]?.['is_active']);
    await write(active, ['a']);
    expect([await lock(active), await lock(standby)]).toEqual([1, 0]);
    active.crash();
    await expect.poll(() => lock(standby), { timeout: 5000 }).toBe(1);
    expect(await claimed(standby)).toEqual(['a']);
  });

  it.each([
    [1, []],
    [3, ['c']],
  ])("keeps a relay's claim on events until it expires, with %i relays", async (relays, meanwhile) => {
    const session = await (await opened({ claim: 'lease', claimLease: '5 min', relays })).session();
    const findFree = async () => {
      const rows = await session.rows('claim events');
      return rows.some((row) => Number(row['is_claimed']) === 1) ? [] : rows.map((row) => String(row['event_id']));
    };
    const wait = (seconds: number) =>
      session.run(`UPDATE outbox SET claimed_until = claimed_until - INTERVAL '${seconds}' SECOND`);
    await write(session, ['a', 'b', 'c']);
    for (const id of await findFree()) await session.execute('lease event', { event_id: id });
    await wait(240);
    expect(await findFree()).toEqual(meanwhile);
    await wait(60);
    expect(await findFree()).toEqual(['a', 'b']);
  });

  it('gives the events of a relay that died to the next one', async () => {
    const database = await opened();
    const [dying, next] = [await database.session(), await database.session()];
    await write(next, ['a', 'b', 'c']);
    expect(await claimed(dying)).toEqual(['a', 'b']);
    dying.crash();
    await expect.poll(() => claimedAgain(next), { timeout: 5000 }).toEqual(['a', 'b']);
  });

  const claimedAgain = async (session: Session): Promise<readonly string[]> => {
    const ids = await claimed(session);
    await session.rollback();
    return ids;
  };

  it('keeps unpublished and recent events, and deletes those published long ago', async () => {
    const database = await opened({ rowRetention: '1 h' });
    const session = await database.session();
    await write(session, ['old', 'young', 'waiting']);
    await session.run("UPDATE outbox SET created_at = '2026-03-01 00:00:00'");
    await session.run("UPDATE outbox SET published_at = '2026-03-10 10:59:59' WHERE event_id = 'old'");
    await session.run("UPDATE outbox SET published_at = '2026-03-10 11:00:01' WHERE event_id = 'young'");
    await session.run("CALL clean_outbox('2026-03-10 12:00:00')");
    expect(await session.numbers('SELECT count(*) FROM outbox')).toEqual([2]);
    expect(await claimed(session)).toEqual(['waiting']);
  });

  it('has no published_at column and no relay query if a connector reads the log', async () => {
    const plan = planned({ flushInterval: '60 s' });
    await opened({ flushInterval: '60 s' });
    expect(renderDdl(plan, server.dialect)).not.toMatch(/published_at|SKIP LOCKED.*\n.*mark/);
  });
});
