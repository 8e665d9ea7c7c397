import { findClosestMatch, findWord } from '../units/index.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import { FaultList } from './fault-list.ts';
import { hasSavedSpelling } from './saved-provider-key.ts';
import type { Tree } from './tree.ts';
import { fileProvenance, presetProvenance, type Provenance, locationOf } from './provenance.ts';
import { readStatements, type MetadataEntry, type Statements } from './statements.ts';
import { readYaml } from './yaml-tree.ts';

/** The content of a profile file, with the name to show in messages. */
export interface ProfileText {
  /** A file path, or a label such as `stdin`. */
  readonly name: string;
  readonly text: string;
}

/** Provides the presets and files that a profile refers to. The caller supplies it, because the loader does no I/O. */
export interface ProfileSources {
  /** A preset as YAML text, or as a tree that was parsed at build time. Undefined for an unknown name. */
  readonly preset: (name: string) => string | Tree | undefined;
  readonly presetNames: () => readonly string[];
  /**
   * Reads the file at `path`, relative to the file `from`. The returned name is canonical: every path to the same file
   * gives the same name.
   * @throws InputError if the file cannot be read.
   */
  readonly file: (path: string, from: string) => ProfileText;
}

/** A parsed profile and every file or preset that it extends (its bases), highest precedence first. */
export interface Chain {
  readonly layers: readonly Statements[];
  /** The names of the layers that are files; presets come after them. */
  readonly files: readonly string[];
  /** What the profile extends directly, in the order of `extends`, with `--preset` in its place. */
  readonly bases: readonly Pick<Link, 'name' | 'preset'>[];
  readonly faults: readonly Fault[];
}

/** Limits on the depth of `extends` and on the total number of bases. */
const MAX_CHAIN_DEPTH = 16;
const MAX_BASES = 100;

/** One file or preset in a chain of `extends`. */
interface Link {
  readonly name: string;
  readonly text: string | Tree;
  readonly preset: boolean;
}

/** The name of a profile that has no file. The paths in it are relative to the current directory. */
export const standardInput = 'standard input';

/** The part of a request that names files and presets. */
export interface ChainRequest {
  /** A profile in YAML or JSON. It overrides the files and presets that it extends. */
  readonly profile?: ProfileText;
  /** The name of a preset, or the path of a file. It counts as the first of its kind under the profile's `extends`. */
  readonly preset?: string;
}

const chainCache = new WeakMap<ProfileText, { sources: ProfileSources; preset: string | undefined; chain: Chain }>();

/**
 * Reads a profile, a preset and their bases. The result is cached, because it is needed twice: to find the
 * configuration files listed under `from`, and then to load the profile.
 */
export function readChain({ profile, preset }: ChainRequest, sources: ProfileSources): Chain {
  const cache = profile && chainCache.get(profile);
  if (cache?.sources === sources && cache.preset === preset) return cache.chain;
  const chain = followChain(profile && { ...profile, preset: false }, preset, sources);
  if (profile) chainCache.set(profile, { sources, preset, chain });
  return chain;
}

export const readFileChain = (profile: ProfileText, sources: ProfileSources): Chain => readChain({ profile }, sources);

/** Whether an entry of the `from` key is only a selector, such as `#staging`, which applies to the other entries. */
export const isSelector = ({ text }: MetadataEntry): boolean => /^#[\w.+-]+$/.test(text);

/**
 * The entries of the `from` key, which lists the service's configuration files. The highest file that has the key
 * decides. If that file has only selectors, they are combined with the paths of the next file that has any.
 */
export function listFromPaths({ layers }: Chain): readonly MetadataEntry[] {
  const [own = [], ...inherited] = layers.flatMap(({ metadata }) =>
    metadata.has('from') ? [metadata.get('from') ?? []] : [],
  );
  if (own.length === 0 || !own.every(isSelector)) return own;
  const paths = inherited.find((entries) => entries.length === 0 || !entries.every(isSelector)) ?? [];
  // Ignore an inherited selector without paths: a shared base may also be extended by profiles that read no
  // configuration files.
  return paths.length === 0 && layers[0]?.metadata.get('from') !== own
    ? []
    : [...paths.filter((entry) => !isSelector(entry)), ...own];
}

function findPreset(typed: string, sources: ProfileSources): Link | undefined {
  const name = findWord(typed, sources.presetNames()) ?? typed;
  const text = sources.preset(name);
  return text === undefined ? undefined : { name, text, preset: true };
}

/** Whether a base is named by a path. A URL also contains slashes, but must not be read as a file. */
export const looksLikeFile = (name: string): boolean => /[/\\]|\.(?:ya?ml|json)$/i.test(name) && !name.includes('://');

const presetFlag = '--preset';

/** Adds `--preset` to the entries of `extends`: a name before all others, and a path before the other paths. */
function insertPreset(entries: readonly MetadataEntry[], preset: string | undefined): readonly MetadataEntry[] {
  if (preset === undefined) return entries;
  const index = looksLikeFile(preset) ? entries.findLastIndex(({ text }) => !looksLikeFile(text)) + 1 : 0;
  return entries.toSpliced(index, 0, { text: preset, place: presetFlag });
}

const isSameLink = (one: Link, other: Link): boolean => one.name === other.name && one.preset === other.preset;

/**
 * Follows `extends` depth first. A base that several files share is included once, below all of them, so that it cannot
 * undo what one of them overrides.
 */
function followChain(profile: Link | undefined, preset: string | undefined, sources: ProfileSources): Chain {
  const files: { readonly name: string; readonly statements: Statements }[] = [];
  const presets: typeof files = [];
  const faults: Fault[] = [];
  const visitedLinks: Link[] = [];
  const visitBases = (entries: readonly MetadataEntry[], path: readonly Link[]): readonly Link[] => {
    const bases: Link[] = [];
    try {
      for (const entry of entries) {
        if (visitedLinks.length > MAX_BASES)
          throw createExtendsError(entry, `the profile extends more than ${MAX_BASES} others`);
        const next = followExtends(entry, path, sources);
        if (next.preset && bases.some((base) => !base.preset))
          throw createExtendsError(entry, 'a preset cannot override a file', 'presets first, then files');
        bases.push(next);
        if (!visitedLinks.some((other) => isSameLink(next, other))) visit(next, path);
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      faults.push(...error.faults);
    }
    return bases;
  };
  const visit = (link: Link, ancestors: readonly Link[]): readonly Link[] => {
    visitedLinks.push(link);
    const { statements, faults: own } = link === profile ? readLink(link) : readBase(link, sources);
    faults.push(...own);
    if (statements === undefined) return [];
    const entries = insertPreset(statements.metadata.get('extends') ?? [], link === profile ? preset : undefined);
    const bases = visitBases(entries, [...ancestors, link]);
    (link.preset ? presets : files).unshift({ name: link.name, statements });
    return bases;
  };
  const bases = profile ? visit(profile, []) : visitBases(insertPreset([], preset), []);
  const layers = [...files, ...presets].map(({ statements }) => statements);
  return { layers, files: files.map(({ name }) => name), bases, faults };
}

const createExtendsError = (
  heading: MetadataEntry,
  message: string,
  expected = 'a short extends chain without cycles',
): InputError =>
  new InputError([
    { ...locationOf(heading), given: heading.text, message, expected, example: 'extends: payments-ledger' },
  ]);

interface ParsedLink {
  readonly statements: Statements | undefined;
  readonly faults: readonly Fault[];
}

function readLink(link: Link): ParsedLink {
  const provenance: Provenance = link.preset ? presetProvenance(link.name) : fileProvenance(link.name);
  const faultList = new FaultList();
  const tree = typeof link.text === 'string' ? readYaml(link.text, provenance, faultList) : link.text;
  const statements = tree && readStatements(tree, '', provenance, faultList);
  const isSavedSpelling =
    tree && statements && typeof link.text === 'string' && hasSavedSpelling(link.text, tree, statements);
  return { statements: isSavedSpelling ? { ...statements, isSavedSpelling } : statements, faults: faultList.inOrder() };
}

/** The size limit of the cache of bases. Further bases are parsed each time. */
const MAX_CACHED_BASES = 100;
const baseCache = new WeakMap<ProfileSources, Map<string, ParsedLink>>();

/** Parses a base once per `ProfileSources`, because thousands of profiles in one run may extend the same few bases. */
function readBase(link: Link, sources: ProfileSources): ParsedLink {
  const cache = baseCache.get(sources) ?? new Map<string, ParsedLink>();
  baseCache.set(sources, cache);
  const key = JSON.stringify([link.preset, link.name, link.preset ? '' : link.text]);
  const parsed = cache.get(key) ?? readLink(link);
  if (cache.size < MAX_CACHED_BASES) cache.set(key, parsed);
  return parsed;
}

/** Resolves one `extends` entry. Throws an InputError for a missing base, a cycle or a chain that is too long. */
function followExtends(heading: MetadataEntry, visited: readonly Link[], sources: ProfileSources): Link {
  const next = resolveBase(heading, visited.at(-1)?.preset === true, sources);
  const chain = [...visited, next].map(({ name }) => name).join(' → ');
  if (visited.some((link) => isSameLink(link, next)))
    throw createExtendsError(heading, `the profile extends itself: ${chain}`);
  if (visited.length >= MAX_CHAIN_DEPTH)
    throw createExtendsError(heading, `the extends chain is longer than ${MAX_CHAIN_DEPTH} profiles: ${chain}`);
  return next;
}

function resolveBase(heading: MetadataEntry, isInPreset: boolean, sources: ProfileSources): Link {
  const { text: target, place, position } = heading;
  const preset = findPreset(target, sources);
  if (preset !== undefined) return preset;
  if (isInPreset || !looksLikeFile(target))
    throw new InputError([describeUnknownPreset(heading, sources.presetNames())]);
  try {
    return { ...sources.file(target, position?.file ?? standardInput), preset: false };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // Keep the reason for the failure, but report it at the flag or the `extends` entry that named the file.
    const where =
      place === presetFlag
        ? {
            place: `${place} ${target}`,
            expected: 'a profile in YAML or JSON, or a built-in preset',
            example: `${place} payments-ledger`,
          }
        : locationOf(heading);
    throw new InputError(error.faults.map((fault) => ({ ...fault, ...where })));
  }
}

function describeUnknownPreset(heading: MetadataEntry, names: readonly string[]): Fault {
  const suggestion = findClosestMatch(heading.text, names);
  return {
    ...locationOf(heading),
    given: heading.text,
    message: `unknown preset "${heading.text}"`,
    expected: `one of ${names.join(', ')}, or a path to a file`,
    example:
      heading.place === presetFlag ? `${presetFlag} ${names[0] ?? 'payments-ledger'}` : 'extends: payments-ledger',
    ...(suggestion !== undefined && { suggestion: `"${suggestion}"` }),
  };
}
