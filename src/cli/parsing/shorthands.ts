import type { Flags } from '../command.ts';
import { findShortName } from '../../profile/short-names.ts';
import { isSwitchWord } from '../../profile/single-value.ts';

/** A flag spelling that is common in other tools, such as `-o`, and the flag that it stands for. */
interface Shorthand {
  readonly spelling: string;
  readonly flag: string;
  readonly value?: string;
}

const shorthands: readonly Shorthand[] = [
  { spelling: '-o', flag: 'output' },
  { spelling: '-v', flag: 'full' },
  { spelling: '--json', flag: 'format', value: 'json' },
  { spelling: '--no-color', flag: 'color', value: 'never' },
];

/** The shorthands of a command with these flags. */
export const listShorthands = (flags: Flags): readonly Shorthand[] => shorthands.filter(({ flag }) => flag in flags);

/**
 * Maps another accepted spelling of an input's flag to the declared one, such as `commitInterval` to `commit-interval`.
 * Any other name is returned unchanged.
 */
function respell(typed: string, flags: Flags): string {
  const short = findShortName(typed);
  return (short && Object.keys(flags).find((name) => findShortName(name) === short)) ?? typed;
}

/** Replaces a shorthand or another spelling with its flag. Any other word is unchanged. */
export function expandShorthand(word: string, flags: Flags): string {
  const found = listShorthands(flags).find(
    ({ spelling, value }) => word === spelling || (value === undefined && word.startsWith(`${spelling}=`)),
  );
  if (found === undefined) return word.replace(/(?<=^--)[^=]+/, (typed) => respell(typed, flags));
  return `--${found.flag}${found.value === undefined ? word.slice(found.spelling.length) : `=${found.value}`}`;
}

/** Word processors and web pages turn the hyphens of a flag into dashes or minus signs. */
const dashes = /[\u2010-\u2015\u2212]/g;
const pastedFlag = /^[-\u2010-\u2015\u2212]{1,2}([A-Za-z][^=\s]*)(?==|$)/;

/** Restores the hyphens of pasted flags, such as `–window`. Arguments after `--` are file names, and are kept. */
export function restoreHyphens(argv: readonly string[]): readonly string[] {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const restore = (flag: string, name: string): string =>
    flag.search(dashes) < 0 ? flag : `${name.length === 1 ? '-' : '--'}${name.replaceAll(dashes, '-')}`;
  return argv.map((word, index) => (index < end ? word.replace(pastedFlag, restore) : word));
}

/** Gives a switch its value if none follows it, so that the next word can be a profile. */
export const completeSwitches = (words: readonly string[], flags: Flags): readonly string[] =>
  words.map((word, index) =>
    word.startsWith('--') && flags[word.slice(2)]?.isSwitch && !isSwitchWord(words[index + 1] ?? '')
      ? `${word}=true`
      : word,
  );
