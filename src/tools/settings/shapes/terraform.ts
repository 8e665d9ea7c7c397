// Reads Terraform files into sections. A section holds the settings of one queue, function or client. A call is a
// `module` block, and a scope evaluates a root module or one instance of a call.
import { disable } from '../disabled.ts';
import type { Fault } from '../../../errors/input-error.ts';
import { kindOfResource, type SettingsSection, sectionOf, type UnreadSetting } from '../section.ts';
import type { SettingsFile } from '../syntax.ts';
import {
  at,
  listOf,
  type SettingEntry,
  type SettingMapping,
  walkMappings,
  type TextDocument,
  textOf,
} from '../tree.ts';
import { type RelevantBlocks, ModuleContents } from './terraform-contents.ts';
import { expandCall, listUnreadItems, type RegistryCall } from './terraform-expansion.ts';
import { convertJsonSyntax } from './terraform-json.ts';
import type { Instance } from './terraform-loops.ts';
import { indexModules, isHidden, listRoots } from './terraform-modules.ts';
import { addKey, type DeclaredSection, nameSections } from './terraform-names.ts';
import { mergeOverrides } from './terraform-overrides.ts';
import { listUnreadFiles, readProgram } from './terraform-programs.ts';
import { EvaluationLimits, TerraformScope } from './terraform-scope.ts';
import { assignUnread, describeUnreadCall, reportUnread, type ScopedUnread } from './terraform-unread.ts';
import { VariableFiles } from './terraform-variables.ts';

/** Whether a document is a Terraform file, in HCL or JSON syntax. */
export const isTerraform = ({ file, syntax }: Pick<TextDocument, 'file' | 'syntax'>): boolean =>
  syntax === 'hcl' || /\.(?:tf|tfvars)\.json$/.test(file);

export interface TerraformResult {
  readonly variables: VariableFiles;
  /**
   * One section for each instance of a known resource or registry module, and for each client that is configured by
   * the environment variables in any resource, call or Nomad job.
   */
  readonly sections: readonly SettingsSection[];
  /** A message for each call that seems to declare messaging resources, but whose source is not among the files. */
  readonly skipped: readonly Fault[];
  /** The skipped calls and embedded files that cannot be attributed to particular queues, and so may affect any. */
  readonly unread: readonly UnreadSetting[];
  /**
   * For each call in a root module that was not read completely, the reason, by the name of the call. Unlike `skipped`,
   * this includes calls that seem unrelated to messaging.
   */
  readonly incomplete: ReadonlyMap<string, Fault>;
  readonly scopes: ReadonlyMap<TerraformScope, RelevantBlocks>;
}

/**
 * `requested` has the names that the user selected, as in `infra#staging`, which can choose the environment.
 * @throws InputError for a cycle of modules, or too many calls.
 */
export function readTerraform(
  documents: readonly TextDocument[],
  files: readonly SettingsFile[],
  requested: readonly string[],
): TerraformResult {
  const byName = new Map(files.map((file) => [file.name, file]));
  const loaded = documents
    .filter(({ file }) => !isHidden(file) || byName.get(file)?.isNamed === true)
    .map((each) => (each.file.endsWith('.tf.json') ? { ...each, node: convertJsonSyntax(each.node) } : each));
  const modules = indexModules(mergeOverrides(loaded), (file, source) => byName.get(file)?.modules?.get(source));
  const explicitFiles = files.flatMap(({ name, isNamed }) => (isNamed === true ? name : []));
  const variables = new VariableFiles(modules, requested, explicitFiles);
  const [contents, effort] = [new ModuleContents(), new EvaluationLimits()];
  // All scopes are listed before any is evaluated, so that too many calls are rejected at once.
  const roots = listRoots(modules);
  const scopes = roots.flatMap((root) => listScopes(new TerraformScope(root, variables, effort), contents));
  const declarations = scopes.map((scope) => declareSections(scope, contents.list(scope.module), effort));
  const unreadCalls = scopes.flatMap((scope) =>
    contents
      .list(scope.module)
      .unreadCalls.flatMap((block) => (scope.explainDisabled(block.value) === undefined ? { scope, block } : [])),
  );
  const { sections, others: unattributedCalls } = assignUnread(
    declarations.flatMap((each) => each.sections),
    [
      ...unreadCalls.map(({ scope, block }) => ({ scope, unread: describeUnreadCall(block, scope) })),
      ...declarations.flatMap(({ unread }) => unread),
    ],
  );
  return {
    variables,
    scopes: new Map(scopes.map((scope) => [scope, contents.list(scope.module)])),
    sections: nameSections(sections, (file) => byName.get(file)?.isFollowed === true),
    skipped: [...new Set(unreadCalls.map(({ block }) => block))].map(reportUnread),
    unread: [...unattributedCalls, ...loaded.flatMap(listUnreadFiles)],
    incomplete: new Map(
      roots.flatMap((root) =>
        contents.list(root).incompleteCalls.map(([{ key }, call]) => [key, reportUnread(call)] as const),
      ),
    ),
  };
}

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
  { resources, registryCalls, programs }: RelevantBlocks,
  effort: EvaluationLimits,
): { readonly sections: readonly DeclaredSection[]; readonly unread: readonly ScopedUnread[] } {
  const listEvaluated = ({ value, place }: SettingEntry): readonly (readonly [Instance, SettingMapping])[] =>
    scope.listInstances(value).flatMap((instance) => {
      if (instance.key !== undefined && scope.listCalls().length > 0) effort.countInstance(place);
      const body = scope.resolve(instance.body);
      return body.kind === 'mapping' ? [[instance, body] as const] : [];
    });
  const plain = resources.flatMap(({ kind, type, entry }) =>
    listEvaluated(entry).flatMap(([instance, body]) => {
      const section = sectionOf(
        kind,
        unwrapSingleBlocks({ ...body, entries: [...body.entries, ...listNameValuePairs(body)] }),
        {
          ids: [scope.identify(`${type}.${entry.key}`, instance.key)],
          client: kind.id,
          keyCase: 'snake',
          place: entry.place,
        },
      );
      return completeSection({ section, scope, entry, instance }, scope.explainDisabled(entry.value));
    }),
  );
  const calls = registryCalls.flatMap(({ entry, module }) =>
    listEvaluated(entry).map(([instance, body]) => {
      const [id, name] = [scope.identify(`module.${entry.key}`, instance.key), addKey(entry.key, instance.key)];
      return { call: { module, id, name, place: entry.place, body }, entry, instance };
    }),
  );
  const clients = programs.flatMap((entry) =>
    disable(readProgram(entry, scope.resolve), scope.explainDisabled(entry.value)).map((section) => ({
      section,
      scope,
      entry,
    })),
  );
  return {
    sections: [
      ...plain,
      ...calls.flatMap(({ call, entry, instance }) => declareCall(call, scope, entry, instance)),
      ...clients,
    ],
    unread: calls.flatMap(({ call, entry }) =>
      scope.explainDisabled(entry.value) === undefined
        ? listUnreadItems(call).map((unread) => ({ scope, unread }))
        : [],
    ),
  };
}

/** The sections of the resources that one instance of a registry module's call creates. */
const declareCall = (
  call: RegistryCall,
  scope: TerraformScope,
  entry: SettingEntry,
  instance: Instance,
): readonly DeclaredSection[] =>
  expandCall(call).flatMap(({ type, id, name, place, body, labels, disabled, ignored }) => {
    const kind = kindOfResource(type);
    if (kind === undefined) return [];
    const label = (path: readonly string[]): string => labels.get(path.join('.')) ?? path.at(-1) ?? '';
    const section = sectionOf(kind, body, { ids: [id], client: kind.id, keyCase: 'snake', place, label });
    const origin =
      name === undefined
        ? { entry, instance }
        : { entry: { key: name, place, value: body }, instance: { body, unevaluated: instance.unevaluated } };
    return completeSection(
      { section: { ...section, labels, ignored }, scope, ...origin },
      scope.explainDisabled(entry.value) ?? disabled,
    );
  });

/** Adds what a section inherits from its block and from the calls around it. */
function completeSection(declared: DeclaredSection, disabled: string | undefined): readonly DeclaredSection[] {
  const { section, scope, entry, instance } = declared;
  const loops = [instance, ...scope.listCalls()].flatMap((each) => each?.unevaluated ?? []);
  const traced = { ...section, ...(loops.length > 0 && { instances: listOf(loops, entry.place) }) };
  return disable([traced], disabled).map((each) => ({ ...declared, section: each }));
}

/** Turns blocks such as `parameter { name = "x", value = 1 }`, at any depth, into entries such as `x = 1`. */
function listNameValuePairs(body: SettingMapping): readonly SettingEntry[] {
  return [...walkMappings(body)].flatMap(([block]): SettingEntry[] => {
    const name = block.entries.find(({ key }) => key === 'name');
    const value = at(block, 'value');
    const key = textOf(name?.value);
    return name === undefined || key === undefined || value === undefined ? [] : [{ key, place: name.place, value }];
  });
}

/** Unwraps each list that holds a single block, because Terraform's JSON syntax can write a block that way. */
function unwrapSingleBlocks(body: SettingMapping): SettingMapping {
  const entries = body.entries.map((entry) => {
    const { value } = entry;
    const [only] = value.kind === 'list' ? value.items : [];
    const block = value.kind === 'list' && value.items.length === 1 && only?.kind === 'mapping' ? only : undefined;
    return block === undefined ? entry : { ...entry, value: block };
  });
  return { ...body, entries };
}
