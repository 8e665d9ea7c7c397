// Finds settings whose names are split over nested keys or follow an arbitrary prefix. A section is the group of
// settings of one client, queue or server, and its kind lists the keys that identify it.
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

/** A kind of section that can be recognized by its keys. Both sets hold keys in lower case without separators. */
export interface Known {
  readonly kind: SettingsKind;
  readonly identifyingKeys: ReadonlySet<string>;
  /** Valid keys that the planner does not read. */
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

/** The name that a section gives itself, such as its group id. A name that contains a variable is skipped. */
export const ownName = (body: SettingMapping): string | undefined =>
  ['group.id', 'group-id', 'client.id', 'durable_name', 'name']
    .map((key) => textOf(loosely(body, key)))
    .find((text) => text !== undefined && !text.includes('$'));

/** A name for a section from its parent keys: the last that is not generic, such as `orders` in `orders.consumer`. */
export function nameAbove(path: readonly string[]): string | undefined {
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

const wordsOf = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter(Boolean);

/**
 * Maps every known setting name, as lower-case words joined with dots, to the kinds that it identifies. Only an
 * identifying key of at least three words identifies a kind here, so the other names have an empty list.
 */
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

/** The settings of one kind that share a prefix. Each group can become a section. */
interface Group {
  readonly kind: SettingsKind;
  /** The words of the prefix. */
  readonly above: readonly string[];
  /** The section name that the prefix suggests. */
  readonly name: string | undefined;
}

/**
 * Finds the sections whose setting names are split over nested keys or follow a framework's prefix, such as
 * `kafka.consumers.default.max.poll.records` or `mp.messaging.incoming.orders.auto.offset.reset`. Values that already
 * belong to `existingSections` are skipped.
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
    // Keep a declared Kafka client even if it sets nothing that is read. Skip SmallRye channels of other brokers.
    const isDeclared =
      connector?.includes('kafka') ?? section.lines.some(({ name: key }) => /^topics?$|deserializer$/.test(key));
    const isForeign = !isDeclared && connector?.startsWith('smallrye-') === true;
    return isDeclared || (!isForeign && section.lines.some(({ setting }) => setting !== undefined)) ? [section] : [];
  });
}

/** The groups that a leaf starts, because it ends in an identifying key or is under a framework's known prefix. */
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
  // In ORDERS_MAX_POLL_RECORDS, the prefix and the setting share one key, so take the name from the prefix's words.
  const name = nameAbove(last === keys.length - 1 ? above : keys.slice(0, last + 1));
  return [...told.map((kind) => ({ kind, above, name })), ...framed];
}

/** Applies Quarkus profile prefixes: `%prod.` keys override plain keys, and keys of other profiles are dropped. */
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
