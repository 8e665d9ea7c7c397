import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadProfile, plan, renderDdl } from '../../../src/index.ts';
import { summarize } from '../../../src/model/index.ts';
import type { ProfileValues } from '../../../src/profile/input-tree.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

const planWith = (values: ProfileValues) =>
  plan(loadProfile({ values: { source: 'sqs', database: 'postgres', throughput: '10/s', ...values } }));

const readFigure = (values: ProfileValues, id: string): number => planWith(values).figures.get(id)?.value ?? Number.NaN;

const listProblems = (values: ProfileValues): readonly string[] =>
  planWith(values).findings.flatMap(({ level, rule }) => (level === 'info' ? [] : rule));

async function print(flags: string): Promise<string> {
  return (await runInMemory(flags.split(' '))).stdout.replaceAll(/\s+/g, ' ');
}

const sqs = 'plan --source sqs --database postgres --throughput 10/s';
const busyLog = { source: 'kafka', throughput: '2000/s', partitions: 24 };
const services = [
  {},
  { throughput: '500/s' },
  { source: 'webhook' },
  busyLog,
  { database: 'mysql' },
  { database: 'dynamodb' },
];

describe('a write and then a call or publish', () => {
  it.each(services)('gets the design of the write alone, or of an update for an upsert: %j', (service) => {
    const keyOf = (effect: string): string => planWith({ ...service, effect }).recommendation.key;
    expect(['insert,email', 'update,publish', 'upsert,email', 'versioned,publish'].map(keyOf)).toEqual(
      ['insert', 'update', 'update', 'update'].map(keyOf),
    );
  });

  it.each([
    ['update,email', { 'provider-window': '1h' }, 'full'],
    ['update,call', { database: 'stripe', store: 'postgres' }, 'full'],
    ['update,email', {}, 'separate-store'],
    ['update,publish', { database: 'kafka', store: 'postgres' }, 'separate-store'],
  ])('%s with %j is safe, with the guarantee %s', (effect, values, guarantee) => {
    const { recommendation, verdict } = planWith({ effect, ...values });
    expect([recommendation.name, recommendation.guarantee, verdict.safe]).toEqual([
      'inbox table + consumer outbox',
      guarantee,
      true,
    ]);
  });

  it('says in the headline that a call without a key can be repeated', async () => {
    expect(await print(`${sqs} --effect update,email`)).toContain(
      'from an outbox. A crash or a timeout can repeat the call. Duplicates',
    );
    expect(await print(`${sqs} --effect update,email --design inbox`)).toContain('can repeat the call. Duplicates');
    expect(await print(`${sqs} --effect update,email --provider-window 24h`)).not.toContain('can repeat');
  });

  it.each([
    { database: 'cassandra' },
    { database: 'redis' },
    { database: 'snowflake' },
    { 'effect.transactional': false },
  ])('gets claims and no tick without transactions: %j', (values) => {
    const { recommendation, verdict, findings } = planWith({
      effect: 'update,email',
      'provider-window': '24h',
      ...values,
    });
    expect([recommendation.design, verdict.safe]).toEqual(['claim', false]);
    expect(findings.map(({ rule }) => rule)).toContain('effect.no-shared-transaction');
  });

  it.each([
    { effect: 'versioned,email', design: 'upsert' },
    { effect: 'versioned,publish', design: 'none' },
    { effect: 'update,email', database: 'redis', design: 'inbox' },
  ])('fails for a design that cannot skip or keep the call: %j', (values) => {
    expect(listProblems(values)).toEqual(['effect.second-unguarded']);
    expect(planWith(values).corrected?.changes).toMatchObject([{ input: 'design' }]);
  });

  it('adds a day of rows, and four writes for each call, to the totals', () => {
    const [alone, both] = ['update', 'update,email'].map((effect) => summarize(planWith({ effect, cost: 'aws' })));
    const added = (id: 'rows' | 'size' | 'writes' | 'disk' | 'iops' | 'vcpus' | 'cost'): number =>
      (both?.[id] ?? Number.NaN) - (alone?.[id] ?? Number.NaN);
    expect([added('rows'), added('writes')]).toEqual([864_000, 40]);
    // A payload of 1 kB, with the other columns, the indexes and dead rows.
    expect(added('size') / 864_000).toSatisfy((bytes: number) => bytes > 1100 && bytes < 1600);
    expect(added('disk')).toBeGreaterThan(added('size'));
    expect(Math.min(added('iops'), added('vcpus'), added('cost'))).toBeGreaterThan(0);
  });

  it('adds the outbox to a unique key, and to every row of the comparison', () => {
    const outbox = readFigure({ effect: 'insert,email' }, 'consumerOutbox.bytes');
    const size = (values: ProfileValues): number => summarize(planWith(values)).size ?? Number.NaN;
    expect(size({ effect: 'insert,email' }) - size({ effect: 'insert' })).toBeCloseTo(outbox, -1);
    const [alone = [], both = []] = ['update', 'update,publish'].map(
      (effect) => summarize(planWith({ ...busyLog, effect })).comparison,
    );
    expect(both.map(({ name, rows }) => [name, rows])).toEqual(
      alone.map(({ name, rows }) => [name, (rows ?? 0) + 2000 * 86_400]),
    );
  });

  it.each([
    { 'row-size': '500B' },
    { window: '30d' },
    { 'inbox.columns': [{ type: 'text', length: 900 }], 'inbox.indexes': [{ type: 'text' }] },
    { 'inbox.measured.bytes': '90GB', 'inbox.measured.rows': 10_000_000 },
    { 'outbox.payload': '8kB', 'outbox.rowRetention': '9d', 'outbox.mark': 'delete', 'outbox.store': 'mysql' },
  ])('sizes its outbox apart from the inbox and from that of a producer: %j', (values) => {
    const read = (more: ProfileValues): readonly number[] =>
      ['bytes', 'writesPerSecond', 'commitsPerSecond'].map((name) =>
        readFigure({ effect: 'update,email', ...more }, `consumerOutbox.${name}`),
      );
    expect(read(values)).toEqual(read({}));
  });

  it("prints both outboxes, and leaves the producer's as it was", () => {
    const values = { 'outbox.rowRetention': '2d', 'outbox.payload': '600B', 'outbox.store': 'postgres' };
    const both = { ...values, effect: 'update,publish' };
    expect(renderDdl(planWith(both)).match(/^CREATE TABLE \w*outbox/gm)).toEqual([
      'CREATE TABLE consumer_outbox',
      'CREATE TABLE outbox',
    ]);
    expect(readFigure(both, 'outbox.bytes')).toBe(readFigure(values, 'outbox.bytes'));
  });

  it('records the call in every transaction that makes the write', () => {
    const script = renderDdl(planWith({ ...busyLog, effect: 'update,email', 'inbox.messagesPerTransaction': 50 }));
    // For one message, for a batch and for a redrive.
    expect([/UPDATE account/g, /INSERT INTO consumer_outbox/g].map((each) => script.match(each)?.length)).toEqual([
      3, 3,
    ]);
  });

  it("uses a library's outbox for a publish, and adds one for a call", () => {
    const [publish, call] = ['update,publish', 'update,email'].map((effect) =>
      planWith({ effect, library: 'masstransit' }),
    );
    expect([publish?.selected.name, call?.selected.name]).toEqual(['inbox table', 'inbox table + consumer outbox']);
  });
});

describe('a call or publish and then a write', () => {
  it.each([
    {},
    { 'provider-window': '30d' },
    { 'provider-window': '24h' },
    { database: 'stripe', store: 'postgres' },
    busyLog,
  ])('gets the design and the verdict of the call alone: %j', (values) => {
    const [alone, both] = ['call', 'call,insert'].map((effect) => planWith({ effect, ...values }));
    expect([both?.recommendation.key, both?.verdict.safe]).toEqual([alone?.recommendation.key, alone?.verdict.safe]);
  });

  it('gets claims for a publish, because a broker transaction would not include the write', () => {
    expect(
      planWith({ ...busyLog, effect: 'publish,insert', database: 'kafka', store: 'postgres' }).recommendation.design,
    ).toBe('claim');
  });

  it.each([
    [{ store: 'redis' }, 'effect.no-shared-transaction'],
    [{ store: 'mysql', 'provider-window': '30d' }, 'effect.no-shared-transaction'],
    [{ database: 'cassandra' }, 'effect.no-shared-transaction'],
    [{ 'provider-window': '30d', 'practices.callResults': 'dropped' }, 'provider.results-dropped'],
    [
      { 'provider-window': '30d', 'practices.callResults': 'dropped', design: 'provider-key' },
      'effect.second-unguarded',
    ],
    [{ 'provider-window': '30d', window: '1h' }, 'window.not-covered'],
  ])('has no tick with %j, although the call alone has one', (values, rule) => {
    expect(listProblems({ effect: 'call,insert', ...values })).toEqual([rule]);
    expect(planWith({ effect: 'call', ...values }).verdict.safe).toBe(true);
  });

  it('counts the write in the load, but no further commit', () => {
    const read = (id: string) => ['call', 'call,insert'].map((effect) => readFigure({ effect }, `provision.${id}`));
    const [alone = 0, both = 0] = read('vcpus');
    expect([read('commitsPerSecond'), both > alone]).toEqual([[20, 20], true]);
  });
});

describe('both effects in other commands', () => {
  const service = 'source: sqs\ndatabase: postgres\nthroughput: 10/s\n';

  it.each([
    ['update', '[update, email]', 1, 'a crash can repeat an effect'],
    ['update', '[update, email]\nprovider-window: 24h', 1, 'does not have: the consumer outbox'],
    ['[update, email]', 'update', 1, "the handler's call is no longer stated"],
    ['[update, publish]', 'publish', 1, "the handler's write is no longer stated"],
    ['[call, insert]', 'call', 1, "the handler's write is no longer stated"],
    ['[update, email]\nprovider-window: 24h', '[update, email]', 1, 'a crash can repeat an effect'],
    ['[update, email]', '[update, email]\nprovider-window: 24h', 0, 'provider-window'],
  ])('a change from %j to %j exits with %i', async (before, after, code, words) => {
    const folder = folderWith({ 'old.yaml': `${service}effect: ${before}`, 'new.yaml': `${service}effect: ${after}` });
    const result = await runInMemory([
      'check',
      `${folder}/new.yaml`,
      '--baseline',
      `${folder}/old.yaml`,
      '--format',
      'markdown',
    ]);
    expect([result.code, result.stdout.replaceAll('\\', '')]).toEqual([code, expect.stringContaining(words)]);
  });

  it.each(['insert,email', 'call,update'])('saves %s as a list, which gives the same SQL', async (effect) => {
    const file = `${folderWith()}/saved.yaml`;
    await runInMemory([...sqs.split(' '), '--effect', effect, '-o', file]);
    expect(readFileSync(file, 'utf8')).toMatch(/^effect: \[ \S+, \S+ \]/m);
    const listStatements = async (flags: string) => (await print(flags)).replace(/^.*?-- 1\. /, '');
    expect(await listStatements(`ddl ${file}`)).toBe(
      await listStatements(`${sqs.replace('plan', 'ddl')} --effect ${effect}`),
    );
  });

  it('keeps the second effect in the flag of a fix', async () => {
    expect(await print(`${sqs} --effect upsert,email`)).toContain("--effect 'versioned,call'");
  });

  it.each([
    [
      'update,email',
      /store\[\("<b>Store<.*second\["<b>External service<\/b><br>from the consumer outbox"\].*store --> second/,
    ],
    ['call,update', /<b>External service<.*second\[\("<b>Store<\/b><br>PostgreSQL<br>commits with the completed claim/],
  ])('draws %s in the design note', async (effect, boxes) => {
    expect(await print(`${sqs} --effect ${effect} --format markdown`)).toMatch(boxes);
  });
});

describe('one effect', () => {
  it.each(['webhook', 'http', 'sqs', 'kinesis'])('gets claimed keys for a publish from %s to Kafka', (source) => {
    const [publish, call] = [{ database: 'kafka' }, { database: undefined, effect: 'call' }].map((values) =>
      summarize(planWith({ source, store: 'redis', ...values })),
    );
    expect(publish).toMatchObject({ recommended: 'claim', rows: call?.rows, ram: call?.ram });
  });

  it('is told to claim a key that it writes before a publish', () => {
    const values = {
      source: 'webhook',
      database: 'kafka',
      store: 'redis',
      design: 'inbox',
      'practices.marker': 'before-effect',
    };
    expect(planWith(values).corrected?.changes).toContainEqual(
      expect.objectContaining({ input: 'design', value: 'claim' }),
    );
  });

  it.each(['update', 'insert'])('keeps the condition that it calls no service when stated as %s', async (effect) => {
    expect(await print(`${sqs} --effect ${effect}`)).toContain('The handler calls no service');
  });

  it.each([
    'plan --source kafka --database postgres --store redis --throughput 5000/s --window 24h',
    'plan --source sqs --store redis --throughput 500/s --window 7d --design inbox',
    'plan --source sqs --store redis --throughput 500/s --window 1h --effect call',
    'plan --source sqs --store redis --throughput 10/day --effect call',
  ])('has the RAM of its stated Redis printed: %s', async (flags) => {
    const { summary }: { summary: { ram: number } } = JSON.parse(await print(`${flags} --format json`));
    const [, number, unit] =
      /As stated, Redis (?:holds \S+ \w+ and )?needs (\S+) (\w)B of RAM/.exec(await print(flags)) ?? [];
    expect((Number(number) * 1000 ** ' kMG'.indexOf(unit ?? '')) / summary.ram).toBeCloseTo(1, 1);
  });

  it('names the concurrency behind a count for crashes, unless it is stated', async () => {
    const flags = 'plan --source pubsub --throughput 400/s --processing-time 250ms --crash-rate 20/day';
    const words = 'assumes one handler per instance (consumer.concurrency)';
    expect(await print(flags)).toContain(words);
    expect(await print(`${flags} --retry-rate 0.1%`)).toContain(words);
    expect(await print(`${flags} --set consumer.concurrency=100`)).not.toContain('assumes one handler');
  });
});
