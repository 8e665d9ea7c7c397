// Terraform's `try` returns the first argument that does not fail, so a failure anywhere in an argument decides it.
import { entriesOf, type Expression, type Node, traceUnresolved } from '../tree.ts';
import { findCommonType } from './terraform-types.ts';
import {
  isAbsent,
  isCollection,
  listValues,
  makeUncertain,
  type Resolve,
  toBoolean,
  unknownValue,
} from './terraform-values.ts';

/** Skips only what is known to fail, because an unresolved value may well be set. */
export function evaluateTry({ operands, place }: Expression, resolve: Resolve): Node | undefined {
  const operand = operands.find((each) => !isAbsent(resolve(each))) ?? operands[0];
  if (operand === undefined) return undefined;
  const [value, doubt] = [resolve(operand), findDoubt(operand, resolve)];
  if (doubt === undefined) return value;
  const isEmpty = value.kind === 'mapping' && value.entries.length === 0;
  return isEmpty ? traceUnresolved(unknownValue(place), [doubt]) : makeUncertain(value, doubt);
}

/** A part of an expression on which Terraform may fail, although the whole has a value here. */
function findDoubt(node: Node, resolve: Resolve): Node | undefined {
  if (node.kind !== 'expression')
    return isAbsent(node) ? node : findFirst(listValues(node), (part) => findDoubt(part, resolve));
  const { operation, operands } = node;
  const value = resolve(node);
  if (value.kind === 'unresolved' || isAbsent(value)) return value;
  const [first, second, third] = operands;
  if (operation === 'call try' || first === undefined) return undefined;
  // Terraform checks the condition of a loop even if there is no item.
  if (operation === 'for' && second?.kind !== 'scalar' && listValues(resolve(first)).length === 0) return value;
  // The parts of a loop or splat are evaluated for each item, so their failures show only in the result.
  if (operation === 'for' || operation === 'splat') return findDoubt(first, resolve) ?? findUnresolved(value);
  if (findCommonType(listAlike(operation, operands.map(resolve)))?.kind === 'wider') return value;
  const evaluated = operation === 'conditional' ? [first, toBoolean(resolve(first)) ? second : third] : operands;
  return findFirst(evaluated, (part) => part && findDoubt(part, resolve));
}

/** The values whose types must agree for an operation to succeed. */
function listAlike(operation: string, values: readonly Node[]): readonly Node[] {
  const [first] = values;
  if (operation === 'call lookup' && first?.kind === 'mapping' && first.type === 'map')
    return [entriesOf(first)[0]?.value ?? first, ...values.slice(2)];
  if (operation === 'call merge') return values.filter((value) => !isCollection(value));
  return operation === 'conditional' ? values.slice(1) : operation === 'call coalesce' ? values : [];
}

const findUnresolved = (node: Node): Node | undefined =>
  node.kind === 'unresolved' ? node : findFirst(listValues(node), findUnresolved);

function findFirst<Part>(parts: readonly Part[], find: (part: Part) => Node | undefined): Node | undefined {
  for (const part of parts) {
    const found = find(part);
    if (found !== undefined) return found;
  }
  return undefined;
}
