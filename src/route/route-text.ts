// Records every argument on the route of a service, so that a comparison with a baseline can name each edit that it does
// not judge. A section is the configuration of one queue, topic, function, client or server.
import { posix } from 'node:path';
import type { Evidence, RouteArgument, RouteResource } from '../model/inputs.ts';
import { concernsMessages } from './keys.ts';
import { type Alternative, sectionsIn } from '../tools/settings/alternatives.ts';
import type { Links } from '../tools/settings/evaluate.ts';
import { hash, listExcerpts } from '../tools/settings/excerpts.ts';
import { findDeclaredName, type SettingsSection, type UnreadSetting } from '../tools/settings/section.ts';
import { splitText } from '../tools/settings/text-parts.ts';
import { folderOf, normalizeSettingName, scalar } from '../tools/settings/tree.ts';
import { listIds, listPlaces, type ResourceGraph, type Vertex } from './resource-graph.ts';
import { type Leaf, listArguments, listLeaves } from './resource.ts';
import { listFeeds } from '../tools/settings/routes/routes.ts';
import { indexJudgedLines } from './judged-lines.ts';

interface Context {
  readonly graph: ResourceGraph;
  readonly links: Links;
  readonly hashes: Evidence['files'];
}

/** The queues that get what an event source or a subscription gives up on, with their consumers. */
const listFailureQueues = (
  senders: readonly SettingsSection[],
  { graph, links }: Context,
): readonly SettingsSection[] =>
  senders
    .flatMap(({ lines }) =>
      lines.flatMap(({ setting, node }) => (setting?.relation === undefined ? listIds(node) : [])),
    )
    .flatMap((id) => graph.find(id)?.sections.filter(({ ids }) => ids.includes(id)) ?? [])
    .flatMap((target) => (target.kind.part === 'source' ? [target, ...links.referrers(target, 'queue')] : []));

/** The sections of a plan, and those that deliver to its queue, give access to it or lead its dead letters on. */
function listSections(all: readonly Alternative[], context: Context): ReadonlySet<SettingsSection> {
  const { links } = context;
  const [queue, ...consumers] = all.find(({ part }) => part === 'source')?.heads ?? [];
  const feeds = queue ? listFeeds(queue, links) : [];
  const sections = new Set([
    ...sectionsIn(all.filter(({ part }) => part !== 'store')),
    ...feeds,
    ...listFailureQueues([...consumers, ...feeds], context),
  ]);
  for (const section of sections) {
    const steps = ['exchange', 'policy', 'retry', 'dead-letter step'].flatMap((each) => links.targets(section, each));
    for (const each of [...links.referrers(section, 'access'), ...steps]) sections.add(each);
  }
  return sections;
}

/** A key can be a URL with a password, as in a malformed line of a properties file. */
function printKey(path: readonly string[]): string {
  const key = path
    .filter((each) => !/^(?:\d+|spec|template)$/.test(each))
    .slice(-3)
    .join('.');
  return /^[\w.%/[\]-]{1,160}$/.test(key) ? key : 'a setting';
}

function toArgument({ path, place, node }: Leaf, isJudged: boolean, { graph, hashes }: Context): RouteArgument {
  // The name of a resource in its broker stays the same when its block is renamed or moved.
  const nameResource = (id: string): string => {
    const { sections = [], name = id } = graph.find(id) ?? {};
    const section = sections.find(({ ids }) => ids.includes(id));
    return (section && (findDeclaredName(section) ?? section.name)) ?? name.replace(/.*[/#]/, '');
  };
  const parts = splitText(node, nameResource);
  // Terraform's `file` and `templatefile` are not evaluated, so the hash of the file stands for its text.
  const files = parts
    .flatMap((part) => (typeof part === 'string' ? [] : part.constants))
    .map((text) => posix.join(folderOf(place.file), text))
    .flatMap((file) => (hashes.has(file) ? { file, line: 1, digest: hashes.get(file) ?? '' } : []));
  return {
    key: path.map(normalizeSettingName).join(''),
    setting: printKey(path),
    ...place,
    digest: hash(JSON.stringify([parts, files.map(({ digest }) => digest)])),
    excerpts: [...listExcerpts(node), ...files],
    isJudged,
  };
}

/** The arguments of a resource that none of its sections has. */
function listRest({ leaves, sections, type, hasVariables }: Vertex): readonly Leaf[] {
  const lines = sections.flatMap((each) => each.lines.filter(({ setting }) => setting || each.kind.part !== 'store'));
  const taken = new Set(lines.flatMap(({ place, node }) => [place, ...listPlaces(node)]));
  return leaves.filter(
    ({ path, trail, node }) =>
      ![...trail, node.place].some((place) => taken.has(place)) &&
      (type !== undefined || hasVariables === true || concernsMessages(path.join(' '))),
  );
}

/** @param unread the settings of the plan that were not read, among them the calls of Terraform modules */
export function listRouteResources(
  all: readonly Alternative[],
  unread: readonly UnreadSetting[],
  context: Context,
): readonly RouteResource[] {
  const { graph, links } = context;
  const sections = listSections(all, context);
  const [queue] = all.find(({ part }) => part === 'source')?.heads ?? [];
  const isJudged = indexJudgedLines(all, sections, links);
  const ofSections = [...sections].map((section): RouteResource => {
    const { kind, name = '', place, lines, ids } = section;
    const isClient = ids.length === 0 && ['consumer', 'producer', 'broker'].includes(kind.part);
    return {
      kind: section === queue ? 'queue' : isClient ? kind.part : kind.id,
      label: isClient || section === queue ? '' : name,
      setting: `the ${kind.name} ${name}`.trim(),
      ...place,
      arguments: lines.flatMap((line) =>
        listLeaves({ path: [line.name], place: line.place, node: line.node, trail: [] }).map((leaf) => ({
          ...toArgument(leaf, isJudged(section, line), context),
          setting: printKey([line.name.endsWith(line.label) ? line.name : line.label, ...leaf.path.slice(1)]),
        })),
      ),
    };
  });
  const heads = all.flatMap(({ part, heads: own }) => (part === 'source' || part === 'consumer' ? own : []));
  const ofResources = [...graph.listConnected(sections, heads)].map((vertex): RouteResource => {
    const { type, name = '', place, address } = vertex;
    const rest = listRest(vertex).map((leaf) => ({
      ...toArgument(leaf, false, context),
      // A key such as `enabled` says little without its resource.
      setting: printKey(name === '' || printKey(leaf.path).includes('.') ? leaf.path : [name, ...leaf.path]),
    }));
    // Terraform deletes a queue whose address changes.
    const hasQueue = vertex.sections.some((each) => each.kind.part === 'source' && sections.has(each));
    const leaf = address && hasQueue && { path: ['address'], place, node: scalar(address.text, place), trail: [] };
    return {
      kind: type ?? 'application',
      label: type === undefined ? '' : name,
      setting: type === undefined ? 'the configuration file' : `${printKey([type])} ${printKey([name])}`,
      ...place,
      arguments: leaf ? [...rest, { ...toArgument(leaf, address.isMoved, context), isImplicit: true }] : rest,
    };
  });
  const ofModules = unread.flatMap(({ setting, place, bodies = [] }) =>
    bodies.map((body) => ({
      kind: 'module',
      label: setting,
      setting,
      ...place,
      arguments: listArguments({ body, place }).map((leaf) => ({
        ...toArgument(leaf, false, context),
        setting: `${setting} ${printKey(leaf.path)}`,
      })),
    })),
  );
  return [...ofSections, ...ofResources, ...ofModules];
}
