import type { InputLocation } from './location.ts';
import { hidePassword } from './password.ts';

/** One error in the user's input. The inherited `place` names the flag, or the file and key, that has the error. */
export interface Fault extends InputLocation {
  /** The offending text; absent when a value is missing. */
  readonly given?: string;
  /** The problem: `"2000" has no unit`. */
  readonly message: string;
  /** Further lines, for a problem that one sentence cannot explain. */
  readonly details?: readonly string[];
  /** A description of the valid values: `a message rate`. */
  readonly expected?: string;
  /** A valid value, written as a profile key or as a flag: `throughput: 2000 msg/s`, `--throughput "2000 msg/s"`. */
  readonly example?: string;
  /** What the user probably meant. Printed as "did you mean ...?". */
  readonly suggestion?: string;
}

const MAX_PRINTED_ERRORS = 50;
/** The maximum length of a printed line, in characters. */
const MAX_LINE_LENGTH = 400;

/** Invalid input (exit code 2), with every error found. `message` has a bounded length and is safe to print. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly faults: readonly Fault[];

  constructor(faults: readonly Fault[]) {
    const masked = faults.map(maskFault);
    super(printFaults(masked));
    this.faults = masked;
  }
}

/** Hides a password in a value from a profile, a caller of the library, or an argument that the CLI passes on verbatim. */
function maskFault(fault: Fault): Fault {
  const { place, given, message } = fault;
  const masked = { ...fault, place: hidePassword(place) };
  if (given === undefined) return masked;
  const shown = hidePassword(given);
  return shown === given ? masked : { ...masked, given: shown, message: message.split(given).join(shown) };
}

function printFaults(faults: readonly Fault[]): string {
  const blocks = faults.slice(0, MAX_PRINTED_ERRORS).map(printFault);
  const omittedCount = faults.length - blocks.length;
  return [...blocks, ...(omittedCount > 0 ? ['Further errors are not shown.'] : [])].join('\n');
}

function printFault({ place, given, message, details = [], expected, example, suggestion }: Fault): string {
  const lines = [`${place}: ${message}`, ...details.map((line) => `  ${line}`)];
  // Many messages already quote the offending text, so do not repeat it.
  if (given !== undefined && !message.includes(given)) lines.push(`  given "${given}"`);
  if (expected !== undefined) lines.push(`  expected ${expected}`);
  const hints = [
    ...(example === undefined ? [] : [`  for example: ${example}`]),
    ...(suggestion === undefined ? [] : [`  did you mean ${suggestion}?`]),
  ];
  // Omit an overlong hint instead of truncating it, because a truncated command could end inside its quotes.
  return [...lines, ...hints.filter(({ length }) => length <= MAX_LINE_LENGTH)].map(sanitizeLine).join('\n');
}

/**
 * Makes untrusted text, such as a file name, key or value, safe for a terminal. Truncates a long line, and escapes the
 * control and format characters that could move the cursor or reorder the line.
 */
export function sanitizeLine(line: string): string {
  const truncated = line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH - 1)}…` : line;
  return truncated.replace(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu,
    (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`,
  );
}
