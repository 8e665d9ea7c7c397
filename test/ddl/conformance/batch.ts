import { describe, expect, test, type TestAPI } from 'vitest';
import { errorCode } from '../error-code.ts';
import { type BatchDatabase, type Delivery, installBatches, now, type Span } from './batch-consumer.ts';
import { day, unsetKeys } from './handler.ts';

export const inbox = '--source sqs --window 3d --design inbox-table';
export const partitioned = '--source sqs --window 3d --design time-partitioned-inbox';
export const offsets = '--source kafka --partitions 2 --design stored-offsets-only';
export const shortWindow = '--source kafka --partitions 2 --design stored-offsets --set producer.upstreamHorizon=10min';
const kinesis =
  '--source kinesis --design stored-offsets --set producer.upstreamHorizon=1h --set producer.upstreamShare=10% --set horizons.producerRetry=2min';

/** Messages with these keys, and ids from `first`. */
export const deliver = (first: number, ...keys: readonly unknown[]): readonly Delivery[] =>
  keys.map((message_key, at) => ({ id: first + at, message_key }));

export const range = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at);

/** The records at these offsets, each with its own key. */
export const readRecords = (first: number, last: number): readonly Delivery[] =>
  range(first, last).map((id) => ({ id, message_key: `order-${id}` }));

export const span = (first: number, last: number, previous = first - 1): Span => ({
  previous,
  first_record_offset: first,
  offset: last,
});

function describeKeys(it: TestAPI, database: BatchDatabase, flags: string): void {
  it('applies the first message with each key, whatever the batch boundaries', async () => {
    const { run, listEffects } = await installBatches(database, flags);
    expect(await run(deliver(1, 'c', 'a', 'c', 'b', 'a', 'c'))).toEqual([1, 2, 4]);
    expect(await run(deliver(7, 'b', 'e', 'b', 'd', 'e'))).toEqual([8, 10]);
    expect([await run(deliver(12, 'e', 'a')), await run([])]).toEqual([[], []]);
    expect(await listEffects()).toEqual([1, 2, 4, 8, 10]);
  });

  it('keeps similar keys apart, and stores them as the insert for one message does', async () => {
    const { run, runSingly } = await installBatches(database, flags);
    // In an array literal of PostgreSQL, NULL is a keyword in any case.
    const keys = ['a', 'A', 'a ', ' ', 'ä', '😀', '😁', 'Null', 'nULL', '"', '\\', "'", '{a,b}', '\n', '07', '7'];
    expect(await run(deliver(1, ...keys))).toEqual(range(1, keys.length));
    expect(await runSingly(deliver(20, ...keys, 'single-😀'))).toEqual([...keys.map(() => 'duplicate'), 'applied']);
    expect(await run(deliver(40, ...keys, 'single-😀', 7))).toEqual([]);
  });

  it('stores nothing of a failed batch, and the retry isolates the failing messages', async () => {
    const { run, runSingly, listEffects } = await installBatches(database, flags);
    const failing = [...deliver(1, 'a', 'a'), ...deliver(-1, 'b'), ...deliver(3, 'c')];
    await expect(run(failing)).rejects.toThrow(/constraint/i);
    expect(await runSingly(failing)).toEqual(['applied', 'duplicate', 'failed', 'applied']);
    for (const [at, invalid] of ['', null, undefined, 'NULL'].entries()) {
      const batch = deliver(10 * (at + 1), `before-${at}`, invalid, invalid, `after-${at}`);
      await expect(run(batch)).rejects.toThrow(/constraint|null/i);
      expect(await runSingly(batch)).toEqual(['applied', 'invalid', 'invalid', 'applied']);
    }
    expect(await listEffects()).toEqual([1, 3, 10, 13, 20, 23, 30, 33, 40, 43]);
  });
}

function describeKeyTypes(it: TestAPI, database: BatchDatabase): void {
  it.each(unsetKeys)('never treats an unset key as a duplicate: %s', async (_type, flags, set, unset) => {
    const { run, listEffects } = await installBatches(database, `${inbox} ${flags}`);
    expect(await run([1, 2].map((id) => ({ ...set, id })))).toEqual([1]);
    await expect(run([3, 4].map((id) => ({ ...unset, id })))).rejects.toThrow(/constraint|null/i);
    expect([await run([{ ...set, id: 5 }]), await listEffects()]).toEqual([[], [1]]);
  });

  it('compares integers exactly', async () => {
    const { run } = await installBatches(database, `${inbox} --set inbox.key.type=bigint`);
    expect(await run(deliver(1, '9007199254740992', 7, '7'))).toEqual([1, 2]);
    expect(await run(deliver(4, '9007199254740993', '9007199254740992', '9007199254740994'))).toEqual([4, 6]);
    await expect(run(deliver(7, '7x'))).rejects.toThrow(/integer|bigint|truncated/i);
  });

  it('compares long keys in full', async () => {
    const { run } = await installBatches(database, `${inbox} --set inbox.key.type=text --set inbox.key.length=1000B`);
    const long = 'k'.repeat(1999);
    expect(await run(deliver(1, `${long}a`, `${long}b`, `${long}a`))).toEqual([1, 2]);
  });

  it('stores the same key separately for each handler', async () => {
    const { run } = await installBatches(database, `${inbox} --set workload.handlers=2`);
    const runHandler = (handler: string) => run([1, 2].map((id) => ({ id, handler, message_key: 'a' })));
    expect([await runHandler('mail'), await runHandler('bill'), await runHandler('mail')]).toEqual([[1], [1], []]);
  });

  it.each(['1d', '1h'])('writes to several partitions of %s, and fails if one is missing', async (length) => {
    const { run, listEffects } = await installBatches(
      database,
      `${partitioned} --set inbox.retention.partition=${length}`,
    );
    const date = (id: number, days: number): Delivery => ({
      id,
      message_key: `order-${id}`,
      time: new Date(now.getTime() - days * day * 1000),
    });
    expect(await run([date(1, 0), date(2, 1), date(2, 1)])).toEqual([1, 2]);
    expect(await run([date(2, 1), date(3, 1), date(1, 0)])).toEqual([3]);
    expect(await run([date(4, 0), date(5, 100)]).catch(errorCode)).toMatch(/^(?:23514|1526)$/);
    expect(await listEffects()).toEqual([1, 2, 3]);
  });
}

/** A consumer of a log with two registered partitions. */
export async function installLog(database: BatchDatabase, flags: string) {
  const consumer = await installBatches(database, flags);
  for (const partition_number of [0, 1]) await consumer.execute('add_partition', { partition_number, offset: -1 });
  const resume = async (partition_number = 0): Promise<number> => {
    const { rows } = await consumer.execute('resume_partition', { partition_number, first_offset: 0, end_offset: 999 });
    return Number(rows[0]?.['applied_offset']);
  };
  return { ...consumer, resume };
}

function describeOffsets(it: TestAPI, database: BatchDatabase, flags: string): void {
  it('applies each record once when a batch straddles the stored offset', async () => {
    const { run, resume, listEffects } = await installLog(database, flags);
    await run(readRecords(0, 4), [span(0, 4)]);
    expect(await run(readRecords(3, 8), [span(3, 8)])).toBe('fenced');
    // A consumer that read the stored offset, but did not seek to it.
    expect(await run(readRecords(4, 8), [span(4, 8, await resume())])).toBe('fenced');
    const next = (await resume()) + 1;
    await run(readRecords(next, 8), [span(next, 8)]);
    expect([await listEffects(), await resume()]).toEqual([range(0, 8), 8]);
  });

  it('fences a zombie, a skipped batch and another log, but accepts a gap', async () => {
    const { run, listEffects } = await installLog(database, flags);
    await run(readRecords(0, 2), [span(0, 2)]);
    expect(await run(readRecords(0, 5), [span(0, 5)])).toBe('fenced');
    expect(await run(readRecords(6, 7), [span(6, 7)])).toBe('fenced');
    expect(await run(readRecords(3, 5), [{ ...span(3, 5), log_id: 'log-2' }])).toBe('fenced');
    await run(readRecords(10, 11), [span(10, 11, 2)]);
    expect(await listEffects()).toEqual([0, 1, 2, 10, 11]);
  });

  it('moves the offsets of all partitions of a batch, or none', async () => {
    const { run, resume, listEffects } = await installLog(database, flags);
    const spans = (previous: number): readonly Span[] => [span(0, 1), { ...span(0, 2, previous), partition_number: 1 }];
    expect(await run(readRecords(1, 5), spans(-2))).toBe('fenced');
    await expect(run(readRecords(-1, 3), spans(-1))).rejects.toThrow(/constraint/i);
    await run(readRecords(1, 5), spans(-1));
    expect([await listEffects(), await resume(0), await resume(1)]).toEqual([range(1, 5), 1, 2]);
  });
}

function describeDedupTable(it: TestAPI, database: BatchDatabase): void {
  it('skips resends, and advances the offset past them', async () => {
    const { run, resume, listEffects } = await installLog(database, shortWindow);
    await run(deliver(0, 'a', 'b', 'a'), [span(0, 2)]);
    await run(deliver(3, 'b', 'c', 'c'), [span(3, 5)]);
    await run(deliver(6, 'a', 'c'), [span(6, 7)]);
    expect([await listEffects(), await resume()]).toEqual([[0, 1, 4], 7]);
  });

  it('fills both tables, and compares sequence numbers by value', async () => {
    const { run, execute } = await installBatches(database, kinesis);
    await execute('add_partition', { offset: '' });
    const mix = (first: number): readonly Delivery[] =>
      deliver(first, 'a', 'x', 'a', 'x').map((each, at) => ({ ...each, table: at % 2 ? 'retried_inbox' : 'inbox' }));
    expect(await run(mix(1), [{ previous: '', first_record_offset: '7', offset: '98' }])).toEqual([1, 2]);
    expect(await run(mix(5), [{ previous: '98', first_record_offset: '99', offset: '102' }])).toEqual([]);
    expect(await run(mix(9), [{ previous: '102', first_record_offset: '99', offset: '200' }])).toBe('fenced');
  });
}

/** What the printed batch transaction must do in every SQL database. */
export function describeBatches(database: BatchDatabase, it: TestAPI = test): void {
  describe(`a batch on ${database.name}`, () => {
    describe.each([inbox, `${inbox} --short`, partitioned])('%s', (flags) => describeKeys(it, database, flags));
    describe('keys', () => describeKeyTypes(it, database));
    describe.each([offsets, shortWindow])('%s', (flags) => describeOffsets(it, database, flags));
    describe('a dedup table', () => describeDedupTable(it, database));
  });
}
