// Finds the file that a Spring application means by a name or by an import. In this file, "profile" always means a
// Spring profile.
import { posix } from 'node:path';
import { folderOf, normalizeSettingName, type TextDocument } from '../tree.ts';
import { identifyName, listProperties, mergeSources, type Property, splitList } from './spring-properties.ts';

/** One properties file or YAML document. */
export interface SpringDocument {
  readonly origin: TextDocument;
  /** The directory. The files that are embedded in a manifest have one of their own. */
  readonly folder: string;
  /** The file name without its extension. */
  readonly stem: string;
  readonly extension: string;
  readonly properties: readonly Property[];
  readonly find: (name: string) => Property | undefined;
}

/** The files with one name in one directory. Without `extension`, those of every format. */
export interface Location {
  readonly folder: string;
  readonly stem: string;
  readonly extension?: string;
}

/** The names of the files that Spring Boot loads by itself, from the lowest precedence to the highest. */
export const standardNames: readonly string[] = ['bootstrap', 'application'];

const standardFile = /(?:^|\/)(?:application|bootstrap)(?:-[^/]+)?\.(?:ya?ml|properties)$/;

export const isStandardFile = (name: string): boolean => standardFile.test(name);

const splitName = (name: string): readonly [stem: string, extension: string] => {
  const base = name.slice(name.lastIndexOf('/') + 1);
  const stem = base.replace(/\.(?:(?:ya?ml|properties)\.)?[^.]*$/, '');
  return [stem, base.slice(stem.length + 1)];
};

/** The ways to read a stem as `NAME-PROFILE`, with the shortest name first. */
export const listSplits = (stem: string): readonly (readonly [name: string, profile: string])[] =>
  [...stem.slice(0, 255).matchAll(/-/g)].map(({ index }) => [stem.slice(0, index), stem.slice(index + 1)]);

/** The paths of properties and YAML files in a text that may import them. */
export const listMentionedFiles = (text: string): readonly string[] =>
  /spring/i.test(text) && text.includes('import')
    ? (text.match(/[\w./-]+/g) ?? []).filter((word) => /\w\.(?:ya?ml|properties)$/.test(word))
    : [];

/** Returns a test for the files that Spring may load although they do not mention it. */
export function findSpringFiles(texts: readonly string[]): (name: string) => boolean {
  if (!texts.some((text) => /spring/i.test(text))) return () => false;
  const imported = new Set(texts.flatMap(listMentionedFiles).map((path) => splitName(path)[0]));
  return (name) => {
    const [stem, extension] = splitName(name);
    const stems = [stem, ...listSplits(stem).map(([base]) => base)];
    return isStandardFile(name) || (extensions.includes(extension) && stems.some((each) => imported.has(each)));
  };
}

/** Returns a test for the texts that name a placeholder of one of `texts`, and so may assign it. */
export function findPlaceholderUsers(texts: readonly string[]): (text: string) => boolean {
  const names = new Set(texts.flatMap((text) => text.match(/\$\{[\w.-]+/g) ?? []).map(normalizeSettingName));
  const isName = (word: string): boolean => names.has(normalizeSettingName(word.replace(/^-D/, '')));
  return (text) =>
    names.size > 0 &&
    /\b(?:containers|services|env|data)"?:|^\w+=/m.test(text) &&
    (text.match(/[\w.-]+/g) ?? []).some(isName);
}

/** From the lowest precedence to the highest. */
const extensions = ['yaml', 'yml', 'properties'];

function toSpringDocument(origin: TextDocument, folder: string): SpringDocument {
  const [stem, extension] = splitName(origin.embedded ?? origin.file);
  let properties: readonly Property[] | undefined;
  let index: ReadonlyMap<string, Property> | undefined;
  // Most documents of a repository are not Spring's, and are never flattened.
  const list = (): readonly Property[] => (properties ??= listProperties(origin.node));
  return {
    origin,
    folder,
    stem,
    extension,
    get properties() {
      return list();
    },
    find: (name) => (index ??= mergeSources([{ properties: list() }])).get(identifyName(name)),
  };
}

export function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}

/** The embedded files of a manifest share a directory, unless two of its ConfigMaps have a file of the same name. */
function assignFolders(documents: readonly TextDocument[]): readonly SpringDocument[] {
  const holders = new Map(documents.map(({ file, embedded, holder }) => [`${file}#${embedded}`, holder]));
  const divided = new Set(
    documents.flatMap(({ file, embedded, holder }) => (holders.get(`${file}#${embedded}`) === holder ? [] : file)),
  );
  return documents.map((document) => {
    const { file, embedded, holder = '', disabled = '' } = document;
    const folder = `${file}#${disabled}#${divided.has(file) ? `${holder}/` : ''}`;
    return toSpringDocument(document, embedded === undefined ? folderOf(file) : folder);
  });
}

/** The root of the class path, if the directory is in the resources of a Maven or Gradle project. */
export const findResources = (folder: string): string | undefined => /^(?:.*\/)?resources\//.exec(folder)?.[0];

/** The directory in which the application with this class path is assumed to run. */
export const findProjectFolder = (classPath: string): string => classPath.replace(/(?:src\/main\/)?resources\/$/, '');

const joinFolder = (folder: string, path: string): string =>
  path === '' ? folder : posix.join(folder, path).replace(/^\.\/$/, '');

/** One item of `spring.config.import`. */
export interface Import {
  readonly property: Property;
  /** Absent if the import is not a file of the repository, as for a configuration server. */
  readonly location?: Location | undefined;
  /** It is known that nothing is imported if the files lack the location. */
  readonly canBeAbsent?: boolean;
}

export class SpringFiles {
  readonly documents: readonly SpringDocument[];
  readonly #byStem = new Map<string, SpringDocument[]>();
  readonly #profiles = new Map<string, string[]>();
  /** The class path roots that have a file, by its path within them. */
  readonly #roots = new Map<string, string[]>();

  constructor(documents: readonly TextDocument[]) {
    this.documents = assignFolders(documents);
    for (const document of this.documents) {
      const { folder, stem } = document;
      const root = findResources(folder);
      if (!this.#byStem.has(`${folder}${stem}`)) {
        for (const [name, profile] of listSplits(stem)) append(this.#profiles, `${folder}${name}`, profile);
        if (root !== undefined) append(this.#roots, `${folder.slice(root.length)}${stem}`, root);
      }
      append(this.#byStem, `${folder}${stem}`, document);
    }
  }

  /** The documents at a location, or at its variant for a profile, from the lowest precedence to the highest. */
  list({ folder, stem, extension }: Location, profile?: string): readonly SpringDocument[] {
    return (this.#byStem.get(`${folder}${stem}${profile === undefined ? '' : `-${profile}`}`) ?? [])
      .filter((document) => extension === undefined || document.extension === extension)
      .toSorted((left, right) => extensions.indexOf(left.extension) - extensions.indexOf(right.extension));
  }

  /** The profiles for which a location has a variant. */
  listProfiles(location: Location): readonly string[] {
    const profiles = this.#profiles.get(`${location.folder}${location.stem}`) ?? [];
    return profiles.filter((profile) => this.list(location, profile).length > 0);
  }

  /** The imports of a document, from the lowest precedence to the highest. */
  listImports(document: SpringDocument, classPath: string): readonly Import[] {
    const property = document.find('spring.config.import');
    if (property === undefined) return [];
    const paths = splitList(property.value);
    if (paths === undefined) return [{ property }];
    // A `.env` file is read as the environment, with or without an import.
    return paths
      .filter((path) => !/(?:^|[:/])\.env(?:\[[.\w]+\])?$/.test(path))
      .map((path) => ({ property, ...this.#locate(path, document, classPath) }));
  }

  #locate(text: string, { folder: ownFolder, origin }: SpringDocument, classPath: string): Omit<Import, 'property'> {
    const [, optional, scheme, path] = /^(optional:)?(?:(classpath|file):)?([\w./-]+)$/.exec(text) ?? [];
    if (path === undefined || (scheme !== 'classpath' && path.startsWith('/'))) return {};
    const [stem, extension] = splitName(path);
    if (!path.endsWith('/') && !extensions.includes(extension)) return {};
    const name = path.endsWith('/') ? { stem: 'application' } : { stem, extension };
    const below = folderOf(path.replace(/^\//, ''));
    const root = scheme === undefined ? ownFolder : scheme === 'file' ? findProjectFolder(classPath) : classPath;
    const own = { ...name, folder: joinFolder(root, below) };
    // A file outside the jar can be added at deployment.
    const isInJar = origin.embedded === undefined && ownFolder.startsWith(classPath);
    const isPackaged = scheme === 'classpath' || (scheme === undefined && isInJar);
    if (!isPackaged) return { location: own };
    // The class path also has the resources of other modules.
    const others =
      this.list(own).length > 0 ? [] : (this.#roots.get(`${own.folder.slice(classPath.length)}${name.stem}`) ?? []);
    const [other] = others;
    if (other === undefined) return { location: own, canBeAbsent: optional !== undefined };
    return others.length > 1 ? {} : { location: { ...own, folder: `${other}${own.folder.slice(classPath.length)}` } };
  }
}
