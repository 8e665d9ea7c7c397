import { sanitizeLine } from '../../errors/input-error.ts';
import { printChoice } from '../../model/inputs.ts';
import type { FlagValue } from '../../profile/index.ts';
import { findShortName, resolveKey, type SourceKind } from '../../profile/short-names.ts';
import { resolveAssignment } from '../../profile/short-values.ts';

/** Whether two flags cannot both apply. */
type Conflict = (one: FlagValue, other: FlagValue) => boolean;

/**
 * Drops each flag that a later one conflicts with.
 * @param onNote receives one line for each flag that overrides others
 */
export function keepLast(
  flags: readonly FlagValue[],
  conflicts: Conflict,
  onNote: (note: string) => void,
): readonly FlagValue[] {
  const kept = flags.reduceRight<readonly FlagValue[]>(
    (later, flag) => (later.some((other) => conflicts(flag, other)) ? later : [flag, ...later]),
    [],
  );
  const overridden = flags.filter((flag) => !kept.includes(flag));
  const winners = overridden.map((flag) => kept.findLast((other) => conflicts(flag, other)));
  for (const last of kept) {
    const dropped = overridden.filter((_, at) => winners[at] === last);
    if (dropped.length > 0) onNote(describeOverride(last, dropped));
  }
  return kept;
}

export const describeOverride = (last: FlagValue, dropped: readonly FlagValue[]): string =>
  sanitizeLine(`${printFlag(last)} overrides ${[...new Set(dropped.map(printFlag))].join(' and ')}`);

/** Whether two flags give one input different values, under any of its names. */
export function conflictOnInput(one: FlagValue, other: FlagValue, kind?: SourceKind): boolean {
  const [first, second] = [resolveInput(one, kind), resolveInput(other, kind)];
  // `window=forever` sets another input than a duration does.
  const areWindows = [one, other].every(({ path }) => resolveKey(path) === 'inbox.window');
  return (first.path === second.path || areWindows) && first.text !== second.text;
}

function resolveInput(flag: FlagValue, kind: SourceKind): Pick<FlagValue, 'path' | 'text'> {
  const short = findShortName(flag.path);
  if (short?.onLog === undefined) return resolveAssignment(flag);
  return { path: kind === undefined ? short.name : resolveKey(flag.path, kind), text: flag.text };
}

function printFlag({ flag, path, text, setting = { name: path, text } }: FlagValue): string {
  if (flag === '--set' || flag === '--vary') return `${flag} ${setting.name}=${setting.text}`;
  return `${flag} ${printChoice(resolveKey(path), text)}`;
}
