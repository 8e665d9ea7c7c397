// Advice that a team can follow to the letter must not lose messages. The expected verdicts follow the vendors' manuals.
import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

async function run(line: string, files: Record<string, string> = {}) {
  const { code, stdout, stderr } = await runInMemory(line.trim().split(' '), { cwd: folderWith(files) });
  return { code, text: (stderr + stdout).replaceAll(/^-- /gm, '').replaceAll(/\s+/g, ' ') };
}

const plan = (flags: string, files?: Record<string, string>) =>
  run(`plan --throughput 200/s --fail-on warning ${flags}`, files);

describe('Lambda on a stream', () => {
  const terraform = (settings: string, arn = 'aws_dynamodb_table.orders.stream_arn') => ({
    'main.tf': `resource "aws_lambda_event_source_mapping" "orders" {\nevent_source_arn = ${arn}\nstarting_position = "LATEST"\n${settings}\n}`,
  });
  const sam = (settings: string) => ({
    'template.yaml': `Transform: AWS::Serverless-2016-10-31\nResources: { Orders: { Type: AWS::Serverless::Function, Properties: { Events: { In: { Type: DynamoDB, Properties: { Stream: !ImportValue orders, MaximumRetryAttempts: 2, ${settings} } } } } } }`,
  });
  const serverless = (settings: string) => ({
    'serverless.yml': `service: orders\nprovider:\n  name: aws\nfunctions:\n  orders:\n    handler: a.b\n    events:\n      - { stream: { arn: 'arn:aws:dynamodb:eu-west-1:1:table/a/stream/1', maximumRetryAttempts: 2, ${settings} } }`,
  });
  const limit = 'maximum_retry_attempts = 2\n';
  const sendTo = (arn: string) => `${limit}destination_config {\non_failure {\ndestination_arn = ${arn}\n}\n}`;

  test.each([
    ['a retry limit', 'dropped', terraform(limit)],
    ['no retries', 'dropped', terraform('maximum_retry_attempts = 0')],
    ['an age limit', 'dropped', terraform('maximum_record_age_in_seconds = 60')],
    ['an unknown stream', 'dropped', terraform(limit, 'var.stream')],
    ['a null destination', 'dropped', terraform(sendTo('null'))],
    ['a bucket', 'kept', terraform(sendTo('aws_s3_bucket.discarded.arn'))],
    ['a topic', 'open', terraform(sendTo('"arn:aws:sns:eu-west-1:1:discarded"'))],
    ['an unknown destination', 'open', terraform(sendTo('var.destination'))],
    ['a dynamic block', 'open', terraform(`${limit}dynamic "destination_config" {\nfor_each = var.all\n}`)],
    ['SAM', 'dropped', sam('')],
    ['SAM and a bucket', 'kept', sam("DestinationConfig: { OnFailure: { Destination: 'arn:aws:s3:::a' } }")],
    ['SAM and a generated queue', 'open', sam('DestinationConfig: { OnFailure: { Type: SQS } }')],
    ['Serverless', 'dropped', serverless('')],
    [
      'Serverless and a queue',
      'open',
      serverless('destinations: { onFailure: { type: sqs, arn: { Fn::ImportValue: a } } }'),
    ],
  ])('with %s, failed batches are %s', async (_name, state, files) => {
    const { code, text } = await plan('--from .', files);
    expect({
      code,
      warns: text.includes('is not set, so Lambda discards'),
      asks: text.includes('Give the mapping an on-failure destination'),
    }).toEqual({
      code: Number(state === 'dropped'),
      warns: state === 'dropped',
      asks: state === 'open',
    });
  });

  test.each(['MaximumRetryAttempts=2', 'consumer.retryLimit=2', 'MaximumRecordAgeInSeconds=60'])(
    '%s alone passes, with a step that adds an on-failure destination',
    async (setting) => {
      const { code, text } = await plan(`--source kinesis --set ${setting}`);
      expect(code).toBe(0);
      expect(text).toMatch(/About 50 per crash.* Consumer .*Give the mapping an on-failure destination/);
    },
  );

  test.each(['--from .', '--source dynamodb-streams'])(
    'the fix for endless retries names S3, and works (%s)',
    async (flags) => {
      const { text } = await plan(flags, terraform(''));
      const fix = /destination in S3.*plan again with (.*?)\. -o note/.exec(text)?.[1];
      expect((await plan(`${flags} ${fix}`, terraform(''))).code).toBe(0);
    },
  );

  test.each([
    ['BatchSize=1', 'Fewer than 1'],
    // Each of 10 shards gets 20 records in a second, and 60 in a batching window of 3 s.
    ['BatchSize=500 --partitions 10', 'About 10'],
    ['BatchSize=500 --partitions 10 --set MaximumBatchingWindowInSeconds=3', 'About 30'],
  ])('a crash with %s repeats half a batch', async (flags, count) => {
    expect((await plan(`--source kinesis --set ${flags}`)).text).toContain(`${count} per crash`);
  });

  test.each([
    ['--database postgres', terraform(limit, 'var.stream')],
    ['--source kafka', terraform('topics = ["orders"]\nbatch_size = 100', 'var.cluster')],
  ])('names no setting of a Kafka client (%s)', async (flags, files) => {
    const { text } = await plan(`--from . ${flags}`, files);
    expect(text).toMatch(/→ Lambda.*About 50 per crash/);
    expect(text).not.toMatch(/auto\.offset|isolation\.level|enable\.auto|Enable the idempotent/);
  });
});

describe('Celery', () => {
  test.each([
    ['redis', true],
    ['amqp', false],
    ['sqs', false],
  ])('on %s, requires appendonly: %s', async (scheme, isRequired) => {
    const { text } = await plan('--from settings.py', {
      'settings.py': `CELERY_BROKER_URL = "${scheme}://broker"\nCELERY_TASK_ACKS_LATE = True`,
    });
    expect(text).toContain('@task(max_retries=None)');
    expect(text.includes('appendonly yes')).toBe(isRequired);
  });

  test.each([
    ['', 0, true],
    ['task_acks_on_failure_or_timeout=True', 0, true],
    ['task_acks_on_failure_or_timeout=False', 0, false],
    ['task_soft_time_limit=3', 0, false],
    ['task_soft_time_limit=4', 1, true],
    ['task_soft_time_limit=4 task_acks_on_failure_or_timeout=False', 0, false],
  ])('a time limit of 4 s with "%s" exits with %i', async (more, code, namesCure) => {
    const settings = `task_acks_late=True task_time_limit=4 ${more}`.trim().split(' ');
    const files = { 'celeryconfig.py': settings.join('\n') };
    for (const flags of ['--from celeryconfig.py', `--source rabbitmq --set ${settings.join(' --set ')}`]) {
      const result = await plan(flags, files);
      expect([result.code, result.text.includes('or retry at a lower task_soft_time_limit')]).toEqual([
        code,
        namesCure,
      ]);
      expect(result.text.includes('psycopg2')).toBe(more === 'task_soft_time_limit=3');
    }
    expect((await run('check --from celeryconfig.py --fail-on warning', files)).code).toBe(code);
  });
});

describe('a long transaction', () => {
  const offsets = 'plan --source kafka --design offsets --fail-on warning --database';
  test.each([
    // The first is the measured case, which took 3.5 times the CPU.
    ['postgres --throughput 400/s --partitions 6', '5min', 1],
    ['postgres --throughput 2000/s', '1h', 1],
    ['postgres --throughput 400/s --partitions 6 --set inbox.messagesPerTransaction=50', '5min', 0],
    ['postgres --throughput 3/s --partitions 1', '1h', 0],
    ['mysql --throughput 400/s --partitions 6', '5min', 0],
  ])('on %s for %s exits with %i', async (flags, length, code) => {
    const result = await run(`${offsets} ${flags} --set effect.longestTransaction=${length}`);
    expect([result.code, result.text.includes('Fix: Batch 50 messages')]).toEqual([code, code === 1]);
  });

  test('is listed as a caveat in the full report if its length is not stated', async () => {
    expect(await run(`${offsets} postgres --throughput 400/s --full`)).toEqual({
      code: 0,
      text: expect.stringContaining('No pg_dump'),
    });
  });
});

describe('the requirement that commits survive a database failover', () => {
  const inbox = '--source rabbitmq --database postgres --throughput 10/s';
  const requirement = /commits (?:that )?survive/i;
  test.each([
    'plan',
    'plan --full',
    'plan --format markdown',
    'ddl',
    'ddl --short',
    'ddl --for mysql',
    'ddl --effect insert',
  ])('is in the output of %s', async (command) => {
    expect((await run(`${command} ${inbox}`)).text).toMatch(requirement);
  });

  test.each(['plan --full --preset payments-ledger', 'plan --full --preset sqs-fifo-to-dynamodb'])(
    'is not in the output of %s',
    async (command) => {
      const { text } = await run(command);
      expect(text).toContain('✓ ');
      expect(text).not.toMatch(requirement);
    },
  );
});

test.each([
  ['', 0, /Recommended: [^.]*, if a resend keeps its event time.*covers your replays/],
  ['--set producer.stableEventTime=true', 0, /covers your resends \(1 d\) and replays.*oldest event alone/],
  ['--set producer.stableEventTime=false', 1, /! .*lengthen the window of the MERGE/],
])('a MERGE of 1 h with later resends and "%s" exits with %i', async (flags, code, says) => {
  const result = await plan(`--source kafka --database delta --window 1h --replay 3d --resend-delay 1d ${flags}`);
  expect(result).toEqual({ code, text: expect.stringMatching(says) });
  // 200 msg/s for 1 h, with keys of 30 B.
  expect(result.text).toContain('reads 21.6 MB');
});

test('stable event times are not listed as ignored with a MERGE', async () => {
  const { text } = await plan('--source kafka --database bigquery --set producer.stableEventTime=true');
  expect(text).toContain('oldest event alone');
  expect(text).not.toContain('Ignored');
});
