import type { Fault } from '../../errors/input-error.ts';
import { quoteForShell } from '../../errors/shell-word.ts';
import { presetNames } from '../../files/profile-files.ts';
import { listSystemsNamed } from '../../profile/system-names.ts';
import { findClosestMatch } from '../../units/index.ts';
import { commands } from '../commands/index.ts';

const names: readonly string[] = Object.keys(commands);

/** What other tools call a task, by the command line that does it here. */
const tasks: Readonly<Record<string, readonly string[]>> = {
  plan: ['size', 'estimate', 'calculate', 'calc', 'recommend', 'run', 'analyze', 'report'],
  'plan --cost aws': ['cost', 'price', 'pricing'],
  presets: ['list', 'examples', 'templates'],
  init: ['new', 'create', 'setup', 'start', 'wizard'],
  settings: ['import', 'scan', 'config'],
  check: ['lint', 'validate', 'ci'],
  diff: ['compare'],
  explain: ['search', 'find', 'why', 'inputs'],
  ddl: ['sql', 'generate', 'migration'],
  'ddl --directory dedup': ['alerts', 'monitoring', 'queries'],
  drill: ['test', 'simulate', 'chaos'],
  measure: ['bench', 'benchmark'],
  systems: ['brokers', 'databases', 'sources'],
  '--version': ['version'],
};

/** The error for a first argument that is not a command. */
export function describeUnknownCommand(word: string): Fault {
  const place = 'dedup-planner';
  const expected = `one of ${names.join(', ')}`;
  if (word.startsWith('-')) {
    const example = 'dedup-planner plan --throughput 2000/s';
    return {
      place,
      message: `missing command before "${word}"`,
      expected: `${expected}, followed by options`,
      example,
    };
  }
  const suggestion = suggestCommand(word);
  return {
    place,
    message: `"${word}" is not a command`,
    ...(suggestion === undefined ? { expected } : { suggestion }),
  };
}

function suggestCommand(word: string): string | undefined {
  const meant = findClosestMatch(word, [...names, ...Object.values(tasks).flat()]);
  if (meant !== undefined && names.includes(meant)) return meant;
  const line = Object.keys(tasks).find((task) => tasks[task]?.includes(meant ?? '')) ?? suggestByOperand(word);
  return line === undefined || names.includes(line) ? line : `dedup-planner ${line}`;
}

/** The command that takes this word: a file, a system or a preset. */
function suggestByOperand(word: string): string | undefined {
  if (/\.(ya?ml|json)$/i.test(word)) return `plan ${quoteForShell(word)}`;
  const [system] = listSystemsNamed(word);
  if (system !== undefined) return `systems show ${system}`;
  const preset = findClosestMatch(word, presetNames());
  return preset && `plan --preset ${preset}`;
}
