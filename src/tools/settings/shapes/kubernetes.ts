// Reads Kubernetes manifests and Compose files into sections. A section holds the settings of one queue, client or
// server. Its `kind.part` is its role in a plan, such as `source`, `consumer` or `store`.
import { posix } from 'node:path';
import {
  kindById,
  kindOfResource,
  markPartial,
  type SettingsSection,
  sectionOf,
  type UnreadSetting,
} from '../section.ts';
import {
  listUnassigned,
  at,
  entriesOf,
  folderOf,
  listOf,
  type SettingEntry,
  itemsOf,
  type SettingMapping,
  mapping,
  walkMappings,
  type Node,
  scalar,
  type TextDocument,
  textOf,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { inheritDefaults, readFallback } from '../variables/defaults.ts';
import { findFlatSections, isSpringKey } from './flat.ts';
import { substitutePlaceholders } from './placeholders.ts';

/** What a container is started with. */
export interface Container {
  /** The name of the workload or Compose service. */
  readonly name: string | undefined;
  /** The names of the container itself, of its image and of its build context. */
  readonly aliases: readonly string[];
  readonly platform: 'kubernetes' | 'none';
  /** A later variable replaces an earlier one of the same name. */
  readonly variables: readonly SettingEntry[];
  /** The entry point and the arguments. A part that is not a list is still to be split into words. */
  readonly command: readonly Node[];
  /** The ConfigMaps and files that it takes all variables from. */
  readonly sources: readonly Node[];
  readonly unread: readonly UnreadSetting[];
}

/** The last segment of each path or image, without a tag. */
const listAliases = (nodes: readonly (Node | undefined)[]): readonly string[] =>
  nodes.flatMap((node) => textOf(node)?.split('/').findLast(Boolean)?.split(/[:@]/)[0] ?? []);

export const isKubernetes = (document: Node): boolean =>
  textOf(at(document, 'apiVersion')) !== undefined && textOf(at(document, 'kind')) !== undefined;

/**
 * The sections of a known custom resource, such as a Strimzi topic. For any other resource, the sections in its data
 * and in the environment and arguments of its containers. `siblings`, the documents in the same directory, are searched
 * for the ConfigMaps that containers refer to.
 */
export function readKubernetesSections(
  { node }: TextDocument,
  siblings: readonly TextDocument[],
): readonly SettingsSection[] {
  const group = (textOf(at(node, 'apiVersion')) ?? '').split('/')[0] ?? '';
  const type = textOf(at(node, 'kind')) ?? '';
  const name = textOf(at(node, 'metadata', 'name'));
  const kind = kindOfResource(`${group}/${type}`);
  const spec = at(node, 'spec');
  if (kind !== undefined && (spec?.kind === 'mapping' || spec?.kind === 'unresolved'))
    return readCustomResource(kind.id, node, mapping(entriesOf(spec), spec.place), name);
  const containers = [...walkMappings(node)].flatMap(([body]) => readContainerSections(body, name, siblings));
  return [...containers, ...findFlatSections(omitSpringData(node), { name })];
}

/** The Spring properties in a ConfigMap are read with their application. */
const omitSpringData = (node: Node): Node =>
  mapping(
    entriesOf(node).map((entry) => {
      if (entry.key !== 'data') return entry;
      return {
        ...entry,
        value: mapping(
          entriesOf(entry.value).filter(({ key }) => !isSpringKey(key)),
          entry.value.place,
        ),
      };
    }),
    node.place,
  );

/** The containers of a workload. `siblings` are searched for the ConfigMaps that they refer to. */
export function listPodContainers({ node }: TextDocument, siblings: readonly TextDocument[]): readonly Container[] {
  return [...walkMappings(node)].flatMap(([body, path]) => {
    const isContainer =
      path.at(-1) === 'containers' || ['env', 'envFrom'].some((key) => at(body, key)?.kind === 'list');
    // An init container has ended before the application starts.
    if (!isContainer || path.includes('initContainers')) return [];
    const configMaps = itemsOf(at(body, 'envFrom')).flatMap((item) => {
      const reference = at(item, 'configMapRef');
      const source = reference && findConfigMap(reference, siblings);
      return source === undefined ? [] : { source, prefix: textOf(at(item, 'prefix')) ?? '' };
    });
    const variables = new Map<string, SettingEntry>();
    for (const { source, prefix } of configMaps)
      for (const entry of entriesOf(at(source, 'data')))
        variables.set(prefix + entry.key, { ...entry, key: prefix + entry.key });
    for (const entry of itemsOf(at(body, 'env')).flatMap((item) => readEnvItem(item, siblings)))
      variables.set(entry.key, { ...entry, value: expandReferences(entry.value, variables) });
    const words = [at(body, 'command'), at(body, 'args')].flatMap(itemsOf);
    return {
      name: textOf(at(node, 'metadata', 'name')),
      aliases: listAliases([at(body, 'name'), at(body, 'image')]),
      platform: 'kubernetes',
      variables: [...variables.values()],
      command: [
        listOf(
          words.map((word) => expandReferences(word, variables)),
          body.place,
        ),
      ],
      sources: configMaps.map(({ source }) => source),
      unread: listMissingConfigMaps(body, siblings),
    };
  });
}

/** In characters. It keeps a chain of references from doubling a value at each step. */
const maxReferenceLength = 10_000;

/** Expands `$(NAME)`. Like Kubernetes, it leaves a reference to an unknown variable as it is. */
function expandReferences(node: Node, variables: ReadonlyMap<string, SettingEntry>): Node {
  if (node.kind !== 'scalar' || typeof node.value !== 'string' || !node.value.includes('$(')) return node;
  const used: Node[] = [];
  let length = 0;
  const value = node.value.replaceAll(/(?<!\$)\$\(([\w.-]+)\)/g, (reference, name: string) => {
    const variable = variables.get(name)?.value;
    const text = textOf(variable) ?? reference;
    length += text.length;
    if (variable === undefined || length > maxReferenceLength) return reference;
    used.push(variable);
    return text;
  });
  return inheritDefaults({ ...node, value }, used);
}

function readContainerSections(
  body: SettingMapping,
  name: string | undefined,
  siblings: readonly TextDocument[],
): readonly SettingsSection[] {
  const environment = at(body, 'env');
  const image = textOf(at(body, 'image'));
  const variables = mapping(
    itemsOf(environment).flatMap((item) => readEnvItem(item, siblings)),
    environment?.place ?? body.place,
  );
  const words = image === undefined ? [] : [at(body, 'command'), at(body, 'args')].flatMap(itemsOf);
  const command = { kind: 'list', items: words, place: words[0]?.place ?? body.place } as const;
  const missingConfigMaps = listMissingConfigMaps(body, siblings);
  return [
    ...findFlatSections(variables, { name }).map((section) =>
      section.kind.part === 'store'
        ? section
        : { ...section, unread: [...(section.unread ?? []), ...missingConfigMaps] },
    ),
    ...findFlatSections(mapping(parseArguments(command, image ?? ''), command.place), { name }),
  ];
}

function readCustomResource(
  id: string,
  node: Node,
  spec: SettingMapping,
  name: string | undefined,
): readonly SettingsSection[] {
  const kind = kindById(id);
  if (kind === undefined) return [];
  const cluster = textOf(at(node, 'metadata', 'labels', 'strimzi.io/cluster'));
  const [first] = spec.entries;
  const place = first?.place ?? spec.place;
  // NATS knows a stream by spec.name and a consumer by spec.durableName, not by the resource name.
  const natsName =
    kind.system === 'jetstream' ? (textOf(at(spec, 'durableName') ?? at(spec, 'name')) ?? name) : undefined;
  // `ids` are what other resources refer to. A resource with a templated name is identified by its file and line.
  const section = sectionOf(kind, spec, {
    name: natsName ?? textOf(at(spec, 'topicName')) ?? name,
    ids:
      natsName === undefined
        ? [`${id} ${name ?? `${place.file}:${place.line}`}`]
        : kind.part === 'source'
          ? [natsName]
          : [],
    client: kind.id,
    place,
    ...(id === 'kafka-connector' &&
      cluster !== undefined && { links: [{ relation: 'worker', id: `kafka-connect ${cluster}` }] }),
  });
  const config = at(spec, 'config');
  const clientSections =
    ['kafka-connector', 'kafka-connect'].includes(id) && config !== undefined
      ? findFlatSections(config, { name, client: 'kafka-connect' })
      : [];
  // A template can insert all of `spec`, or a part of it.
  const unread = entriesOf(node).flatMap(({ key, place: keyPlace, value }) =>
    key === 'spec' && value.kind === 'unresolved'
      ? { setting: key, place: keyPlace, node: value, reason: value.why }
      : [],
  );
  return [
    markPartial({ ...section, unread }, unread.length > 0),
    ...clientSections.filter(({ kind: { part } }) => part === 'producer' || part === 'consumer'),
  ];
}

/** Reads one item of a container's `env`. A `valueFrom` is unresolved unless its ConfigMap is among `siblings`. */
function readEnvItem(item: Node, siblings: readonly TextDocument[]): SettingEntry[] {
  const name = textOf(at(item, 'name'));
  if (name === undefined || item.kind !== 'mapping') return [];
  const nameEntry = item.entries.find(({ key }) => key === 'name');
  const value =
    at(item, 'value') ??
    readConfigMapKey(at(item, 'valueFrom', 'configMapKeyRef'), siblings) ??
    traceUnresolved(unresolved('comes from a Secret, ConfigMap or pod field that was not read', item.place, [name]), [
      item,
    ]);
  return [{ key: name, place: nameEntry?.place ?? item.place, value }];
}

const findConfigMap = (reference: Node, siblings: readonly TextDocument[]): Node | undefined =>
  siblings.find(
    ({ node }) =>
      textOf(at(node, 'kind')) === 'ConfigMap' &&
      textOf(at(node, 'metadata', 'name')) === textOf(at(reference, 'name')),
  )?.node;

/**
 * Reports each `envFrom` ConfigMap that is not among `siblings` as unread, because it could set any client option.
 * Secrets are not reported, as they are assumed to hold only credentials.
 */
const listMissingConfigMaps = (
  container: SettingMapping,
  siblings: readonly TextDocument[],
): readonly UnreadSetting[] =>
  itemsOf(at(container, 'envFrom'))
    .flatMap((source) => at(source, 'configMapRef') ?? [])
    .filter((reference) => findConfigMap(reference, siblings) === undefined)
    .map((node) => ({
      setting: 'envFrom',
      place: node.place,
      node,
      reason: 'its ConfigMap was not found in the same directory',
    }));

/** The value of a `configMapKeyRef`, if its ConfigMap is among `siblings`. */
function readConfigMapKey(reference: Node | undefined, siblings: readonly TextDocument[]): Node | undefined {
  if (reference === undefined) return undefined;
  const key = textOf(at(reference, 'key'));
  const entry = entriesOf(at(findConfigMap(reference, siblings), 'data')).find((each) => each.key === key);
  return entry?.value.kind === 'scalar' ? { ...entry.value, place: reference.place, from: entry.place } : undefined;
}

/** Whether a document is a Compose file. */
export const isCompose = (document: Node): boolean =>
  entriesOf(at(document, 'services')).some(
    ({ value }) =>
      at(value, 'image') !== undefined || at(value, 'build') !== undefined || at(value, 'environment') !== undefined,
  );

/** The sections in the environment and the command line of each service in a Compose file. */
export function readComposeSections(
  { node }: TextDocument,
  environment: ReadonlyMap<string, SettingEntry>,
): readonly SettingsSection[] {
  return entriesOf(at(node, 'services')).flatMap(({ key: service, value }): readonly SettingsSection[] => {
    const variables = at(value, 'environment');
    const command = at(value, 'command');
    const image = textOf(at(value, 'image')) ?? '';
    return [
      ...findFlatSections(mapping(readEnvironment(variables, environment), variables?.place ?? value.place), {
        name: service,
      }),
      ...(command === undefined
        ? []
        : findFlatSections(mapping(parseArguments(command, image), command.place), { name: service })),
    ];
  });
}

/**
 * The services of a Compose file.
 * @param variableFiles the parsed files of variables, by name
 * @param contents all files that were read, by name
 */
export function listComposeContainers(
  { file, node }: TextDocument,
  variableFiles: ReadonlyMap<string, Node>,
  contents: ReadonlyMap<string, string>,
): readonly Container[] {
  const environment = new Map(entriesOf(variableFiles.get(`${folderOf(file)}.env`)).map((entry) => [entry.key, entry]));
  const expand = (part: Node): Node =>
    part.kind === 'list' ? { ...part, items: part.items.map(expand) } : expandComposeVariables(part, environment);
  return entriesOf(at(node, 'services')).map(({ key: name, value: service }) => {
    const references = itemsOf(at(service, 'env_file')).map((item) => ({
      item,
      path: posix.join(folderOf(file), textOf(at(item, 'path') ?? item) ?? ''),
    }));
    const sources = references.flatMap(({ path }) => variableFiles.get(path) ?? []);
    // A variable without a value is passed on from the shell that runs Compose.
    const own = readEnvironment(at(service, 'environment'), environment).map((entry) => {
      const { key, value, place } = entry;
      if (value.kind !== 'scalar' || value.value !== null) return entry;
      return environment.get(key) ?? { ...entry, value: unresolved('comes from the environment', place, [key]) };
    });
    return {
      name,
      aliases: listAliases([at(service, 'image'), at(service, 'build', 'context') ?? at(service, 'build')]),
      platform: 'none',
      variables: [...sources.flatMap(entriesOf).map((entry) => ({ ...entry, value: expand(entry.value) })), ...own],
      command: [at(service, 'entrypoint'), at(service, 'command')].flatMap((part) => (part ? expand(part) : [])),
      sources,
      unread: references
        .filter(({ path }) => !contents.has(path))
        .map(({ item }) => ({ setting: 'env_file', place: item.place, node: item, reason: 'its file was not read' })),
    };
  });
}

const readEnvironment = (
  variables: Node | undefined,
  environment: ReadonlyMap<string, SettingEntry>,
): readonly SettingEntry[] =>
  (variables?.kind === 'list' ? variables.items.flatMap(parseAssignment) : entriesOf(variables)).map((entry) => ({
    ...entry,
    value: expandComposeVariables(entry.value, environment),
  }));

export function parseAssignment(item: Node): readonly SettingEntry[] {
  const text =
    textOf(item) ??
    entriesOf(item)
      .map(({ key }) => `${key}:`)
      .join('');
  const malformed = listUnassigned(
    text,
    /^[\w.-]+(?=:| +[^ =])/g,
    item.place,
    'an item of this list must be NAME=value',
  );
  if (malformed.length > 0) return malformed;
  const [, key, value = null] = /^([^=]+)(?:=(.*))?$/s.exec(text) ?? [];
  return key === undefined ? [] : [{ key, place: item.place, value: scalar(value, item.place) }];
}

/** Expands `${X}`, `${X:-default}` and `${X-default}` from the `.env` file next to the Compose file. */
export function expandComposeVariables(node: Node, environment: ReadonlyMap<string, SettingEntry>): Node {
  if (node.kind !== 'scalar' || typeof node.value !== 'string' || !node.value.includes('${')) return node;
  return substitutePlaceholders(
    node.value,
    node.place,
    (name, fallback) => {
      const entry = environment.get(name.replace(/[?].*$/, ''));
      if (entry?.value.kind === 'scalar' && entry.value.value !== '') return { ...entry.value, from: entry.place };
      return readFallback(name, fallback, node.place);
    },
    /:?-/,
  );
}

/** Extracts settings from a command line: `-c name=value` for PostgreSQL, and `--name value` for Redis. */
function parseArguments(command: Node, image: string): readonly SettingEntry[] {
  const words = itemsOf(command).flatMap((item) => {
    const text = textOf(item) ?? '';
    const parts = command.kind === 'list' ? [text] : text.split(/\s+/);
    return parts.map((word) => ({ word: word.replace(/^["']|["']$/g, ''), place: item.place }));
  });
  const isRedis = /redis|valkey/.test(image) || words[0]?.word === 'redis-server';
  return words.flatMap(({ word, place }, index): SettingEntry[] => {
    const setting = /^(?:-c|--)?([a-z_]+)=(.+)$/.exec(word);
    if (setting !== null && !isRedis) return [{ key: setting[1] ?? '', place, value: scalar(setting[2] ?? '', place) }];
    const next = words[index + 1]?.word;
    if (isRedis && word.startsWith('--') && next !== undefined)
      return [{ key: word.slice(2), place, value: scalar(next, place) }];
    return [];
  });
}
