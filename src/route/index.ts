// Records the whole text of a service's route, which a comparison with a baseline needs besides the settings that were
// read. Nothing in this folder knows the meaning of a setting. A variant is one queue with its clients.
import type { Collection, ParsedFiles } from '../tools/settings/collect.ts';
import { findEnvironment, isStageName } from '../tools/settings/environments.ts';
import type { SettingsVariant } from '../tools/settings/index.ts';
import { folderOf, groupByFolder, type TextDocument } from '../tools/settings/tree.ts';
import { listDocumentResources } from './document-resources.ts';
import { listNamedBrokers } from './keys.ts';
import { ResourceGraph } from './resource-graph.ts';
import { listRouteResources } from './route-text.ts';
import { listTerraformResources } from './terraform-resources.ts';

/** The files without settings that can still be on a route: Kubernetes manifests, and those that name a broker. */
async function parseOthers({ parsed: { others, parse }, environment }: Collection): Promise<readonly TextDocument[]> {
  const documents: TextDocument[] = [];
  for (const { name: file, text, syntax } of others) {
    const { name = '' } = findEnvironment(file);
    if (syntax === 'hcl' || (isStageName(name) && name !== environment)) continue;
    if (!/^apiVersion:/m.test(text) && listNamedBrokers(text).length === 0) continue;
    for (const node of (await parse(file)) ?? []) documents.push({ file, syntax, node });
  }
  return documents;
}

function buildGraph({ parsed, sections }: Collection, others: readonly TextDocument[]): ResourceGraph {
  const { scopes, bodies, readInclude, selectedNames } = parsed;
  const documents = [...parsed.documents, ...others];
  const folders = groupByFolder(documents);
  const resources = [
    ...[...scopes].flatMap(([scope, blocks]) => listTerraformResources(scope, blocks)),
    ...bodies.map((body) => ({ name: undefined, place: body.place, body })),
    ...documents.flatMap((each) =>
      listDocumentResources(each, folders.get(folderOf(each.file)) ?? [], readInclude, selectedNames),
    ),
  ];
  return new ResourceGraph(resources, sections);
}

/** All variants of the same files share a graph, which is built only if one of the files was edited. */
const graphs = new WeakMap<ParsedFiles, Promise<() => ResourceGraph>>();

async function prepareGraph(collection: Collection): Promise<() => ResourceGraph> {
  const others = await parseOthers(collection);
  let graph: ResourceGraph | undefined;
  return () => (graph ??= buildGraph(collection, others));
}

export async function recordRoute(variant: SettingsVariant): Promise<SettingsVariant> {
  const { origin, evidence } = variant;
  if (origin === undefined || evidence === undefined) return variant;
  const { alternatives, unread, links, collection } = origin;
  const prepared = graphs.get(collection.parsed) ?? prepareGraph(collection);
  graphs.set(collection.parsed, prepared);
  const openGraph = await prepared;
  return {
    ...variant,
    evidence: {
      ...evidence,
      listResources: () =>
        listRouteResources(alternatives, [...unread, ...collection.unread], {
          graph: openGraph(),
          links,
          hashes: evidence.files,
        }),
    },
  };
}
