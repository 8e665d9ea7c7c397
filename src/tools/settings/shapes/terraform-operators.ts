// The operators of Terraform and its functions on numbers. Each returns undefined where Terraform would fail, or where
// its result is not certain.
import { isNull, type Node, type SettingScalar, textOf } from '../tree.ts';
import { isUnknown, readKey, toBoolean, toNumber } from './terraform-values.ts';

const arithmetic = new Map<string, (numbers: readonly number[]) => number | boolean>([
  ['operator +', ([left = 0, right = 0]) => left + right],
  ['operator -', ([left = 0, right]) => (right === undefined ? -left : left - right)],
  ['operator *', ([left = 0, right = 0]) => left * right],
  ['operator /', ([left = 0, right = 0]) => (left % right === 0 ? left / right : Number.NaN)],
  ['operator >', ([left = 0, right = 0]) => left > right],
  ['operator <', ([left = 0, right = 0]) => left < right],
  ['operator >=', ([left = 0, right = 0]) => left >= right],
  ['operator <=', ([left = 0, right = 0]) => left <= right],
  ['call max', (numbers) => numbers.reduce((most, each) => Math.max(most, each))],
  ['call min', (numbers) => numbers.reduce((least, each) => Math.min(least, each))],
]);

export function calculate(operation: string, values: readonly Node[]): number | boolean | undefined {
  const [left, right] = values;
  if (/^operator [!=]=$/.test(operation)) {
    const isEqual = left && right && compareForEquality(left, right);
    return isEqual === undefined ? undefined : isEqual === (operation === 'operator ==');
  }
  const truths = values.flatMap((value) => toBoolean(value) ?? []);
  if (truths.length === values.length) return applyLogic(operation, truths);
  // Terraform calculates with 512 bits, so a double is sure to agree with it only on integers.
  const numbers = values.map((value) => toNumber(value) ?? Number.NaN);
  const result = numbers.every(Number.isSafeInteger) ? arithmetic.get(operation)?.(numbers) : undefined;
  return typeof result === 'boolean' || Number.isSafeInteger(result) ? result : undefined;
}

function applyLogic(operation: string, truths: readonly boolean[]): boolean | undefined {
  if (operation === 'operator &&') return !truths.includes(false);
  if (operation === 'operator ||') return truths.includes(true);
  return operation === 'operator !' ? truths.includes(false) : undefined;
}

/**
 * A map, a list or a resource identifier is compared only with null and "". Modules use such comparisons to test for
 * optional arguments.
 */
function compareForEquality(left: Node, right: Node): boolean | undefined {
  if (isUnknown(left) || isUnknown(right)) return undefined;
  if (isNull(left) || isNull(right)) return isNull(left) && isNull(right);
  if (left.kind === 'scalar' && right.kind === 'scalar' && readKey(left) !== undefined && readKey(right) !== undefined)
    return compareScalars(left, right);
  return textOf(left) === '' || textOf(right) === '' ? false : undefined;
}

/** Values of different types are never equal. */
function compareScalars(left: SettingScalar, right: SettingScalar): boolean | undefined {
  const [one, other] = [left.value, right.value];
  if (left.isLoose === true || right.isLoose === true)
    return String(one) === String(other) || Number(one) === Number(other) ? undefined : false;
  if (typeof one === 'string' && typeof other === 'string') return one.normalize() === other.normalize();
  return one === other && typeof one === 'number' && !Number.isSafeInteger(one) ? undefined : one === other;
}
