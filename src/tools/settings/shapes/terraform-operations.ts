// The operators and functions of Terraform, on operands that are already evaluated.
import {
  at,
  entriesOf,
  type Expression,
  findCommonValue,
  listOf,
  mapping,
  type Node,
  type Place,
  scalar,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { addCondition, inheritDefaults } from '../variables/defaults.ts';

export const isNull = (node: Node | undefined): boolean => node?.kind === 'scalar' && node.value === null;

const isAbsent = (node: Node): boolean =>
  (node.kind === 'unresolved' || node.kind === 'resource') && node.isAbsent === true;

export const unknown = (place: Place): Node => unresolved('an expression that only Terraform can evaluate', place);

/** A value where a reference uses it. It remembers where it was written. */
function relocate(node: Node, place: Place): Node {
  if (node.kind === 'scalar') return { ...node, place, from: node.from ?? node.place, sources: [node] };
  if (node.kind === 'unresolved') return { ...node, place, sources: [node] };
  return node.kind === 'resource' ? { ...node, place } : node;
}

/** @param key undefined if it is unknown */
function pickOne(node: Node, key: string | undefined, place: Place): Node {
  if (node.kind === 'unresolved') return node;
  if (node.kind === 'resource') return node.pick?.(key) ?? node;
  if (key === undefined) return unknown(place);
  const found = node.kind === 'list' ? node.items[Number(key)] : at(node, key);
  return found ?? { ...unresolved('refers to a missing key', place), isAbsent: true };
}

/** The value that the keys lead to, through maps, lists, resources and modules. */
export const pick = (root: Node, keys: readonly (string | undefined)[], place: Place): Node =>
  relocate(
    keys.reduce((node, key) => pickOne(node, key, place), root),
    place,
  );

/** Of a map or list, a known result depends only on the item that was picked. */
export function trace(expression: Expression, result: Node, operands: readonly Node[]): Node {
  const own = { ...expression, operands: [] };
  if (result.kind !== 'scalar') return traceUnresolved(result, [own, result, ...operands]);
  const scalars = operands.filter(({ kind }) => kind === 'scalar');
  const isCalculated = result.sources === undefined && scalars.length === operands.length && operands.length > 0;
  return { ...result, sources: [own, ...(isCalculated ? [] : [result]), ...scalars] };
}

export function applyOperation(expression: Expression, values: readonly Node[]): Node {
  const { operation } = expression;
  // These return one of their operands, so the later ones do not affect the result.
  const isChoice = ['conditional', 'call coalesce', 'call try'].includes(operation);
  const deciding = values.slice(0, isChoice ? 1 : operation === 'call lookup' ? 2 : undefined);
  return trace(expression, inheritDefaults(apply(expression, values), deciding), values);
}

const conversions = /^call (?:toset|tolist|tomap|jsonencode|tostring|tonumber|tobool)$/;

function apply({ operation, place }: Expression, values: readonly Node[]): Node {
  const [first = unknown(place), ...rest] = values;
  if (operation === 'unknown') return unknown(place);
  if (operation === 'conditional') return choose(first, rest, place);
  if (operation === 'template') return fillTemplate(values, place);
  // An unknown value may well be set, so its fallback does not apply.
  if (operation === 'call try') return values.find((value) => !isAbsent(value)) ?? first;
  if (operation === 'call coalesce')
    return values.find((value) => !isAbsent(value) && !isNull(value) && textOf(value) !== '') ?? first;
  if (conversions.test(operation)) return first;
  // With `count`, the index of a resource does not matter.
  if (operation === 'index' && first.kind === 'resource') return pick(first, rest.map(textOf), place);
  const open = values.find((value) => value.kind === 'unresolved');
  if (open !== undefined) return pickCommon(operation, values, place) ?? { ...open, place };
  if (operation === 'index') return pick(first, rest.map(textOf), place);
  const result = applyToCollections(operation, first, rest, place);
  if (result !== undefined) return result;
  const value = values.every(({ kind }) => kind === 'scalar')
    ? calculate(operation, values)
    : compareWithNothing(operation, values);
  return value === undefined ? unknown(place) : scalar(value, place, findOrigin(values));
}

function choose(condition: Node, [yes, no]: readonly Node[], place: Place): Node {
  if (condition.kind !== 'scalar')
    return findCommonValue([yes, no]) ?? (condition.kind === 'unresolved' ? { ...condition, place } : unknown(place));
  const result = (String(condition.value) === 'true' ? yes : no) ?? unknown(place);
  return result.kind === 'mapping' ? addCondition(result, condition) : result;
}

const flatten = (node: Node): readonly Node[] => (node.kind === 'list' ? node.items.flatMap(flatten) : [node]);

function applyToCollections(operation: string, first: Node, rest: readonly Node[], place: Place): Node | undefined {
  const [second, third] = rest;
  // `x[*].arn` is the list of a resource that `count` switches on or off.
  if (operation === 'call one' && first.kind === 'resource') return isAbsent(first) ? scalar(null, place) : first;
  if (operation === 'call join' && second?.kind === 'resource') return isAbsent(second) ? scalar('', place) : second;
  // An attribute of another resource has no value yet, and must not be taken for an empty one.
  if ([first, ...rest].some(({ kind }) => kind === 'resource')) return undefined;
  if (operation === 'call lookup') return at(first, textOf(second) ?? '') ?? third;
  if (operation === 'call merge') {
    const entries = [first, ...rest].flatMap(entriesOf);
    return mapping([...new Map(entries.map((entry) => [entry.key, entry])).values()], place);
  }
  if (first.kind !== 'list' && first.kind !== 'mapping') return undefined;
  if (operation === 'call length') return scalar((first.kind === 'list' ? first.items : first.entries).length, place);
  const items = operation === 'call flatten' && first.kind === 'list' ? flatten(first) : undefined;
  // An unknown item may be a list of any length.
  return items?.every(({ kind }) => kind !== 'unresolved') ? listOf(items, place) : undefined;
}

/** A module tests whether it was given an optional object or address. */
function compareWithNothing(operation: string, values: readonly Node[]): boolean | undefined {
  const isSet = (node: Node): boolean => (node.kind === 'resource' ? node.isAddress === true : node.kind !== 'scalar');
  const isDifferent = values.some(isSet) && values.some((node) => isNull(node) || textOf(node) === '');
  return isDifferent && /^operator [!=]=$/.test(operation) ? operation === 'operator !=' : undefined;
}

/** What a map gives for an unknown key, if that is the same for all keys. */
function pickCommon(operation: string, [map, key, ...rest]: readonly Node[], place: Place): Node | undefined {
  const outcomes = entriesOf(map).map(({ value }) => value);
  if (key?.kind !== 'unresolved' || outcomes.length === 0) return undefined;
  if (operation === 'call lookup') return findCommonValue([...outcomes, ...rest]);
  return operation === 'index'
    ? findCommonValue(outcomes.map((each) => pick(each, rest.map(textOf), place)))
    : undefined;
}

const findOrigin = (values: readonly Node[]): Place | undefined =>
  values.flatMap((value) => (value.kind === 'scalar' ? (value.from ?? []) : []))[0];

/** A text with holes: resources keep their ids in it, so that an ARN made of parts still names its queue. */
function fillTemplate(values: readonly Node[], place: Place): Node {
  const [only] = values;
  if (values.length === 1 && only !== undefined) return only;
  const open = values.filter((value) => value.kind === 'unresolved');
  if (open.length > 0) {
    const variables = open.flatMap((value) => value.variables);
    const ids = values.flatMap((value) => (value.kind === 'resource' ? [value.id] : []));
    const [refersTo] = [...open.flatMap((value) => value.refersTo ?? []), ...ids];
    return {
      ...unresolved(`${variables[0] ?? 'a variable'} is not set in these files`, place, variables),
      isAbsent: open.some(isAbsent),
      ...(refersTo !== undefined && { refersTo }),
    };
  }
  const text = values.map((value) => (value.kind === 'resource' ? `<${value.id}>` : (textOf(value) ?? ''))).join('');
  return scalar(text, place, findOrigin(values));
}

function calculate(operation: string, values: readonly Node[]): number | boolean | undefined {
  const numbers = values.map((value) => (value.kind === 'scalar' ? Number(value.value ?? Number.NaN) : Number.NaN));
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
