import type { SettingsSection } from '../section.ts';
import { at, entriesOf, type SettingEntry, type SettingMapping, mapping, type Node, textOf } from '../tree.ts';
import { flatSections } from './flat.ts';
import { springVariables } from './spring.ts';

/** What the variables of a container say, whoever starts it. */
export const variablesSections = (variables: SettingMapping, name: string | undefined): readonly SettingsSection[] => [
  ...springVariables(variables).map((section) => ({ ...section, container: name })),
  ...flatSections(variables, { name }),
];

const isVariable = (name: string | undefined): name is string => /^[A-Z][A-Z0-9]*_[A-Z0-9_-]+$/.test(name ?? '');

/**
 * The variables that a resource of some cloud gives to what it runs, as a map or as pairs of a name and a value: a task of
 * ECS, a function, an app service, a job of Nomad.
 */
function variablesIn(node: Node): readonly SettingEntry[] {
  if (node.kind === 'list') return node.items.flatMap(variablesIn);
  if (node.kind === 'expression') return node.operands.flatMap(variablesIn);
  const name = textOf(at(node, 'name') ?? at(node, 'Name'));
  const value = at(node, 'value') ?? at(node, 'Value');
  if (isVariable(name) && value !== undefined) return [{ key: name, place: value.place, value }];
  return entriesOf(node).flatMap((entry) => (isVariable(entry.key) ? [entry] : variablesIn(entry.value)));
}

export const hasVariables = (body: Node): boolean => variablesIn(body).length > 0;

/** The sections of a resource's variables; its values are computed only where it has some. */
export function sectionsOfVariables(
  body: Node,
  name: string,
  resolve: (node: Node) => Node,
): readonly SettingsSection[] {
  if (!hasVariables(body)) return [];
  return variablesSections(mapping(variablesIn(resolve(body)), body.place), name);
}
