import { type MathNode, parse } from 'mathjs/number';
import { expect, test } from 'vitest';
import type { Sheet } from '../../../src/model/formula/compile.ts';
import { constants } from '../../../src/model/formula/constants.ts';
import { bills, demands, loads, unitOfCostInput } from '../cost/worksheets.ts';
import { unitOfInput } from '../random-inputs.ts';
import { sheets } from '../tables/scopes.ts';
import { dimensionOf, hasUnit } from './dimension-of.ts';

/** Most formulas are in every sheet, and parsing takes longer than the check. */
const trees = new Map<string, MathNode>();

function parseOnce(expression: string): MathNode {
  const tree = trees.get(expression) ?? parse(expression);
  trees.set(expression, tree);
  return tree;
}

function listWrongUnits({ figures }: Sheet, unitOfOther: (name: string) => string): readonly string[] {
  const units = new Map<string, string>([
    ...Object.entries(constants).map(([name, { unit }]) => [name, unit] as const),
    ...figures.map(({ id, unit }) => [id, unit] as const),
  ]);
  return figures
    .filter(
      ({ expression, unit }) => !hasUnit(parseOnce(expression), unit, (name) => units.get(name) ?? unitOfOther(name)),
    )
    .map(({ id, expression, unit }) => `${id} in ${unit}: ${expression}`);
}

test.each(sheets)('$name: the formulas of every table have their units', ({ sheet }) => {
  expect(listWrongUnits(sheet, unitOfInput)).toEqual([]);
});

test.each([...demands, ...loads, ...bills])(
  '$name: the provisioning, load or billing formulas have their units',
  ({ sheet }) => {
    expect(listWrongUnits(sheet, unitOfCostInput)).toEqual([]);
  },
);

test.each([
  ['rows / 2', 'row', true],
  ['rows / 2', 'B', false],
  ['rows + 1', 'row', false],
  ['0', 'B', true],
  ['0 * rows', 'B', false],
])('%s is in %s: %s', (expression, unit, expected) => {
  expect(hasUnit(parse(expression), unit, () => 'row')).toBe(expected);
});

test.each([
  ['inbox.rows + inbox.bytes', 'beside'],
  ['inbox.rows > 0 * inbox.window ? 1 : 0', 'beside'],
  ['1 > 0 ? inbox.rows : inbox.bytes', 'beside'],
  ['floor(inbox.rows)', 'beside'],
  ['total(inbox.rows, 1)', 'beside'],
])('a wrong formula is rejected: %s', (expression, message) => {
  const units = new Map([
    ['inbox.rows', 'row'],
    ['inbox.bytes', 'B'],
    ['inbox.window', 's'],
  ]);
  expect(() => dimensionOf(expression, (name) => units.get(name) ?? '1')).toThrow(message);
});
