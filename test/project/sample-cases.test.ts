import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { byEffort, isExhaustive } from '../effort.ts';
import { combine, cover, rotateCases, selectPairs, takeTurns } from '../sample-cases.ts';

const count = (length: number) => Array.from({ length }, (_, at) => at);
const listPairs = (cases: readonly number[][]) =>
  new Set(cases.flatMap((each) => combine(count(4), count(4)).map(([a, b]) => [a, each[a], b, each[b]].join())));

test('a pairwise selection covers every pair of values, even if the cases are not a full Cartesian product', () => {
  const lists = fc.array(fc.array(fc.nat(3), { minLength: 4, maxLength: 4 }), { size: 'medium' });
  fc.assert(
    fc.property(lists, (cases) => {
      expect(listPairs(cover(cases, Object.values, 'pairs'))).toEqual(listPairs(cases));
    }),
  );
});

test('a pairwise selection is less than 30% larger than the product of the two longest lists', () => {
  const cases = combine(count(5), count(7), count(3), count(5), count(3));
  expect(cover(cases, Object.values, 'pairs').length).toBeLessThan(1.3 * 7 * 5);
});

test('a rotation repeats the shorter list evenly', () => {
  expect(cover(combine(count(5), ['a', 'b']), Object.values, 'values').join(' ')).toBe('0,a 1,b 2,a 3,b 4,a');
});

test('an exhaustive run keeps every combination', () => {
  const cases = combine(count(3), count(3), count(3));
  for (const select of [selectPairs, rotateCases]) expect(select(cases).length === 27).toBe(isExhaustive);
});

describe('suites that divide their cases between subjects', () => {
  const ran: string[] = [];

  describe.each(['a', 'b', 'other'])('on %s', (subject) => {
    const it = takeTurns(subject, ['a', 'b']);
    const record = (at: number) => expect(ran.push(`${subject}${at}`)).toBeGreaterThan(0);
    it('run a single case', () => record(0));
    it.each([1, 2])('run case %i of a list', record);
  });

  test('together run every case, and run all cases on a subject outside the group', () => {
    expect(ran.join(' ')).toBe(`${byEffort('a0 a2 b1', 'a0 a1 a2 b0 b1 b2')} other0 other1 other2`);
  });
});
