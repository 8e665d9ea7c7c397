// Lists the blocks of a Terraform module as resources. A call is a `module` block.
import { listOrigins } from '../tools/settings/excerpts.ts';
import type { RelevantBlocks } from '../tools/settings/shapes/terraform-contents.ts';
import { addKey } from '../tools/settings/shapes/terraform-names.ts';
import type { TerraformScope } from '../tools/settings/shapes/terraform-scope.ts';
import { at, entriesOf, mapping, type Node } from '../tools/settings/tree.ts';
import { listNamedBrokers } from './keys.ts';
import type { Resource } from './resource.ts';

/** A known `count` or `for_each` is left out, because each of its instances is compared. */
const resolveArguments = (block: Node, scope: TerraformScope): Node =>
  mapping(
    entriesOf(scope.resolve(block)).filter(
      ({ key, value }) => !/^(?:count|for_each)$/.test(key) || value.kind === 'unresolved',
    ),
    block.place,
  );

/** The labels in the targets of a module's `moved` blocks. */
const listMovedLabels = ({ module }: TerraformScope): readonly string[] =>
  module.documents
    .flatMap(({ node }) => entriesOf(node))
    .flatMap(({ key, value }) => (key === 'moved' ? (at(value, 'to') ?? []) : []))
    .flatMap((to) => listOrigins(to).flatMap((each) => (each.kind === 'expression' ? each.path : [])));

/** Every resource, data source and call, except for the calls that are entered or reported as not read. */
export function listTerraformResources(
  scope: TerraformScope,
  { calls, unreadCalls }: Pick<RelevantBlocks, 'calls' | 'unreadCalls'>,
): readonly Resource[] {
  const callers = scope.listCalls();
  const moved = new Set([scope, ...callers.map(({ caller }) => caller)].flatMap(listMovedLabels));
  const skipped = new Set([...calls, ...unreadCalls]);
  return [...scope.module.blocks].flatMap(([name, entry]) => {
    if (/^(?:var|local|output)\./.test(name) || skipped.has(entry)) return [];
    if (scope.explainDisabled(entry.value) !== undefined) return [];
    // The readers enter only a module with resources that they know.
    const callee = name.startsWith('module.') ? scope.module.callees.get(entry.key) : undefined;
    if (callee && listNamedBrokers([...callee.blocks.keys()].join(' ')).length > 0)
      return scope
        .listInstances(entry.value)
        .flatMap((instance) => scope.enter(entry, instance) ?? [])
        .flatMap((inner) => listTerraformResources(inner, { calls: [], unreadCalls: [] }));
    const isMoved = [...callers.map(({ block }) => block), entry].some(({ key }) => moved.has(key));
    return scope.listInstances(entry.value).map(({ key, body }): Resource => ({
      type: name.slice(0, -entry.key.length - 1),
      name: addKey(entry.key, key),
      id: scope.identify(name, key),
      place: entry.place,
      body: resolveArguments(body, scope),
      call: callers[0],
      address: {
        text: [...callers.map((each) => addKey(each.block.key, each.key)), addKey(name, key)].join('.'),
        isMoved,
      },
    }));
  });
}
