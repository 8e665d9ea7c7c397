import { randomBytes } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { nilUuid } from './conformance/handler.ts';
import { isListedAsInvalid } from './conformance/sql.ts';
import { install, printTime } from './database.ts';
import { logPlan, planClaims, planPreset, queuePlan } from './plans.ts';
import { postgres, servers } from './servers.ts';

const fail = (error: unknown): unknown => error;

describe.each(servers)('on $name', (server) => {
  // Random text, because PostgreSQL compresses a key before it applies the limit.
  const keys = ['', null, nilUuid, randomBytes(4000).toString('hex'), ...(server === postgres ? ['a\0b'] : [])];

  test.each([
    ['a time-partitioned inbox', queuePlan(), 'remember'],
    ['a dedup table', logPlan(), 'remember'],
    ['a claim', planClaims(), 'claim'],
    ['a provider call', planPreset('notifications'), 'claim'],
  ])('the comments of %s list the error of every invalid key', async (_name, plan, statement) => {
    const session = await (await install(server, plan)).session();
    const others = { event_time: printTime(Date.now()), claim_token: '1'.repeat(server === postgres ? 32 : 16) };
    for (const key of keys) {
      const error = await session.execute(statement, { ...others, message_key: key, idempotency_key: key }).catch(fail);
      expect(isListedAsInvalid(session.readNotes(statement), error), String(error)).toBe(true);
    }
  });

  test.each([
    ['bigint', ['abc', '7a', '9'.repeat(30)]],
    ['uuid', ['', 'x'.repeat(17), 'undefined', 'None', '<nil>']],
  ])('a malformed %s is an invalid key', async (type, malformed) => {
    const session = await (await install(server, logPlan({ inbox: { key: { type } } }))).session();
    for (const message_key of malformed) {
      const error = await session.execute('remember', { message_key }).catch(fail);
      expect(isListedAsInvalid(session.readNotes('remember'), error), String(error)).toBe(true);
    }
  });

  test.each([1e3, 1e6, 1e9])('an event time that is %d times too large is invalid', async (factor) => {
    const session = await (await install(server, queuePlan())).session();
    const time = 1_780_000_000 * factor;
    const error = await session
      .execute('remember', { message_key: 'a', event_time: time, event_time_epoch: time })
      .catch(fail);
    expect(isListedAsInvalid(session.readNotes('remember'), error), String(error)).toBe(true);
  });

  // PostgreSQL has one error code for both, and a retry of an empty key would never end.
  test('a missing partition and an empty key have different errors', async () => {
    const session = await (await install(server, queuePlan())).session();
    const event_time = '2100-01-01 00:00:00';
    const error = await session.execute('remember', { event_time, message_key: 'a' }).catch(fail);
    expect(isListedAsInvalid(session.readNotes('remember'), error)).toBe(false);
    expect(await session.handle(event_time, 'a')).toBe('applied');
    await expect(session.handle(event_time, '')).rejects.toThrow('inbox_key_is_set');
  });
});
