// Splits the documents of every format except Terraform and Spring into resources.
import { posix } from 'node:path';
import { listOrigins } from '../tools/settings/excerpts.ts';
import { evaluateResources, isArmTemplate } from '../tools/settings/shapes/azure.ts';
import {
  isCloudFormationTemplate,
  openTemplateScope,
  type TemplateScope,
} from '../tools/settings/shapes/cloudformation.ts';
import { isCompose, isKubernetes } from '../tools/settings/shapes/kubernetes.ts';
import { isOwnProfile } from '../tools/settings/shapes/own-profile.ts';
import { isRabbitmqDefinitions } from '../tools/settings/shapes/rabbitmq.ts';
import { type IncludeReader, isServerless, openService } from '../tools/settings/shapes/serverless.ts';
import {
  at,
  entriesOf,
  folderOf,
  isValuesFile,
  itemsOf,
  mapping,
  type Node,
  type SettingEntry,
  type TextDocument,
  textOf,
} from '../tools/settings/tree.ts';
import type { Resource } from './resource.ts';

/** Removes the strings that are parsed as files of their own. */
function omitEmbedded(node: Node, keys: ReadonlySet<string | undefined>): Node {
  if (node.kind !== 'mapping') return node;
  const entries = node.entries.filter(({ key, value }) => !keys.has(key) || !textOf(value)?.includes('\n'));
  return { ...node, entries: entries.map((entry) => ({ ...entry, value: omitEmbedded(entry.value, keys) })) };
}

/** All resources that a template deploys, with their attributes and properties side by side. */
const listTemplateResources = (
  document: Node,
  scope: Pick<TemplateScope, 'resolve' | 'isFalse'>,
  file: string,
): readonly Resource[] =>
  entriesOf(at(document, 'Resources')).flatMap(({ key, value, place }) => {
    if (scope.isFalse(textOf(at(value, 'Condition')) ?? '')) return [];
    const entries = entriesOf(scope.resolve(value)).flatMap((entry) =>
      entry.key === 'Properties' && entry.value.kind === 'mapping' ? entry.value.entries : entry,
    );
    const type = textOf(at(value, 'Type')) ?? '';
    return { type, name: key, id: `${file}#${key}`, place, body: mapping(entries, place) };
  });

function listServiceResources(
  document: TextDocument,
  readFile: IncludeReader,
  requested: readonly string[],
): readonly Resource[] {
  const { resources, scope } = openService(document, readFile, requested);
  const { node, file } = document;
  const describe = (type: string, { key, value, place }: SettingEntry): Resource => ({
    type,
    name: key,
    id: `${file}#${type} ${key}`,
    place,
    body: scope.resolve(value),
  });
  const listBlock = (type: string, key: string): readonly Resource[] =>
    itemsOf(at(node, key))
      .flatMap((part) => entriesOf(scope.resolve(part)))
      .map((entry) => describe(type, entry));
  // The provider has the role, network and environment of every function.
  const role: SettingEntry = {
    key: 'role',
    place: node.place,
    value: { kind: 'resource', id: `${file}#service provider`, place: node.place },
  };
  return [
    ...listTemplateResources(resources, scope, file),
    ...listBlock('function', 'functions').map((each) => ({
      ...each,
      body: mapping([role, ...entriesOf(each.body)], each.place),
    })),
    ...listBlock('construct', 'constructs'),
    ...entriesOf(node).flatMap((entry) => (entry.key === 'provider' ? describe('service', entry) : [])),
  ];
}

/** Patterns of the files that a service includes by a path with a variable, as `config/${sls:stage}.yml`. */
export function listVariableIncludes({ file, node }: TextDocument): readonly RegExp[] {
  const texts = isServerless(node) ? listOrigins(node).flatMap((each) => textOf(each) ?? []) : [];
  return texts
    .flatMap((text) => /\$\{file\(([^)]*\$\{[^)]*)\)/.exec(text)?.[1] ?? [])
    .map((path) => posix.join(folderOf(file), path.trim()).split(/\$\{.*\}/))
    .map((parts) => new RegExp(`^${parts.map((part) => part.replaceAll(/\W/g, '\\$&')).join('(.+)')}$`));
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
  // An included file is compared as part of its service.
  if (disabled !== undefined || isOwnProfile(node) || readFile(file, '') !== undefined) return [];
  if (isCloudFormationTemplate(node)) return listTemplateResources(node, openTemplateScope(document, siblings), file);
  if (isServerless(node)) return listServiceResources(document, readFile, requested);
  if (isArmTemplate(node))
    return evaluateResources(document, siblings).flatMap((each) =>
      each.isDisabled ? [] : { ...each, place: each.body.place },
    );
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
  // A rendered chart can fill a Secret at random. The settings in one are sections.
  if (textOf(at(node, 'kind')) === 'Secret') return [];
  if (!isKubernetes(node)) return [{ name: holder, place, body: node, hasVariables: isValuesFile(file) }];
  const body = mapping(
    entriesOf(node).flatMap((entry) =>
      entry.key === 'metadata' ? entriesOf(entry.value) : entry.key === 'kind' ? [] : entry,
    ),
    place,
  );
  return [{ type: textOf(at(node, 'kind')) ?? '', name: textOf(at(body, 'name')), place, body }];
}
