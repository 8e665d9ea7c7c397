// Compares filters in the JSON syntax that SNS, EventBridge and Lambda share.
import type { FilterValue } from '../model/inputs.ts';

const isObject = (value: FilterValue | undefined): value is ReadonlyMap<string, FilterValue> => value instanceof Map;

const isList = (value: FilterValue | undefined): value is readonly FilterValue[] => Array.isArray(value);

const toList = (value: FilterValue): readonly FilterValue[] => (isList(value) ? value : [value]);

const readOperand = (value: FilterValue, operator: string): FilterValue | undefined =>
  isObject(value) && value.size === 1 ? value.get(operator) : undefined;

const listBounds = (terms: readonly FilterValue[]): readonly (readonly [string, number])[] =>
  terms.flatMap((term, index) =>
    typeof term === 'string' && index % 2 === 0 ? [[term, Number(terms[index + 1])]] : [],
  );

/** Whether each bound of a range such as `[">", 0, "<=", 5]` follows from a bound of the narrower one. */
const containsRange = (wide: readonly FilterValue[], narrow: readonly FilterValue[]): boolean =>
  listBounds(wide).every(([operator, limit]) =>
    listBounds(narrow).some(([own, value]) => {
      if (value === limit) return operator.includes(own);
      const side = value > limit ? '>' : '<';
      return operator.startsWith(side) && (own === '=' || own.startsWith(side));
    }),
  );

/** Whether an operator, such as `{ "prefix": "order." }`, matches all that `narrow` does. Undefined for any other key. */
function applyOperator(operator: string, operand: FilterValue, narrow: FilterValue): boolean | undefined {
  const own = readOperand(narrow, operator);
  const text = own ?? narrow;
  const isText = typeof text === 'string' && typeof operand === 'string';
  switch (operator) {
    case 'prefix':
      return isText ? text.startsWith(operand) : undefined;
    case 'suffix':
      return isText ? text.endsWith(operand) : undefined;
    case 'equals-ignore-case':
      return isText ? text.toLowerCase() === operand.toLowerCase() : undefined;
    case 'exists':
      return own === undefined ? operand === true && !isObject(narrow) : own === operand;
    case 'numeric':
      return (
        (own !== undefined || typeof narrow === 'number') &&
        containsRange(toList(operand), toList(own ?? ['=', narrow]))
      );
    case 'anything-but':
      return own === undefined ? !isObject(narrow) && !matchesAll(operand, narrow) : matchesAll(own, operand);
    default:
      return undefined;
  }
}

/** Whether `wide` is known to match every message that `narrow` does. A list needs one match, and an object all. */
export function matchesAll(wide: FilterValue, narrow: FilterValue): boolean {
  if (isList(wide) || isList(narrow))
    return toList(narrow).every((one) => toList(wide).some((other) => matchesAll(other, one)));
  if (!isObject(wide)) return wide === narrow;
  return [...wide].every(([key, value]) => {
    const own = isObject(narrow) ? narrow.get(key) : undefined;
    return applyOperator(key, value, narrow) ?? (own !== undefined && matchesAll(value, own));
  });
}
