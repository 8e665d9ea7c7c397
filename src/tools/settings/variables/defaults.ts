// Records where the values in a parsed configuration file came from, such as the variable defaults they depend on.
import {
  at,
  itemsOf,
  type Node,
  type Place,
  scalar,
  type SettingScalar,
  textOf,
  type VariableDefault,
  mapChildren,
} from '../tree.ts';

export function mapScalars(
  node: Node,
  change: (leaf: SettingScalar, path: readonly string[]) => Node,
  path: readonly string[] = [],
): Node {
  if (node.kind === 'list' || node.kind === 'mapping')
    return mapChildren(node, (each, key) => mapScalars(each, change, [...path, key]));
  return node.kind === 'scalar' ? change(node, path) : node;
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

/**
 * Adds the condition that enables a block, such as a Terraform conditional, to the sources of each value in the block.
 * An edit that disables the block can then be traced to the condition.
 */
export const addCondition = (node: Node, condition: Node): Node =>
  mapScalars(node, (leaf) => ({ ...leaf, sources: [leaf, condition] }));

/**
 * For values from a deployment environment that was only guessed: records on each, as `otherwise`, the corresponding
 * value in `usual`, which applies if the guess is wrong.
 */
export const markGuessedEnvironment = (node: Node, usual: Node): Node =>
  mapScalars(node, (leaf, path) => ({ ...leaf, otherwise: at(usual, ...path) ?? usual }));

/** Lists the `otherwise` values (see `markGuessedEnvironment`) of everything that a node was computed from. */
export function listOtherwise(node: Node, seen = new Set<Node>()): readonly Node[] {
  if (node.kind !== 'scalar' || seen.has(node)) return [];
  seen.add(node);
  return node.sources?.flatMap((source) => listOtherwise(source, seen)) ?? [node.otherwise ?? []].flat();
}
