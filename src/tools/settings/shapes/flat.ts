// Finds settings in files without resource types, by their key names. A section is the group of settings of one client,
// queue or server, and its kind lists the keys that identify it. A section's `lines` are its keys with their values.
import { findAffectedInput } from '../../../systems/delivery-keys.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { kafkaConsumerKind, librdkafkaNames } from '../../../systems/kafka-consumers-settings.ts';
import { extractPrefixedEntries, type SettingsSection, sectionOf, findSettingByName } from '../section.ts';
import {
  type SettingEntry,
  maxNestingDepth,
  entriesOf,
  findIgnoringCase,
  isValuesFile,
  mapping,
  type SettingMapping,
  walkMappings,
  type Node,
  normalizeSettingName,
  textOf,
  unresolved,
} from '../tree.ts';
import { mapScalars, readFallback } from '../variables/defaults.ts';
import { addOwnRetries } from './own-retries.ts';
import { substitutePlaceholders } from './placeholders.ts';
import {
  type IdentifiableKind,
  findParentName,
  findOwnName,
  findSplitKeySections,
  identifiableKinds,
} from './split-keys.ts';

/** What the caller knows about a document in addition to its contents. */
interface Context {
  /** The name for its sections, if they do not name themselves. */
  readonly name?: string | undefined;
  /** The Kafka client library to assume if the keys do not identify one. */
  readonly client?: string | undefined;
  /** The variables of the `.env` files in the same directory. */
  readonly environment?: ReadonlyMap<string, SettingEntry>;
}

/**
 * Finds sections by their key names at any depth of a document, such as a client's properties or JSON file, part of an
 * application's own YAML, or a set of environment variables.
 */
export function findFlatSections(
  document: Node,
  { name, client: defaultClient, environment }: Context = {},
): readonly SettingsSection[] {
  const client = identifyKafkaClient(document) ?? defaultClient;
  const resolvedDocument = expandPlaceholders(withoutSpring(document), environment ?? new Map());
  const mappingSections = dropNestedDuplicates(
    [...walkMappings(resolvedDocument)].flatMap(([body, path, place]) =>
      findSections({ ...body, place }, path.join('.'), { client, name: name ?? findParentName(path) }),
    ),
  );
  const splitSections = findSplitKeySections(resolvedDocument, mappingSections, client, name);
  return addOwnRetries([...mappingSections, ...splitSections], resolvedDocument);
}

/** Whether a key belongs to Spring. Such keys are skipped here, because `spring.ts` reads them. */
export const isSpringKey = (key: string): boolean => /^(?:spring\.|SPRING_)/.test(key);

const withoutSpring = (node: Node): Node =>
  node.kind === 'mapping' ? { ...node, entries: node.entries.filter(({ key }) => !isSpringKey(key)) } : node;

/** Finds clients below custom prefixes of flattened keys, such as `kafka-producer-config.linger-ms`. */
export function findPrefixedSections(body: SettingMapping, { client, name }: Context): readonly SettingsSection[] {
  const prefixes = body.entries.flatMap(({ key }) => {
    const words = key.split('.', maxNestingDepth);
    const start = words.findIndex((_word, index) =>
      allIdentifyingKeys.has(normalizeSettingName(words.slice(index).join(''))),
    );
    return start > 0 ? [words.slice(0, start).join('.')] : [];
  });
  return [...new Set(prefixes)].flatMap((prefix) => {
    const entries = entriesOf(extractPrefixedEntries(body, `${prefix}.`));
    const block = mapping(entries, entries[0]?.place ?? body.place);
    const sections = findSections(block, prefix, { client, name: findParentName(prefix.split('.')) ?? name });
    return sections.filter(({ kind }) => kind.part === 'producer' || kind.part === 'consumer');
  });
}

/**
 * Drops a section whose values all belong to earlier sections of the same kind. This happens when a nested block, such
 * as `config`, is found both as part of its parent and by itself.
 */
function dropNestedDuplicates(sections: readonly SettingsSection[]): readonly SettingsSection[] {
  const nodesByKind = new Map<SettingsKind, Set<Node>>();
  return sections.filter(({ kind, lines }) => {
    const earlierNodes = nodesByKind.get(kind) ?? new Set();
    const isDuplicate = lines.length > 0 && lines.every(({ node }) => earlierNodes.has(node));
    for (const { node } of lines) earlierNodes.add(node);
    nodesByKind.set(kind, earlierNodes);
    return !isDuplicate;
  });
}

const allIdentifyingKeys = new Set(identifiableKinds.flatMap(({ identifyingKeys }) => [...identifyingKeys]));
const allPrefixes = [...new Set(identifiableKinds.flatMap(({ kind }) => kind.prefixes ?? []))];

function findSections(body: SettingMapping, parentPath: string, { client, name }: Context): SettingsSection[] {
  // Most mappings contain no identifying key or prefix, so skip them before trying each kind.
  const hasCandidateKey = body.entries.some(
    ({ key }) =>
      allIdentifyingKeys.has(normalizeSettingName(key)) ||
      normalizeSettingName(key) === 'groupid' ||
      allPrefixes.some((prefix) => key.startsWith(prefix)),
  );
  if (!hasCandidateKey) return [];
  return keepBestMatches(matchKinds(body, parentPath, { client, name: findOwnName(body) ?? name })).map((section) => ({
    ...section,
    keyPath: section.prefix?.endsWith('_') === true ? '' : `${parentPath}${section.prefix ?? ''}`,
  }));
}

/**
 * Resolves keys that several programs share. A section is dropped if another with the same role, such as consumer,
 * recognizes all of its keys and more.
 */
const keepBestMatches = (sections: readonly SettingsSection[]): readonly SettingsSection[] =>
  sections.filter((section) => {
    const ownNodes = collectKnownNodes(section);
    return !sections.some((other) => {
      const otherNodes = collectKnownNodes(other);
      return (
        other.kind.part === section.kind.part &&
        otherNodes.size > ownNodes.size &&
        [...ownNodes].every((node) => otherNodes.has(node))
      );
    });
  });

/** The values of the keys that the section's kind recognizes. */
const collectKnownNodes = ({ kind, lines }: SettingsSection): ReadonlySet<Node> =>
  new Set(
    lines.flatMap(({ setting, name, node }) =>
      setting !== undefined ||
      kind.identifyingKeys?.some((key) => normalizeSettingName(key) === normalizeSettingName(name))
        ? [node]
        : [],
    ),
  );

function matchKinds(body: SettingMapping, parentPath: string, { client, name }: Context): readonly SettingsSection[] {
  return identifiableKinds.flatMap((candidate): SettingsSection[] => {
    const { kind } = candidate;
    const sectionParts = { client: client ?? kind.id, name };
    // A nested block without settings of this kind is scanned separately, so its keys would be read twice.
    const own = body.entries.filter(({ key, value }) => value.kind !== 'mapping' || canContainSettings(kind, key));
    const unprefixedBody = isIdentified(own, parentPath, candidate)
      ? dropUnrelatedEnabledKey({ ...body, entries: own }, parentPath)
      : undefined;
    const prefix = findPrefix(body, candidate);
    // Combine keys with and without a prefix only for environment variables such as `KAFKA_*`, because container images
    // accept both. In a file, the keys without a prefix are used if they identify the section.
    const prefixedBody =
      prefix === undefined || (unprefixedBody !== undefined && !prefix.endsWith('_'))
        ? undefined
        : extractPrefixedEntries(body, prefix);
    if (prefixedBody === undefined) {
      if (unprefixedBody === undefined) return [];
      const section = sectionOf(kind, unprefixedBody, { ...sectionParts, ids: idsOf(body) });
      return [{ ...section, otherLines: listNestedLines(body, kind) }];
    }
    const labels = new Map(prefixedBody.entries.map(({ key }) => [key, `${prefix ?? ''}${key}`]));
    const entries = [
      ...(unprefixedBody?.entries ?? []).filter(({ key }) => !key.startsWith(prefix ?? '')),
      ...prefixedBody.entries,
    ];
    const label = ([key = '']: readonly string[]): string => labels.get(key) ?? key;
    return [{ ...sectionOf(kind, { ...prefixedBody, entries }, { ...sectionParts, label }), prefix }];
  });
}

/**
 * Removes `enabled` from a block of Helm values that is not named after a client, queue or topic. There it switches
 * something else, such as `persistence` or the subchart `kafka`, and must not disable the section.
 */
const dropUnrelatedEnabledKey = (body: SettingMapping, parentPath: string): SettingMapping =>
  isValuesFile(body.place.file) && !/consumer|producer|stream|listener|worker|connector|queue|topic/i.test(parentPath)
    ? { ...body, entries: body.entries.filter(({ key }) => key !== 'enabled') }
    : body;

/**
 * The keys in nested blocks whose names suggest that they affect delivery, such as `retry:`. Other nested blocks are
 * not considered part of the client.
 */
function listNestedLines(body: SettingMapping, kind: SettingsKind): SettingsSection['lines'] {
  const entries = body.entries.filter(
    ({ key, value }) => value.kind === 'mapping' && findAffectedInput(kind, key, undefined) !== undefined,
  );
  return sectionOf(kind, { ...body, entries }).lines;
}

/**
 * Whether a mapping is a section of this kind. It needs an identifying key. Another program may use the same key, so it
 * also needs either a second known key, or a setting that the planner reads and that is specific to this kind.
 */
function isIdentified(
  entries: readonly SettingEntry[],
  parentPath: string,
  { kind, identifyingKeys, otherKeys }: IdentifiableKind,
): boolean {
  const names = entries.map(({ key }) => normalizeSettingName(key));
  if (!names.some((name) => identifyingKeys.has(name))) return kind === kafkaConsumerKind && joinsGroup(names);
  const knownNames = names.filter((name) => identifyingKeys.has(name) || otherKeys.has(name));
  const ambiguousKeys =
    kind.unambiguousParents?.test(parentPath) === true ? [] : (kind.ambiguousKeys ?? []).map(normalizeSettingName);
  const specificEntries = entries.filter(({ key }) => !ambiguousKeys.includes(normalizeSettingName(key)));
  return (
    knownNames.length > 1 ||
    specificEntries.some(({ key }) => findSettingByName(kind, key) !== undefined || canContainSettings(kind, key))
  );
}

/**
 * Whether keys show a Kafka consumer that leaves everything else at its default. Maven has a `groupId` too, and so has
 * a Kafka Connect worker.
 */
const joinsGroup = (names: readonly string[]): boolean =>
  names.includes('groupid') &&
  names.some((name) => /^(?:bootstrapservers|metadatabrokerlist)$/.test(name)) &&
  !names.some((name) => /converter$|storage/.test(name));

/** Finds the prefix of a setting, or else of a key that declares a consumer, such as `application-id`. */
function findPrefix({ entries }: SettingMapping, { kind, identifyingKeys }: IdentifiableKind): string | undefined {
  const findBefore = (matches: (name: string) => boolean): string | undefined =>
    kind.prefixes?.find((each) => entries.some(({ key }) => key.startsWith(each) && matches(key.slice(each.length))));
  return (
    findBefore((name) => findSettingByName(kind, name) !== undefined) ??
    findBefore((name) => kind.part === 'consumer' && identifyingKeys.has(normalizeSettingName(name)))
  );
}

/** Expands `${name}` placeholders from the document's own keys, else the environment, else their defaults. */
function expandPlaceholders(document: Node, environment: ReadonlyMap<string, SettingEntry>): Node {
  const documentEntries = new Map(entriesOf(document).map((entry) => [entry.key, entry]));
  return mapScalars(document, (node) => {
    const text = textOf(node) ?? '';
    if (!text.includes('${') || text.length > 10_000) return node;
    return substitutePlaceholders(
      text,
      node.place,
      (name, fallback) => {
        const entry = documentEntries.get(name) ?? environment.get(name);
        if (entry?.value.kind === 'scalar' && textOf(entry.value) !== text)
          return { ...entry.value, from: entry.place };
        // In a config provider reference such as `${file:/etc/secret:key}`, the colon starts a path, not a default.
        if (configProviders.test(name))
          return unresolved(
            `comes from ${name === 'env' ? 'the environment' : 'an external config provider'}`,
            node.place,
            [name],
          );
        return readFallback(name, fallback, node.place);
      },
      /:-?/,
    );
  });
}

const configProviders = /^(?:file|dir|env|secrets?|config[mM]aps?|vault|aws|azure|ssm|sm|keyvault)$/;

/** Whether a nested block with this key can contain settings of the kind. */
const canContainSettings = (kind: SettingsKind, key: string): boolean =>
  kind.groups?.includes(key) === true ||
  kind.settings.some(({ names }) =>
    names.some(
      (name) =>
        normalizeSettingName(name).startsWith(normalizeSettingName(key)) &&
        normalizeSettingName(name) !== normalizeSettingName(key),
    ),
  );

const idsOf = (body: SettingMapping): readonly string[] => {
  const name = textOf(findIgnoringCase(body, 'name'));
  return name === undefined ? [] : [name];
};

const librdkafkaKeys = new Set(librdkafkaNames);
const dotnetKeys = /^(?:EnableIdempotence|EnableAutoCommit|BootstrapServers|SaslMechanism)$/;
const javaKeys = new Set([
  'key.deserializer',
  'value.deserializer',
  'key.serializer',
  'value.serializer',
  'sasl.jaas.config',
  'max.poll.records',
  'interceptor.classes',
]);

/** Programs that run the Java client with defaults of their own, and the keys that reveal each. */
const runtimeKeys: readonly (readonly [client: string, key: RegExp])[] = [
  ['kafka-connect', /^(?:connector\.class|(?:key|value)\.converter|offset\.storage\.|consumer\.override\.)/],
  ['kafka-streams', /(?:^|streams\.)(?:application[.-]id|processing\.guarantee|num\.stream\.threads)$/],
  ['framework', /^(?:%\w+\.)?(?:mp|quarkus|micronaut)(?:\.|$)/],
];

/** The Kafka client library or runtime that a document's keys indicate, if any. */
export function identifyKafkaClient(document: Node): string | undefined {
  if (entriesOf(document).some(({ key }) => /^spring[._]kafka[._]/i.test(key))) return 'spring-kafka';
  const keys = [...walkMappings(document)].flatMap(([body]) => body.entries.map(({ key }) => key));
  const runtime = runtimeKeys.find(([, pattern]) => keys.some((key) => pattern.test(key)));
  if (runtime !== undefined) return runtime[0];
  return keys.map(identifyLibrary).find(Boolean);
}

function identifyLibrary(key: string): string | undefined {
  const name = key.replace(/^(?:kafka\.)?(?:consumer|producer|common)\./, '');
  if (javaKeys.has(name)) return 'java';
  return librdkafkaKeys.has(name) || dotnetKeys.test(key) ? 'librdkafka' : undefined;
}
