// Finds the blocks of a Terraform module that matter for a plan, without evaluating them. A call is a `module` block.
import type { SettingsKind } from '../../../systems/setting.ts';
import { kindOfResource } from '../section.ts';
import { at, entriesOf, type SettingEntry, textOf } from '../tree.ts';
import { hasVariables } from './container-variables.ts';
import { listBlocks, listResources, type TerraformModule } from './terraform-modules.ts';
import { sharesVariables } from './terraform-programs.ts';

const messagingWords =
  /sqs|queue|topic|kafka|msk|kinesis|pub_?-?sub|service_?-?bus|rabbit|jetstream|pulsar|event_?-?source|visibility_timeout/i;

/** A quick test of whether a file may call a module that declares queues or topics, and so is worth parsing. */
export const callsMessagingModule = (text: string): boolean => /^module\s/m.test(text) && messagingWords.test(text);

/** The blocks of a module that can yield settings or a warning. */
export interface RelevantBlocks {
  /** The resources and registry modules of a type that the planner recognizes. */
  readonly resources: readonly (Block & { readonly kind: SettingsKind })[];
  /** The resources, calls and Nomad jobs that pass environment variables to a program. */
  readonly programs: readonly SettingEntry[];
  /** The calls whose source was not read, and whose name, source or arguments suggest messaging. */
  readonly unreadCalls: readonly SettingEntry[];
  /** Each call whose source was not read or that leads to such a call, paired with the first unread call. */
  readonly incompleteCalls: readonly (readonly [call: SettingEntry, unread: SettingEntry])[];
  /**
   * The calls of local modules with relevant blocks. Other calls are evaluated only if one of their outputs is used.
   */
  readonly calls: readonly SettingEntry[];
}

/** Finds and caches the relevant blocks of each module. */
export class ModuleContents {
  readonly #cache = new Map<TerraformModule, RelevantBlocks>();

  list(module: TerraformModule): RelevantBlocks {
    const contents = this.#cache.get(module) ?? this.#find(module);
    this.#cache.set(module, contents);
    return contents;
  }

  #find({ documents, callees }: TerraformModule): RelevantBlocks {
    const listAll = (kind: string): readonly SettingEntry[] => documents.flatMap(({ node }) => listBlocks(node, kind));
    const [resources, calls] = [documents.flatMap(({ node }) => listResources(node)), listAll('module')];
    const isUnknown = (call: SettingEntry): boolean =>
      !callees.has(call.key) && keepKnown(listRegistryBlocks(call)).length === 0;
    const isUnread = (call: SettingEntry): boolean => {
      const words = [call.key, textOf(at(call.value, 'source')), ...entriesOf(call.value).map(({ key }) => key)];
      return isUnknown(call) && messagingWords.test(words.join(' '));
    };
    const isShared = documents.some(sharesVariables);
    return {
      resources: documents.flatMap(({ node }) =>
        keepKnown([
          ...listResources(node).map(({ type, entry }) => ({ type, id: `${type}.${entry.key}`, entry })),
          ...listBlocks(node, 'module').flatMap(listRegistryBlocks),
        ]),
      ),
      programs: [...resources.map(({ entry }) => entry), ...calls, ...listAll('job')].filter(
        ({ value }) => isShared || hasVariables(value),
      ),
      unreadCalls: calls.filter(isUnread),
      incompleteCalls: calls.flatMap((call) => {
        const callee = callees.get(call.key);
        const unread = callee ? this.list(callee).incompleteCalls[0]?.[1] : isUnknown(call) ? call : undefined;
        return unread === undefined ? [] : [[call, unread] as const];
      }),
      calls: calls.filter(({ key }) => {
        const callee = callees.get(key);
        const calleeContents = callee && this.list(callee);
        return (
          calleeContents !== undefined &&
          [calleeContents.resources, calleeContents.programs, calleeContents.unreadCalls, calleeContents.calls].some(
            ({ length }) => length > 0,
          )
        );
      }),
    };
  }
}

const keepKnown = (blocks: readonly Block[]): RelevantBlocks['resources'] =>
  blocks.flatMap((block) => {
    const kind = kindOfResource(block.type);
    return kind === undefined ? [] : { ...block, kind };
  });

interface Block {
  readonly type: string;
  readonly id: string;
  readonly entry: SettingEntry;
  /** For an item of a list argument, such as a subscription, the module call that has the list. */
  readonly owner?: SettingEntry;
}

/**
 * Treats the call of a registry module as resources: one for the call, and one for each item of a list argument. Their
 * types are the module's name and `NAME#ARGUMENT`, such as `…/pubsub/google#pull_subscriptions`.
 */
function listRegistryBlocks(entry: SettingEntry): readonly Block[] {
  const type = toRegistryName(textOf(at(entry.value, 'source')) ?? '');
  const itemBlocks = entriesOf(entry.value).flatMap(({ key, value }): Block[] =>
    (value.kind === 'list' ? value.items : []).map((item, index) => ({
      type: `${type}#${key}`,
      id: `module.${entry.key}.${key}.${index}`,
      owner: entry,
      entry: { key: textOf(at(item, 'name')) ?? `${entry.key}.${index}`, place: item.place, value: item },
    })),
  );
  // If the call has lists of subscriptions, its other arguments describe their topic, whose type is `NAME#`.
  const hasLists = itemBlocks.some((each) => kindOfResource(each.type) !== undefined);
  return [{ type: hasLists ? `${type}#` : type, id: `module.${entry.key}`, entry }, ...itemBlocks];
}

/**
 * The registry name of a module, even if its source is a mirror or its git repository. For example,
 * `github.com/terraform-aws-modules/terraform-aws-sqs` gives `terraform-aws-modules/sqs/aws`.
 */
function toRegistryName(source: string): string {
  const [, owner, provider, name] =
    /([\w-]+)\/terraform-([a-z]+)-([\w-]+?)(?:\.git)?(?:\/\/.*|\?.*)?$/.exec(source) ?? [];
  if (owner !== undefined) return `${owner}/${name}/${provider}`;
  return source.replace(/\/\/.*$/, '').replace(/^[\w-]+(?:\.[\w-]+)+\//, '');
}
