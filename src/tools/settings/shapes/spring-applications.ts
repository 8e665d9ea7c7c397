// Groups files into Spring Boot applications, and finds the application that each launch starts. In this file,
// "profile" always means a Spring profile.
import { at, entriesOf, folderOf, type Node, normalizeSettingName, type TextDocument, textOf } from '../tree.ts';
import {
  append,
  findProjectFolder,
  findResources,
  isStandardFile,
  listSplits,
  type Location,
  type SpringDocument,
  SpringFiles,
  standardNames,
} from './spring-files.ts';
import { isForSpring, type Launch } from './spring-launch.ts';
import { identifyName } from './spring-properties.ts';

/** Whether a document configures a Spring Boot application. */
const isSpring = (document: Node): boolean =>
  at(document, 'spring') !== undefined || entriesOf(document).some(({ key }) => key.startsWith('spring.'));

export interface Application {
  /** The file name if applications share a directory, or the directory name if the documents span directories. */
  readonly name?: string | undefined;
  readonly files: SpringFiles;
  readonly classPath: string;
  /** What Spring loads by itself, from the lowest precedence to the highest. */
  readonly packaged: readonly Location[];
  /** Like `packaged`, but outside the jar. Even a plain file here overrides the packaged file of a profile. */
  readonly external: readonly Location[];
  /** Files with Spring's keys that nothing imports. Only the code can load them. */
  readonly strays: readonly SpringDocument[];
  /** Every document that applies with some profile. */
  readonly documents: readonly SpringDocument[];
  /** The profiles in the names of its files. */
  readonly fileProfiles: readonly string[];
  /** The files are mounted at deployment, as from a ConfigMap, and the packaged ones are unknown. */
  readonly isDeployed: boolean;
  /** Why the configuration is not deployed, such as a false Helm condition. */
  readonly disabled: string | undefined;
}

const isStandard = ({ stem }: SpringDocument): boolean => standardNames.includes(listSplits(stem)[0]?.[0] ?? stem);

/** Every document that the locations lead to with any profile, and the profiles in the names of their files. */
function listReachable(
  files: SpringFiles,
  locations: readonly Location[],
  classPath: string,
): Pick<Application, 'documents' | 'fileProfiles'> {
  const documents = new Set<SpringDocument>();
  const variants = new Map<string, string>();
  const queue = new Map<string, Location>();
  const add = (location: Location): void =>
    void queue.set(`${location.folder}${location.stem}.${location.extension}`, location);
  locations.forEach(add);
  for (const location of queue.values()) {
    const profiles = files.listProfiles(location);
    for (const profile of profiles) variants.set(`${location.folder}${location.stem}-${profile}`, profile);
    for (const document of [undefined, ...profiles].flatMap((profile) => files.list(location, profile))) {
      documents.add(document);
      for (const each of files.listImports(document, classPath)) if (each.location) add(each.location);
    }
  }
  // If both `kafka.yml` and `kafka-retry.yml` are imported, `retry` is no profile.
  for (const { folder, stem, extension } of queue.values()) if (extension) variants.delete(`${folder}${stem}`);
  return { documents: [...documents], fileProfiles: [...new Set(variants.values())] };
}

/** The directory of the application that loads the files in a folder. */
function findHome({ folder, origin }: SpringDocument, standardFolders: ReadonlySet<string>, isOwn: boolean): string {
  if (origin.embedded !== undefined) return folder;
  const resources = findResources(folder);
  if (resources !== undefined) return folder === `${resources}config/` ? resources : folder;
  if (!isOwn) return folder;
  const project = folder.replace(/(?<=^|\/)config\/$/, '');
  return [`${project}src/main/resources/`, project].find((each) => standardFolders.has(each)) ?? folder;
}

/** The applications among the documents. A document that has no `spring` key can still belong to one. */
export function findApplications(documents: readonly TextDocument[]): readonly Application[] {
  if (!documents.some(({ node }) => isSpring(node))) return [];
  const files = new SpringFiles(documents);
  const springDocuments = files.documents.filter(({ origin }) => isSpring(origin.node));
  const standardFolders = new Set(
    files.documents.flatMap(({ folder, origin }) => (isStandardFile(origin.file) ? folder : [])),
  );
  // A directory that also has the files of named applications is the repository of a configuration server.
  const imported = listImported(files, springDocuments);
  const roots = springDocuments.filter((document) => !imported.has(document));
  const sharedFolders = new Set(roots.flatMap((document) => (isStandard(document) ? [] : document.folder)));
  const homes = new Map<string, SpringDocument[]>();
  for (const document of roots)
    append(homes, findHome(document, standardFolders, !sharedFolders.has(document.folder)), document);
  const all = [...homes].flatMap(([home, own]) => splitHome(files, home, own, sharedFolders));
  const applications = mountConfigMaps(all);
  const isAlone = new Set(applications.map(({ classPath }) => classPath)).size === 1;
  return applications.map((each) => ({
    ...each,
    name: each.name ?? (isAlone ? undefined : nameFolder(each.classPath)),
  }));
}

/** The documents that another imports. Those with a standard name in a standard place are loaded anyway. */
function listImported(files: SpringFiles, documents: readonly SpringDocument[]): ReadonlySet<SpringDocument> {
  const imported = new Set<SpringDocument>();
  const importers = documents.toSorted((left, right) => Number(isStandard(right)) - Number(isStandard(left)));
  for (const document of importers) {
    if (imported.has(document)) continue;
    const classPath = findResources(document.folder) ?? document.folder;
    const locations = files.listImports(document, classPath).flatMap(({ location }) => location ?? []);
    for (const each of listReachable(files, locations, classPath).documents)
      if (each.folder !== document.folder || (each.stem !== document.stem && !isStandard(each))) imported.add(each);
  }
  return imported;
}

/** Names a service after its directory, ignoring `src/main/resources`. */
const nameFolder = (classPath: string): string | undefined => /([^/#]+)\/$/.exec(findProjectFolder(classPath))?.[1];

/**
 * Splits one directory into applications. A Spring Cloud Config repository has `orders.yml` and `orders-prod.yml` next
 * to the files of other applications, and `application.yml` applies to all of them.
 */
function splitHome(
  files: SpringFiles,
  home: string,
  documents: readonly SpringDocument[],
  sharedFolders: ReadonlySet<string>,
): readonly Application[] {
  const { embedded, disabled } = documents[0]?.origin ?? {};
  const isJar = embedded === undefined && findResources(home) === home;
  const hasStrays = isJar && documents.some(isStandard);
  const others = documents.filter((document) => !isStandard(document));
  const strays = others.filter(({ folder }) => hasStrays && folder === home);
  const stems = new Set(others.flatMap(({ folder, stem }) => (hasStrays && folder === home ? [] : stem)));
  const names = [...stems].filter((stem) => !listSplits(stem).some(([name]) => stems.has(name)));
  const listOwn = (folders: readonly string[]): readonly string[] => folders.filter((each) => !sharedFolders.has(each));
  const project = findProjectFolder(home);
  const packagedFolders = isJar ? [home, `${home}config/`] : [home, ...listOwn([`${home}config/`])];
  const externalFolders = isJar && home.endsWith('src/main/resources/') ? listOwn([project, `${project}config/`]) : [];
  return (names.length === 0 ? [undefined] : names).map((name) => {
    const locate = (folders: readonly string[]): readonly Location[] =>
      folders.flatMap((folder) =>
        [...standardNames, ...(name === undefined ? [] : [name])].map((stem) => ({ folder, stem })),
      );
    const [packaged, external] = [locate(packagedFolders), locate(externalFolders)];
    const reachable = listReachable(files, [...packaged, ...external], home);
    return {
      name: names.length > 1 ? name : undefined,
      files,
      classPath: home,
      packaged,
      external,
      strays,
      ...reachable,
      documents: [...reachable.documents, ...strays],
      isDeployed: embedded !== undefined,
      disabled,
    };
  });
}

const identityKeys = ['spring.application.name', 'spring.kafka.consumer.group-id'];

/** The literal values that the files of an application give a key. */
const listTexts = ({ documents }: Application, key: string): readonly string[] =>
  documents.flatMap(({ find }) => textOf(find(key)?.value) ?? []).filter((text) => !/\$\{|^@/.test(text));

interface Owners {
  /** The application that a container or ConfigMap is named after, such as `orders` for `orders-worker`. */
  readonly findByName: (names: readonly string[]) => Application | undefined;
  /** The only application, or the one whose directory has the file, unless they name different services. */
  readonly findByPlace: (file: string, readIdentity: (key: string) => string | undefined) => Application | undefined;
}

function indexOwners(applications: readonly Application[]): Owners {
  const candidates = applications.filter((each) => each.disabled === undefined);
  // Other files with a `spring` key, such as the values of a chart, need not be all of an application.
  const complete = candidates.filter(({ documents }) => documents.some(isStandard));
  const [byName, byFolder] = [new Map<string, Application[]>(), new Map<string, Application[]>()];
  const identities = new Map<Application, readonly ReadonlySet<string>[]>();
  for (const application of complete) {
    const { name = nameFolder(application.classPath) ?? '', classPath } = application;
    // The ConfigMap `orders-config` is for the workload `orders`.
    const workload = application.isDeployed ? name.replace(/-(?:config(?:map)?|cm|settings|properties)$/, '') : name;
    const names = [name, workload, ...listTexts(application, 'spring.application.name')].map(normalizeSettingName);
    for (const each of new Set(names.filter(Boolean))) append(byName, each, application);
    append(byFolder, findProjectFolder(classPath), application);
    identities.set(
      application,
      identityKeys.map((key) => new Set(listTexts(application, key))),
    );
  }
  const pickOnly = (lists: readonly (readonly Application[] | undefined)[]): Application | undefined => {
    const list = lists.find((each) => each !== undefined);
    return list?.length === 1 ? list[0] : undefined;
  };
  return {
    findByName: (names) => {
      const prefixes = names.flatMap((name) => listSplits(name).toReversed()).map(([prefix]) => prefix);
      return pickOnly([...names, ...prefixes].map((name) => byName.get(normalizeSettingName(name))));
    },
    findByPlace: (file, readIdentity) => {
      const folders = [...folderOf(file).matchAll(/\//g)].map(({ index }) => file.slice(0, index + 1));
      const owner = pickOnly([...folders.toReversed().map((folder) => byFolder.get(folder)), complete]);
      const isOther = (owner ? identities.get(owner) : undefined)?.some((own, index) => {
        const text = readIdentity(identityKeys[index] ?? '');
        return text !== undefined && own.size > 0 && !own.has(text);
      });
      return isOther === true ? undefined : owner;
    },
  };
}

/**
 * Adds the files of a ConfigMap to the packaged application, if it is the only ConfigMap for that application. Several
 * ConfigMaps that belong to none are separate applications, each with the name of its ConfigMap.
 */
function mountConfigMaps(applications: readonly Application[]): readonly Application[] {
  const { findByName, findByPlace } = indexOwners(applications.filter(({ isDeployed }) => !isDeployed));
  const mounts = new Map<Application, Application[]>();
  const names = new Map<Application, string>();
  for (const each of applications.filter(({ isDeployed, disabled }) => isDeployed && disabled === undefined)) {
    const { file = '', holder } = each.documents[0]?.origin ?? {};
    const own = [...listTexts(each, 'spring.application.name'), ...[each.name, holder].flatMap((name) => name ?? [])];
    const owner = findByName(own) ?? findByPlace(file, (key) => listTexts(each, key)[0]);
    if (owner !== undefined) append(mounts, owner, each);
    // A ConfigMap with only the file of a profile completes another one.
    else if (holder !== undefined && each.documents.some(({ stem }) => standardNames.includes(stem)))
      names.set(each, holder);
  }
  if (new Set(names.values()).size === 1) names.clear();
  const mounted = new Set([...mounts.values()].flatMap((list) => (list.length === 1 ? list : [])));
  return applications.flatMap((application) => {
    const [mount] = mounts.get(application) ?? [];
    if (mount === undefined || !mounted.has(mount))
      return mounted.has(application) ? [] : { ...application, name: application.name ?? names.get(application) };
    return {
      ...application,
      external: [...application.external, ...mount.packaged],
      documents: [...application.documents, ...mount.documents],
      fileProfiles: [...application.fileProfiles, ...mount.fileProfiles],
    };
  });
}

/** The launches of each application. Those of an application that is unknown are under `undefined`. */
export function assignLaunches(
  applications: readonly Application[],
  launches: readonly Launch[],
): ReadonlyMap<Application | undefined, readonly Launch[]> {
  const { findByName, findByPlace } = indexOwners(applications);
  const matches = launches.map((launch) => {
    const { file, container, aliases = [], properties } = launch;
    const readIdentity = (key: string): string | undefined =>
      textOf(
        properties.find((each) => identifyName(each.key).replaceAll('.', '') === normalizeSettingName(key))?.value,
      );
    const names = [readIdentity('spring.application.name'), container, ...aliases].flatMap((name) => name ?? []);
    const isNamed = findByName([container ?? aliases[0] ?? '']) !== undefined;
    return { launch, isNamed, named: findByName(names), placed: findByPlace(file, readIdentity) };
  });
  const identified = new Set(matches.flatMap(({ launch, named }) => (named && isForSpring(launch) ? named : [])));
  const assigned = new Map<Application | undefined, Launch[]>();
  for (const { launch, isNamed, named, placed } of matches) {
    // If one container is named after the application, the others run something else.
    const isForeign = placed !== undefined && launch.container !== undefined && identified.has(placed);
    const owner = launch.disabled === undefined ? (named ?? (isForeign ? undefined : placed)) : undefined;
    // A container that shows no sign of the application may be a database or a sidecar.
    const isEvident = named !== undefined || isForSpring(launch);
    const { platform: _, ...rest } = launch;
    append(assigned, owner, isEvident ? { ...launch, isNamed } : { ...rest, missing: [] });
  }
  return assigned;
}
