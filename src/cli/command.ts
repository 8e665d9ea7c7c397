import type { InferredOptionTypes, Options, PositionalOptions } from 'yargs';
import type { InputPath } from '../model/inputs.ts';
import type { Unit } from '../units/index.ts';
import type { Io } from './io.ts';
import type { ExitCode } from './verdict.ts';
import type { ShortName } from '../profile/short-names.ts';

/** The headings under which help lists flags. */
export type FlagGroup =
  | 'Log'
  | 'Servers'
  | 'Store'
  | 'Key'
  | 'Load'
  | ShortName['group']
  | 'Profile'
  | 'Budgets'
  | 'Ranges'
  | 'Sweep'
  | 'Output';

/** A flag as yargs takes it, with a correct value for messages and the input of the profile that it sets. */
export interface Flag extends Options {
  readonly group: FlagGroup;
  /** What it does, in one sentence. */
  readonly describe: string;
  /** A few words for `-h`, if the first sentence of `describe` is too long. */
  readonly brief?: string;
  readonly example?: string;
  readonly path?: InputPath;
  /** The unit of a value that is no input. */
  readonly unit?: Unit;
  /** Other words for its choices. */
  readonly synonyms?: Readonly<Record<string, string>>;
  /** The names that reports print for them. */
  readonly printedAs?: Readonly<Record<string, string>>;
  /** The words of a list with commas. */
  readonly words?: readonly string[];
}

/** An argument without a flag. All are optional to yargs: a command words its own error for a missing one. */
export interface Positional extends PositionalOptions {
  readonly describe: string;
}

/** Flags by name. */
export type Flags = Readonly<Record<string, Flag>>;

/** Positionals by name, in order. */
export type Positionals = Readonly<Record<string, Positional>>;

/** A flag that was given with a value. */
export interface GivenFlag {
  readonly name: string;
  readonly text: string;
}

/** What the parser adds to the arguments of every command. */
export interface OrderedArguments {
  /** In the order of the command line, which yargs does not keep between different flags. */
  readonly givenFlags?: readonly GivenFlag[];
}

interface Declared {
  /** Command lines without the program's name, each with what it does. */
  readonly examples: readonly (readonly [line: string, purpose: string])[];
  /** What stands below the list of flags. */
  readonly epilogue?: string;
}

/** A command of the tool: what yargs needs for parsing, help and completion, and its work. */
export interface Command extends Declared {
  readonly positionals: Positionals;
  readonly flags: Flags;
  /** Does the work; the arguments are of the types that flags and positionals declare. */
  run(args: Readonly<Record<string, unknown>>, io: Io): ExitCode | Promise<ExitCode>;
}

interface Typed<F extends Flags, P extends Positionals> extends Declared {
  readonly positionals: P;
  readonly flags: F;
  readonly run: (args: Readonly<InferredOptionTypes<F & P>> & OrderedArguments, io: Io) => ExitCode | Promise<ExitCode>;
}

/** Declares a command; `run` gets its arguments with the types that yargs infers. */
export function command<const F extends Flags, const P extends Positionals>(declared: Typed<F, P>): Command {
  return declared;
}

/** The first argument by which the scripts of `completion` ask for words. */
export const completionRequest = '--complete-words';
