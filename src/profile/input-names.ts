import { quoteForShell } from '../errors/shell-word.ts';
import { hasOneWindow, inputAt, isExplicit, type Profile, spellClearly, printChoice } from '../model/inputs.ts';
import { printExact } from '../units/index.ts';
import { findShortNameOf, readSourceKind, type ShortName } from './short-names.ts';

/** The short name of an input, if it has one. The dedup table's window is called `window` if that one value set it. */
function findName(path: string, profile: Profile | undefined): ShortName | undefined {
  const isWindow =
    path === 'inbox.shortWindow.length' && profile !== undefined && hasOneWindow(profile) && isExplicit(profile, path);
  return findShortNameOf(isWindow ? 'inbox.window' : path, readSourceKind(profile));
}

/** The key of an input in a profile or in `--set`: its short name, or else its path. */
export const nameKey = (path: string, profile?: Profile): string => findName(path, profile)?.name ?? path;

/** The name of an input in a sentence, where a key such as `store` would read as a word: its flag, or else its path. */
export function nameFlagOrKey(path: string, profile?: Profile): string {
  const short = findName(path, profile);
  return short === undefined ? path : `--${short.name}`;
}

/** The arguments that set an input. */
export function writeArguments(path: string, text: string, profile?: Profile): string {
  const name = nameFlagOrKey(path, profile);
  // `--effect` replaces the whole list, so it must repeat the second effect.
  const second = path === 'effect.kind' ? profile?.inputs.get('effect.then')?.written : undefined;
  const value = [text, second ?? []]
    .flat()
    .map((each) => printChoice(path, each))
    .join();
  if (name === path) return `--set ${path}=${quoteForShell(value)}`;
  return inputAt(path)?.kind === 'switch' && text === 'true' ? name : `${name} ${quoteForShell(value)}`;
}

/** Matches a dotted input path only as a whole word, and so not inside a placeholder, a file name or a setting name. */
const pathInProse = /(?<=^|[\s(])[a-z]+(?:\.[a-zA-Z]+)+(?=$|[\s,;)]|[.:](?:\s|$))/g;

/** Replaces the input paths in a message from the planning model with their flags: `inbox.window` with `--window`. */
export const shortenPaths = (text: string, profile?: Profile): string =>
  text
    .replaceAll(/(?<=--set )[\w.]+(?==)/g, (path) => nameKey(path, profile))
    .replaceAll(pathInProse, (path) => nameFlagOrKey(path, profile));

/** A value in base units as one word of a command, such as `12min`. */
export function printArgument(input: string, value: unknown): string {
  const declaration = inputAt(input);
  if (typeof value !== 'number' || declaration?.kind !== 'quantity') return String(value);
  const rounded = Number.isInteger(value) ? value : Number(value.toPrecision(3));
  return spellClearly(input, printExact(rounded, declaration.unit).replaceAll(/ (?:msg|partitions?)\b|[ ,]/g, ''));
}

export const writeValue = (input: string, value: unknown): string => writeArguments(input, printArgument(input, value));

export const writeValues = (values: Readonly<Record<string, unknown>>): string =>
  Object.entries(values)
    .map(([input, value]) => writeValue(input, value))
    .join(' ');
