import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { type Files, readFolder, runWith, writeDefinitions, writeResource, writeTopic } from './write-files.ts';

const repeat = (length: number, write: (index: number) => string): readonly string[] =>
  Array.from({ length }, (_, index) => write(index));

const writeConsumer = (name: string, timeout: number): string =>
  writeResource('aws_sqs_queue', name, `visibility_timeout_seconds = ${timeout}`) +
  writeResource('aws_lambda_function', name, 'timeout = 20') +
  writeResource(
    'aws_lambda_event_source_mapping',
    name,
    `event_source_arn = aws_sqs_queue.${name}.arn`,
    `function_name = aws_lambda_function.${name}.arn`,
  );

test('a failure of the 51st consumer fails both check and settings', async () => {
  const files = { 'main.tf': repeat(51, (index) => writeConsumer(`q${index}`, index < 50 ? 600 : 10)).join('') };
  expect(await runWith(files, 'check --from . --fail-on failure')).toMatchObject({
    code: 1,
    text: expect.stringContaining('51 profiles checked'),
  });
  expect(await runWith(files, 'settings . --fail-on failure')).toMatchObject({ code: 1 });
});

test('with too many combinations, every client is checked and a finding reports the unchecked combinations', async () => {
  const { findings } = await readFolder({
    't.yaml': repeat(40, (index) => writeTopic(`t${index}`, 'partitions: 3')).join('---\n'),
    'p.yaml': repeat(40, (index) => `p${index}: { linger.ms: 1, acks: ${index < 39 ? 'all' : 1} }`).join('\n'),
  });
  expect(findings).toMatchObject([
    { rule: 'producer.idempotence-lost-silently', line: 40 },
    { rule: 'settings.not-read', setting: 'other combinations' },
  ]);
});

const writeLoop = (count: number): Files => ({
  'main.tf': writeResource(
    'aws_kinesis_stream',
    's',
    `for_each = toset(${JSON.stringify(repeat(count, (index) => `s${index}`))})`,
    'shard_count = 2',
  ),
});

test('for_each is read completely, or rejected', async () => {
  expect((await readFolder(writeLoop(120))).values).toHaveLength(120);
  await expect(readFolder(writeLoop(10_001))).rejects.toThrow('more than 10000 entries');
});

const padding = '# padding\n'.repeat(450_000);

test.each<[string, () => Files]>([
  ['a large file', () => ({ 'big.yaml': padding + writeTopic('a', 'partitions: 3') })],
  ['a large dump', () => ({ 'big.sql': `CREATE TABLE inbox (id uuid);\n${padding}` })],
  ['a deep file', () => ({ 'deep.yaml': `retention.ms: ${'['.repeat(70)}${']'.repeat(70)}` })],
  [
    'a complex policy',
    () => writeDefinitions({ a: {} }, { policies: [{ pattern: '(a+)+', definition: { 'message-ttl': 5 } }] }),
  ],
])('check --fail-on warning fails because %s was not read', async (_name, write) => {
  const result = await runWith(
    { ...write(), 'c.properties': 'max.poll.records=5' },
    'check --from . --fail-on warning',
  );
  expect(result).toMatchObject({ code: 1, text: expect.stringContaining('settings.not-read') });
});

test('standard input that is too long is rejected', async () => {
  expect(
    await runInMemory(['settings', '-'], { cwd: folderWith({}), stdin: `max.poll.records=5\n${padding}` }),
  ).toMatchObject({ code: 2, stderr: expect.stringContaining('4 MiB') });
});

test('long JSON in a string is read', async () => {
  const policy = JSON.stringify(`{"maxReceiveCount": 4${' '.repeat(10_000)}}`);
  const { values } = await readFolder({ 'a.tf': writeResource('aws_sqs_queue', 'a', `redrive_policy = ${policy}`) });
  expect(values).toMatchObject([{ input: 'source.deliveries', value: 4 }]);
});

test('deeply nested ARM deployments are read', async () => {
  let template: object = {
    resources: [{ type: 'Microsoft.ServiceBus/namespaces/queues', properties: { maxDeliveryCount: 4 } }],
  };
  for (let depth = 0; depth < 12; depth += 1)
    template = { resources: [{ type: 'Microsoft.Resources/deployments', properties: { template } }] };
  expect((await readFolder({ 'a.json': JSON.stringify(template) })).values).toMatchObject([{ value: 4 }]);
});

test('a queue whose name is not printed stays a queue of its own', async () => {
  const files = writeDefinitions({ a: { 'x-message-ttl': 1000 }, ['b'.repeat(130)]: { 'x-message-ttl': 2000 } });
  expect(await readFolder(files)).toMatchObject({ conflicts: [], values: [{ value: 1 }, { value: 2 }] });
});
