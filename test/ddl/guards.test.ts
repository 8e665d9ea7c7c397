// The conditions in the printed SQL whose loss would skip, repeat or reorder messages. The server tests have every variant.
import { expect, test } from 'vitest';
import { openSession } from './pglite.ts';
import { logPlan, planClaims, planOf } from './plans.ts';

test('an offset does not pass a record that was not applied', async () => {
  const session = await openSession(logPlan());
  await session.execute('start', { offset: 5 });
  expect([await session.advance(7, 6), await session.advance(6, 5), await session.advance(6, 5)]).toEqual([
    false,
    true,
    false,
  ]);
});

test('cleanup keeps a key until the slowest partition has passed its window', async () => {
  const session = await openSession(logPlan());
  const cleanAt = async (...days: string[]) => {
    for (const [partition_number, day] of days.entries()) {
      await session.execute('start', { partition_number, offset: -1 });
      await session.execute('progress', { partition_number, offset: -1, consumed_until: `${day} 00:00:00` });
    }
    await session.execute('clean');
    return session.numbers('SELECT count(*) FROM inbox');
  };
  await session.run("INSERT INTO inbox (message_key, received_at) VALUES ('a', '2020-03-10')");
  expect(await cleanAt('2020-03-20', '2020-03-10')).toEqual([1]);
  expect(await cleanAt('2020-03-20', '2020-03-20')).toEqual([0]);
});

test('cleanup keeps a claim for its expiry of 5 min, even if the window is shorter', async () => {
  const session = await openSession(planClaims({}, { window: '1 min' }));
  await session.run(`INSERT INTO claim (message_key, claim_token, received_at)
    SELECT age, gen_random_uuid(), now() - age * interval '1 min' FROM unnest(ARRAY[4, 6]) AS age`);
  await session.execute('clean', { consumed_until: new Date().toISOString() });
  expect(await session.numbers('SELECT message_key FROM claim')).toEqual([4]);
});

test('a relay takes the oldest events first', async () => {
  const session = await openSession(
    planOf({ source: { kind: 'queue' }, outbox: { restartRate: '1/day', batch: '2 msg' } }),
  );
  for (const event_id of ['b', 'c', 'a'])
    await session.execute('write event', { event_id, payload: Buffer.from('{}') });
  expect((await session.rows('claim events')).map((row) => row['event_id'])).toEqual(['b', 'c']);
});
