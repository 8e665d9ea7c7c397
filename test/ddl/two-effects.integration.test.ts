// A handler with two effects, on real servers and with the printed SQL. The workers follow its comments, and are killed
// after each of their steps in turn.
import { randomBytes, randomUUID } from 'node:crypto';
import { describe, expect } from 'vitest';
import { renderDdl } from '../../src/ddl/index.ts';
import { loadProfile, plan } from '../../src/index.ts';
import type { ProfileValues } from '../../src/profile/input-tree.ts';
import { type Database, install } from './database.ts';
import { errorCode } from './error-code.ts';
import { type Row, type Server, servers, testOn } from './servers.ts';
import type { Session } from './session.ts';

const planWith = (server: Server, values: ProfileValues) =>
  plan(loadProfile({ values: { source: 'sqs', database: server.dialect, throughput: '10/s', ...values } }));

/** A service that executes each idempotency key once if it has keys, and refuses some addresses. */
class Provider {
  readonly executed: string[] = [];
  readonly refused = new Set<string>();
  requests = 0;
  readonly #hasKeys: boolean;

  constructor(hasKeys: boolean) {
    this.#hasKeys = hasKeys;
  }

  call(key: string): boolean {
    this.requests++;
    if (this.refused.has(key)) return false;
    if (!this.#hasKeys || !this.executed.includes(key)) this.executed.push(key);
    return true;
  }
}

class Killed extends Error {}

/** Runs after each step of a worker. */
type AfterStep = (step: string) => void | Promise<void>;

const goOn: AfterStep = () => undefined;

/**
 * Runs a worker whose connection is cut after its step with this number. Returns that step, or undefined if the worker
 * has fewer.
 */
async function runUntil(
  database: Database,
  last: number,
  work: (session: Session, afterStep: AfterStep) => Promise<unknown>,
): Promise<string | undefined> {
  const session = await database.session();
  let count = 0;
  try {
    await work(session, (step) => {
      if (++count === last) throw new Killed(step);
    });
    return undefined;
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
    return error.message;
  } finally {
    session.crash();
  }
}

async function insertsRow(session: Session, name: string, values: Row): Promise<boolean> {
  try {
    return (await session.execute(name, values)).changed === 1;
  } catch (error) {
    if (errorCode(error) === '1062') return false;
    throw error;
  }
}

/** Lets time pass for the rows of a table. Locks of a killed worker are free once it returns. */
const age = (session: Session, table: string, columns: readonly string[], seconds: number): Promise<void> =>
  session.run(
    `UPDATE ${table} SET ${columns.map((name) => `${name} = ${name} - INTERVAL '${seconds}' SECOND`).join()}`,
  );

const ageCalls = (session: Session, seconds: number): Promise<void> =>
  age(session, 'consumer_outbox', ['due_at', 'first_attempt_at', 'completed_at'], seconds);

async function writeAndRecord(session: Session, id: string, afterStep = goOn, offset = 0): Promise<void> {
  await session.begin();
  await afterStep('begin');
  if (session.has('advance')) {
    if (!(await session.advance(offset, offset - 1))) return session.rollback();
    await afterStep('advance');
  }
  if (await insertsRow(session, 'remember', { message_key: id, amount: 10 })) {
    await afterStep('key');
    if (session.has('effect')) await session.effect(10);
    await afterStep('write');
    await session.execute('write event', { event_id: id, payload: `receipt for ${id}` });
    await afterStep('record');
  } else if (!session.has('advance')) return session.rollback();
  await session.commit();
  return afterStep('commit');
}

/** One round of an outbox worker. */
async function sendCall(session: Session, provider: Provider, afterStep = goOn): Promise<string> {
  if (session.has('set isolation')) await session.execute('set isolation');
  await session.begin();
  const [row] = await session.rows('take call');
  await afterStep('take');
  const isExhausted = Number(row?.['is_exhausted']) === 1;
  if (row !== undefined) await session.execute(isExhausted ? 'park call' : 'lease event', row);
  await afterStep('count');
  await session.commit();
  if (row === undefined || isExhausted) return isExhausted ? 'parked' : 'idle';
  await afterStep('commit');
  if (!provider.call(String(row['event_id']))) return 'failed';
  await afterStep('call');
  await session.execute('mark event', row);
  await afterStep('mark');
  return 'sent';
}

async function drain(session: Session, provider: Provider, afterStep = goOn): Promise<void> {
  while ((await sendCall(session, provider, afterStep)) !== 'idle');
}

const log = { source: 'kafka', design: 'stored-offsets', partitions: 1 };

describe.each(servers)('a write and then a call, on $name', (server) => {
  const it = testOn(server);
  const open = (values: ProfileValues = {}): Promise<Database> =>
    install(server, planWith(server, { effect: 'update,email', 'provider-window': '24h', ...values }));
  const countWrites = async (database: Database, session: Session): Promise<number | undefined> =>
    session.has('effect')
      ? ((await database.balance()) ?? Number.NaN) / 10
      : (await session.numbers('SELECT count(*) FROM your_table'))[0];

  it.each([
    ['a unique key', { effect: 'insert,email' }, 5],
    ['an inbox', {}, 5],
    ['an inbox in place of an upsert', { effect: 'upsert,email' }, 5],
    ['stored offsets', log, 6],
  ])('happen once under %s, wherever the handler is killed', async (_name, values, steps) => {
    const [database, provider] = [await open(values), new Provider(false)];
    const session = await database.session();
    if (session.has('start')) await session.execute('start', { offset: -1 });
    const ids = Array.from({ length: steps }, (_, at) => `order-${at}`);
    for (const [at, id] of ids.entries()) {
      const killed = await runUntil(database, at + 1, (own, after) => writeAndRecord(own, id, after, 2 * at));
      expect(killed).toBeDefined();
      // A redelivery, and then a resend.
      await writeAndRecord(session, id, goOn, 2 * at);
      await writeAndRecord(session, id, goOn, 2 * at + 1);
    }
    expect(
      await runUntil(database, steps + 1, (own, after) => writeAndRecord(own, 'last', after, 2 * steps)),
    ).toBeUndefined();
    await drain(session, provider);
    expect(provider.executed).toEqual([...ids, 'last']);
    expect(await countWrites(database, session)).toBe(steps + 1);
  });

  it.each([{ effect: 'insert,email' }, {}])('happen once if two handlers get the event at once: %j', async (values) => {
    const [database, provider] = [await open(values), new Provider(false)];
    const [one, other] = [await database.session(), await database.session()];
    let second: Promise<void> | undefined;
    await writeAndRecord(one, 'order', (step) => {
      if (step === 'key') second = writeAndRecord(other, 'order');
    });
    await second;
    await drain(one, provider);
    expect([provider.executed, await countWrites(database, one)]).toEqual([['order'], 1]);
  });

  it.each([true, false])('lose no call wherever the worker is killed; the provider has keys: %s', async (hasKeys) => {
    const database = await open(hasKeys ? {} : { 'provider-window': undefined });
    const [session, provider] = [await database.session(), new Provider(hasKeys)];
    const calls: Record<string, number> = {};
    for (let last = 1; last <= 5; last++) {
      await writeAndRecord(session, `order-${last}`);
      const step = await runUntil(database, last, (own, after) => sendCall(own, provider, after));
      await ageCalls(session, 61);
      await drain(session, provider);
      calls[step ?? 'none'] = provider.executed.filter((id) => id === `order-${last}`).length;
    }
    expect(calls).toEqual({ take: 1, count: 1, commit: 1, call: hasKeys ? 1 : 2, mark: 1 });
  });

  it('share the calls between two workers, and make each once', async () => {
    const [database, provider] = [await open(), new Provider(false)];
    const [one, other] = [await database.session(), await database.session()];
    const ids = Array.from({ length: 40 }, (_, at) => `order-${at + 10}`);
    for (const id of ids) await writeAndRecord(one, id);
    // The second worker passes over a locked row, and then over one whose call is in progress.
    await sendCall(one, provider, async (step) => {
      if (step === 'take' || step === 'commit') expect(await sendCall(other, provider)).toBe('sent');
    });
    expect(provider.executed).toEqual(['order-11', 'order-12', 'order-10']);
    await Promise.all([drain(one, provider), drain(other, provider)]);
    expect(provider.executed.toSorted()).toEqual(ids);
  });

  it('make a call once with a key, although a stalled worker outlasts its lease', async () => {
    const [database, provider] = [await open(), new Provider(true)];
    const [stalled, other] = [await database.session(), await database.session()];
    await writeAndRecord(other, 'order');
    await sendCall(stalled, provider, async (step) => {
      if (step !== 'commit') return;
      await ageCalls(other, 61);
      await drain(other, provider);
    });
    expect([provider.requests, provider.executed]).toEqual([2, ['order']]);
  });

  it.each([
    ['24h', 86_400, 10],
    ['10min', 600, 4],
  ])('park a refused call within a window of %s, and block no other', async (window, seconds, attempts) => {
    const [database, provider] = [await open({ 'provider-window': window }), new Provider(true)];
    const session = await database.session();
    provider.refused.add('bad');
    for (const id of ['bad', 'good']) await writeAndRecord(session, id);
    await drain(session, provider);
    expect(provider.executed).toEqual(['good']);
    let elapsed = 0;
    for (; (await session.rows('list parked calls')).length === 0 && elapsed <= seconds; elapsed += 60) {
      await ageCalls(session, 60);
      await drain(session, provider);
    }
    expect(provider.requests - 1).toBe(attempts);
    expect(elapsed).toBeLessThanOrEqual(seconds);

    await ageCalls(session, 2 * 86_400);
    await session.execute('clean consumer_outbox');
    const [parked = {}] = await session.rows('list parked calls');
    expect(await session.numbers('SELECT count(*) FROM consumer_outbox')).toEqual([1]);
    provider.refused.clear();
    await session.execute('retry call', parked);
    await drain(session, provider);
    expect(provider.executed).toEqual(['good', 'bad']);
  });

  it('park an interrupted call whose key has expired, and still make one that was never tried', async () => {
    const [database, provider] = [await open(), new Provider(false)];
    const session = await database.session();
    for (const id of ['tried', 'untried']) await writeAndRecord(session, id);
    expect(await runUntil(database, 4, (own, after) => sendCall(own, provider, after))).toBe('call');
    await ageCalls(session, 86_400);
    await drain(session, provider);
    expect(provider.executed).toEqual(['tried', 'untried']);
    expect(await session.rows('list parked calls')).toMatchObject([{ event_id: 'tried' }]);
  });

  it('publish in order, and again after a crash of the relay', async () => {
    const database = await open({ effect: 'insert,publish' });
    const session = await database.session();
    for (const id of ['c', 'a', 'c', 'b']) await writeAndRecord(session, id);
    const published: unknown[] = [];
    const relay = async (own: Session, afterStep: AfterStep): Promise<void> => {
      if (own.has('set isolation')) await own.execute('set isolation');
      await own.begin();
      for (const row of await own.rows('claim events')) {
        published.push(row['event_id']);
        await own.execute('mark event', row);
        await afterStep('mark');
      }
      await own.commit();
    };
    await runUntil(database, 2, relay);
    await relay(session, goOn);
    await relay(session, goOn);
    expect(published).toEqual(['c', 'a', 'c', 'a', 'b']);
  });

  it('get their outbox from an upgrade of a running inbox, which can be repeated', async () => {
    const before = await install(server, planWith(server, { effect: 'update' }));
    const session = await before.session();
    await session.handle('', 'order');
    const upgrade = renderDdl(planWith(server, { effect: 'update,email' }), server.dialect, { upgrade: true });
    await session.connection.runScript(upgrade);
    await session.run("INSERT INTO consumer_outbox (event_id, payload, attempts) VALUES ('new', 'receipt', 0)");
    await session.connection.runScript(upgrade);
    await session.run('CALL clean_consumer_outbox(now())');
    expect(await session.numbers('SELECT count(*) FROM consumer_outbox')).toEqual([1]);
    expect(await session.handle('', 'order')).toBe('duplicate');
  });
});

/** Returns whether the message is acknowledged. */
async function callWithKey(session: Session, provider: Provider, id: string, afterStep = goOn): Promise<boolean> {
  const key = { idempotency_key: id };
  const isNew = await insertsRow(session, 'claim', key);
  await afterStep('record');
  if (!isNew && (await session.rows('lookup', key)).length > 0) return true;
  provider.call(id);
  await afterStep('call');
  await finish(session, 'answer', { ...key, result: '{}' }, afterStep);
  return true;
}

async function callWithClaim(session: Session, provider: Provider, id: string, afterStep = goOn): Promise<boolean> {
  const isMysql = session.readNotes('claim').includes('16 random bytes');
  const claim = { message_key: id, claim_token: isMysql ? randomBytes(16) : randomUUID() };
  if (!(await insertsRow(session, 'claim', claim)) && (await session.execute('take over', claim)).changed === 0)
    return (await session.rows('lookup', claim)).length > 0;
  await afterStep('record');
  provider.call(id);
  await afterStep('call');
  return finish(session, 'complete', claim, afterStep);
}

async function finish(session: Session, name: string, values: Row, afterStep: AfterStep): Promise<boolean> {
  await session.begin();
  await afterStep('begin');
  if ((await session.execute(name, values)).changed === 0) {
    await session.rollback();
    return false;
  }
  await afterStep('complete');
  await session.effect(10);
  await afterStep('write');
  await session.commit();
  await afterStep('commit');
  return true;
}

const expireClaims = (session: Session): Promise<void> => age(session, 'claim', ['received_at'], 61);

describe.each(servers)('a call and then a write, on $name', (server) => {
  const it = testOn(server);
  const open = (hasKeys: boolean): Promise<Database> =>
    install(server, planWith(server, { effect: 'call,update', ...(hasKeys && { 'provider-window': '30d' }) }));

  it.each([true, false])('write once wherever the worker is killed; the provider has keys: %s', async (hasKeys) => {
    const [database, provider] = [await open(hasKeys), new Provider(hasKeys)];
    const [session, handle] = [await database.session(), hasKeys ? callWithKey : callWithClaim];
    const calls: Record<string, number> = {};
    for (let last = 1; last <= 6; last++) {
      const id = `order-${last}`;
      const step = await runUntil(database, last, (own, after) => handle(own, provider, id, after));
      if (!hasKeys) await expireClaims(session);
      expect([await handle(session, provider, id), await handle(session, provider, id)]).toEqual([true, true]);
      expect(await database.balance()).toBe(10 * last);
      calls[step ?? 'none'] = provider.executed.filter((each) => each === id).length;
    }
    const interrupted = hasKeys ? 1 : 2;
    expect(calls).toEqual({
      record: 1,
      call: interrupted,
      begin: interrupted,
      complete: interrupted,
      write: interrupted,
      commit: 1,
    });
  });

  it.each(['record', 'call', 'complete', 'write'])(
    'write once if a second worker with the key starts after: %s',
    async (at) => {
      const [database, provider] = [await open(true), new Provider(true)];
      const [one, other] = [await database.session(), await database.session()];
      let second: Promise<boolean> | undefined;
      await callWithKey(one, provider, 'order', async (step) => {
        if (step !== at) return;
        second = callWithKey(other, provider, 'order');
        // Later, the second worker waits for the lock of the first.
        if (at === 'record' || at === 'call') await second;
      });
      expect([await second, provider.executed, await database.balance()]).toEqual([true, ['order'], 10]);
    },
  );

  it('leave a message in the queue while another worker holds its claim', async () => {
    const [database, provider] = [await open(false), new Provider(false)];
    const [one, other] = [await database.session(), await database.session()];
    await callWithClaim(one, provider, 'order', async (step) => {
      if (step === 'call') expect(await callWithClaim(other, provider, 'order')).toBe(false);
    });
    expect([provider.executed, await database.balance()]).toEqual([['order'], 10]);
  });

  it.each(['finishes', 'dies'])('write once if a claim expires, and the worker that takes over %s', async (end) => {
    const [database, provider] = [await open(false), new Provider(false)];
    const [stalled, other] = [await database.session(), await database.session()];
    const isAcknowledged = await callWithClaim(stalled, provider, 'order', async (step) => {
      if (step !== 'call') return;
      await expireClaims(other);
      await runUntil(database, end === 'dies' ? 2 : Infinity, (own, after) =>
        callWithClaim(own, provider, 'order', after),
      );
    });
    expect(stalled.readNotes('complete')).toContain('do not acknowledge');
    expect([isAcknowledged, provider.executed.length]).toEqual([false, 2]);
    await expireClaims(other);
    expect(await callWithClaim(other, provider, 'order')).toBe(true);
    expect(await database.balance()).toBe(10);
  });
});
