import { expect, it } from 'vitest';
import { compileSheet } from '../../../src/model/formula/compile.ts';
import { splitExpression } from '../../../src/model/formula/shape.ts';

const compile = (expression: string) =>
  compileSheet(new Map([['a.result', { label: '', unit: '1', expression, note: '', source: '' }]]), () => true);

it('the shape of an expression replaces ids with numbered slots, and keeps constants, functions and numbers', () => {
  expect(
    splitExpression('either(inbox.rows, 0.5) * secondsPerDay / (table.mysql.p99 + inbox.rows + 1.5e3)'),
  ).toMatchObject({
    shape: 'either($0, 0.5) * secondsPerDay / ($1 + $0 + 1.5e3)',
    reads: ['inbox.rows', 'table.mysql.p99'],
  });
});

it('formulas with the same shape each read their own ids', () => {
  const results = ['a.x / a.y', 'a.y / a.x'].map((expression) => {
    const { inputs, evaluate } = compile(expression);
    const figures = new Float64Array(1);
    evaluate(
      inputs.map((name) => (name === 'a.x' ? 8 : 2)),
      figures,
    );
    return figures[0];
  });
  expect(results).toEqual([4, 0.25]);
});

it('a shape that was not generated is rejected', () => {
  expect(() => compile('a.x * 123456')).toThrow('No generated formula for a.x * 123456.');
});
