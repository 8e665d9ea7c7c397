import type { Flags } from '../command.ts';
import { findShortName } from '../../profile/short-names.ts';

/** A spelling that other tools have made a habit, and the flag that it stands for. */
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

/** The flag that has the same short name, as `commit-interval` for `commitInterval`. */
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
