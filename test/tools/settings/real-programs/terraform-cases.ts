// Configurations with the values that OpenTofu 1.11 gives them. The quick tests expect those values of our reader, and
// the comparison with the real program checks them.
import { readSettings } from '../../../../src/library/settings.ts';
import { folderWith } from '../../../cli/folder.ts';
import { writeCall, writeOutput } from '../terraform-files.ts';
import { type Files, writeResource } from '../write-files.ts';
import { type Comparison, unread } from './comparison.ts';

export interface Configuration {
  readonly name: string;
  readonly files: Files;
  /** The arguments of `settings`, if not the directory. */
  readonly paths?: readonly string[];
  /** The files that Terraform gets with `-var-file`. */
  readonly passed?: readonly string[];
  /** A common form, for which "not read" is not good enough. */
  readonly mustBeExact?: boolean;
}

export interface Case extends Configuration {
  /** The retentions of all queues, as `joinValues` writes them. */
  readonly value: string;
}

/** A queue whose retention is null adds no value. */
export const joinValues = (values: readonly unknown[]): string =>
  values
    .flatMap((value) => value ?? [])
    .map(String)
    .toSorted()
    .join(' ');

export async function readRetentions({ files, paths = ['.'] }: Configuration): Promise<Comparison['ours']> {
  const { values, findings } = (await readSettings(paths, { cwd: folderWith(files) })).document;
  if (findings.some(({ rule }) => rule === 'settings.not-read')) return unread;
  return joinValues(values.filter(({ input }) => input === 'source.retention').map(({ value }) => value));
}

export const writeQueue = (value: string | number, ...lines: readonly string[]): string =>
  writeResource('aws_sqs_queue', 'q', `message_retention_seconds = ${value}`, ...lines);

export const writeVariable = (name: string, ...lines: readonly string[]): string =>
  `variable "${name}" {\n${lines.join('\n')}\n}\n`;

const declare = (type: string, value: string): string => writeVariable('v', `type = ${type}`, `default = ${value}`);

type Row = readonly [expression: string, value: number | string, declarations?: string];

const toCase = ([expression, value, declarations = '']: Row): Case => ({
  name: `${expression} ${declarations}`.replaceAll('\n', ' '),
  files: { 'main.tf': declarations + writeQueue(expression) },
  value: String(value),
});

const other = (...lines: readonly string[]): string => writeResource('terraform_data', 'd', ...lines);

const commonExpressions: readonly Row[] = [
  ['4 * 60 * 60 - 20 / 2', 14_390],
  ['(1 + 2) * 60', 180],
  ['max(60, 2 * 30, min(900, "120"))', 120],
  ['var.v == "a" ? 10 : var.v == "b" ? 20 : 40', 10, declare('string', '"a"')],
  ['var.v == "a" ? 10 : var.v == "b" ? 20 : var.v == "c" ? 40 : 50', 20, declare('string', '"b"')],
  ['(true ? false : true) ? 10 : 20', 20],
  ['var.v == "true" ? 60 : 864', 864, declare('bool', 'true')],
  ['var.v == true ? 60 : 864', 864, declare('string', '"true"')],
  ['var.v == "true" ? 60 : 864', 60, declare('string', 'true')],
  ['var.v == true ? 60 : 864', 60, declare('bool', '"true"')],
  ['var.v == 5 ? 60 : 864', 60, declare('number', '"05"')],
  ['var.v.a == "5" ? 60 : 864', 60, declare('map(string)', '{ a = 5 }')],
  ['var.v[0].a == 5 ? 60 : 864', 60, declare('list(object({ a = optional(number, "5") }))', '[{}]')],
  ['length(var.v)', 2, declare('set(string)', '["a", "a", "b"]')],
  ['length(toset(["a", "a", "b"])) * 100', 200],
  ['lookup(var.v, "b", 70)', 70, declare('map(number)', '{ a = 5 }')],
  ['lookup({ n = 0, s = "x" }, "m", 0) == 0 ? 60 : 70', 60],
  ['coalesce(var.v, 70)', 70, declare('number', 'null')],
  ['try(var.v.a, 70)', 70, declare('map(number)', 'null')],
  ['try(coalesce(null, null), 200)', 200],
  ['lookup({ (var.v) = 60 }, "a", 70)', 60, declare('string', '"a"')],
  ['lookup({ "${var.v}-x" = 60 }, "a-x", 70)', 60, declare('string', '"a"')],
  ['length({ a = 1, a = 2 })', 1],
  ['"${var.v} b" == "a b" ? 60 : 70', 60, declare('string', '"a"')],
  ['"é😀 ${var.v} ü" == "é😀 a ü" ? 60 : 70', 60, declare('string', '"a"')],
  ['" " == "" ? 60 : 70', 70],
  [String.raw`"\u0036\u0030"`, 60],
  ['"$${a}" == "$\\u007ba}" ? 60 : 70', 60],
  ['local.a == "x\\n y\\n" ? 60 : 70', 60, 'locals {\na = <<-E\n  x\n   y\n  E\n}\n'],
  ['[{ a = [1, 2] }, { a = [3, 4] }].*.a[1][0]', 3],
  ['[for i, n in ["7", "8"] : i + 10][1]', 11],
  ['try(terraform_data.d[0].input, 70)', 70, other('count = 0', 'input = 60')],
  ['try(terraform_data.d[1].input, 70)', 60, other('count = 2', 'input = 60')],
  ['try(terraform_data.d[2].input, 70)', 70, other('count = 2', 'input = 60')],
  ['try(terraform_data.d["a"].input, 70)', 70, other('for_each = {}', 'input = 60')],
  ['try(terraform_data.d.input, 70)', 70, other('input = 60', 'lifecycle {\nenabled = false\n}')],
];

const rareExpressions: readonly Row[] = [
  ['ceil(100 / 3) + floor(7 / 2) + 7 % 4', 40],
  ['max(60, 1.5 * 30, min(900, "120"))', 120],
  ['var.v.a == "5" ? 60 : 864', 60, declare('map(any)', '{ a = 5, b = "x" }')],
  ['(true ? 1 : "a") == 1 ? 60 : 70', 70],
  ['tolist(toset(["7", "10"]))[0] * 10', 100],
  ['[for n in var.v : n][0]', 10, declare('set(number)', '[20, 10]')],
  ['try(var.v, 900)', '', declare('number', 'null')],
  ['try(true * 5, 70)', 70],
  ['try(1 < "a" ? 50 : 60, 70)', 70],
  ['try("a" ? 50 : 60, 70)', 70],
  ['try(tonumber("a"), 70)', 70],
  ['try(lookup(null, "a", 60), 70)', 70],
  ['try([{}.a, 60][1], 70)', 70],
  ['try(coalesce({}.a, 60), 70)', 70],
  ['try({ for n in [1, 1] : n => 60 }[1], 70)', 70],
  ['try(element([60], "x"), 70)', 70],
  ['try(coalesce(tostring(null), { a = 60 }).a, 70)', 70],
  ['length(terraform_data.d[*].id)', 20, other('count = 20')],
  ['try({ a = {}.b, a = 60 }.a, 70)', 70],
  ['try(merge(tostring(null), { a = 60 }).a, 70)', 70],
  ['try(toset([60])[0], 70)', 70],
  ['try(can({}.a) ? 50 : 60, 70)', 60],
  ['try("6${null}", 70)', 70],
  ['jsonencode("a") == "a" ? 60 : 70', 70],
  ['length(jsonencode({ a = 1 }))', 7],
  ['0.1 + 0.7 < 0.8 ? 60 : 70', 70],
  ['9007199254740993 - 9007199254740992', 1],
  ['coalesce([5, 6]...)', 5],
  ['length([{ a = [{ b = 1 }, { b = 2 }] }][*].a[*].b)', 1],
  ['"6 ${~ 0}"', 60],
  ['length(terraform_data.d[*].id)', 3, other('count = 3')],
  ['try(terraform_data.d[0].input, 70)', 70, other('count = abs(0)', 'input = 60')],
  ['(lower("A") == "b" ? { a = 1 } : null) != null ? 60 : 70', 70],
  ['lookup({ (lower("A")) = 60 }, "a", 70)', 60],
];

const main = declare('number', '1') + writeQueue('var.v');
const json = (value: unknown): string => JSON.stringify(value);

/** Files that set the variable to 10, 20 and so on. */
const assign = (...names: readonly string[]): Files => ({
  'main.tf': main,
  ...Object.fromEntries(
    names.map((name, index) => [
      name,
      name.endsWith('.json') ? json({ v: 10 * index + 10 }) : `v = ${10 * index + 10}`,
    ]),
  ),
});

const layOut = (
  value: number,
  files: Files,
  passed: readonly string[] = [],
  paths: readonly string[] = ['.'],
): Case => ({
  name: `${paths.join(' ')} with ${Object.keys(files).join(', ')}`,
  files,
  passed,
  paths,
  value: String(value),
});

const pass = (value: number, files: Files, ...passed: readonly string[]): readonly Case[] =>
  ['.', 'main.tf'].map((path) => layOut(value, files, passed, [path, ...passed]));

const shared = { ...assign('common.tfvars'), 'prod.tfvars': '' };

const commonLayouts: readonly Case[] = [
  layOut(20, assign('a.auto.tfvars.json', 'b.auto.tfvars')),
  layOut(20, assign('terraform.tfvars', 'terraform.tfvars.json')),
  layOut(20, assign('terraform.tfvars.json', 'a.auto.tfvars')),
  layOut(20, assign('Z.auto.tfvars', 'a.auto.tfvars')),
  layOut(10, assign('.hidden.auto.tfvars')),
  layOut(1, { ...assign('qa.tfvars'), 'prod.tfvars': '# Uses the defaults.' }, ['prod.tfvars']),
  layOut(10, assign('templates.auto.tfvars')),
  layOut(10, shared, ['common.tfvars', 'prod.tfvars']),
  layOut(10, shared, ['common.tfvars', 'prod.tfvars'], ['main.tf']),
  layOut(20, assign('common.tfvars', 'prod.tfvars'), ['common.tfvars', 'prod.tfvars']),
  layOut(10, { ...assign('common.tfvars', 'prod.tfvars'), 'qa.tfvars': '' }, ['common.tfvars', 'qa.tfvars'], ['.#qa']),
  layOut(10, assign('env/prod/queues.tfvars', 'env/staging/queues.tfvars'), ['env/prod/queues.tfvars']),
  layOut(10, assign('app-prod.tfvars.json', 'app-qa.tfvars.json'), ['app-prod.tfvars.json']),
  ...pass(10, shared, 'common.tfvars', 'prod.tfvars'),
  ...pass(10, assign('common.tfvars', 'prod.tfvars'), 'prod.tfvars', 'common.tfvars'),
  ...pass(10, assign('a.tfvars', 'b.tfvars', 'z.auto.tfvars'), 'b.tfvars', 'a.tfvars'),
  ...pass(10, assign('a.tfvars', 'b.tfvars'), 'a.tfvars', 'b.tfvars', 'a.tfvars'),
  ...pass(20, assign('prod.tfvars', 'qa.tfvars'), 'prod.tfvars', 'qa.tfvars'),
  ...pass(10, assign('eu.tfvars', 'us.tfvars'), 'eu.tfvars'),
  layOut(1, { ...assign('prod.tfvars'), 'qa.tfvars': '' }, ['qa.tfvars'], ['.#qa', 'prod.tfvars']),
  ...pass(1, { ...assign('env/qa/a.tfvars'), 'env/prod/a.tfvars': '' }, 'env/prod/a.tfvars'),
  ...pass(10, assign('sample.tfvars'), 'sample.tfvars'),
];

const rareLayouts: readonly Case[] = [
  layOut(10, { ...assign('sizes.tfvars'), 'prod.tfvars': '' }, ['sizes.tfvars', 'prod.tfvars']),
  layOut(10, { ...assign('prod-secrets.tfvars'), 'prod.tfvars': '' }, ['prod.tfvars', 'prod-secrets.tfvars']),
  layOut(10, assign('common.tfvars', 'shared.tfvars'), ['shared.tfvars', 'common.tfvars']),
  ...pass(1, shared, 'prod.tfvars'),
  ...pass(10, assign('terraform.tfvars', 'prod.tfvars'), 'prod.tfvars', 'terraform.tfvars'),
  layOut(
    70,
    {
      'main.tf': writeQueue('var.v == "true" ? 60 : 70'),
      'variables.tf': declare('bool', 'false'),
      'terraform.tfvars': 'v = "true"',
    },
    [],
    ['main.tf'],
  ),
];

const inModule = (value: number | string, expression: string, ...lines: readonly string[]): Case => ({
  name: `${expression} of a module with ${lines.join(', ')}`,
  files: {
    'main.tf': writeCall('m', './m', ...lines) + writeQueue(expression),
    'm/main.tf': declare('string', '60') + writeOutput('o', 'var.v'),
  },
  value: String(value),
});

const repeat = (value: string, expression: string, ...lines: readonly string[]): Case => ({
  name: `${expression} with ${lines.join(', ')}`,
  files: {
    'main.tf':
      declare('set(object({ k = string, n = number }))', '[{ k = "b", n = 20 }, { k = "a", n = 10 }]') +
      writeQueue(expression, ...lines),
  },
  value,
});

const jsonQueue = (value: unknown, rest: object = {}): object => ({
  aws_sqs_queue: { q: { message_retention_seconds: value, ...rest } },
});

const inJson = (name: string, value: number | string, content: object, files: Files = {}): Case => ({
  name: `JSON with ${name}`,
  files: { 'main.tf.json': json(content), ...files },
  value: String(value),
});

const commonStructures: readonly Case[] = [
  layOut(10, { 'main.tf': writeQueue(10), '.old_override.tf': writeQueue(20) }),
  layOut(10, { 'main.tf': writeQueue(10), '.old_override.tf': writeQueue(20) }, [], ['main.tf']),
  layOut(10, { 'main.tf': writeQueue(10), '.old.tf': writeQueue(20) }),
  layOut(40, { 'main.tf': writeQueue(10), 'a_override.tf': writeQueue(20), 'override.tf': writeQueue(40) }),
  layOut(20, { 'main.tf': main, 'override.tf': writeVariable('v', 'default = 20') }),
  layOut(20, { 'main.tf': writeQueue(10), 'override.tf.json': json({ resource: [jsonQueue(20)] }) }),
  layOut(20, { 'main.tf': `locals {\na = 10\n}\n${writeQueue('local.a')}`, 'override.tf': 'locals {\na = 20\n}\n' }),
  layOut(10, { 'main.tf': `locals {\na = 10\n}\n${writeQueue('local.a')}`, 'terragrunt.hcl': 'locals {\na = 20\n}\n' }),
  layOut(20, { ...inModule(60, 'module.m.o').files, 'm/override.tf': writeOutput('o', '20') }),
  layOut(60, { ...inModule(60, 'module.m.o').files, 'm/.old_override.tf': writeOutput('o', '20') }),
  inModule(172, 'try(module.m[0].o, 172)', 'count = 0'),
  inModule(172, 'try(module.m[1].o, 172)', 'count = 1'),
  inModule(60, 'try(module.m[0].o, 172)', 'count = 1'),
  layOut(20, {
    'main.tf': writeCall('m', './m', 'v = { a = { on = true }, b = { n = 20, on = true }, c = { on = false } }'),
    'm/main.tf':
      writeVariable('v', 'type = map(object({ n = optional(number), on = optional(bool, false) }))') +
      writeQueue(
        'each.value.n != null ? each.value.n : null',
        'for_each = true ? { for k, q in var.v : k => q if q.on == true } : {}',
      ),
  }),
  repeat('10 20', 'lookup(each.value, "n", 10)', 'for_each = true ? { a = { s = "x" }, b = { n = 20 } } : {}'),
  repeat('10 20', 'try(each.value.n, 10)', 'for_each = { a = { l = [1] }, b = { n = 20 } }'),
  repeat('10', 'try(merge({ n = 5 }, each.value).n, 7)', 'for_each = { a = { n = 10 } }'),
  layOut(20, {
    'main.tf': writeCall('m', './m', 'v = 20'),
    'm/main.tf':
      declare('number', 'null') +
      writeVariable('own', 'type = number', 'default = null') +
      writeQueue('try(coalesce(var.own, var.v), null)'),
  }),
  repeat('10 20', 'try(lookup(each.value, "n", 10), 7)', 'for_each = { a = {}, b = { n = 20 } }'),
  inModule(60, 'one(module.m[*].o)', 'count = 1'),
  inModule('', 'one(module.m[*].o)', 'count = 0'),
  inModule(10, 'module.m.o == "5" ? 10 : 20', 'v = 5'),
  inModule(7, 'module.m["b"].o', 'for_each = { a = 6, b = 7 }', 'v = each.value'),
  repeat('10 20', 'each.value', 'for_each = toset(["20", "10", "20"])'),
  repeat('10 20', 'each.key', 'for_each = true ? toset(["20", "10"]) : []'),
  repeat('10 20', 'each.value.n', 'for_each = { for q in var.v : q.k => q }'),
  repeat('10 20', 'each.key == "a" ? 10 : 20', 'for_each = toset([for q in var.v : q.k])'),
  repeat('10 20', '[10, 20][count.index]', 'count = 2'),
  repeat('', '10', 'count = false ? 1 : 0'),
  inJson('a reference', 10, { variable: { v: { default: 10 } }, resource: jsonQueue('${var.v}') }),
  inJson('arrays of blocks', 10, {
    '//': 'note',
    resource: [{ aws_sqs_queue: [{ q: [{ message_retention_seconds: 10 }] }] }],
  }),
  inJson('a count', '', { locals: { n: 0 }, resource: jsonQueue(10, { count: '${local.n}' }) }),
  inJson('a for_each', '10 20', { resource: jsonQueue('${each.value}', { for_each: { a: 10, b: 20 } }) }),
  inJson(
    'a type',
    10,
    { variable: { v: { type: 'map(string)', default: { a: 5 } } } },
    { 'q.tf': writeQueue('var.v.a == "5" ? 10 : 20') },
  ),
];

const rareStructures: readonly Case[] = [
  inModule(172, 'try(module.m[0].o, 172)', 'count = abs(0)'),
  inModule(3, 'length(module.m[*].o)', 'count = 3'),
  inJson('a function', 10, { locals: { a: '${lower("A")}' } }, { 'q.tf': writeQueue('local.a == "a" ? 10 : 20') }),
];

export const cases: readonly Case[] = [
  ...[...commonExpressions.map(toCase), ...commonLayouts, ...commonStructures].map((each) => ({
    ...each,
    mustBeExact: true,
  })),
  ...rareExpressions.map(toCase),
  ...rareLayouts,
  ...rareStructures,
];
