import { type Fault, type FlagValue, InputError } from '../../profile/index.ts';
import { migratePath, migrateValue } from '../../profile/migration.ts';
import { resolveSystemAlias } from '../../profile/system-names.ts';

/** @throws InputError if two flags give one input different values, under any of its names. */
export function rejectRepeats(flags: readonly FlagValue[]): void {
  const resolved = flags.map((flag) => ({
    flag,
    ...resolveSystemAlias({ path: migratePath(flag.path), text: migrateValue(flag.path, flag.text) }),
  }));
  const faults = resolved.flatMap((later, index): Fault[] => {
    const earlier = resolved.slice(0, index).find(({ path, text }) => path === later.path && text !== later.text);
    if (earlier === undefined) return [];
    const message = `given more than once: ${printFlag(earlier.flag)} and ${printFlag(later.flag)}`;
    return [{ place: later.flag.path, message }];
  });
  if (faults.length > 0) throw new InputError(faults);
}

function printFlag({ flag, path, text, setting }: FlagValue): string {
  if (setting !== undefined) return `${flag} ${setting.name}=${setting.text}`;
  return flag === '--set' || flag === '--vary' ? `${flag} ${path}=${text}` : `${flag} ${text}`;
}
