// Records the whole text of a service's route, which a comparison with a baseline needs besides the settings that were
// read. Nothing in this folder knows the meaning of a setting. A variant is one queue with its clients.
import type { Collection, ParsedFiles } from '../tools/settings/collect.ts';
import { findEnvironment, isProduction, isStageName } from '../tools/settings/environments.ts';
import type { SettingsVariant } from '../tools/settings/index.ts';
import { isTerraform, readTerraform } from '../tools/settings/shapes/terraform.ts';
import { folderOf, groupByFolder, isValuesFile, type Node, type TextDocument } from '../tools/settings/tree.ts';
import { listDocumentResources, listVariableIncludes } from './document-resources.ts';
import { listNamedBrokers } from './keys.ts';
import type { Resource } from './resource.ts';
import { ResourceGraph } from './resource-graph.ts';
import { listRouteResources } from './route-text.ts';
import { listTerraformResources } from './terraform-resources.ts';

/** What the readers did not parse or not use, although it can be on a route. */
interface OtherFiles {
  /** Kubernetes manifests, the values of charts, and the files that name a broker. */
  readonly documents: readonly TextDocument[];
  /** The files that a Serverless service may include. */
  readonly variables: readonly Resource[];
  /** Terraform modules that name a broker, but have no resource that the planner knows. */
  readonly scopes: ParsedFiles['scopes'];
}

async function parseOthers({ parsed, environment = 'prod', scanned }: Collection): Promise<OtherFiles> {
  const isDeployed = (name = ''): boolean =>
    !isStageName(name) || name === environment || (isProduction(name) && isProduction(environment));
  const parse = async (file: string): Promise<readonly Node[]> => (await parsed.parse(file)) ?? [];
  const patterns = parsed.documents.flatMap(listVariableIncludes);
  const [documents, variables]: [TextDocument[], Resource[]] = [[], []];
  for (const file of scanned)
    if (patterns.some((pattern) => pattern.test(file) && isDeployed(pattern.exec(file)?.[1])))
      for (const body of await parse(file))
        variables.push({ name: undefined, place: body.place, body, hasVariables: true });
  const namesBroker = (text: string): boolean => listNamedBrokers(text).length > 0;
  const usesTerraform = parsed.others.some(({ syntax, text }) => syntax === 'hcl' && namesBroker(text));
  for (const { name: file, text, syntax } of parsed.others) {
    const isRelevant =
      syntax === 'hcl'
        ? usesTerraform
        : isDeployed(findEnvironment(file).name) &&
          (/^apiVersion:/m.test(text) || isValuesFile(file) || namesBroker(text));
    if (isRelevant) for (const node of await parse(file)) documents.push({ file, syntax, node });
  }
  const { scopes } = readTerraform(documents.filter(isTerraform), parsed.others, parsed.selectedNames);
  return { documents: documents.filter((each) => !isTerraform(each)), variables, scopes };
}

function buildGraph({ parsed, sections }: Collection, others: OtherFiles): ResourceGraph {
  const { scopes, bodies, readInclude, selectedNames } = parsed;
  const documents = [...parsed.documents, ...others.documents];
  const folders = groupByFolder(documents);
  const resources = [
    ...[...scopes, ...others.scopes].flatMap(([scope, blocks]) => listTerraformResources(scope, blocks)),
    ...bodies.map((body) => ({ name: undefined, place: body.place, body })),
    ...others.variables,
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
