// The operators of Terraform and its functions on numbers. Each returns undefined where Terraform would fail, or where
// its result is not certain.
import { type Node, type SettingScalar, textOf } from '../tree.ts';
import { isNull, isUnknown, readKey, toBoolean, toNumber } from './terraform-values.ts';

/** Terraform calculates with 512 bits. A double gives the same results for integers and for fractions such as 0.25. */
const isExact = (value: number): boolean =>
  Number.isInteger(value * 64) && Math.abs(value) < (Number.isInteger(value) ? 2 ** 46 : 2 ** 20);

export function calculate(operation: string, values: readonly Node[]): number | boolean | undefined {
  const [left, right] = values;
  if (/^operator [!=]=$/.test(operation)) {
    const isEqual = left && right && compareForEquality(left, right);
    return isEqual === undefined ? undefined : isEqual === (operation === 'operator ==');
  }
  const truths = values.flatMap((value) => toBoolean(value) ?? []);
  if (truths.length === values.length) return applyLogic(operation, truths);
  const numbers = values.flatMap((value) => toNumber(value) ?? []);
  if (numbers.length < values.length) return undefined;
  return applyOrder(operation, numbers) ?? (numbers.every(isExact) ? applyArithmetic(operation, numbers) : undefined);
}

function applyLogic(operation: string, truths: readonly boolean[]): boolean | undefined {
  if (operation === 'operator &&') return !truths.includes(false);
  if (operation === 'operator ||') return truths.includes(true);
  return operation === 'operator !' ? truths.includes(false) : undefined;
}

/** The operations for which a rounded operand is good enough. */
function applyOrder(operation: string, numbers: readonly number[]): number | boolean | undefined {
  const [left = Number.NaN, right] = numbers;
  if (left === right && !isExact(left)) return undefined;
  switch (operation) {
    case 'operator -':
      return right === undefined ? -left : undefined;
    case 'operator >':
      return left > Number(right);
    case 'operator <':
      return left < Number(right);
    case 'operator >=':
      return left >= Number(right);
    case 'operator <=':
      return left <= Number(right);
    case 'call max':
      return numbers.reduce((most, each) => Math.max(most, each));
    case 'call min':
      return numbers.reduce((least, each) => Math.min(least, each));
    case 'call ceil':
      return Math.ceil(left) + 0;
    case 'call floor':
      return Math.floor(left) + 0;
    default:
      return undefined;
  }
}

function applyArithmetic(
  operation: string,
  [left = Number.NaN, right = Number.NaN]: readonly number[],
): number | undefined {
  const keepExact = (value: number): number | undefined => (isExact(value) ? value : undefined);
  switch (operation) {
    case 'operator +':
      return keepExact(left + right);
    case 'operator -':
      return keepExact(left - right);
    case 'operator *':
      return keepExact(left * right);
    case 'operator /':
      return right === 0 ? undefined : left / right;
    case 'operator %':
      return Number.isInteger(left) && Number.isInteger(right) ? keepExact((left % right) + 0) : undefined;
    default:
      return undefined;
  }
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
  return one === other && typeof one === 'number' && !isExact(one) ? undefined : one === other;
}
