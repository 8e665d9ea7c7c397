import { type Fault, InputError } from '../../errors/input-error.ts';
import { findEngine, findStore } from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import type { ProfileRequest } from '../../profile/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import type { SettingsVariant } from './index.ts';

/**
 * The part of a profile request that comes from configuration files. A variant holds the settings of one combination of
 * a queue and its clients.
 */
export const requestSettings = (variant: SettingsVariant | undefined): ProfileRequest =>
  variant === undefined
    ? {}
    : { settings: variant.layer, ignoredQueues: variant.ignoredQueues ?? [], evidence: variant.evidence };

/**
 * Rejects settings that give one input different values, unless the user has set that input with a flag, in a profile
 * file or through the library.
 * @throws InputError with the locations of each conflict.
 */
export function rejectConflicts({ conflicts }: SettingsVariant, { inputs }: Profile): void {
  const isSetByUser = (input: string): boolean =>
    ['flag', 'file', 'program'].includes(inputs.get(input)?.origin.kind ?? '');
  const dedupEngine = findEngine(String(inputs.get('inbox.store')?.written));
  // A conflict in the settings of a database or cache matters only if the plan uses it as the dedup store.
  const unresolvedConflicts = conflicts.filter(
    ({ input, store }) => !isSetByUser(input) && (store === undefined || findStore(store) === dedupEngine),
  );
  if (unresolvedConflicts.length > 0) throw new InputError(unresolvedConflicts.map(describeConflict));
}

const describeConflict = ({ input, places }: SettingsVariant['conflicts'][number]): Fault => ({
  place: input,
  message: `has conflicting values at ${places.map(({ file, line }) => `${file}:${line}`).join(' and ')}`,
  expected: 'an explicit value, or only one of the files',
  example: `--set ${nameKey(input)}=…`,
});
