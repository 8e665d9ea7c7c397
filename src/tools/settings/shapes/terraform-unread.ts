// Reports Terraform `module` blocks (calls) whose source could not be read, and finds the queues that they may affect.
import type { Fault } from '../../../errors/input-error.ts';
import { describeFault } from '../add-unread.ts';
import type { UnreadSetting } from '../section.ts';
import { listOf, type Node, type SettingEntry } from '../tree.ts';
import { findLocalSource } from './terraform-modules.ts';
import type { DeclaredSection } from './terraform-names.ts';
import type { TerraformScope } from './terraform-scope.ts';

interface UnreadCall {
  readonly scope: TerraformScope;
  readonly block: SettingEntry;
}

/** The source is not printed, because a URL can contain a token. */
export function reportUnread({ key, value, place }: SettingEntry): Fault {
  const where =
    findLocalSource(value) === undefined ? 'is not among the files' : 'is missing, invalid or outside the repository';
  const message = `the source of the Terraform module "${key}" ${where}. Set its values in a profile or with --set`;
  return { place: `${place.file}:${place.line}`, position: place, message };
}

/**
 * Attaches each unread module to the queues of the innermost enclosing module that declares any. `others` has the
 * unread modules for which only the root module is left. They may affect every queue.
 */
export function assignUnread(
  declared: readonly DeclaredSection[],
  calls: readonly UnreadCall[],
): { readonly sections: readonly DeclaredSection[]; readonly others: readonly UnreadSetting[] } {
  const isQueue = ({ section }: DeclaredSection): boolean => section.kind.part === 'source' && !section.disabled;
  const withQueues = new Set(declared.filter(isQueue).flatMap(({ scope }) => scope.listCalls()));
  const owned = new Map<object | undefined, Map<SettingEntry, Node[]>>();
  for (const { scope, block } of calls) {
    const owner = scope.listCalls().findLast((call) => withQueues.has(call));
    const blocks = owned.get(owner) ?? new Map<SettingEntry, Node[]>();
    owned.set(owner, blocks.set(block, [...(blocks.get(block) ?? []), scope.resolve(block.value)]));
  }
  const describe = (owner: object | undefined): readonly UnreadSetting[] =>
    [...(owned.get(owner) ?? [])].map(([block, nodes]) => ({
      ...describeFault('a module', reportUnread(block)),
      node: listOf(nodes, block.place),
    }));
  const sections = declared.map((each) => {
    const unread = isQueue(each) ? each.scope.listCalls().flatMap(describe) : [];
    return unread.length === 0 ? each : { ...each, section: { ...each.section, unread } };
  });
  return { sections, others: describe(undefined) };
}
