import { randomBytes } from 'node:crypto';
import { describe, expect } from 'vitest';
import type { DdlScript } from '../../src/ddl/script.ts';
import { readSqlBlock } from '../docs/sql-block.ts';
import { install, printTime, scriptOf } from './database.ts';
import { errorCode } from './error-code.ts';
import { planClaims } from './plans.ts';
import { type Row, servers, testOn } from './servers.ts';
import { Session } from './session.ts';

const week = 7 * 86_400;

/** The bug that the token prevents: anyone can complete or release a claim. */
const removeFence = (script: DdlScript): DdlScript => ({
  ...script,
  parts: script.parts.map((part) => ({
    ...part,
    application: part.application.map((statement) => ({
      ...statement,
      sql: statement.sql.replace(/AND (claim_token = \S+)/, 'AND ($1 OR true)'),
    })),
  })),
});

const age = (session: Session, seconds: number): Promise<void> =>
  session.run(`UPDATE claim SET received_at = received_at - INTERVAL '${seconds}' SECOND`);

async function cleanAndCount(session: Session): Promise<number | undefined> {
  await session.execute('clean', { consumed_until: printTime(Date.now() + 1000) });
  return (await session.numbers('SELECT count(*) FROM claim'))[0];
}

describe.each(servers)('claims in $name', (server) => {
  const it = testOn(server);

  /** One attempt at a message, as the comments of the script prescribe it. */
  function attempt(session: Session, key: Row = { message_key: 'order-1' }) {
    // The test driver passes only text: 16 characters fill binary(16), and 32 digits are a UUID.
    const values = { ...key, claim_token: randomBytes(server.dialect === 'mysql' ? 8 : 16).toString('hex') };
    const change = async (name: string): Promise<boolean> => {
      try {
        return (await session.execute(name, values)).changed === 1;
      } catch (error) {
        if (errorCode(error) === '1062') return false;
        throw error;
      }
    };
    return {
      start: async (): Promise<string> => {
        if (await change('claim')) return 'claimed';
        if (await change('take over')) return 'taken over';
        return (await session.rows('lookup', values)).length > 0 ? 'complete' : 'held';
      },
      complete: () => change('complete'),
      release: () => change('release'),
    };
  }

  it('a claim is held until it expires, is released or is completed', async () => {
    const session = await (await install(server, planClaims())).session();
    const [first, second, third] = [attempt(session), attempt(session), attempt(session)];
    expect([await first.start(), await second.start()]).toEqual(['claimed', 'held']);
    await age(session, 240);
    expect(await second.start()).toBe('held');
    await age(session, 61);
    expect([await second.start(), await third.start()]).toEqual(['taken over', 'held']);
    expect([await second.release(), await third.start()]).toEqual([true, 'claimed']);
    // An expired claim that nobody took over is still its holder's.
    await age(session, 301);
    expect([await third.complete(), await third.complete(), await third.release()]).toEqual([true, false, false]);
    expect(await attempt(session).start()).toBe('complete');
  });

  it('of concurrent workers, one claims a key and one takes it over', async () => {
    const database = await install(server, planClaims());
    const admin = await database.session();
    const sessions = await Promise.all(Array.from({ length: 8 }, database.session));
    const keys = Array.from({ length: 15 }, (_, at) => ({ message_key: `order-${at}` }));
    for (const winner of ['claimed', 'taken over']) {
      for (const key of keys) {
        const outcomes = await Promise.all(sessions.map((session) => attempt(session, key).start()));
        expect(outcomes.filter((outcome) => outcome !== 'held')).toEqual([winner]);
      }
      await age(admin, 301);
    }
  });

  describe.each(['complete', 'release'] as const)('a stalled worker that tries to %s', (action) => {
    const fenced = { changed: false, third: 'held', successorCompletes: true };
    async function stall(edit: (script: DdlScript) => DdlScript): Promise<typeof fenced> {
      const plan = planClaims();
      const { connect } = await install(server, plan);
      const session = new Session(await connect(), edit(scriptOf[server.dialect](plan)));
      const [stalled, successor] = [attempt(session), attempt(session)];
      await stalled.start();
      await age(session, 301);
      expect(await successor.start()).toBe('taken over');
      const changed = await stalled[action]();
      return { changed, third: await attempt(session).start(), successorCompletes: await successor.complete() };
    }

    it('changes nothing', async () => {
      expect(await stall((script) => script)).toEqual(fenced);
    });

    it('succeeds without the token condition', async () => {
      const third = action === 'complete' ? 'complete' : 'claimed';
      expect(await stall(removeFence)).toMatchObject({ changed: true, third });
    });
  });

  it('the time zone of a session does not expire a claim', async () => {
    const database = await install(server, planClaims());
    const [west, east] = [await database.session(), await database.session()];
    const setZone = (zone: string): string =>
      server.dialect === 'mysql' ? `SET time_zone = '${zone}'` : `SET TIME ZONE INTERVAL '${zone}' HOUR TO MINUTE`;
    await west.run(setZone('-08:00'));
    await east.run(setZone('+08:00'));
    expect([await attempt(west).start(), await attempt(east).start()]).toEqual(['claimed', 'held']);
  });

  it('cleanup deletes completed and abandoned claims after the window', async () => {
    const session = await (await install(server, planClaims())).session();
    const [done, abandoned] = [attempt(session), attempt(session, { message_key: 'order-2' })];
    await done.start();
    await done.complete();
    await abandoned.start();
    await age(session, week - 60);
    expect(await cleanAndCount(session)).toBe(2);
    await age(session, 120);
    expect([await cleanAndCount(session), await abandoned.complete()]).toEqual([0, false]);
  });

  it('cleanup keeps a held claim even if the window is shorter than its expiry', async () => {
    const session = await (await install(server, planClaims({}, { window: '1 min' }))).session();
    await attempt(session).start();
    await age(session, 240);
    expect(await cleanAndCount(session)).toBe(1);
  });

  it('a plan for Redis with handlers and a composite key gets a claim per handler and key', async () => {
    const plan = planClaims(
      { workload: { throughput: '10/s', handlers: 2 } },
      { store: 'redis', key: { columns: [{ type: 'int' }, { type: 'text' }] }, columns: [{ type: 'bigint' }] },
    );
    const session = await (await install(server, plan, { qualified: true })).session();
    const key = { handler: 'mail', key_1: 1, key_2: 'a' };
    const others = [{ handler: 'sms' }, { key_1: 2 }, { key_2: 'A' }].map((change) => ({ ...key, ...change }));
    const first = attempt(session, key);
    expect(await first.start()).toBe('claimed');
    for (const other of others) expect(await attempt(session, other).start()).toBe('claimed');
    expect([await first.complete(), await attempt(session, key).start()]).toEqual([true, 'complete']);
    await age(session, 301);
    for (const other of others) expect(await attempt(session, other).start()).toBe('taken over');
    expect(await cleanAndCount(session)).toBe(4);
  });

  it('the keys of an inbox are copied as the manual says', async () => {
    const session = await (await install(server, planClaims())).session();
    await session.run('CREATE TABLE inbox (message_key varchar(30))');
    await session.run("INSERT INTO inbox VALUES ('order-1')");
    const token = server.dialect === 'mysql' ? "unhex(repeat('0', 32))" : "repeat('0', 32)::uuid";
    await session.run(
      readSqlBlock('upgrade.md', 'From an inbox to claims')
        .replaceAll(/\b(?:app|dedup)\./g, '')
        .replace('TOKEN', token),
    );
    await age(session, 301);
    expect(await attempt(session).start()).toBe('complete');
  });
});
