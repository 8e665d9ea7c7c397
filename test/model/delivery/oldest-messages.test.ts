// A chosen window covers the oldest message that Kafka or SQS can still have. A stated one need not.
import { describe, expect, test } from 'vitest';
import { loadProfile, plan, type PlanDocument, renderText } from '../../../src/index.ts';
import { chooseShorterWindow } from '../../../src/model/capacity/covering-window.ts';
import { contextOf } from '../../../src/model/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';

const day = 86_400;
const small = { database: 'postgres', throughput: '5/s' };
const planOf = (values: Given) => plan(loadProfile({ values: { ...small, ...values } }));
const daysOf = (values: Given) => (planOf(values).figures.get('window.effective')?.value ?? 0) / day;
const print = (values: Given) => renderText(planOf(values)).replaceAll(/\s+/g, ' ');

async function readDays(files: Record<string, string>, ...flags: string[]) {
  const line = ['plan', '--database=postgres', '--throughput=5/s', '--json', ...flags];
  const { stdout } = await runInMemory(line, { cwd: folderWith(files) });
  const { figures }: PlanDocument = JSON.parse(stdout);
  return (figures['window.effective']?.value ?? 0) / day;
}

describe('Kafka', () => {
  test.each<[Given, number]>([
    [{}, 14],
    [{ throughput: '300/s' }, 14],
    [{ partitions: '12' }, 14],
    // A quiet partition does not fill its segment, however busy the others are.
    [{ throughput: '300/s', partitions: '12', 'message-size': '1 kB' }, 14],
    [{ 'source-retention': '1 d' }, 8],
    [{ 'source-retention': '1 d', 'source.segmentTime': '1 h' }, 7],
    [{ replay: '3 d' }, 7],
    [{ source: 'kafkajs' }, 14],
    [{ source: 'redpanda' }, 21],
    [{ source: 'kinesis' }, 7],
    [{ store: 'redis', effect: 'email' }, 14],
  ])('%j keeps keys for %i d', (values, days) => {
    expect(daysOf({ source: 'kafka', ...values })).toBe(days);
  });

  test.each([
    ['topic.properties', 'retention.ms=604800000\nsegment.ms=2592000000\n', 37],
    ['topic.properties', 'retention.ms=604800000\npartitions=1\nsegment.bytes=10485760\n', 14],
    ['server.properties', 'broker.id=1\nlog.retention.hours=168\nlog.roll.hours=24\n', 8],
    ['server.properties', 'broker.id=1\nlog.retention.hours=168\nlog.roll.hours=24\nlog.roll.ms=172800000\n', 9],
  ])('reads the segment from %s with %j', async (name, text, days) => {
    expect(await readDays({ [name]: text }, '--from', name)).toBe(days);
  });

  test("a topic without a retention does not get the preset's", async () => {
    const line = ['plan', '--preset=kafka-to-postgres', '--from=topic.properties', '--design=inbox', '--window=30d'];
    const { stdout } = await runInMemory(line, { cwd: folderWith({ 'topic.properties': 'retention.ms=-1\n' }) });
    expect(stdout).toMatch(/✗ The window of 30 d is too short: the log retains records without/);
  });

  test.each([
    [[], true],
    [['--window=7d'], false],
    [['--replay=3d'], false],
  ])('an unread segment.ms with %j is a warning: %s', async (flags, isWarning) => {
    const config = '{ "retention.ms" = "604800000", "segment.ms" = var.segment }';
    const cwd = folderWith({
      'main.tf': `variable "segment" {}\nresource "kafka_topic" "t" {\n  config = ${config}\n}\n`,
    });
    const { stdout } = await runInMemory(['plan', '--from=main.tf', '--throughput=5/s', ...flags], { cwd });
    expect([stdout.includes('Not read: segment.ms'), stdout.includes('✓')]).toEqual([isWarning, !isWarning]);
  });

  test('takes segment.ms after --set', async () => {
    expect(await readDays({}, '--source=kafka', '--set=segment.ms=2592000000')).toBe(37);
  });

  test('a stated window that covers the retention keeps its tick, and limits replays', () => {
    const text = print({ source: 'kafka', design: 'inbox-table', window: '7 d' });
    expect(text).toMatch(/✓ Your design.* Replay by time, at most 7 d back, because records can be 14 d old\./);
    expect(text).not.toContain('earliest');
    expect(print({ source: 'kafka' })).toContain('auto.offset.reset=none or earliest');
  });
});

describe('SQS', () => {
  test.each<[Given, number]>([
    [{}, 14],
    [{ source: 'sqs-fifo' }, 18],
    [{ source: 'sqs-fifo-high-throughput', 'source-retention': '1 d' }, 15],
    [{ redrive: '3 d' }, 7],
    [{ redrive: 'none' }, 7],
    [{ 'source.deadLetterRetention': '10 d' }, 10],
  ])('%j keeps keys for %i d', (values, days) => {
    expect(daysOf({ source: 'sqs', ...values })).toBe(days);
  });

  const queue = (target: string) =>
    `resource "aws_sqs_queue" "q" {\n  redrive_policy = jsonencode({ deadLetterTargetArn = ${target}, maxReceiveCount = 5 })\n}\n`;

  test.each([
    ['no dead-letter queue', 'resource "aws_sqs_queue" "q" {\n  visibility_timeout_seconds = 60\n}\n', 7],
    ['one that keeps 4 d', `${queue('aws_sqs_queue.dlq.arn')}resource "aws_sqs_queue" "dlq" {}\n`, 7],
    ['one that is declared elsewhere', queue('"arn:aws:sqs:eu-west-1:123456789012:dlq"'), 14],
  ])('a queue with %s', async (_name, text, days) => {
    expect(await readDays({ 'main.tf': text }, '--from=main.tf')).toBe(days);
  });

  test('a stated window that covers the retention keeps its tick, and limits redrives', () => {
    const summary = print({ source: 'sqs', design: 'inbox-table', window: '7 d' });
    expect(summary).toMatch(/✓ Your design.* check by hand before you redrive one past 7 d/);
    expect(summary).toContain('14 d old');
  });
});

test('a full disk shortens no window below the chosen one while a redrive has no limit', () => {
  const given = { source: 'pubsub', throughput: '20000/s', 'max-deliveries': '5', 'inbox.freeDisk': '100 GB' };
  const listFixedInputs = (values: Given) =>
    planOf({ ...given, ...values })
      .findings.find(({ rule }) => rule === 'inbox.disk-fills-first')
      ?.fix?.options.flat()
      .map(({ input }) => input);
  expect(listFixedInputs({})).toEqual(['inbox.freeDisk']);
  expect(listFixedInputs({ redrive: '1 h', 'resend-delay': '10 min' })).toContain('inbox.window');
});

test.each(['kafka', 'sqs', 'sqs-fifo', 'oban'])('a saving on %s shortens a window only to the chosen one', (source) => {
  const shorten = (values: Given) => chooseShorterWindow(contextOf(planOf({ source, ...values }).profile), true);
  expect([shorten({}), shorten({ window: '60 d' })]).toEqual([undefined, daysOf({ source }) * day]);
});

test("a provider's key is asked to last as long as a dead letter", () => {
  expect(print({ source: 'sqs', effect: 'call' })).toContain('--provider-window 14d');
});
