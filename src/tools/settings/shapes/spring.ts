// Reads Spring Boot configuration into sections. A section holds the settings of one client, such as a Kafka listener,
// and its `lines` are its keys with their values. In this file, "profile" always means a Spring profile.
import { disable } from '../disabled.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import { kindById, type Line, type SettingsSection, sectionOf, settingNamed, type UnreadSetting } from '../section.ts';
import {
  at,
  entriesOf,
  folderOf,
  itemsOf,
  mapping,
  type Node,
  type Place,
  plain,
  type SettingEntry,
  type SettingMapping,
  type TextDocument,
  textOf,
} from '../tree.ts';
import { findNearestSetting } from '../misspelled.ts';
import { clientOf, flatSections, isSpringKey, prefixedSections } from './flat.ts';
import { springText } from './placeholders.ts';
import { profilesOf, type SpringDocument, valuesInEffect } from './spring-profiles.ts';

const kinds = [
  'spring-kafka-consumer',
  'spring-kafka-producer',
  'spring-rabbitmq',
  'kafka-streams',
  'service-bus-processor',
];

/** Whether a document configures a Spring Boot application. */
export const isSpring = (document: Node): boolean =>
  at(document, 'spring') !== undefined || entriesOf(document).some(({ key }) => key.startsWith('spring.'));

/**
 * The sections of the Spring Boot applications among the documents.
 * @param requested the environments that the user selected
 * @param profiles the profiles that containers are started with, if the files show them
 */
export function springSections(
  documents: readonly TextDocument[],
  requested: readonly string[],
  profiles: readonly string[],
): readonly SettingsSection[] {
  return applicationsIn(documents).flatMap(({ documents: own, isDeployed, name, disabled }) => {
    const values = valuesInEffect(own, requested, profiles);
    const repeated = own.flatMap((document) =>
      document.repeated.filter(({ key }) => document.values.get(key) === values.get(key)),
    );
    const resolved = [...repeated, ...values.values()].map((entry) => ({
      ...entry,
      value: springText(entry.value, values),
    }));
    const place: Place = resolved[0]?.place ?? { file: own[0]?.file ?? '', line: 1 };
    const sections = withOwnNames(sectionsOf(mapping(resolved, place), labelOf, name), mapping(resolved, place), name);
    return disable(isDeployed ? sections.map(deployed) : sections, disabled);
  });
}

/**
 * Adds the clients that an application creates itself from custom keys, such as `kafka.consumer.max.poll.records`. If
 * both `spring.*` and custom keys have settings for the same client, only the section of the `spring.*` keys is kept.
 */
function withOwnNames(
  sections: readonly SettingsSection[],
  body: SettingMapping,
  name: string | undefined,
): readonly SettingsSection[] {
  const about = { client: clientOf(body) ?? 'java', name };
  const found = flatSections(body, about);
  const taken = new Set(found.flatMap(({ lines }) => lines.map(({ place }) => place)));
  const rest = { ...body, entries: body.entries.filter(({ key, place }) => !isSpringKey(key) && !taken.has(place)) };
  const own = [...found, ...prefixedSections(rest, about)];
  const standard = sections.filter((each) => each.lines.length > 0 || !own.some((other) => isSameClient(each, other)));
  const added = own.filter((each) => !standard.some((other) => isSameClient(other, each)));
  return [
    ...standard,
    ...added.map((each) => {
      // Spring's retry keys still apply to a listener that is otherwise configured by custom keys, so keep them.
      const replaced = sections.find((other) => isSameClient(other, each));
      return replaced
        ? { ...replaced, ...each, otherLines: [...(replaced.otherLines ?? []), ...(each.otherLines ?? [])] }
        : each;
    }),
  ];
}

/**
 * Whether a section from `spring.*` keys and a section from custom keys configure the same client. Outside Spring
 * Kafka, a custom section of another kind matches only if it has the same role and implies no broker of its own.
 */
const isSameClient = ({ kind }: SettingsSection, { kind: own }: SettingsSection): boolean =>
  kind === own ||
  (kind.id.startsWith('spring-kafka')
    ? kind.id === `spring-${own.id}`
    : kind.part === own.part && own.fills === undefined);

/** Every profile for which one of the applications has a document. */
export const springProfiles = (documents: readonly TextDocument[]): readonly string[] => [
  ...new Set(applicationsIn(documents).flatMap(({ documents: own }) => [...profilesOf(own)])),
];

interface Application {
  /** The file name if several applications share a directory, or else the directory name if there are several. */
  readonly name?: string;
  readonly documents: readonly SpringDocument[];
  /**
   * The configuration is mounted at deployment, as from a ConfigMap, instead of being packaged with the application.
   */
  readonly isDeployed: boolean;
  /** Why the configuration is not deployed, such as a false Helm condition. */
  readonly disabled: string | undefined;
}

/** Groups documents into applications by directory. Files embedded in a ConfigMap are grouped by their manifest. */
function applicationsIn(documents: readonly TextDocument[]): readonly Application[] {
  const folders = new Map<string, TextDocument[]>();
  for (const document of documents) {
    const { file, embedded, disabled = '' } = document;
    // Spring Boot also loads `resources/config/`, so those files belong to the application in `resources/`.
    const folder =
      embedded === undefined ? folderOf(file).replace(/(?<=\/resources\/)config\/$/, '') : `${file}#${disabled}`;
    folders.set(folder, [...(folders.get(folder) ?? []), document]);
  }
  return [...folders].flatMap(([folder, own]) =>
    applicationsOfFolder(own).map((application) => ({
      ...application,
      ...(folders.size > 1 && application.name === undefined && serviceNamed(folder)),
    })),
  );
}

/** Names a service after its directory, ignoring `src/main/resources`. Used if the service does not name itself. */
function serviceNamed(folder: string): { readonly name: string } | undefined {
  const name = /([^/#]+)\/$/.exec(folder.replace(/(?:src\/main\/)?resources\/$/, ''))?.[1];
  return name === undefined ? undefined : { name };
}

/**
 * Splits one directory into applications. A Spring Cloud Config repository has `orders.yml` and `orders-prod.yml` next
 * to the files of other applications. `application.yml`, `bootstrap.yml` and imported files apply to all of them.
 */
function applicationsOfFolder(documents: readonly TextDocument[]): readonly Application[] {
  const stems = new Set(documents.map(stemOf));
  const read = documents.map((document) => {
    const stem = stemOf(document);
    const base = ['application', 'bootstrap', ...stems].find((name) => stem.startsWith(`${name}-`));
    const entries = flat(document.node, []);
    const values = new Map(entries.map((entry) => [entry.key, entry]));
    const repeated = entries.filter((entry) => values.get(entry.key) !== entry);
    const profile = base === undefined ? undefined : stem.slice(base.length + 1);
    return { name: base ?? stem, document: { file: document.file, values, repeated, profile } };
  });
  const imports = read.map(({ document }) => JSON.stringify(document.values.get('spring.config.import')?.value ?? ''));
  const isShared = (name: string): boolean =>
    ['application', 'bootstrap'].includes(name) || imports.some((text) => text.includes(`${name}.`));
  const names = [...new Set(read.map(({ name }) => name))].filter((name) => !isShared(name));
  const isDeployed = documents[0]?.embedded !== undefined;
  return (names.length === 0 ? [''] : names).map((name): Application => {
    const own = read.filter((each) => each.name === name || isShared(each.name)).map(({ document }) => document);
    return {
      documents: [...own.filter(isBase).toSorted(byName), ...own.filter((each) => !isBase(each)).toSorted(byName)],
      isDeployed,
      disabled: documents[0]?.disabled,
      ...(names.length > 1 && { name }),
    };
  });
}

const stemOf = ({ file, embedded = file }: TextDocument): string =>
  embedded.slice(embedded.lastIndexOf('/') + 1).replace(/\.(?:(?:ya?ml|properties)\.)?[^.]*$/, '');

/** The sections in a container's Spring environment variables, such as `SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS`. */
export function springVariables(variables: SettingMapping): readonly SettingsSection[] {
  const names = new Map<string, string>();
  const entries = variables.entries.flatMap((entry): SettingEntry[] => {
    if (!/^SPRING_[A-Z0-9_-]+$/.test(entry.key)) return [];
    const key = entry.key.toLowerCase().replaceAll('_', '.');
    names.set(key, entry.key);
    return [{ ...entry, key }];
  });
  if (entries.length === 0) return [];
  const label = (path: readonly string[]): string => names.get(path.join('.')) ?? '';
  return sectionsOf(mapping(entries, variables.place), label).map(deployed);
}

/** Keys that show a listener exists, even if all its relevant settings are defaults. */
const listenerKeys: Readonly<Record<string, RegExp>> = {
  'spring-rabbitmq': /^spring\.rabbitmq\.listener\./,
  'spring-kafka-consumer': /^spring\.kafka\.(?:consumer|listener|retry)\./,
  'kafka-streams': /^spring\.(?:cloud\.stream\.)?kafka\.streams\./,
  'spring-cloud-stream': /^spring\.cloud\.stream\.default\.consumer\./,
};

/**
 * If there is a Spring Cloud Stream binding, only these keys show that a separate listener exists. The other
 * `spring.kafka.consumer` keys may be meant for the Kafka binder, which reads them too.
 */
const ownListener = /^spring\.kafka\.(?:consumer\.group.id|listener\.|retry\.)/;

/** Matches a key of an input binding: one with consumer settings or an input's name. Captures binder and name. */
const inputBinding =
  /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.)?bindings\.([^.]+(?=\.consumer\.)|[^.]+-in-\d+|input)\./;

/** If an unknown key is close to a known setting, suggests that setting in `belongs`. */
function misspelled(line: Line, kind: SettingsKind): Line {
  const belongs = line.setting === undefined ? findNearestSetting(kind, line.name) : undefined;
  return belongs === undefined ? line : { ...line, belongs };
}

const deployed = (section: SettingsSection): SettingsSection => ({ ...section, isDeployed: true });

function sectionsOf(
  body: SettingMapping,
  label: (path: readonly string[]) => string,
  fallback?: string,
): readonly SettingsSection[] {
  const group = ['spring.kafka.consumer.group-id', 'spring.kafka.consumer.group.id', 'spring.application.name'];
  const name = group.map((key) => textOf(at(body, key))).find((text) => text !== undefined) ?? fallback;
  const spring = { ...body, entries: body.entries.filter(({ key }) => key.startsWith('spring.')) };
  const topology =
    textOf(at(body, 'spring.kafka.streams.application-id')) ?? textOf(at(body, 'spring.application.name')) ?? fallback;
  const sections = kinds.map(
    (id) => [id, { body: spring, name: id === 'kafka-streams' ? topology : name, client: 'spring' }] as const,
  );
  const bindings = bindingsIn(body).map((binding) => ['spring-cloud-stream', binding] as const);
  return [...sections, ...bindings].flatMap(([id, part]): SettingsSection[] => {
    const kind = kindById(id);
    if (kind === undefined) return [];
    const section = sectionOf(kind, part.body, { name: part.name, label, client: part.client });
    const inside = section.lines
      .map((line) => misplaced(line, kind) ?? misspelled(line, kind))
      .filter(({ setting, belongs }) => setting !== undefined || belongs !== undefined)
      .filter(({ name: within, label: shown, node }) => within !== '' && shown !== '' && node.kind !== 'mapping');
    // Keep the unknown keys of this client. `sectionOf` strips the client's own prefixes, so a key that still starts
    // with `spring.` belongs to something else, unless it is one of the listener's keys.
    const otherLines = section.lines.filter(
      ({ setting, name: key }) =>
        setting === undefined && (!key.startsWith('spring.') || listenerKeys[id]?.test(key) === true),
    );
    const declaration =
      id === 'spring-cloud-stream'
        ? inputBinding
        : bindings.length > 0 && id === 'spring-kafka-consumer'
          ? ownListener
          : listenerKeys[id];
    const first = inside[0] ?? part.body.entries.find(({ key }) => declaration?.test(key));
    return first === undefined
      ? []
      : [{ ...section, lines: inside, otherLines, unread: listRemoteImports(spring), place: first.place }];
  });
}

/** Reports imports from a configuration server as unread, because the server overrides the packaged files. */
const listRemoteImports = ({ entries }: SettingMapping): readonly UnreadSetting[] =>
  entries
    .filter(({ key }) => key.startsWith('spring.config.import'))
    .filter(({ value }) =>
      itemsOf(value).some((item) => /(?:configserver|consul|nacos|zookeeper|parameterstore):/.test(textOf(item) ?? '')),
    )
    .map(({ key, place, value }) => ({
      setting: key,
      place,
      node: value,
      reason: 'a configuration server can override any setting',
    }));

/** The keys of each Spring Cloud Stream input binding, together with the binder and default keys that all share. */
function bindingsIn(
  body: SettingMapping,
): readonly { readonly body: SettingMapping; readonly name: string; readonly client: string | undefined }[] {
  const shared = /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.binder\.|default\.consumer\.(?:back|max.attempts))/;
  // With the Kafka Streams binder, an input is part of the topology, so it counts only if it has consumer settings.
  const isTopology = body.entries.some(({ key }) => key.startsWith('spring.cloud.stream.kafka.streams.'));
  const declared = body.entries.filter(({ key }) => !isTopology || key.includes('.consumer.'));
  const names = new Set(declared.flatMap(({ key }) => inputBinding.exec(key)?.[2] ?? []));
  return [...names].map((name) => {
    const entries = body.entries.filter(({ key }) => shared.test(key) || inputBinding.exec(key)?.[2] === name);
    const binder = entries.map(({ key }) => inputBinding.exec(key)?.[1] ?? shared.exec(key)?.[1]).find(Boolean);
    const connected = ['kafka', 'rabbit'].filter((each) =>
      body.entries.some(({ key }) => key.startsWith(`spring.${each}`)),
    );
    return { body: { ...body, entries }, name, client: binder ?? (connected.length === 1 ? connected[0] : undefined) };
  });
}

/**
 * Detects a Kafka client setting outside `properties` that Spring Boot has no property for, and so silently ignores.
 * Returns the line with the correct key in `belongs`, or undefined if the key is not misplaced.
 */
function misplaced(line: Line, kind: SettingsKind): Line | undefined {
  const { direct, groups = [] } = kind;
  const { label, name } = line;
  const own = /^spring[._]kafka[._](consumer|producer)[._]/i.exec(label)?.[1]?.toLowerCase();
  if (direct === undefined || own === undefined || !groups.includes(`spring.kafka.${own}`)) return undefined;
  if (/[._]properties[._[]/i.test(label) || direct.some((each) => plain(each) === plain(name))) return undefined;
  // The key may omit the `.ms` suffix of the client's setting.
  const meant = line.setting ?? settingNamed(kind, `${name}.ms`);
  if (meant === undefined) return undefined;
  const client = meant.names.find((each) => each.includes('.')) ?? name;
  const { setting: _, ...rest } = line;
  return { ...rest, setting: undefined, belongs: `spring.kafka.${own}.properties[${client}]` };
}

// Sorts `.properties` files last, because they override the YAML files of the same directory.
const byName = (left: SpringDocument, right: SpringDocument): number =>
  Number(left.file.endsWith('.properties')) - Number(right.file.endsWith('.properties'));

const isBase = ({ profile }: SpringDocument): boolean => profile === undefined;

/** The key as reports show it: the part after `properties`, which is the Kafka client's name, or else the full path. */
function labelOf(path: readonly string[]): string {
  const whole = path.join('.');
  return /\.properties\.(.+)$/.exec(whole)?.[1] ?? whole;
}

/** Flattens nested keys to dotted paths, in kebab-case and without brackets. */
function flat(node: Node, above: readonly string[]): SettingEntry[] {
  return entriesOf(node).flatMap(({ key, place, value }): SettingEntry[] => {
    const path = [...above, canonical(key, above)];
    if (value.kind === 'mapping') return flat(value, path);
    return [{ key: path.join('.'), place, value }];
  });
}

function canonical(key: string, above: readonly string[]): string {
  // `properties[a.b]` is `properties.a.b`, and `[a.b]` alone is `a.b`.
  const bare = key.replaceAll(/(.?)\[([^\]]*)\]/g, (_all, before: string, name: string) =>
    before === '' || before === '.' ? `${before}${name}` : `${before}.${name}`,
  );
  // Keys under `properties` are the Kafka client's own names, so they keep their spelling.
  if (above.includes('properties') || above.join('.').includes('.properties')) return bare;
  const [head, ...rest] = bare.split('.properties.');
  const words = (head ?? '')
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2')
    .replaceAll('_', '-')
    .toLowerCase();
  return [words, ...rest].join('.properties.');
}
