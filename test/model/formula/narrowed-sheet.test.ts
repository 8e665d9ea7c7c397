import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { partialInputs, statedSheet } from '../random-inputs.ts';

const { inputs: names, figures, evaluate, narrowed } = statedSheet;
const ids = new Set(figures.map(({ id }) => id));

test('skipping the formulas that read absent inputs gives the same metrics, whatever the other inputs are', () => {
  fc.assert(
    fc.property(partialInputs(), fc.double({ min: 0.1, max: 10, noNaN: true }), (inputs, times) => {
      const numbers = names.map((name) => inputs[name] ?? Number.NaN);
      const absent = names.filter((_, index) => Number.isNaN(numbers[index]));
      const [whole, part] = [new Float64Array(figures.length), new Float64Array(figures.length)];
      evaluate(numbers, part);
      const changed = numbers.map((number) => number * times);
      evaluate(changed, whole);
      narrowed(ids, ids, absent)(changed, part);
      expect(part).toEqual(whole);
    }),
  );
});

test('the metrics that need an absent input are not evaluated', () => {
  const [whole, part] = [new Float64Array(figures.length), new Float64Array(figures.length)];
  const nothing = names.map(() => Number.NaN);
  evaluate(nothing, whole);
  // Skipped figures are read from the results, so the absent ones must be NaN there. The others get a marker.
  const before = whole.map((value) => (Number.isNaN(value) ? value : -1));
  part.set(before);
  narrowed(
    ids,
    ids,
    names,
  )(
    names.map(() => 1),
    part,
  );
  // A figure that is left out keeps what stands there: of a profile without inputs only constants are worked out.
  const workedOut = figures.filter((_, index) => !Object.is(part[index], before[index])).map(({ id }) => id);
  const constant = figures.filter((_, index) => !Number.isNaN(whole[index])).map(({ id }) => id);
  expect(workedOut).toEqual(constant);
});
