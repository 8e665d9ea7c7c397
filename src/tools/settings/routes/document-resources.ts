// Splits the documents of every format except Terraform and Spring into resources.
import { listArmResources, isArmTemplate } from '../shapes/azure.ts';
import { isCloudFormationTemplate, listTemplateResources, openTemplateScope } from '../shapes/cloudformation.ts';
import { isCompose, isKubernetes } from '../shapes/kubernetes.ts';
import { isOwnProfile } from '../shapes/own-profile.ts';
import { isRabbitmqDefinitions } from '../shapes/rabbitmq.ts';
import { type IncludeReader, isServerless, listServiceResources } from '../shapes/serverless.ts';
import { at, entriesOf, itemsOf, mapping, type Node, type TextDocument, textOf } from '../tree.ts';
import type { Resource } from './resources.ts';

/** Removes the strings that are parsed as files of their own. */
function omitEmbedded(node: Node, keys: ReadonlySet<string | undefined>): Node {
  if (node.kind !== 'mapping') return node;
  const entries = node.entries.filter(({ key, value }) => !keys.has(key) || !textOf(value)?.includes('\n'));
  return { ...node, entries: entries.map((entry) => ({ ...entry, value: omitEmbedded(entry.value, keys) })) };
}

/** @param siblings all documents in the same directory */
export function listDocumentResources(
  document: TextDocument,
  siblings: readonly TextDocument[],
  readFile: IncludeReader,
  requested: readonly string[],
): readonly Resource[] {
  const { file, holder, disabled } = document;
  const embedded = siblings.flatMap((each) => (each.file === file ? (each.embedded ?? []) : []));
  const node = embedded.length === 0 ? document.node : omitEmbedded(document.node, new Set(embedded));
  const { place } = node;
  if (disabled !== undefined || isOwnProfile(node)) return [];
  if (isCloudFormationTemplate(node)) return listTemplateResources(node, openTemplateScope(document, siblings), file);
  if (isServerless(node)) return listServiceResources(document, readFile, requested);
  if (isArmTemplate(node)) return listArmResources(document, siblings);
  if (isCompose(node))
    return entriesOf(at(node, 'services')).map(({ key, value, place: own }) => ({
      type: 'service',
      name: key,
      place: own,
      body: value,
    }));
  // Its queues, exchanges, bindings and policies are sections.
  if (isRabbitmqDefinitions(node))
    return ['permissions', 'topic_permissions', 'parameters'].flatMap((list) =>
      itemsOf(at(node, list)).map((body) => ({
        type: `rabbitmq.${list}`,
        name: textOf(at(body, 'name') ?? at(body, 'user')),
        place: body.place,
        body,
      })),
    );
  if (!isKubernetes(node)) return [{ name: /(?:^|\/)values[^/]*$/.test(file) ? 'values' : holder, place, body: node }];
  const body = mapping(
    entriesOf(node).flatMap((entry) => (entry.key === 'metadata' ? entriesOf(entry.value) : entry)),
    place,
  );
  return [{ type: textOf(at(node, 'kind')) ?? '', name: textOf(at(body, 'name')), place, body }];
}
