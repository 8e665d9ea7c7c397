import { describe, expect, it } from 'vitest';
import { below, edit, type Files, review } from '../../gate/laws/pull-request.ts';
import {
  modules,
  production,
  services,
  writeCall,
  writeMapping,
  writeProfile,
} from '../../tools/settings/terraform-files.ts';
import { runWith, writeResource } from '../../tools/settings/write-files.ts';

const [root, queue] = ['envs/prod/main.tf', 'modules/queue/main.tf'];
const base = { ...production, ...services };
const unselected = { ...production, 'services/all.yaml': writeProfile('../envs/prod') };

async function check(before: Files, after: Files) {
  const result = await review(before, after, '--fail-on=failure');
  const failed = result.json.profiles.filter(({ passes }) => !passes);
  return { ...result, failed: failed.map(({ profile, subject = profile }) => subject.replace(/^.*[/#]|\.yaml/g, '')) };
}

describe('an edit to one call of a Terraform module', () => {
  it.each([
    ['a visibility timeout below that of the function', '6000', '60', 'billing', `(${root}:3)`],
    ['a longer function timeout', 'module.shipping.arn', 'module.shipping.arn\ntimeout = 6000', 'shipping', root],
    ['a longer retention of dead letters', '518400', '1209600', 'audit', `(${root}:10)`],
    ['a new argument', 'module "shipping" {', 'module "shipping" {\nkeep = 1209600', 'shipping', `(${root}:6)`],
    ['no dead-letter queue', 'module "shipping" {', 'module "shipping" {\nhas_dlq = false', 'shipping', root],
    ['an unknown dead-letter queue', '518400', '518400\nhas_dlq = var.on', 'audit', `(${root}:11)`],
    ['an unknown value', '518400', 'var.keep', 'audit', `(${root}:10)`],
  ])('fails only its service: %s', async (_what, from, to, service, place) => {
    const { code, failed, fixes, json } = await check(base, edit(base, root, from, to));
    expect({ code, failed }).toEqual({ code: 1, failed: [service] });
    expect(fixes[0]).toContain(place);
    expect(json.changes).toHaveLength(1);
  });

  it('fails if a function can no longer be traced to its queue', async () => {
    const { failed, regressions } = await check(
      base,
      edit(base, root, 'module.billing.arn', 'data.aws_sqs_queue.a.arn'),
    );
    expect({ failed, regressions }).toEqual({ failed: ['billing'], regressions: ['baseline.setting-not-read'] });
  });

  it('is named if it changes a data source behind an argument', async () => {
    const data = 'data "aws_ssm_parameter" "keep" {\nname = "/short"\n}\n';
    const before = { ...edit(base, root, '518400', 'data.aws_ssm_parameter.keep.value'), 'envs/prod/data.tf': data };
    const { comment } = await check(before, edit(before, 'envs/prod/data.tf', 'short', 'long'));
    expect(comment).toContain('Not judged: An edit to envs/prod/data.tf:2');
  });

  it('is named in the fix if it removes an object whose values are all defaults', async () => {
    const policy = 'redrive_policy = var.dl == null ? null : jsonencode({ maxReceiveCount = var.dl.n })';
    const variable = 'variable "dl" {\ntype = object({ n = optional(number, 5) })\n}\n';
    const before = {
      ...unselected,
      [root]: writeCall('a', '../../modules/queue', 'dl = {}'),
      [queue]: variable + writeResource('aws_sqs_queue', 'this', policy),
    };
    expect((await check(before, edit(before, root, 'dl = {}', 'dl = null'))).fixes).toEqual([
      expect.stringContaining(root),
    ]);
  });

  it('is traced to the call if it removes the address of a dead-letter queue', async () => {
    const policy = 'redrive_policy = var.dlq == null ? null : { deadLetterTargetArn = var.dlq, maxReceiveCount = 5 }';
    const argument = 'dlq = aws_sqs_queue.dlq.arn';
    const before = {
      ...unselected,
      [root]: writeCall('a', '../../modules/queue', argument) + writeResource('aws_sqs_queue', 'dlq'),
      [queue]: `variable "dlq" { default = null }\n${writeResource('aws_sqs_queue', 'this', policy)}`,
    };
    const { comment } = await check(before, edit(before, root, argument, ''));
    expect(comment).toContain(`delivery limit (maxReceiveCount, ${root})`);
  });

  it('fails only its queue if the profile selects none', async () => {
    expect(await check(unselected, edit(unselected, root, '518400', '1209600'))).toMatchObject({ failed: ['audit'] });
  });

  it('is named only for its service if the module passes it to one that is not read', async () => {
    const nested = { ...base, 'modules/queue/alarm.tf': writeCall('queue_alarm', 'acme/alarm/aws', 'n = var.alarm') };
    const before = edit(nested, root, '518400', '518400\nalarm = 1');
    const { code, json } = await check(before, edit(before, root, 'alarm = 1', 'alarm = 2'));
    expect(code).toBe(0);
    expect(json.changes).toMatchObject([{ profile: 'services/audit.yaml', unseen: [{ file: root, line: 11 }] }]);
  });
});

it('reports an edit to a default once, and fails the services that rely on it', async () => {
  const { failed, fixes } = await check(base, edit(base, queue, '432000', '1209600'));
  expect(failed).toEqual(['billing', 'shipping']);
  expect(fixes).toEqual([expect.stringContaining(`undo the change to message_retention_seconds (${queue}:2)`)]);
});

it.each<[string, Files, Files]>([
  [
    'another call',
    base,
    edit(base, root, 'module "audit"', `${writeCall('new', '../../modules/queue')}module "audit"`),
  ],
  ['an argument that repeats the default', base, edit(base, root, '6000', '6000\nkeep = 432000')],
  [
    'a module that moves',
    base,
    { ...base, ...below('shared', modules), [root]: base[root]?.replaceAll('../modules', '../shared/modules') ?? '' },
  ],
  [
    'a deleted call',
    unselected,
    edit(unselected, root, /module "audit"[^}]*\}/.exec(base[root] ?? '')?.[0] ?? '-', ''),
  ],
])('produces no pull request comment for %s', async (_what, before, after) => {
  expect(await check(before, after)).toMatchObject({ code: 0, comment: '' });
});

describe('a module that is not read', () => {
  const withCall = (source: string, ...lines: readonly string[]): Files => ({
    ...base,
    'envs/prod/other.tf': writeCall('worker', source, 'queue = module.billing.arn', ...lines),
  });
  const change = async (source: string, argument: string): Promise<string> =>
    (await check(withCall(source, `${argument} = 1`), withCall(source, `${argument} = 2`))).comment;

  it.each([
    'timeout',
    'redrive_policy',
    'log_retention_hours',
    'vpc_visibility_timeout',
    'alarm_queues',
    'size',
    'policy_statements',
    'kms_key_arn',
  ])('is named for an edit to %s', async (argument) => {
    expect(await change('acme/worker/aws', argument)).toContain(
      `Not judged: module "worker" ${argument} (envs/prod/other.tf:4) was edited`,
    );
  });

  it.each(['queue_tags', 'description', 'memory_size', 'dlq_alarm_threshold'])(
    'gets no comment for an edit to %s',
    async (argument) => {
      expect(await change('acme/worker/aws', argument)).toBe('');
    },
  );

  it.each([
    ['terraform-aws-modules/cloudwatch/aws//modules/metric-alarm', false],
    ['git::https://github.com/terraform-aws-modules/terraform-aws-iam.git//modules/iam-policy?ref=v5.0.0', false],
    ['terraform-aws-modules/lambda/aws//modules/alias', true],
    ['acme/cloudwatch/aws', true],
  ])('is reported only if it may affect a queue: %s', async (source, isReported) => {
    expect((await check(base, withCall(source))).comment.includes('module "worker"')).toBe(isReported);
  });
});

describe('a queue that can no longer be read', () => {
  const download = (files: Files): Files =>
    edit(files, root, '"../../modules/queue"\nkeep', '"git::https://example.com/queue"\nkeep');

  it('makes the profile that selects it invalid, and says why', async () => {
    const { code, comment } = await check(base, download(base));
    expect(code).toBe(2);
    expect(comment).toContain('the source of the Terraform module "audit" is not among the files');
  });

  it('fails a profile that selects none, even if no name suggests a queue', async () => {
    const after = edit(unselected, root, '"../../modules/queue"\nkeep', '"../../typo"\nkeep');
    expect(await check(unselected, after)).toMatchObject({ code: 1, regressions: ['baseline.setting-not-read'] });
  });

  it('fails a profile that selects none', async () => {
    const { regressions, comment } = await check(unselected, download(unselected));
    expect(regressions).toEqual(['baseline.setting-not-read']);
    expect(comment).toContain('the queue audit could be read in the baseline');
  });

  it('passes a deleted instance of a module that calls a remote one', async () => {
    const before = {
      ...unselected,
      [root]: writeCall('q', '../../modules/queue', 'for_each = toset(["a", "b"])'),
      'modules/queue/label.tf': writeCall('label', 'acme/label/null'),
    };
    expect(await check(before, edit(before, root, ', "b"', ''))).toMatchObject({ code: 0 });
  });

  it.each([
    writeCall('q', '../../modules/queue', 'for_each = { a = 600, b = 700 }', 'visibility = each.value'),
    writeResource('aws_sqs_queue', 'q', 'for_each = { a = 600, b = 700 }', 'visibility_timeout_seconds = each.value'),
  ])('fails if its for_each becomes unknown (%#)', async (block) => {
    const before = { ...unselected, [root]: block };
    const { regressions } = await check(before, edit(before, root, '{ a = 600, b = 700 }', 'var.queues'));
    expect(regressions).toEqual(['baseline.setting-not-read']);
  });
});

describe('a job that selects no queue', () => {
  const calls = (...all: string[]): Files => ({
    ...below('infra', modules),
    'infra/main.tf': all.map((line, index) => writeCall(`q${index}`, './modules/queue', line)).join(''),
    'infra/modules/worker/main.tf': '',
    'a.yaml': writeProfile('infra'),
  });
  const differing = calls('keep = 432000', 'keep = 1209600');

  it.each(['plan a.yaml', 'plan --from infra#this --throughput 20/s', 'ddl a.yaml', 'diff a.yaml a.yaml'])(
    'still works: %s',
    async (command) => {
      expect(await runWith(differing, command)).toMatchObject({ code: 0 });
    },
  );

  it('plans what the queues have in common, and does not approve the rest', async () => {
    expect((await runWith(differing, 'plan a.yaml')).text).toContain(
      '! Not read: message_retention_seconds (infra/main.tf:3); it differs between q0 and q1.',
    );
    expect(await runWith(calls('', ''), 'plan a.yaml --fail-on warning')).toMatchObject({ code: 0 });
    expect(await runWith(calls('keep = 1209600', 'keep = 1209600'), 'plan a.yaml --fail-on failure')).toMatchObject({
      code: 1,
    });
  });

  it('plans standard and FIFO queues as standard ones', async () => {
    const files = {
      ...calls('fifo = true', 'fifo = false'),
      'infra/modules/queue/main.tf': `variable "fifo" {}\n${writeResource('aws_sqs_queue', 'this', 'fifo_queue = var.fifo')}`,
    };
    const { code, text } = await runWith(files, 'plan a.yaml');
    expect({ code, text }).toEqual({ code: 0, text: expect.stringMatching(/^20 msg\/s, SQS → /) });
  });

  it('writes what the queues have in common into a profile, and what differs as unread', async () => {
    const { text } = await runWith(differing, 'settings infra --write -');
    expect(text).toMatch(/retention: 1 d # message_retention_seconds.* unread: .*it differs between q0 and q1/);
  });

  it('can state a value that differs', async () => {
    const files = calls('visibility = 600', 'visibility = 700');
    expect(await runWith(files, 'plan a.yaml --fail-on warning')).toMatchObject({ code: 1 });
    expect(await runWith(files, 'plan a.yaml --fail-on warning --ack-timeout 600s')).toMatchObject({ code: 0 });
  });

  it('compares a plan with the same plan of its baseline', async () => {
    const files = { ...differing, ...below('.base', differing) };
    expect(await runWith(files, 'plan a.yaml --baseline .base --fail-on failure')).toMatchObject({ code: 0 });
  });

  it('keeps the queue that its paths declare', async () => {
    const files = { ...production, 'envs/prod/own.tf': writeResource('aws_sqs_queue', 'own', 'fifo_queue = true') };
    const { code, text } = await runWith(files, 'plan --from envs/prod --throughput 20/s');
    expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining('SQS FIFO') });
  });

  it('needs no choice among the functions of one module', async () => {
    const mappings = ['q0', 'q1'].map((name) => writeMapping(`to_${name}`, `module.${name}.arn`)).join('');
    expect(await runWith({ ...differing, 'infra/own.tf': mappings }, 'plan a.yaml')).toMatchObject({ code: 0 });
  });

  it('needs no choice among the instances of a resource', async () => {
    const files = { 'a.tf': writeResource('aws_sqs_queue', 'q', 'for_each = toset(concat(["a"], ["b"]))') };
    expect(await runWith(files, 'plan --from a.tf#q --throughput 20/s')).toMatchObject({ code: 0 });
  });

  it('still has to choose among queues that are written out', async () => {
    const files = { ...differing, 'infra/own.tf': writeResource('aws_sqs_queue', 'own') };
    expect(await runWith(files, 'plan a.yaml')).toMatchObject({ code: 2 });
  });

  it('is not judged with the queues of another broker', async () => {
    const files = {
      ...production,
      'app/consumer.properties': 'group.id=a\nenable.auto.commit=false\n',
      'a.yaml': 'from: [envs/prod, app]\ndesign: stored-offsets\nthroughput: 20/s\npartitions: 4\n',
      'b.yaml': 'from: envs/prod\nsource: kafka\nthroughput: 20/s\n',
    };
    const { code, text } = await runWith(files, 'check a.yaml b.yaml --fail-on failure');
    expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining('its queue uses another broker') });
  });

  it('has no conflict between the servers of two calls', async () => {
    const parameter = 'parameter {\nname = "maxmemory-policy"\nvalue = var.policy\n}';
    const files = {
      'main.tf': ['noeviction', 'allkeys-lru'].map((each) => writeCall(each, './m', `policy = "${each}"`)).join(''),
      'm/main.tf': `variable "policy" {}\n${writeResource('aws_elasticache_parameter_group', 'this', parameter)}`,
    };
    expect(await runWith(files, 'plan --from . --throughput 20/s --store redis')).toMatchObject({ code: 0 });
    expect((await runWith(files, 'settings .')).text).toContain('its value differs between module calls');
  });
});
