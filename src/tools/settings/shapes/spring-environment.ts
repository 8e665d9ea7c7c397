// Puts all property sources of a Spring Boot application into Spring's order, and resolves the value of each key.
import { chooseEnvironment } from '../environments.ts';
import type { UnreadSetting } from '../section.ts';
import { isEmpty, normalizeSettingName, textOf } from '../tree.ts';
import { findPathStage } from '../variables/overrides.ts';
import { expandSpringValue } from './placeholders.ts';
import type { Application } from './spring-applications.ts';
import { ConfigData } from './spring-config-data.ts';
import { type Launch, toPossibleSource } from './spring-launch.ts';
import { chooseProfiles, findCondition } from './spring-profiles.ts';
import {
  createDoubt,
  createLookup,
  createSpeller,
  identifyName,
  mergeSources,
  type Property,
  type PropertySource,
  reportProperty,
} from './spring-properties.ts';

export interface SpringEnvironment {
  readonly properties: readonly Property[];
  /** Properties that a later line of their file or a launch replaces. Reports list them as having no effect. */
  readonly replaced: readonly Property[];
  /** What can override any property, but was not read. */
  readonly unread: readonly UnreadSetting[];
  /** The profiles that are certainly active. */
  readonly active?: readonly string[];
}

const strayDoubt = createDoubt('in a file that no spring.config.import names');
const launchDoubt = createDoubt('if that deployment applies');

/** The cloud platform, if the application states it or all of its containers run on the same one. */
function findPlatform(application: Application, launches: readonly Launch[]): string | undefined {
  const key = 'spring.main.cloud-platform';
  const plain = application.documents.filter(
    (each) => each.stem === 'application' && findCondition(each) === undefined,
  );
  const stated = createLookup(launches)(key) ?? plain.flatMap(({ find }) => find(key) ?? []).at(-1);
  if (stated !== undefined) return textOf(stated.value)?.match(/^[\w-]+$/)?.[0];
  const platforms = new Set(launches.flatMap(({ platform }) => platform ?? []));
  return platforms.size === 1 ? [...platforms][0] : undefined;
}

/** Adds the variables that override the application's own keys, such as `ACME_MAX_WAIT` for `acme.max-wait`. */
function bindVariables(launch: Launch, packaged: Iterable<Property>): Launch {
  const bound = [...packaged].flatMap(({ key }): readonly Property[] => {
    const variable = launch.variables.get(normalizeSettingName(key));
    if (variable === undefined || key.startsWith('spring.')) return [];
    // Dashes are either all dropped or all underscores. A dot cannot be dropped.
    const names = [key, ...['', '_'].map((dash) => key.replaceAll('-', dash).replaceAll('.', '_').toUpperCase())];
    return names.includes(variable.key) ? [{ ...variable, key, written: variable.key, isVariable: true }] : [];
  });
  return { ...launch, properties: [...mergeSources([{ properties: bound }, launch]).values()] };
}

/** Launches have no order among themselves, so each also casts doubt on the values of the others. */
function listLaunchSources(launches: readonly Launch[], files: readonly PropertySource[]): readonly PropertySource[] {
  const known = [...files, ...launches].flatMap(({ properties }) => properties.filter(({ isVariable }) => !isVariable));
  const spell = createSpeller(known.map(({ key }) => key));
  return [
    ...launches.map(({ spellings = [] }): PropertySource => ({ properties: spellings })),
    ...launches.map(({ properties }): PropertySource => ({ properties })),
    ...launches.slice(0, -1).map(({ properties }) => ({ properties, doubt: launchDoubt })),
    ...launches.map(toPossibleSource),
  ].map((source) => ({ ...source, properties: source.properties.map(spell) }));
}

const listUnread = ({ unread, missing = [] }: Launch): readonly UnreadSetting[] => [...unread, ...missing];

/** With `bootstrap.yml`, Spring Cloud asks a configuration server without any import. */
const listBootstrapServers = ({ documents }: Application): readonly UnreadSetting[] =>
  documents
    .filter(({ stem, find }) => stem === 'bootstrap' && textOf(find('spring.cloud.config.enabled')?.value) !== 'false')
    .flatMap(({ find }) => find('spring.cloud.config.uri') ?? [])
    .map((property) => reportProperty(property, 'a configuration server can override any setting'));

/** The properties that a repeated line replaces, if that line is the one that applies. */
function listRepeated({ properties }: PropertySource, winners: ReadonlyMap<string, Property>): readonly Property[] {
  const own = new Set(properties);
  return properties.filter((property) => {
    const winner = winners.get(identifyName(property.key));
    return winner !== undefined && winner !== property && own.has(winner);
  });
}

/** @param requested the environments that the user selected */
export function resolveEnvironment(
  application: Application,
  allLaunches: readonly Launch[],
  requested: readonly string[],
): SpringEnvironment {
  const load = (): ConfigData => new ConfigData(application, findPlatform(application, allLaunches));
  const data = load();
  const { profiles, development, launches, unread } = chooseProfiles(
    application,
    data.listSources(),
    allLaunches,
    requested,
  );
  const files = [
    // Each development value keeps its file and line, so the report shows where it came from.
    ...(development === undefined ? [] : load().activate(development).listSources()),
    ...data.activate(profiles).listSources(),
    ...application.strays.map(({ properties }) => ({ properties, doubt: strayDoubt })),
  ];
  const packaged = mergeSources(files);
  // The services and stages of a company share its prefix, so any other launch only leaves the key unread.
  const isOwn = ({ isNamed, file }: Launch): boolean => {
    const stage = findPathStage(file, application.classPath);
    return isNamed === true && (stage === undefined || chooseEnvironment([stage], requested).active.includes(stage));
  };
  const bound = launches.map((launch) => (isOwn(launch) ? bindVariables(launch, packaged.values()) : launch));
  const sources = [...files, ...listLaunchSources(bound, files)];
  const [winners, lookUp] = [mergeSources(sources), createLookup(sources)];
  const replaced = [
    ...files.flatMap((source) => listRepeated(source, packaged)),
    ...[...packaged].flatMap(([id, property]) => (winners.get(id)?.place === property.place ? [] : property)),
  ];
  const expand = (property: Property): Property => ({ ...property, value: expandSpringValue(property.value, lookUp) });
  // An argument that the files do not know may be for another program.
  const own = new Map(
    [...winners].flatMap(([id, each]) =>
      each.key.startsWith('spring.') || packaged.has(id) ? [[id, expand(each)]] : [],
    ),
  );
  // An empty value unsets a property, so the replaced one must not be read in its place.
  const isSet = ({ key }: Property): boolean => {
    const value = own.get(identifyName(key))?.value;
    return value !== undefined && !isEmpty(value);
  };
  return {
    properties: [...own.values()],
    replaced: [...new Set(replaced)].filter(isSet).map(expand),
    unread: [...data.listUnread(), ...listBootstrapServers(application), ...unread, ...launches.flatMap(listUnread)],
    active: [...profiles.ranks.keys()].filter((profile) => !profiles.possible.has(profile)),
  };
}

/** The properties of a launch whose application is not among the files. Its placeholders cannot be resolved. */
export const resolveLaunch = (launch: Launch): SpringEnvironment => ({
  properties: [...mergeSources(listLaunchSources([launch], [])).values()].filter(({ key }) =>
    key.startsWith('spring.'),
  ),
  replaced: [],
  unread: listUnread(launch),
});
