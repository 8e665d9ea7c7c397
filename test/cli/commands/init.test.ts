import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { questions } from '../../../src/cli/commands/init/questions.ts';
import { plan } from '../../../src/model/index.ts';
import type { InputPath } from '../../../src/model/inputs.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { presetNames, profileSources } from '../../../src/files/profile-files.ts';
import { type Keys, person } from './person.ts';
import { sampleCases } from '../../sample-cases.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';
import { searchSystems } from '../../../src/cli/commands/init/interview.ts';

const down = '\u001B[B';
const eraseLine = '\u0015';

async function runInit(answers: Keys, args: readonly string[] = []) {
  const cwd = folderWith({});
  const { conversation, asked, said } = person(answers);
  const outcome = await runInMemory(['init', ...args], { cwd, conversation });
  const [file] = readdirSync(cwd);
  const text = file === undefined ? undefined : readFileSync(join(cwd, file), 'utf8');
  const written: unknown = text === undefined ? undefined : parse(text);
  return { ...outcome, cwd, asked, said: said(), text, written };
}

test('nine questions give a profile and end with its plan', async () => {
  const { code, stdout, cwd, asked, written } = await runInit({
    'source.system': 'sqs',
    'effect.system': 'dynamo',
    'workload.throughput': '20000',
    'workload.peakFactor': '50000',
    design: down,
    'inbox.window': '7d',
  });
  expect(code).toBe(0);
  expect(asked).toHaveLength(9);
  expect(written).toEqual({
    name: 'service',
    design: 'inbox-table',
    source: 'sqs-standard',
    effect: 'update',
    database: 'dynamodb',
    impact: 'financial',
    throughput: '20000/s',
    peak: 2.5,
    window: '7d',
  });
  expect(await runInMemory(['plan', 'dedup-planner.yaml'], { cwd })).toMatchObject({ code: 0, stdout });
  expect(await runInMemory(['plan'], { cwd })).toMatchObject({
    stderr: 'Using dedup-planner.yaml from the current directory\n',
  });
});

test('the inputs in comments are valid once the comment signs are removed', async () => {
  const { text = '' } = await runInit({ 'source.partitions': '12', 'workload.throughput': '800/s' });
  const { code, stdout } = await runInMemory(['plan', '-', '--json'], { stdin: text.replaceAll(/^( *)# /gm, '$1') });
  expect(code).toBe(0);
  for (const path of ['source.partitions', 'inbox.window', 'inbox.rowSize', 'horizons.replay'])
    expect(JSON.parse(stdout)).toMatchObject({ profile: { inputs: { [path]: { origin: { kind: 'file' } } } } });
});

test('an invalid answer is asked again', async () => {
  const { said, written } = await runInit({
    'workload.throughput': '100',
    'workload.peakFactor': `50/s\r${eraseLine}3`,
  });
  expect(said).toContain('"50/s" is below the mean rate of 100/s');
  expect(written).toHaveProperty('peak', '3x');
});

test('init asks whether an unlisted source is a log or a queue, and asks no partition count for a queue', async () => {
  const { asked, written } = await runInit({ 'source.system': 'homegrown' });
  expect(asked).not.toContain('source.partitions');
  expect(written).toHaveProperty('source', 'queue');
});

test('a library is written in place of a design', async () => {
  const { written } = await runInit({ 'workload.throughput': '5/s', design: down.repeat(8) });
  expect(written).toHaveProperty('library', 'masstransit');
  expect(written).not.toHaveProperty('design');
});

test('the answer "dedup keys in Redis" is saved as an inbox table with the store redis', async () => {
  const { written } = await runInit({ 'workload.throughput': '5/s', design: down.repeat(3), 'inbox.window': '7d' });
  expect(written).toMatchObject({ design: 'inbox-table', database: 'postgres', store: 'redis' });
});

test.each([
  ['', {}],
  ['stripe', { database: 'stripe' }],
  ['http', { database: 'idempotency-key-api', 'provider-window': '2 h' }],
])(
  'for calls to the provider "%s", init asks for a dedup store, and for the key retention if unknown',
  async (provider, effect) => {
    const { written } = await runInit({
      'source.system': 'webhook',
      'effect.kind': down.repeat(2),
      'effect.system': provider,
      'effect.idempotencyKeyWindow': '2 h',
      'inbox.store': 'pg',
    });
    expect(written).toEqual({
      name: 'service',
      source: 'webhook',
      effect: 'call',
      impact: 'financial',
      store: 'postgres',
      ...effect,
    });
  },
);

test('init asks how long an unnamed provider retains idempotency keys', async () => {
  const { written, stdout } = await runInit({
    'source.system': 'sqs',
    'effect.kind': down.repeat(2),
    'workload.throughput': '5/s',
    design: down,
    'effect.idempotencyKeyWindow': '30 d',
  });
  expect(written).toMatchObject({ design: 'provider-key', 'provider-window': '30 d' });
  expect(stdout).not.toContain('✗');
});

test.each(sampleCases(presetNames(), 7))('pressing Enter throughout keeps the preset %s', async (preset) => {
  const { code, written } = await runInit({}, ['orders.yaml', '--preset', preset]);
  expect(code).toBe(0);
  expect(written).toEqual({ name: 'orders', extends: preset });
});

test('with - the profile alone goes to standard output', async () => {
  const { stdout, stderr, written } = await runInit({ 'workload.throughput': '5/s' }, ['-']);
  expect(written).toBeUndefined();
  expect(parse(stdout)).toHaveProperty('throughput', '5/s');
  expect(stderr).toBe(`\n${(await runInMemory(['plan', '-'], { stdin: stdout })).stdout}`);
});

test('without a terminal, init suggests an alternative', async () => {
  const { code, stdout, stderr } = await runInMemory(['init'], { cwd: folderWith({}) });
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain('presets show payments-ledger > dedup-planner.yaml');
});

test.each([
  ['Ctrl-C', '\u0003'],
  ['Ctrl-D', '\u0004'],
])('%s ends init without a file', async (_name, key) => {
  const { code, stderr, written } = await runInit({ 'effect.system': key });
  expect([code, stderr.trim(), written]).toEqual([130, 'Cancelled; no profile was written.', undefined]);
});

test('init replaces no file unless it is told to', async () => {
  const cwd = folderWith({ 'dedup-planner.yaml': 'name: mine\n' });
  const { code, stderr } = await runInMemory(['init'], { cwd, conversation: person({}).conversation });
  expect(code).toBe(2);
  expect(stderr).toContain('--force');
  expect(readFileSync(join(cwd, 'dedup-planner.yaml'), 'utf8')).toBe('name: mine\n');
});

const mine = 'source: sqs-standard\nthroughput: 5/s\nack-timeout: 1min\nwindow: 1h\ndesign: inbox-table';

test.each([
  [mine, '--throughput 9/s', 'design: inbox-table, window: 1h, source: sqs-standard and 1 more'],
  [mine, '--window 7d --design none --set VisibilityTimeout=30', 'throughput: 5/s, source: sqs-standard'],
  [mine, '--window forever --design none --source kafka', 'throughput: 5/s, ack-timeout: 1min'],
  ['design: stored-offsets\nwindow: 2h', '--source kafka', 'design: stored-offsets, window: 2h'],
  ['window: forever', '--source sqs', 'window: forever'],
  ['window: forever', '--source sqs --window 1d', undefined],
  ['prices: app:hunter2@host/prices.yaml\nwindow: 1h', '--source sqs', 'window: 1h and 1 more'],
  [mine, '--full', undefined],
  [mine, 'dedup-planner.yaml --throughput 9/s', undefined],
])(
  'with the default profile %j and the flags %s, the values reported as inherited are %s',
  async (text, flags, inherited) => {
    const cwd = folderWith({ 'dedup-planner.yaml': text });
    const { stderr } = await runInMemory(['plan', ...flags.split(' ')], { cwd });
    expect(/^Inherited from dedup-planner.yaml: (.*)/m.exec(stderr)?.[1]).toBe(inherited);
  },
);

test('a named profile takes precedence over the default profile in the current directory', async () => {
  const cwd = folderWith({ 'dedup-planner.yaml': 'name: mine\nworkload: {throughput: 1/s}\n' });
  const { stdout, stderr } = await runInMemory(['plan', '--preset', 'payments-ledger', '--json'], { cwd });
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toHaveProperty('profile.name', 'payments-ledger');
});

test.each([
  ['source', 'sqs', 'sqs-standard'],
  ['source', 'SQS FIFO', 'sqs-fifo'],
  ['source', 'lambda', 'sqs-standard'],
  ['source', 'kaf', 'kafka'],
  ['source', 'kafak', 'kafka'],
  ['source', 'nats', 'jetstream'],
  ['source', 'redis', 'redis-streams'],
  ['source', 'google', 'pubsub'],
  ['source', 'Azure Service Bus', 'service-bus'],
  ['source', 'stripe', 'stripe'],
  ['source', 'zebra', ''],
  ['effect', 'aurora', 'postgres'],
  ['effect', 'mariadb', 'mariadb'],
  ['effect', 'sql server', 'sqlserver'],
  ['effect', 'redis', 'redis'],
] as const)('the search for the %s "%s" finds "%s" first', (role, term, id) => {
  const choices = questions.find(({ searchRole }) => searchRole === role)?.choices?.(undefined) ?? {};
  expect(searchSystems(term, choices, role)[0]).toBe(id);
});

const planOf = (answers: Readonly<Record<string, string>>) =>
  plan(
    loadProfile(
      { flags: Object.entries(answers).map(([path, text]) => ({ flag: path, path, text })) },
      profileSources('.'),
    ),
    { comparison: false },
  );

function listOffered(path: InputPath, answers: Readonly<Record<string, string>>): readonly string[] {
  const { profile } = planOf(answers);
  const question = questions.find((each) => each.path === path && each.when?.(profile) !== false);
  return Object.keys(question?.choices?.(profile) ?? {}).filter(Boolean);
}

const pipelines: readonly Readonly<Record<string, string>>[] = [
  { 'source.kind': 'log' },
  { 'source.kind': 'queue' },
  { 'source.system': 'kafka', 'effect.kind': 'broker-write' },
  ...listOffered('source.system', { 'effect.system': 'postgres' }).map((source) => ({
    'source.system': source,
    'effect.system': 'postgres',
  })),
  ...['relative', 'external-call'].flatMap((kind) =>
    listOffered('effect.system', { 'effect.kind': kind }).map((system) => ({
      'source.system': 'kafka',
      'effect.kind': kind,
      'effect.system': system,
    })),
  ),
];

test.each(sampleCases(pipelines, 2))('%j has a size from the answers of init alone', (pipeline) => {
  const { figures, selected } = planOf({ ...pipeline, 'workload.throughput': '800/s' });
  expect(figures.get('provision.dataBytes')?.value).toBeGreaterThanOrEqual(0);
  const open = [...figures.values()]
    .filter(({ id, bound }) => id.startsWith('provision.') && bound)
    .map(({ id }) => id);
  // The keys of an upsert last as long as the user's own rows, and their load is not estimated.
  const ofUpsert = ['provision.dataBytes', 'provision.diskBytes', 'provision.memoryBytes'];
  expect(open).toEqual(selected.parts.includes('upsert-by-key') ? ofUpsert : []);
});

test.each([
  ['1h', '✗ The window of 1 h is too short', { design: 'inbox-table', window: '1h' }],
  ['7d', '✓ Your design', { design: 'inbox-table', window: '7d' }],
  ['forever', 'never', { design: 'inbox-table', window: 'forever' }],
  ['', '✓ Recommended', {}],
])('an existing inbox is judged by its window "%s"', async (window, verdict, saved) => {
  const { stdout, written, text } = await runInit({
    'source.system': 'sqs',
    'workload.throughput': '5/s',
    design: down,
    'inbox.window': window,
  });
  expect(stdout).toContain(verdict);
  expect(written).toMatchObject(saved);
  expect(text?.match(/^(?:# )?window:/gm)).toHaveLength(1);
});

test.each([
  ['2h', { design: 'stored-offsets', 'resend-window': '2h' }],
  ['none', { design: 'stored-offsets-only' }],
])('for existing stored offsets, the dedup table window "%s" is saved', async (window, saved) => {
  const { written } = await runInit({ design: down.repeat(4), 'inbox.shortWindow.length': window });
  expect(written).toMatchObject(saved);
});

test('products are found and saved under their names', async () => {
  const { written, stdout } = await runInit({ 'source.system': 'redp', 'effect.system': 'crdb' });
  expect(written).toMatchObject({ source: 'redpanda', database: 'cockroachdb' });
  expect(stdout).toContain('Redpanda → CockroachDB');
});

test('without a rate, SQS gets the inbox that it would get at any rate', async () => {
  const { stdout } = await runInit({ 'source.system': 'sqs' });
  expect(stdout).toMatch(/Recommended: inbox table.*Next: add your rate/s);
});

test.each(['kafka', 'kinesis'])(
  'without a rate, %s gets no recommendation and no design in its profile',
  async (source) => {
    const { code, stdout, written, text } = await runInit({ 'source.system': source });
    expect(code).toBe(0);
    expect(stdout).toContain('The message rate is needed');
    expect(stdout).toMatch(/Next: add your rate.*dedup-planner plan dedup-planner.yaml/s);
    expect(stdout).not.toMatch(/✓|Recommended|ddl/);
    expect(written).toEqual({
      name: 'service',
      source: expect.any(String),
      effect: 'update',
      database: 'postgres',
      impact: 'financial',
    });
    expect(text).toContain('# throughput: ');
  },
);

test('without a rate, a window that is too short is still reported', async () => {
  const { stdout } = await runInit({ 'source.system': 'sqs', design: down, 'inbox.window': '1h' });
  expect(stdout).toContain('✗ The window of 1 h is too short');
  expect(stdout).toContain('Next: add your rate');
});

test('without a rate, a design that suits every rate is still recommended', async () => {
  const { stdout } = await runInit({ 'effect.harm': down.repeat(3) });
  expect(stdout).toContain('✓ Recommended: at-least-once');
  expect(stdout).toContain('Next: add your rate');
});

test('without a rate, - still writes only the profile to standard output', async () => {
  const { stdout, stderr } = await runInit({}, ['-']);
  expect(parse(stdout)).toHaveProperty('source', 'kafka');
  expect(stderr).toContain('The message rate is needed');
});
