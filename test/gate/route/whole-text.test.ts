import { describe, expect, it } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { createRepository } from '../../cli/git-repository.ts';
import { runInMemory } from '../../cli/program.ts';
import { below, edit, type Files, review } from '../laws/pull-request.ts';
import { repositories } from './repositories.ts';

const { sqs, remoteModule, serviceBus } = repositories;

type Edit = readonly [repository: keyof typeof repositories, from: string, to: string];

/** Replaces a text in the first configuration file that has it. */
function change(files: Files, from: string, to: string): Files {
  const name = Object.keys(files).find((each) => !each.startsWith('services/') && files[each]?.includes(from));
  return edit(files, name ?? 'a file', from, to);
}

const reviewEdit = ([name, from, to]: Edit) => review(repositories[name], change(repositories[name], from, to));

const denyAll = `resource "aws_sqs_queue_redrive_allow_policy" "dead" {
  queue_url            = aws_sqs_queue.dead.id
  redrive_allow_policy = jsonencode({ redrivePermission = "denyAll" })
}
variable "delay"`;

describe('an edit that is not judged', () => {
  it.each<readonly [...Edit, named: string]>([
    ['sqs', 'executions = 10', 'executions = 0', 'reserved_concurrent_executions (infra/main.tf:43) was edited'],
    ['sqs', 'delay = 0', 'delay = 900', 'infra/terraform.tfvars:1'],
    ['sqs', 'variable "delay"', denyAll, 'aws_sqs_queue_redrive_allow_policy dead (infra/main.tf:'],
    ['sqs', 'is_enabled = true', 'is_enabled = false', 'is_enabled (infra/main.tf:18)'],
    [
      'sqs',
      '  raw_message_delivery = true\n',
      '',
      'raw_message_delivery (infra/main.tf:24 in the baseline) was removed',
    ],
    ['sqs', ', "sqs:DeleteMessage"', '', 'statement.actions'],
    ['sqs', 'AWSLambdaSQSQueueExecutionRole', 'AWSLambdaBasicExecutionRole', 'policy_arn'],
    ['sqs', 'kms:Decrypt', 'kms:Encrypt', 'policy (infra/policy.json:1)'],
    ['sqs', 'hunter2', 'hunter3', 'environment.variables.TOKEN'],
    ['sqs', '${terraform.workspace}', '${var.stage}', 'the queue (infra/main.tf:3)'],
    ['registry', 'timeout       = 30', 'timeout = 30\nreserved_concurrent_executions = 0', 'reserved_concurrent'],
    [
      'registry',
      'create_dlq ',
      'dlq_redrive_allow_policy = { redrivePermission = "denyAll" }\ncreate_dlq ',
      'redrivePermission',
    ],
    ['remoteModule', '345600', '60', 'queues.billing.message_retention_seconds (infra/main.tf:4)'],
    ['remoteModule', '8080', '8081', 'port (infra/main.tf:3)'],
    ['remoteModule', 'ref=v1', 'ref=v2', 'source (infra/main.tf:2)'],
    ['serviceBus', '"Active"', '"Disabled"', 'status (infra/main.tf:8)'],
    ['serviceBus', "'paid'", "'sent'", 'sql_filter (infra/main.tf:12)'],
    ['serviceBus', '00:45:00', '00:01:00', 'maxAutoLockRenewalDuration (infra/main.tf:25)'],
    [
      'serviceBus',
      '"maxAutoLock',
      '"autoCompleteMessages": false, "maxAutoLock',
      'autoCompleteMessages (app/host.json:6)',
    ],
    ['serviceBus', 'status ', 'auto_delete_on_idle = "PT10M"\nstatus ', 'auto_delete_on_idle'],
    ['pubsub', 'resource "google_pubsub_topic_iam_member"', '#', 'in the baseline) was removed'],
    ['spring', 'enabled: true', 'enabled: false', 'retry.enabled (line 13 in the baseline)'],
    ['spring', 'virtual-host: shop', 'virtual-host: other', 'virtual-host (app/application.yml:8)'],
    ['spring', 'keep: 7d', 'keep: 1h', 'app.dedup.keep (app/application.yml:5)'],
    ['spring', 'replicas: 3', 'replicas: 0', 'replicas (deploy/app.yaml:5)'],
    ['spring', 'value: rabbit', 'value: other', 'deploy/app.yaml:13'],
    ['strimzi', 'group.id=billing', 'group.id=billing-2', 'group.id (app/consumer.properties:2)'],
    ['strimzi', 'cluster: main', 'cluster: other', 'strimzi.io/cluster (deploy/topics.yaml:5)'],
    ['strimzi', '1048576', '1024', 'max.message.bytes (deploy/topics.yaml:9)'],
    ['strimzi', '[Read, Describe]', '[Describe]', 'operations'],
    ['sam', 'State: ENABLED', 'State: DISABLED', 'State (infra/template.yaml:18)'],
    ['sam', 'Retain', 'Delete', 'DeletionPolicy (infra/template.yaml:7)'],
    ['serverless', 'concurrency: 10', 'concurrency: 0', 'reservedConcurrency (infra/serverless.yml:2)'],
    ['serverless', 'Effect: Allow', 'Effect: Deny', 'Effect (infra/serverless.yml:8)'],
    ['arm', '"Active"', '"Disabled"', 'status (infra/main.json:7)'],
    ['arm', 'paid = 1', 'paid = 2', 'sqlExpression (infra/main.json:12)'],
    ['rabbitmq', '"x-max-priority":5', '"x-max-priority":1', 'x-max-priority'],
    ['rabbitmq', '"internal":false', '"internal":true', 'internal'],
    ['rabbitmq', '"read":".*"', '"read":""', 'read'],
    ['compose', '60s', '1s', 'stop_grace_period (deploy/compose.yaml:4)'],
    ['compose', 'GROUP_ID=billing', 'GROUP_ID=other', 'KAFKA_GROUP_ID (deploy/compose.yaml:7)'],
  ])('is named, and passes for review: %s, %s to %s', async (name, from, to, named) => {
    const { code, comment, json } = await reviewEdit([name, from, to]);
    expect(comment).toContain(named);
    expect(comment).toContain('? services/billing.yaml');
    expect(comment).toContain('(1 to review');
    expect(json.changes?.flatMap(({ unseen }) => unseen)).toHaveLength(1);
    expect([code, json.profiles[0]?.needsReview]).toEqual([0, true]);
  });

  it('is named without its value in every format, and changes no exit code', async () => {
    const cwd = folderWith({ ...below('.base', sqs), ...change(sqs, 'hunter2', 'hunter3') });
    const check = (...flags: string[]) => runInMemory(['check', 'services', '--baseline=.base', ...flags], { cwd });
    for (const format of ['text', 'markdown', 'json', 'github']) {
      const { stdout } = await check(`--format=${format}`);
      expect(stdout).toContain('TOKEN');
      expect(stdout).not.toContain('hunter');
    }
    const unedited = await runInMemory(['check', 'services', '--fail-on=warning'], { cwd });
    expect((await check('--fail-on=warning')).code).toBe(unedited.code);
  });

  it('is named next to an edit that is judged on the same line', async () => {
    const { comment } = await reviewEdit([
      'strimzi',
      '604800000, max.message.bytes: 1048576',
      '704800000, max.message.bytes: 1',
    ]);
    expect(comment.match(/Not judged.*/g)).toEqual([expect.stringContaining('max.message.bytes')]);
  });

  it('is another topic behind a subscription', async () => {
    const { code, comment } = await reviewEdit(['sqs', 'name = "orders"', 'name = "returns"']);
    expect({ code, comment }).toEqual({
      code: 0,
      comment: expect.stringContaining('name (infra/main.tf:19) was edited'),
    });
  });

  it('is found in a file that has none of the settings that the planner knows', async () => {
    const job =
      'apiVersion: batch/v1\nkind: CronJob\nmetadata: { name: reset }\nspec: { env: { KAFKA_RESET: "false" } }\n';
    const base = { ...repositories.strimzi, 'deploy/job.yaml': job };
    expect((await review(base, edit(base, 'deploy/job.yaml', 'false', 'true'))).comment).toContain('deploy/job.yaml:4');
  });

  it('is a network policy or an autoscaler of the consumer, but not its Service', async () => {
    const { spring } = repositories;
    const add = (kind: string, spec: string): Files => ({
      ...spring,
      'deploy/more.yaml': `apiVersion: v1\nkind: ${kind}\nmetadata: { name: more }\nspec: ${spec}\n`,
    });
    for (const head of [
      add('NetworkPolicy', '{ policyTypes: [Egress] }'),
      add('ScaledObject', '{ scaleTargetRef: { name: app } }'),
    ])
      expect((await review(spring, head)).comment).toContain('more (deploy/more.yaml:1) is new on the route');
    expect((await review(spring, add('Service', '{ selector: { app: app }, ports: [80] }'))).comment).toBe('');
  });

  it.each(['main.tf', 'topic/main.tf'])('is found in %s, although no Terraform resource is known', async (file) => {
    const topic = 'resource "pulsar_namespace" "shop" {\n  policy = "producer_request_hold"\n}\n';
    const base = {
      ...edit(remoteModule, 'services/billing.yaml', 'sqs', 'pulsar'),
      'infra/main.tf': 'module "shop" {\n  source = "./topic"\n}\n',
      [`infra/${file}`]: topic,
    };
    const { comment } = await review(base, change(base, 'producer_request_hold', 'consumer_backlog_eviction'));
    expect(comment).toContain(`shop.policy (infra/${file}:2) was edited`);
  });

  it('is found when two resources exchange their values', async () => {
    const base = change(sqs, 'name                      = "billing-dead"', 'name = "billing-dead"\ndelay_seconds = 5');
    const head = change(change(base, 'delay_seconds = 5', 'delay_seconds = 0'), 'delay = 0\n', 'delay = 5\n');
    expect((await review(base, head)).comment).toContain('delay_seconds');
  });

  it('is a new address of a Terraform queue, unless a moved block leads to it', async () => {
    const renamed = {
      ...sqs,
      'infra/main.tf': sqs['infra/main.tf']?.replaceAll(/(queue" "|queue\.)dead/g, '$1dlq') ?? '',
    };
    expect((await review(sqs, renamed)).comment).toContain('address (infra/main.tf:10)');
    const moved = {
      ...renamed,
      'infra/moved.tf': 'moved {\n  from = aws_sqs_queue.dead\n  to = aws_sqs_queue.dlq\n}\n',
    };
    expect(await review(sqs, moved)).toMatchObject({ code: 0, comment: '' });
  });
});

describe('an edit that cannot affect the service', () => {
  it.each<Edit>([
    ['sqs', 'team = "payments"', 'team = "billing"'],
    ['sqs', 'nodejs20.x', 'nodejs22.x'],
    ['sqs', '= 256', '= 512'],
    ['sqs', '"info"', '"debug"'],
    ['sqs', '2048', '4096'],
    ['sqs', 'raw_message_delivery = false', 'raw_message_delivery = true'],
    ['sqs', 'read_capacity = 5', 'read_capacity = 10'],
    ['sqs', 'threshold  = 1', 'threshold  = 5'],
    ['sqs', '"sqs:ReceiveMessage", "sqs:DeleteMessage"', '"sqs:DeleteMessage", "sqs:ReceiveMessage"'],
    ['sqs', 'var.delay', '0'],
    ['sqs', 'variable "delay"', 'resource "aws_s3_bucket" "billing" { bucket = "billing" }\nvariable "delay"'],
    ['sqs', 'variable "delay"', 'resource "aws_sqs_queue" "audit" { name = "audit" }\nvariable "delay"'],
    ['sqs', 'prefix = "order.created"', 'prefix = "order."'],
    ['sqs', '["a", "b"]', '["a"]'],
    ['sqs', '[">", 100]', '[">=", 50]'],
    ['sqs', '    total  = [{ numeric = [">", 100] }]\n', ''],
    ['remoteModule', 'payments', 'billing'],
    ['serviceBus', "'returned'", "'lost'"],
    ['serviceBus', 'Information', 'Debug'],
    ['serviceBus', 'Standard', 'Premium'],
    ['spring', '8080', '8081'],
    ['spring', 'hello', 'welcome'],
    ['spring', 'amqp: info', 'amqp: debug'],
    ['spring', 'virtual-host: local', 'virtual-host: dev'],
    ['spring', 'app:1.0', 'app:1.1'],
    ['spring', '1Gi', '2Gi'],
    ['spring', 'version: one', 'version: two'],
    ['spring', 'value: info', 'value: debug'],
    ['strimzi', 'team: payments', 'team: billing'],
    ['strimzi', 'lz4', 'zstd'],
    ['sam', 'Bills orders', 'Bills'],
    ['sam', 'Timeout: 12', 'Timeout: 20'],
    ['sam', 'reports', 'exports'],
    ['serverless', 'site: one', 'site: two'],
    ['serverless', 'timeout: 12', 'timeout: 20'],
    ['arm', 'StorageV2', 'BlobStorage'],
    ['rabbitmq', '"x-max-priority":7', '"x-max-priority":1'],
    ['rabbitmq', 'order.paid', 'order.*'],
    [
      'rabbitmq',
      '"bindings":[',
      '"bindings":[{"source":"orders","vhost":"/","destination":"billing","destination_type":"queue","routing_key":"a"},',
    ],
    ['compose', 'billing:1', 'billing:2'],
    ['compose', 'LEVEL=info', 'LEVEL=debug'],
    ['compose', '80:80', '81:80'],
  ])('gets no comment: %s, %s to %s', async (...args) => {
    expect(await reviewEdit(args)).toMatchObject({ code: 0, comment: '' });
  });

  it('gets no comment if it moves the prefix of a name into a local', async () => {
    const head = {
      ...change(sqs, '${terraform.workspace}-billing', '${local.prefix}billing'),
      'infra/locals.tf': 'locals { prefix = "${terraform.workspace}-" }\n',
    };
    expect(await review(sqs, head)).toMatchObject({ code: 0, comment: '' });
  });

  it.each<Edit>([
    ['sam', 'order.created', 'order.'],
    ['sam', ', "paid": [true]', ''],
  ])('passes if it widens the filter of a function: %s, %s to %s', async (...args) => {
    expect((await reviewEdit(args)).code).toBe(0);
  });
});

describe('a narrower filter', () => {
  it.each<Edit>([
    ['sqs', 'prefix = "order.created"', 'prefix = "order.created.eu"'],
    ['sqs', '["a", "b"]', '["a", "b", "c"]'],
    ['sqs', '[">", 100]', '[">", 100, "<", 500]'],
    ['sqs', '[">", 100]', '["<", 100]'],
    ['sam', 'order.created', 'order.created.eu'],
    ['sam', '"paid": [true]', '"paid": [true], "eu": [true]'],
  ])('fails: %s, %s to %s', async (...args) => {
    expect(await reviewEdit(args)).toMatchObject({ code: 1, regressions: ['baseline.messages-at-risk'] });
  });
});

describe('a replaced queue', () => {
  const replaced = /another name, so the old one is deleted/;

  it.each<Edit>([
    ['sqs', '}-billing', '}-invoices'],
    ['sqs', '}-billing', '}_billing'],
    ['sqs', '"${terraform.workspace}-billing"', '"billing"'],
    ['sqs', '"${terraform.workspace}-billing"', '"${var.stage}-invoices"'],
    ['sqs', 'name                      = "billing-dead"', 'name_prefix = "billing-dead"'],
    ['sqs', '  name                      = "billing-dead"\n', ''],
    ['registry', 'create_dlq ', 'use_name_prefix = true\ncreate_dlq '],
    ['serviceBus', 'topic.orders.id', 'topic.returns.id'],
    ['pubsub', 'topic                = google_pubsub_topic.orders.id', 'topic = google_pubsub_topic.dead.id'],
    ['sam', '-shop-', '-store-'],
    ['sam', 'Default: billing', 'Default: invoices'],
    ['serverless', '}-billing', '}-invoices'],
    ['arm', "'orders', 'billing'", "'returns', 'billing'"],
  ])('fails: %s, %s to %s', async (...args) => {
    const { code, comment } = await reviewEdit(args);
    expect(comment).toMatch(replaced);
    expect(code).toBe(1);
  });

  it.each([
    ['"${var.stage}-billing"', '"${var.stage}-invoices"'],
    ['format("%s-billing", var.stage)', 'format("%s-invoices", var.stage)'],
    ['lower(join("-", [var.stage, "billing"]))', 'lower(join("-", [var.stage, "invoices"]))'],
    ['"${var.stage}-billing.fifo"\nfifo_queue = true', '"${var.stage}-billing"'],
    ['var.name\nfifo_queue = true', 'var.name'],
  ])('fails if the name %s becomes %s', async (before, after) => {
    const [base = {}, head = {}] = [before, after].map((name) => change(sqs, '"${terraform.workspace}-billing"', name));
    expect((await review(base, head)).comment).toMatch(replaced);
  });

  it('passes if the same name is built in another way', async () => {
    const head = change(sqs, '"${terraform.workspace}-billing"', 'format("%s-billing", terraform.workspace)');
    expect((await review(sqs, head)).code).toBe(0);
  });

  it('fails although a subscription of another topic keeps the name', async () => {
    const text = serviceBus['infra/main.tf']
      ?.replace('"worker"', '"invoices"')
      .replaceAll(/(?<=[".])billing/g, 'invoices');
    const head = edit({ ...serviceBus, 'infra/main.tf': text ?? '' }, 'services/billing.yaml', '#billing', '#invoices');
    expect((await review(serviceBus, head)).comment).toMatch(replaced);
  });

  it.each([
    ['sqs', '#billing', /(?<=queue" "|queue\.|name +=\s")shipping/g],
    ['strimzi', '#orders', /clicks/g],
    ['sam', '', /Dead\b/g],
  ] as const)(
    'fails among all queues of the files, or under a new logical ID: %s',
    async (name, selection, pattern) => {
      const base = edit(repositories[name], 'services/billing.yaml', selection, '');
      const head = Object.fromEntries(
        Object.entries(base).map(([file, text]) => [file, text.replaceAll(pattern, 'Other')]),
      );
      expect((await review(base, head)).comment).toMatch(replaced);
    },
  );
});

describe('a Serverless service in several files', () => {
  const base: Files = {
    'services/billing.yaml':
      'database: postgres\ndesign: inbox-table\nthroughput: 5/s\nwindow: 15 d\nfrom: ../infra#Orders\n',
    'infra/serverless.yml': `service: billing
custom: { own: '\${file(./config/\${sls:stage}.yml)}' }
provider: { name: aws, vpc: { subnetIds: [a] } }
functions: ['\${file(./functions.yml)}']
resources: ['\${file(./resources.yml)}']
`,
    'infra/config/prod.yml': 'limit: 20\n',
    'infra/config/dev.yml': 'limit: 2\n',
    'infra/functions.yml': `worker:
  reservedConcurrency: \${self:custom.own.limit}
  events:
    - stream: { type: kinesis, arn: !GetAtt Orders.Arn, destinations: { onFailure: { arn: !GetAtt Failures.Arn } } }
other:
  events:
    - stream: { type: kinesis, arn: !GetAtt Clicks.Arn, maximumRetryAttempts: 7 }
`,
    'infra/resources.yml': `Resources:
  Orders: { Type: 'AWS::Kinesis::Stream' }
  Clicks: { Type: 'AWS::Kinesis::Stream' }
  Failures: { Type: 'AWS::SQS::Queue', Properties: { MessageRetentionPeriod: 604800 } }
`,
  };

  it.each([
    ['limit: 20', 'limit: 0', 'limit (infra/config/prod.yml:1)'],
    ['[a]', '[b]', 'vpc.subnetIds (infra/serverless.yml:3)'],
    ['604800', '3600', 'MessageRetentionPeriod (infra/resources.yml:4)'],
  ])('names the edit of %s to %s', async (from, to, named) => {
    expect((await review(base, change(base, from, to))).comment).toContain(named);
  });

  it.each([
    ['limit: 2\n', 'limit: 1\n'],
    ['Attempts: 7', 'Attempts: 8'],
    ['service: billing', '# sqs\nservice: billing'],
  ])('has no comment on the edit of %j to %j', async (from, to) => {
    expect(await review(base, change(base, from, to))).toMatchObject({ code: 0, comment: '' });
  });
});

describe('a listener that no longer requeues', () => {
  const listen = (broker: Files, requeues: boolean): Files => ({
    ...edit(broker, 'services/billing.yaml', '../broker#billing', '[../broker#billing, ../app]'),
    'app/application.properties': `spring.rabbitmq.listener.simple.default-requeue-rejected=${requeues}\n`,
  });

  it('fails unless its queue has dead letters', async () => {
    const { rabbitmq: bare } = repositories;
    const kept = change(
      bare,
      '"x-max-priority":5',
      '"x-dead-letter-exchange":"","x-dead-letter-routing-key":"shipping"',
    );
    expect(await review(listen(bare, true), listen(bare, false))).toMatchObject({
      code: 1,
      comment: expect.stringContaining('no dead-letter exchange'),
    });
    expect((await review(listen(kept, true), listen(kept, false))).code).toBe(0);
  });
});

describe('a git revision as the baseline', () => {
  it('has the same route as a directory', async () => {
    const head = change(change(sqs, '  raw_message_delivery = true\n', ''), 'team = "payments"', 'team = "billing"');
    const cwd = createRepository(sqs, head);
    const { stdout } = await runInMemory(['check', 'services', '--baseline=main', '--format=json'], {
      cwd,
      env: { PATH: process.env['PATH'] ?? '' },
    });
    expect(JSON.parse(stdout)).toMatchObject({
      changes: [{ unseen: [{ kind: 'route', setting: 'raw_message_delivery', file: 'infra/main.tf', baseLine: 24 }] }],
    });
    for (const operand of ['services', 'services/billing.yaml']) {
      const diff = await runInMemory(['diff', 'main', operand, '--format=markdown'], {
        cwd,
        env: { PATH: process.env['PATH'] ?? '' },
      });
      expect(diff.stdout).toContain('(main:infra/main.tf:24 in the baseline) was removed');
    }
  });
});

describe('a saved plan as the baseline', () => {
  it('has no text of the configuration, and the report says that the route was not compared', async () => {
    const cwd = folderWith(remoteModule);
    const saved = await runInMemory(['plan', 'services/billing.yaml', '--format=json'], { cwd });
    expect(saved.stdout).not.toMatch(/example\.invalid|8080|digest/);
    const edited = folderWith({ ...change(remoteModule, '345600', '60'), 'saved.json': saved.stdout });
    for (const args of [['check', '--format=text'], ['check', '--format=markdown'], ['plan']]) {
      const { code, stdout, stderr } = await runInMemory([...args, 'services/billing.yaml', '--baseline=saved.json'], {
        cwd: edited,
      });
      expect(`${stdout}${stderr}`.replaceAll(/\s+/g, ' ')).toContain('route was not compared');
      expect(code).toBe(0);
    }
  });
});
