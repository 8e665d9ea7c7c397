import yargs, { type Argv } from 'yargs';
import { InputError } from '../errors/input-error.ts';
import { version } from '../version.ts';
import type { Command, Flag } from './command.ts';
import { commands, type CommandName, type Listed } from './commands/index.ts';
import {
  flagWithoutCommand,
  givenTwice,
  notOneOf,
  oneTooMany,
  unknownCommand,
  unknownFlag,
  withoutValue,
} from './faults.ts';
import type { Io } from './io.ts';
import type { ExitCode } from './verdict.ts';

/** The command that the arguments name; undefined when they ask for help or the version of the whole tool. */
export function namedCommand(argv: readonly string[]): CommandName | undefined {
  const names = Object.keys(commands);
  const [first = ''] = argv;
  const word = general.has(first) ? argv.find((text) => !text.startsWith('-') && text !== 'help') : first;
  if (word === undefined) return undefined;
  if (isCommand(word)) return word;
  throw new InputError([word.startsWith('-') ? flagWithoutCommand(word, names) : unknownCommand(word, names)]);
}

const general = new Set(['help', '--help', '-h', '--version', '-V']);

const isCommand = (word: string): word is CommandName => Object.hasOwn(commands, word);

/** Prints the help or the version of the whole tool. */
export async function printGeneral(argv: readonly string[], io: Io): Promise<void> {
  const wantsVersion = argv[0] === '--version' || argv[0] === '-V';
  io.stdout.write(wantsVersion ? `${version}\n` : (await import('./help.ts')).renderOverview(io.stdout));
}

/** Runs one command, or prints its help. */
export async function runCommand(name: CommandName, argv: readonly string[], io: Io): Promise<ExitCode | undefined> {
  const { line, summary, load }: Listed = commands[name];
  const command = await load();
  let code: ExitCode | undefined;
  const words = shielded(argv[0] === 'help' ? [...argv.slice(1), '--help'] : argv);
  if (words.includes('--help') || words.includes('-h')) {
    io.stdout.write((await import('./help.ts')).renderCommandHelp(commands[name], command, io.stdout));
    return undefined;
  }
  // Run as the default command: after a named one, yargs spends time on a help page that is never shown.
  const parser = base().command(
    line.replace(name, () => '$0'),
    summary,
    (inner) => declareArguments(inner, command),
    async (args) => {
      code = await command.run(args, io);
    },
  );
  const refusing = parser
    .middleware((args) => {
      unshield(args);
      singleValues(args, command);
    }, true)
    .fail((message: string | undefined, error: Error | undefined) => {
      throw error !== undefined && error.name !== 'YError' ? error : refusal(message ?? error?.message ?? '', parser);
    });
  await parsed(refusing, words.toSpliced(words.indexOf(name), 1), io);
  return code;

  function refusal(message: string, { parsed: found }: Argv): Error {
    const args: Readonly<Record<string, unknown>> = found === false ? {} : found.argv;
    const missing = /^Not enough arguments following: (.+)$/.exec(message)?.[1];
    if (missing !== undefined) {
      const flag = command.flags[missing];
      if (flag !== undefined) return new InputError([withoutValue(missing, flag)]);
    }
    const unknown = Object.keys(args).find(
      (key) => !ours.has(key) && !(key in command.flags) && !(key in command.positionals),
    );
    if (unknown !== undefined) return new InputError([unknownFlag(name, asTyped(unknown, words), command)]);
    for (const [key, { choices = [] }] of Object.entries({ ...command.flags, ...command.positionals })) {
      const value = args[key];
      if (choices.length === 0 || typeof value !== 'string' || choices.includes(value)) continue;
      const fault = notOneOf(key in command.flags ? `--${key}` : name, value, choices.map(String));
      // One word alone is no choice: it stands before a name, and `systems kafka` left it out.
      const isLeftOut = key in command.positionals && choices.length === 1;
      const [example = ''] = command.examples.at(1) ?? [];
      return new InputError([isLeftOut ? { ...fault, expected: line, example: `dedup-planner ${example}` } : fault]);
    }
    const bare = Array.isArray(args['_']) ? args['_'].map(String) : [];
    const [surplus] = bare;
    if (surplus !== undefined) return new InputError([oneTooMany(line, surplus, command)]);
    return new InputError([{ place: `dedup-planner ${name}`, message }]);
  }
}

/** What yargs adds of its own, and the flags that every command has. */
const ours = new Set(['_', '--', '$0', 'help', 'h', 'version', 'V']);

function base(): Argv {
  return (
    yargs()
      .scriptName('dedup-planner')
      // Without a fixed language the headings would follow the system's, and the rest would not.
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

/** Yargs loses positionals that begin with a dash or follow a `--`; behind a sign that no argument can hold they stay. */
const shield = '\0';

function shielded(argv: readonly string[]): readonly string[] {
  const end = argv.indexOf('--');
  return argv.flatMap((word, index) => {
    if (index === end) return [];
    return word === '-' || (end >= 0 && index > end && word.startsWith('-')) ? [`${shield}${word}`] : [word];
  });
}

function unshield(args: Record<string, unknown>): void {
  const bare = (value: unknown): unknown =>
    typeof value === 'string' && value.startsWith(shield) ? value.slice(shield.length) : value;
  for (const [name, value] of Object.entries(args)) args[name] = Array.isArray(value) ? value.map(bare) : bare(value);
}

/** Refuses empty values and different values of one flag, and makes the same value given twice one. */
function singleValues(args: Record<string, unknown>, { flags, positionals }: Command): void {
  for (const [name, { describe }] of Object.entries(positionals)) {
    if ([args[name]].flat().some((value) => typeof value === 'string' && value.trim() === ''))
      throw new InputError([{ place: name, message: 'is empty', expected: describe }]);
  }
  for (const [name, flag] of Object.entries(flags)) {
    if (flag.type === 'boolean' || args[name] === undefined) continue;
    const values = [args[name]].flat().map(String);
    if (values.some((value) => value.trim() === '')) throw new InputError([withoutValue(name, flag)]);
    if (flag.array === true) continue;
    const different = [...new Set(values.map((value) => resolveSynonym(value, flag)))];
    if (different.length > 1) throw new InputError([givenTwice(name, different)]);
    args[name] = different[0];
  }
}

function resolveSynonym(value: string, { synonyms = {} }: Flag): string {
  return Object.entries(synonyms).find(([word]) => word === value)?.[1] ?? value;
}

function asTyped(name: string, typed: readonly string[]): string {
  const flag = typed.find((text) => text.startsWith('-') && text.replace(/^-+/, '').split('=')[0] === name);
  return flag?.split('=')[0] ?? `--${name}`;
}

async function parsed(parser: Argv, argv: readonly string[], io: Io): Promise<void> {
  let printed = '';
  await parser.parseAsync(argv, {}, (_error, _args, output) => {
    printed = output;
  });
  if (printed !== '') io.stdout.write(`${printed}\n`);
}
