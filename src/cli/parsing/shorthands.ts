import type { Flags } from '../command.ts';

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

/** Replaces a shorthand with its flag. Any other word is unchanged. */
export function expandShorthand(word: string, flags: Flags): string {
  const found = listShorthands(flags).find(
    ({ spelling, value }) => word === spelling || (value === undefined && word.startsWith(`${spelling}=`)),
  );
  if (found === undefined) return word;
  return `--${found.flag}${found.value === undefined ? word.slice(found.spelling.length) : `=${found.value}`}`;
}
