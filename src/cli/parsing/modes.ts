import { type Fault, InputError } from '../../errors/input-error.ts';
import type { Arguments, Command, Mode } from '../command.ts';
import type { Io } from '../io.ts';

/** The note on an argument that had no effect, in the words of the plan's summary. */
export const printIgnored = (argument: string, reason: string): string => `Ignored: ${argument} (${reason}).`;

const isGiven = (value: unknown): boolean => value !== undefined && value !== false && [value].flat().length > 0;

/**
 * Checks that every given argument can take effect: the selected mode takes it, and it has what it needs.
 * @returns a note for each one that has no effect but does no harm
 * @throws InputError for any other
 */
export function checkArguments(
  { positionals, flags, modes = [] }: Command,
  args: Arguments,
  io: Io,
): readonly string[] {
  const mode = modes.find((each) => each.isSelected?.(args, io) ?? true);
  const notes: string[] = [];
  const faults: Fault[] = [];
  for (const name of Object.keys({ ...positionals, ...flags }).filter((each) => isGiven(args[each]))) {
    const { needs, isHarmless = mode?.ignoresOthers } = flags[name] ?? {};
    const place = name in flags ? `--${name}` : name;
    const fault =
      mode !== undefined && !(name in mode.takes)
        ? describeMisplaced(
            place,
            mode,
            modes.filter(({ takes }) => name in takes),
          )
        : needs?.isMet(args) === false && { place, message: `needs ${needs.text}` };
    if (fault === false) continue;
    if (isHarmless) notes.push(printIgnored(place, fault.message));
    else faults.push(fault);
  }
  if (faults.length > 0) throw new InputError(faults);
  return notes;
}

function describeMisplaced(place: string, selected: Mode, takers: readonly Mode[]): Fault {
  const names = takers.map(({ name }) => name);
  if (names.includes(place)) return { place, message: `cannot be combined with ${selected.name}. Use one of them` };
  const alternatives = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names);
  return { place, message: `does not apply to ${selected.name}`, expected: `${place} only with ${alternatives}` };
}
