import { expect, test } from 'vitest';
import { writeCall } from './terraform-files.ts';
import { readFolder, writeResource } from './write-files.ts';

async function evaluate(declaration: string, argument: string, expression: string): Promise<unknown> {
  const { values, questions } = await readFolder({
    'main.tf': `variable "open" {}\n${writeCall('a', './m', argument === '' ? '' : `v = ${argument}`)}`,
    'm/main.tf': `variable "v" {\n${declaration}\n}\n${writeResource('aws_sqs_queue', 'q', `visibility_timeout_seconds = ${expression}`)}`,
  });
  if (questions.some(({ input }) => input === 'source.lease')) return 'unread';
  return values.find(({ input }) => input === 'source.lease')?.value ?? null;
}

const optional = 'type = map(object({ a = optional(number, 40), b = optional(number) }))';

// OpenTofu prints these values for the same expressions as outputs.
test.each<[declaration: string, argument: string, expression: string, value: number | null]>([
  ['default = 40', '', 'var.v', 40],
  ['default = 40', '50', 'var.v * 6', 300],
  ['default = null', '', 'var.v', null],
  ['default = 40', 'null', 'var.v', null],
  ['default = 40\nnullable = false', 'null', 'var.v', 40],
  ['default = null', '', 'var.v != null ? var.v : 70', 70],
  ['default = null', '{ a = 9 }', 'var.v != null ? var.v.a : 70', 9],
  ['default = null', '', 'try(var.v.a, 70)', 70],
  ['default = null', '', 'coalesce(var.v, 70)', 70],
  ['', '""', 'coalesce(var.v, "70")', 70],
  ['', '{}', 'try("${var.v.a}0", 70)', 70],
  ['', '[10, 20]', 'var.v[1]', 20],
  ['', '[10, 20]', 'length(var.v)', 2],
  ['', '{ a = 1 }', 'merge({ a = 2, b = 3 }, var.v).a', 1],
  ['', '{ a = 1 }', 'length(merge({ a = 2, b = 3 }, var.v))', 2],
  [optional, '{ x = {} }', 'try(var.v.x.a, 70)', 40],
  [optional, '{ x = { a = null } }', 'var.v["x"].a', 40],
  [optional, '{ x = { a = 5 } }', 'lookup(var.v.x, "b", 70)', null],
  ['type = object({ o = optional(object({ a = optional(number, 8) }), {}) })', '{}', 'var.v.o.a', 8],
  ['', '[{ n = "x", a = 4 }, { n = "y", a = 5 }]', '{ for q in var.v : q.n => q.a * 2 }["y"]', 10],
  ['', '{ x = 4, y = 5, z = 6 }', '[for k, n in var.v : n if k != "x"][0]', 5],
  ['', '{ z = 6, y = 5 }', '[for n in var.v : n][0]', 5],
  ['', '[{ a = 4 }, { a = 5 }]', '[for i, q in var.v : q.a + i][1]', 6],
  ['', '[{ a = 4 }, { a = 5 }]', 'element(concat(var.v[*].a, [6]), 4)', 5],
  ['', '{ a = 4 }', 'one(var.v[*].a)', 4],
  ['default = null', '', 'one(var.v[*].a)', null],
  ['type = object({ a = number })', '{ a = 1, b = 2 }', 'try(var.v.b, 70)', 70],
  ['', 'toset(["a"])', 'lookup({ for k, n in var.v : k => 60 }, "a", 70)', 60],
  ['', '[[1, 2], [3]]', 'flatten([for n in var.v : [for n in n : n * 10]])[2]', 30],
])('with "%s" and the argument %s, %s is %s', async (declaration, argument, expression, value) => {
  expect(await evaluate(declaration, argument, expression)).toBe(value);
});

test.each<[argument: string, expression: string]>([
  ['', 'var.v'],
  ['var.open', 'try(var.v.a, 70)'],
  ['var.open', 'coalesce(var.v, 70)'],
  ['yamldecode(file("a.yaml"))', 'try(var.v.a, var.v.b, 70)'],
  ['null', 'var.v * 6'],
  ['data.aws_ssm_parameter.a.value', 'var.v != "" ? 60 : 70'],
  ['[1, var.open]', 'length([for n in var.v : n if n > 0])'],
  ['[1, var.open]', 'length(flatten(var.v))'],
  ['[data.a.b.c]', 'length(flatten(var.v))'],
  ['toset(["7", "10"])', '[for n in var.v : n][0]'],
])('with the argument %s, %s is not guessed', async (argument, expression) => {
  expect(await evaluate('', argument, expression)).toBe('unread');
});

test.each([
  ['[{ n = 7 }]', '', 'dead_letter_policy.value.n', 7],
  ['true ? [1] : []', '', '8', 8],
  ['["9"]', '', 'dead_letter_policy.key + 5', 5],
  ['toset(["9"])', '', 'dead_letter_policy.key', 9],
  ['{ a = 9 }', 'iterator = it', 'it.value', 9],
  ['{ n = 6 }[*]', '', 'dead_letter_policy.value.n', 6],
  ['false ? [1] : []', '', '8', undefined],
])('a dynamic block over %s is expanded', async (items, iterator, attempts, expected) => {
  const block = `dynamic "dead_letter_policy" {\nfor_each = ${items}\n${iterator}\ncontent {\nmax_delivery_attempts = ${attempts}\n}\n}`;
  const { values, findings } = await readFolder({ 'a.tf': writeResource('google_pubsub_subscription', 'a', block) });
  expect(values.find(({ input }) => input === 'source.deliveries')?.value).toBe(expected);
  expect(findings.map(({ rule }) => rule)).not.toContain('settings.not-read');
});

test.each([
  writeResource('aws_sqs_queue', 'a', 'redrive_policy = var.on ? jsonencode({ maxReceiveCount = 5 }) : null'),
  writeResource('aws_sns_topic', 'b', 'count = var.n') +
    writeResource(
      'aws_sqs_queue',
      'a',
      'redrive_policy = one(aws_sns_topic.b[*].arn) != null ? { maxReceiveCount = 5 } : null',
    ),
  writeResource(
    'google_pubsub_subscription',
    'a',
    'dynamic "dead_letter_policy" {\nfor_each = var.on ? [1] : []\ncontent {\nmax_delivery_attempts = 5\n}\n}',
  ),
])('a block with an unknown condition is unread, and not absent (%#)', async (text) => {
  const reading = await readFolder({ 'a.tf': text });
  // Only the default retention is independent of the block.
  expect(reading.values.filter((value) => !(value.default && value.input === 'source.retention'))).toEqual([]);
  expect(reading).toMatchObject({
    questions: [{ input: 'source.deliveries' }],
    findings: [{ rule: 'settings.not-read' }],
  });
});
