import { expect, test } from 'vitest';
import { deploy, type Deployment } from './deployment.ts';
import { expectAppliedOnce, listNumbers, listPayments } from './payments.ts';
import { patience } from './topic.ts';

/** Waits until these partitions report that everything sent so far is processed. */
async function waitForProgress({ database, read }: Deployment, ...partitions: readonly number[]): Promise<void> {
  const now = String((await database.query('SELECT now()::text')).rows[0]?.['now']);
  const reported = `SELECT partition_number FROM consumer_position WHERE consumed_until > '${now}'`;
  await expect.poll(() => read(reported), patience).toEqual(expect.arrayContaining([...partitions]));
}

/** Moves every stored time back by more than the window of 12 minutes. */
async function passWindow({ database }: Deployment): Promise<void> {
  await database.runScript(`UPDATE consumer_position SET consumed_until = consumed_until - interval '13 min';
    UPDATE inbox SET received_at = received_at - interval '13 min'`);
}

/** Holds a consumer inside the transaction of one payment, after it has written the offset and the key. */
async function blockPayment({ connect, read, topic }: Deployment, payment: number) {
  const blocker = await connect();
  await blocker.runScript(`BEGIN; INSERT INTO account VALUES (${payment}, 0)`);
  const waiting = `SELECT count(*) FROM pg_stat_activity
    WHERE wait_event_type = 'Lock' AND application_name = '${topic.name}'`;
  return {
    reach: () => expect.poll(() => read(waiting), patience).toEqual([1]),
    release: () => blocker.runScript('ROLLBACK'),
  };
}

const countKeys = 'SELECT count(*) FROM inbox';
const listOffsets = 'SELECT applied_offset FROM consumer_position ORDER BY partition_number';

test.each(['gzip', 'snappy', 'lz4', 'zstd'])('applies a batch that Java compressed with %s', async (compression) => {
  const example = await deploy(1);
  // 120 kB is more than one block of snappy (32 kB) or lz4 (64 kB).
  await example.topic.send(0, listPayments(1, 30, { note: 'x'.repeat(4000) }), compression);
  example.start();
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, listNumbers(1, 30));
});

test('skips aborted records, and expires keys when a partition ends in a marker or in aborted records', async () => {
  const example = await deploy(2);
  const { topic, read } = example;
  const transact = async (partition: number, from: number, outcome: 'commit' | 'abort'): Promise<void> => {
    await topic.begin(partition, listPayments(from, from + 9));
    await topic.end(outcome);
  };
  await transact(0, 1, 'commit');
  await transact(0, 11, 'abort');
  await transact(0, 21, 'commit');
  await transact(1, 31, 'abort');
  const first = example.start();
  await waitForProgress(example, 0, 1);
  const committed = [...listNumbers(1, 10), ...listNumbers(21, 30)];
  await expectAppliedOnce(example, committed);
  // Each transaction takes 11 offsets with its marker.
  expect(await read(listOffsets)).toEqual([32, 10]);
  expect([await topic.readEnd(0), await topic.readEnd(1)]).toEqual([33, 11]);

  // The next instance resumes at aborted records, and finds nothing to apply.
  first.child.kill('SIGTERM');
  await first.expectExit(0);
  await transact(0, 41, 'abort');
  await passWindow(example);
  expect(await read(countKeys)).toEqual([20]);
  example.start();
  await expect.poll(() => read(countKeys), patience).toEqual([0]);
  await expectAppliedOnce(example, committed);
});

test('resumes a quiet partition whose marker has expired', async () => {
  const example = await deploy(1);
  const { topic, database } = example;
  await topic.begin(0, listPayments(1, 10));
  await topic.end('commit');
  await expect.poll(() => topic.readEnd(0), patience).toBe(11);
  const first = example.start();
  await waitForProgress(example, 0);
  first.child.kill('SIGTERM');
  await first.expectExit(0);
  await topic.truncate(11);
  await topic.send(0, listPayments(11, 20));
  const second = example.start();
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, listNumbers(1, 20));

  // The control: an offset that stayed at the last record of the transaction.
  second.child.kill('SIGTERM');
  await second.expectExit(0);
  await database.query('UPDATE consumer_position SET applied_offset = 9');
  await expectRefusal(example, [], 'Offset 10 is out of range (11 to 21)');
});

test('passes no record that is buffered or in an open transaction', async () => {
  const example = await deploy(2);
  const { topic, read } = example;
  const killed = example.start();
  await waitForProgress(example, 0, 1);
  // The client fetches the transaction while the handler waits. A report that is already due then ends after that poll.
  const block = await blockPayment(example, 1);
  const next = await blockPayment(example, 5);
  await topic.send(1, listPayments(1, 1));
  await block.reach();
  await topic.begin(0, listPayments(2, 10));
  await topic.end('commit');
  await topic.begin(0, listPayments(11, 20));
  await block.release();
  await expect.poll(() => read('SELECT count(*) FROM account'), patience).toEqual([4]);
  await next.reach();
  killed.child.kill('SIGKILL');
  await expect.poll(() => killed.child.signalCode, patience).toBe('SIGKILL');
  await next.release();
  expect(await read(listOffsets)).toEqual([2, 0]);

  example.start();
  await expect.poll(() => read('SELECT count(*) FROM account'), patience).toEqual([10]);
  await waitForProgress(example, 1);
  // The open transaction starts at offset 10.
  expect((await read(listOffsets))[0]).toBeLessThan(10);
  await topic.end('commit');
  await expect.poll(() => read(listOffsets), patience).toEqual([20, 0]);
  await expectAppliedOnce(example, listNumbers(1, 20));
});

test('retains keys while their resends wait behind an open transaction', async () => {
  const example = await deploy(2);
  const { topic, database, read } = example;
  await topic.send(0, listPayments(1, 100));
  example.start();
  await waitForProgress(example, 0, 1);
  await topic.begin(0, listPayments(101, 101));
  await topic.send(0, listPayments(1, 100));
  // The idle partition shows that a round of reports has ended, and a far older key shows that cleanup has run.
  await waitForProgress(example, 1);
  await passWindow(example);
  await waitForProgress(example, 1);
  await database.query(`INSERT INTO inbox VALUES ('old', now() - interval '1 day')`);
  await expect.poll(() => read(`${countKeys} WHERE message_key = 'old'`), patience).toEqual([0]);

  await topic.end('commit');
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, listNumbers(1, 101));
  await expect.poll(() => read(countKeys), patience).toEqual([1]);
});

test('applies each payment once through a kill inside a transaction, and resends', async () => {
  const example = await deploy(3);
  const { topic, read } = example;
  await topic.send(0, listPayments(1, 100));
  const block = await blockPayment(example, 60);
  const killed = example.start();
  await block.reach();
  killed.child.kill('SIGKILL');
  await expect.poll(() => killed.child.signalCode, patience).toBe('SIGKILL');
  await block.release();
  await expectAppliedOnce(example, listNumbers(1, 59));
  expect(await read('SELECT count(consumed_until) FROM consumer_position WHERE partition_number = 0')).toEqual([0]);

  await topic.send(0, listPayments(50, 70));
  await topic.send(1, listPayments(91, 120));
  example.start();
  await waitForProgress(example, 0, 1, 2);
  expect(await read(listOffsets)).toEqual([120, 29, -1]);
  await expectAppliedOnce(example, listNumbers(1, 120));
});

test('dead-letters a record with an invalid key or body, and continues', async () => {
  const example = await deploy(1);
  const keys = ['', undefined, null, 7, 'k'.repeat(101), 'a\0b', '\ud800'];
  const keyless = [...keys.flatMap((id) => listPayments(9, 9, { id })), 'not JSON \0'];
  const [malformed = ''] = listPayments(9, 9, { amount: 'ten' });
  const tombstone = '';
  await example.topic.send(0, [...listPayments(1, 1), ...keyless, tombstone, malformed, ...listPayments(2, 2)]);
  example.start();
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, [1, 2]);
  const { rows } = await example.database.query('SELECT * FROM dead_record ORDER BY record_offset');
  expect(rows).toMatchObject([
    ...keyless.map((value) => ({ reason: 'invalid key', message_key: null, payload: Buffer.from(value) })),
    { reason: 'invalid key', message_key: null, payload: null },
    { reason: 'invalid payment', message_key: 'payment-9', payload: Buffer.from(malformed), record_offset: '10' },
  ]);
});

test('applies each payment once while an instance joins and another leaves', async () => {
  const example = await deploy(4);
  const { topic } = example;
  // A backlog of more than 1,024 records fills the client's buffer, which suspends its fetches.
  let sent = 1500;
  await topic.send(0, listPayments(1, 1200));
  await topic.send(0, listPayments(1201, sent));
  /** Each partition gets a resend of the last 20 payments, and 20 new ones. */
  const sendRound = async (): Promise<void> => {
    for (const partition of [0, 1, 2, 3]) {
      await topic.send(partition, listPayments(sent - 19, sent + 20));
      sent += 20;
    }
  };
  const sendUntil = (read: () => Promise<unknown>, expected: number): Promise<void> =>
    expect.poll(() => sendRound().then(read), patience).toBe(expected);
  const first = example.start();
  await waitForProgress(example, 0, 1, 2, 3);
  const second = example.start();
  await sendUntil(() => topic.countOwners(), 2);
  await sendRound();
  await waitForProgress(example, 0, 1, 2, 3);
  await expectAppliedOnce(example, listNumbers(1, sent));

  await sendRound();
  first.child.kill('SIGTERM');
  await sendUntil(() => topic.countOwners(), 1);
  await first.expectExit(0);
  await waitForProgress(example, 0, 1, 2, 3);
  await expectAppliedOnce(example, listNumbers(1, sent));
  expect(second.readErrors()).toBe('');
});

test('seeks again when the stored offset moves under it', async () => {
  const example = await deploy(1);
  await example.topic.send(0, listPayments(1, 10));
  example.start();
  await waitForProgress(example, 0);
  // A previous owner commits offsets 10 to 14 late. Their keys are left out, so that only the offset can stop them.
  await example.database.runScript(`UPDATE consumer_position SET applied_offset = 14;
    INSERT INTO account SELECT generate_series(11, 15), 1`);
  await example.topic.send(0, listPayments(11, 20));
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, listNumbers(1, 20));
});

test('stops when retention deletes records that it has not read', async () => {
  const example = await deploy(1);
  const { topic } = example;
  const { child, expectExit, readErrors } = example.start();
  await waitForProgress(example, 0);
  child.kill('SIGSTOP');
  // A fetch that is already waiting at the broker can still return the first batch.
  await topic.send(0, listPayments(1, 10));
  await topic.send(0, listPayments(11, 30));
  await topic.truncate(20);
  child.kill('SIGCONT');
  await expectExit(1);
  // The second message is from resume_partition, if the pause has cost the instance its membership.
  expect(readErrors()).toMatch(/OFFSET_OUT_OF_RANGE|is out of range/);
  expect(await example.read('SELECT id FROM account WHERE id > 10')).toEqual([]);
});

test('stops on a recreated topic, and continues after the reset of the runbook', async () => {
  const example = await deploy(1);
  const { topic, database } = example;
  await topic.send(0, listPayments(1, 10));
  const running = example.start();
  await waitForProgress(example, 0);
  expect((await database.query('SELECT log_id FROM consumer_position')).rows).toEqual([{ log_id: example.topicId }]);

  // A full buffer suspends the client's fetches, so none of them fails while the topic is replaced.
  const block = await blockPayment(example, 11);
  await topic.send(0, listPayments(11, 11));
  await block.reach();
  await topic.send(0, Array.from({ length: 1100 }, () => listPayments(99, 99)).flat());
  await topic.delete();
  const topicId = await topic.create(1);
  await topic.send(0, listPayments(12, 40));
  await block.release();
  await running.expectExit(1);
  const restarted = example.start();
  await restarted.expectExit(1);
  expect(restarted.readErrors()).toContain('The stored offset belongs to another log');
  await expectAppliedOnce(example, listNumbers(1, 11));

  await database.query('UPDATE consumer_position SET log_id = $1, applied_offset = -1', [topicId]);
  example.start();
  await waitForProgress(example, 0);
  await expectAppliedOnce(example, listNumbers(1, 40));
});

async function expectRefusal({ start, read }: Deployment, args: readonly string[], message: string): Promise<void> {
  const before = await read(listOffsets);
  const { expectExit, readErrors } = start(...args);
  await expectExit(1);
  expect(readErrors()).toContain(message);
  expect(await read(listOffsets)).toEqual(before);
}

test('starts where an earlier consumer stopped, but only after --adopt', async () => {
  const example = await deploy(3);
  const { topic, database, read } = example;
  await topic.send(1, listPayments(1, 2010));
  await expectRefusal(example, ['--adopt'], 'Partition 1 has records but no committed offset');
  await database.query('INSERT INTO account SELECT generate_series(1, 2001), 1');
  await topic.resetOffset(1, 2001);
  await expectRefusal(example, [], 'The group has consumed partition 1, but it has no stored offset');

  await example.start('--adopt').expectExit(0);
  await example.start('--adopt').expectExit(0);
  expect(await read(listOffsets)).toEqual([-1, 2000, -1]);
  const running = example.start();
  await waitForProgress(example, 0, 1, 2);
  await expectAppliedOnce(example, listNumbers(1, 2010));
  await expectRefusal(example, ['--adopt'], 'The group still has members');

  running.child.kill('SIGTERM');
  await running.expectExit(0);
  await database.query('UPDATE consumer_position SET applied_offset = 2000 WHERE partition_number = 1');
  await expectRefusal(example, ['--adopt'], 'Partition 1 already has the stored offset 2000, not 2009');
});

test('a new group starts at the first retained record, and stops once its stored offset is lost', async () => {
  const example = await deploy(1);
  await example.topic.send(0, listPayments(1, 30));
  await example.topic.truncate(10);
  const running = example.start();
  await waitForProgress(example, 0);
  await example.database.runScript('DELETE FROM consumer_position; DELETE FROM inbox');
  await running.expectExit(1);
  await expectRefusal(example, [], 'The group has consumed partition 0, but it has no stored offset');
  await expectAppliedOnce(example, listNumbers(11, 30));
});
