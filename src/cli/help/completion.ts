import { inputAt, inputPaths, roles } from '../../model/inputs.ts';
import { headlineIds, listKnownFigures, listPublicIds, ruleCatalogue } from '../../model/index.ts';
import { knownWords } from '../../profile/value.ts';
import type { Command, Flag, Positional } from '../command.ts';
import { commands, type Listed } from '../commands/index.ts';
import { expandShorthand, listShorthands } from '../parsing/shorthands.ts';
import { presetNames } from '../../files/profile-files.ts';
import { resolveKey, shortNames } from '../../profile/short-names.ts';

/**
 * The words that can stand where the cursor is.
 * @param words What was typed after the program's name; the last one is the unfinished word, which may be empty.
 * @returns Candidates that begin with the unfinished word; none where any file name will do.
 */
export async function complete(words: readonly string[]): Promise<readonly string[]> {
  const { line, cut } = joined(words);
  const last = line.at(-1) ?? '';
  // The other shells leave `--format=json` whole, and expect it back so.
  const flag = /^--[\w-]+(?==)/.exec(last)?.[0];
  const kept = flag === undefined ? '' : `${flag}=`;
  const current = last.slice(kept.length);
  const before = [...line.slice(0, -1), ...(flag === undefined ? [] : [flag])];
  const found = (await candidates(before, current)).filter((candidate) => candidate.startsWith(current));
  return found.map((candidate) => kept + candidate.slice(cut));
}

/**
 * Bash cuts `--format=json` and `inbox.store=redis` into three words at the equals sign, and completes the last of them.
 * A flag and its value then read like `--format json`; a path and its value are put together again, and `cut` is what
 * bash has before the word that it completes.
 */
function joined(words: readonly string[]): { readonly line: readonly string[]; readonly cut: number } {
  const line: string[] = [];
  let cut = 0;
  for (let index = 0; index < words.length; index++) {
    const [word = '', previous] = [words[index], line.at(-1)];
    cut = 0;
    if (word !== '=' || previous === undefined) {
      line.push(word);
      continue;
    }
    const value = words[++index] ?? '';
    if (previous.startsWith('--')) line.push(value);
    else line.splice(-1, 1, `${previous}=${value}`);
    cut = previous.startsWith('--') ? 0 : previous.length + 1;
  }
  return { line, cut };
}

async function candidates(typed: readonly string[], current: string): Promise<readonly string[]> {
  const [name = ''] = typed;
  const listed: Listed | undefined = Object.entries(commands).find(([candidate]) => candidate === name)?.[1];
  if (listed === undefined) {
    if (name.startsWith('-')) return candidates(['plan', ...typed], current);
    if (typed.length > 0 && typed.join(' ') !== 'help') return [];
    return current.startsWith('-') ? [...(await candidates(['plan'], current)), '--version'] : Object.keys(commands);
  }
  const command = await listed.load();
  const before = typed.map((word) => expandShorthand(word, command.flags));
  const [flag, option] = Object.entries(command.flags).find(([candidate]) => `--${candidate}` === before.at(-1)) ?? [];
  if (flag !== undefined && option !== undefined && option.type !== 'boolean') return flagValues(flag, option, current);
  if (current.startsWith('-')) return unusedFlags(command, before);
  const positional = Object.entries(command.positionals)[positionalsIn(command, before)];
  return positional === undefined ? [] : positionalValues(before, ...positional);
}

function flagValues(
  name: string,
  { choices = [], synonyms = {}, words, path }: Flag,
  current: string,
): readonly string[] {
  if (name === 'preset') return presetNames();
  if (name === 'set' || name === 'vary') return inputValues(current);
  if (name === 'such-that' || name === 'budget') return [...headlineIds, ...listPublicIds()];
  if (words !== undefined || name === 'show' || name === 'of') {
    const before = current.slice(0, current.lastIndexOf(',') + 1);
    return (words ?? figureIds()).map((id) => `${before}${id}`);
  }
  const known = path === undefined ? choices.map(String) : knownWords(path);
  // Synonyms would bury the choices, so they are offered only once no choice fits.
  return known.some((word) => word.startsWith(current)) ? known : Object.keys(synonyms);
}

const names = shortNames.map(({ name }) => name);
const inputKeys = [...new Set([...names, ...inputPaths])];

/** Keys, and after the sign the words that the input at that path knows. */
function inputValues(current: string): readonly string[] {
  const [path = '', value] = current.split('=');
  return value === undefined
    ? inputKeys.map((known) => `${known}=`)
    : knownWords(resolveKey(path)).map((word) => `${path}=${word}`);
}

const figureIds = (): readonly string[] => [...headlineIds, ...listKnownFigures().keys()];

function positionalValues(
  [command, first]: readonly string[],
  name: string,
  { choices = [] }: Positional,
): readonly string[] {
  if (name === 'FIGURE') return [...new Set([...figureIds(), ...names, ...ruleCatalogue.map(({ id }) => id)])];
  if (command === 'presets' && name === 'show') return [name, ...presetNames()];
  if (command === 'presets') return first === 'show' ? presetNames() : [];
  if (command === 'systems' && name === 'NAME')
    return [...new Set(roles.flatMap((role) => knownWords(`${role}.system`)))];
  if (name === 'ID') return ruleCatalogue.map(({ id }) => id);
  if (name === 'INPUT') return inputKeys.filter((key) => inputAt(resolveKey(key))?.kind === 'quantity');
  return choices.map(String);
}

function unusedFlags({ flags }: Command, before: readonly string[]): readonly string[] {
  const open = Object.entries(flags).filter(([name, { array }]) => array === true || !before.includes(`--${name}`));
  const shorthands = listShorthands(Object.fromEntries(open)).filter(({ value }) => value !== undefined);
  return [...open.map(([name]) => `--${name}`), ...shorthands.map(({ spelling }) => spelling), '--help'];
}

/** How many arguments without a flag stand before the cursor. */
function positionalsIn({ flags }: Command, before: readonly string[]): number {
  const valued = new Set(
    Object.entries(flags).flatMap(([name, { type }]) => (type === 'boolean' ? [] : [`--${name}`])),
  );
  return before.slice(1).filter((word, index) => !word.startsWith('--') && !valued.has(before[index] ?? '')).length;
}
