import { nearest } from '../units/index.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { FaultList } from './fault-list.ts';
import type { Tree } from './tree.ts';
import { inFile, inPreset, type Provenance, type Where, whereOf } from './provenance.ts';
import { readStatements, type ProfileHeading, type Statements } from './statements.ts';
import { readYaml } from './yaml-tree.ts';

/** The text of a profile under the name that messages and origins give it. */
export interface ProfileText {
  /** A path, or whatever the user knows the text by (`stdin`). */
  readonly name: string;
  readonly text: string;
}

/** Where texts come from that a profile names. Files are read by the caller: this folder knows no disk. */
export interface ProfileSources {
  /** A preset as YAML text, or as parsed when the tool was built; undefined when there is none of this name. */
  readonly preset: (name: string) => string | Tree | undefined;
  readonly presetNames: () => readonly string[];
  /**
   * The file at `path`, relative to the file named `from`, under a name that is the same however it is reached.
   * Throws an InputError when it cannot be read.
   */
  readonly file: (path: string, from: string) => ProfileText;
}

/** The statements of a text and of everything it extends, the most specific first. */
export interface Chain {
  readonly layers: readonly Statements[];
  /** How many of the layers are files; presets come after them. */
  readonly files: number;
  readonly faults: readonly Fault[];
}

const LONGEST_CHAIN = 16;
const MOST_EXTENDED = 100;

interface Link {
  readonly name: string;
  readonly text: string | Tree;
  readonly preset: boolean;
}

const chains = new WeakMap<ProfileText, { readonly sources: ProfileSources; readonly chain: Chain }>();

/** Reads a profile from a file, and whatever it extends. It is parsed once, although `from` is needed before the rest. */
export function readFileChain(text: ProfileText, sources: ProfileSources): Chain {
  const known = chains.get(text);
  const chain = known?.sources === sources ? known.chain : readChain({ ...text, preset: false }, sources);
  chains.set(text, { sources, chain });
  return chain;
}

/** An entry of `from` such as `#staging`, which selects an environment in the other entries. */
export const isSelector = ({ text }: ProfileHeading): boolean => /^#[\w.+-]+$/.test(text);

/**
 * The entries under `from`, each with the file that states it. As with other keys, the most specific file decides. If
 * it only selects an environment, the paths are those of the next file that has any.
 */
export function listFromPaths({ layers }: Chain): readonly ProfileHeading[] {
  const [own = [], ...inherited] = layers.flatMap(({ headings }) =>
    headings.has('from') ? [headings.get('from') ?? []] : [],
  );
  if (own.length === 0 || !own.every(isSelector)) return own;
  const paths = inherited.find((entries) => entries.length === 0 || !entries.every(isSelector)) ?? [];
  // A shared variant also serves profiles that read no files.
  return paths.length === 0 && layers[0]?.headings.get('from') !== own
    ? []
    : [...paths.filter((entry) => !isSelector(entry)), ...own];
}

/** Reads a preset, and whatever it extends. A name that no preset has is a fault of the `--preset` flag. */
export function readPresetChain(name: string, sources: ProfileSources): Chain {
  const text = sources.preset(name);
  if (text !== undefined) return readChain({ name, text, preset: true }, sources);
  const names = sources.presetNames();
  const unknown = unknownPreset(name, names, { place: '--preset' }, `--preset ${names[0] ?? 'payments-ledger'}`);
  // A URL has slashes too, but is no profile.
  const isFile = looksLikeFile(name) && !name.includes('://');
  return { layers: [], files: 0, faults: [isFile ? { ...unknown, ...describeFileAsPreset(name) } : unknown] };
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

/** A base that several files share counts once, below all of them, so that it cannot undo what one of them overrides. */
function readChain(first: Link, sources: ProfileSources): Chain {
  const files: Statements[] = [];
  const presets: Statements[] = [];
  const faults: Fault[] = [];
  const seen: Link[] = [];
  const visit = (link: Link, above: readonly Link[]): void => {
    if (seen.some((other) => isSameLink(link, other))) return;
    seen.push(link);
    const { statements, faults: own } = above.length > 0 || link.preset ? readBase(link, sources) : readLink(link);
    faults.push(...own);
    if (statements === undefined) return;
    const path = [...above, link];
    let hasFile = false;
    try {
      for (const base of statements.headings.get('extends') ?? []) {
        if (seen.length > MOST_EXTENDED) throw reject(base, `the profile extends more than ${MOST_EXTENDED} others`);
        const next = follow(base, link, path, sources);
        if (next.preset && hasFile) throw reject(base, 'a preset cannot override a file', 'presets first, then files');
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
  return { layers: [...files, ...presets], files: files.length, faults };
}

const reject = (
  heading: ProfileHeading,
  message: string,
  expected = 'a short extends chain without cycles',
): InputError =>
  new InputError([
    { ...whereOf(heading), given: heading.text, message, expected, example: 'extends: payments-ledger' },
  ]);

interface LinkReading {
  readonly statements: Statements | undefined;
  readonly faults: readonly Fault[];
}

function readLink(link: Link): LinkReading {
  const provenance: Provenance = link.preset ? inPreset(link.name) : inFile(link.name);
  const found = new FaultList();
  const tree = typeof link.text === 'string' ? readYaml(link.text, provenance, found) : link.text;
  const statements = tree && readStatements(tree, '', provenance, found);
  const isSaved = typeof link.text === 'string' && link.text.trimStart().startsWith('# Written by dedup-planner plan.');
  return { statements: statements && !isSaved ? respellDesign(statements) : statements, faults: found.inOrder() };
}

/**
 * 0.4.0 saved a provider's key as `at-least-once`, but had no short keys. Next to `window`, that name therefore means
 * `none`, except in a copy of such a profile that 0.5.0 saved.
 */
function respellDesign(statements: Statements): Statements {
  const { byPath } = statements;
  const design = byPath.get('design');
  const hasShortKeys = [...byPath.values()].some(({ path, short }) => short !== undefined && short.name !== path);
  const window = byPath.get('inbox.window');
  return design?.written === 'at-least-once' && (window === undefined ? hasShortKeys : window.short !== undefined)
    ? { ...statements, byPath: new Map(byPath).set('design', { ...design, written: 'none' }) }
    : statements;
}

/** As many bases as a fleet extends; beyond it they are read again. */
const MOST_BASES = 100;
const bases = new WeakMap<ProfileSources, Map<string, LinkReading>>();

/** What others extend is read once for the same sources: a fleet extends a few bases thousands of times. */
function readBase(link: Link, sources: ProfileSources): LinkReading {
  const known = bases.get(sources) ?? new Map<string, LinkReading>();
  bases.set(sources, known);
  const key = JSON.stringify([link.preset, link.name, link.preset ? '' : link.text]);
  const reading = known.get(key) ?? readLink(link);
  if (known.size < MOST_BASES) known.set(key, reading);
  return reading;
}

/** The text that an `extends` names; throws an InputError when there is none or the chain bites its tail. */
function follow(heading: ProfileHeading, from: Link, visited: readonly Link[], sources: ProfileSources): Link {
  const next = find(heading, from, sources);
  const chain = [...visited, next].map(({ name }) => name).join(' → ');
  if (visited.some((link) => isSameLink(link, next))) throw reject(heading, `the profile extends itself: ${chain}`);
  if (visited.length >= LONGEST_CHAIN)
    throw reject(heading, `the extends chain is longer than ${LONGEST_CHAIN} profiles: ${chain}`);
  return next;
}

function find(heading: ProfileHeading, from: Link, sources: ProfileSources): Link {
  const { text: target } = heading;
  const preset = sources.preset(target);
  if (preset !== undefined) return { name: target, text: preset, preset: true };
  if (from.preset || !looksLikeFile(target)) {
    throw new InputError([unknownPreset(target, sources.presetNames(), whereOf(heading), 'extends: payments-ledger')]);
  }
  try {
    return { ...sources.file(target, from.name), preset: false };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // Whoever reads the file knows why it failed; where it was asked for is known only here.
    throw new InputError(error.faults.map((fault) => ({ ...fault, ...whereOf(heading) })));
  }
}

function unknownPreset(name: string, names: readonly string[], where: Where, example: string): Fault {
  const meant = nearest(name, names);
  return {
    ...where,
    given: name,
    message: `unknown preset "${name}"`,
    expected: `one of ${names.join(', ')}${where.place === '--preset' ? '' : ', or a path to a file'}`,
    example,
    ...(meant !== undefined && { suggestion: `"${meant}"` }),
  };
}
