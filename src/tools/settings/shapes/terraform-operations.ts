// The operations of Terraform, on operands that are already evaluated. A result is Terraform's own, or else unresolved.
// `place` is the file and line of an expression, and `from` is where its value was written.
import {
  entriesOf,
  type Expression,
  findCommonValue,
  isNull,
  type Node,
  type Place,
  scalar,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { addCondition, inheritDefaults } from '../variables/defaults.ts';
import { applyToCollections, evaluateSplat } from './terraform-collections.ts';
import { calculate } from './terraform-operators.ts';
import { evaluateTry } from './terraform-try.ts';
import { convert, loosen, shareType, type Type } from './terraform-types.ts';
import {
  absentValue,
  isAbsent,
  isCollection,
  isOpen,
  isUnset,
  makeUncertain,
  pick,
  readKey,
  type Resolve,
  toBoolean,
  toText,
  unknownValue,
} from './terraform-values.ts';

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

export function applyOperation(expression: Expression, resolve: Resolve): Node {
  const { operation, place } = expression;
  const values = expression.operands.map(resolve);
  // A result inherits the variable defaults of the operands that decide it. For a choice, that is only the first
  // operand, and for `lookup` the map and the key. An operand that is returned keeps its own defaults.
  const isChoice = ['conditional', 'call coalesce', 'call try'].includes(operation);
  const decidingOperands = values.slice(0, isChoice ? 1 : operation === 'call lookup' ? 2 : undefined);
  const result = operation === 'call try' ? evaluateTry(expression, resolve) : apply(expression, values);
  return recordSources(expression, inheritDefaults(result ?? unknownValue(place), decidingOperands), values);
}

const conversions: ReadonlyMap<string, Type> = new Map<string, Type>([
  ['call tostring', { kind: 'string' }],
  ['call tonumber', { kind: 'number' }],
  ['call tolist', { kind: 'list', element: { kind: 'any' } }],
  ['call toset', { kind: 'set', element: { kind: 'any' } }],
  ['call tomap', { kind: 'map', element: { kind: 'any' } }],
]);

/** The operations that can succeed although an operand fails. */
const lenientOperations = /^(?:call can|operator &&|operator \|\|)$/;

/** Undefined where Terraform would fail, or where its result is not certain. */
function apply({ operation, place }: Expression, values: readonly Node[]): Node | undefined {
  const [first, ...rest] = values;
  if (operation === 'unknown' || first === undefined) return undefined;
  if (operation === 'conditional') return evaluateConditional(first, rest, place);
  if (operation === 'template') return fillTemplate(values, place);
  if (operation === 'call coalesce') return coalesce(values, place);
  // Index a resource even if the index is unresolved, because such a reference represents all instances of a `count`.
  if (operation === 'index' && first.kind === 'resource') return pick(first, rest.map(readKey), place);
  const unresolvedValue = values.find((value) => value.kind === 'unresolved');
  if (unresolvedValue !== undefined) {
    const fails = values.some(isAbsent) && !lenientOperations.test(operation);
    return pickCommonValue(operation, values, place) ?? { ...unresolvedValue, place, isAbsent: fails, isNull: false };
  }
  const type = conversions.get(operation);
  if (type !== undefined) return convert(first, type);
  // The settings in an encoded value stay readable.
  if (operation === 'call jsonencode') return isOpen(first) || first.kind === 'resource' ? first : encode(first);
  if (operation === 'index') return pick(first, rest.map(readKey), place);
  if (operation === 'splat') return evaluateSplat(first, rest.map(readKey), place);
  const value = calculate(operation, values);
  return value === undefined ? applyToCollections(operation, values, place) : scalar(value, place, findOrigin(values));
}

const encode = (value: Node): Node | undefined => (isCollection(value) ? { ...value, type: 'json' } : undefined);

function coalesce(values: readonly Node[], place: Place): Node | undefined {
  const value = values.find((each) => !isUnset(each) && textOf(each) !== '');
  if (value !== undefined) return shareType(value, values);
  // Terraform fails if every argument is null.
  const [unset] = values.filter((each) => each.kind === 'unresolved');
  if (unset !== undefined) return { ...unset, isNull: false };
  return values.every(isNull) ? absentValue(place, 'every argument of coalesce is null') : undefined;
}

function evaluateConditional(condition: Node, branches: readonly Node[], place: Place): Node | undefined {
  const [whenTrue, whenFalse] = branches;
  const isTrue = toBoolean(condition);
  if (isTrue !== undefined) {
    const [chosen, other] = isTrue ? branches : branches.toReversed();
    const result = chosen && other && shareType(chosen, [other]);
    return result?.kind === 'mapping' ? addCondition(result, condition) : result;
  }
  const block = isNull(whenFalse) ? whenTrue : isNull(whenTrue) ? whenFalse : undefined;
  if (block?.kind === 'mapping') return makeUncertain(block, condition);
  if (condition.kind !== 'unresolved' && condition.kind !== 'resource') return undefined;
  return (
    findSameValue(branches) ?? (condition.kind === 'unresolved' ? { ...condition, place, isNull: false } : undefined)
  );
}

/** The value that all outcomes share. They can still differ in their types. */
function findSameValue(outcomes: readonly Node[]): Node | undefined {
  const value = findCommonValue(outcomes);
  return value && loosen(value);
}

/** The result of a map lookup with an unresolved key, if every key would give the same value. */
function pickCommonValue(operation: string, [map, key, ...rest]: readonly Node[], place: Place): Node | undefined {
  if (key?.kind !== 'unresolved' || !isCollection(map) || isOpen(map)) return undefined;
  const outcomes = entriesOf(map).map(({ value }) => value);
  if (outcomes.length === 0) return undefined;
  if (operation === 'call lookup') return findSameValue([...outcomes, ...rest]);
  return operation === 'index'
    ? findSameValue(outcomes.map((each) => pick(each, rest.map(readKey), place)))
    : undefined;
}

const findOrigin = (values: readonly Node[]): Place | undefined =>
  values.flatMap((value) => (value.kind === 'scalar' ? (value.from ?? []) : []))[0];

/**
 * Evaluates a string template. A resource is written as `<id>`, so that an ARN built from parts still names a queue.
 */
function fillTemplate(values: readonly Node[], place: Place): Node | undefined {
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
  if (values.some(isAbsent)) return values.find(isAbsent);
  const texts = values.map((value) => (value.kind === 'resource' ? `<${value.id}>` : toText(value)));
  return texts.includes(undefined) ? undefined : scalar(texts.join(''), place, findOrigin(values));
}
