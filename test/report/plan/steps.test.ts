import { describe, expect, it } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { countLines } from './length.ts';
import { readHeadline, readPart, readSummary } from './summary-parts.ts';

const run = async (command: string, line: string) => (await runInMemory([command, ...line.split(' ')])).stdout;
const flatten = (text: string) => text.replaceAll(/^(?:\s*(?:--|\/\/))+ ?/gm, '').replaceAll(/\s+/g, ' ');
const readSteps = async (line: string) => readSummary(await run('plan', line)).steps.join(' ');

describe('the headline', () => {
  it.each([
    ['--source kafka --database postgres --throughput 2000/s', /, if a producer .* again does so within 1 d\.$/],
    ['--source sqs --database mysql --throughput 20/s', /, if no duplicate arrives more than 14 d late/],
    ['--source kafka --database postgres --throughput 20/s --effect insert', /, if each message inserts one row/],
    ['--source kafka --database postgres --throughput 20/s --effect upsert', /, if order does not matter/],
    ['--source sqs --database postgres --throughput 5/s --effect call', /\. A crash or a timeout can repeat the call/],
    ['--source sqs --database stripe --throughput 5/s', /outlasts the provider's key can repeat the call/],
    ['--source http --database postgres --throughput 5/s', /, if a caller retries within 1 d/],
    ['--source sqs --database postgres --throughput 5/s --design inbox', /It is safe if no duplicate arrives/],
  ])('of %s has what the design stands on, and "Safe if" does not repeat it', async (line, condition) => {
    const text = await run('plan', line);
    expect(readHeadline(text)).toMatch(condition);
    const [, words = ''] = /(?:, if|safe if|\.) (.{25})/.exec(readHeadline(text)) ?? [];
    expect(readPart(text, 'Safe if').toLowerCase()).not.toContain(words.toLowerCase());
  });
});

describe.each(['stored-offsets --resend-delay 10min', 'stored-offsets-only --resend-delay none'])(
  '%s in Redis',
  (design) => {
    const line = `--source kafka --database redis --design ${design}`;

    it('has the steps of a script, which cannot roll back', async () => {
      const steps = await readSteps(`${line} --throughput 2000/s`);
      expect(steps).toMatch(
        /cannot roll back.*set the offset last.*failover or a restore.*same hash tag.*noeviction.*appendonly/,
      );
      expect(steps).not.toMatch(/transaction|rollback/);
    });

    it('has no transaction and no batch in the steps of ddl', async () => {
      const text = await run('ddl', `${line} --throughput 2000/s --set inbox.messagesPerTransaction=50 --for steps`);
      expect(flatten(text)).toContain('Run one script per record');
      expect(flatten(text)).not.toMatch(/(?:a|same|one) transaction(?! marker)|batch/);
    });

    it('names its shards and the hash tag in the headline, if it needs several', async () => {
      const readAt = async (rate: string) => readHeadline(await run('plan', `${line} --throughput ${rate}`));
      expect(await readAt('200000/s')).toMatch(/Its \d+ Redis shards need at least as many partitions.*one hash tag/);
      expect(await readAt('2000/s')).not.toContain('shards');
    });
  },
);

describe('the steps agree with the code of ddl', () => {
  it.each([
    [
      '--source sqs --database postgres --throughput 10000/s --window 7d --stable-event-time',
      [
        ['The primary key is (event hour, event id)', /PRIMARY KEY \(event_slot, message_key\).* \/ 3600\) \* 3600/],
        ['Take both from the payload', /Take the time from the payload/],
        ['keep the id and the time', /event time must be identical in every resend/],
        ['Commit 50 messages per transaction', /Process up to 50 messages in one transaction/],
        ['Retry a failed batch one by one', /retry the batch one message at a time/],
        ['Keep ids for 7 d', /Dedup window: 7 d/],
        ['Create partitions of 1 h ahead', /make_inbox_partitions/],
        ['aside for review', /'expired': .* Dead-letter it\. If a review shows/],
      ],
    ],
    [
      '--source rabbitmq --database mysql --throughput 40/s --window 3d',
      [
        ['as the primary key of an inbox table', /PRIMARY KEY \(message_key\)/],
        ['only once it is committed or skipped', /Acknowledge only after the commit/],
        ['Keep ids for 3 d, as you asked; the least is 31 min', /Dedup window: 3 d/],
        ['plus any consumer lag', /oldest message that any handler has yet to acknowledge/],
      ],
    ],
    [
      '--source kafka --database postgres --throughput 2000/s --partitions 24',
      [
        ['roll back if another consumer has moved it', /0 rows: another consumer moved the offset/],
        ['Seek to it after a rollback', /call resume_partition again/],
        ['skip your writes if the id exists', /0 rows: a duplicate\. Skip your writes and COMMIT/],
        ['Delete ids after 1 d plus any consumer lag', /Dedup window: 1 d .* While any partition lags/],
        ["Seed a new group's offsets", /Before you start a new group, commit the first offset/],
      ],
    ],
    [
      '--source sqs --database postgres --throughput 3/s --effect email',
      [
        [
          "take over an expired claim. Finish within the claim's 1 min",
          /completed_at IS NULL AND received_at < .*'60'/,
        ],
        ['complete the claim if it still has your token', /SET completed_at = .* claim_token = /],
        ['not after a timeout', /After a timeout .* let the claim expire instead/],
        ['within VisibilityTimeout (30 s)', /visibility timeout/],
      ],
    ],
  ] as const)('for %s', async (line, pairs) => {
    const [steps, code] = [await readSteps(line), flatten(await run('ddl', line))];
    expect(pairs.filter(([step]) => !steps.includes(step)).map(([step]) => step)).toEqual([]);
    expect(pairs.filter(([, statement]) => !statement.test(code)).map(([step]) => step)).toEqual([]);
  });
});

describe('advice for a runtime', () => {
  it.each([
    ['--source sqs', '--source sqs --set consumer.framework=lambda', 'ReportBatchItemFailures'],
    ['--source kinesis', '--source kcl', 'processRecords'],
    ['--source pubsub', '--source pubsub --set consumer.functionTimeout=1min', 'Cloud Function'],
  ])('is a step only if the profile names it: %s', async (plain, named, words) => {
    const service = '--database postgres --throughput 20/s';
    expect(await run('plan', `${plain} ${service}`)).not.toContain(words);
    expect(flatten(await run('plan', `${plain} ${service} --full`))).toContain(words);
    expect(await readSteps(`${named} ${service}`)).toContain(words);
  });
});

it('a FIFO queue removes producer retries itself, by the id that a step sets', async () => {
  const text = await run('plan', '--preset sqs-fifo-to-dynamodb');
  expect(text).toMatch(/producer retries .* the broker$/m);
  expect(readSummary(text).steps.join(' ')).toContain('MessageDeduplicationId');
  expect(await run('plan', '--preset sqs-to-postgres')).toMatch(/producer retries .* step 1$/m);
});

it.each(['mosquitto', 'redis-streams'])(
  '%s has no dead letters, so its summary speaks of no redrive',
  async (source) => {
    expect(await run('plan', `--source ${source} --database postgres --throughput 10/s`)).not.toMatch(/redrive/i);
  },
);

it.each(['5/s', '11/s', '0.5/s'])('no mean is printed above its worst case at %s', async (rate) => {
  const text = await run('plan', `--source sqs --throughput ${rate} --retry-rate 0.01% --crash-rate 70/day`);
  const rows = [...text.matchAll(/^ {2}\D+?(?:\(.*\))? +([\d.,]+) +([\d.,]+)/gm)];
  const read = (cell = '') => Number(cell.replaceAll(',', ''));
  expect(rows.length).toBeGreaterThan(1);
  expect(rows.filter(([, mean, worst]) => read(mean) > read(worst))).toEqual([]);
});

it.each([
  '--source sqs --database postgres --throughput 10000/s --cost aws',
  '--preset sqs-to-postgres --throughput 500/s',
  '--source kinesis --database mysql --throughput 6000/s',
  '--source kafka --database mysql --throughput 3000/s --cost aws --retry-rate 0.1% --rebalance-rate 9/day',
  '--source spring-kafka --database mysql --throughput 2000/s --effect update,publish',
])('the summary of %s has at most 42 lines', async (line) => {
  expect(countLines(await run('plan', line))).toBeLessThanOrEqual(42);
});
