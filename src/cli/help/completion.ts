import { inputAt, inputPaths, roles } from '../../model/inputs.ts';
import { headlineIds, listMetricIds, listPublicIds, ruleCatalogue } from '../../model/index.ts';
import { listKnownValues } from '../../profile/value.ts';
import type { Command, Flag, Positional } from '../command.ts';
import { commands, type CommandEntry } from '../commands/index.ts';
import { completeSwitches, expandShorthand, listShorthands } from '../parsing/shorthands.ts';
import { presetNames } from '../../files/profile-files.ts';
import { resolveKey, shortNames } from '../../profile/short-names.ts';

/**
 * Computes the shell completions for a partial command line.
 * @param words The words after the program name. The last is the word being completed, and may be empty.
 * @returns The candidates that start with that word. If there are none, the shell completes file names.
 */
export async function complete(words: readonly string[]): Promise<readonly string[]> {
  const { line, prefixLength } = rejoinBashWords(words);
  const last = line.at(-1) ?? '';
  // Zsh and fish pass `--format=json` as one word, and expect each candidate to include `--format=`.
  const flag = /^--[\w-]+(?==)/.exec(last)?.[0];
  const flagPrefix = flag === undefined ? '' : `${flag}=`;
  const current = last.slice(flagPrefix.length);
  const before = [...line.slice(0, -1), ...(flag === undefined ? [] : [flag])];
  const matches = (await listCandidates(before, current)).filter((candidate) => candidate.startsWith(current));
  return matches.map((candidate) => flagPrefix + candidate.slice(prefixLength));
}

/**
 * Bash splits `--format=json` and `inbox.store=redis` into three words at the equals sign, and completes only the last.
 * This converts the former to `--format json` and rejoins the latter. It also returns the length of the prefix
 * (`inbox.store=`) to remove from each candidate, because bash does not replace that prefix.
 */
function rejoinBashWords(words: readonly string[]): {
  readonly line: readonly string[];
  readonly prefixLength: number;
} {
  const line: string[] = [];
  let prefixLength = 0;
  for (let index = 0; index < words.length; index++) {
    const [word = '', previous] = [words[index], line.at(-1)];
    prefixLength = 0;
    if (word !== '=' || previous === undefined) {
      line.push(word);
      continue;
    }
    const value = words[++index] ?? '';
    if (previous.startsWith('--')) line.push(value);
    else line.splice(-1, 1, `${previous}=${value}`);
    prefixLength = previous.startsWith('--') ? 0 : previous.length + 1;
  }
  return { line, prefixLength };
}

async function listCandidates(precedingWords: readonly string[], current: string): Promise<readonly string[]> {
  const [name = ''] = precedingWords;
  const entry: CommandEntry | undefined = Object.entries(commands).find(([candidate]) => candidate === name)?.[1];
  if (entry === undefined) {
    // Flags without a command belong to `plan`.
    if (name.startsWith('-')) return listCandidates(['plan', ...precedingWords], current);
    if (precedingWords.length > 0 && precedingWords.join(' ') !== 'help') return [];
    return current.startsWith('-')
      ? [...(await listCandidates(['plan'], current)), '--version']
      : Object.keys(commands);
  }
  const command = await entry.load();
  const before = precedingWords.map((word) => expandShorthand(word, command.flags));
  const [flag, option] = Object.entries(command.flags).find(([candidate]) => `--${candidate}` === before.at(-1)) ?? [];
  // A switch needs no value, so another flag can follow it.
  const isBare = option?.isSwitch === true && current.startsWith('-');
  if (flag !== undefined && option !== undefined && option.type !== 'boolean' && !isBare)
    return completeFlagValue(flag, option, current);
  if (current.startsWith('-')) return listUnusedFlags(command, before);
  const positional = Object.entries(command.positionals)[countPositionals(command, before)];
  return positional === undefined ? [] : completePositional(before, ...positional);
}

function completeFlagValue(
  name: string,
  { choices = [], synonyms = {}, listItems, path }: Flag,
  current: string,
): readonly string[] {
  if (name === 'preset') return presetNames();
  if (name === 'set' || name === 'vary') return completeAssignment(current);
  if (name === 'such-that' || name === 'budget') return [...headlineIds, ...listPublicIds()];
  if (listItems !== undefined || name === 'show' || name === 'of') {
    const before = current.slice(0, current.lastIndexOf(',') + 1);
    return (listItems ?? [...headlineIds, ...listMetricIds()]).map((id) => `${before}${id}`);
  }
  const known = path === undefined ? choices.map(String) : listKnownValues(path);
  // Synonyms would clutter the list, so they are offered only if no regular choice matches.
  return known.some((word) => word.startsWith(current)) ? known : Object.keys(synonyms);
}

const shortKeys = shortNames.map(({ name }) => name);
const inputKeys = [...new Set([...shortKeys, ...inputPaths])];

/** Completes `KEY=VALUE`: input keys before the equals sign, and the known values of that input after it. */
function completeAssignment(current: string): readonly string[] {
  const [path = '', value] = current.split('=');
  return value === undefined
    ? inputKeys.map((known) => `${known}=`)
    : listKnownValues(resolveKey(path)).map((word) => `${path}=${word}`);
}

function completePositional(
  [command, first]: readonly string[],
  name: string,
  { choices = [] }: Positional,
): readonly string[] {
  // The FIGURE argument of `explain` is a metric, an input or a rule.
  if (name === 'FIGURE')
    return [...new Set([...headlineIds, ...listMetricIds(), ...shortKeys, ...ruleCatalogue.map(({ id }) => id)])];
  if (name === 'show') return [name, ...listEntryNames(command)];
  if (name === 'NAME' || name === 'ID') return first === 'show' ? listEntryNames(command) : [];
  if (name === 'INPUT') return inputKeys.filter((key) => inputAt(resolveKey(key))?.kind === 'quantity');
  return choices.map(String);
}

/** The names that `presets`, `rules` or `systems` can show. */
function listEntryNames(command: string | undefined): readonly string[] {
  if (command === 'presets') return presetNames();
  if (command === 'rules') return ruleCatalogue.map(({ id }) => id);
  return [...new Set(roles.flatMap((role) => listKnownValues(`${role}.system`)))];
}

function listUnusedFlags({ flags }: Command, before: readonly string[]): readonly string[] {
  const availableFlags = Object.entries(flags).filter(
    ([name, { array }]) => array === true || !before.includes(`--${name}`),
  );
  const shorthands = listShorthands(Object.fromEntries(availableFlags)).filter(({ value }) => value !== undefined);
  return [...availableFlags.map(([name]) => `--${name}`), ...shorthands.map(({ spelling }) => spelling), '--help'];
}

/** Counts the positional arguments before the cursor. */
function countPositionals({ flags }: Command, before: readonly string[]): number {
  const flagsWithValue = new Set(
    Object.entries(flags).flatMap(([name, { type }]) => (type === 'boolean' ? [] : [`--${name}`])),
  );
  const words = completeSwitches(before, flags);
  return words.slice(1).filter((word, index) => !word.startsWith('--') && !flagsWithValue.has(words[index] ?? ''))
    .length;
}
