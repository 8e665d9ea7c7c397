// Reads Spring Boot configuration into sections. A section holds the settings of one client, such as a Kafka listener,
// and its `lines` are its keys with their values. In this file, "profile" always means a Spring profile.
import { disable } from '../disabled.ts';
import { serializeValue } from '../environments.ts';
import type { SettingsKind } from '../../../systems/setting.ts';
import {
  kindById,
  type Line,
  markPartial,
  safeName,
  type SettingsSection,
  sectionOf,
  findSettingByName,
  type UnreadSetting,
} from '../section.ts';
import {
  at,
  mapping,
  type Place,
  normalizeSettingName,
  type SettingEntry,
  type SettingMapping,
  textOf,
} from '../tree.ts';
import { findNearestSetting } from '../misspelled.ts';
import { identifyKafkaClient, findFlatSections, isSpringKey, findPrefixedSections } from './flat.ts';
import { addOwnRetries } from './own-retries.ts';
import { type Application, assignLaunches } from './spring-applications.ts';
import { resolveEnvironment, resolveLaunch, type SpringEnvironment } from './spring-environment.ts';
import { isForSpring, type Launch, selectsFiles } from './spring-launch.ts';
import { listProfiles } from './spring-profiles.ts';
import { identifyName, type Property, reportProperty } from './spring-properties.ts';

const kindIds = [
  'spring-kafka-consumer',
  'spring-kafka-producer',
  'spring-rabbitmq',
  'kafka-streams',
  'service-bus-processor',
];

export interface SpringReading {
  readonly sections: readonly SettingsSection[];
  /** What was not read of an application that connects to a broker, but has no section to report it. */
  readonly unread: readonly UnreadSetting[];
  /** The active profiles that have a file, a document or a group. */
  readonly applied: readonly string[];
  /** The properties that each application runs with. */
  readonly bodies: readonly SettingMapping[];
}

/** How many containers are considered one by one for an application. With more, the cost would be quadratic. */
const maxContainers = 32;

/**
 * The sections of Spring Boot applications, with what their launches pass to them.
 * @param requested the environments that the user selected
 */
export function readSpring(
  applications: readonly Application[],
  launches: readonly Launch[],
  requested: readonly string[],
): SpringReading {
  const assigned = assignLaunches(applications, launches);
  const unassigned = assigned.get(undefined) ?? [];
  const shared = listSharedSelections(unassigned);
  const readings = applications.map((application) => {
    const own = assigned.get(application) ?? [];
    return readApplication(application, own.some(isForSpring) ? own : [...own, ...shared], requested);
  });
  return {
    sections: [...readings.flatMap(({ sections }) => sections), ...unassigned.flatMap(readLaunchSections)],
    unread: readings.length === 1 ? readings.flatMap(({ unread }) => unread) : [],
    applied: readings.flatMap(({ applied }) => applied),
    bodies: readings.flatMap(({ bodies }) => bodies),
  };
}

/**
 * Reduces the launches whose application is unknown to their choice of files. It may apply to any application, because
 * services often share their profiles, as through the values of one chart.
 */
function listSharedSelections(launches: readonly Launch[]): readonly Launch[] {
  const selections = new Map<string, Launch>();
  for (const { file, properties, possible: others, unread, disabled } of launches) {
    const possible = [...properties, ...others].filter(selectsFiles);
    const id = possible.map(({ key, value }) => key + serializeValue(value)).join();
    if (possible.length > 0 && disabled === undefined)
      selections.set(id, { file, properties: [], possible, variables: new Map(), unread });
  }
  const all = [...selections.values()];
  const reason = 'it is unknown which application it is for. Pass one service at a time';
  return all.length <= maxContainers
    ? all
    : all.slice(0, 1).map((first) => ({
        ...first,
        unread: first.possible.map((property) => reportProperty(property, reason)),
      }));
}

/** The sections in a launch alone, whose application may have further settings. */
export const readLaunchSections = (launch: Launch): readonly SettingsSection[] =>
  disable(
    isForSpring(launch)
      ? buildSections(resolveLaunch(launch), undefined).map((section) => ({
          ...markDeployed(section),
          container: launch.container,
        }))
      : [],
    launch.disabled,
  );

const clientKey = /^spring\.(?:kafka|rabbitmq|pulsar|cloud\.(?:stream|azure\.servicebus|aws\.sqs|gcp\.pubsub))\./;

function readApplication(
  application: Application,
  launches: readonly Launch[],
  requested: readonly string[],
): SpringReading {
  const read = (own: readonly Launch[]): SpringReading => {
    const environment = resolveEnvironment(application, own, requested);
    const { name, isDeployed, disabled } = application;
    const body = toBody(environment);
    const sections = addOwnRetries(addCustomKeySections(buildSections(environment, name), body, name), body).map(
      (section) => addUnread(section, environment.unread),
    );
    const isConnected = disabled === undefined && environment.properties.some(({ key }) => clientKey.test(key));
    return {
      sections: disable(isDeployed ? sections.map(markDeployed) : sections, disabled),
      unread: sections.length === 0 && isConnected ? environment.unread : [],
      applied: listProfiles(application).filter((each) => each !== 'default' && environment.active?.includes(each)),
      bodies: disabled === undefined ? [mapping(environment.properties, body.place)] : [],
    };
  };
  const configuring = launches.filter(({ container }) => container !== undefined).flatMap(readLaunchSections);
  const containers = [...new Set(configuring.flatMap(({ container }) => container ?? []))];
  const kinds = new Set(configuring.map(({ kind }) => kind));
  if (containers.length < 2 || containers.length > maxContainers) return read(launches);
  // Containers that configure clients themselves are separate consumers and producers.
  const readings = containers.map((container) => ({
    container,
    ...read(launches.filter((launch) => (launch.container ?? container) === container)),
  }));
  const sections = readings.flatMap(({ container, sections: all }) =>
    all.map((section) => {
      // A binding has a name of its own.
      if (!kinds.has(section.kind) || section.kind.id === 'spring-cloud-stream') return section;
      const own = configuring.find((each) => each.container === container && each.kind === section.kind);
      return { ...section, name: own?.name ?? safeName(container) ?? section.kind.id };
    }),
  );
  const [applied, bodies] = [readings.flatMap((each) => each.applied), readings.flatMap((each) => each.bodies)];
  return { sections, unread: [], applied, bodies };
}

const toBody = ({ replaced, properties }: SpringEnvironment): SettingMapping =>
  mapping([...replaced, ...properties], (replaced[0] ?? properties[0])?.place ?? { file: '', line: 1 });

function addUnread(section: SettingsSection, unread: readonly UnreadSetting[]): SettingsSection {
  if (unread.length === 0) return section;
  return markPartial({ ...section, unread: [...new Set([...(section.unread ?? []), ...unread])] }, true);
}

/**
 * Adds the clients that an application creates itself from custom keys, such as `kafka.consumer.max.poll.records`. If
 * both `spring.*` and custom keys have settings for the same client, only the section of the `spring.*` keys is kept.
 */
function addCustomKeySections(
  sections: readonly SettingsSection[],
  all: SettingMapping,
  name: string | undefined,
): readonly SettingsSection[] {
  // A template for Spring's own keys configures no client where it stands.
  const isOwn = ({ key, isTemplate }: SettingEntry): boolean =>
    !isTemplate || isSpringKey(key) || sections.length === 0;
  const body = { ...all, entries: all.entries.filter(isOwn) };
  const client = identifyKafkaClient(body) ?? 'java';
  // Spring Kafka may run a client that custom keys configure, and then changes some of its defaults.
  const context = { client: client === 'java' ? 'framework' : client, name };
  const unprefixedSections = findFlatSections(body, context);
  const usedPlaces = new Set(unprefixedSections.flatMap(({ lines }) => lines.map(({ place }) => place)));
  const remainingBody = {
    ...body,
    entries: body.entries.filter(({ key, place }) => !isSpringKey(key) && !usedPlaces.has(place)),
  };
  const customSections = [...unprefixedSections, ...findPrefixedSections(remainingBody, context)];
  const hasCustomKeys = (section: SettingsSection): boolean =>
    customSections.some((other) => isSameClient(section, other));
  const keptSections = sections
    .filter((each) => each.lines.some(({ setting }) => setting?.isName !== true) || !hasCustomKeys(each))
    .map((each) => markPartial(each, hasCustomKeys(each)));
  const addedSections = customSections.filter((each) => !keptSections.some((other) => isSameClient(other, each)));
  return [
    ...keptSections,
    ...addedSections.map((each) => {
      // Spring's retry keys still apply to a listener that is otherwise configured by custom keys, so keep them.
      const replacedSection = sections.find((other) => isSameClient(other, each));
      return replacedSection
        ? {
            ...replacedSection,
            ...each,
            lines: [...each.lines, ...replacedSection.lines],
            unread: [...(replacedSection.unread ?? []), ...(each.unread ?? [])],
            otherLines: [...(replacedSection.otherLines ?? []), ...(each.otherLines ?? [])],
          }
        : each;
    }),
  ];
}

/**
 * Whether a section from `spring.*` keys and a section from custom keys configure the same client. Outside Spring
 * Kafka, a custom section of another kind matches only if it has the same role and implies no broker of its own.
 */
const isSameClient = ({ kind }: SettingsSection, { kind: customKind }: SettingsSection): boolean =>
  kind === customKind ||
  (kind.id.startsWith('spring-kafka')
    ? kind.id === `spring-${customKind.id}`
    : kind.part === customKind.part && customKind.impliedInputs === undefined);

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
const separateListenerKey = /^spring\.kafka\.(?:consumer\.group.id|listener\.|retry\.)/;

/**
 * Matches a key of a Spring Cloud Stream input binding, which has consumer settings or is named `input` or `NAME-in-N`.
 * The capture groups are the binder and the name of the binding.
 */
const inputBinding =
  /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.)?bindings\.([^.]+(?=\.consumer\.)|[^.]+-in-\d+|input)\./;

/** The keys from which every Spring Cloud Stream binding inherits settings of its Kafka client. */
const inheritedKey =
  /^spring\.(?:kafka\.(?:consumer|properties)\.(?:auto|enable|isolation|session|heartbeat|group|properties\.)|cloud\.stream\.(?:binders\..+\.(?:consumer|configuration)|(?:kafka\.)?default\.))/;

/** If an unknown key is close to a known setting, suggests that setting in `belongs`. */
function suggestSpelling(line: Line, kind: SettingsKind): Line {
  const belongs = line.setting === undefined ? findNearestSetting(kind, line.name) : undefined;
  return belongs === undefined ? line : { ...line, belongs };
}

const markDeployed = (section: SettingsSection): SettingsSection => ({ ...section, isDeployed: true });

/**
 * Keys that reach the same setting of a Kafka client, from the lowest precedence to the highest. The more specific key
 * wins, whichever source it comes from.
 */
const clientKeyOrder: readonly RegExp[] = [
  /^spring\.(?:kafka\.properties|cloud\.stream\.kafka\.binder\.configuration)\./,
  /^spring\.cloud\.stream\.(?:kafka\.binder|default)\./,
  /^(?!.*\.(?:properties|configuration)\.)/,
  /^/,
];

function buildSections(environment: SpringEnvironment, fallback: string | undefined): readonly SettingsSection[] {
  const body = toBody(environment);
  const replaced = new Set(environment.replaced.map(({ place }) => place));
  const properties = new Map([...environment.replaced, ...environment.properties].map((each) => [each.place, each]));
  const relabel = (line: Line): Line => {
    const property = properties.get(line.place);
    return property?.isVariable === true ? { ...line, label: property.written } : line;
  };
  const rank = ({ place }: { readonly place: Place }): number =>
    clientKeyOrder.findIndex((pattern) => pattern.test(properties.get(place)?.key ?? ''));
  const nameKeys = ['spring.kafka.consumer.group-id', 'spring.kafka.consumer.group.id', 'spring.application.name'];
  const name = nameKeys.map((key) => textOf(at(body, key))).find((text) => text !== undefined) ?? fallback;
  const springBody = { ...body, entries: body.entries.filter(({ key }) => key.startsWith('spring.')) };
  const topologyName =
    textOf(at(body, 'spring.kafka.streams.application-id')) ?? textOf(at(body, 'spring.application.name')) ?? fallback;
  const sections = kindIds.map(
    (id) => [id, { body: springBody, name: id === 'kafka-streams' ? topologyName : name, client: 'spring' }] as const,
  );
  const bindings = listInputBindings(body).map((binding) => ['spring-cloud-stream', binding] as const);
  return [...sections, ...bindings].flatMap(([id, source]): SettingsSection[] => {
    const kind = kindById(id);
    if (kind === undefined) return [];
    const section = sectionOf(kind, source.body, { name: source.name, label: labelOf, client: source.client });
    const lines = section.lines
      .filter(({ setting, place }) => setting !== undefined || !replaced.has(place))
      .map(relabel);
    const settingLines = lines
      .map((line) => flagMisplaced(line, properties.get(line.place), kind) ?? suggestSpelling(line, kind))
      .filter(({ setting, belongs }) => setting !== undefined || belongs !== undefined)
      .filter(
        ({ name: settingName, label: displayName, node }) =>
          settingName !== '' && displayName !== '' && node.kind !== 'mapping',
      );
    // Keep the unknown keys of this client. `sectionOf` strips the client's own prefixes, so a key that still starts
    // with `spring.` belongs to something else, unless it is one of the listener's keys.
    const otherLines = lines.filter(
      ({ setting, name: key }) =>
        setting === undefined && (!key.startsWith('spring.') || listenerKeys[id]?.test(key) === true),
    );
    const declaration =
      id === 'spring-cloud-stream'
        ? inputBinding
        : bindings.length > 0 && id === 'spring-kafka-consumer'
          ? separateListenerKey
          : listenerKeys[id];
    const first = settingLines[0] ?? source.body.entries.find(({ key }) => declaration?.test(key));
    if (first === undefined) return [];
    // A binding also gets settings from keys that are not read as its own. Without a listener, Spring Kafka's keys are
    // such keys, and the binder has its own defaults for the rest.
    const isPartial =
      id === 'spring-cloud-stream'
        ? body.entries.some(({ key }) => inheritedKey.test(key))
        : id === 'spring-kafka-consumer' &&
          bindings.length > 0 &&
          !body.entries.some(({ key }) => separateListenerKey.test(key));
    const orderedLines = settingLines.toSorted((left, right) => rank(left) - rank(right));
    const built = { ...section, lines: orderedLines, otherLines, place: first.place };
    return [addUnread(markPartial(built, isPartial), environment.unread)];
  });
}

/** The keys of each Spring Cloud Stream input binding, together with the binder and default keys that all share. */
function listInputBindings(
  body: SettingMapping,
): readonly { readonly body: SettingMapping; readonly name: string; readonly client: string | undefined }[] {
  const sharedKey = /^spring\.cloud\.stream\.(?:(kafka|rabbit)\.binder\.|default\.consumer\.(?:back|max.attempts))/;
  // With the Kafka Streams binder, an input is part of the topology, so it counts only if it has consumer settings.
  const isTopology = body.entries.some(({ key }) => key.startsWith('spring.cloud.stream.kafka.streams.'));
  const bindingEntries = body.entries.filter(({ key }) => !isTopology || key.includes('.consumer.'));
  const names = new Set(bindingEntries.flatMap(({ key }) => inputBinding.exec(key)?.[2] ?? []));
  return [...names].map((name) => {
    const entries = body.entries.filter(({ key }) => sharedKey.test(key) || inputBinding.exec(key)?.[2] === name);
    const binder = entries.map(({ key }) => inputBinding.exec(key)?.[1] ?? sharedKey.exec(key)?.[1]).find(Boolean);
    const configuredBrokers = ['kafka', 'rabbit'].filter((each) =>
      body.entries.some(({ key }) => key.startsWith(`spring.${each}`)),
    );
    return {
      body: { ...body, entries },
      name,
      client: binder ?? (configuredBrokers.length === 1 ? configuredBrokers[0] : undefined),
    };
  });
}

/**
 * Detects a Kafka client setting that is silently ignored: outside `properties` if Spring Boot has no property of that
 * name, and inside if the client spells it differently. Returns the line with the correct key in `belongs`, or
 * undefined if the key is not misplaced.
 */
function flagMisplaced(line: Line, property: Property | undefined, kind: SettingsKind): Line | undefined {
  const { directKeys, groups = [] } = kind;
  const { name } = line;
  const [, clientRole, inside] = /^spring\.kafka\.(consumer|producer)\.(properties\.)?/.exec(property?.key ?? '') ?? [];
  if (directKeys === undefined || clientRole === undefined || !groups.includes(`spring.kafka.${clientRole}`))
    return undefined;
  // The underscores of a variable stand for dots and dashes alike.
  const identify = property?.isVariable === true ? normalizeSettingName : identifyName;
  const isValid =
    inside === undefined
      ? directKeys.some((each) => identify(each) === identify(name))
      : line.setting === undefined || /^[a-z.]+$/.test(name);
  if (isValid) return undefined;
  // The key may omit the `.ms` suffix of the client's setting.
  const intendedSetting = line.setting ?? findSettingByName(kind, `${name}.ms`);
  if (intendedSetting === undefined) return undefined;
  const clientName = intendedSetting.names.find((each) => each.includes('.')) ?? name;
  return { ...line, setting: undefined, belongs: `spring.kafka.${clientRole}.properties[${clientName}]` };
}

/** The key as reports show it: the part after `properties`, which is the Kafka client's name, or else the full path. */
function labelOf(path: readonly string[]): string {
  const fullPath = path.join('.');
  return /\.properties\.(.+)$/.exec(fullPath)?.[1] ?? fullPath;
}
