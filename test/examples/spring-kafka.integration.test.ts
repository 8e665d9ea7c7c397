import { beforeAll, describe, expect, test, vi } from 'vitest';
import { postgres } from '../ddl/servers.ts';
import { readStep } from '../docs/adoption/page.ts';
import { programPath } from '../services.ts';
import { expectAppliedOnce, listNumbers, listPayments } from './payments.ts';
import {
  type Build,
  build,
  changeDesign,
  deploy,
  type Deployment,
  type Instance,
  partitions,
  run,
} from './spring-deployment.ts';
import { broker } from './topic.ts';

// The first build downloads Spring, and a JVM starts slowly on a busy machine.
vi.setConfig({ testTimeout: 600_000, hookTimeout: 900_000 });
const patience = { timeout: 150_000, interval: 200 };

const countKeys = 'SELECT count(*) FROM dedup.inbox';
const listBlocked = (lock: string): string =>
  `SELECT application_name FROM pg_stat_activity WHERE datname = current_database() AND wait_event = '${lock}'`;

const waitForOwners = ({ topic }: Deployment, count: number): Promise<void> =>
  expect.poll(() => topic.countOwners(), patience).toBe(count);

/** Spring commits to Kafka in both designs, after the listener has returned for the whole poll. */
async function drain({ topic }: Deployment): Promise<void> {
  for (const partition of partitions) {
    const end = await topic.readEnd(partition);
    await expect.poll(() => topic.readCommitted(partition), patience).toBe(end);
  }
}

async function expectPaymentsUpTo(example: Deployment, last: number): Promise<void> {
  await drain(example);
  await expect.poll(() => example.read(`SELECT id FROM account WHERE id = ${last}`), patience).toHaveLength(1);
  await expectAppliedOnce(example, listNumbers(1, last));
}

/** Sends 100 payments in one batch, and holds their consumer in the transaction of the 50th, after its key. */
async function holdBatch({ connect, read, topic }: Deployment, first: number) {
  const blocker = await connect();
  await blocker.runScript(`BEGIN; INSERT INTO account VALUES (${first + 49}, 0)`);
  await topic.send(0, listPayments(first, first + 99));
  await expect.poll(() => read(listBlocked('transactionid')), patience).toHaveLength(1);
  expect(await read(`SELECT count(*) FROM account WHERE id >= ${first}`)).toEqual(['49']);
  const [holder] = await read(listBlocked('transactionid'));
  return { holder, release: () => blocker.runScript('ROLLBACK') };
}

async function killInTransaction(example: Deployment, instances: readonly Instance[], first: number): Promise<void> {
  const start = await example.topic.readEnd(0);
  const { holder, release } = await holdBatch(example, first);
  const victim = instances.find(({ name }) => name === holder)?.child;
  victim?.kill('SIGKILL');
  await expect.poll(() => victim?.signalCode, patience).toBe('SIGKILL');
  // Kafka's offset is behind the 49 applied payments.
  expect(await example.topic.readCommitted(0)).toBeLessThan(start + 49);
  await release();
}

/** As in a failover, the connections break and the new ones have this setting. */
async function setReadOnly({ database, topic }: Deployment, readOnly: boolean): Promise<void> {
  await database.query(`ALTER DATABASE ${topic.name} SET default_transaction_read_only = ${readOnly}`);
  // Termination is asynchronous, so repeat it until the older connections are gone.
  const since = (await database.query('SELECT now()::text')).rows[0]?.['now'];
  const terminate = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE datname = current_database() AND application_name LIKE 'instance%' AND backend_start < $1`;
  await expect.poll(async () => (await database.query(terminate, [since])).rows, patience).toEqual([]);
}

/** Makes the database read-only in the middle of payments 1 to 100, until the consumer logs this. */
async function failOver(example: Deployment, until: RegExp): Promise<Instance> {
  const instance = example.start();
  await waitForOwners(example, 1);
  const { release } = await holdBatch(example, 1);
  await setReadOnly(example, true);
  await release();
  await expect.poll(() => until.test(instance.readLog()), patience).toBe(true);
  await expectAppliedOnce(example, listNumbers(1, 49));
  await setReadOnly(example, false);
  return instance;
}

/** A key that is far older than the window shows that a cleanup has run. */
async function waitForCleanup({ database, read }: Deployment): Promise<void> {
  await database.query(`INSERT INTO dedup.inbox VALUES ('old', now() - interval '1 year')`);
  await expect.poll(() => read(`${countKeys} WHERE message_key = 'old'`), patience).toEqual(['0']);
}

const invalidKeys = ['', undefined, null, 7, 'k'.repeat(101), 'a\0b', '\ud800', '00000000-0000-0000-0000-000000000000'];
const tombstone = '';
const poison = [
  ...invalidKeys.flatMap((id) => listPayments(9999, 9999, { id })),
  ...listPayments(9999, 9999, { amount: 'ten' }),
  tombstone,
  'not JSON',
  `{"id":"huge","account":1,"amount":1e99999999999}`,
  '['.repeat(2000),
];

/** Kafka's default limits accept this record, but not with the headers of a dead letter. */
const largePoison = 'x'.repeat(1_048_000);

const designs = [
  {
    design: 'inbox-table',
    window: '7 days',
    largeDeadLetter: /^Too large to copy: \S+-0@\d+$/,
    readDeadLetters: async ({ deadLetters }: Deployment) => {
      const { stdout } = await run(programPath('kcat'), ['-Ceq', '-b', broker, '-t', deadLetters.name]);
      // Publishing a dead letter is at least once.
      return [...new Set(stdout.trimEnd().split('\n'))];
    },
  },
  {
    design: 'stored-offsets',
    window: '12 min',
    largeDeadLetter: /^x{1048000}$/,
    readDeadLetters: ({ read }: Deployment) =>
      read(`SELECT coalesce(payload, '') FROM dedup.dead_record ORDER BY record_offset`),
  },
];

describe.each(designs)('$design', ({ design, window, largeDeadLetter, readDeadLetters }) => {
  let built: Build;
  beforeAll(async () => {
    built = await build(design);
  });

  test('has a plan with a tick', async () => {
    const { stdout } = await run('npx', ['dedup-planner', 'plan', 'service.yaml', '--design', design], built);
    expect(stdout).toContain('✓ Your design');
  });

  test('starts a new group at the first retained record', async () => {
    const example = await deploy(built);
    await example.topic.send(0, listPayments(1, 30));
    await example.topic.truncate(10);
    example.start();
    await drain(example);
    await expectAppliedOnce(example, listNumbers(11, 30));
  });

  test('applies each payment once through a joint start, kills, resends and a rebalance', async () => {
    const example = await deploy(built);
    const { topic, database, read } = example;
    await topic.send(1, listPayments(1, 100));
    // Holding the example's lock makes both instances reach the new group together.
    await database.query('SELECT pg_advisory_lock(hashtext($1))', [topic.name]);
    const instances = [example.start(), example.start()];
    await expect.poll(() => read(listBlocked('advisory')), patience).toHaveLength(2);
    await database.query('SELECT pg_advisory_unlock_all()');
    await waitForOwners(example, 2);
    await expectPaymentsUpTo(example, 100);

    // A stalled instance loses its partitions, then wakes up with half of its poll and joins again.
    const { holder, release } = await holdBatch(example, 101);
    const stalled = instances.find(({ name }) => name === holder)?.child;
    stalled?.kill('SIGSTOP');
    await release();
    await waitForOwners(example, 1);
    await expectPaymentsUpTo(example, 200);
    await database.query(`ALTER TABLE account ADD writer text DEFAULT current_setting('application_name')`);
    stalled?.kill('SIGCONT');
    let sent = 200;
    /** Each partition gets a resend of the last 30 payments, and 10 new ones. */
    const sendRound = async (): Promise<readonly string[]> => {
      for (const partition of partitions) {
        await topic.send(partition, listPayments(sent - 29, sent + 10));
        sent += 10;
      }
      return read('SELECT DISTINCT writer FROM account WHERE id > 200');
    };
    await expect.poll(sendRound, patience).toHaveLength(2);
    await expectPaymentsUpTo(example, sent);

    await killInTransaction(example, instances, sent + 1);
    await expectPaymentsUpTo(example, sent + 100);
    await killInTransaction(example, instances, sent + 101);
    await topic.send(1, listPayments(sent + 140, sent + 160));
    // Without their keys, the first payments would be repeated if a start moved the group's offsets back.
    await database.query(`DELETE FROM dedup.inbox WHERE message_key LIKE 'payment-_'`);
    example.start();
    await expectPaymentsUpTo(example, sent + 200);
  });

  test('outlasts a read-only database, dead-letters poison records, and exits if unread records are deleted', async () => {
    const example = await deploy(built);
    const { topic } = example;
    // Spring's default gives up after attempt 10.
    const { child, readLog } = await failOver(example, /Attempt 12 failed .*read-only transaction/);
    await expectPaymentsUpTo(example, 100);

    await topic.send(0, [...listPayments(101, 101), ...poison, largePoison, ...listPayments(102, 102)]);
    await expectPaymentsUpTo(example, 102);
    expect(await readDeadLetters(example)).toEqual([...poison, expect.stringMatching(largeDeadLetter)]);
    expect(readLog()).toMatch(/Dead-lettered \S+-0@\d+: invalid JSON/);

    const { release } = await holdBatch(example, 103);
    // A fetch that is already waiting at the broker can still return the first batch.
    await topic.send(0, listPayments(203, 210));
    await topic.send(0, listPayments(211, 230));
    await topic.truncate((await topic.readEnd(0)) - 10);
    await release();
    await expect.poll(() => child.exitCode, patience).toBe(1);
    expect(readLog()).toContain('is out of range');
    expect(await example.read('SELECT id FROM account WHERE id > 210')).toEqual([]);
  });

  test('retains keys during a backlog, and expires them with idle partitions and aborted records', async () => {
    const example = await deploy(built);
    const { topic, database, read } = example;
    await topic.begin(1, listPayments(9999, 9999));
    await topic.end('abort');
    const { child } = example.start();
    await waitForOwners(example, 1);
    await waitForCleanup(example);

    const { release } = await holdBatch(example, 1);
    await topic.send(0, listPayments(1, 49));
    await database.query(`UPDATE dedup.inbox SET received_at = now() - interval '${window}'`);
    // The first of these runs may have read its time before the keys aged.
    await waitForCleanup(example);
    await waitForCleanup(example);
    expect(await read(countKeys)).toEqual(['49']);

    await release();
    await expect.poll(() => topic.readCommitted(0), patience).toBe(149);
    await expect.poll(() => read(countKeys), patience).toEqual(['51']);
    await expectAppliedOnce(example, listNumbers(1, 100));
    child.kill('SIGTERM');
    await expect.poll(() => child.exitCode, patience).toBe(143);
  });
});

test('stored offsets seek when the offset moves, ignore the rest of the poll, and stop on another log', async () => {
  const example = await deploy(await build('stored-offsets'));
  const { topic, database, read } = example;
  const { readLog } = example.start();
  await waitForOwners(example, 1);
  /** The update queues behind the held transaction, so it commits in the middle of the poll. */
  const moveOffset = async (first: number, offset: number, writes: string): Promise<void> => {
    const { release } = await holdBatch(example, first);
    const mover = await example.connect();
    const moved = mover.runScript(`BEGIN; LOCK dedup.consumer_position IN EXCLUSIVE MODE;
      UPDATE dedup.consumer_position SET applied_offset = ${offset} WHERE partition_number = 0; ${writes}; COMMIT`);
    await expect.poll(() => read(listBlocked('relation')), patience).toHaveLength(1);
    await release();
    await moved;
    await expectPaymentsUpTo(example, first + 99);
    expect(readLog()).toContain(`Fenced at ${topic.name}-0@${first + 49}.`);
  };
  // A failover loses the last commits.
  await moveOffset(1, 19, 'DELETE FROM account WHERE id > 20; DELETE FROM dedup.inbox');
  // Another owner commits 20 payments. Their keys are left out, so that only the offset can stop them.
  await moveOffset(101, 169, 'INSERT INTO account SELECT generate_series(151, 170), 1');

  // On an idle partition, only the progress report can notice.
  await database.runScript(`UPDATE dedup.consumer_position SET applied_offset = 189 WHERE partition_number = 0;
    DELETE FROM account WHERE id > 190; DELETE FROM dedup.inbox`);
  await expectPaymentsUpTo(example, 200);

  await database.query(`UPDATE dedup.consumer_position SET log_id = 'another'`);
  await topic.send(0, listPayments(201, 210));
  const second = example.start();
  await expect.poll(() => second.child.exitCode, patience).toBe(1);
  expect(second.readLog()).toContain('The stored offset belongs to another log');
  await expectAppliedOnce(example, listNumbers(1, 200));
});

test('stored offsets pass a marker, but no record that is buffered or in an open transaction', async () => {
  const example = await deploy(await build('stored-offsets'));
  const { topic, database, read } = example;
  const readOffset = () => read('SELECT applied_offset FROM dedup.consumer_position WHERE partition_number = 0');
  const stop = async ({ child }: Instance): Promise<void> => {
    child.kill('SIGKILL');
    await expect.poll(() => child.signalCode, patience).toBe('SIGKILL');
  };
  const first = example.start();
  await waitForOwners(example, 1);
  // One fetch fills two polls of 500. The consumer is held in the second, so reports were due while it was buffered.
  const blocker = await example.connect();
  await blocker.runScript('BEGIN; INSERT INTO account VALUES (501, 0)');
  await topic.begin(0, listPayments(1, 600));
  await topic.end('commit');
  await topic.begin(0, listPayments(601, 610));
  await expect.poll(() => read(listBlocked('transactionid')), patience).toHaveLength(1);
  await stop(first);
  await blocker.runScript('ROLLBACK');
  expect(await readOffset()).toEqual(['499']);

  const second = example.start();
  await expect.poll(() => read('SELECT count(*) FROM account'), patience).toEqual(['600']);
  // An idle partition shows that a round of reports has ended.
  const [now] = await read('SELECT now()::text');
  const reported = `SELECT count(*) FROM dedup.consumer_position WHERE consumed_until > '${now}'`;
  await expect.poll(() => read(reported), patience).toEqual(['3']);
  // The open transaction starts at offset 601.
  expect(Number(await readOffset())).toBeLessThan(601);
  await topic.end('commit');
  await expect.poll(readOffset, patience).toEqual(['611']);
  await topic.send(0, listPayments(611, 611));
  await topic.begin(0, listPayments(9999, 9999));
  await topic.end('abort');
  await expect.poll(readOffset, patience).toEqual(['614']);
  expect(second.readLog()).not.toContain('Fenced');
  await stop(second);

  await topic.truncate(615);
  await topic.send(0, listPayments(612, 620));
  const third = example.start();
  await expect.poll(readOffset, patience).toEqual(['623']);
  await expectAppliedOnce(example, listNumbers(1, 620));
  await stop(third);

  // The control: an offset that stayed at the last record before the aborted transaction.
  await database.query('UPDATE dedup.consumer_position SET applied_offset = 612 WHERE partition_number = 0');
  const control = example.start();
  await expect.poll(() => control.child.exitCode, patience).toBe(1);
  expect(control.readLog()).toContain('Offset 613 is out of range (615 to 624)');
});

test('changes from the inbox to stored offsets only with --adopt, and applies no payment again', async () => {
  const inbox = await build('inbox-table');
  const offsets = await changeDesign(inbox);
  const example = await deploy(inbox);
  const { topic, database, read } = example;
  const listOffsets = 'SELECT applied_offset FROM new_dedup.consumer_position ORDER BY partition_number';
  const expectExit = async ({ child, readLog }: Instance, code: number, message: string): Promise<void> => {
    await expect.poll(() => child.exitCode, patience).toBe(code);
    await expect.poll(readLog).toContain(message);
  };
  await topic.send(0, listPayments(1, 2001));
  const old = example.start();
  await expectPaymentsUpTo(example, 2001);
  // Only the last keys are recent enough to be copied, so the offset must stop the other payments.
  await database.query(
    `UPDATE dedup.inbox SET received_at = now() - interval '1 day' WHERE message_key NOT LIKE 'payment-200_'`,
  );
  await expectExit(example.start(offsets), 1, `The group has consumed ${topic.name}-0, but it has no stored offset`);
  await expectExit(example.adopt(offsets), 1, 'The group still has members');
  expect(await read(listOffsets)).toEqual([]);

  old.child.kill('SIGTERM');
  await waitForOwners(example, 0);
  await topic.send(1, listPayments(2000, 2010));
  await expectExit(example.adopt(offsets), 0, `${topic.name}-0 starts at offset 2001`);
  expect(await read(listOffsets)).toEqual(['2000', '-1', '-1', '-1']);
  await database.query(readStep('copyRecentKeys', postgres, { old_dedup: 'dedup' }));
  const next = example.start(offsets);
  await expectPaymentsUpTo(example, 2010);

  next.child.kill('SIGTERM');
  await waitForOwners(example, 0);
  await database.query('UPDATE new_dedup.consumer_position SET applied_offset = -1 WHERE partition_number = 1');
  await expectExit(example.adopt(offsets), 1, 'already has the stored offset -1, not 10');
});

test("control: with Spring's default error handler, the inbox loses payments in the same outage", async () => {
  const example = await deploy(await build('inbox-table', 'RetryingErrorHandler.java'));
  await failOver(example, /exhausted for .*read-only transaction/s);
  await example.topic.send(0, listPayments(101, 110));
  await drain(example);
  const applied = await example.read('SELECT id FROM account');
  expect(applied).toContain('110');
  expect(applied).not.toContain('50');
  expect(await example.deadLetters.readEnd(0)).toBe(0);
});
