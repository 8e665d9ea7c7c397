import { quoteForShell } from '../errors/shell-word.ts';
import { hasOneWindow, inputAt, isExplicit, type Profile } from '../model/inputs.ts';
import { printExact } from '../units/index.ts';
import { findShortNameOf, readSourceKind, type ShortName } from './short-names.ts';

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
  return `${name === path ? `--set ${path}=` : `${name} `}${quoteForShell(text)}`;
}

/** A whole word, so that no placeholder, file name or longer name of a setting matches. */
const pathInProse = /(?<=^|[\s(])[a-z]+(?:\.[a-zA-Z]+)+(?=$|[\s,;)]|[.:](?:\s|$))/g;

/** A sentence of the model, which knows only paths, with flags in their place. */
export const shortenPaths = (text: string, profile?: Profile): string =>
  text
    .replaceAll(/(?<=--set )[\w.]+(?==)/g, (path) => nameKey(path, profile))
    .replaceAll(pathInProse, (path) => nameFlagOrKey(path, profile));

/** A value in base units as one word of a command, such as `12min`. */
export function printArgument(input: string, value: unknown): string {
  const declaration = inputAt(input);
  if (typeof value !== 'number' || declaration?.kind !== 'quantity') return String(value);
  const rounded = Number.isInteger(value) ? value : Number(value.toPrecision(3));
  return printExact(rounded, declaration.unit).replaceAll(/ (?:msg|partitions?)\b|[ ,]/g, '');
}

export const writeValue = (input: string, value: unknown): string => writeArguments(input, printArgument(input, value));

export const writeValues = (values: Readonly<Record<string, unknown>>): string =>
  Object.entries(values)
    .map(([input, value]) => writeValue(input, value))
    .join(' ');
