// Reads Terraform files into sections. A section holds the settings of one queue, function or client. A call is a
// `module` block, and a scope evaluates a root module or one instance of a call.
import { disable } from '../disabled.ts';
import type { Fault } from '../../../errors/input-error.ts';
import { type SettingsSection, sectionOf, type UnreadSetting } from '../section.ts';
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
import { convertJsonSyntax } from './terraform-json.ts';
import { indexModules, isHidden, listRoots } from './terraform-modules.ts';
import { type DeclaredSection, nameSections } from './terraform-names.ts';
import { mergeOverrides } from './terraform-overrides.ts';
import { listUnreadFiles, readProgram } from './terraform-programs.ts';
import { EvaluationLimits, TerraformScope } from './terraform-scope.ts';
import { assignUnread, reportUnread } from './terraform-unread.ts';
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
  const declaredSections = scopes.flatMap((scope) => declareSections(scope, contents.list(scope.module), effort));
  const unreadCalls = scopes.flatMap((scope) =>
    contents
      .list(scope.module)
      .unreadCalls.flatMap((block) => (scope.explainDisabled(block.value) === undefined ? { scope, block } : [])),
  );
  const { sections, others: unattributedCalls } = assignUnread(declaredSections, unreadCalls);
  return {
    variables,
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
  { resources: knownResources, programs }: RelevantBlocks,
  effort: EvaluationLimits,
): readonly DeclaredSection[] {
  const resources = knownResources.flatMap(({ kind, id, entry, owner }) =>
    scope.listInstances(entry.value).flatMap((instance): readonly DeclaredSection[] => {
      const { key, unevaluated } = instance;
      if (key !== undefined && scope.listCalls().length > 0) effort.countInstance(entry.place);
      const body = scope.resolve(instance.body);
      if (body.kind !== 'mapping') return [];
      const section = sectionOf(
        kind,
        unwrapSingleBlocks({ ...body, entries: [...body.entries, ...listNameValuePairs(body)] }),
        {
          ids: [scope.identify(id, key)],
          client: kind.id,
          keyCase: 'snake',
          links: owner && [{ relation: 'topic', id: scope.identify(`module.${owner.key}`) }],
          place: entry.place,
        },
      );
      const unevaluatedLoops = [unevaluated, ...scope.listCalls().map((call) => call.unevaluated)].flatMap(
        (each) => each ?? [],
      );
      const tracedSection = {
        ...section,
        ...(unevaluatedLoops.length > 0 && { instances: listOf(unevaluatedLoops, entry.place) }),
      };
      return disable([tracedSection], scope.explainDisabled((owner ?? entry).value)).map((each) => ({
        section: each,
        scope,
        entry,
        instance,
      }));
    }),
  );
  const clients = programs.flatMap((entry) =>
    disable(readProgram(entry, scope.resolve), scope.explainDisabled(entry.value)).map((section) => ({
      section,
      scope,
      entry,
    })),
  );
  return [...resources, ...clients];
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
