import type { Profile } from '../../model/inputs.ts';
import {
  type FlagValue,
  loadProfile,
  type ProfileRequest,
  type ProfileSources,
  readStatedInputs,
} from '../../profile/index.ts';
import { isProfileKey } from '../../profile/keys.ts';
import { rejectRepeats } from '../parsing/repeated-flags.ts';

/** These short names are also settings of SQS, Celery and Lambda. There, `--set` keeps reading them as such, with a bare number in their unit. */
const sharedNames = /^(?:visibility[-_]?timeout|batch[-_]?size)$/i;

const isNative = ({ flag, path }: FlagValue): boolean =>
  flag === '--set' && (!isProfileKey(path) || sharedNames.test(path));

/**
 * Loads a profile whose `--set` flags may use the names of brokers and clients.
 * @param onNote receives one line for each such setting, which says how it was read
 */
export async function loadWithNativeSettings(
  request: ProfileRequest,
  sources: ProfileSources,
  onNote: (note: string) => void,
): Promise<Profile> {
  const { flags = [] } = request;
  if (!flags.some(isNative)) return loadProfile(request, sources);
  rejectRepeats(flags);
  const { convertSettings } = await import('../../tools/settings/native/convert.ts');
  const own = flags.filter((flag) => !isNative(flag));
  const stated = readStatedInputs({ ...request, flags: own }, sources);
  const { values, context, unset, notes } = convertSettings(flags.filter(isNative), stated);
  rejectRepeats([...own, ...values]);
  for (const note of notes) onNote(note);
  return loadProfile({ ...request, flags: [...own, ...values, ...context], unset }, sources);
}
