import { wrap, wrapAfterBullet } from '../../report/text/wrap.ts';
import type { Command, Flag, Flags, Positional } from '../command.ts';
import { commandGroups, commands, type CommandEntry } from '../commands/index.ts';
import type { OutputStream } from '../io.ts';
import { listShorthands } from '../parsing/shorthands.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { printChoice } from '../../model/inputs.ts';
import { findShortName } from '../../profile/short-names.ts';

type Row = readonly [term: string, description: string];

const commonExitCodes = {
  0: 'Success',
  2: 'Invalid argument or input file',
  3: 'The output could not be written',
  70: 'Internal error',
};

const helpFlags: readonly Row[] = [
  ['-h', 'Show a short help'],
  ['--help', 'Show help in full'],
];

const environment: readonly Row[] = [
  ['NO_COLOR', 'Disable colors, unless FORCE_COLOR or --color enables them'],
  ['FORCE_COLOR', 'Enable colors even in a pipe; 0 disables them'],
  ['DEBUG', 'Print the stack trace of an internal error'],
];

export const firstExamples: Command['examples'] = [
  ['plan --source sqs --database postgres --throughput 50/s', 'Plan from flags'],
  ['plan --preset payments-ledger', 'Plan the worked example'],
  ['plan --preset rabbitmq-to-postgres --throughput 300/s', 'Start from a preset and set your own rate'],
  ['init', 'Answer a few questions and get a plan'],
  ['explain backlog', 'Find a profile key or metric by keyword'],
];

/** The name and summary of each command under a heading. */
export const listCommands = (heading: CommandEntry['group']): readonly Row[] =>
  Object.entries(commands).flatMap(([name, { group, summary }]): Row[] => (group === heading ? [[name, summary]] : []));

/** Renders the help of the whole tool: commands grouped by task. */
export function renderOverview(sink: OutputStream): string {
  const width = measureWidth(sink);
  const nameWidth = Math.max(...Object.keys(commands).map((name) => name.length));
  return joinSections([
    wrap('Usage: dedup-planner COMMAND [OPTIONS]', width, 0),
    wrap('Choose and size a message deduplication design.', width, 0),
    ...commandGroups.map((heading) =>
      renderList(
        heading,
        listCommands(heading).map(([name, summary]) => [name.padEnd(nameWidth), summary]),
        width,
      ),
    ),
    renderExamples(firstExamples, width),
    renderList('Options', [...helpFlags, ['-v, -V, --version', 'Show the version']], width),
    renderList('Environment', environment, width),
    wrap(
      'Run dedup-planner COMMAND --help for its options and exit codes. Options without a command run plan.',
      width,
      0,
    ),
  ]);
}

/** Renders the help of one command, with only the exit codes that it can return. */
export function renderCommandHelp(
  { line, summary, exitCodes }: CommandEntry,
  command: Command,
  sink: OutputStream,
): string {
  const width = measureWidth(sink);
  const flags = Object.entries(command.flags).filter(([, { hidden }]) => hidden !== true);
  const positionals = Object.entries(command.positionals);
  return joinSections([
    wrap(`Usage: dedup-planner ${line} [OPTIONS]`, width, 0),
    wrap(`${summary}.`, width, 0),
    renderList(
      'Arguments',
      positionals.map(([name, positional]) => [name, describePositional(positional)]),
      width,
    ),
    ...[...new Set(flags.map(([, { group }]) => group))].map((heading) => {
      const members = flags.filter(([, { group }]) => group === heading);
      return renderList(
        heading,
        members.map(([name, flag]) => [spellFlag(name, command.flags), describeFlag(name, flag)]),
        width,
      );
    }),
    renderList(
      'Options',
      [...listValueShorthands(command.flags), ...helpFlags, ['-V, --version', 'Show the version']],
      width,
    ),
    renderExamples(command.examples, width),
    command.epilogue?.split('\n').flatMap((paragraph) => (paragraph === '' ? [''] : wrap(paragraph, width, 0))) ?? [],
    renderList('Exit codes', Object.entries({ ...commonExitCodes, ...exitCodes }), width),
  ]);
}

/** A flag with its short form: `-o, --output`. */
export function spellFlag(name: string, flags: Flags): string {
  const short = listShorthands(flags).filter(({ flag, value }) => flag === name && value === undefined);
  return [...short.map(({ spelling }) => spelling), `--${name}`].join(', ');
}

function listValueShorthands(flags: Flags): Row[] {
  return listShorthands(flags).flatMap(({ spelling, flag, value }): Row[] =>
    value === undefined ? [] : [[spelling, `The same as --${flag} ${value}`]],
  );
}

/** Prose is hard to read beyond 120 columns. Some terminals report 0. */
export const measureWidth = ({ columns }: OutputStream): number => Math.max(40, Math.min(columns || 80, 120));

function describePositional({ describe, choices = [] }: Positional): string {
  return choices.length > 0 ? `${describe}. One of: ${choices.join(', ')}.` : describe;
}

function describeFlag(name: string, flag: Flag): string {
  const { describe, choices, synonyms = {}, defaultDescription, example, path = '' } = flag;
  const alias = findShortName(name)?.alias ?? name;
  const withSynonyms = choices?.map((choice) => {
    const alternatives = Object.keys(synonyms).filter((word) => synonyms[word] === choice);
    const [word, ...others] = new Set([printChoice(path, String(choice)), ...alternatives, choice]);
    return others.length === 0 ? word : `${word} (or ${others.join(', ')})`;
  });
  return [
    describe,
    alias !== name && `Also --${alias}.`,
    withSynonyms && `One of: ${withSynonyms.join(', ')}.`,
    defaultDescription && `Default: ${defaultDescription}.`,
    !choices && example && `Example: ${quoteForShell(example)}`,
  ]
    .filter(Boolean)
    .join(' ');
}

export function renderList(heading: string, rows: readonly Row[], width: number): string[] {
  if (rows.length === 0) return [];
  const termWidth = Math.max(...rows.map(([term]) => term.length));
  return [
    `${heading}:`,
    ...rows.flatMap(([term, text]) => wrapAfterBullet(`${term.padEnd(termWidth)} `, text, width, 2)),
  ];
}

/** Command lines are never wrapped, so that they can be copied. */
export function renderExamples(examples: Command['examples'], width: number): string[] {
  return [
    'Examples:',
    ...examples.flatMap(([line, purpose]) => [`  dedup-planner ${line}`, ...wrap(purpose, width, 6)]),
  ];
}

export function joinSections(sections: readonly (readonly string[])[]): string {
  return `${sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}
