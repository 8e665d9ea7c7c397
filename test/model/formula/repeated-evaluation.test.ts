import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { partialInputs, statedSheet } from '../random-inputs.ts';

const { inputs: names, figures, evaluate, narrowed } = statedSheet;
const ids = figures.map(({ id }) => id);

it('computing only the formulas whose operands changed gives the same metrics as computing all', () => {
  const evaluateAll = narrowed(ids, new Set(ids));
  const changes = fc.array(fc.nat(names.length - 1), { minLength: 1, maxLength: 20, size: 'max' });
  fc.assert(
    fc.property(partialInputs(), partialInputs(), changes, (first, second, indexes) => {
      const numbers = names.map((name) => first[name] ?? Number.NaN);
      const [some, all] = [new Float64Array(ids.length), new Float64Array(ids.length)];
      for (const index of indexes) {
        numbers[index] = second[names[index] ?? ''] ?? Number.NaN;
        evaluate(numbers, some);
        evaluateAll(numbers, all);
        expect(ids.filter((_, at) => !Object.is(some[at], all[at]))).toEqual([]);
      }
    }),
  );
});
