import { describe, expect, test } from 'vitest';
import { type Files, readFolder, runWith, writeResource } from './write-files.ts';

const writeQueue = (name: string, ...lines: readonly string[]): string =>
  writeResource('aws_sqs_queue', name, ...lines);
const writeMapping = (name: string, source: string, ...lines: readonly string[]): string =>
  writeResource('aws_lambda_event_source_mapping', name, `event_source_arn = ${source}`, ...lines);
const writeTemplate = (...resources: readonly string[]): string => `Resources:\n  ${resources.join('\n  ')}\n`;
const service = 'service: a\nprovider: {name: aws}\n';
const redrive = 'redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })';

const queues = {
  'queues/main.tf':
    writeQueue('audit') +
    writeQueue('orders', 'visibility_timeout_seconds = 600', redrive) +
    writeQueue('dlq', 'message_retention_seconds = 1209600'),
};
const queueTemplate = {
  'queues/template.yaml': writeTemplate(
    'orders: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 600, RedrivePolicy: {deadLetterTargetArn: !GetAtt dlq.Arn}}}',
    'dlq: {Type: AWS::SQS::Queue, Properties: {MessageRetentionPeriod: 1209600}}',
  ),
};
const worker =
  writeResource('aws_lambda_function', 'fn', 'timeout = 30') +
  writeMapping('worker', 'var.sqs_orders_arn', 'function_name = aws_lambda_function.fn.arn');
const stacks = { ...queues, 'workers/main.tf': worker };

const readValues = async (files: Files, path: string): Promise<Record<string, unknown>> =>
  Object.fromEntries(
    (await readFolder(files, path)).values.flatMap(({ input, value, of }) =>
      of === undefined ? [[input, value]] : [],
    ),
  );
const listRules = async (files: Files): Promise<readonly string[]> =>
  (await readFolder(files)).findings.map(({ rule }) => rule);

describe.each([
  ['main.tf', 'function_response_types', worker],
  [
    'template.yaml',
    'FunctionResponseTypes',
    writeTemplate(
      'fn: {Type: AWS::Lambda::Function, Properties: {Timeout: 30}}',
      'worker: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref fn, EventSourceArn: !ImportValue arn}}',
    ),
  ],
  [
    'sam.yaml',
    'FunctionResponseTypes',
    writeTemplate(
      'worker: {Type: AWS::Serverless::Function, Properties: {Timeout: 30, Events: {In: {Type: SQS, Properties: {Queue: !ImportValue arn}}}}}',
    ),
  ],
  [
    'serverless.yml',
    'functionResponseType',
    `${service}functions: {worker: {timeout: 30, events: [{sqs: "\${cf:queues.arn}"}]}}`,
  ],
])('a function in %s', (name, key, text) => {
  test.each([
    ['worker+orders', queues],
    ['orders+worker', queueTemplate],
  ])('is joined to its queue by #%s', async (selector, files) => {
    expect(await readValues({ ...files, [`workers/${name}`]: text }, `.#${selector}`)).toMatchObject({
      'consumer.functionTimeout': 30,
      'source.lease': 600,
      'horizons.deadLetter': 1_209_600,
    });
  });

  test(`gets a finding for the missing ${key}`, async () => {
    expect((await readFolder({ [name]: text })).findings).toContainEqual(
      expect.objectContaining({ rule: 'consumer.batch-comes-back-whole', setting: key }),
    );
  });
});

test.each<[string, Files, string, object]>([
  ['a dead-letter queue', {}, 'worker+dlq', { 'source.retention': 1_209_600 }],
  [
    'a queue with another consumer',
    { 'queues/b.tf': writeMapping('b', 'aws_sqs_queue.orders.arn') },
    'worker+orders',
    { 'source.lease': 600, 'consumer.functionTimeout': 30 },
  ],
  [
    'one of two queues with the same name',
    { 'us/q.tf': writeQueue('orders', 'visibility_timeout_seconds = 70') },
    'worker+us/orders',
    { 'source.lease': 70 },
  ],
  [
    'a stream',
    {
      's.tf':
        writeResource('aws_kinesis_stream', 'clicks', 'shard_count = 4') +
        writeMapping('b', 'var.arn', 'starting_position = "LATEST"', 'batch_size = 50'),
    },
    'b+clicks',
    { 'source.partitions': 4, 'consumer.fetch': 50 },
  ],
])('joins %s', async (_, files, selector, values) => {
  expect(await readValues({ ...stacks, ...files }, `.#${selector}`)).toMatchObject(values);
});

test.each([
  ['another queue', writeMapping('b', 'aws_sqs_queue.audit.arn'), 'audit'],
  ['a stream', writeMapping('b', 'var.arn', 'starting_position = "LATEST"', 'batch_size = 50'), 'b'],
])('does not join the consumer of %s, and suggests one name', async (_, text, name) => {
  const { questions } = await readFolder({ ...queues, 'queues/b.tf': text }, `.#${name}+orders`);
  expect(questions.find(({ among }) => among)?.why).toContain(`--from '.#${name}'`);
});

test('suggests the queue that the variable names', async () => {
  expect((await readFolder(stacks, '.#worker')).unread).toMatchObject([
    { why: expect.stringContaining("--from '.#worker+orders'") },
  ]);
  expect((await readFolder(stacks, '.#worker+orders')).unread).toEqual([]);
});

const planWorker = 'plan --from .#worker --throughput 200/s --window 7d --ack-timeout 10min --source-retention 4d';

test('a plan for an undeclared queue has no ✓ while its dead-letter retention is unknown', async () => {
  const { text } = await runWith(stacks, planWorker);
  expect(text).toContain('dead-letter retention is unknown');
  expect(text).not.toContain('✓');
  expect(text).not.toContain('redrive after 4 d');
});

test.each(['--redrive none', '--set source.deadLetterRetention=5d'])(
  '%s restores the ✓ of a plan with an unknown dead-letter queue',
  async (flags) => {
    expect((await runWith(stacks, `${planWorker} ${flags}`)).text).toContain('✓ Recommended');
  },
);

test.each([
  [1_209_600, 1_209_600, 'Shorten the retention of the source queue to less than 14 d.'],
  [1_209_600, 345_600, 'Shorten the retention of the source queue to less than 4 d.'],
  [345_600, 345_600, 'Give the dead-letter queue a longer retention'],
])('retentions of %d s and %d s have a fix that SQS allows', async (source, kept, advice) => {
  const text =
    writeQueue('a', redrive, `message_retention_seconds = ${source}`) +
    writeQueue('dlq', `message_retention_seconds = ${kept}`);
  expect((await readFolder({ 'main.tf': text })).findings[0]?.advice).toContain(advice);
});

const writeAliases = (target: string, owner = 'Fn'): string =>
  writeTemplate(
    'Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30}}',
    'Fn: {Type: AWS::Serverless::Function, Properties: {FunctionName: send, Timeout: 300, AutoPublishAlias: live}}',
    `V1: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref ${owner}}}`,
    `Blue: {Type: AWS::Lambda::Alias, Properties: {Name: blue, FunctionName: !GetAtt ${owner}.Arn}}`,
    `In: {Type: AWS::Lambda::EventSourceMapping, Properties: {EventSourceArn: !GetAtt Jobs.Arn, FunctionName: ${target}}}`,
  );

test.each([
  '!Ref V1',
  '!GetAtt Blue.AliasArn',
  '!Ref Fn.Alias',
  '!Ref Fn.Version',
  '!Ref FnAliaslive',
  '!Sub "${Fn.Arn}:live"',
  '"send:7"',
  '"arn:aws:lambda:us-east-1:000000000000:function:send:blue"',
])('FunctionName: %s leads to the function', async (target) => {
  expect(await listRules({ 't.yaml': writeAliases(target) })).toContain('lease.below-function');
});

test.each([
  ['!Ref V1', 'Missing'],
  ['!Ref V1', 'V1'],
  ['"other:blue"', 'Fn'],
])('%s is reported as not read if the aliases are of %s', async (target, owner) => {
  expect(await listRules({ 't.yaml': writeAliases(target, owner) })).toContain('settings.not-read');
});

test('an alias leads to a function of the Serverless Framework', async () => {
  const resources = writeAliases('!Ref Blue', 'SendDashmailLambdaFunction').replaceAll(/^/gm, '  ');
  const text = `${service}functions: {send-mail: {timeout: 45}}\nresources:\n${resources}`;
  expect(await readValues({ 'serverless.yml': text }, '.')).toMatchObject({ 'consumer.functionTimeout': 45 });
});

test.each([
  'aws_lambda_alias.live.arn',
  'aws_lambda_function.fn.qualified_arn',
  '"${aws_lambda_function.fn.arn}:${aws_lambda_alias.live.name}"',
])('function_name = %s leads to the function', async (target) => {
  const text =
    writeQueue('jobs') +
    writeResource('aws_lambda_function', 'fn', 'timeout = 300') +
    writeResource('aws_lambda_alias', 'live', 'name = "live"', 'function_name = aws_lambda_function.fn.function_name') +
    writeMapping('in', 'aws_sqs_queue.jobs.arn', `function_name = ${target}`);
  expect(await listRules({ 'infra/main.tf': text })).toContain('lease.below-function');
});
