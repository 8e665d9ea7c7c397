// No preset fails on a capacity that it only assumed.
import { describe, expect, test } from 'vitest';
import { presetNames } from '../../../src/files/profile-files.ts';
import { loadProfile, plan, type Plan, type Profile, type ProfileValues } from '../../../src/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { combine } from '../../sample-cases.ts';
import { listProblems } from '../soundness/matrix.ts';

const read = ({ inputs }: Profile, path: string) => Number(inputs.get(path)?.value);
const planOf = (preset: string, values: ProfileValues = {}) =>
  plan(loadProfile({ preset, values }), { comparison: false, unused: false });
const listRules = (planned: Plan) => listProblems(planned).map(({ rule }) => rule);
const ownRate = (preset: string) => read(loadProfile({ preset }), 'workload.throughput');

async function print(line: string, files = {}) {
  const { code, stdout, stderr } = await runInMemory(line.split(' '), { cwd: folderWith(files) });
  return { code, stdout, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

/** The limits that a preset does not assume, with the multiple of its throughput from which they are exceeded. */
const realLimits: Readonly<Record<string, { from: number; rule: string }>> = {
  notifications: { from: 10, rule: 'drain.never-ends' },
  'pubsub-to-payment-api': { from: 5, rule: 'drain.never-ends' },
  'sqs-fifo-to-dynamodb': { from: 2, rule: 'broker.dedup-ceiling' },
};

test.each(combine(presetNames(), [0.01, 2, 3, 5, 10, 100, 1000]))('%s at %d times its rate', (preset, multiple) => {
  const [own, planned] = [loadProfile({ preset }), planOf(preset, { throughput: multiple * ownRate(preset) })];
  const limit = realLimits[preset];
  const isLimited = limit !== undefined && multiple >= limit.from;
  const failures = planned.findings.filter(({ level }) => level === 'failure').map(({ rule }) => rule);
  // No window covers a backlog that never drains.
  expect(failures.filter((rule) => !isLimited || rule !== 'window.not-covered')).toEqual(isLimited ? [limit.rule] : []);
  const fallen = ['consumer.drainRate', 'source.partitions', 'inbox.retention.batchesPerRun'].filter(
    (path) => read(planned.profile, path) < read(own, path),
  );
  expect(fallen).toEqual([]);
});

describe('the drain rate of a preset', () => {
  const drainOf = (preset: string, values: ProfileValues) => planOf(preset, values).figures.get('drain.rate')?.value;

  test.each<[string, ProfileValues, number]>([
    ['sqs-to-postgres', {}, 500],
    ['sqs-to-postgres', { throughput: '10/s' }, 500],
    ['sqs-to-postgres', { throughput: '500/s' }, 2500],
    ['payments-ledger-queue', { throughput: '10000/s' }, 30_000],
    ['outbox-relay', {}, 200],
    // 20 handlers, or 12 partitions, divided by the time per message.
    ['sqs-to-postgres', { instances: 20, 'processing-time': '50ms' }, 400],
    ['kafka-to-postgres', { 'processing-time': '2ms' }, 6000],
    // Without the instances, a queue has no known capacity.
    ['sqs-to-postgres', { 'processing-time': '50ms' }, 500],
    // A provider's limit holds for any number of consumers, unless they are slower still.
    ['notifications', { throughput: '1000/s' }, 3000],
    ['notifications', { instances: 500, 'processing-time': '50ms' }, 3000],
    ['notifications', { instances: 50, 'processing-time': '50ms' }, 1000],
    ['sqs-to-postgres', { throughput: '10/s', 'consumer.drainRate': '2x' }, 20],
  ])('%s with %j is %d', (preset, values, expected) => {
    expect(drainOf(preset, values)).toBeCloseTo(expected, 6);
  });

  test('fails if the user states it', () => {
    const values = { throughput: '500/s', 'consumer.drainRate': '500/s' };
    expect(listRules(planOf('sqs-to-postgres', values))).toContain('drain.never-ends');
  });

  test.each([
    'sweep --preset sqs-to-postgres --vary throughput=100/s..10000/s --steps 3 --show drain.rate --format csv',
    'sweep --preset kafka-to-postgres --vary throughput=100/s..100000/s --steps 4 --show drain.rate --format csv',
    'sweep --preset service-bus-to-sql --vary throughput=125/s..12500/s --steps 3 --show drain.rate --format csv',
  ])('follows each step of %s', async (line) => {
    const { text } = await print(line);
    expect(text).toContain(',50000,');
    expect(text).not.toMatch(/never-ends|cannot-keep-up|ceiling/);
  });

  test('follows the samples of a range', async () => {
    const { stdout } = await print('plan --preset sqs-to-postgres --throughput 100/s..5000/s --samples 200 --json');
    const near = (rate: number) => expect.closeTo(rate, -3.5);
    // The interval has the middle 90% of the samples.
    expect(JSON.parse(stdout)).toMatchObject({
      figures: { 'drain.rate': { range: { low: near(5 * 345), high: near(5 * 4755) } } },
    });
  });

  test('scales in a copy, and in a profile that extends the preset', async () => {
    const copy = (await print('presets show sqs-to-postgres')).stdout;
    const files = {
      'copy.yaml': copy,
      'edited.yaml': copy.replace('100 msg/s', '500 msg/s'),
      'stated.yaml': copy.replace('5x', '500 msg/s'),
      'extends.yaml': 'extends: sqs-to-postgres\nthroughput: 500/s\n',
    };
    const lines = ['copy.yaml --throughput 500/s', 'edited.yaml', 'extends.yaml', 'stated.yaml --throughput 500/s'];
    const runs = await Promise.all(lines.map((line) => print(`plan ${line} --fail-on failure`, files)));
    expect(runs.map(({ code }) => code)).toEqual([0, 0, 0, 1]);
  });

  test('needs a throughput if it is a multiple', async () => {
    expect(await print('plan --source kafka --set consumer.drainRate=3x')).toMatchObject({
      code: 2,
      text: expect.stringContaining('"3x" is a multiple of the throughput, which is not set'),
    });
  });
});

test('counts grow only with the throughput, and only when they must', () => {
  const partitionsOf = (values: ProfileValues) =>
    read(planOf('kafka-to-postgres', values).profile, 'source.partitions');
  expect(partitionsOf({ throughput: '1000/s' })).toBe(12);
  // A batch of 50 takes 3 ms + 49 × 0.1 ms, so a partition commits about 6,300 msg/s, and the peak is 150,000.
  expect(partitionsOf({ throughput: '50000/s' })).toBeGreaterThanOrEqual(24);
  expect(listRules(planOf('kafka-to-postgres', { throughput: '50000/s', partitions: 12 }))).toEqual([
    'position.partition-ceiling',
  ]);
  expect(listRules(planOf('kafka-to-postgres', { 'processing-time': '100ms' }))).toContain('consumer.below-load');
});

test.each([
  ['payments-ledger-queue', /From the preset: [^.]*(?:\.\d[^.]*)?ids are time-ordered/],
  ['payments-ledger', /the preset's 10 min plus a margin \(--resend-delay\)/],
  [
    'kafka-to-postgres --throughput 5000/s --resend-delay 10min',
    /a backlog drains at 25,000 msg\/s; consumers are down for up to 4 h/,
  ],
  ['notifications --throughput 3000/s', /The preset takes 3,000 msg\/s as the provider's rate limit/],
  ['pubsub-to-payment-api --throughput 95/s', /From the preset: .*a backlog drains at 100 msg\/s/],
  ['kafka-to-postgres --retry-rate 2%', /Ignored --retry-rate \(the preset's producer is idempotent/],
  ['service-bus-to-sql', /^(?!.*Unless you enable).*producer retries [\d, ]+ the broker/],
  ['service-bus-to-sql --full', /^(?!.*Unless you enable).*The broker's own deduplication does not stop redeliveries/],
])('plan --preset %s says what is the preset’s', async (line, pattern) => {
  expect((await print(`plan --preset ${line}`)).text).toMatch(pattern);
});
