import { InputError } from '../../errors/input-error.ts';
import { findClosestMatch, findWord } from '../../units/index.ts';
import { describeUnknownValue } from './faults.ts';

/** What a command such as `rules` lists. */
export interface Catalogue<Entry> {
  readonly command: string;
  /** What the argument is called in an error, such as `rule id`. */
  readonly noun: string;
  readonly example: string;
  readonly names: readonly string[];
  readonly find: (name: string) => Entry | undefined;
}

/**
 * Returns the entry that the arguments `[show] [NAME]` select. Undefined if there are none, which asks for the list.
 * @throws InputError for a missing or unknown name, or a second one.
 */
export function selectEntry<Entry>(
  { command, noun, example, names, find }: Catalogue<Entry>,
  first: string | undefined,
  second: string | undefined,
): Entry | undefined {
  if (first === undefined) return undefined;
  const hasShow = findWord(first, ['show']) !== undefined;
  const [place, name, extra] = hasShow ? [`${command} show`, second] : [command, first, second];
  if (name === undefined) {
    const [message, expected] = [`missing ${noun}`, `one of ${names.join(', ')}`];
    throw new InputError([{ place, message, expected, example: `dedup-planner ${place} ${example}` }]);
  }
  const entry = find(findWord(name, names) ?? name);
  if (entry === undefined) {
    const suggestion = name === 'list' ? `dedup-planner ${command}` : findClosestMatch(name, hasShow ? [] : ['show']);
    throw new InputError([{ ...describeUnknownValue(place, name, names), ...(suggestion && { suggestion }) }]);
  }
  if (extra === undefined) return entry;
  throw new InputError([{ place, message: `unexpected argument "${extra}"`, expected: `one ${noun}` }]);
}
