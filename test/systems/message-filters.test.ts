import { describe, expect, it } from 'vitest';
import type { FilterValue } from '../../src/model/inputs.ts';
import { matchesAll } from '../../src/systems/message-filters.ts';

type Rule = string | number | Readonly<Record<string, string | boolean | readonly (string | number)[]>>;

/** A second derivation: whether one value passes a rule, as the SNS manual defines its operators. */
function passes(rule: Rule, value: string | number | undefined): boolean {
  if (typeof rule !== 'object') return rule === value;
  const [[operator, operand] = []] = Object.entries(rule);
  if (operator === 'exists') return operand === (value !== undefined);
  if (value === undefined) return false;
  const terms = [operand].flat();
  if (operator === 'anything-but') return !terms.includes(value);
  if (operator === 'prefix') return typeof value === 'string' && value.startsWith(String(operand));
  if (operator === 'suffix') return typeof value === 'string' && value.endsWith(String(operand));
  return (
    typeof value === 'number' &&
    terms.every((term, index) => {
      const limit = Number(terms[index + 1]);
      const results = {
        '>': value > limit,
        '>=': value >= limit,
        '<': value < limit,
        '<=': value <= limit,
        '=': value === limit,
      };
      return index % 2 === 1 || Object.entries(results).some(([sign, holds]) => sign === term && holds);
    })
  );
}

const values = [undefined, 'a', 'ab', 'abc', 'b', 'bb', 'cb', 'z', -1, 0, 0.5, 1, 1.5, 2, 3];
const ranges = ['>', '>=', '<', '<=', '='].flatMap((sign) => [0, 1, 2].map((limit) => ({ numeric: [sign, limit] })));
const rules: readonly Rule[] = [
  'a',
  'ab',
  'b',
  1,
  ...ranges,
  { numeric: ['>', 0, '<=', 2] },
  { prefix: 'a' },
  { prefix: 'ab' },
  { suffix: 'b' },
  { suffix: 'ab' },
  { 'anything-but': 'a' },
  { 'anything-but': ['a', 'b'] },
  { exists: true },
  { exists: false },
];

const toFilter = (rule: Rule): FilterValue => (typeof rule === 'object' ? new Map(Object.entries(rule)) : rule);
const kindOf = (rule: Rule): string => (typeof rule === 'object' ? Object.keys(rule).join() : 'value');

describe('a wider filter', () => {
  const pairs = rules.flatMap((wide) =>
    rules.map((narrow) => ({
      wide,
      narrow,
      claimed: matchesAll([toFilter(wide)], [toFilter(narrow)]),
      isWider: values.every((value) => !passes(narrow, value) || passes(wide, value)),
    })),
  );

  it('is never claimed if some message would no longer match', () => {
    expect(pairs.filter(({ claimed, isWider }) => claimed && !isWider)).toEqual([]);
  });

  it('is recognized if it keeps its operator, or replaces a plain value', () => {
    const plain = pairs.filter(({ wide, narrow }) => [kindOf(wide), 'value'].includes(kindOf(narrow)));
    expect(plain.filter(({ claimed, isWider }) => !claimed && isWider)).toEqual([]);
  });
});
