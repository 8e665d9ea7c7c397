// Commands get their arguments without passwords, so that no message or report can quote one, however it normalizes,
// splits or escapes the argument. Only an argument that is declared `isVerbatim` gets its text back.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { hidePassword } from '../../errors/password.ts';
import type { Command } from '../command.ts';

export interface CommandLine {
  readonly words: readonly string[];
  /** The typed text of each masked value. */
  readonly originals: ReadonlyMap<string, string>;
}

export function maskArguments(argv: readonly string[], cwd: string): CommandLine {
  const originals = new Map<string, string>();
  const words = argv.map((word) => {
    const [flag = ''] = /^--?[\w-]+=/.exec(word) ?? [];
    const value = word.slice(flag.length);
    let mask = hidePassword(value);
    if (mask === value || existsSync(resolve(cwd, value))) return word;
    // Two addresses can have the same start.
    while ((originals.get(mask) ?? value) !== value) mask += '*';
    originals.set(mask, value);
    return flag + mask;
  });
  return { words, originals };
}

export function restoreVerbatim(
  args: Record<string, unknown>,
  { flags, positionals }: Command,
  originals: CommandLine['originals'],
): void {
  const restore = (value: unknown): unknown => (typeof value === 'string' && originals.get(value)) || value;
  for (const [name, { isVerbatim }] of Object.entries({ ...flags, ...positionals })) {
    const value = args[name];
    if (isVerbatim && value !== undefined) args[name] = Array.isArray(value) ? value.map(restore) : restore(value);
  }
}
