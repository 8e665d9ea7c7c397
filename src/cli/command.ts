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

interface Argument {
  /**
   * The command gets the value with its password, as the address of a server needs. It must then keep that password out
   * of its reports.
   */
  readonly isVerbatim?: true;
}

/** A yargs option, extended with the metadata that help, completion and error messages need. */
export interface Flag extends Options, Argument {
  readonly group: FlagGroup;
  /** The description that `--help` prints. */
  readonly describe: string;
  /** A shorter description for `-h`, if the first sentence of `describe` is too long. */
  readonly brief?: string;
  /** A valid value, for help and error messages. */
  readonly example?: string;
  /** The profile input that the flag sets, such as `workload.throughput`. */
  readonly path?: InputPath;
  /** Its value is true or false, and may be left out to mean true. */
  readonly isSwitch?: true;
  /** Its value is a list of `choices`, and the lists of a repeated flag are joined when the profile is loaded. */
  readonly isJoined?: true;
  /** The unit of the value, for a flag that sets no profile input. */
  readonly unit?: Unit;
  /** Maps each accepted alternative spelling to one of `choices`. */
  readonly synonyms?: Readonly<Record<string, string>>;
  /** Like `synonyms`, for the names that reports print. These are accepted too, but the help does not list them. */
  readonly printedAs?: Readonly<Record<string, string>>;
  /** The allowed items, for a flag that takes a comma-separated list. */
  readonly listItems?: readonly string[];
  /** What else the command line must have for the flag to take effect. */
  readonly needs?: { readonly text: string; readonly isMet: (args: Arguments) => boolean };
  /** The flag changes no result. Where it has no effect, a note says so, and the run does not fail. */
  readonly isHarmless?: true;
}

/** The values of flags and positionals, by name. */
export type Arguments = Readonly<Record<string, unknown>>;

/** A positional argument. All are declared optional to yargs, so that each command reports a missing one itself. */
export interface Positional extends PositionalOptions, Argument {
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
  /** The value as the user wrote it, if that is a synonym of `text`, as `insert` is of `append`. */
  readonly typed?: string | undefined;
}

/** What the parser adds to the arguments of every command. */
export interface OrderedArguments {
  /** The flags in command-line order, which yargs does not preserve between different flags. */
  readonly givenFlags?: readonly GivenFlag[];
}

/** One way to run a command, such as `measure --clean`. Any argument that the mode does not take is an error. */
export interface Mode<Args = Arguments> {
  /** Completes "does not apply to". */
  readonly name: string;
  readonly takes: Readonly<Record<string, Flag | Positional>>;
  /** The first mode that the arguments select applies. The last one needs no test. */
  isSelected?(args: Args, io: Io): boolean;
  /** Other arguments get a note instead of an error, because the user does not choose this mode knowingly. */
  readonly ignoresOthers?: true;
}

interface CommandHelp {
  /** Example command lines without the program name, each with a description. */
  readonly examples: readonly (readonly [line: string, purpose: string])[];
  /** The text that the help prints below the list of flags. */
  readonly epilogue?: string;
}

/** A CLI command: the declarations for parsing, help and completion, and the function that runs it. */
export interface Command extends CommandHelp {
  readonly positionals: Positionals;
  readonly flags: Flags;
  /** Without modes, a command takes all its arguments. */
  readonly modes?: readonly Mode[];
  /** Runs the command. The arguments have the types that `flags` and `positionals` declare. */
  run(args: Arguments, io: Io): ExitCode | Promise<ExitCode>;
}

interface TypedCommand<F extends Flags, P extends Positionals> extends CommandHelp {
  readonly positionals: P;
  readonly flags: F;
  readonly modes?: readonly Mode<Readonly<InferredOptionTypes<F & P>>>[];
  readonly run: (args: Readonly<InferredOptionTypes<F & P>> & OrderedArguments, io: Io) => ExitCode | Promise<ExitCode>;
}

/** Declares a command; `run` gets its arguments with the types that yargs infers. */
export function command<const F extends Flags, const P extends Positionals>(definition: TypedCommand<F, P>): Command {
  return definition;
}

/** The hidden flag that the shell completion scripts pass as the first argument to request candidates. */
export const completionRequest = '--complete-words';
