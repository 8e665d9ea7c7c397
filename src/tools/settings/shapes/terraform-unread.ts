// Reports Terraform `module` blocks (calls) whose source could not be read, and finds the queues that they may affect.
import type { Fault } from '../../../errors/input-error.ts';
import type { UnreadSetting } from '../section.ts';
import { listOf, type Node, type Place, type SettingEntry } from '../tree.ts';
import { findLocalSource } from './terraform-modules.ts';
import type { DeclaredSection } from './terraform-names.ts';
import type { TerraformScope } from './terraform-scope.ts';

/** A call or argument that was not read, with the module instance that has it. */
export interface ScopedUnread {
  readonly scope: TerraformScope;
  readonly unread: UnreadSetting;
}

/** The source is not printed, because a URL can contain a token. */
function explainSource(call: Node): string {
  const where =
    findLocalSource(call) === undefined ? 'is not among the files' : 'is missing, invalid or outside the repository';
  return `${where}. Set its values in a profile or with --set`;
}

export const reportUnread = ({ key, value, place }: SettingEntry): Fault => ({
  place: `${place.file}:${place.line}`,
  position: place,
  message: `the source of the Terraform module "${key}" ${explainSource(value)}`,
});

export const describeUnreadCall = ({ key, value, place }: SettingEntry, scope: TerraformScope): UnreadSetting => ({
  setting: `module "${key}"`,
  place,
  reason: `its source ${explainSource(value)}`,
  bodies: [scope.resolve(value)],
});

/**
 * Attaches each unread module to the queues of the innermost enclosing module that declares any. `others` has the
 * unread modules for which only the root module is left. They may affect every queue.
 */
export function assignUnread(
  declared: readonly DeclaredSection[],
  calls: readonly ScopedUnread[],
): { readonly sections: readonly DeclaredSection[]; readonly others: readonly UnreadSetting[] } {
  const isQueue = ({ section }: DeclaredSection): boolean => section.kind.part === 'source' && !section.disabled;
  const withQueues = new Set(declared.filter(isQueue).flatMap(({ scope }) => scope.listCalls()));
  // The instances of a block share its place, and become one entry.
  const owned = new Map<object | undefined, Map<Place, UnreadSetting[]>>();
  for (const { scope, unread } of calls) {
    const owner = scope.listCalls().findLast((call) => withQueues.has(call));
    const blocks = owned.get(owner) ?? new Map<Place, UnreadSetting[]>();
    const instances = blocks.get(unread.place) ?? [];
    instances.push(unread);
    owned.set(owner, blocks.set(unread.place, instances));
  }
  const describe = (owner: object | undefined): readonly UnreadSetting[] =>
    [...(owned.get(owner) ?? [])].flatMap(([place, all]) =>
      all.slice(0, 1).map((first) => ({
        ...first,
        node: listOf(
          all.flatMap(({ node }) => node ?? []),
          place,
        ),
        bodies: all.flatMap(({ bodies = [] }) => bodies),
      })),
    );
  const sections = declared.map((each) => {
    const unread = isQueue(each) ? each.scope.listCalls().flatMap(describe) : [];
    return unread.length === 0 ? each : { ...each, section: { ...each.section, unread } };
  });
  return { sections, others: describe(undefined) };
}
