// A source of settings is either read, or reported as not read.
import { describe, expect, test } from 'vitest';
import { below, edit, type Files, review, type Review } from '../../gate/laws/pull-request.ts';

const service = (from: string, rest = ''): Files => ({
  'services/billing.yaml': `database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 7 d\nfrom: ${from}\n${rest}`,
});

const listWarnings = ({ json }: Review): readonly string[] =>
  json.profiles.flatMap(({ findings }) =>
    findings.flatMap(({ rule, level, message }) => (level === 'info' ? [] : `${rule} ${message}`)),
  );

const warn = async (files: Files): Promise<readonly string[]> => listWarnings(await review(files, files));

const infra: Files = {
  'infra/main.tf': `resource "aws_sqs_queue" "billing" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.billing_dlq.arn, maxReceiveCount = 3 })
}
resource "aws_sqs_queue" "billing_dlq" { message_retention_seconds = 432000 }
`,
};

const cdkJson =
  '{\n"app": "node bin/shop.js",\n"context": {\n"@aws-cdk/aws-sns-subscriptions:restrictSqsDescryption": true\n}}';

const app = below('stack', {
  'cdk.json': cdkJson,
  'README.md': 'Deploys the queue.',
  'bin/shop.ts': "import { Jobs } from '../lib/jobs';\nnew Jobs(app, { attempts: 3 });\n",
  'lib/jobs.ts': `import { keep } from './limits';
new sqs.Queue(this, 'Billing', { // one
  retentionPeriod: keep,
});
new sqs.Queue(this, 'Shipping', {
  retentionPeriod: days(1),
});
`,
  'lib/limits.ts': 'export const keep = days(5);\n',
  'lib/site.ts': "new s3.Bucket(this, 'Site');\n",
  'lib/jobs.test.ts': "expect(queue).toBe('a');\n",
  'test/jobs.ts': "expect(queue).toBe('a');\n",
});

const template = JSON.stringify({
  Resources: {
    DlqAFD212A6: { Type: 'AWS::SQS::Queue', Properties: { MessageRetentionPeriod: 432_000 } },
    Billing49E1530E: {
      Type: 'AWS::SQS::Queue',
      Properties: {
        RedrivePolicy: { deadLetterTargetArn: { 'Fn::GetAtt': ['DlqAFD212A6', 'Arn'] }, maxReceiveCount: 3 },
      },
    },
  },
  Parameters: { BootstrapVersion: { Type: 'String', Default: '/cdk-bootstrap/hnb659fds/version' } },
});

const assembly: Files = {
  'cdk.out': '{"version":"48.0.0"}',
  'manifest.json': '{}',
  'tree.json': '{ "aws:cdk:cloudformation:type": "AWS::SQS::Queue", "cut off',
  'asset.da7a2c08/consumer.properties': 'group.id=a\nenable.auto.commit=true\n',
  'Shop.template.json': template,
};

describe('infrastructure in code', () => {
  const both = { ...service('[../infra, ../stack]'), ...infra };
  const base = { ...both, ...app };

  test.each<[string, Files]>([
    ['cdk synth', { 'cdk.json': cdkJson, 'app.py': 'sqs.Queue(self, "a")' }],
    ['cdk synth', { 'cdk.json': '{ "app": "node ../src/app.js" }', 'jest.config.js': '' }],
    ['cdk synth', { 'cdk.json': cdkJson, 'bin/a.ts': "import { Worker } from '../../shared/worker';" }],
    ['cdktf synth', { 'cdktf.json': '{}', 'main.ts': 'new SqsQueue(this)' }],
    ['cdk8s synth', { 'cdk8s.yaml': 'app: node main.js', 'main.js': 'new KafkaTopic(this)' }],
    ['Pulumi resources', { 'Pulumi.yaml': 'name: a', 'main.go': 'pubsub.NewSubscription(ctx)' }],
    ['Pulumi resources', { 'Pulumi.yaml': 'resources:\n  a:\n    type: aws:sqs:Queue\n' }],
    ['SST resources', { 'sst.config.ts': 'new sst.aws.Queue("a")' }],
    ['serverless print', { 'serverless.ts': 'events: [{ sqs: arn }]' }],
  ])('is not read, and the finding mentions %s', async (text, files) => {
    const expected = [expect.stringMatching(new RegExp(`^settings.not-read .*${text}`))];
    expect(await warn({ ...both, ...below('stack', files) })).toEqual(expected);
    expect(await warn({ ...service('../stack', 'source: sqs'), ...below('stack', files) })).toEqual(expected);
  });

  test('an app without messaging resources keeps the tick', async () => {
    const site = "// import * as sqs from 'aws-cdk-lib/aws-sqs';\nnew s3.Bucket(this, 'Site');\n";
    const files = { 'cdk.json': cdkJson, 'lib/site.ts': site, 'node_modules/a/sqs.js': 'sqs', 'test/a.ts': 'sqs' };
    expect(await warn({ ...both, ...below('stack', files) })).toEqual([]);
  });

  test.each([
    ['lib/jobs.ts:6', 'days(1)', 'days(14)'],
    ['lib/limits.ts:1', 'days(5)', 'days(14)'],
    ['bin/shop.ts:2', '3', '1'],
  ])('the comment names an edit to %s', async (place, from, to) => {
    const { code, comment } = await review(base, edit(base, `stack/${place.replace(/:.*/, '')}`, from, to));
    expect(comment).toContain(`Not judged: An edit to stack/${place} affects infrastructure code`);
    expect(code).toBe(0);
  });

  test('the comment names an edit to a large app', async () => {
    const large = edit(base, 'stack/lib/jobs.ts', 'new', `${'step();\n'.repeat(70_000)}new`);
    const { comment } = await review(large, edit(large, 'stack/lib/limits.ts', '5', '14'));
    expect(comment).toContain('Not judged: An edit to stack/lib/limits.ts');
  });

  test.each([
    ['README.md', 'queue', 'queues'],
    ['lib/jobs.test.ts', "'a'", "'b'"],
    ['test/jobs.ts', "'a'", "'b'"],
    ['lib/site.ts', 'Site', 'Pages'],
    ['lib/jobs.ts', '// one', '// two\n'],
  ])('an unrelated edit to %s gets no comment', async (file, from, to) => {
    expect(await review(base, edit(base, `stack/${file}`, from, to))).toMatchObject({ code: 0, comment: '' });
  });

  test.each<[from: string, output: Files, file: string]>([
    ['../stack', below('stack/cdk.out', assembly), 'stack/cdk.out/Shop.template.json'],
    ['../stack/cdk.out#Billing49E1530E', below('stack/cdk.out', assembly), 'stack/cdk.out/Shop.template.json'],
    ['[../stack, ../synth/shop.json]', { 'synth/shop.json': template }, 'synth/shop.json'],
  ])('synthesized templates are gated without a warning, from %s', async (from, output, file) => {
    const files = { ...service(from), ...app, ...output };
    expect(await warn(files)).toEqual([]);
    expect((await review(files, edit(files, file, '432000', '1209600'))).code).toBe(1);
  });

  test('the templates of one app do not clear the warning about another', async () => {
    const other = below('other', { 'cdk.json': cdkJson, 'app.ts': 'new sqs.Queue(this)' });
    const files = { ...service('[../stack, ../other]'), ...app, ...below('stack/cdk.out', assembly), ...other };
    expect(await warn(files)).toEqual([expect.stringContaining('(other/cdk.json:1)')]);
  });
});

describe('a variable that overrides a Spring property', () => {
  const key = 'spring.kafka.consumer.auto-offset-reset';
  const pair = `{ "name": "${key}", "value": "none" }`;

  test.each([
    ['deployment.yaml', `apiVersion: apps/v1\nkind: Deployment\nspec:\n  containers:\n    - env: [${pair}]\n`],
    ['prod.json', '{ "env": { "SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET": "none" } }'],
    ['values.yaml', `env: [${pair}]\n`],
    ['values.yaml', `env:\n  ${key}: none\n`],
    ['task.json', `{ "containerDefinitions": [{ "environment": [${pair}] }] }`],
    [
      'main.tf',
      `resource "aws_ecs_task_definition" "a" {\n container_definitions = jsonencode([{ environment = [${pair}] }])\n}\n`,
    ],
  ])('a harmful edit fails in %s', async (name, text) => {
    const base = {
      ...service('[../app, ../deploy]'),
      'app/application.yml': `${key}: none\n`,
      [`deploy/${name}`]: text,
    };
    expect((await review(base, edit(base, `deploy/${name}`, 'none', 'latest'))).code).toBe(1);
  });

  test('a name with dots counts beside a queue, without the files of the application', async () => {
    const base = {
      ...service('../infra#billing'),
      'infra/billing.yaml':
        'apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: { name: billing }\nspec: { name: billing, type: quorum, durable: true }\n',
      'infra/worker.yaml':
        'apiVersion: apps/v1\nkind: Deployment\nspec:\n  containers:\n    - env: [{ name: spring.rabbitmq.listener.simple.acknowledge-mode, value: auto }]\n',
    };
    expect((await review(base, edit(base, 'infra/worker.yaml', 'auto', 'none'))).code).toBe(1);
  });
});
