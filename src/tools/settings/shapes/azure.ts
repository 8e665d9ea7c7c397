// Reads Azure Resource Manager (ARM) templates. Each known resource becomes a section: the settings of one queue, topic
// or namespace.
import { disable } from '../disabled.ts';
import { kindOfResource, type SettingsSection, sectionOf } from '../section.ts';
import {
  at,
  entriesOf,
  type SettingEntry,
  itemsOf,
  mapping,
  type Node,
  scalar,
  type TextDocument,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { markDefault } from '../variables/defaults.ts';
import { mergeParameterValues } from './cloudformation.ts';

/** Limits nesting and chains of references, so that a circular reference ends. */
const maxDepth = 10;

/** `resources` is a list, or a map by symbolic name as `bicep build` writes it. */
const resourcesOf = (template: Node): readonly Node[] => {
  const resources = at(template, 'resources');
  return resources?.kind === 'mapping' ? resources.entries.map(({ value }) => value) : itemsOf(resources);
};

/** Whether a document is an ARM template, which has at least one resource of a `Microsoft.*` type. */
export const isArmTemplate = (document: Node): boolean =>
  resourcesOf(document).some((item) => isFullType(textOf(at(item, 'type')) ?? ''));

const isFullType = (type: string): boolean => /^Microsoft\./i.test(type);

/** The values of a parameter file: `{"parameters": {"name": {"value": 5}}}`. */
const readParameterValues = (node: Node): readonly SettingEntry[] =>
  entriesOf(at(node, 'parameters')).flatMap((entry): SettingEntry[] => {
    const value = at(entry.value, 'value');
    return value === undefined ? [] : [{ ...entry, value }];
  });

interface ArmResource {
  readonly type: string;
  readonly name: string | undefined;
  readonly id: string;
  readonly body: Node;
  readonly isDisabled: boolean;
}

/**
 * A template's resources, including child resources and the nested templates that Bicep modules compile to. `siblings`
 * are the documents in the same directory, which are searched for parameter files.
 */
export function evaluateResources(
  { node, file }: TextDocument,
  siblings: readonly TextDocument[],
): readonly ArmResource[] {
  const parameterValues = mergeParameterValues(
    siblings.flatMap((other) => (isArmTemplate(other.node) ? [] : readParameterValues(other.node))),
  );
  return listDeclarations({ node, parameterValues }, '').map(({ type, resource, template }) => ({
    type,
    // A name is a path or an expression that starts with the namespace. Its last segment is the entity's own name.
    name: /([\w.-]+)'?\)*\]?$/.exec(textOf(at(resource, 'name')) ?? '')?.[1],
    id: `${file}#${type} ${textOf(at(resource, 'name')) ?? resource.place.line}`,
    body: resolveValue(template, resource, 0),
    isDisabled: isResourceDisabled(template, resource),
  }));
}

export const readArmSections = (
  document: TextDocument,
  siblings: readonly TextDocument[],
): readonly SettingsSection[] =>
  evaluateResources(document, siblings).flatMap(({ type, name, id, body, isDisabled }) => {
    const kind = kindOfResource(type);
    if (kind === undefined || body.kind !== 'mapping') return [];
    const section = sectionOf(kind, body, { name, ids: [id], client: kind.id });
    return disable([section], isDisabled ? 'its condition is false' : undefined);
  });

/** A template with the parameter values that were passed to it. */
interface Template {
  readonly node: Node;
  readonly parameterValues: ReadonlyMap<string, Node>;
  /** Set for a nested template whose deployment has a false condition. */
  readonly isDisabled?: boolean;
}

function isResourceDisabled(template: Template, resource: Node): boolean {
  const condition = at(resource, 'condition');
  return template.isDisabled === true || textOf(condition && resolveValue(template, condition, 0)) === 'false';
}

interface Declaration {
  readonly type: string;
  readonly resource: Node;
  readonly template: Template;
}

/** Lists resources recursively with their full types. A child resource's type is relative to that of its parent. */
function listDeclarations(template: Template, parentType: string, parent = template.node): readonly Declaration[] {
  return resourcesOf(parent).flatMap((resource): readonly Declaration[] => {
    const declaredType = textOf(at(resource, 'type')) ?? '';
    const type = isFullType(declaredType) ? declaredType : `${parentType}/${declaredType}`;
    const nestedTemplate = at(resource, 'properties', 'template');
    if (type.toLowerCase() === 'microsoft.resources/deployments' && nestedTemplate !== undefined) {
      const passedParameters = readParameterValues(at(resource, 'properties') ?? resource);
      const parameterValues = new Map(
        passedParameters.map(({ key, value }) => [key, resolveValue(template, value, 0)]),
      );
      return listDeclarations(
        { node: nestedTemplate, parameterValues, isDisabled: isResourceDisabled(template, resource) },
        '',
      );
    }
    return [{ type, resource, template }, ...listDeclarations(template, type, resource)];
  });
}

/** Substitutes `[parameters('x')]` and `[variables('x')]` in a node. Any other expression becomes unresolved. */
function resolveValue(template: Template, node: Node, depth: number): Node {
  if (depth > maxDepth) return unresolved('circular variable reference', node.place);
  if (node.kind === 'list')
    return { ...node, items: node.items.map((item) => resolveValue(template, item, depth + 1)) };
  if (node.kind === 'mapping') {
    const entries = node.entries.filter(({ key }) => key !== 'resources');
    return mapping(
      entries.map((entry): SettingEntry => ({ ...entry, value: resolveValue(template, entry.value, depth + 1) })),
      node.place,
    );
  }
  const text = textOf(node) ?? '';
  if (!/^\[[^[]/.test(text)) return node;
  const [, collection, name = ''] = /^\[(parameters|variables)\('([\w-]+)'\)\]$/.exec(text) ?? [];
  if (collection === undefined) {
    const dependencies = [...text.matchAll(/(?:parameters|variables)\('[\w-]+'\)/g)].map(([reference]) =>
      resolveValue(template, scalar(`[${reference}]`, node.place), depth + 2),
    );
    return traceUnresolved(unresolved('an expression that Azure evaluates at deployment', node.place), [
      node,
      ...dependencies,
    ]);
  }
  const passedValue = collection === 'parameters' ? template.parameterValues.get(name) : undefined;
  if (passedValue !== undefined) {
    return passedValue.kind === 'scalar'
      ? { ...passedValue, place: node.place, from: passedValue.from ?? passedValue.place }
      : passedValue;
  }
  const definition =
    collection === 'variables'
      ? entriesOf(at(template.node, collection)).findLast(({ key }) => key === name)
      : entriesOf(at(template.node, collection, name)).findLast(({ key }) => key === 'defaultValue');
  if (definition === undefined) return unresolved(`the parameter ${name} has no default`, node.place, [name]);
  const value = resolveValue(template, definition.value, depth + 1);
  const relocatedValue =
    value.kind === 'scalar' ? { ...value, place: node.place, from: value.from ?? definition.place } : value;
  return collection === 'parameters' ? markDefault(relocatedValue, 'parameter', name) : relocatedValue;
}
