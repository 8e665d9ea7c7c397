// Follows docs/adoption.md with its own SQL and commands, while a producer keeps publishing.
import { describe, expect, test, vi } from 'vitest';
import { startProducer } from '../../examples/topic.ts';
import { day, printTime } from '../../ddl/database.ts';
import { prepareEngines } from '../../ddl/tools/engines.ts';
import { deploy, sortKeys } from './deployment.ts';
import { partitions } from './traffic.ts';

// After each kill, the group waits for a session timeout.
vi.setConfig({ testTimeout: 300_000 });
startProducer();
const [postgres] = prepareEngines();
const exact = { lost: [], repeated: [] };

test('migrating from no dedup to an inbox repeats only what an old consumer has processed', async () => {
  const { traffic, install, start, waitForOwners, listUncommitted, readKeys, tally } = await deploy(postgres);
  const old = start();
  const before = await traffic.process();
  const inbox = await install('new_dedup', 'inbox-table');
  const next = start(inbox);
  await waitForOwners(2);
  await traffic.process();
  await old.kill();
  const ofOld = await readKeys(`WHERE pid = ${old.pid}`);
  const uncommitted = (await listUncommitted()).filter((key) => ofOld.includes(key));
  expect(uncommitted.length).toBeGreaterThanOrEqual(4);
  const after = await traffic.process();
  await traffic.resend([...before, ...before, ...after]);
  await next.kill();
  start(inbox);
  expect(await tally()).toEqual({ lost: [], repeated: sortKeys(before, uncommitted) });
});

test.each(['inbox-table', 'stored-offsets'])(
  'migrating from no dedup to %s repeats nothing if keys are copied from the business data',
  async (design) => {
    const { traffic, install, start, follow, adopt, tally } = await deploy(postgres);
    const old = start();
    const before = await traffic.process();
    const queries = await install('new_dedup', design);
    await follow('copyOwnKeys');
    await old.kill();
    await traffic.resend(before);
    if (design === 'stored-offsets') await adopt();
    await follow('copyOwnKeys');
    start(queries);
    expect(await tally()).toEqual(exact);
  },
);

test.each(['stop', 'kill'] as const)(
  'migrating from no dedup to stored offsets after a %s repeats only first resends and uncommitted records',
  async (end) => {
    const { traffic, install, start, adopt, listUncommitted, tally } = await deploy(postgres);
    const old = start();
    const before = await traffic.process();
    const offsets = await install('new_dedup', 'stored-offsets');
    await old[end]();
    const uncommitted = await listUncommitted();
    expect(uncommitted.length > 0).toBe(end === 'kill');
    await traffic.resend([...before, ...before]);
    expect(await start(offsets).failure).toContain('has no stored offset');
    await adopt();
    const next = start(offsets);
    await traffic.resend(await traffic.process());
    await next.kill();
    start(offsets);
    expect(await tally()).toEqual({ lost: [], repeated: sortKeys(before, uncommitted) });
  },
);

test('migrating from an inbox to stored offsets repeats only a resend that is later than the new window', async () => {
  const { schemas, traffic, install, start, follow, adopt, read, tally } = await deploy(postgres);
  const old = start(await install('old_dedup', 'inbox-table'));
  const longAgo = await traffic.process();
  await read(`UPDATE ${schemas.old_dedup}.inbox SET received_at = received_at - INTERVAL '1' HOUR`);
  const before = await traffic.process();
  const offsets = await install('new_dedup', 'stored-offsets');
  await old.kill();
  await traffic.resend([...longAgo, ...before]);
  await follow('copyRecentKeys');
  await adopt();
  const next = start(offsets);
  await traffic.resend(await traffic.process());
  await next.kill();
  start(offsets);
  expect(await tally()).toEqual({ lost: [], repeated: longAgo });
});

test('migrating from a plain inbox to time partitions in two rolling updates repeats nothing', async () => {
  const { schemas, traffic, install, start, follow, read, waitForOwners, tally } = await deploy(postgres);
  /** Each of the two versions gets resends of what the other has applied. */
  const resendToAll = async (earlier: readonly number[]) => {
    await waitForOwners(2);
    const keys = [...earlier, ...(await traffic.process())];
    for (const partition of partitions) await traffic.resend(keys, partition);
    await traffic.drain();
  };
  const plain = await install('old_dedup', 'inbox-table');
  const old = start(plain);
  const before = await traffic.process();
  const partitioned = await install('new_dedup', 'time-partitioned-inbox');
  const both = start(plain, partitioned);
  await resendToAll(before);
  await old.kill();
  const stoppedAt = printTime(Date.now());
  const during = await traffic.process();

  // A window passes for the keys from before that time.
  await read(
    `UPDATE ${schemas.old_dedup}.inbox SET received_at = '${printTime(Date.now() - 8 * day)}' WHERE received_at <= '${stoppedAt}'`,
  );
  const mayContinue = async () => printTime(Number((await follow('readOldestKey'))[0])) >= stoppedAt;
  expect(await mayContinue()).toBe(false);
  await read(`CALL ${schemas.old_dedup}.clean_inbox(now())`);
  expect(await mayContinue()).toBe(true);

  start(partitioned);
  await resendToAll(during);
  await both.kill();
  await read(`DROP TABLE ${schemas.old_dedup}.inbox`);
  await traffic.resend(during);
  expect(await tally()).toEqual(exact);
});

test.each(['an inbox', 'no dedup'])(
  'rolling back from stored offsets to %s repeats only resends whose key is not stored',
  async (target) => {
    const { schemas, traffic, install, start, follow, commitOffsets, read, tally } = await deploy(postgres);
    const offsets = await install('old_dedup', 'stored-offsets');
    const old = start(offsets);
    const expired = await traffic.process();
    await read(`DELETE FROM ${schemas.old_dedup}.inbox`);
    const before = await traffic.process();
    const hasInbox = target === 'an inbox';
    const queries = hasInbox ? [await install('new_dedup', 'inbox-table')] : [];
    await old.kill();
    await traffic.resend([...expired, ...before]);
    await commitOffsets(await follow('exportOffsets'));
    if (hasInbox) await follow('copyKeysBack');
    await follow('deleteOffsets');
    expect(await start(offsets).failure).toContain('has no stored offset');
    start(...queries);
    expect(await tally()).toEqual({ lost: [], repeated: sortKeys(expired, hasInbox ? [] : before) });
  },
);

test('control: adopting the first offset minus 1 applies every message again', async () => {
  const { traffic, install, start, adopt, readKeys, tally } = await deploy(postgres);
  const old = start();
  await traffic.process();
  const offsets = await install('new_dedup', 'stored-offsets');
  await old.stop();
  const applied = await readKeys('');
  expect(applied.length).toBeGreaterThanOrEqual(15);
  await adopt({ 2001: '0' });
  start(offsets);
  expect(await tally()).toEqual({ lost: [], repeated: sortKeys(applied) });
});

describe('a restore to before the adoption of stored offsets', () => {
  /** The dump is taken while the old consumer runs. The new schema is then installed, but empty. */
  async function adoptAndRestore(hasInbox: boolean) {
    const service = await deploy(postgres);
    const { traffic, install, start, follow, adopt, backUp, readKeys } = service;
    const previous = hasInbox ? [await install('old_dedup', 'inbox-table')] : [];
    const offsets = await install('new_dedup', 'stored-offsets');
    const change = async (old: ReturnType<typeof start>) => {
      await traffic.process();
      await old.stop();
      if (hasInbox) await follow('copyRecentKeys');
      await adopt();
      return start(offsets);
    };
    const old = start(...previous);
    await traffic.process();
    const restore = await backUp();
    const next = await change(old);
    await traffic.process();
    await next.stop();
    const applied = await readKeys('');
    await restore();
    const restored = await readKeys('');
    expect(await start(offsets).failure).toContain('has no stored offset');
    expect(await readKeys('')).toEqual(restored);
    return { ...service, previous, offsets, change, undone: applied.filter((key) => !restored.includes(key)) };
  }

  test.each([
    // An inbox needs only an offset that is early enough.
    ['an inbox', true, 'max(record_offset) - 3'],
    ['no dedup', false, 'max(record_offset) + 1'],
  ])('stops the consumer, and loses nothing after a return to %s', async (_, hasInbox, offset) => {
    const { topic, start, read, commitOffsets, previous, change, tally } = await adoptAndRestore(hasInbox);
    await commitOffsets(
      await read(
        `SELECT concat_ws(',', '${topic.name}', partition_number, ${offset}) FROM payment GROUP BY partition_number`,
      ),
    );
    await change(start(...previous));
    expect(await tally()).toEqual(exact);
  });

  test('control: adopting the committed offsets again loses what the restore has undone', async () => {
    const { start, adopt, offsets, undone, tally } = await adoptAndRestore(false);
    expect(undone.length).toBeGreaterThanOrEqual(30);
    await adopt();
    start(offsets);
    expect(await tally()).toEqual({ lost: sortKeys(undone), repeated: [] });
  });
});
