import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Document, parse, stringify } from 'yaml';
import { complete } from '../../../src/cli/help/completion.ts';
import { loadProfile, type PlanDocument, type Profile, type SolveDocument } from '../../../src/index.ts';
import { inputAt } from '../../../src/model/inputs.ts';
import { profileJsonSchema } from '../../../src/profile/json-schema.ts';
import { findShortName, shortNames } from '../../../src/profile/short-names.ts';
import { findSystem, systemIds } from '../../../src/systems/index.ts';
import { byEffort } from '../../effort.ts';
import { drawService } from '../../model/soundness/services.ts';
import { violations } from '../../profile/schema-check.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';

/** Name, path, a value, and for a number a larger one. */
const cases = `throughput workload.throughput 70/s 90/s
commit-interval consumer.commitInterval 2s 9s
rebalance-rate consumer.rebalanceRate 7/day 9/day
retry-rate producer.retryRate 1% 2%
row-size inbox.rowSize 200B 300B
window inbox.window 9d 12d
source source.system pulsar
database effect.system mysql
effect effect.kind append
impact effect.harm internal
peak workload.peakFactor 3 5
design design claim
library library wolverine
partitions source.partitions 6 12
instances consumer.instances 4 8
processing-time consumer.workTime 20ms 2s
work-time consumer.workTime 20ms 2s
batch-size consumer.batch 5 10
batch-size consumer.fetch 5 10
ack-timeout source.lease 45s 2min
visibility-timeout source.lease 45s 2min
max-deliveries source.deliveries 3 8
crash-rate consumer.crashRate 2/day 5/day
source-retention source.retention 2d 9d
message-size source.messageSize 2kB 4kB
resend-delay producer.upstreamHorizon 1h 9d
resend-window inbox.shortWindow.length 2h 9d
replay horizons.replay 1d 9d
redrive horizons.deadLetter 1d 9d
outage horizons.outage 1h 2d
provider-window effect.idempotencyKeyWindow 1h 2d
store inbox.store redis
key-type inbox.key.type uuid
key-size inbox.key.length 40B 80B
response-size inbox.responseSize 400B 800B
key-length inbox.key.length 40B 80B
partition-interval inbox.retention.partition 1h 6h
stable-event-time producer.stableEventTime true
key-order inbox.key.order time-ordered
cost cost.service aws-rds
prices cost.prices prices.yaml`
  .split('\n')
  .map((line) => {
    const [name = '', path = '', value = '', larger] = line.split(' ');
    return { name, path, value, larger };
  });

const spell = (name: string) => [
  ...new Set([name, name.replaceAll('-', '_'), name.replaceAll(/-./g, (part) => part.slice(1).toUpperCase())]),
];

const toFlags = (given: object) => Object.entries(given).flatMap(([key, value]) => ['--set', `${key}=${value}`]);

function nest(given: object): string {
  const document = new Document({});
  for (const [path, value] of Object.entries(given)) document.setIn(path.split('.'), value);
  return document.toString();
}

/** A JSON document without where and how its inputs were written. */
async function runJson(argv: string[], files = {}): Promise<PlanDocument & Pick<SolveDocument, 'intervals'>> {
  const cwd = folderWith({ 'prices.yaml': 'source: our contract\nhoursPerMonth: 744\n', ...files });
  const { stdout, stderr, code } = await runInMemory([...argv, '--json'], { cwd });
  expect(code < 2 ? '' : stderr).toBe('');
  return JSON.parse(stdout, (key, value) =>
    ['origin', 'place', 'written', 'asked', 'matches'].includes(key) ? undefined : value,
  );
}

const listValues = ({ inputs }: Profile) => [...inputs.values()].map(({ path, value }) => [path, value]);
const schema = profileJsonSchema();

test('every short name and alias has a case', () => {
  expect(new Set(cases.map(({ name }) => name))).toEqual(
    new Set(shortNames.flatMap(({ name, alias = name }) => [name, alias])),
  );
});

function surround(path: string) {
  const isQueue = path === 'consumer.batch' || inputAt(path)?.onlyWhen?.is.includes('queue');
  const given = {
    'source.system': isQueue ? 'pubsub' : 'event-hubs',
    'effect.system': path === 'effect.idempotencyKeyWindow' ? 'paypal' : 'postgres',
    'workload.throughput': '50/s',
    ...(path === 'inbox.retention.partition' && { design: 'time-partitioned-inbox' }),
  };
  return Object.fromEntries(Object.entries(given).filter(([key]) => key !== path));
}

describe.each(sampleCases(cases, 3))('$name as $path', ({ name, path, value }) => {
  const base = surround(path);
  const flags = toFlags(base);

  test('gives the same plan as a flag, in --set and in a profile', async () => {
    const expected = await runJson(['plan', 'a.yaml'], { 'a.yaml': nest({ ...base, [path]: value }) });
    const ways = [
      (key: string) => runJson([`--${key}`, value, ...flags]),
      (key: string) => runJson(['plan', '--set', `${key}=${value}`, ...flags]),
      (key: string) => runJson(['plan', 'a.yaml'], { 'a.yaml': stringify({ ...base, [key]: value }) }),
    ];
    for (const [key, run] of rotateCases(combine(spell(name), ways))) expect(await run(key)).toEqual(expected);
  });

  test('is known to the library, the schema and completion', async () => {
    const text = name === 'prices' ? join(folderWith({ [value]: 'hoursPerMonth: 744' }), value) : value;
    const expected = listValues(loadProfile({ text: nest({ ...base, [path]: text }) }));
    for (const key of [path, ...spell(name)]) {
      expect(listValues(loadProfile({ values: { ...base, [key]: text } }))).toEqual(expected);
      expect(violations(schema, { ...base, [key]: value === 'true' ? true : value })).toEqual([]);
    }
    expect(await complete(['--'])).toContain(`--${findShortName(name)?.name}`);
    expect(await complete(['check', '--set', ''])).toContain(`${findShortName(name)?.name}=`);
  });

  test('is an error next to its path, with both lines', () => {
    const text = `${name}: ${value}\n${path}: ${value}\n${stringify(base)}`;
    expect(() => loadProfile({ text })).toThrow(/^profile:(?:2:.*(?:profile:1:|line 1)|1:.*profile:2:)/);
  });
});

test.each(sampleCases(cases, 3))(
  '$name and $path give the same check against a baseline',
  async ({ name, path, value }) => {
    const files = { 'a.yaml': nest({ 'workload.throughput': '5/s', ...surround(path) }) };
    const check = (key: string) =>
      runJson(['check', 'a.yaml', '--baseline', 'a.yaml', '--set', `${key}=${value}`], files);
    expect(await check(name)).toEqual(await check(path));
  },
);

// In explain, `window` and `cost` are the figures of the summary.
test.each(
  sampleCases(
    cases.filter(({ name }) => name !== 'window' && name !== 'cost'),
    4,
  ),
)('explain $name shows $path', async ({ name, path, value }) => {
  const flags = toFlags({ ...surround(path), [path]: value });
  const expected = await runJson(['explain', path, ...flags]);
  for (const key of spell(name)) expect(await runJson(['explain', key, ...flags])).toEqual(expected);
});

test.each(
  sampleCases(
    cases.filter(({ larger }) => larger),
    4,
  ),
)('sweep and solve take $name as $path', async ({ name, path, value, larger }) => {
  const flags = toFlags({ ...surround(path), [path]: value });
  const explore = async (key: string) => [
    await runJson([
      'sweep',
      '--vary',
      `${key}=${value}..${larger}`,
      '--steps',
      '2',
      '--show',
      'size,duplicates',
      ...flags,
    ]),
    (await runJson(['solve', key, '--such-that', `${key === 'window' ? path : key} <= ${larger}`, ...flags])).intervals,
  ];
  const expected = await explore(path);
  expect(expected[1]).toHaveLength(1);
  for (const key of spell(name)) expect(await explore(key)).toEqual(expected);
});

test.each(
  sampleCases(
    systemIds.filter((id) => findSystem(id)?.roles.includes('source')),
    4,
  ),
)('the names that systems share keep their meaning on %s', async (source) => {
  const isLog = loadProfile({ values: { source } }).inputs.get('source.kind')?.value === 'log';
  const read = async (...flags: string[]) => {
    const { summary, profile } = await runJson(['plan', '--source', source, '--throughput', '5/s', ...flags]);
    return [
      summary,
      ...['consumer.fetch', 'consumer.batch', 'source.lease'].map((path) => profile.inputs[path]?.value),
    ];
  };
  const expected = await read(...toFlags({ [isLog ? 'consumer.fetch' : 'consumer.batch']: 7, 'source.lease': '50s' }));
  expect(await read('--batch-size', '7', '--visibility-timeout', '50s')).toEqual(expected);
  expect(await read(...toFlags({ 'batch-size': 7, 'visibility-timeout': '50s' }))).toEqual(expected);
});

test('--set still reads a bare number as the setting of SQS', async () => {
  const { profile } = await runJson(['plan', '--throughput', '5/s', '--set', 'visibility_timeout=90']);
  expect(profile.inputs).toMatchObject({ 'source.lease': { value: 90 }, 'source.system': { value: 'sqs-standard' } });
});

test.each(Array.from({ length: byEffort(5, 300) }, (_, seed) => seed))(
  'service %i is the same in diff and the gate after it is rewritten',
  async (seed) => {
    const given = Object.fromEntries(Object.entries(drawService(seed).given).map(([key, text]) => [key, parse(text)]));
    const isLog = loadProfile({ values: given }).inputs.get('source.kind')?.value === 'log';
    // Here the short name would mean something else.
    const kept = [
      isLog ? 'consumer.batch' : 'consumer.fetch',
      String(given['design']).startsWith('stored') && 'inbox.window',
    ];
    const short = Object.entries(given).map(([key, value]) => [
      cases.find(({ path }) => path === key && !kept.includes(key))?.name ?? key,
      value,
    ]);
    const files = {
      'nested.yaml': nest({ ...given, budgets: [{ expression: 'size <= 5 GB' }] }),
      'short.yaml': stringify({ ...Object.fromEntries(short), budgets: ['size <= 5 GB'] }),
    };
    const compare = async (base: string, head: string) => {
      const sides = { 'base.yaml': base, 'head.yaml': head };
      return [
        await runJson(['diff', 'base.yaml', 'head.yaml'], sides),
        await runJson(['check', 'head.yaml', '--baseline', 'base.yaml'], sides),
      ];
    };
    const expected = await compare(files['nested.yaml'], files['nested.yaml']);
    expect(await compare(files['nested.yaml'], files['short.yaml'])).toEqual(expected);
    expect(await compare(files['short.yaml'], files['nested.yaml'])).toEqual(expected);
    // A report can quote a key as it was written.
    const { stdout } = await runInMemory(['plan', 'short.yaml', '--full'], { cwd: folderWith(files) });
    const words: string[] = stdout.match(/\w+(?:\.\w+)+/g) ?? [];
    expect(cases.filter(({ path }) => words.includes(path) && !kept.includes(path))).toEqual([]);
  },
);

test.each([
  ['--design offsets --window 1d', { window: '1d' }],
  ['--window 1d', { window: '1d', 'resend-window': '1 d' }],
  ['--design inbox --window 9d', { window: '9d' }],
  ['--design inbox --window forever', { window: 'forever' }],
])('plan -o saves %s with the window that runs', async (line, windows) => {
  const cwd = folderWith();
  await runInMemory(`--source kafka --database pg --throughput 2000/s ${line} -o a.yaml`.split(' '), { cwd });
  const written: object = parse(readFileSync(join(cwd, 'a.yaml'), 'utf8'));
  const entries = Object.entries(written);
  expect(Object.fromEntries(entries.filter(([key]) => /window/i.test(key)))).toEqual(windows);
});
