// Terraform's `try` returns the first argument that does not fail, so a failure anywhere in an argument decides it.
import { type Expression, isNull, type Node, traceUnresolved } from '../tree.ts';
import { haveOneType } from './terraform-types.ts';
import { isAbsent, listValues, makeUncertain, type Resolve, unknownValue } from './terraform-values.ts';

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
  const findInParts = (parts: readonly Node[]): Node | undefined =>
    parts.flatMap((part) => findDoubt(part, resolve) ?? [])[0];
  if (node.kind !== 'expression') return isAbsent(node) ? node : findInParts(listValues(node));
  const { operation, operands } = node;
  const value = resolve(node);
  if (value.kind === 'unresolved' || isAbsent(value)) return value;
  if (operation === 'reference' || operation === 'call try') return undefined;
  return isChecked(operation, operands.map(resolve)) ? findInParts(operands) : value;
}

/** Whether an operation that has a value here also succeeds in Terraform, which can reject the types of its operands. */
function isChecked(operation: string, values: readonly Node[]): boolean {
  const [first, ...rest] = values;
  if (operation === 'call coalesce') return haveOneType(values);
  if (operation === 'conditional') return haveOneType(rest);
  if (operation === 'call lookup') return first?.kind === 'mapping' && first.type === undefined;
  if (operation === 'call merge') return !values.some(isNull);
  return /^(?:index|template|operator .+|call (?:jsonencode|length|max|min|one|tonumber))$/.test(operation);
}
