import type { Fault } from '../../errors/input-error.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { inputAt, inputPaths } from '../../model/inputs.ts';
import { migratePath } from '../../profile/migration.ts';
import { findInputsNamed } from '../../profile/search.ts';
import { scalar } from '../../profile/tree.ts';
import { acceptsValue, listKnownValues } from '../../profile/value.ts';
import { findClosestMatch } from '../../units/index.ts';
import type { Command, Flag, Flags } from '../command.ts';
import { listShorthands } from './shorthands.ts';
import { nameKey } from '../../profile/input-names.ts';
import { findShortName } from '../../profile/short-names.ts';
import { suggestPaths } from '../../profile/suggestions.ts';

/** For each flag that sets no input, its names in other tools. Synonyms of inputs are in `profile/keywords.ts`. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  output: ['out', 'out-file', 'save'],
  full: ['verbose', 'details', 'detailed', 'all', 'long'],
  from: ['config', 'terraform'],
  preset: ['template', 'example'],
  force: ['overwrite', 'yes'],
  'fail-on': ['strict'],
  cost: ['price', 'pricing'],
  'such-that': ['budget'],
  for: ['dialect', 'engine'],
};

/** The error for a flag that the command does not have. `value` is the argument after it. */
export function describeUnknownFlag(name: string, flag: string, value: string | undefined, command: Command): Fault {
  const fault = { place: flag, message: `unknown option for ${name}` };
  const typed = flag.replace(/^-+/, '');
  if (['profile', 'file'].includes(typed) && 'PROFILE' in command.positionals)
    return { ...fault, expected: 'the name of the profile as an argument, without a flag' };
  if (listShorthands(command.flags).some(({ spelling }) => spelling === flag))
    return { place: flag, message: 'takes no value', example: flag };
  const suggestions = suggestFlags(typed, value, command.flags);
  if (suggestions.length > 0) return { ...fault, suggestion: suggestions.join(' or ') };
  if (isInputShortName(typed)) {
    const saving = name === 'init' ? ' --output service.yaml' : '';
    return { ...fault, suggestion: `dedup-planner plan --${typed} ${printValue(value)}${saving}` };
  }
  const hasFlags = Object.keys(command.flags).length > 0;
  return { ...fault, expected: hasFlags ? `an option from \`dedup-planner ${name} --help\`` : 'no options' };
}

/**
 * Whether the flag is the short name of a profile input, such as `--throughput`. Such a flag is not a typo but belongs
 * to another command, so suggesting a similarly spelled flag would mislead.
 */
const isInputShortName = (name: string): boolean => findShortName(name) !== undefined;

const printValue = (value: string | undefined): string => (value === undefined ? '…' : quoteForShell(value));

const spell = (name: string): string => `--${name}`;

/** Suggests replacements for an unknown flag. Prefers an exact name to a similar spelling, and a flag to `--set`. */
function suggestFlags(typed: string, value: string | undefined, flags: Flags): readonly string[] {
  const names = Object.keys(flags);
  if (typed.length === 1) return [...names, 'version'].filter((name) => name.startsWith(typed)).map(spell);
  if (isInputShortName(typed) && 'set' in flags) return [`--set ${typed}=${printValue(value)}`];
  const path = migratePath(typed);
  const { exact, partial } = inputAt(path) === undefined ? findInputsNamed(typed) : { exact: [path], partial: [] };
  const fitsValue = (each: string): boolean => value === undefined || acceptsValue(each, scalar(value));
  const findFlag = (paths: readonly string[]): string[] =>
    paths.flatMap((each) => names.filter((name) => flags[name]?.path === each).map(spell)).slice(0, 1);
  const writeSetting = (each: string | undefined): string[] =>
    each !== undefined && 'set' in flags ? [`--set ${nameKey(each)}=${printValue(value)}`] : [];
  const shorthands = listShorthands(flags).map(({ spelling }) => spelling.replace(/^-+/, ''));
  const similar = findClosestMatch(typed, [...names, ...shorthands, 'help', 'version']);
  const relatedFlag = findFlag(partial.filter(fitsValue));
  const candidates: readonly (readonly string[])[] = [
    names.filter((name) => otherNames[name]?.includes(typed)).map(spell),
    typed === 'retention' ? suggestPaths(typed).flatMap((each) => findFlag([each])) : findFlag(exact),
    exact.length > 0 ? [...relatedFlag, ...writeSetting(exact.find(fitsValue) ?? exact[0])] : [],
    similar === undefined || (isInputShortName(typed) && !similar.startsWith(typed)) ? [] : [spell(similar)],
    // `--html` and `--kafka` are values that lack their flag.
    names.filter((name) => listValues(flags[name]).includes(typed)).map((name) => `--${name} ${typed}`),
    relatedFlag,
    writeSetting(findClosestMatch(path, inputPaths)),
  ];
  return candidates.find((suggestions) => suggestions.length > 0) ?? [];
}

function listValues({ choices = [], synonyms = {}, path }: Partial<Flag> = {}): readonly unknown[] {
  return [...choices, ...Object.keys(synonyms), ...listKnownValues(path ?? '')];
}
