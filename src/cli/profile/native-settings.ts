import type { Profile } from '../../model/inputs.ts';
import {
  type FlagValue,
  loadProfile,
  type ProfileRequest,
  type ProfileSources,
  readStatedInputs,
} from '../../profile/index.ts';
import { isProfileKey } from '../../profile/keys.ts';
import { findShortName } from '../../profile/short-names.ts';
import { findSourceKind } from '../../profile/short-values.ts';
import type { ConvertedSettings } from '../../tools/settings/native/convert.ts';
import { joinEffects } from '../parsing/repeated-effects.ts';
import { conflictOnInput, keepLast, describeOverride } from '../parsing/repeated-flags.ts';

/**
 * Short input names that are also native settings of SQS, Celery or Lambda. After `--set` they are read as the native
 * setting, so a bare number has the unit of that setting.
 */
const sharedNames = /^(?:visibility[-_]?timeout|batch[-_]?size)$/i;

/** Whether a flag uses a native setting: the name that a broker or client has for it, such as `max.poll.records`. */
const isNative = ({ flag, path }: FlagValue): boolean =>
  flag === '--set' && (!isProfileKey(path) || sharedNames.test(path));

type NoteListener = (note: string) => void;

/**
 * Loads a profile whose `--set` flags may use the setting names of brokers and clients, and whose flags may repeat an
 * input.
 * @param onNote receives one line for each native setting, which says how it was read, and for each repeated input
 */
export async function loadWithNativeSettings(
  request: ProfileRequest,
  sources: ProfileSources,
  onNote: NoteListener,
): Promise<Profile> {
  return loadProfile(await resolveFlags(request, sources, onNote), sources);
}

/** The same request with native settings converted, and with only the last value of each input. */
export async function resolveFlags(
  request: ProfileRequest,
  sources: ProfileSources,
  onNote: NoteListener,
): Promise<ProfileRequest> {
  const joined = joinEffects(request.flags ?? [], (last, dropped) => onNote(describeOverride(last, dropped)));
  const latestFlags = keepLast(joined, conflictOnInput, onNote);
  const { values, context, unset, notes } = await convertNative(latestFlags, request, sources);
  for (const note of notes) onNote(note);
  const flags = latestFlags.flatMap((flag) =>
    isNative(flag) ? values.filter((value) => value === flag || value.setting?.name === flag.path) : flag,
  );
  const complete = (given: readonly FlagValue[]): ProfileRequest => ({
    ...request,
    flags: [...given, ...context],
    unset,
  });
  // Remove overridden flags a second time. Only after the conversion is it known which input each native setting sets,
  // and whether the source is a log, on which a short name such as `batch-size` sets another input.
  const dependsOnSource = flags.some(({ path }) => findShortName(path)?.onLog !== undefined);
  const stated = dependsOnSource ? readStatedInputs(complete(flags), sources) : undefined;
  const kind = stated && findSourceKind((path) => stated.get(path));
  return complete(keepLast(flags, (one, other) => conflictOnInput(one, other, kind), onNote));
}

async function convertNative(
  flags: readonly FlagValue[],
  request: ProfileRequest,
  sources: ProfileSources,
): Promise<ConvertedSettings> {
  if (!flags.some(isNative)) return { values: [], context: [], unset: [], notes: [] };
  const { convertSettings } = await import('../../tools/settings/native/convert.ts');
  const stated = readStatedInputs({ ...request, flags: flags.filter((flag) => !isNative(flag)) }, sources);
  return convertSettings(flags.filter(isNative), stated);
}
