// Builds the nodes of unevaluated expressions, for HCL and for its JSON syntax.
import {
  type Expression,
  keepLastEntries,
  listOf,
  mapping,
  type Node,
  type Place,
  type SettingEntry,
} from '../tree.ts';

export const createExpression = (
  operation: string,
  operands: readonly Node[],
  place: Place,
  path: readonly string[] = [],
): Expression => ({ kind: 'expression', operation, path, operands, place });

/** If a key is computed or repeated, the result is an expression whose operands are the mapping and the list of its keys. */
export const createObject = (entries: readonly SettingEntry[], keys: readonly Node[], place: Place): Node =>
  keys.every(({ kind }) => kind === 'scalar') && keepLastEntries(entries).length === entries.length
    ? mapping(entries, place)
    : createExpression('object', [mapping(entries, place), listOf(keys, place)], place);

/** Keeps the text and the variable references of an expression, so that a comparison with a baseline detects edits. */
export function markUnsupported(text: string, place: Place): Node {
  const operands = [...text.matchAll(/\b(?:var|local|each)\.[\w-]+/g)].map(([name]) =>
    createExpression('reference', [], place, name.split('.')),
  );
  return createExpression('unknown', operands, place, [text.replaceAll(/\s/g, '')]);
}
