import type { InputLocation } from './location.ts';

/** One problem in the user's input. */
export interface Fault extends InputLocation {
  /** The offending text; absent when a value is missing. */
  readonly given?: string;
  /** The problem: `"2000" has no unit`. */
  readonly message: string;
  /** Further lines, for a problem that one sentence cannot explain. */
  readonly details?: readonly string[];
  /** What is valid here: `a message rate`. */
  readonly expected?: string;
  /** A valid value in the syntax of this place: `throughput: 2000 msg/s`, `--throughput "2000 msg/s"`. */
  readonly example?: string;
  /** The likely intention. */
  readonly suggestion?: string;
}

const MOST_PRINTED = 50;
const LONGEST_PART = 400;

/** Invalid input (exit code 2), with every problem found. `message` is bounded and safe to print. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly faults: readonly Fault[];

  constructor(faults: readonly Fault[]) {
    super(printFaults(faults));
    this.faults = faults;
  }
}

function printFaults(faults: readonly Fault[]): string {
  const blocks = faults.slice(0, MOST_PRINTED).map(printFault);
  const rest = faults.length - blocks.length;
  return [...blocks, ...(rest > 0 ? ['Further errors are not shown.'] : [])].join('\n');
}

function printFault({ place, given, message, details = [], expected, example, suggestion }: Fault): string {
  const lines = [`${place}: ${message}`, ...details.map((line) => `  ${line}`)];
  // Many messages quote what was given; saying it twice helps nobody.
  if (given !== undefined && !message.includes(given)) lines.push(`  given "${given}"`);
  if (expected !== undefined) lines.push(`  expected ${expected}`);
  const hints = [
    ...(example === undefined ? [] : [`  for example: ${example}`]),
    ...(suggestion === undefined ? [] : [`  did you mean ${suggestion}?`]),
  ];
  // A shortened command would end inside its quotes.
  return [...lines, ...hints.filter(({ length }) => length <= LONGEST_PART)].map(printable).join('\n');
}

/** File names and keys are as hostile as values: nothing of them may move a cursor, reorder a line or fill a screen. */
export function printable(line: string): string {
  const short = line.length > LONGEST_PART ? `${line.slice(0, LONGEST_PART - 1)}…` : line;
  return short.replace(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu,
    (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );
}
