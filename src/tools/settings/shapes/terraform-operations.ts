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
import { addCondition, inheritDefaults, mapScalars } from '../variables/defaults.ts';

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
  if (result.kind === 'resource') return { ...result, sources: [own, result, ...operands] };
  if (result.kind !== 'scalar') return traceUnresolved(result, [own, result, ...operands]);
  const simple = operands.filter(({ kind }) => kind === 'scalar' || kind === 'resource');
  const isCalculated = result.sources === undefined && simple.length === operands.length && operands.length > 0;
  return { ...result, sources: [own, ...(isCalculated ? [] : [result]), ...simple] };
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
  if (operation === 'splat') return isOpen(first) ? first : splat(first, rest, place);
  const result = applyToLists(operation, values, place) ?? applyToMaps(operation, values, place);
  if (result !== undefined) return result;
  const value = values.every(({ kind }) => kind === 'scalar')
    ? calculate(operation, values)
    : compareWithNothing(operation, values);
  return value === undefined ? unknown(place) : scalar(value, place, findOrigin(values));
}

function choose(condition: Node, [yes, no]: readonly Node[], place: Place): Node {
  const block = isNull(no) ? yes : isNull(yes) ? no : undefined;
  if (condition.kind !== 'scalar' && block?.kind === 'mapping') return makeUncertain(block, condition);
  if (condition.kind !== 'scalar')
    return findCommonValue([yes, no]) ?? (condition.kind === 'unresolved' ? { ...condition, place } : unknown(place));
  const result = (String(condition.value) === 'true' ? yes : no) ?? unknown(place);
  return result.kind === 'mapping' ? addCondition(result, condition) : result;
}

/** It may be set or not, so its values are unknown. The resources that it refers to stay linked. */
export const makeUncertain = (block: Node, condition: Node): Node =>
  mapScalars(block, (leaf) =>
    traceUnresolved(unresolved('depends on a condition that only Terraform can evaluate', leaf.place), [
      condition,
      leaf,
    ]),
  );

/** An attribute of another resource has no value yet, and must not be taken for an empty one. */
const isOpen = (node: Node): boolean => node.kind === 'unresolved' || (node.kind === 'resource' && !node.isAddress);

function splat(root: Node, keys: readonly Node[], place: Place): Node {
  const single = isNull(root) || isAbsent(root) ? [] : [root];
  // The first key of a resource with `count` is its index.
  const items =
    root.kind === 'list' ? root.items : single.map((each) => (isCounted(each) ? pickOne(each, '0', place) : each));
  return listOf(
    items.map((item) => pick(item, keys.map(textOf), place)),
    place,
  );
}

const isCounted = (node: Node): boolean => node.kind === 'resource' && node.isList === true;

const flatten = (node: Node): readonly Node[] => (node.kind === 'list' ? node.items.flatMap(flatten) : [node]);

function applyToLists(operation: string, values: readonly Node[], place: Place): Node | undefined {
  const lists = values.flatMap((value) => (value.kind === 'list' ? [value.items] : []));
  const [items] = lists;
  if (items === undefined) return undefined;
  const isAllLists = lists.length === values.length;
  switch (operation) {
    case 'call length':
      return scalar(items.length, place);
    case 'call element':
      return items[Number(textOf(values[1])) % items.length];
    case 'call one':
      return items.length > 1 ? undefined : (items[0] ?? scalar(null, place));
    case 'call join':
      return items.length > 1 ? undefined : (items[0] ?? scalar('', place));
    case 'call concat':
      return isAllLists ? listOf(lists.flat(), place) : undefined;
    case 'call flatten':
      // An unknown item may be a list of any length.
      return items.flatMap(flatten).some(isOpen) ? undefined : listOf(items.flatMap(flatten), place);
    default:
      return undefined;
  }
}

function applyToMaps(operation: string, values: readonly Node[], place: Place): Node | undefined {
  const [first, key, fallback] = values;
  if (values.slice(0, operation === 'call lookup' ? 2 : undefined).some(({ kind }) => kind === 'resource'))
    return undefined;
  if (operation === 'call lookup') return at(first, textOf(key) ?? '') ?? fallback;
  if (operation === 'call length' && first?.kind === 'mapping') return scalar(first.entries.length, place);
  if (operation !== 'call merge') return undefined;
  return mapping([...new Map(values.flatMap(entriesOf).map((entry) => [entry.key, entry])).values()], place);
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
