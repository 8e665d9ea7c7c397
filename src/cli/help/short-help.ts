import { wrap } from '../../report/text/wrap.ts';
import type { Command, Flag } from '../command.ts';
import { commandGroups, type CommandName, commands } from '../commands/index.ts';
import {
  firstExamples,
  joinSections,
  listCommands,
  measureWidth,
  renderExamples,
  renderList,
  spellFlag,
} from './help.ts';
import type { OutputStream } from '../io.ts';

/** The flags that a first run needs. A command that is not listed shows all of its flags. */
export const commonFlags: Readonly<Partial<Record<CommandName, readonly string[]>>> = {
  plan: [
    ...'source database throughput effect resend-delay window design'.split(' '),
    ...'commit-interval rebalance-rate retry-rate row-size cost output full'.split(' '),
  ],
  settings: ['table', 'write', 'format', 'fail-on'],
  observe: ['key', 'time', 'window', 'where', 'write', 'format'],
  check: ['budget', 'baseline', 'fail-on', 'from', 'format', 'output'],
  diff: ['set', 'from', 'cost', 'format', 'output'],
  explain: ['preset', 'set', 'format'],
  solve: ['such-that', 'preset', 'set', 'format'],
  sweep: ['vary', 'steps', 'show', 'preset', 'set', 'format'],
  sensitivity: ['of', 'samples', 'preset', 'set', 'format'],
  ddl: ['for', 'directory', 'short', 'design', 'database', 'preset', 'output'],
  measure: ['store', 'rows', 'key-type', 'key-length', 'preset', 'write'],
  drill: ['broker', 'database', 'crashes', 'cause', 'clean', 'preset'],
};

/** Renders `-h` for the whole tool. */
export function renderShortOverview(sink: OutputStream): string {
  const width = measureWidth(sink);
  const [main, ...others] = commandGroups;
  return joinSections([
    wrap('Usage: dedup-planner COMMAND [OPTIONS]', width, 0),
    wrap('Choose and size a message deduplication design.', width, 0),
    renderList(main, listCommands(main), width),
    renderList(
      'Other commands',
      others.map((heading) => [
        heading,
        listCommands(heading)
          .map(([name]) => name)
          .join(', '),
      ]),
      width,
    ),
    renderExamples(firstExamples.slice(0, 2), width),
    wrap('More: dedup-planner COMMAND -h, or dedup-planner --help.', width, 0),
  ]);
}

/** Renders `-h` for one command: about one screen. */
export function renderShortHelp(name: CommandName, { flags, examples }: Command, sink: OutputStream): string {
  const width = measureWidth(sink);
  const { line, summary } = commands[name];
  const rows = (commonFlags[name] ?? Object.keys(flags)).flatMap((key) => {
    const flag = flags[key];
    return flag === undefined ? [] : [[withExample(spellFlag(key, flags), flag), describeBriefly(flag)] as const];
  });
  return joinSections([
    [...wrap(`Usage: dedup-planner ${line} [OPTIONS]`, width, 0), ...wrap(`${summary}.`, width, 0)],
    renderList('Common options', rows, width),
    ['Examples:', ...examples.slice(0, 2).map(([example]) => `  dedup-planner ${example}`)],
    wrap(`All options and exit codes: dedup-planner ${name} --help`, width, 0),
  ]);
}

/** A longer term would leave too little room for the descriptions. */
const longestTerm = 24;

function withExample(spelling: string, { example }: Flag): string {
  const term = `${spelling} ${example ?? ''}`.trim();
  return term.length > longestTerm ? `${spelling} …` : term;
}

const describeBriefly = ({ brief, describe }: Flag): string => brief ?? describe.replace(/\.(?: [A-Z`].*)?$/, '');
