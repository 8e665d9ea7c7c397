import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { extractBudgetStatements } from '../../src/gate/index.ts';
import { inputAt, inputPaths, type Profile } from '../../src/model/inputs.ts';
import { isProfile } from '../../src/profile/index.ts';
import { isListInput } from '../../src/profile/input-tree.ts';
import { profileJsonSchema } from '../../src/profile/json-schema.ts';
import { sections } from '../../src/profile/keys.ts';
import { readPriceFile } from '../../src/profile/prices/read.ts';
import { writeValue } from '../../src/profile/written-value.ts';
import { violations } from './schema-check.ts';
import { faultsOf, load } from './sources.ts';

const schema = profileJsonSchema();
const rate = 'throughput: 5/s\n';
const listValues = ({ inputs }: Profile): unknown => [...inputs.values()].map(({ path, value }) => [path, value]);

describe('$schema', () => {
  test.each([`$schema: ./profile.schema.json\n${rate}`, '{"$schema": "./profile.schema.json", "throughput": "5/s"}'])(
    'is ignored in %j',
    (text) => {
      expect(listValues(load(text))).toEqual(listValues(load(rate)));
      expect(violations(schema, parse(text))).toEqual([]);
    },
  );

  test('is a key only at the top level', () => {
    expect(faultsOf(`${rate}inbox: {$schema: a.json}`)[0]?.message).toBe('"$schema" is not a key of inbox');
  });

  test('does not hide the typo of the only other key', () => {
    expect(faultsOf('$schema: a.json\nzebra: 5/s')[0]?.message).toBe('"zebra" is not a key of a profile');
  });

  test.each([
    ['{"$schema": "profile.schema.json", "window": "7d"}', true],
    ['{"$schema": "profile.schema.json", "extends": ["telemetry"], "window": "7d"}', true],
    ['{"$schema": "renovate-schema.json", "extends": ["config:recommended"]}', false],
  ])('leaves %s recognizable', (text, expected) => {
    expect(isProfile({ name: 'a.json', text })).toBe(expected);
  });

  test('is ignored in a budget file and a price file', () => {
    const budgets = extractBudgetStatements({ name: 'a', text: '{"$schema": "a.json", "budgets": ["size <= 1 GB"]}' });
    expect(budgets).toMatchObject([{ expression: 'size <= 1 GB' }]);
    expect(readPriceFile({ name: 'a', text: '$schema: a.json\ndiscount: 20%' }).content.discount).toBe(0.2);
  });
});

describe('an emptied section', () => {
  const lists = inputPaths.filter((path) => {
    const declaration = inputAt(path);
    return declaration !== undefined && isListInput(declaration);
  });

  test.each([...sections, ...lists])('%s counts as not written', (path) => {
    const keys = path.split('.').map((key, depth) => `${'  '.repeat(depth)}${key}:\n`);
    const text = `${keys.join('')}${'  '.repeat(keys.length)}# key: value\n${rate}`;
    expect(listValues(load(text))).toEqual(listValues(load(rate)));
    expect(violations(schema, parse(text))).toEqual([]);
  });

  test('needs no comment, and may be null in JSON', () => {
    for (const text of [`${rate}budgets:\ninbox:`, '{"throughput": "5/s", "budgets": null, "inbox": null}'])
      expect(listValues(load(text))).toEqual(listValues(load(rate)));
  });

  test('keeps inherited budgets, which only an empty list replaces', () => {
    const files = { 'base.yaml': `${rate}budgets: [size <= 1 GB]` };
    const read = (text: string): unknown =>
      load(`extends: base.yaml\n${text}`, {}, { files }).inputs.get('budgets')?.value;
    expect(read('budgets:')).toEqual([{ expression: 'size <= 1 GB' }]);
    expect(read('budgets: []')).toEqual([]);
  });

  test.each(['window:', 'inbox:\n  window:', 'database:', 'source:', 'effect: # to be decided', 'cost:', 'from:'])(
    '%j is a missing value instead',
    (line) => {
      expect(faultsOf(rate + line)[0]?.message).toMatch(/^has no value/);
    },
  );

  test('is an error in a flag', () => {
    const flags = [{ flag: '--set', path: 'budgets', text: '' }];
    expect(faultsOf(rate, { flags })[0]?.message).toBe('has no value');
  });

  test.each(['budgets:\n  # - size <= 1 GB\n', '{"budgets": []}'])('%j is a budget file without budgets', (text) => {
    expect(extractBudgetStatements({ name: 'budgets.yaml', text })).toEqual([]);
  });

  test('is empty in a price file, where a price still needs a value', () => {
    const read = (text: string): unknown => readPriceFile({ name: 'prices.yaml', text }).content;
    expect(read('services:')).toEqual({ services: {} });
    expect(read('services: {a: , b: {prices: , rules: , instances: {large: }}}')).toEqual({
      services: { a: {}, b: { prices: {}, rules: {}, instances: { large: {} } } },
    });
    expect(() => read('services: {a: {prices: {storage: }}}')).toThrow('must be a number');
    expect(() => read('discount:')).toThrow('must be a fraction');
  });

  test.each(['inbox:\n  # window: 7d\n', 'inbox: null\n', 'inbox: ~ # later\n', '{"inbox": null}', '{inbox: }'])(
    '%j takes a value from --write',
    (text) => {
      const update = { path: 'inbox.rowSize', value: '90 B', comment: 'measured', commentPrefix: 'measured' };
      expect(parse(writeValue('a.yaml', text, update))).toEqual({ inbox: { rowSize: '90 B' } });
    },
  );
});
