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

/** Whether a document is one of a Spring Boot application. */
export const isSpring = (document: Node): boolean =>
  at(document, 'spring') !== undefined || entriesOf(document).some(({ key }) => key.startsWith('spring.'));

/**
 * The settings of the Spring Boot applications among the documents.
 * @param profiles those that the applications run with, where anybody says so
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
 * Many applications keep the settings of their clients under names of their own (`kafka.consumer.max.poll.records`) and
 * make the clients themselves. Where those of Spring say something of the same part, they are for the one that it makes.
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
      // What Spring says about retries still applies to a listener whose other settings are the application's.
      const replaced = sections.find((other) => isSameClient(other, each));
      return replaced
        ? { ...replaced, ...each, otherLines: [...(replaced.otherLines ?? []), ...(each.otherLines ?? [])] }
        : each;
    }),
  ];
}

/** Whether a section of Spring and one with the application's own keys configure the same client. A binding has only its own keys. */
const isSameClient = ({ kind }: SettingsSection, { kind: own }: SettingsSection): boolean =>
  kind === own ||
  (kind.id.startsWith('spring-kafka')
    ? kind.id === `spring-${own.id}`
    : kind.part === own.part && own.fills === undefined);

/** The profiles that the documents of applications are for. */
export const springProfiles = (documents: readonly TextDocument[]): readonly string[] => [
  ...new Set(applicationsIn(documents).flatMap(({ documents: own }) => [...profilesOf(own)])),
];

interface Application {
  /** What its file is called, where several applications share a folder. */
  readonly name?: string;
  readonly documents: readonly SpringDocument[];
  /** Mounted where it runs, as from a ConfigMap, and not packed into the application. */
  readonly isDeployed: boolean;
  readonly disabled: string | undefined;
}

/** The documents of a folder belong together; what lies in a ConfigMap is an application of its own. */
function applicationsIn(documents: readonly TextDocument[]): readonly Application[] {
  const folders = new Map<string, TextDocument[]>();
  for (const document of documents) {
    const { file, embedded, disabled = '' } = document;
    // What lies in `config` beside an application counts too, and wins.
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

/** Services of one repository are called by their folders, where they do not say themselves who they are. */
function serviceNamed(folder: string): { readonly name: string } | undefined {
  const name = /([^/#]+)\/$/.exec(folder.replace(/(?:src\/main\/)?resources\/$/, ''))?.[1];
  return name === undefined ? undefined : { name };
}

/**
 * A server of configuration keeps `orders.yml` and `orders-prod.yml` beside those of other applications, and in
 * `application.yml` what holds for all of them. A file that another one imports is a part of it.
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

/** Settings of Spring among the variables of a container: `SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS`. */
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

/** The Kafka binder also reads `spring.kafka.consumer`, so only these keys show a listener next to a binding. */
const ownListener = /^spring\.kafka\.(?:consumer\.group.id|listener\.|retry\.)/;

/** A binding reads if it has consumer settings or is named as an input. The groups are its binder and its name. */
const inputBinding =
  /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.)?bindings\.([^.]+(?=\.consumer\.)|[^.]+-in-\d+|input)\./;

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
    // A line within a group of the kind has lost that prefix.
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

/** A configuration server overrides the packaged files. */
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

/** Each binding of Spring Cloud Stream that reads, with what its binder says for all of them. */
function bindingsIn(
  body: SettingMapping,
): readonly { readonly body: SettingMapping; readonly name: string; readonly client: string | undefined }[] {
  const shared = /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.binder\.|default\.consumer\.(?:back|max.attempts))/;
  // With the Kafka Streams binder, an input belongs to the topology.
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

/** Spring Boot passes a client's own settings on from below `properties` only, and says nothing of others. */
function misplaced(line: Line, kind: SettingsKind): Line | undefined {
  const { direct, groups = [] } = kind;
  const { label, name } = line;
  const own = /^spring[._]kafka[._](consumer|producer)[._]/i.exec(label)?.[1]?.toLowerCase();
  if (direct === undefined || own === undefined || !groups.includes(`spring.kafka.${own}`)) return undefined;
  if (/[._]properties[._[]/i.test(label) || direct.some((each) => plain(each) === plain(name))) return undefined;
  // Some leave out the unit that the client's own name ends in.
  const meant = line.setting ?? settingNamed(kind, `${name}.ms`);
  if (meant === undefined) return undefined;
  const client = meant.names.find((each) => each.includes('.')) ?? name;
  const { setting: _, ...rest } = line;
  return { ...rest, setting: undefined, belongs: `spring.kafka.${own}.properties[${client}]` };
}

// Files of properties win over YAML of the same folder, so they come later.
const byName = (left: SpringDocument, right: SpringDocument): number =>
  Number(left.file.endsWith('.properties')) - Number(right.file.endsWith('.properties'));

const isBase = ({ profile }: SpringDocument): boolean => profile === undefined;

/** A Kafka client's own name below `properties`, else the whole path. */
function labelOf(path: readonly string[]): string {
  const whole = path.join('.');
  return /\.properties\.(.+)$/.exec(whole)?.[1] ?? whole;
}

/** Keys in one form: the dots of nesting and of flat keys alike, words with dashes, brackets kept out. */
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
  // Below `properties` stand the client's own names.
  if (above.includes('properties') || above.join('.').includes('.properties')) return bare;
  const [head, ...rest] = bare.split('.properties.');
  const words = (head ?? '')
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2')
    .replaceAll('_', '-')
    .toLowerCase();
  return [words, ...rest].join('.properties.');
}
