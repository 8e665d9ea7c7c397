import type { SettingsKind } from '../../../systems/setting.ts';
import { settingsKinds } from '../../../systems/settings-registry.ts';
import { type SettingsSection, sectionOf } from '../section.ts';
import {
  entriesOf,
  loosely,
  mapping,
  type Node,
  plain,
  type SettingEntry,
  type SettingMapping,
  textOf,
} from '../tree.ts';

/** A kind of section that its names tell. */
export interface Known {
  readonly kind: SettingsKind;
  readonly identifyingKeys: ReadonlySet<string>;
  readonly others: ReadonlySet<string>;
}

export const identifiableKinds: readonly Known[] = settingsKinds.flatMap((kind) =>
  kind.identifyingKeys === undefined
    ? []
    : [
        {
          kind,
          identifyingKeys: new Set(kind.identifyingKeys.map(plain)),
          others: new Set((kind.others ?? []).map(plain)),
        },
      ],
);

/** What a section calls itself; a name that is computed is none. */
export const ownName = (body: SettingMapping): string | undefined =>
  ['group.id', 'group-id', 'client.id', 'durable_name', 'name']
    .map((key) => textOf(loosely(body, key)))
    .find((text) => text !== undefined && !text.includes('$'));

/** The last key above a section that is no part of every configuration. */
export function nameAbove(path: readonly string[]): string | undefined {
  return path.findLast(
    (key) =>
      !/^(?:consumers?|producers?|config|common|kafka|settings|properties|options|default|data|spec|environment)$/i.test(
        key,
      ),
  );
}

interface Leaf {
  readonly words: readonly string[];
  readonly label: string;
  readonly entry: SettingEntry;
}

const wordsOf = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter(Boolean);

/** The names that every kind knows, in words, and the kinds that a name of three words and more tells. */
const kindsOfName = new Map<string, SettingsKind[]>();
for (const { kind } of identifiableKinds) {
  for (const name of [...kind.settings.flatMap(({ names }) => names), ...(kind.others ?? [])]) {
    kindsOfName.set(wordsOf(name).join('.'), []);
  }
}
for (const { kind } of identifiableKinds) {
  for (const name of kind.identifyingKeys ?? [])
    if (wordsOf(name).length > 2) kindsOfName.get(wordsOf(name).join('.'))?.push(kind);
}

interface Group {
  readonly kind: SettingsKind;
  /** The words above its settings, and the last key among them. */
  readonly above: readonly string[];
  readonly name: string | undefined;
}

/**
 * Sections whose names are spread over nested keys, or stand behind a prefix that only their framework knows:
 * `kafka.consumers.default.max.poll.records`, `mp.messaging.incoming.orders.auto.offset.reset`.
 */
export function spreadSections(
  document: Node,
  known: readonly SettingsSection[],
  client: string | undefined,
  name: string | undefined,
): readonly SettingsSection[] {
  const taken = new Set(known.flatMap(({ lines }) => lines.map(({ node }) => node)));
  const leaves = inProduction(
    leavesOf(document, []).filter(({ entry }) => !taken.has(entry.value) && !entry.key.startsWith('SPRING_')),
  );
  const groups = new Map(
    leaves.flatMap((leaf) => groupsOf(leaf).map((group) => [`${group.kind.id} ${group.above.join('.')}`, group])),
  );
  return [...groups.values()].flatMap(({ kind, above, name: own }): SettingsSection[] => {
    const inside = leaves.filter(({ words }) => above.every((word, index) => words[index] === word));
    const labels = new Map(inside.map(({ words, label }) => [words.slice(above.length).join('.'), label]));
    const entries = inside.map(({ words, entry }) => ({ ...entry, key: words.slice(above.length).join('.') }));
    const body = mapping(entries, entries[0]?.place ?? document.place);
    const section = sectionOf(kind, body, {
      client: client ?? kind.id,
      name: ownName(body) ?? name ?? own,
      label: (path) => labels.get(path.join('.')) ?? path.join('.'),
    });
    const connector = textOf(loosely(body, 'connector'));
    const isDeclared =
      connector?.includes('kafka') ?? section.lines.some(({ name: key }) => /^topics?$|deserializer$/.test(key));
    const isForeign = !isDeclared && connector?.startsWith('smallrye-') === true;
    return isDeclared || (!isForeign && section.lines.some(({ setting }) => setting !== undefined)) ? [section] : [];
  });
}

/** The sections that a leaf belongs to: by a name that tells their kind, or by the keys that its framework puts above. */
function groupsOf({ words, label }: Leaf): readonly Group[] {
  const keys = label.split('.');
  const start = words.findIndex((_word, index) => kindsOfName.has(words.slice(index).join('.')));
  const told = start <= 0 ? [] : (kindsOfName.get(words.slice(start).join('.')) ?? []);
  const framed = identifiableKinds.flatMap(({ kind }): Group[] =>
    (kind.below ?? []).flatMap((place): Group[] => {
      const depth = place.split('.').length;
      const isBelow = keys.length > depth + 1 && keys.slice(0, depth).join('.') === place;
      return isBelow ? [{ kind, above: keys.slice(0, depth + 1).flatMap(wordsOf), name: keys[depth] }] : [];
    }),
  );
  const last = keys.findIndex((_key, index) => keys.slice(0, index + 1).flatMap(wordsOf).length >= start);
  const above = words.slice(0, start);
  // In ORDERS_MAX_POLL_RECORDS the prefix and the setting share one key, and only the prefix is a name.
  const name = nameAbove(last === keys.length - 1 ? above : keys.slice(0, last + 1));
  return [...told.map((kind) => ({ kind, above, name })), ...framed];
}

/** Quarkus puts a profile before a key, as in `%prod.`; what is for development or tests does not count. */
function inProduction(leaves: readonly Leaf[]): readonly Leaf[] {
  const always = leaves.filter(({ label }) => !label.startsWith('%'));
  const production = leaves.flatMap((leaf): Leaf[] => {
    const key = /^%prod\.(.+)$/.exec(leaf.label)?.[1];
    return key === undefined ? [] : [{ ...leaf, label: key, words: leaf.words.slice(1) }];
  });
  return [...always, ...production];
}

function leavesOf(node: Node, above: readonly string[]): readonly Leaf[] {
  return entriesOf(node).flatMap((entry): readonly Leaf[] => {
    const path = [...above, entry.key];
    if (entry.value.kind === 'mapping') return leavesOf(entry.value, path);
    return [{ words: path.flatMap(wordsOf), label: path.join('.'), entry }];
  });
}
