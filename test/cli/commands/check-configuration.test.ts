// Pull requests to a repository whose services have their queues in configuration files.
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseEmbeddedData } from '../../../src/page/embedded.ts';
import { replan } from '../../../src/page/replan.ts';
import { below, edit, type Files, review, without } from '../../gate/laws/pull-request.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const [days5, days14] = ['432000', '1209600'];
const stated = 'database: postgres\ndesign: inbox-table\nwindow: 7 d\nthroughput: 100/s\n';
const service = (from: string): string => `from: ${from}\n${stated}`;
const profile = 'services/billing.yaml';

const redrive = (name: string): string =>
  `  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.${name}_dlq.arn, maxReceiveCount = 5 })\n`;
const queue = (name: string, keep: string): string => `resource "aws_sqs_queue" "${name}" {
${redrive(name)}}
resource "aws_sqs_queue" "${name}_dlq" {
  message_retention_seconds = ${keep}
}
`;

const literal: Files = { [profile]: service('../infra#billing'), 'infra/queues.tf': queue('billing', days5) };
const variable: Files = {
  ...literal,
  'infra/queues.tf': `${queue('billing', 'var.keep')}variable "keep" { default = ${days5} }\n`,
};
const add = (files: Files, name: string, text: string): Files => ({ ...files, [name]: (files[name] ?? '') + text });
const check = (base: Files, head: Files, ...flags: string[]) => review(base, head, '--fail-on=failure', ...flags);
async function run(command: string, cwd: string) {
  const { stdout, ...rest } = await runInMemory(command.split(' '), { cwd });
  return { ...rest, stdout: stdout.replaceAll(/\s+/g, ' ') };
}

describe('a change with settings that cannot be read', () => {
  const spring = 'spring.kafka.consumer.auto-offset-reset=${RESET:none}\nspring.kafka.listener.ack-mode=record\n';
  const application: Files = { [profile]: `${service('../app')}replay: 1 d\n`, 'app/application.properties': spring };
  const overridden: Files = {
    ...variable,
    [profile]: service('[../infra#billing, ../prod.tfvars]'),
    'prod.tfvars': 'keep = 518400\n',
  };
  const module = 'module "billing" {\n  source = "git::https://example.com/queue"\n  keep = 1\n}\n';

  it.each<[string, Files, Files, string]>([
    [
      'a variable without a default',
      literal,
      edit(literal, 'infra/queues.tf', days5, 'var.keep'),
      'undo the change to message_retention_seconds (infra/queues.tf:5)',
    ],
    [
      'a default that becomes a variable',
      literal,
      edit(literal, 'infra/queues.tf', '{\n', '{\n  visibility_timeout_seconds = var.x\n'),
      'visibility_timeout_seconds (infra/queues.tf:2)',
    ],
    [
      'a dead-letter queue in another stack',
      literal,
      edit(literal, 'infra/queues.tf', 'aws_sqs_queue.billing_dlq.arn', 'data.aws_sqs_queue.other.arn'),
      'infra/queues.tf',
    ],
    [
      'an invalid file of variables',
      add(variable, 'infra/terraform.tfvars', 'keep = 1\n'),
      add(variable, 'infra/terraform.tfvars', 'keep = {{\n'),
      'infra/terraform.tfvars',
    ],
    [
      'a queue that moves into a remote module',
      edit(literal, profile, '#billing', ''),
      { [profile]: service('../infra'), 'infra/queues.tf': module },
      'infra/queues.tf',
    ],
    [
      'a placeholder that a chart sets',
      add(application, 'app/values.yaml', 'env:\n  RESET: none\n'),
      add(application, 'app/values.yaml', 'env:\n  RESET: latest\n'),
      'app/values.yaml:2',
    ],
    [
      'a file that leaves the directory',
      application,
      {
        ...without(application, 'app/application.properties'),
        'app/a.yaml': 'a: 1\n',
        'other/application.properties': spring,
      },
      'app/application.properties',
    ],
    [
      'a deleted key from',
      literal,
      edit(literal, profile, 'from: ../infra#billing', 'source: sqs'),
      'set "from" back to ../infra#billing',
    ],
    [
      'a path that from loses',
      overridden,
      edit(overridden, profile, ', ../prod.tfvars', ''),
      'set "from" back to ../infra#billing, ../prod.tfvars',
    ],
  ])('fails %s', async (_name, base, head, fix) => {
    const { code, regressions, fixes } = await check(base, head);
    expect({ code, regressions }).toMatchObject({
      code: 1,
      regressions: expect.arrayContaining(['baseline.setting-not-read']),
    });
    expect(fixes.join()).toContain(fix);
  });

  it('passes if the profile states what the fix names', async () => {
    const unread = edit(literal, 'infra/queues.tf', days5, 'var.keep');
    expect((await check(literal, unread)).fixes.join()).toContain('state source.deadLetterRetention in the profile');
    const head = add(unread, profile, 'source.deadLetterRetention: 5 d\n');
    expect((await check(literal, head)).code).toBe(0);
  });

  it('reports a deleted "from" key, even if the profile states every value', async () => {
    const values = 'source: sqs\nmax-deliveries: 5\nsource.deadLetterRetention: 5 d\nredrive: 5 d';
    const { code, comment } = await check(literal, edit(literal, profile, 'from: ../infra#billing', values));
    expect({ code, comment }).toMatchObject({
      code: 0,
      comment: expect.stringContaining('"from" no longer names ../infra#billing'),
    });
  });

  it('passes a renamed file or directory, and a new "from" key even with unreadable settings', async () => {
    const moved = { [profile]: service('../terraform#billing'), 'terraform/sqs.tf': queue('billing', days5) };
    expect(await check(literal, moved)).toMatchObject({ code: 0, comment: '' });
    const unread = edit(literal, 'infra/queues.tf', '{\n', '{\n  visibility_timeout_seconds = var.x\n');
    expect((await check(edit(unread, profile, 'from: ../infra#billing', 'source: sqs'), unread)).code).toBe(0);
  });

  it('passes a new dead-letter queue whose retention is unread', async () => {
    const kept = 'resource "aws_sqs_queue" "billing" {\n  message_retention_seconds = 86400\n';
    const head = edit(
      edit(literal, 'infra/queues.tf', days5, 'var.keep'),
      'infra/queues.tf',
      'resource "aws_sqs_queue" "billing" {\n',
      kept,
    );
    expect((await check({ ...literal, 'infra/queues.tf': `${kept}}\n` }, head)).code).toBe(0);
  });

  it('fails a shorter window while a delay is unread, and passes a longer one', async () => {
    const base = edit(literal, 'infra/queues.tf', days5, 'var.keep');
    const { code, fixes } = await check(base, edit(base, profile, '7 d', '1 d'));
    const fix = 'Fix: set window to 7 d. To keep the shorter window, state source.deadLetterRetention in the profile.';
    expect({ code, fixes }).toEqual({ code: 1, fixes: [fix] });
    expect((await check(base, edit(base, profile, '7 d', '6 d\nsource.deadLetterRetention: 5 d'))).code).toBe(0);
    expect((await check(base, edit(base, profile, '7 d', '17 d'))).code).toBe(0);
  });

  const calls = (keep: string): string =>
    `module "billing" {\n  source = "./queue"\n  keep = ${keep}\n}\nmodule "shipping" {\n  source = "./queue"\n  keep = 1\n}\n`;
  const template = (value: string): string =>
    `AWSTemplateFormatVersion: x\nMappings: { M: { a: { k: 1 }, b: { k: ${value} } } }\nResources:\n  Q:\n    Type: AWS::SQS::Queue\n    Properties:\n      VisibilityTimeout: !FindInMap [M, !Ref AWS::Region, k]\n`;
  const topic =
    'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: a }\nspec:\n  config:\n    retention.ms: {{ .Values.days | mul 86400000 }}\n';

  it.each<[string, (value: string) => Files, string]>([
    [
      'an argument that a module passes to a function',
      (value) => ({
        'infra/main.tf': calls(value),
        'infra/queue/main.tf': `${queue('this', 'pow(var.keep, 2)')}variable "keep" {}\n`,
      }),
      'infra/main.tf:3',
    ],
    [
      'a remote module',
      (value) => ({
        'infra/main.tf': module.replace('keep = 1', 'keep = var.keep'),
        'infra/terraform.tfvars': `keep = ${value}\n`,
      }),
      'infra/terraform.tfvars:1',
    ],
    [
      'a function of a local value',
      (value) => ({
        'infra/main.tf': queue('a', 'pow(local.n, 2)'),
        'infra/locals.tf': `locals {\n  n = ${value}\n}\n`,
      }),
      'infra/locals.tf:2',
    ],
    [
      'a for expression',
      (value) => ({
        'infra/main.tf': queue('a', 'sum([for n in local.n : n])'),
        'infra/locals.tf': `locals {\n  n = [${value}]\n}\n`,
      }),
      'infra/locals.tf:2',
    ],
    [
      'an unknown for_each',
      (value) => ({
        'infra/main.tf': `resource "aws_sqs_queue" "a" {\n  for_each = { for q in local.all : upper(q.name) => q }\n  visibility_timeout_seconds = each.value.n\n}\n`,
        'infra/locals.tf': `locals {\n  all = [{ name = "a", n = ${value} }]\n}\n`,
      }),
      'infra/locals.tf:2',
    ],
    [
      'environments that differ',
      (value) => ({
        'infra/main.tf': `${queue('a', 'var.n')}variable "n" {}\n`,
        'infra/eu.tfvars': 'n = 1\n',
        'infra/us.tfvars': `n = ${value}\n`,
      }),
      'infra/us.tfvars:1',
    ],
    ['a mapping of CloudFormation', (value) => ({ 'infra/stack.yaml': template(value) }), 'infra/stack.yaml:2'],
    [
      'a function of Helm',
      (value) => ({ 'infra/templates/topic.yaml': topic, 'infra/values.yaml': `days: ${value}\n` }),
      'infra/values.yaml:1',
    ],
    [
      'a default that every region replaces',
      (value) => ({
        'infra/main.tf': `${queue('a', 'var.n * 1000')}variable "n" { default = ${value} }\n`,
        'infra/eu.tfvars': 'n = 500\n',
        'infra/us.tfvars': 'n = 500\n',
      }),
      'infra/main.tf:7',
    ],
    [
      'a value that a Spring profile overrides',
      (value) => ({
        'infra/application.properties': `spring.kafka.consumer.max-poll-records=${value}\n`,
        'infra/application-eu.properties': 'spring.kafka.consumer.max-poll-records=5\n',
      }),
      'infra/application.properties:1',
    ],
    [
      'an unknown key',
      (value) => ({ 'infra/consumer.properties': `max.poll.records=9\nmy.retry.delay.ms=${value}\n` }),
      'infra/consumer.properties:2',
    ],
    [
      'an invalid file',
      (value) => ({ 'infra/a.tf': queue('a', days5), 'infra/b.tf': `a = ${value} {{\n` }),
      'infra/b.tf',
    ],
  ])('reports as not judged an edit that is hidden by %s', async (_name, write, place) => {
    const [base, head] = ['600', '700'].map((value) => ({ [profile]: service('../infra'), ...write(value) }));
    const { comment, json } = await review(base ?? {}, head ?? {});
    expect(comment.match(/Not judged: .*/g)?.filter((text) => !text.includes(place))).toEqual([]);
    expect(comment).not.toContain('practices.');
    expect(json.profiles[0]?.needsReview).toBe(true);
    expect(JSON.stringify(json) + comment).not.toMatch(/\b700\b(?<!,700)/);
  });
});

describe('a stated value that hides a setting', () => {
  const copied = add(literal, profile, 'source.deadLetterRetention: 5 d\nredrive: 5 d\n');
  const unsafe = edit(copied, 'infra/queues.tf', days5, days14);

  it('keeps its precedence, but the plan gets no ✓ if the setting is less safe', async () => {
    const { code, stdout } = await run(`plan ${profile} --fail-on failure`, folderWith(unsafe));
    expect(code).toBe(0);
    expect(stdout).toMatch(/stated as 5 d, but message_retention_seconds \(infra\/queues.tf:5\) gives 14 d/);
    expect(stdout).not.toContain('✓');
  });

  it('keeps its warning when the HTML report recalculates, and no output has a hash of the files', async () => {
    const print = async (format: string): Promise<string> =>
      (await runInMemory(['plan', profile, `--format=${format}`], { cwd: folderWith(unsafe) })).stdout;
    const [page, json] = [await print('html'), await print('json')];
    expect(page + json).not.toMatch(/"(?:digest|excerpts|evidence)":/);
    const [, embedded = ''] = /<script type="application\/json"[^>]*>(.*?)<\/script>/s.exec(page) ?? [];
    const again = replan(parseEmbeddedData(embedded), { changes: new Map([['workload.throughput', '9/s']]) });
    expect(again.ok && again.plan.findings.map(({ rule }) => rule)).toContain('settings.hidden');
  });

  it('passes if the setting differs but is still safe', async () => {
    const head = edit(copied, 'infra/queues.tf', days5, '518400');
    expect((await run(`plan ${profile} --fail-on warning`, folderWith(head))).code).toBe(0);
    expect(await check(copied, head)).toMatchObject({
      code: 0,
      comment: expect.stringContaining('changed from 5 d to 6 d'),
    });
  });

  it('fails the edit that makes the setting unsafe, but no later change', async () => {
    expect(await check(copied, unsafe)).toMatchObject({
      code: 1,
      fixes: ['Fix: undo the change to message_retention_seconds (infra/queues.tf:5).'],
    });
    expect((await check(literal, unsafe)).code).toBe(1);
    expect(await check(unsafe, unsafe)).toMatchObject({ code: 0, comment: '' });
  });

  it('judges a deleted setting of the queue like its default', async () => {
    const lambda = `resource "aws_lambda_function" "f" { timeout = 50 }
resource "aws_lambda_event_source_mapping" "m" {
  event_source_arn = aws_sqs_queue.billing.arn
  function_name = aws_lambda_function.f.arn
}
`;
    const slow = add(add(literal, 'infra/function.tf', lambda), profile, 'ack-timeout: 5 min\n');
    const base = edit(slow, 'infra/queues.tf', '{\n', '{\n  visibility_timeout_seconds = 300\n');
    for (const head of [slow, edit(base, 'infra/queues.tf', '300', '30')])
      expect((await check(base, head)).regressions).toEqual(['baseline.messages-at-risk']);
  });

  it('can be declared to be the deployed value', async () => {
    const accepted = add(unsafe, profile, 'accept: [{ rule: settings.hidden, reason: A script sets it. }]\n');
    expect((await review(copied, accepted, '--fail-on=warning')).code).toBe(0);
  });

  it('is not written by settings --write', async () => {
    const cwd = folderWith({ ...literal, 'app/consumer.properties': 'max.poll.records=7\n' });
    const { stderr } = await run(`settings infra#billing --write ${profile}`, cwd);
    expect(stderr).toContain('Not copied');
    expect(readFileSync(join(cwd, profile), 'utf8')).toBe(literal[profile]);
    await run(`settings app --write ${profile}`, cwd);
    expect(readFileSync(join(cwd, profile), 'utf8')).toContain('app/consumer.properties:1');
  });
});

describe('a file that overrides a file listed under "from"', () => {
  const ack = (mode: string): string => `spring.rabbitmq.listener.simple.acknowledge-mode=${mode}\n`;
  const stack = `Parameters: { N: { Type: Number, Default: 600 } }\nResources:\n  Q: { Type: AWS::SQS::Queue, Properties: { MessageRetentionPeriod: !Ref N } }\n`;

  it.each<[string, Files, string, string]>([
    ['infra/queues.tf', variable, 'infra/terraform.tfvars', `keep = ${days14}\n`],
    ['infra/queues.tf', variable, 'infra/queues_override.tf', `variable "keep" { default = ${days14} }\n`],
    [
      'infra',
      literal,
      'infra/a_override.tf',
      `resource "aws_sqs_queue" "billing_dlq" { message_retention_seconds = ${days14} }\n`,
    ],
    [
      'infra#billing',
      literal,
      'infra/override.tf',
      'resource "aws_sqs_queue" "billing" { message_retention_seconds = 60 }\n',
    ],
    ['infra/queues.tf', variable, 'infra/prod.tfvars', `keep = ${days14}\n`],
    [
      'app/application.properties',
      { 'app/application.properties': ack('auto') },
      'app/application-prod.properties',
      ack('none'),
    ],
    [
      'app/application.properties',
      { 'app/application.properties': `spring.profiles.active=cloud\n${ack('auto')}` },
      'app/application-cloud.properties',
      ack('none'),
    ],
    [
      'infra/stack.yaml',
      { 'infra/stack.yaml': stack },
      'infra/parameters.json',
      '[{ "ParameterKey": "N", "ParameterValue": "60" }]',
    ],
  ])('is read with %s: %#', async (named, files, override, text) => {
    const base = { ...files, [profile]: service(`../${named}`) };
    const { code, fixes } = await check(base, add(base, override, text));
    expect({ code, fix: fixes.join() }).toMatchObject({ code: 1, fix: expect.stringContaining(override) });
  });

  it('is left out if it is for another environment, or a link', async () => {
    const files = { ...variable, [profile]: service('../infra/queues.tf'), 'infra/dev.tfvars': `keep = ${days14}\n` };
    const cwd = folderWith(files);
    symlinkSync(join(folderWith({ a: `keep = ${days14}\n` }), 'a'), join(cwd, 'infra/terraform.tfvars'));
    expect((await run('check services --fail-on warning', cwd)).code).toBe(0);
  });

  const topic = (retention: number): string =>
    `apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: a }\nspec: { config: { retention.ms: ${retention} } }\n`;

  it.each<Files>([
    { 'topic.yaml': topic(86_400_000), 'topic-prod.yaml': topic(172_800_000) },
    { 'consumer.properties': 'max.poll.records=7\n', 'consumer-prod.yaml': 'max.poll.records: 8\n' },
    { 'stack.yaml': stack, 'params-dev.json': '[{ "ParameterKey": "N", "ParameterValue": "60" }]' },
  ])('is not a file that only describes the same thing: %#', async (files) => {
    const [named = ''] = Object.keys(files);
    const plan = (some: Files) => run(`plan --from ${named} --throughput 5/s`, folderWith(some));
    expect(await plan(files)).toEqual(await plan({ [named]: files[named] ?? '' }));
  });

  it('can be a named file of variables outside the module', async () => {
    const base = {
      ...variable,
      [profile]: service('[../infra, ../env/prod.tfvars]'),
      'env/prod.tfvars': 'keep = 518400\n',
    };
    const { regressions, fixes } = await check(base, edit(base, 'env/prod.tfvars', '518400', days14));
    expect(regressions).toEqual(['baseline.delay-not-covered']);
    expect(fixes).toEqual([
      'Fix: set window to 17 d, or undo the change to message_retention_seconds (env/prod.tfvars:1).',
    ]);
  });
});

describe('a variant that selects an environment', () => {
  const base: Files = {
    ...variable,
    'infra/shipping.tf': queue('shipping', days5),
    'infra/prod.tfvars': `keep = ${days5}\n`,
    'infra/staging.tfvars': `keep = ${days5}\n`,
    'services/shipping.yaml': service('../infra#shipping'),
    'shared/staging.yaml': "from: '#staging'\n",
    'services/billing-staging.yaml': 'extends: [billing.yaml, ../shared/staging.yaml]\n',
    'services/shipping-staging.yaml': 'extends: [shipping.yaml, ../shared/staging.yaml]\n',
  };
  const listFailed = async (files: Files, name: string): Promise<string[]> =>
    (await check(files, edit(files, name, days5, days14))).json.profiles.flatMap((row) =>
      row.passes ? [] : row.profile,
    );

  it.each([
    '../infra#billing',
    '../infra#billing+prod',
    '../infra/queues.tf',
    '[../infra#billing, ../infra/prod.tfvars]',
  ])('keeps the queue of %s', async (from) => {
    const files = { ...base, [profile]: service(from) };
    expect(await listFailed(files, 'infra/staging.tfvars')).toEqual(['services/billing-staging.yaml']);
    expect(await listFailed(files, 'infra/prod.tfvars')).toEqual([profile]);
  });

  it.each([
    ["from: '#stagign'", 'shared/staging.yaml:1:7 from infra#stagign: no queue'],
    ["from: '#a/../../../..'", 'leads outside the files of the repository'],
    ['from: #staging', 'quotes'],
  ])('rejects %s', async (line, message) => {
    const { code, stdout } = await run(
      'check services',
      folderWith({ ...base, 'shared/staging.yaml': `${line}\nthroughput: 5/s\n` }),
    );
    expect({ code, stdout }).toMatchObject({ code: 2, stdout: expect.stringContaining(message) });
  });

  it('uses the default values for a production environment that has no file', async () => {
    const files = { ...without(base, 'infra/prod.tfvars'), [profile]: service('../infra#billing+prod') };
    expect(await listFailed(files, 'infra/staging.tfvars')).toEqual(['services/billing-staging.yaml']);
    expect(await listFailed(files, 'infra/queues.tf')).toEqual([profile]);
  });

  it('is not assumed, but the report names an edited file that no profile selects', async () => {
    const files = { ...base, 'shared/staging.yaml': 'throughput: 5/s\n' };
    const head = edit(files, 'infra/staging.tfvars', days5, days14);
    const cwd = folderWith({ ...head, ...below('.base', files) });
    expect((await run('check services --baseline .base', cwd)).stdout).toMatch(
      /infra\/staging.tfvars.*no profile selects its environment/,
    );
  });
});

describe('the direction of a risk', () => {
  const bare = { ...literal, 'infra/queues.tf': 'resource "aws_sqs_queue" "billing" {}\n' };
  const equal = edit(literal, 'infra/queues.tf', days5, '345600');
  const rabbit = (more: string): Files => ({
    [profile]: service('../infra'),
    'infra/queues.yaml': `apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nspec: { name: a, type: quorum, arguments: { x-delivery-limit: 5${more} } }\n`,
  });
  const retain = (seconds: number): Files =>
    edit(literal, 'infra/queues.tf', '{\n', `{\n  message_retention_seconds = ${seconds}\n`);

  it.each<[string, Files, Files]>([
    ['a dead-letter queue with the default retention', bare, equal],
    ['one with a longer retention', bare, literal],
    ['a dead-letter exchange', rabbit(''), rabbit(', x-dead-letter-exchange: failed')],
    ['a longer retention of dead letters', equal, literal],
    ['a retention that outlasts an outage', retain(60), retain(86_400)],
    ['more hours of retention', retain(3600), retain(7200)],
  ])('passes %s, and fails its removal', async (_name, worse, better) => {
    expect((await check(worse, better)).code).toBe(0);
    const { regressions, fixes } = await check(better, worse);
    expect(regressions).toEqual(['baseline.messages-at-risk']);
    expect(fixes).toEqual([expect.stringMatching(/^Fix: (?:undo the changes?|restore) .*infra\/queues\./)]);
  });

  it('passes a shorter retention of at least a day, or one that outlasts the stated outage', async () => {
    expect((await check(literal, retain(86_400))).code).toBe(0);
    expect((await check(literal, add(retain(7200), profile, 'outage: 1 h\n'))).code).toBe(0);
  });
});

describe('a fix', () => {
  it('is reported once for 30 services that share a variable, whatever value each derives from it', async () => {
    const names = Array.from({ length: 30 }, (_, at) => `s${at}`);
    const base: Files = {
      'infra/variables.tf': 'variable "keep" {}\n',
      'infra/prod.tfvars': `keep = ${days5}\n`,
      ...Object.fromEntries(names.map((name, at) => [`infra/${name}.tf`, queue(name, `var.keep - ${at * 600}`)])),
      ...Object.fromEntries(names.map((name) => [`services/${name}.yaml`, service(`../infra#${name}`)])),
    };
    const { fixes, comment } = await check(
      base,
      edit(base, 'infra/prod.tfvars', days5, days14),
      '--budget=size <= 20 GB',
    );
    expect(fixes).toEqual(['Fix: undo the change to message_retention_seconds (infra/prod.tfvars:1).']);
    expect(comment).toContain('30 profiles with the same edit');
  });

  it('names a deleted dead-letter exchange, and not the delivery limit that then drops messages', async () => {
    const define = (more: object): Files => ({
      [profile]: service('../infra'),
      'infra/definitions.json': JSON.stringify({
        rabbit_version: '4.0.0',
        queues: [{ name: 'a', vhost: '/', arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': 5, ...more } }],
      }),
    });
    const { fixes } = await check(define({ 'x-dead-letter-exchange': 'failed' }), define({}));
    expect(fixes).toEqual(['Fix: restore x-dead-letter-exchange in infra/definitions.json.']);
  });

  it('does not undo a file that is read for the first time', async () => {
    const head = edit(literal, 'infra/queues.tf', days5, days14);
    const { fixes } = await check(edit(head, profile, 'from: ../infra#billing', 'source: sqs'), head);
    expect(fixes).toEqual(['Fix: set window to 17 d.']);
  });

  it('names the setting that a saved plan could read', async () => {
    const base = add(literal, profile, 'ack-timeout: 1 min\n');
    const { stdout: saved } = await runInMemory(['plan', profile, '--format=json'], { cwd: folderWith(base) });
    const compare = (head: Files) =>
      run('check services --baseline plan.json', folderWith({ ...head, 'plan.json': saved }));
    expect((await compare(base)).stdout).toContain('No plan differs');
    expect((await compare(edit(base, 'infra/queues.tf', days5, 'var.keep'))).stdout).toContain(
      'Fix: undo the change to message_retention_seconds (infra/queues.tf:5).',
    );
  });

  it('names the file of a local value, where neither the setting nor the variable changed', async () => {
    const base = {
      ...literal,
      'infra/queues.tf': queue('billing', 'local.keep'),
      'infra/locals.tf': 'locals {\n  keep = var.days * 86400\n}\n',
      'infra/variables.tf': 'variable "days" { default = 5 }\n',
    };
    expect((await check(base, edit(base, 'infra/locals.tf', '86400', '172800'))).fixes.join()).toContain(
      '(infra/locals.tf:2)',
    );
  });

  it('limits redrives by the retention of dead letters, which a stated redrive delay does not override', async () => {
    const cwd = folderWith(edit(literal, 'infra/queues.tf', days5, days14));
    expect((await run(`plan ${profile}`, cwd)).stdout).toContain(
      'limit redrives with message_retention_seconds (infra/queues.tf:5) to 7 d',
    );
    expect((await check(literal, edit(literal, 'infra/queues.tf', days5, '604800'))).code).toBe(0);
  });
});
