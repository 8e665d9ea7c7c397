// Follows "Another partition interval" of docs/adoption.md. Cleanup never passes the clock, so it plays in the past.
import { describe, expect } from 'vitest';
import { day, hour, install, printTime } from '../../ddl/database.ts';
import { planPreset } from '../../ddl/plans.ts';
import { type Server, servers, testOn } from '../../ddl/servers.ts';
import type { Session } from '../../ddl/session.ts';
import { nameSchemas, readStep, type Step } from './page.ts';

/** The date of the page's example. */
const cutover = Date.parse('2025-03-12T00:00:00Z');
const window = 7 * day;

interface Message {
  readonly key: string;
  readonly time: number;
}

type Handler = (message: Message) => ReturnType<Session['handle']>;

const planInterval = (partition: string) =>
  planPreset('payments-ledger', {
    design: 'time-partitioned-inbox',
    inbox: { window: '7 d', retention: { partition } },
  });

/** A watermark that no drop has raised is -Infinity on PostgreSQL. */
const toTime = (value: unknown): number => (typeof value === 'string' ? Date.parse(`${value}Z`) : Number(value));

/** Both inboxes, and the three versions of a handler. Each version has its own connections. */
async function deploy(server: Server, from: string, to: string) {
  const before = await install(server, planInterval(from), { qualified: true });
  const after = await install(server, planInterval(to), { qualified: true });
  const names = { ...nameSchemas(before.schema, after.schema), ...(from !== '1 d' && { event_date: 'event_slot' }) };
  const connect = async () => ({ old: await before.session(), next: await after.session() });

  const applied: string[] = [];
  async function start(usesOld: (time: number) => boolean): Promise<Handler> {
    const { old, next } = await connect();
    return async ({ key, time }) => {
      const outcome = await (usesOld(time) ? old : next).handle(printTime(time), key);
      if (outcome === 'applied') applied.push(key);
      return outcome;
    };
  }

  const { old, next } = await connect();
  const follow = async (step: Step): Promise<unknown[]> =>
    (await old.connection.query(readStep(step, server, names))).rows.flatMap(Object.values);
  // The scheduled jobs would create the last partition before the cutover. Its drop raises the watermark to that time.
  for (const session of [old, next]) await session.ensure(printTime(cutover - hour));
  return {
    original: await start(() => true),
    routing: await start((time) => time < cutover),
    final: await start(() => false),
    /** Step 3. The messages stand for the business data. */
    storeKeysAhead: async (messages: readonly Message[]): Promise<string[]> => {
      const keys = (await follow('listKeysAhead')).map(String);
      for (const { key, time } of messages.filter((message) => keys.includes(message.key))) {
        await next.ensure(printTime(time));
        await next.remember(printTime(time), key);
      }
      return keys.toSorted();
    },
    mayFinish: async () => toTime((await follow('readWatermark'))[0]) >= cutover,
    dropPartitions: async (consumedUntil: number): Promise<void> => {
      for (const session of [old, next]) await session.dropPartitions(printTime(consumedUntil));
    },
    dropOldInbox: () => old.run(`DROP TABLE ${before.schema}.inbox`),
    /** The key of each committed effect. */
    listApplied: async (): Promise<string[]> => {
      const [inOld = 0, inNew = 0] = [await before.balance(), await after.balance()];
      expect(inOld + inNew).toBe(10 * applied.length);
      return applied.toSorted();
    },
  };
}

/** Delivers each message to each handler in turn, and returns the distinct outcomes. */
async function deliver(messages: readonly Message[], ...handlers: readonly Handler[]): Promise<string[]> {
  const outcomes = new Set<string>();
  for (const message of messages) for (const handle of handlers) outcomes.add(await handle(message));
  return [...outcomes];
}

/** A rolling update: each version gets a duplicate of what the other has applied, and both race for a third message. */
async function overlap(time: number, first: Handler, second: Handler): Promise<Message[]> {
  const create = (name: string): Message => ({ key: `${name} ${printTime(time)}`, time });
  const [ofFirst, ofSecond, raced] = [create('first'), create('second'), create('raced')];
  expect(await deliver([ofFirst], first, second)).toEqual(['applied', 'duplicate']);
  expect(await deliver([ofSecond], second, first)).toEqual(['applied', 'duplicate']);
  expect((await Promise.all([first(raced), second(raced)])).toSorted()).toEqual(['applied', 'duplicate']);
  return [ofFirst, ofSecond, raced];
}

const listKeys = (...messages: readonly Message[]): string[] => messages.map(({ key }) => key).toSorted();

const ancient = { key: 'ancient', time: cutover - 10 * day };
const recent = { key: 'recent', time: cutover - 2 * day - 5 * hour };
const last = { key: 'last', time: cutover - 1 };
const ahead = { key: 'ahead', time: cutover + day + 5 * hour };

describe.each(servers)('another partition interval on $name', (server) => {
  const test = testOn(server);

  test.each([
    ['1 d', '1 h'],
    ['1 h', '1 d'],
  ])('from %s to %s applies each message once in two rolling updates', async (from, to) => {
    const service = await deploy(server, from, to);
    const { original, routing, final, storeKeysAhead, mayFinish, dropPartitions } = service;
    const before = [ancient, recent, ahead];
    expect(await deliver(before, original)).toEqual(['applied']);
    await dropPartitions(cutover - 2 * day);

    const firstUpdate = await overlap(cutover - day - hour, original, routing);
    expect(await deliver([recent], routing, original)).toEqual(['duplicate']);
    expect(await deliver([ancient], routing, original)).toEqual(['expired']);
    expect(await storeKeysAhead([...before, ...firstUpdate])).toEqual(['ahead']);
    expect(await mayFinish()).toBe(false);

    const first = { key: 'first', time: cutover };
    const late = { key: 'late', time: cutover - 3 * day };
    expect(await deliver([last, first, late], routing, routing)).toEqual(['applied', 'duplicate']);
    expect(await deliver([recent, ahead, ...firstUpdate], routing)).toEqual(['duplicate']);

    await dropPartitions(cutover + window - 1000);
    expect(await mayFinish()).toBe(false);
    expect(await deliver([last], routing)).toEqual(['duplicate']);
    await dropPartitions(cutover + window);
    expect(await mayFinish()).toBe(true);

    const secondUpdate = await overlap(cutover + window, routing, final);
    const expired = [ancient, recent, late, last, ...firstUpdate];
    const kept = [first, ahead, ...secondUpdate];
    expect(await deliver(expired, routing, final)).toEqual(['expired']);
    expect(await deliver(kept, routing, final)).toEqual(['duplicate']);
    await service.dropOldInbox();
    expect(await deliver(expired, final)).toEqual(['expired']);
    expect(await deliver(kept, final)).toEqual(['duplicate']);
    expect(await service.listApplied()).toEqual(listKeys(...expired, ...kept));
  });

  test('control: each shortcut applies a message twice', async () => {
    const { original, routing, final, dropPartitions, listApplied } = await deploy(server, '1 d', '1 h');
    await deliver([ancient, recent, ahead], original);
    await dropPartitions(cutover - 2 * day);
    // A switch without the procedure.
    expect(await deliver([recent], final)).toEqual(['applied']);
    // The other inbox after `expired`.
    expect(await deliver([ancient], routing, final)).toEqual(['expired', 'applied']);
    // Without step 3.
    expect(await deliver([ahead], routing)).toEqual(['applied']);
    // Step 5, one second early.
    await deliver([last], routing);
    await dropPartitions(cutover + window - 1000);
    expect(await deliver([last], final)).toEqual(['applied']);
    const repeated = [ancient, recent, ahead, last];
    expect(await listApplied()).toEqual(listKeys(...repeated, ...repeated));
  });
});
