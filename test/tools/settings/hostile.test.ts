import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { readCpuTime } from '../../cpu-time.ts';
import { printable } from './read-files.ts';
import { sampleCases } from '../../sample-cases.ts';
import { readSettings } from './read-settings.ts';

const read = (name: string, text: string | Uint8Array) =>
  readSettings([{ name, bytes: typeof text === 'string' ? new TextEncoder().encode(text) : text }]);

/** What a hostile file may cost at most; a fair one takes milliseconds. */
const mostSeconds = 40;

async function faultOf(name: string, text: string | Uint8Array): Promise<string> {
  const start = readCpuTime();
  const { faults } = await read(name, text);
  expect((readCpuTime() - start) / 1000).toBeLessThan(mostSeconds);
  return faults.map(({ place, message }) => `${place} ${message}`).join('\n');
}

const manyKeys = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');

const longFiles = [
  ['a.properties', (index: number) => `key.${index}=1`],
  ['a.yaml', (index: number) => `key${index}: 1`],
  ['a.env', (index: number) => `KEY_${index}=1`],
] as const;

test.each(sampleCases(longFiles, 2))(
  '%s with more than 100,000 keys is rejected at the line that exceeds the limit',
  async (name, line) => {
    expect(
      await faultOf(
        name,
        `${name === 'a.yaml' ? 'max.poll.records: 5' : 'max.poll.records=5'}\n${manyKeys(100_100, line)}`,
      ),
    ).toMatch(new RegExp(`^${name}:\\d{5,} has more than 100000 values`));
  },
);

test('a Bicep file is rejected with the command that compiles it to JSON', async () => {
  const text = "param name string\nresource q 'Microsoft.ServiceBus/namespaces/queues@2022-10-01-preview' = {\n}\n";
  const folder = folderWith({ 'main.bicep': text });
  const { code, stderr } = await runInMemory(['plan', '--from', 'main.bicep', '--throughput', '5/s'], { cwd: folder });
  expect(code).toBe(2);
  expect(stderr).toContain('main.bicep:2');
  expect(stderr).toContain('bicep build main.bicep');
});

test.each([
  ['service.json', '{"shapes": {"ApplicationId": {"type": "string"}, "MaxPollRecords": {"type": "integer"}}}'],
  ['cluster.yml', 'node.id: 3\npath.data: /var/lib/search\n'],
  ['settings.json', '{"applicationId": "shop", "theme": "dark"}'],
  ['service.yaml', 'name: shop\nconsumer:\n  fetch: 5 msg\npractices:\n  transactionalId: random-per-start\n'],
])('%s of an unrelated program gives no settings', async (name, text) => {
  const { files, variants } = await read(name, text);
  expect(files.flatMap(({ kinds }) => kinds)).toEqual([]);
  expect(variants.flatMap(({ layer }) => [...layer.keys()])).toEqual(['practices.settingsFound']);
});

test('100,000 keys are read', async () => {
  const { faults, values } = await read(
    'a.properties',
    `auto.offset.reset=none\n${manyKeys(99_000, (i) => `k.${i}=1`)}`,
  );
  expect(faults).toEqual([]);
  expect(values.map(({ input }) => input)).toEqual(['consumer.offsetReset']);
});

test('a file of 50 MB is rejected before it is read', async () => {
  const folder = folderWith({});
  writeFileSync(join(folder, 'big.yaml'), Buffer.alloc(50 * 1024 * 1024, 'max.poll.records: 5\n'));
  const { code, stderr } = await runInMemory(['settings', 'big.yaml'], { cwd: folder });
  expect(code).toBe(2);
  expect(stderr).toContain('big.yaml:1');
  expect(stderr).toContain('4 MiB');
});

test('YAML aliases that expand exponentially are rejected at the value limit', async () => {
  const levels = Array.from({ length: 12 }, (_, index) => {
    const items = Array.from({ length: 10 }, () => `*a${index}`).join(', ');
    return `a${index + 1}: &a${index + 1} [${items}]`;
  });
  const bomb = `max.poll.records: 5\na0: &a0 [1, 1]\n${levels.join('\n')}\n`;
  expect(await faultOf('bomb.yaml', bomb)).toMatch(/^bomb\.yaml:\d+ has more than/);
});

test.each([
  ['deep.json', `{"max.poll.records": ${'['.repeat(50_000)}${']'.repeat(50_000)}}`],
  ['deep.yaml', `max.poll.records: ${'['.repeat(50_000)}`],
  ['deep.tf', `resource "aws_sqs_queue" "a" {\n  x = ${'['.repeat(20_000)}${']'.repeat(20_000)}\n}`],
  ['deep.tf', `resource "aws_sqs_queue" "a" {\n  x = ${'('.repeat(20_000)}1${')'.repeat(20_000)}\n}`],
])('%s with extreme nesting is rejected with a line number', async (name, text) => {
  expect(await faultOf(name, text)).toMatch(new RegExp(`^${name}:\\d+ `));
});

test.each([
  ['a.tf', 'variable "a" { default = var.b }\nvariable "b" { default = var.a }\n'.concat(queueOf('var.a'))],
  ['b.tf', `locals {\n  a = local.b\n  b = local.a\n}\n${queueOf('local.a')}`],
])('%s with circular variables gives an open question', async (name, text) => {
  const { questions, values } = await read(name, text);
  expect(questions.map(({ setting }) => setting)).toEqual(['visibility_timeout_seconds']);
  expect(values.map(({ input }) => input)).not.toContain('source.lease');
});

function queueOf(value: string): string {
  return `resource "aws_sqs_queue" "a" {\n  visibility_timeout_seconds = ${value}\n}\n`;
}

test('circular Spring placeholders give an open question', async () => {
  const text = 'spring.kafka.consumer.max-poll-records=${a}\na=${b}\nb=${a}\n';
  const { questions } = await read('application.properties', text);
  expect(questions.map(({ place }) => place.line)).toEqual([1]);
});

test('UTF-16 and Latin-1 properties files are read', async () => {
  const utf16 = new Uint8Array(Buffer.from('\uFEFFlinger.ms=7000\n', 'utf16le'));
  expect((await read('a.properties', utf16)).values[0]?.value).toBe(7);
  const latin = new Uint8Array(Buffer.from('# größe\nlinger.ms=8000\n', 'latin1'));
  expect((await read('a.properties', latin)).values[0]?.value).toBe(8);
});

test('symbolic links and includes that lead outside the directory are not followed', async () => {
  const outside = folderWith({ 'secret.properties': 'max.poll.records=66\n', 'x.yml': 'timeout: 99\n' });
  const folder = folderWith({
    'inside.properties': 'group.id=a\nmax.poll.records=5\n',
    'serverless.yml': `service: a\nprovider: {name: aws}\nfunctions:\n  f:\n    timeout: \${file(${outside}/x.yml):timeout}\n    events:\n      - sqs: arn:aws:sqs:eu-west-1:1:jobs\n`,
  });
  symlinkSync(join(outside, 'secret.properties'), join(folder, 'link.properties'));
  mkdirSync(join(folder, 'sub'));
  symlinkSync(outside, join(folder, 'sub/linked'));
  const { stdout } = await runInMemory(['settings', '.', '--format', 'json'], { cwd: folder });
  expect(stdout).not.toContain('66');
  expect(stdout).not.toContain('99');
  expect(JSON.parse(stdout)).toMatchObject({ values: expect.arrayContaining([expect.objectContaining({ value: 5 })]) });
});

const secret = 'Tr0ub4dor-and-3';

test.each([
  ['a.properties', `max.poll.records=${secret}\nsasl.jaas.config=x password="${secret}";\n`],
  ['a.properties', `group.id=${secret}@host\nauto.offset.reset=${secret}\nisolation.level=${secret}\n`],
  ['a.properties', `acks=${secret}\nenable.idempotence=${secret}\ntransactional.id=${secret}\n`],
  [
    'a.yaml',
    `spring:\n  kafka:\n    consumer:\n      max-poll-records: ${secret}\n      group-id: https://u:${secret}@h/x\n`,
  ],
  ['a.yaml', `spring.kafka.consumer.max-poll-records: \${X:${secret}}\n`],
  ['a.yaml', `max.poll.records: 5\n"${secret}: [\n`],
  ['a.json', `{"max.poll.records": 5, "x": "${secret}`],
  ['a.tf', `variable "p" { default = "${secret}" }\n${queueOf('var.p')}`],
  ['a.tf', queueOf(`"\${var.${secret.replaceAll('-', '_')}"`)],
  ['.env', `CELERY_BROKER_URL=redis://:${secret}@h\nCELERY_WORKER_CONCURRENCY=${secret}\n`],
  ['client.ini', `[consumer]\nsasl.password=${secret}\nauto.offset.reset=${secret}\nmax.poll.interval.ms=${secret}\n`],
  [
    'each.tf',
    `resource "aws_sqs_queue" "a" {\n  for_each = { x = { v = "${secret}" } }\n  visibility_timeout_seconds = each.value.v\n  name = each.value["${secret}"]\n}\n`,
  ],
  [
    'azuredeploy.json',
    `{"resources": [{"type": "Microsoft.ServiceBus/namespaces/queues", "name": "q", "properties": {"lockDuration": "[concat('${secret}')]", "maxDeliveryCount": "${secret}"}}]}`,
  ],
  ['redis.conf', `requirepass ${secret}\nmaxmemory ${secret}\nmaxmemory-policy ${secret}\n`],
  ['appsettings.json', `{"Kafka": {"EnableAutoCommit": "${secret}", "GroupId": "Password=${secret};Host=x"}}`],
  ['c.json', `{"name": "x", "config": {"connector.class": "io.debezium.X", "snapshot.mode": "${secret}"}}`],
])('a secret in %s is never printed, whichever key holds it', async (name, text) => {
  const folder = folderWith({ [name]: text });
  const runs = [
    ['settings', name],
    ['settings', '.', '--format', 'json'],
    ['settings', '.', '--format', 'markdown'],
    ['settings', name, '--write', 'out.yml', '--force'],
    ['plan', '--from', name, '--throughput', '5/s'],
    ['check', '--from', '.', '--format', 'sarif'],
  ];
  for (const argv of runs) {
    const { stdout, stderr } = await runInMemory(argv, { cwd: folder });
    expect(`${stdout}${stderr}`).not.toContain(secret);
    expect(`${stdout}${stderr}`).not.toContain(secret.replaceAll('-', '_'));
  }
  expect(printable(await read(name, text))).not.toContain(secret);
});

test('a file in an unsupported syntax is reported if it mentions settings', async () => {
  const text = '# Akka\nakka.kafka.consumer {\n  kafka-clients {\n    max.poll.records = 5\n  }\n}\n';
  expect(await faultOf('reference.conf', text)).toBe('reference.conf:4 has an unsupported syntax');
  expect(await faultOf('notes.conf', 'shopping {\n  milk\n}\n')).toBe('');
});

test.each([
  ['worker.env', '# café\nCELERY_WORKER_CONCURRENCY=3\nCELERY_TASK_ACKS_LATE=1\n', 'consumer.concurrency'],
  ['a.yaml', 'group.id: a # café\nmax.poll.records: 3\n', 'consumer.fetch'],
  ['a.json', '// café\n{"group.id": "a", "max.poll.records": 3}\n', 'consumer.fetch'],
  ['a.tf', `# café\n${queueOf('3')}`, 'source.lease'],
])('a Latin-1 character in a comment does not stop %s', async (name, text, input) => {
  const { faults, layer } = await read(name, Buffer.from(text, 'latin1'));
  expect(faults).toEqual([]);
  expect(layer.get(input)?.value).toBe(3);
});

test('an export of 5,000 queues takes seconds and not minutes', async () => {
  const queues = Array.from({ length: 5000 }, (_, index) => ({
    name: `orders-${index}`,
    arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': 5 },
  }));
  const start = readCpuTime();
  const { names } = await read('definitions.json', JSON.stringify({ rabbit_version: '4.0.0', queues, policies: [] }));
  expect(names).toHaveLength(5000);
  expect((readCpuTime() - start) / 1000).toBeLessThan(mostSeconds);
});
