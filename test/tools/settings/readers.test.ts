import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readSyntax } from '../../../src/tools/settings/syntax.ts';
import { at, type Node } from '../../../src/tools/settings/tree.ts';
import { readSettings } from './read-settings.ts';

const read = (name: string, text: string) => readSettings([{ name, bytes: Buffer.from(text) }]);

function toValue(node: Node | undefined): unknown {
  if (node?.kind === 'list') return node.items.map(toValue);
  if (node?.kind === 'mapping') return Object.fromEntries(node.entries.map(({ key, value }) => [key, toValue(value)]));
  return node?.kind === 'scalar' ? node.value : node?.kind;
}

const queue = (properties: string): string =>
  `Metadata:\n  shared: &shared\n    MessageRetentionPeriod: 3600\nResources:\n  Q:\n    Type: AWS::SQS::Queue\n    Properties:\n      ${properties}\n`;

test.each([
  ['MessageRetentionPeriod: 864000\n      <<: *shared', 864_000, 8],
  ['<<: *shared\n      MessageRetentionPeriod: 864000', 864_000, 9],
  ['<<: *shared', 3600, 3],
])('a queue with %j keeps messages for %d s, set on line %d', async (properties, seconds, line) => {
  const { values, dead } = await read('queue.yaml', queue(properties));
  expect(values.find(({ input }) => input === 'source.retention')).toMatchObject({ value: seconds, place: { line } });
  expect(dead).toEqual([]);
});

test.each([
  ['    consumer:\n      group-id: orders\n', 500],
  ['    client-id: orders\n', 10],
])('a merge into spring.kafka, followed by %j, gives max-poll-records %s', async (own, records) => {
  const text = `base: &base\n  consumer:\n    max-poll-records: 10\nspring:\n  kafka:\n    <<: *base\n${own}`;
  const { layer } = await read('application.yaml', text);
  expect([layer.get('consumer.offsetReset')?.value, layer.get('consumer.fetch')?.value]).toEqual(['latest', records]);
});

test('an alias without an anchor is rejected at its line', async () => {
  const { faults } = await read('queue.yaml', queue('MessageRetentionPeriod: *ten_days'));
  expect(faults).toMatchObject([{ place: 'queue.yaml:8', message: expect.stringContaining('anchor') }]);
});

test('merge keys and aliases give the values that the yaml package gives', async () => {
  const alias = fc.constantFrom('*x ', '*y ');
  const { map } = fc.letrec<Record<'map' | 'value', string>>((tie) => ({
    value: fc.oneof({ maxDepth: 2 }, fc.nat(99).map(String), alias, tie('map')),
    map: fc
      .uniqueArray(
        fc.oneof(
          fc.tuple(fc.constantFrom('a', 'b', 'c'), tie('value')),
          fc.tuple(
            fc.constant('<<'),
            fc.oneof(
              alias,
              fc.tuple(alias, alias).map((both) => `[${both.join()}]`),
            ),
          ),
        ),
        { selector: ([key]) => key, maxLength: 3 },
      )
      .map((entries) => `{ ${entries.map((entry) => entry.join(': ')).join(', ')} }`),
  }));
  for (const [x, y, z] of fc.sample(fc.tuple(map, map, map), { seed: 1, numRuns: 200 })) {
    // Each anchor is defined twice, and refers only to the other one.
    const text = `p: &x { a: 1, b: { c: 2 } }\nq: &y ${x.replaceAll('*y', '*x')}\nr: &x ${y.replaceAll('*x', '*y')}\ns: ${z}\n`;
    const [root] = await readSyntax('yaml', text, 'a.yaml');
    expect([text, toValue(root)]).toEqual([text, parse(text, { merge: true, maxAliasCount: -1 })]);
  }
});

test.each([
  ['a.yaml', `Description: |\n  ${'-'.repeat(70)} queue\n${queue('<<: *shared')}`],
  ['a.yaml', `Description: |\n${'  printf "\\033[32mok\\033[0m"\n'.repeat(40)}${queue('<<: *shared')}`],
  ['a.yaml', `${'# [ {\n'.repeat(70)}Description: "${'['.repeat(70)}"\n${queue('<<: *shared')}`],
  ['a.json', `${'// [ {\n'.repeat(70)}${JSON.stringify(parse(queue('MessageRetentionPeriod: 3600')))}`],
])('the flat file %s is read whatever its text and comments hold', async (name, text) => {
  const { faults, layer } = await read(name, text);
  expect([faults, layer.get('source.retention')?.value]).toEqual([[], 3600]);
});

test.each([
  ['lists', (depth: number) => `${'- '.repeat(depth)}1`],
  ['brackets', (depth: number) => `${'['.repeat(depth)}1${']'.repeat(depth)}`],
  [
    'mappings',
    (depth: number) => `${Array.from({ length: depth }, (_, index) => `${' '.repeat(index)}a:`).join('\n')} 1`,
  ],
])('YAML can nest 64 levels of %s, and no more', async (_kind, write) => {
  expect(await readSyntax('yaml', write(64), 'a.yaml')).toHaveLength(1);
  for (const depth of [65, 2000]) await expect(readSyntax('yaml', write(depth), 'a.yaml')).rejects.toThrow(/64 levels/);
});

test.each([
  ['KEY=1200\nNOTE="it was\nKEY=5\n"\n', '1200', 1],
  ["NOTE='it was\nKEY=5'\n\nexport KEY = 1200 # tuned\n", '1200', 4],
  ['KEY=5\nKEY: 1200\n', '1200', 2],
  ['EMPTY:\nKEY=1200\n', '1200', 2],
  ['KEY="{\\"a\\": 1}"\n', '{"a": 1}', 1],
  ['KEY="a\nb=c"\n', 'a\nb=c', 1],
])('the .env file %j sets %j on line %d', async (text, value, line) => {
  const [root] = await readSyntax('env', text, '.env');
  expect(at(root, 'KEY')).toMatchObject({ value, place: { line } });
});

test.each([
  ['[a]\nx = 1\n[b] ; second\nx = 2\n[a]\ny = 3\n', { a: { x: '1', y: '3' }, b: { x: '2' } }],
  ['[a]\n  x = 1\n  y = 2\n', { a: { x: '1', y: '2' } }],
  ['[a]\nnote = it was\n  x = 5\ny = 2\n', { a: { note: 'it was', x: 'unresolved', y: '2' } }],
])('the INI file %j has %j', async (text, expected) => {
  expect(toValue((await readSyntax('ini', text, 'a.ini'))[0])).toEqual(expected);
});

test('a YAML file that starts with a flow mapping is not taken for JSON', async () => {
  const { faults, layer } = await read('application.yml', '{}\n---\nspring.kafka.consumer.max-poll-records: 77\n');
  expect([faults, layer.get('consumer.fetch')?.value]).toEqual([[], 77]);
});
