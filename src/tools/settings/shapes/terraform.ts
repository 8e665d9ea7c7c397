import { disable } from '../disabled.ts';
import type { Fault } from '../../../errors/input-error.ts';
import { kindOfResource, type SettingsSection, sectionOf } from '../section.ts';
import {
  at,
  entriesOf,
  type SettingEntry,
  type SettingMapping,
  mapping,
  mappings,
  refuse,
  type Node,
  type TextDocument,
  textOf,
} from '../tree.ts';
import { sectionsOfVariables } from './container-variables.ts';
import { folderOf, type TerraformScope, withEach } from './terraform-variables.ts';

/** Whether a document is one of Terraform's: HCL, or JSON with its blocks. */
export const isTerraform = ({ file, syntax }: TextDocument): boolean =>
  syntax === 'hcl' || /\.(?:tf|tfvars)\.json$/.test(file);

/** The resources and modules of a kind that somebody knows, with their variables filled in. */
export function terraformSections(
  documents: readonly TextDocument[],
  scope: TerraformScope,
): readonly SettingsSection[] {
  return documents.flatMap(({ file, node }): readonly SettingsSection[] => {
    const folder = folderOf(file);
    const started = [...resourcesOf(node).map(({ entry }) => entry), ...blocks(node, 'module'), ...blocks(node, 'job')];
    const variables = started.flatMap(({ key, value }) =>
      disable(
        sectionsOfVariables(value, key, (body) => scope.resolve(body, folder)),
        scope.explainDisabled(value, folder),
      ),
    );
    const resources = [...resourcesOf(node), ...modulesOf(node)].flatMap(
      ({ type, id, entry, links, owner = entry.value }): readonly SettingsSection[] => {
        const kind = kindOfResource(type);
        if (kind === undefined) return [];
        const turns = turnsOf(entry.value, scope, folder);
        const sections = turns.flatMap(({ body: plain, key, instances }): SettingsSection[] => {
          const body = scope.resolve(plain, folder);
          if (body.kind !== 'mapping') return [];
          const own = { ...body, entries: [...body.entries, ...namedPairs(body)] };
          const ids = [`${folder}${id}`, id];
          const name = key === undefined ? entry.key : `${entry.key}.${key}`;
          const indexed = key === undefined ? [] : ids.map((each) => `${each}[${key}`);
          const section = sectionOf(kind, withoutLists(own), {
            name,
            ids: [...indexed, ...ids],
            client: kind.id,
            keyCase: 'snake',
            links,
            place: entry.place,
          });
          return [{ ...section, ...(instances && { instances }) }];
        });
        return disable(sections, scope.explainDisabled(owner, folder));
      },
    );
    return [...resources, ...variables];
  });
}

const messagingWords =
  /sqs|queue|topic|kafka|msk|kinesis|pub_?-?sub|service_?-?bus|rabbit|jetstream|pulsar|event_?-?source|visibility_timeout/i;

/** A quick test of whether a file is worth parsing for such calls. */
export const callsMessagingModule = (text: string): boolean => /^module\s/m.test(text) && messagingWords.test(text);

interface UnreadModule {
  readonly fault: Fault;
  readonly call: Node;
}

/** Calls of modules that seem to declare messaging resources, and whose source is not among the files. */
export const reportUnreadModules = (
  documents: readonly TextDocument[],
  scope: TerraformScope,
): readonly UnreadModule[] =>
  documents.flatMap(({ file, node }) =>
    blocks(node, 'module').flatMap(({ key, value, place }): UnreadModule[] => {
      const source = textOf(at(value, 'source')) ?? '';
      const isKnown = modulesOf(node).some(
        ({ id, type }) => `${id}.`.startsWith(`module.${key}.`) && kindOfResource(type) !== undefined,
      );
      const words = [key, source, ...entriesOf(value).map((entry) => entry.key)].join(' ');
      if (isKnown || !messagingWords.test(words) || scope.findModule(key, folderOf(file)) !== undefined) return [];
      if (scope.explainDisabled(value, folderOf(file)) !== undefined) return [];
      // The source is not printed, because a URL can contain a token.
      const message = `the source of the Terraform module "${key}" is not among the files. Set its values in a profile or with --set`;
      const fault = { place: `${file}:${place.line}`, position: place, message };
      return [{ fault, call: scope.resolve(value, folderOf(file)) }];
    }),
  );

const mostTurns = 10_000;

/** A resource once, or once for each entry of its `for_each` where the files give it. */
function turnsOf(
  body: Node,
  scope: TerraformScope,
  folder: string,
): readonly { readonly body: Node; readonly key?: string; readonly instances?: Node | undefined }[] {
  const each = at(body, 'for_each');
  const over = each && scope.resolve(each, folder);
  const items = over?.kind === 'list' ? over.items : [];
  const turns = [
    ...entriesOf(over).map(({ key, value }) => ({ key, value })),
    ...items.flatMap((value) => (value.kind === 'scalar' ? [{ key: String(value.value), value }] : [])),
  ];
  if (turns.length > mostTurns) refuse(body.place, `has a for_each with more than ${mostTurns} entries`);
  const rest = mapping(
    entriesOf(body).filter(({ key }) => key !== 'for_each'),
    body.place,
  );
  return turns.length === 0
    ? [{ body, instances: over }]
    : turns.map(({ key, value }) => ({ key, body: withEach(rest, key, value) }));
}

interface Block {
  readonly type: string;
  readonly id: string;
  readonly entry: SettingEntry;
  /** The module call that lists it. */
  readonly owner?: Node;
  readonly links?: SettingsSection['links'];
}

const blocks = (node: Node, kind: string): readonly SettingEntry[] =>
  entriesOf(node)
    .filter(({ key }) => key === kind)
    .flatMap(({ value }) => entriesOf(value));

const resourcesOf = (node: Node): readonly Block[] =>
  blocks(node, 'resource').flatMap(({ key: type, value }) =>
    entriesOf(value).map((entry) => ({ type, id: `${type}.${entry.key}`, entry })),
  );

/** Modules of the registry that make a resource of a kind, or one for each entry of a list; the source is their type. */
const modulesOf = (node: Node): readonly Block[] =>
  blocks(node, 'module').flatMap((entry): Block[] => {
    const type = moduleOf(textOf(at(entry.value, 'source')) ?? '');
    const listed = entriesOf(entry.value).flatMap(({ key, value }): Block[] =>
      (value.kind === 'list' ? value.items : []).map((item, index) => ({
        type: `${type}#${key}`,
        id: `module.${entry.key}.${key}.${index}`,
        owner: entry.value,
        links: [{ relation: 'topic', id: `module.${entry.key}` }],
        entry: { key: textOf(at(item, 'name')) ?? `${entry.key}.${index}`, place: item.place, value: item },
      })),
    );
    // Next to lists of subscriptions, the other arguments describe their topic.
    const hasLists = listed.some((each) => kindOfResource(each.type) !== undefined);
    return [{ type: hasLists ? `${type}#` : type, id: `module.${entry.key}`, entry }, ...listed];
  });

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
