import { type Fault, InputError } from '../../errors/input-error.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { inputAt, printChoice } from '../../model/inputs.ts';
import { findClosestMatch, parseQuantity } from '../../units/index.ts';
import type { Command, Flag, Flags } from '../command.ts';
import { describeUnknownValue, describeMissingValue } from './faults.ts';
import { describeUnknownFlag } from './unknown-flag.ts';
import { resolveKey } from '../../profile/short-names.ts';
import { findMisplacedChoice } from '../../profile/value.ts';
import { writeArguments } from '../../profile/input-names.ts';

/** A command, and the arguments that it was called with. */
export interface Invocation {
  readonly name: string;
  /** The usage line, such as `plan [PROFILE]`. */
  readonly line: string;
  readonly command: Command;
  readonly words: readonly string[];
}

/** The keys that yargs itself adds to the parsed arguments, and the flags that every command accepts. */
const builtInKeys: ReadonlySet<string> = new Set(['_', '--', '$0', 'help', 'h', 'version', 'V']);

/**
 * Converts a yargs usage error into specific errors with suggestions. `args` is what yargs had parsed when it failed.
 */
export function describeRejection(
  message: string,
  args: Readonly<Record<string, unknown>>,
  invocation: Invocation,
): readonly Fault[] {
  const { name, command, words } = invocation;
  const { flags, positionals } = command;
  const flagWithoutValue = /^Not enough arguments following: (.+)$/.exec(message)?.[1] ?? '';
  const unknownFlagErrors = Object.entries(args)
    .filter(([key]) => !builtInKeys.has(key) && !(key in flags) && !(key in positionals))
    .map(([key, value]) =>
      describeUnknownFlag(name, findAsTyped(key, words), typeof value === 'string' ? value : undefined, command),
    );
  if (flags[flagWithoutValue] !== undefined) {
    // In `--seed -x`, yargs also parses the intended value as an unknown flag, so report only unknown `--` flags.
    return [
      describeMissingValue(flagWithoutValue, flags[flagWithoutValue]),
      ...unknownFlagErrors.filter(({ place }) => place.startsWith('--')),
    ];
  }
  const invalidChoiceErrors = Object.entries({ ...flags, ...positionals }).flatMap(([key, { choices = [] }]) => {
    const value = [args[key]].flat().find((each) => typeof each === 'string' && !choices.includes(each));
    if (choices.length === 0 || typeof value !== 'string') return [];
    if (flags[key] !== undefined) return describeUnknownChoice(key, value, flags[key]);
    return describeUnknownValue(name, value, choices.map(String));
  });
  const faults = [...unknownFlagErrors, ...invalidChoiceErrors];
  return faults.length > 0 ? faults : [describeExtraArgument(message, args, invocation)];
}

/** The error for an extra positional argument. If there is none, the message of yargs is passed through. */
function describeExtraArgument(
  message: string,
  args: Readonly<Record<string, unknown>>,
  { name, line, command: { flags } }: Invocation,
): Fault {
  const [extraArgument] = Array.isArray(args['_']) ? args['_'].map(String) : [];
  if (extraArgument === undefined) return { place: `dedup-planner ${name}`, message };
  const isAssignment = /^\w[\w.-]*=/.test(extraArgument) && 'set' in flags;
  return {
    place: `dedup-planner ${name}`,
    message: `unexpected argument "${extraArgument}"`,
    expected: line,
    ...(isAssignment && { suggestion: `--set ${quoteForShell(extraArgument)}` }),
  };
}

/** The flag as the user spelled it, with one dash or two. */
function findAsTyped(name: string, words: readonly string[]): string {
  const flag = words.find((word) => word.startsWith('-') && word.replace(/^-+/, '').split('=')[0] === name);
  return flag?.split('=')[0] ?? `--${name}`;
}

function describeUnknownChoice(name: string, value: string, { choices = [], synonyms = {}, path }: Flag): Fault {
  const misplacedChoice = findMisplacedChoice(path ?? '', value);
  if (misplacedChoice !== undefined) {
    const { message, instead } = misplacedChoice;
    return { place: `--${name}`, message, suggestion: writeArguments(resolveKey(instead.path), instead.text) };
  }
  const input = inputAt(path ?? '');
  const meanings = Object.entries((input?.kind === 'choice' ? input.meanings : undefined) ?? {});
  const spell = (choice: unknown): string => printChoice(path ?? '', String(choice));
  const suggestion = findClosestMatch(value, [...choices.map(String), ...Object.keys(synonyms)]);
  return {
    ...describeUnknownValue(`--${name}`, value, choices.map(spell)),
    ...(meanings.length > 0 && {
      expected: meanings.map(([word, meaning]) => `${spell(word)}: ${meaning}`).join('; '),
    }),
    ...(suggestion !== undefined && { suggestion: spell(suggestion) }),
  };
}

/**
 * Improves an error using the command line: it detects an unquoted quantity that the shell split in two, and suggests
 * an input's own flag instead of `--set`.
 */
export function reviseError(error: InputError, { command: { flags }, words }: Invocation): InputError {
  const splitQuantityErrors = findSplitQuantities(words, flags);
  const unknownFlags = error.faults.filter(({ place }) => /^--\S+$/.test(place) && !(place.slice(2) in flags));
  if (splitQuantityErrors.length > 0) return new InputError([...splitQuantityErrors, ...unknownFlags]);
  return new InputError(error.faults.map((fault) => preferFlag(fault, flags)));
}

/**
 * Finds unquoted quantities. For example, `--window 7 days` would be parsed as a window of 7 and a file named `days`.
 */
function findSplitQuantities(words: readonly string[], flags: Flags): Fault[] {
  return words.flatMap((word, index): Fault[] => {
    const [amount = '', unit = '-'] = words.slice(index + 1);
    const input = word.startsWith('--') ? inputAt(flags[word.slice(2)]?.path ?? '') : undefined;
    const text = `${amount} ${unit}`;
    if (input?.kind !== 'quantity' || unit.startsWith('-') || !parseQuantity(text, input.unit).ok) return [];
    return [{ place: word, message: `"${text}" needs quotes`, suggestion: `${word} ${quoteForShell(text)}` }];
  });
}

/** Rewrites the example `--set KEY=VALUE` as `--FLAG VALUE` if the suggested key has its own flag. */
function preferFlag(fault: Fault, flags: Flags): Fault {
  const { suggestion = '', example = '' } = fault;
  const [, path, value] = /^--set ([\w.-]+)=(.+)/.exec(example) ?? [];
  const name = Object.keys(flags).find((each) => path !== undefined && flags[each]?.path === resolveKey(path));
  const isSuggested = suggestion.split(' or ').some((each) => each === path);
  return name !== undefined && isSuggested ? { ...fault, example: `--${name} ${value}` } : fault;
}
