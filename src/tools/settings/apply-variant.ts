import { type Fault, InputError } from '../../errors/input-error.ts';
import { findEngine, findStore } from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import type { ProfileRequest } from '../../profile/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import type { SettingsVariant } from './index.ts';

/** What the selected settings add to the request for a profile. */
export const requestSettings = (variant: SettingsVariant | undefined): ProfileRequest =>
  variant === undefined
    ? {}
    : { settings: variant.layer, ignoredQueues: variant.ignoredQueues ?? [], evidence: variant.evidence };

/**
 * Refuses settings that contradict each other in something that nothing above them decides.
 * @throws InputError with both places of each.
 */
export function refuseConflicts({ conflicts }: SettingsVariant, { inputs }: Profile): void {
  const isDecided = (input: string): boolean =>
    ['flag', 'file', 'program'].includes(inputs.get(input)?.origin.kind ?? '');
  const used = findEngine(String(inputs.get('inbox.store')?.written));
  // Two caches can differ without affecting the plan.
  const open = conflicts.filter(
    ({ input, store }) => !isDecided(input) && (store === undefined || findStore(store) === used),
  );
  if (open.length > 0) throw new InputError(open.map(contradiction));
}

const contradiction = ({ input, places }: SettingsVariant['conflicts'][number]): Fault => ({
  place: input,
  message: `has conflicting values at ${places.map(({ file, line }) => `${file}:${line}`).join(' and ')}`,
  expected: 'an explicit value, or only one of the files',
  example: `--set ${nameKey(input)}=…`,
});
