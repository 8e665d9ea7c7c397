import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { type Files, planFrom, readFolder, runWith, writeResource, writeTopic } from './write-files.ts';

const listUnread = async (files: Files, path?: string): Promise<readonly string[]> =>
  (await readFolder(files, path)).findings.flatMap(({ rule, file, line }) =>
    rule === 'settings.not-read' ? `${file}:${line}` : [],
  );

const writeModule = (value = 'var.keep', usual = '432000', key = 'message_retention_seconds'): Files => ({
  'src/q.tf': [
    writeResource(
      'aws_sqs_queue',
      'orders',
      'visibility_timeout_seconds = 600',
      'redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 5 })',
    ),
    writeResource('aws_sqs_queue', 'dlq', `${key} = ${value}`),
    `variable "keep" { default = ${usual} }\nlocals { days = var.keep }`,
  ].join(''),
});
const listener = 'spring.rabbitmq.listener.simple';
const writeSpring = (line = 'acknowledge-mode=${ACK_MODE:auto}'): Files => ({
  'a/src/main/resources/application.properties': `${listener}.prefetch=10\n${listener}.${line}`,
});
const writePod = (variable: string): string =>
  `{ "apiVersion": "v1", "kind": "Pod", "spec": { "containers": [{ "env": [${variable}] }] } }`;
const writeStack = (value = '!Ref Keep'): Files => ({
  'stack/t.yaml': `Parameters: { Keep: { Type: Number, Default: 600 } }
Conditions: { Short: !Equals [!Ref Keep, 600] }
Resources: { Q: { Type: "AWS::SQS::Queue", Properties: { MessageRetentionPeriod: ${value} } } }`,
});
const [terraform, spring, stack] = [writeModule(), writeSpring(), writeStack()];
const map = writeModule('var.keep.dlq', '{ dlq = 600, logs = 1 }');
const chart = {
  'chart/values.yaml': 'topic: { keep: 60000 }',
  'chart/templates/t.yaml': writeTopic('a', 'config:', '  retention.ms: {{ .Values.topic.keep }}'),
};
const serverless = {
  'serverless.yml': `service: a
provider: { name: aws }
custom: { keep: "\${env:KEEP, 600}" }
resources: { Resources: { Q: { Type: "AWS::SQS::Queue", Properties: { MessageRetentionPeriod: "\${self:custom.keep}" } } } }`,
};
const azure = {
  'arm/t.json': JSON.stringify({
    parameters: { lock: { type: 'string', defaultValue: 'PT1M' } },
    resources: [
      {
        type: 'Microsoft.ServiceBus/namespaces/queues',
        name: 'a',
        properties: { lockDuration: "[parameters('lock')]" },
      },
    ],
  }),
};
const openshift = {
  't.yaml': `kind: Template
parameters: [{ name: RECORDS, value: "5" }]
objects: [${writePod('{ name: SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS, value: "${RECORDS}" }')}]`,
};

test.each<[string, string, Files]>([
  ['env/prod.tfvars', 'keep = 1209600', terraform],
  ['env/prod-eu.tfvars.json', '{"keep": 1209600}', terraform],
  ['live/terragrunt.hcl', 'inputs = { keep = 1209600 }', terraform],
  ['src/terragrunt.hcl', 'inputs = merge(local.all, { keep = local.long })', terraform],
  ['.env', 'TF_VAR_keep=9', terraform],
  ['Makefile', 'apply: ; terraform apply -var="keep=9"', terraform],
  ['env/prod.tfvars', 'keep = 14', writeModule('local.days * 86400', '5')],
  ['env/prod.tfvars', 'keep = true', writeModule('var.keep ? 1209600 : 600', 'false')],
  ['env/prod.tfvars', 'keep = { dlq = 900, logs = 1 }', map],
  ['pod.json', writePod('{"name": "ACK_MODE", "value": "none"}'), spring],
  ['pod.json', writePod('{"name": "ACK_MODE", "valueFrom": {"secretKeyRef": {}}}'), spring],
  ['invalid.yaml', 'env: [{ name: ACK_MODE', spring],
  ['Dockerfile', 'ENV ACK_MODE=none', spring],
  ['.env', 'APP_ACK=none', writeSpring('acknowledge-mode=${app.ack}\napp.ack=auto')],
  ['.env', 'RETRY=true', writeSpring('retry.enabled=${RETRY:false}')],
  ['k8s/map.yaml', 'data: { N: "900" }', { 'c.properties': 'max.poll.records=${N:5}' }],
  ['params/prod.json', '[{"ParameterKey": "Keep", "ParameterValue": "9"}]', stack],
  ['samconfig.toml', String.raw`parameter_overrides = "A=1 Keep=\"9\""`, stack],
  ['params/prod.json', '{"Parameters": {"Keep": 9}}', writeStack('!If [Short, 60, 900]')],
  ['.env', 'KEEP=9', serverless],
  ['params/prod.json', '{"parameters": {"lock": {"value": "PT5M"}}}', azure],
  ['deploy/prod.env', 'RECORDS=9', openshift],
  ['deploy/prod.yaml', 'topic: { keep: 9 }', chart],
  ['release.yaml', 'spec: { values: { topic: { keep: 9 } } }', chart],
])('%s with %s is reported', async (file, text, files) => {
  expect(await listUnread(files)).toEqual([]);
  expect(await listUnread({ ...files, [file]: text })).toEqual([`${file}:1`]);
});

test.each<[string, string, Files]>([
  ['env/prod.tfvars', 'keep = "432000"', terraform],
  ['env/prod.tfvars', '# keep = 9\n/*\nkeep=9\n*/\ntags = { keep = 9 }', terraform],
  ['env/dev.tfvars', 'keep = 9', terraform],
  ['env/staging.tfvars', 'keep = 9', { ...terraform, 'env/prod.tfvars': 'a = 1' }],
  ['src/env/prod.tfvars', 'keep = 900', terraform],
  ['logs.yaml', 'keep: 9', terraform],
  ['logs/terraform.tfvars', 'keep = 9', { ...terraform, 'logs/a.tf': 'variable "keep" {}' }],
  [
    'live/terragrunt.hcl',
    'terraform {\nsource = "../logs"\n}\ninputs = { keep = 9 }',
    { ...terraform, 'logs/a.tf': 'variable "keep" {}' },
  ],
  ['env/prod.tfvars', 'keep = 9', writeModule('var.keep', '1024', 'max_message_size')],
  ['env/prod.tfvars', 'keep = { dlq = 600, logs = 9 }', map],
  ['.env', '# ACK_MODE=none\nACK_MODE=AUTO\nOTHER_ACK_MODE=none', spring],
  ['.env', 'ACK_MODE=${ACK_MODE:-auto}', spring],
  ['.env.example', 'ACK_MODE=none', spring],
  ['.env', 'ACK_MODE=none\nSPRING_RABBITMQ_LISTENER_SIMPLE_ACKNOWLEDGE_MODE=auto', spring],
  ['.env', 'N=9', writeSpring('concurrency=${N:1}')],
  ['.env', 'GROUP=b', { 'application.properties': 'spring.kafka.consumer.group-id=${GROUP:a}' }],
  ['b/.env', 'ACK_MODE=none', { ...spring, 'b/src/main/resources/application.yml': 'a: ${ACK_MODE:x}' }],
  ['other.yaml', 'Parameters: { Keep: { Type: Number, Default: 9 } }\nTags: { Keep: 9 }', stack],
  ['params/prod.json', '{"parameters": {"lock": {"value": "PT1M"}}}', azure],
  ['chart/values-prod.yaml', 'topic: { keep: 90000 }', chart],
])('%s with %j is not reported', async (file, text, files) => {
  expect(await listUnread({ ...files, [file]: text })).toEqual([]);
});

test('the default of a Compose file is compared too', async () => {
  const files = {
    'compose.yml': 'services: { a: { environment: ["SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS=${N:-5}"] } }',
    'deploy/prod.env': 'N=9',
  };
  expect(await listUnread(files, '**/*')).toEqual(['deploy/prod.env:1']);
});

test('the assigned value is not printed', async () => {
  const { text } = await runWith({ ...spring, '.env': 'ACK_MODE=hunter2' }, `${planFrom} --format json`);
  expect(text).toContain('ACK_MODE (.env:1)');
  expect(text).not.toContain('hunter2');
});

const overridden = { ...terraform, 'env/prod.tfvars': 'keep = 1209600' };

test('the plan has no ✓ until the advised input is set', async () => {
  const plan = `${planFrom} --window 7d`;
  const { text } = await runWith(overridden, plan);
  expect(text).not.toContain('✓');
  const input = /Set (\S+) to what is deployed/.exec(text)?.[1];
  expect((await runWith(overridden, `${plan} --set ${input}=14d`)).text).toContain('✗ The window of 7 d is too short');
  expect((await runWith(overridden, `${plan} --set ${input}=5d`)).text).toContain('✓');
});

test.each(['settings . --write p.yaml', `${planFrom} -o p.yaml`])('the warning survives %s', async (command) => {
  const cwd = folderWith(overridden);
  await runInMemory(command.split(' '), { cwd });
  const { stdout } = await runInMemory(['plan', 'p.yaml', '--throughput', '5/s'], { cwd });
  expect(stdout).toContain('env/prod.tfvars:1');
  expect(stdout).not.toContain('✓');
});

test.each(['5 d', '6 d', '4 d 12 h'])('a deployed retention of %s replaces the default entirely', async (retention) => {
  const flags = `--window 7d --set source.deadLetterRetention=${retention.replaceAll(' ', '')} --fail-on warning`;
  expect(await runWith(overridden, `${planFrom} ${flags}`)).toMatchObject({
    code: 0,
    text: expect.stringContaining(`the least window is ${retention}, for a dead-letter redrive`),
  });
});
