import { findClosestMatch, findWord } from '../units/index.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { FaultList } from './fault-list.ts';
import { hasSavedSpelling } from './saved-provider-key.ts';
import type { Tree } from './tree.ts';
import { fileProvenance, presetProvenance, type Provenance, type ValueLocation, locationOf } from './provenance.ts';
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
  /** How many of the layers are files; presets come after them. */
  readonly fileCount: number;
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

const chainCache = new WeakMap<ProfileText, { readonly sources: ProfileSources; readonly chain: Chain }>();

/**
 * Reads a profile file and its bases. The result is cached, because it is needed twice: to find the configuration files
 * listed under `from`, and then to load the profile.
 */
export function readFileChain(text: ProfileText, sources: ProfileSources): Chain {
  const cache = chainCache.get(text);
  const chain = cache?.sources === sources ? cache.chain : readChain({ ...text, preset: false }, sources);
  chainCache.set(text, { sources, chain });
  return chain;
}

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

/** Reads a preset and its bases. An unknown name is reported as an error in `--preset`. */
export function readPresetChain(name: string, sources: ProfileSources): Chain {
  const preset = findPreset(name, sources);
  if (preset !== undefined) return readChain(preset, sources);
  const names = sources.presetNames();
  const unknown = describeUnknownPreset(
    name,
    names,
    { place: '--preset' },
    `--preset ${names[0] ?? 'payments-ledger'}`,
  );
  // A URL also contains slashes, but must not be reported as a profile file.
  const isFile = looksLikeFile(name) && !name.includes('://');
  return { layers: [], fileCount: 0, faults: [isFile ? { ...unknown, ...describeFileAsPreset(name) } : unknown] };
}

function findPreset(typed: string, sources: ProfileSources): Link | undefined {
  const name = findWord(typed, sources.presetNames()) ?? typed;
  const text = sources.preset(name);
  return text === undefined ? undefined : { name, text, preset: true };
}

const looksLikeFile = (name: string): boolean => /[/\\]|\.(?:ya?ml|json)$/i.test(name);

const describeFileAsPreset = (file: string): Pick<Fault, 'message' | 'details' | 'expected' | 'example'> => ({
  message: `"${file}" looks like a file, but a preset is a built-in profile`,
  details: [
    'Give a file as an argument of its own, without --preset or preset:.',
    `To inherit its values, write "extends: ${file}" in your profile.`,
  ],
  expected: 'a name that `dedup-planner presets` lists',
  example: `dedup-planner plan ${quoteForShell(file.replace(/^-/, './-'))}`,
});

const isSameLink = (one: Link, other: Link): boolean => one.name === other.name && one.preset === other.preset;

/**
 * Follows `extends` depth first. A base that several files share is included once, below all of them, so that it cannot
 * undo what one of them overrides.
 */
function readChain(first: Link, sources: ProfileSources): Chain {
  const files: Statements[] = [];
  const presets: Statements[] = [];
  const faults: Fault[] = [];
  const visitedLinks: Link[] = [];
  const visit = (link: Link, ancestors: readonly Link[]): void => {
    if (visitedLinks.some((other) => isSameLink(link, other))) return;
    visitedLinks.push(link);
    const { statements, faults: own } = ancestors.length > 0 || link.preset ? readBase(link, sources) : readLink(link);
    faults.push(...own);
    if (statements === undefined) return;
    const path = [...ancestors, link];
    let hasFile = false;
    try {
      for (const base of statements.metadata.get('extends') ?? []) {
        if (visitedLinks.length > MAX_BASES)
          throw createExtendsError(base, `the profile extends more than ${MAX_BASES} others`);
        const next = followExtends(base, link, path, sources);
        if (next.preset && hasFile)
          throw createExtendsError(base, 'a preset cannot override a file', 'presets first, then files');
        hasFile ||= !next.preset;
        visit(next, path);
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      faults.push(...error.faults);
    }
    (link.preset ? presets : files).unshift(statements);
  };
  visit(first, []);
  return { layers: [...files, ...presets], fileCount: files.length, faults };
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
function followExtends(heading: MetadataEntry, from: Link, visited: readonly Link[], sources: ProfileSources): Link {
  const next = resolveBase(heading, from, sources);
  const chain = [...visited, next].map(({ name }) => name).join(' → ');
  if (visited.some((link) => isSameLink(link, next)))
    throw createExtendsError(heading, `the profile extends itself: ${chain}`);
  if (visited.length >= MAX_CHAIN_DEPTH)
    throw createExtendsError(heading, `the extends chain is longer than ${MAX_CHAIN_DEPTH} profiles: ${chain}`);
  return next;
}

function resolveBase(heading: MetadataEntry, from: Link, sources: ProfileSources): Link {
  const { text: target } = heading;
  const preset = findPreset(target, sources);
  if (preset !== undefined) return preset;
  if (from.preset || !looksLikeFile(target)) {
    throw new InputError([
      describeUnknownPreset(target, sources.presetNames(), locationOf(heading), 'extends: payments-ledger'),
    ]);
  }
  try {
    return { ...sources.file(target, from.name), preset: false };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // Keep the reason for the failure, but report it at the `extends` entry that named the file.
    throw new InputError(error.faults.map((fault) => ({ ...fault, ...locationOf(heading) })));
  }
}

function describeUnknownPreset(name: string, names: readonly string[], where: ValueLocation, example: string): Fault {
  const suggestion = findClosestMatch(name, names);
  return {
    ...where,
    given: name,
    message: `unknown preset "${name}"`,
    expected: `one of ${names.join(', ')}${where.place === '--preset' ? '' : ', or a path to a file'}`,
    example,
    ...(suggestion !== undefined && { suggestion: `"${suggestion}"` }),
  };
}
