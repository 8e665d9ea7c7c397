// Records on each value which variable defaults it was computed from.
import {
  at,
  itemsOf,
  type Node,
  type Place,
  scalar,
  type SettingScalar,
  textOf,
  type VariableDefault,
} from '../tree.ts';

export function mapScalars(
  node: Node,
  change: (leaf: SettingScalar, path: readonly string[]) => Node,
  path: readonly string[] = [],
): Node {
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item, index) => mapScalars(item, change, [...path, String(index)])) };
  if (node.kind !== 'mapping') return node.kind === 'scalar' ? change(node, path) : node;
  const entries = node.entries.map((entry) => ({
    ...entry,
    value: mapScalars(entry.value, change, [...path, entry.key]),
  }));
  return { ...node, entries };
}

const addDefaults = (leaf: SettingScalar, added: readonly VariableDefault[]): SettingScalar => ({
  ...leaf,
  defaults: [...new Set([...(leaf.defaults ?? []), ...added])],
});

export const listDefaults = (node: Node): readonly VariableDefault[] =>
  itemsOf(node).flatMap((item) => (item.kind === 'scalar' ? (item.defaults ?? []) : []));

export const markDefault = (node: Node, kind: VariableDefault['kind'], name: string): Node =>
  mapScalars(node, (leaf, path) =>
    addDefaults(leaf, [{ kind, name, path, text: textOf(leaf), file: leaf.place.file }]),
  );

/** The default in a placeholder such as `${NAME:default}`, if it has one. */
export const readFallback = (name: string, fallback: string | undefined, place: Place): Node | undefined =>
  fallback === undefined ? undefined : markDefault(scalar(fallback, place), 'environment', name);

/** A result depends on the defaults of its scalar operands. The items of a map or list keep their own. */
export function inheritDefaults(result: Node, operands: readonly (Node | undefined)[]): Node {
  const defaults = operands.flatMap((operand) => (operand?.kind === 'scalar' ? (operand.defaults ?? []) : []));
  return defaults.length === 0 ? result : mapScalars(result, (leaf) => addDefaults(leaf, defaults));
}

/** Records what switches a block on, so that the edit which switches it off can be found. */
export const addCondition = (node: Node, condition: Node): Node =>
  mapScalars(node, (leaf) => ({ ...leaf, sources: [leaf, condition] }));

export const markOtherwise = (node: Node, usual: Node): Node =>
  mapScalars(node, (leaf, path) => ({ ...leaf, otherwise: at(usual, ...path) ?? usual }));

/** What would replace the values that a node was computed from, if their environment is not the deployed one. */
export function listOtherwise(node: Node, seen = new Set<Node>()): readonly Node[] {
  if (node.kind !== 'scalar' || seen.has(node)) return [];
  seen.add(node);
  return node.sources?.flatMap((source) => listOtherwise(source, seen)) ?? [node.otherwise ?? []].flat();
}
