import { type Node, type Place, scalar, textOf, unresolved } from '../tree.ts';

/** A text with holes: resources keep their ids in it, so that an ARN made of parts still names its queue. */
export function template(values: readonly Node[], place: Place): Node {
  const [only] = values;
  if (values.length === 1 && only !== undefined) return only;
  const variables = values.flatMap((value) => (value.kind === 'unresolved' ? value.variables : []));
  if (values.some((value) => value.kind === 'unresolved')) {
    const pseudo = values.flatMap((value) => (value.kind === 'resource' ? [value.id] : []));
    return unresolved(`${variables[0] ?? 'a variable'} is not set in these files`, place, [...variables, ...pseudo]);
  }
  const from = values
    .map((value) => (value.kind === 'scalar' ? value.from : undefined))
    .find((origin) => origin !== undefined);
  const text = values.map((value) => (value.kind === 'resource' ? `<${value.id}>` : (textOf(value) ?? ''))).join('');
  return scalar(text, place, from);
}

export function calculated(
  operation: string,
  numbers: readonly number[],
  values: readonly Node[],
): number | boolean | string | undefined {
  const [left = Number.NaN, right = Number.NaN] = numbers;
  const texts = values.map((value) => textOf(value));
  const number = (value: number): number | undefined => (Number.isFinite(value) ? value : undefined);
  switch (operation) {
    case 'operator +':
      return number(left + right);
    case 'operator -':
      return number(numbers.length === 1 ? -left : left - right);
    case 'operator *':
      return number(left * right);
    case 'operator /':
      return number(left / right);
    case 'operator %':
      return number(left % right);
    case 'operator ==':
      return texts[0] === texts[1];
    case 'operator !=':
      return texts[0] !== texts[1];
    case 'operator >':
      return left > right;
    case 'operator <':
      return left < right;
    case 'operator >=':
      return left >= right;
    case 'operator <=':
      return left <= right;
    case 'operator &&':
      return texts.every((text) => text === 'true');
    case 'operator ||':
      return texts.includes('true');
    case 'operator !':
      return texts[0] !== 'true';
    case 'call max':
      return number(Math.max(...numbers));
    case 'call min':
      return number(Math.min(...numbers));
    case 'call ceil':
      return number(Math.ceil(left));
    case 'call floor':
      return number(Math.floor(left));
    default:
      return undefined;
  }
}
