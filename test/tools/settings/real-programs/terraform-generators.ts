// Generates Terraform expressions and layouts of variable files.
import fc from 'fast-check';
import { type Configuration, writeQueue, writeVariable } from './terraform-cases.ts';

/** What the expressions refer to. `local.u*` have values that our reader does not know. */
export const declarations = [
  ...[
    ['n', 'number', '"12"'],
    ['s', 'string', '7'],
    ['b', 'bool', '"true"'],
    ['none', 'string', 'null'],
    ['list', 'list(string)', '[3, "20", 3]'],
    ['empty', 'list(string)', '[]'],
    ['set', 'set(string)', '["7", "10", "7"]'],
    ['numbers', 'set(number)', '[20, 3]'],
    ['map', 'map(string)', '{ a = 1, c = true }'],
    ['mixed', 'map(any)', '{ a = 2, b = "5" }'],
    ['object', 'object({ a = optional(number, "4"), b = optional(string) })', '{ c = 1 }'],
  ].map(([name = '', type, value]) => writeVariable(name, `type = ${type}`, `default = ${value}`)),
  'locals {\nun = abs(2)\nus = lower("A")\nub = lower("A") == "a"\nul = setunion(["2", "1"])\n}\n',
  'resource "terraform_data" "off" {\ncount = 0\ninput = 8\n}\n',
  'resource "terraform_data" "two" {\ncount = 2\ninput = 9\n}\n',
].join('');

type Text = fc.Arbitrary<string>;

/** Fills the template with generated parts. */
const write = (parts: TemplateStringsArray, ...values: readonly Text[]): Text =>
  fc.tuple(...values).map((texts) => String.raw({ raw: parts }, ...texts));

const either = (...texts: readonly string[]): Text => fc.constantFrom(...texts);

const leaves = {
  number: either(
    '0',
    '1',
    '2',
    '3',
    '7',
    '60',
    '0.5',
    '0.1',
    '1.1',
    '"2"',
    'var.n',
    'var.s',
    'var.object.a',
    'var.mixed.a',
    'local.un',
    'terraform_data.two[1].input',
  ),
  text: either('"a"', '"b"', '""', '" "', '"1"', '"7"', '"true"', 'var.s', 'var.map.a', 'var.map.c', 'local.us'),
  truth: either('true', 'false', 'true', 'false', '"true"', 'var.b', 'local.ub'),
  list: either(
    '[]',
    '[2, 1, 2]',
    '[1, "7"]',
    '["b", "a"]',
    'var.list',
    'var.empty',
    'var.set',
    'var.numbers',
    'local.ul',
    'terraform_data.off[*].input',
    'terraform_data.two[*].input',
  ),
  map: either('{}', '{ a = 1, b = 2 }', '{ a = 1, b = "x" }', 'var.map', 'var.mixed', 'var.object'),
  hole: either(
    'null',
    'var.none',
    'var.object.b',
    'var.map.z',
    'terraform_data.off[0].input',
    'terraform_data.two[2].input',
  ),
};

type Kind = Exclude<keyof typeof leaves, 'hole'>;

/** Mostly an expression of the kind. The others try conversions and failures. */
const generate = (kind: Kind, depth: number): Text =>
  fc.oneof(
    { weight: 1, arbitrary: fc.oneof(...Object.values(leaves)) },
    { weight: 5, arbitrary: leaves[kind] },
    ...(depth === 0 ? [] : [{ weight: 10, arbitrary: fc.constant(null).chain(() => combine(kind, depth - 1)) }]),
  );

function combine(kind: Kind, depth: number): Text {
  const [number, text, truth] = [generate('number', depth), generate('text', depth), generate('truth', depth)];
  const [list, map, own] = [generate('list', depth), generate('map', depth), generate(kind, depth)];
  const [plain, key] = [fc.oneof(number, text, truth), either('"a"', '"b"', '"z"')];
  const choices = [
    write`(${truth} ? ${own} : ${own})`,
    write`(${truth} ? ${own} : ${truth} ? ${own} : ${own})`,
    write`${either('try', 'coalesce')}(${fc.oneof(own, leaves.hole)}, ${own})`,
  ];
  const items = [
    write`(${list})[${either('0', '1', '"1"', '5')}]`,
    write`(${map})[${key}]`,
    write`lookup(${map}, ${key}, ${own})`,
    write`element(${list}, ${number})`,
    write`one(${list})`,
  ];
  const forms: Readonly<Record<Kind, readonly Text[]>> = {
    number: [
      ...items,
      write`(${number} ${either('+', '-', '*', '/', '%')} ${number})`,
      write`${number} ${either('+', '-', '*')} ${number} ${either('*', '/', '%')} ${either('', '', '-')}${leaves.number}`,
      write`${either('max', 'min')}(${number}, ${number})`,
      write`${either('ceil', 'floor', 'tonumber')}(${number})`,
      write`length(${fc.oneof(list, map)})`,
    ],
    text: [
      ...items,
      write`"\${${plain}}${either('', ' ', '0')}"`,
      write`tostring(${plain})`,
      write`join("", ${list})`,
      write`jsonencode(${fc.oneof(plain, map)})`,
    ],
    truth: [
      write`(${plain} ${either('==', '!=')} ${plain})`,
      write`(${fc.oneof(...items, number)} == ${either('1', '"1"', '2', '"2"', '7', '"7"', 'null', '""')})`,
      write`(${number} ${either('<', '<=', '>', '>=')} ${number})`,
      write`${truth} ${either('&&', '||')} ${either('', '!')}${truth}`,
      write`${either('tobool', 'can')}(${truth})`,
    ],
    list: [
      write`[${plain}, ${plain}]`,
      write`${either('toset', 'tolist')}(${list})`,
      write`concat(${list}, ${list})`,
      write`flatten([${list}, ${list}])`,
      write`[for k, x in ${fc.oneof(list, map)} : ${either('k', 'x', 'x * 2')} if ${fc.oneof(truth, either('x != 2'))}]`,
      write`[${map}, ${map}]${either('[*]', '.*')}.a`,
      write`(${fc.oneof(number, list)})[*]`,
    ],
    map: [
      write`{ a = ${plain}, (${text}) = ${plain} }`,
      write`tomap(${map})`,
      write`merge(${map}, ${map})`,
      write`{ for k, x in ${fc.oneof(list, map)} : ${either('k', 'x')} => ${either('k', 'x')} }`,
    ],
  };
  return fc.oneof(...choices, ...forms[kind]);
}

export const expressions: Text = fc
  .integer({ min: 1, max: 2 })
  .chain((depth) => fc.oneof(combine('number', depth), write`${combine('truth', depth)} ? 11 : 22`))
  .chain((expression) => either(expression, `try(${expression}, 999)`));

const automatic = [
  'terraform.tfvars',
  'terraform.tfvars.json',
  'a.auto.tfvars',
  'a.auto.tfvars.json',
  'B.auto.tfvars.json',
  'b.auto.tfvars',
  '.c.auto.tfvars',
];
const optional = ['common.tfvars', 'sizes.tfvars.json', 'prod.tfvars', 'env/staging.tfvars', 'dev.tfvars'];

/** Each file sets the variable to a value of its own, or sets nothing. */
export const layouts: fc.Arbitrary<Configuration> = fc
  .record({
    loaded: fc.subarray(automatic, { maxLength: 4 }),
    others: fc.shuffledSubarray(optional),
    silent: fc.subarray([...automatic, ...optional]),
    isNamed: fc.boolean(),
    path: either('.', 'main.tf'),
  })
  .map(({ loaded, others, silent, isNamed, path }) => {
    const names = [...new Set([...loaded, ...others, ...(isNamed ? [] : ['prod.tfvars'])])];
    const writeFile = (name: string, index: number): [string, string] => {
      const [none, some] = name.endsWith('.json') ? ['{}', `{"v": ${index + 2}}`] : ['', `v = ${index + 2}`];
      return [name, silent.includes(name) ? none : some];
    };
    // Without named files, the deployment is taken to pass the files that are no stage, and then that of production.
    const passed = isNamed ? others : optional.slice(0, 3).filter((name) => names.includes(name));
    const paths = [path, ...(isNamed ? others : [])];
    return {
      name: `${paths.join(' ')} with ${names.join(', ')}`,
      files: {
        'main.tf': writeVariable('v', 'default = 1') + writeQueue('var.v'),
        ...Object.fromEntries(names.map(writeFile)),
      },
      paths,
      passed,
      mustBeExact: isNamed || !names.includes('sizes.tfvars.json'),
    };
  });
