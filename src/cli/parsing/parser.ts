import yargs, { type Argv } from 'yargs';
import { InputError } from '../../errors/input-error.ts';
import { findChoice } from '../../model/inputs.ts';
import { splitEffectText } from '../../profile/effect-list.ts';
import { version } from '../../version.ts';
import { checkBareNumbers } from './bare-numbers.ts';
import type { Command, Flags, GivenFlag } from '../command.ts';
import { commands, type CommandName, type CommandEntry } from '../commands/index.ts';
import { describeMissingValue } from './faults.ts';
import type { Io } from '../io.ts';
import { checkArguments } from './modes.ts';
import { type CommandLine, restoreVerbatim } from './passwords.ts';
import { keepLast } from './repeated-flags.ts';
import { completeSwitches, expandShorthand } from './shorthands.ts';
import type { ExitCode } from '../verdict.ts';

/** The command that the arguments name. Undefined if they ask for the top-level help or the version. */
export async function findCommandName(argv: readonly string[]): Promise<CommandName | undefined> {
  const [first = ''] = argv;
  const word = topLevelArguments.has(first) ? argv.find((text) => !text.startsWith('-') && text !== 'help') : first;
  if (word === undefined || isCommand(word)) return word;
  throw new InputError([(await import('./unknown-command.ts')).describeUnknownCommand(word)]);
}

/** Prepends `plan` if the arguments start with a flag and name no command. */
export function withDefaultCommand(argv: readonly string[]): readonly string[] {
  const [first = ''] = argv;
  return /^--?\w/.test(first) && !topLevelArguments.has(first) && !argv.some(isCommand) ? ['plan', ...argv] : argv;
}

const versionFlags: readonly string[] = ['--version', '-V', '-v'];
const topLevelArguments = new Set(['help', '--help', '-h', ...versionFlags]);

const isCommand = (word: string): word is CommandName => Object.hasOwn(commands, word);

/** Prints the top-level help or the version. */
export async function printHelpOrVersion([first = '']: readonly string[], { stdout }: Io): Promise<void> {
  if (versionFlags.includes(first)) stdout.write(`${version}\n`);
  else if (first === '-h') stdout.write((await import('../help/short-help.ts')).renderShortOverview(stdout));
  else stdout.write((await import('../help/help.ts')).renderOverview(stdout));
}

/** Runs one command, or prints its help. */
export async function runCommand(
  name: CommandName,
  { words: argv, originals }: CommandLine,
  io: Io,
): Promise<ExitCode | undefined> {
  const { line, summary, load }: CommandEntry = commands[name];
  const command = await load();
  const typed = escapePositionals(argv[0] === 'help' ? [...argv.slice(1), '--help'] : argv);
  const words = completeSwitches(
    typed.map((word) => expandShorthand(word, command.flags)),
    command.flags,
  );
  if (words.includes('--help')) {
    io.stdout.write((await import('../help/help.ts')).renderCommandHelp(commands[name], command, io.stdout));
    return undefined;
  }
  if (words.includes('-h')) {
    io.stdout.write((await import('../help/short-help.ts')).renderShortHelp(name, command, io.stdout));
    return undefined;
  }
  let code: ExitCode | undefined;
  let givenFlags: readonly GivenFlag[] = [];
  // The command is registered as yargs's default command (`$0`). After a named command, yargs would spend time building
  // a help page that is never shown.
  const parser: Argv = createParser()
    .command(
      line.replace(name, () => '$0'),
      summary,
      (inner) => declareArguments(inner, command),
      async (args) => {
        const ignored = checkArguments(command, args, io);
        const notes = checkBareNumbers(args, command.flags);
        // Notes say how numbers without a unit were interpreted (0.4 as 40%). They are omitted when JSON goes to
        // standard output, because a program reads it and the JSON has both the text and the parsed value of each
        // input.
        const isRedirected = name === 'plan' ? args['output'] !== undefined : typeof args['output'] === 'string';
        const isForProgram = args['format'] === 'json' && !isRedirected;
        if (!isForProgram) for (const note of notes) io.stderr.write(`${note}\n`);
        restoreVerbatim(args, command, originals);
        code = await command.run({ ...args, givenFlags }, io);
        for (const note of ignored) io.stderr.write(`${note}\n`);
      },
    )
    .middleware((args) => {
      unescapePositionals(args);
      rejectEmptyValues(args, command);
      resolvePositionalChoices(args, command);
      givenFlags = resolveRepeatedFlags(args, words, command.flags, io);
    }, true)
    .fail((message: string | undefined, error: Error | undefined) => {
      if (error !== undefined && error.name !== 'YError') throw error;
      throw new YargsRejection(message ?? error?.message ?? '', parser.parsed === false ? {} : parser.parsed.argv);
    });
  try {
    await runParser(parser, words.toSpliced(words.indexOf(name), 1), io);
    return code;
  } catch (error) {
    if (!(error instanceof YargsRejection || error instanceof InputError)) throw error;
    const { describeRejection, reviseError } = await import('./usage-errors.ts');
    const invocation = { name, line, command, words };
    const inputError =
      error instanceof InputError ? error : new InputError(describeRejection(error.message, error.args, invocation));
    throw reviseError(inputError, invocation);
  }
}

/**
 * Carries a yargs usage error out of the `fail` callback. That callback is synchronous, so it cannot await the import
 * of the module that formats the message.
 */
class YargsRejection extends Error {
  readonly args: Readonly<Record<string, unknown>>;

  constructor(message: string, args: Readonly<Record<string, unknown>>) {
    super(message);
    this.args = args;
  }
}

function createParser(): Argv {
  return (
    yargs()
      .scriptName('dedup-planner')
      // Otherwise yargs would translate its own messages to the system locale, while all other text is English.
      .locale('en')
      .version(version)
      .help(false)
      .alias('version', 'V')
      .strict()
      .exitProcess(false)
      .showHelpOnFail(false)
      .parserConfiguration({
        'parse-numbers': false,
        'parse-positional-numbers': false,
        'dot-notation': false,
        'camel-case-expansion': false,
        'boolean-negation': false,
        'short-option-groups': false,
        'greedy-arrays': false,
      })
  );
}

function declareArguments(parser: Argv, { positionals, flags }: Command): Argv {
  for (const [name, positional] of Object.entries(positionals)) parser.positional(name, positional);
  for (const [name, flag] of Object.entries(flags)) {
    // A repeatable flag also takes exactly one value each time.
    parser.option(name, flag.type === 'boolean' ? flag : { ...flag, nargs: 1, requiresArg: true });
  }
  return parser;
}

/**
 * Yargs drops positional arguments that start with a dash, such as `-` or `-x` after `--`. To preserve them, they are
 * prefixed with NUL, which no real argument can contain, and the prefix is removed after parsing.
 */
const escapePrefix = '\0';

function escapePositionals(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf('--');
  return argv.flatMap((word, index) => {
    if (index === end) return [];
    return word === '-' || (end >= 0 && index > end && word.startsWith('-')) ? [`${escapePrefix}${word}`] : [word];
  });
}

function unescapePositionals(args: Record<string, unknown>): void {
  const removePrefix = (value: unknown): unknown =>
    typeof value === 'string' && value.startsWith(escapePrefix) ? value.slice(escapePrefix.length) : value;
  for (const [name, value] of Object.entries(args))
    args[name] = Array.isArray(value) ? value.map(removePrefix) : removePrefix(value);
}

function rejectEmptyValues(args: Readonly<Record<string, unknown>>, { flags, positionals }: Command): void {
  for (const [name, { describe }] of Object.entries(positionals)) {
    if ([args[name]].flat().some((value) => typeof value === 'string' && value.trim() === ''))
      throw new InputError([{ place: name, message: 'is empty', expected: describe }]);
  }
  for (const [name, flag] of Object.entries(flags)) {
    if (flag.type === 'boolean' || args[name] === undefined) continue;
    const values = [args[name]].flat().map(String);
    if (values.some((value) => value.trim() === '')) throw new InputError([describeMissingValue(name, flag)]);
  }
}

function resolvePositionalChoices(args: Record<string, unknown>, { positionals }: Command): void {
  for (const [name, positional] of Object.entries(positionals)) {
    const value = args[name];
    if (typeof value === 'string') args[name] = findChoice(value, positional) ?? value;
  }
}

/**
 * Resolves repeated flags. A single-value flag keeps its last value in `args`, and a note names the overridden values.
 * Returns the flags that remain in effect, in command-line order.
 */
function resolveRepeatedFlags(
  args: Record<string, unknown>,
  words: readonly string[],
  flags: Flags,
  io: Io,
): GivenFlag[] {
  // Every word that looks like a flag is one, because yargs never consumes such a word as a value.
  const names = words.flatMap((word) => /^--?([^=]+)/.exec(word)?.[1] ?? []);
  const occurrences = names.flatMap((name, index) => {
    const flag = flags[name];
    const value = [args[name]].flat()[names.slice(0, index).filter((each) => each === name).length];
    if (flag === undefined || typeof value !== 'string') return [];
    return { flag: `--${name}`, path: name, text: findChoice(value, flag) ?? value, typed: value };
  });
  const isSingle = (name: string): boolean => flags[name]?.array !== true && !flags[name]?.isJoined;
  const effectiveFlags = keepLast(
    occurrences,
    (one, other) => one.path === other.path && isSingle(one.path) && one.text !== other.text,
    (note) => io.stderr.write(`${note}\n`),
  );
  for (const { path, text } of effectiveFlags) if (isSingle(path)) args[path] = text;
  // Yargs checks each item of an array against the choices.
  for (const [name, flag] of Object.entries(flags))
    if (flag.isJoined && name in args)
      args[name] = occurrences
        .filter(({ path }) => path === name)
        .flatMap(({ text }) => splitEffectText(text).map((item) => findChoice(item, flag) ?? item));
  return occurrences
    .filter((each) => effectiveFlags.includes(each))
    .map(({ path, text, typed }) => ({ name: path, text, typed }));
}

async function runParser(parser: Argv, argv: readonly string[], io: Io): Promise<void> {
  let yargsOutput = '';
  await parser.parseAsync(argv, {}, (_error, _args, output) => {
    yargsOutput = output;
  });
  if (yargsOutput !== '') io.stdout.write(`${yargsOutput}\n`);
}
