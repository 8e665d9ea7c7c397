import { disable } from '../disabled.ts';
import type { Fault } from '../../../errors/input-error.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { describeFault } from '../add-unread.ts';
import { kindOfResource, type SettingsSection, sectionOf, type UnreadSetting } from '../section.ts';
import type { SettingsFile } from '../syntax.ts';
import {
  at,
  entriesOf,
  listOf,
  type SettingEntry,
  type SettingMapping,
  mappings,
  type Node,
  type TextDocument,
  textOf,
} from '../tree.ts';
import { hasVariables, sectionsOfVariables } from './container-variables.ts';
import {
  findLocalSource,
  indexModules,
  listBlocks,
  listResources,
  listRoots,
  type TerraformModule,
} from './terraform-modules.ts';
import { type DeclaredSection, nameSections } from './terraform-names.ts';
import { mergeOverrides } from './terraform-overrides.ts';
import { Effort, TerraformScope } from './terraform-scope.ts';
import { VariableFiles } from './terraform-variables.ts';

/** Whether a document is one of Terraform's: HCL, or JSON with its blocks. */
export const isTerraform = ({ file, syntax }: Pick<TextDocument, 'file' | 'syntax'>): boolean =>
  syntax === 'hcl' || /\.(?:tf|tfvars)\.json$/.test(file);

const messagingWords =
  /sqs|queue|topic|kafka|msk|kinesis|pub_?-?sub|service_?-?bus|rabbit|jetstream|pulsar|event_?-?source|visibility_timeout/i;

/** A quick test of whether a file is worth parsing for such calls. */
export const callsMessagingModule = (text: string): boolean => /^module\s/m.test(text) && messagingWords.test(text);

export interface TerraformReading {
  readonly variables: VariableFiles;
  /** The resources and registry modules of a known kind, once for each instance. */
  readonly sections: readonly SettingsSection[];
  /** The calls of modules that seem to declare messaging resources, and whose source is not among the files. */
  readonly skipped: readonly Fault[];
  /** Those of them that may belong to any queue. */
  readonly unread: readonly UnreadSetting[];
  /** Why each call of a root module is not read completely, whatever it seems to declare. */
  readonly incomplete: ReadonlyMap<string, Fault>;
}

/** @throws InputError for a cycle of modules, or too many calls. */
export function readTerraform(
  documents: readonly TextDocument[],
  files: readonly SettingsFile[],
  requested: readonly string[],
): TerraformReading {
  const byName = new Map(files.map((file) => [file.name, file]));
  const modules = indexModules(mergeOverrides(documents), (file, source) => byName.get(file)?.modules?.get(source));
  const named = files.flatMap(({ name, isNamed }) => (isNamed === true ? name : []));
  const variables = new VariableFiles(modules, requested, named);
  const [contents, effort] = [new ModuleContents(), new Effort()];
  // All scopes are listed before any is evaluated, so that too many calls are rejected at once.
  const roots = listRoots(modules);
  const scopes = roots.flatMap((root) => listScopes(new TerraformScope(root, variables, effort), contents));
  const declared = scopes.flatMap((scope) => declareSections(scope, contents.list(scope.module), effort));
  const calls = scopes.flatMap((scope) =>
    contents
      .list(scope.module)
      .unread.flatMap((block) => (scope.explainDisabled(block.value) === undefined ? { scope, block } : [])),
  );
  const { sections, others } = assignUnread(declared, calls);
  return {
    variables,
    sections: nameSections(sections, (file) => byName.get(file)?.isFollowed === true),
    skipped: [...new Set(calls.map(({ block }) => block))].map(reportUnread),
    unread: others,
    incomplete: new Map(
      roots.flatMap((root) =>
        contents.list(root).incomplete.map(([{ key }, call]) => [key, reportUnread(call)] as const),
      ),
    ),
  };
}

/** The blocks of a module that can give a section or a warning. */
interface Contents {
  readonly known: readonly (Block & { readonly kind: SettingsKind })[];
  /** Those that give environment variables to a program. */
  readonly programs: readonly SettingEntry[];
  readonly unread: readonly SettingEntry[];
  /** Each call that is not read or leads to one that is not, with the latter. */
  readonly incomplete: readonly (readonly [call: SettingEntry, unread: SettingEntry])[];
  /** The calls of local modules that have any contents. Others are evaluated only if one of their outputs is used. */
  readonly calls: readonly SettingEntry[];
}

class ModuleContents {
  readonly #known = new Map<TerraformModule, Contents>();

  list(module: TerraformModule): Contents {
    const contents = this.#known.get(module) ?? this.#find(module);
    this.#known.set(module, contents);
    return contents;
  }

  #find({ documents, callees }: TerraformModule): Contents {
    const listAll = (kind: string): readonly SettingEntry[] => documents.flatMap(({ node }) => listBlocks(node, kind));
    const [resources, calls] = [documents.flatMap(({ node }) => listResources(node)), listAll('module')];
    const isUnknown = (call: SettingEntry): boolean =>
      !callees.has(call.key) && keepKnown(listRegistryBlocks(call)).length === 0;
    const isUnread = (call: SettingEntry): boolean => {
      const words = [call.key, textOf(at(call.value, 'source')), ...entriesOf(call.value).map(({ key }) => key)];
      return isUnknown(call) && messagingWords.test(words.join(' '));
    };
    return {
      known: documents.flatMap(({ node }) =>
        keepKnown([
          ...listResources(node).map(({ type, entry }) => ({ type, id: `${type}.${entry.key}`, entry })),
          ...listBlocks(node, 'module').flatMap(listRegistryBlocks),
        ]),
      ),
      programs: [...resources.map(({ entry }) => entry), ...calls, ...listAll('job')].filter(({ value }) =>
        hasVariables(value),
      ),
      unread: calls.filter(isUnread),
      incomplete: calls.flatMap((call) => {
        const callee = callees.get(call.key);
        const unread = callee ? this.list(callee).incomplete[0]?.[1] : isUnknown(call) ? call : undefined;
        return unread === undefined ? [] : [[call, unread] as const];
      }),
      calls: calls.filter(({ key }) => {
        const callee = callees.get(key);
        const own = callee && this.list(callee);
        return own !== undefined && [own.known, own.programs, own.unread, own.calls].some(({ length }) => length > 0);
      }),
    };
  }
}

const keepKnown = (blocks: readonly Block[]): Contents['known'] =>
  blocks.flatMap((block) => {
    const kind = kindOfResource(block.type);
    return kind === undefined ? [] : { ...block, kind };
  });

const listScopes = (scope: TerraformScope, contents: ModuleContents): readonly TerraformScope[] => [
  scope,
  ...contents.list(scope.module).calls.flatMap((call) =>
    scope.listInstances(call.value).flatMap((instance) => {
      const callee = scope.enter(call, instance);
      return callee === undefined ? [] : listScopes(callee, contents);
    }),
  ),
];

function declareSections(
  scope: TerraformScope,
  { known, programs }: Contents,
  effort: Effort,
): readonly DeclaredSection[] {
  const resources = known.flatMap(({ kind, id, entry, owner }) =>
    scope.listInstances(entry.value).flatMap((instance): readonly DeclaredSection[] => {
      const { key, unevaluated } = instance;
      if (key !== undefined && scope.listCalls().length > 0) effort.countInstance(entry.place);
      const body = scope.resolve(instance.body);
      if (body.kind !== 'mapping') return [];
      const section = sectionOf(kind, withoutLists({ ...body, entries: [...body.entries, ...namedPairs(body)] }), {
        ids: [scope.identify(id, key)],
        client: kind.id,
        keyCase: 'snake',
        links: owner && [{ relation: 'topic', id: scope.identify(`module.${owner.key}`) }],
        place: entry.place,
      });
      const loops = [unevaluated, ...scope.listCalls().map((call) => call.unevaluated)].flatMap((each) => each ?? []);
      const traced = { ...section, ...(loops.length > 0 && { instances: listOf(loops, entry.place) }) };
      return disable([traced], scope.explainDisabled((owner ?? entry).value)).map((each) => ({
        section: each,
        scope,
        entry,
        instance,
      }));
    }),
  );
  const clients = programs.flatMap((entry) =>
    disable(sectionsOfVariables(entry.value, entry.key, scope.resolve), scope.explainDisabled(entry.value)).map(
      (section) => ({ section, scope, entry }),
    ),
  );
  return [...resources, ...clients];
}

interface UnreadCall {
  readonly scope: TerraformScope;
  readonly block: SettingEntry;
}

/** The source is not printed, because a URL can contain a token. */
function reportUnread({ key, value, place }: SettingEntry): Fault {
  const where =
    findLocalSource(value) === undefined ? 'is not among the files' : 'is missing, invalid or outside the repository';
  const message = `the source of the Terraform module "${key}" ${where}. Set its values in a profile or with --set`;
  return { place: `${place.file}:${place.line}`, position: place, message };
}

/** An unread module belongs to the queues of the nearest call around it that has any, or else to all queues. */
function assignUnread(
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

interface Block {
  readonly type: string;
  readonly id: string;
  readonly entry: SettingEntry;
  /** The module call that lists it. */
  readonly owner?: SettingEntry;
}

/** Modules of the registry that make a resource of a kind, or one for each entry of a list; the source is their type. */
function listRegistryBlocks(entry: SettingEntry): readonly Block[] {
  const type = moduleOf(textOf(at(entry.value, 'source')) ?? '');
  const listed = entriesOf(entry.value).flatMap(({ key, value }): Block[] =>
    (value.kind === 'list' ? value.items : []).map((item, index) => ({
      type: `${type}#${key}`,
      id: `module.${entry.key}.${key}.${index}`,
      owner: entry,
      entry: { key: textOf(at(item, 'name')) ?? `${entry.key}.${index}`, place: item.place, value: item },
    })),
  );
  // Next to lists of subscriptions, the other arguments describe their topic.
  const hasLists = listed.some((each) => kindOfResource(each.type) !== undefined);
  return [{ type: hasLists ? `${type}#` : type, id: `module.${entry.key}`, entry }, ...listed];
}

/**
 * The name of a module in the registry, also where it comes from a mirror of it or from the repository behind it:
 * `github.com/terraform-aws-modules/terraform-aws-sqs` is `terraform-aws-modules/sqs/aws`.
 */
function moduleOf(source: string): string {
  const [, owner, provider, name] =
    /([\w-]+)\/terraform-([a-z]+)-([\w-]+?)(?:\.git)?(?:\/\/.*|\?.*)?$/.exec(source) ?? [];
  if (owner !== undefined) return `${owner}/${name}/${provider}`;
  return source.replace(/\/\/.*$/, '').replace(/^[\w-]+(?:\.[\w-]+)+\//, '');
}

/** Parameters that stand as blocks with a name and a value, at any depth. */
function namedPairs(body: SettingMapping): readonly SettingEntry[] {
  return [...mappings(body)].flatMap(([block]): SettingEntry[] => {
    const name = block.entries.find(({ key }) => key === 'name');
    const value = at(block, 'value');
    const key = textOf(name?.value);
    return name === undefined || key === undefined || value === undefined ? [] : [{ key, place: name.place, value }];
  });
}

/** In JSON a block may be a list of one. */
function withoutLists(body: SettingMapping): SettingMapping {
  const entries = body.entries.map((entry) => {
    const { value } = entry;
    const [only] = value.kind === 'list' ? value.items : [];
    const block = value.kind === 'list' && value.items.length === 1 && only?.kind === 'mapping' ? only : undefined;
    return block === undefined ? entry : { ...entry, value: block };
  });
  return { ...body, entries };
}
