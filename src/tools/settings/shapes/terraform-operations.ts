// The operators and functions of Terraform, on operands that are already evaluated. An `unresolved` node is a value
// that the files do not determine, and a `resource` node is a reference to a resource or to one of its attributes.
// `place` is the file and line of an expression, and `from` is where its value was written.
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

/** Whether a value is known not to exist, such as a missing key or a disabled resource. */
const isAbsent = (node: Node): boolean =>
  (node.kind === 'unresolved' || node.kind === 'resource') && node.isAbsent === true;

export const unknownValue = (place: Place): Node => unresolved('an expression that only Terraform can evaluate', place);

/** Moves a value to the place of a reference to it, and records where the value was written. */
function relocate(node: Node, place: Place): Node {
  if (node.kind === 'scalar') return { ...node, place, from: node.from ?? node.place, sources: [node] };
  if (node.kind === 'unresolved') return { ...node, place, sources: [node] };
  return node.kind === 'resource' ? { ...node, place } : node;
}

/** Looks up one key or index. `key` is undefined if it could not be evaluated. */
function pickKey(node: Node, key: string | undefined, place: Place): Node {
  if (node.kind === 'unresolved') return node;
  if (node.kind === 'resource') return node.pick?.(key) ?? node;
  if (key === undefined) return unknownValue(place);
  const item = node.kind === 'list' ? node.items[Number(key)] : at(node, key);
  return item ?? { ...unresolved('refers to a missing key', place), isAbsent: true };
}

/** The value that the keys lead to, through maps, lists, resources and modules. */
export const pick = (root: Node, keys: readonly (string | undefined)[], place: Place): Node =>
  relocate(
    keys.reduce((node, key) => pickKey(node, key, place), root),
    place,
  );

/**
 * Records in `sources` what a result was computed from, so that an edit to any of it can be detected. A scalar result
 * omits map and list operands, because it depends only on the item that was picked from them.
 */
export function recordSources(expression: Expression, result: Node, operands: readonly Node[]): Node {
  const operationOnly = { ...expression, operands: [] };
  if (result.kind === 'resource') return { ...result, sources: [operationOnly, result, ...operands] };
  if (result.kind !== 'scalar') return traceUnresolved(result, [operationOnly, result, ...operands]);
  const simpleOperands = operands.filter(({ kind }) => kind === 'scalar' || kind === 'resource');
  const isCalculated = result.sources === undefined && simpleOperands.length === operands.length && operands.length > 0;
  return { ...result, sources: [operationOnly, ...(isCalculated ? [] : [result]), ...simpleOperands] };
}

export function applyOperation(expression: Expression, values: readonly Node[]): Node {
  const { operation } = expression;
  // A result inherits the variable defaults of the operands that decide it. For a choice, that is only the first
  // operand, and for `lookup` the map and the key. An operand that is returned keeps its own defaults.
  const isChoice = ['conditional', 'call coalesce', 'call try'].includes(operation);
  const decidingOperands = values.slice(0, isChoice ? 1 : operation === 'call lookup' ? 2 : undefined);
  return recordSources(expression, inheritDefaults(apply(expression, values), decidingOperands), values);
}

const conversions = /^call (?:toset|tolist|tomap|jsonencode|tostring|tonumber|tobool)$/;

function apply({ operation, place }: Expression, values: readonly Node[]): Node {
  const [first = unknownValue(place), ...rest] = values;
  if (operation === 'unknown') return unknownValue(place);
  if (operation === 'conditional') return evaluateConditional(first, rest, place);
  if (operation === 'template') return fillTemplate(values, place);
  // `try` and `coalesce` skip only values that are known to be missing, because an unresolved value may well be set.
  if (operation === 'call try') return values.find((value) => !isAbsent(value)) ?? first;
  if (operation === 'call coalesce')
    return values.find((value) => !isAbsent(value) && !isNull(value) && textOf(value) !== '') ?? first;
  if (conversions.test(operation)) return first;
  // Index a resource even if the index is unresolved, because such a reference represents all instances of a `count`.
  if (operation === 'index' && first.kind === 'resource') return pick(first, rest.map(textOf), place);
  const unresolvedValue = values.find((value) => value.kind === 'unresolved');
  if (unresolvedValue !== undefined) return pickCommonValue(operation, values, place) ?? { ...unresolvedValue, place };
  if (operation === 'index') return pick(first, rest.map(textOf), place);
  if (operation === 'splat') return isUnknownValue(first) ? first : evaluateSplat(first, rest, place);
  const result = applyToLists(operation, values, place) ?? applyToMaps(operation, values, place);
  if (result !== undefined) return result;
  const value = values.every(({ kind }) => kind === 'scalar')
    ? calculate(operation, values)
    : compareWithEmpty(operation, values);
  return value === undefined ? unknownValue(place) : scalar(value, place, findOrigin(values));
}

function evaluateConditional(condition: Node, [whenTrue, whenFalse]: readonly Node[], place: Place): Node {
  const block = isNull(whenFalse) ? whenTrue : isNull(whenTrue) ? whenFalse : undefined;
  if (condition.kind !== 'scalar' && block?.kind === 'mapping') return makeUncertain(block, condition);
  if (condition.kind !== 'scalar')
    return (
      findCommonValue([whenTrue, whenFalse]) ??
      (condition.kind === 'unresolved' ? { ...condition, place } : unknownValue(place))
    );
  const result = (String(condition.value) === 'true' ? whenTrue : whenFalse) ?? unknownValue(place);
  return result.kind === 'mapping' ? addCondition(result, condition) : result;
}

/** Makes the values of a block with an unknown condition unresolved. Its references to resources are kept. */
export const makeUncertain = (block: Node, condition: Node): Node =>
  mapScalars(block, (leaf) =>
    traceUnresolved(unresolved('depends on a condition that only Terraform can evaluate', leaf.place), [
      condition,
      leaf,
    ]),
  );

/**
 * Whether a value is unknown. That includes a resource attribute other than an identifier such as its ARN: it gets its
 * value at deployment, and must not be treated as empty.
 */
const isUnknownValue = (node: Node): boolean =>
  node.kind === 'unresolved' || (node.kind === 'resource' && !node.isAddress);

function evaluateSplat(root: Node, keys: readonly Node[], place: Place): Node {
  const singleton = isNull(root) || isAbsent(root) ? [] : [root];
  // A resource with `count` must be indexed before its attributes can be picked.
  const items =
    root.kind === 'list'
      ? root.items
      : singleton.map((each) => (hasInstances(each) ? pickKey(each, '0', place) : each));
  return listOf(
    items.map((item) => pick(item, keys.map(textOf), place)),
    place,
  );
}

const hasInstances = (node: Node): boolean => node.kind === 'resource' && node.isList === true;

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
      return items.flatMap(flatten).some(isUnknownValue) ? undefined : listOf(items.flatMap(flatten), place);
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

/**
 * Evaluates `==` and `!=` between null or "" and a value that is certainly set: a map, a list or a resource identifier.
 * Modules use such comparisons to test for optional arguments.
 */
function compareWithEmpty(operation: string, values: readonly Node[]): boolean | undefined {
  const isSet = (node: Node): boolean => (node.kind === 'resource' ? node.isAddress === true : node.kind !== 'scalar');
  const isDifferent = values.some(isSet) && values.some((node) => isNull(node) || textOf(node) === '');
  return isDifferent && /^operator [!=]=$/.test(operation) ? operation === 'operator !=' : undefined;
}

/** The result of a map lookup with an unresolved key, if every key would give the same value. */
function pickCommonValue(operation: string, [map, key, ...rest]: readonly Node[], place: Place): Node | undefined {
  const outcomes = entriesOf(map).map(({ value }) => value);
  if (key?.kind !== 'unresolved' || outcomes.length === 0) return undefined;
  if (operation === 'call lookup') return findCommonValue([...outcomes, ...rest]);
  return operation === 'index'
    ? findCommonValue(outcomes.map((each) => pick(each, rest.map(textOf), place)))
    : undefined;
}

const findOrigin = (values: readonly Node[]): Place | undefined =>
  values.flatMap((value) => (value.kind === 'scalar' ? (value.from ?? []) : []))[0];

/**
 * Evaluates a string template. A resource is written as `<id>`, so that an ARN built from parts still names a queue.
 */
function fillTemplate(values: readonly Node[], place: Place): Node {
  const [only] = values;
  if (values.length === 1 && only !== undefined) return only;
  const unresolvedValues = values.filter((value) => value.kind === 'unresolved');
  if (unresolvedValues.length > 0) {
    const variables = unresolvedValues.flatMap((value) => value.variables);
    const ids = values.flatMap((value) => (value.kind === 'resource' ? [value.id] : []));
    const [refersTo] = [...unresolvedValues.flatMap((value) => value.refersTo ?? []), ...ids];
    return {
      ...unresolved(`${variables[0] ?? 'a variable'} is not set in these files`, place, variables),
      isAbsent: unresolvedValues.some(isAbsent),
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
  const keepFinite = (value: number): number | undefined => (Number.isFinite(value) ? value : undefined);
  switch (operation) {
    case 'operator +':
      return keepFinite(left + right);
    case 'operator -':
      return keepFinite(numbers.length === 1 ? -left : left - right);
    case 'operator *':
      return keepFinite(left * right);
    case 'operator /':
      return keepFinite(left / right);
    case 'operator %':
      return keepFinite(left % right);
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
      return keepFinite(Math.max(...numbers));
    case 'call min':
      return keepFinite(Math.min(...numbers));
    case 'call ceil':
      return keepFinite(Math.ceil(left));
    case 'call floor':
      return keepFinite(Math.floor(left));
    default:
      return undefined;
  }
}
