import { describe, expect, test } from 'vitest';
import { loadProfile, plan } from '../../../src/index.ts';
import { libraries, recognizeTable } from '../../../src/systems/libraries.ts';
import { folderWith } from '../../cli/folder.ts';
import { cases, locateTable } from './cases.ts';
import { planWith, run, say } from './run.ts';
import { nameKey } from '../../../src/profile/input-names.ts';
import { sampleCases } from '../../sample-cases.ts';

const sqs = '--source sqs --throughput 200/s';
const all = libraries.flatMap((library) =>
  [cases[library.id] ?? []].flat().map((expected) => ({ ...library, expected })),
);

test('every library has a test case', () => {
  expect(Object.keys(cases)).toEqual(libraries.map(({ id }) => id));
});

describe.each(sampleCases(all, 3))('$name', ({ id, name, version, section, table, expected }) => {
  const flags = `${sqs} --library ${id}`;

  test('has the expected rows, writes and findings with its defaults', async () => {
    const { read, problems } = await planWith(flags);
    expect([read(`${section}.rows`), read(`${section}.writesPerSecond`)]).toEqual([expected.rows, expected.writes]);
    expect(problems).toEqual(expected.problems);
    const text = await say(`plan ${flags} --full`);
    for (const words of [...expected.says, `${name} ${version}`]) expect(text).toContain(words);
  });

  test('gets no table of its own from ddl, but an inbox if it removes no duplicates', async () => {
    const { stdout } = await run(`ddl ${flags}`);
    const created = [...stdout.matchAll(/^CREATE TABLE (\w+)/gm)].map(([, each]) => each);
    expect(created).toEqual(section === 'inbox' ? [] : ['consumer_source', 'inbox']);
    expect(/^CREATE INDEX CONCURRENTLY .*\((\w+)\)/m.exec(stdout)?.[1]).toBe(expected.index);
    expect(new RegExp(`DELETE FROM \\S*${table?.name} `).test(stdout)).toBe(expected.job !== undefined);
  });

  test('is not told to store offsets or to batch under a heavy load', async () => {
    const text = await say(`plan --source kafka --throughput 20000/s --stable-event-time --library ${id} --cost aws`);
    expect(text).toContain(name);
    expect(text).not.toMatch(/consumer offset|offsets \+|per transaction/);
    expect(/partitions by|time-partitioned/i.test(text)).toBe(section === 'outbox');
  });
});

test.each(all.filter(({ expected }) => expected.bytesPerRow))(
  'a row of $name is within 20% of its measured size',
  async ({ id, section, defaults, expected }) => {
    // The measurement deleted nothing. In a window of minutes, expired and dead rows alone add more than 20%.
    const { read } = await planWith(`${sqs} --library ${id}${defaults['inbox.window'] ? ' --window 4d' : ''}`);
    expect(Math.abs(read(`${section}.bytesPerRow`) / Number(expected.bytesPerRow) - 1)).toBeLessThan(0.2);
  },
);

test.each(all.filter(({ table }) => table?.body))(
  'the body in $name follows the message size',
  async ({ id, section }) => {
    const measure = async (size: string) =>
      (await planWith(`${sqs} --library ${id} --set source.messageSize=${size}`)).read(`${section}.bytesPerRow`);
    const added = (await measure('20kB')) - (await measure('10kB'));
    expect(added).toBeGreaterThan(10_000);
    expect(added).toBeLessThan(16_000);
  },
);

test.each(
  sampleCases(
    all.filter(({ table }) => table),
    3,
  ),
)('--from recognizes the table of $name', async ({ id, expected }) => {
  const flags = `${sqs} --from ${locateTable(id)}`;
  const text = await say(`plan ${flags}`);
  expect(text).toContain(`plan again with --library ${id}.`);
  expect(text).not.toMatch(/✓|is correct/);
  expect(await say(`settings ${locateTable(id)}`)).toContain(`--library ${id}`);
  expect((await planWith(`${flags} --library ${id}`)).problems).toEqual(expected.problems);
});

test.each([
  ['inbox', 'id payload created_at processed_at', undefined],
  ['received_messages', 'message_id consumer_id received_at', undefined],
  ['outbox_data', 'id payload', undefined],
  ['app.received_messages', 'consumer_id message_id creation_time', 'eventuate'],
  ['seen', 'processor_name message_id created_at', 'camel'],
])('the table %s (%s) is attributed to the library %s', (name, columns, id) => {
  expect(recognizeTable(name, columns.split(' '))?.id).toBe(id);
});

test.each(
  all.flatMap(({ id, settings = {} }) => Object.entries(settings).map(([path, { name }]) => ({ id, path, name }))),
)('--set reads $name', async ({ id, path, name }) => {
  const value = /mark|key/.test(path) ? 'delete' : /batch/.test(path) ? '50' : '3d';
  const { stderr, code } = await run(`plan ${sqs} --library ${id} --set ${name}=${value}`);
  expect(stderr).toContain(`read as ${nameKey(path)} = `);
  expect(code).toBe(0);
});

test.each([
  'masstransit --set DuplicateDetectionWindow=4.00:00:00',
  'wolverine --set KeepAfterMessageHandling=4d',
  'powertools --set expires_after_seconds=345600',
  'eventuate --window 4d',
])('a stated window overrides the default of the library: --library %s', async (flags) => {
  const { read, problems } = await planWith(`${sqs} --library ${flags}`);
  expect(read('inbox.rows')).toBe(69_120_000);
  expect(problems.join()).not.toMatch(/not-covered|never-expires/);
});

test('a library replaces the table of a preset, but not its workload', async () => {
  const { read } = await planWith('--preset payments-ledger --library masstransit');
  expect([read('inbox.rows'), read('duplicates.total')]).toEqual([2000 * 1800, 186_400]);
  expect(read('inbox.bytesPerRow')).toBeGreaterThan(236);
});

test.each([
  // 20 batches of 5,000 rows per minute. MySQL has no such limit.
  ['wolverine --throughput 1666/s', false],
  ['wolverine --throughput 1667/s', true],
  ['wolverine --throughput 2000/s --database mysql', false],
  ['masstransit --throughput 2000/s', false],
  ['cap --throughput 900/s', false],
  ['cap --throughput 1200/s', true],
  ['cap --throughput 600/s --set workload.handlers=2', true],
])('the cleanup of %s falls behind: %s', async (flags, isBehind) => {
  expect((await planWith(`--source sqs --library ${flags}`)).problems.join().includes('cannot-keep-up')).toBe(isBehind);
});

test('Powertools takes two write units per message, and its claim ends with the function', async () => {
  const { read } = await planWith(`${sqs} --library powertools --database dynamodb --set Timeout=5`);
  expect([read('provision.writeUnits'), read('claim.expiry')]).toEqual([400, 5]);
});

test.each([
  [
    'plan --source sqs --throughput 2000/s --library wolverine --window 5d',
    /behind by 333 rows.*MaxBatchesPerCycle = 30/,
  ],
  [`plan ${sqs} --library wolverine --window 5d --set inbox.indexes=[{"type":"timestamp"}]`, /✓/],
  [`plan ${sqs} --library NServiceBus --database sqlserver`, /on PostgreSQL\. On SQL Server, its table can differ/],
  [`plan ${sqs} --library nservicebus --effect publish`, /✓/],
  [`plan ${sqs} --library nservicebus --database redis`, /! Keys in PostgreSQL cannot commit/],
  [`plan ${sqs} --library pg-transactional-outbox --set horizons.replay=70d`, /and messageCleanupAllInSec to/],
  [`plan ${sqs} --library masstransit --design time-partitioned-inbox`, /Ignored --library/],
  [`plan ${sqs} --library cap --window 30d`, /✗ CAP removes no duplicates/],
  [`plan ${sqs} --database masstransit`, /window of 30 min.*--library masstransit/],
  [`ddl ${sqs} --library masstransit`, /Set DuplicateDetectionWindow to 14 d/],
  [`ddl ${sqs} --library eventuate --window 1d`, /more than 14 d before the time that you pass/],
])('%s', async (line, words) => {
  expect(await say(line)).toMatch(words);
});

test.each([
  ['plan --library wolverin', 'did you mean wolverine?'],
  ['plan --database camel', '--library camel'],
  ['plan --set KeepAfterMessageHandling=4d', '--library wolverine'],
  ['drill --throughput 1/s --set library=wolverine', 'cannot test Wolverine'],
])('%s is an error', async (line, words) => {
  expect(await run(line)).toMatchObject({ code: 2, stderr: expect.stringContaining(words) });
});

test.each(sampleCases(all, 3))('a profile with $name passes against its own saved plan', async ({ id }) => {
  const folder = folderWith({ 'a.yaml': `library: ${id}\nsource: { system: sqs }\nworkload: { throughput: 200/s }\n` });
  await run(`plan ${folder}/a.yaml --output ${folder}/a.json`);
  // Most libraries are unsafe with their defaults, and `plan` fails only a regression.
  expect((await run(`plan ${folder}/a.yaml --baseline ${folder}/a.json`)).code).toBe(0);
});

test('loadProfile accepts a library', () => {
  const profile = loadProfile({ values: { library: 'wolverine', workload: { throughput: 10 } } });
  expect(plan(profile).figures.get('inbox.rows')?.value).toBe(3000);
});
