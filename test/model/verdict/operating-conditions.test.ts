import { describe, expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readHeadline, readSummary } from '../../report/plan/summary-parts.ts';

const kafka = '--source kafka --database postgres --throughput 2000/s --partitions 24';
const sqs = '--source sqs --database postgres --throughput 200/s --window 14d';
const dropping = `${kafka} --set inbox.shortWindow.retention=drop-partitions`;
const inbox = `${sqs} --design time-partitioned-inbox`;

async function print(command: string): Promise<string> {
  const { code, stdout, stderr } = await runInMemory(command.split(' '));
  if (code !== 0) throw new Error(stderr || stdout);
  return stdout.replaceAll(/\n(?:--|\/\/)?\s*/g, ' ');
}

describe('a late first delivery', () => {
  test.each([
    [dropping, '1 d', true],
    [inbox, '14 d', true],
    [`${inbox} --set producer.stableEventTime=true`, '14 d', false],
    [
      '--source stripe --database postgres --throughput 5/s --window 30d --design time-partitioned-inbox',
      '30 d',
      false,
    ],
  ])('has a step in the summary of %s, which keeps its check mark', async (flags, window, isTimeOpen) => {
    const { stdout } = await runInMemory(`plan ${flags}`.split(' '));
    const steps = readSummary(stdout).steps.join(' ');
    expect(steps.split(`dropped after ${window}, set the event aside for review, because it may be new.`)).toHaveLength(
      2,
    );
    expect(readHeadline(stdout)).toMatch(/^✓/);
    expect(readHeadline(stdout).includes('if every resend has the same event time')).toBe(isTimeOpen);
  });

  test('is limited by the shorter window of two tables', async () => {
    const flags = `--source kinesis --database postgres --throughput 500/s --partitions 4 --design stored-offsets --resend-delay 1h --set producer.upstreamShare=10% --set horizons.producerRetry=2min --set inbox.shortWindow.retention=drop-partitions`;
    const windows = [...(await print(`ddl ${flags}`)).matchAll(/Dedup window: (.+?) at /g)].map(([, window]) => window);
    expect(windows).toHaveLength(2);
    expect(await print(`plan ${flags}`)).toContain(`dropped after ${windows[1]}, set the event aside`);
  });

  test('the report does not claim that a partitioned dedup table needs no event times', async () => {
    const contrast = /(?:does not rely|but relies) on event times/;
    expect(await print(`plan ${kafka} --full`)).toMatch(contrast);
    const report = await print(`plan ${dropping} --full`);
    expect(report).toMatch(/all +1 d\*/);
    expect(report).not.toMatch(contrast);
  });

  test.each([kafka, `${sqs} --design inbox-table`])('is not mentioned for %s, nor is a dump', async (flags) => {
    expect(await print(`plan ${flags} --full`)).not.toMatch(/aside for review|database dump/);
  });
});

test.each([dropping, inbox])('a dump during a drop is only in the full report of %s', async (flags) => {
  expect(await print(`plan ${flags} --full`)).toContain('You do not start a database dump while a partition');
  expect(await print(`plan ${flags}`)).not.toContain('dump');
});

describe('the time to fill a batch of 50', () => {
  test.each([
    // 50 / (2,000 / 24)
    [kafka, '600 ms to arrive at 83.3 msg/s per partition'],
    [`${kafka} --design stored-offsets --database mongodb`, '600 ms to arrive at 83.3 msg/s per partition'],
    // 50 / 2,000
    [
      '--source kafka --database postgres --throughput 2000/s',
      '25 ms to arrive at 2,000 msg/s if there is one partition (--partitions)',
    ],
    // 50 / 200, and 50 / (200 / 8)
    [sqs, '250 ms to arrive at 200 msg/s per consumer, with one instance'],
    [`${sqs} --instances 4 --set consumer.concurrency=2`, '2 s to arrive at 25 msg/s per consumer.'],
    [`${sqs} --effect insert`, '250 ms to arrive at 200 msg/s per consumer'],
  ])('with %s is %s', async (flags, time) => {
    const batched = `${flags} --set inbox.messagesPerTransaction=50`;
    const words = `50 messages in every transaction, which take ${time}`;
    for (const command of [`plan ${batched} --full`, `ddl ${batched}`, `ddl ${batched} --for steps`])
      expect(await print(command)).toContain(words);
    expect(await print(`plan ${batched}`)).not.toContain('in every transaction');
    expect(await print(`plan ${flags} --full`)).not.toContain('in every transaction');
  });
});
