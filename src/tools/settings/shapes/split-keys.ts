// Finds settings whose names are split over nested keys or follow an arbitrary prefix. A section is the group of
// settings of one client, queue or server, and its kind lists the keys that identify it.
import type { SettingsKind } from '../../../systems/setting.ts';
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { type SettingsSection, sectionOf } from '../section.ts';
import {
  entriesOf,
  findIgnoringCase,
  mapping,
  type Node,
  normalizeSettingName,
  type SettingEntry,
  type SettingMapping,
  textOf,
} from '../tree.ts';

/** A kind of section that can be recognized by its keys. Both sets hold keys in lower case without separators. */
export interface IdentifiableKind {
  readonly kind: SettingsKind;
  readonly identifyingKeys: ReadonlySet<string>;
  /** Valid keys that the planner does not read. */
  readonly otherKeys: ReadonlySet<string>;
}

export const identifiableKinds: readonly IdentifiableKind[] = settingsKinds.flatMap((kind) =>
  kind.identifyingKeys === undefined
    ? []
    : [
        {
          kind,
          identifyingKeys: new Set(kind.identifyingKeys.map(normalizeSettingName)),
          otherKeys: new Set((kind.otherKeys ?? []).map(normalizeSettingName)),
        },
      ],
);

/** The name that a section gives itself, such as its group id. A name that contains a variable is skipped. */
export const findOwnName = (body: SettingMapping): string | undefined =>
  ['group.id', 'group-id', 'client.id', 'durable_name', 'name']
    .map((key) => textOf(findIgnoringCase(body, key)))
    .find((text) => text !== undefined && !text.includes('$'));

/** A name for a section from its parent keys: the last that is not generic, such as `orders` in `orders.consumer`. */
export function findParentName(path: readonly string[]): string | undefined {
  return path.findLast(
    (key) =>
      !/^(?:consumers?|producers?|config|common|kafka|settings|properties|options|default|data|spec|environment)$/i.test(
        key,
      ),
  );
}

/** An entry whose value is not a mapping. */
interface Leaf {
  /** The path of keys, split into lower-case words. */
  readonly words: readonly string[];
  /** The path of keys as written, joined with dots. */
  readonly label: string;
  readonly entry: SettingEntry;
}

const splitWords = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter(Boolean);

/**
 * Maps every known setting name, as lower-case words joined with dots, to the kinds that it identifies. Only an
 * identifying key of at least three words identifies a kind here, so the other names have an empty list.
 */
const kindsBySettingName = new Map<string, SettingsKind[]>();
for (const { kind } of identifiableKinds) {
  for (const name of [...kind.settings.flatMap(({ names }) => names), ...(kind.otherKeys ?? [])]) {
    kindsBySettingName.set(splitWords(name).join('.'), []);
  }
}
for (const { kind } of identifiableKinds) {
  for (const name of kind.identifyingKeys ?? [])
    if (splitWords(name).length > 2) kindsBySettingName.get(splitWords(name).join('.'))?.push(kind);
}

/** The settings of one kind that share a prefix. Each group can become a section. */
interface Group {
  readonly kind: SettingsKind;
  /** The words of the prefix. */
  readonly prefixWords: readonly string[];
  /** The section name that the prefix suggests. */
  readonly name: string | undefined;
}

/**
 * Finds the sections whose setting names are split over nested keys or follow a framework's prefix, such as
 * `kafka.consumers.default.max.poll.records` or `mp.messaging.incoming.orders.auto.offset.reset`. Values that already
 * belong to `existingSections` are skipped.
 */
export function findSplitKeySections(
  document: Node,
  existingSections: readonly SettingsSection[],
  client: string | undefined,
  name: string | undefined,
): readonly SettingsSection[] {
  const usedNodes = new Set(existingSections.flatMap(({ lines }) => lines.map(({ node }) => node)));
  const leaves = keepProductionLeaves(
    listLeaves(document, []).filter(({ entry }) => !usedNodes.has(entry.value) && !entry.key.startsWith('SPRING_')),
  );
  const groups = new Map(
    leaves.flatMap((leaf) =>
      findGroups(leaf).map((group) => [`${group.kind.id} ${group.prefixWords.join('.')}`, group]),
    ),
  );
  return [...groups.values()].flatMap(({ kind, prefixWords, name: groupName }): SettingsSection[] => {
    const groupLeaves = leaves.filter(({ words }) => prefixWords.every((word, index) => words[index] === word));
    const labels = new Map(groupLeaves.map(({ words, label }) => [words.slice(prefixWords.length).join('.'), label]));
    const entries = groupLeaves.map(({ words, entry }) => ({
      ...entry,
      key: words.slice(prefixWords.length).join('.'),
    }));
    const body = mapping(entries, entries[0]?.place ?? document.place);
    const section = sectionOf(kind, body, {
      client: client ?? kind.id,
      name: findOwnName(body) ?? name ?? groupName,
      label: (path) => labels.get(path.join('.')) ?? path.join('.'),
    });
    const isVariable = groupLeaves.some(({ entry }) => /^[A-Z\d]+_[A-Z\d_]+$/.test(entry.key));
    const connector = textOf(findIgnoringCase(body, 'connector'));
    // Keep a declared Kafka client even if it sets nothing that is read. Skip SmallRye channels of other brokers.
    const isDeclared =
      connector?.includes('kafka') ?? section.lines.some(({ name: key }) => /^topics?$|deserializer$/.test(key));
    const isOtherBroker = !isDeclared && connector?.startsWith('smallrye-') === true;
    return isDeclared || (!isOtherBroker && section.lines.some(({ setting }) => setting !== undefined))
      ? [{ ...section, keyPath: isVariable ? '' : prefixWords.join('.') }]
      : [];
  });
}

/** The groups that a leaf starts, because it ends in an identifying key or is under a framework's known prefix. */
function findGroups({ words, label }: Leaf): readonly Group[] {
  const keys = label.split('.');
  const settingStart = words.findIndex((_word, index) => kindsBySettingName.has(words.slice(index).join('.')));
  const identifiedKinds = settingStart <= 0 ? [] : (kindsBySettingName.get(words.slice(settingStart).join('.')) ?? []);
  const frameworkGroups = identifiableKinds.flatMap(({ kind }): Group[] =>
    (kind.parentKeys ?? []).flatMap((parentKey): Group[] => {
      const depth = parentKey.split('.').length;
      const isBelow = keys.length > depth + 1 && keys.slice(0, depth).join('.') === parentKey;
      return isBelow ? [{ kind, prefixWords: keys.slice(0, depth + 1).flatMap(splitWords), name: keys[depth] }] : [];
    }),
  );
  const lastPrefixKeyIndex = keys.findIndex(
    (_key, index) => keys.slice(0, index + 1).flatMap(splitWords).length >= settingStart,
  );
  const prefixWords = words.slice(0, settingStart);
  // In ORDERS_MAX_POLL_RECORDS, the prefix and the setting share one key, so take the name from the prefix's words.
  const name = findParentName(
    lastPrefixKeyIndex === keys.length - 1 ? prefixWords : keys.slice(0, lastPrefixKeyIndex + 1),
  );
  return [...identifiedKinds.map((kind) => ({ kind, prefixWords, name })), ...frameworkGroups];
}

/** Applies Quarkus profile prefixes: `%prod.` keys override plain keys, and keys of other profiles are dropped. */
function keepProductionLeaves(leaves: readonly Leaf[]): readonly Leaf[] {
  const plainLeaves = leaves.filter(({ label }) => !label.startsWith('%'));
  const production = leaves.flatMap((leaf): Leaf[] => {
    const key = /^%prod\.(.+)$/.exec(leaf.label)?.[1];
    return key === undefined ? [] : [{ ...leaf, label: key, words: leaf.words.slice(1) }];
  });
  return [...plainLeaves, ...production];
}

function listLeaves(node: Node, parentKeys: readonly string[]): readonly Leaf[] {
  return entriesOf(node).flatMap((entry): readonly Leaf[] => {
    const path = [...parentKeys, entry.key];
    if (entry.value.kind === 'mapping') return listLeaves(entry.value, path);
    return [{ words: path.flatMap(splitWords), label: path.join('.'), entry }];
  });
}
