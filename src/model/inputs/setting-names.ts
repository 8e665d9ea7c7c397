// Prints inputs as the user's broker, framework or library calls them, such as `max.poll.records` for `consumer.fetch`.
import { printQuantity } from '../../units/index.ts';
import { inputs, isDuration, type QuantityPath } from './index.ts';
import { flag, isFromSystem, nameOf, type Profile } from './profile.ts';
import type { NativeSetting } from './system.ts';

/** An input that advice can name. `source.backoff` is a list, and a value advised for it applies to each entry. */
export type SettingPath = QuantityPath | 'source.backoff';

/** What the systems of a profile call an input, and the limits that they put on it. */
export function findNativeSetting(
  { systems, library, framework, inputs: given }: Profile,
  path: string,
): NativeSetting | undefined {
  const setting = [library, framework, systems?.source, systems?.producer, systems?.effect].find(
    (system) => system?.settings?.[path],
  )?.settings?.[path];
  return given.has('consumer.functionTimeout') ? (setting?.inFunction ?? setting) : setting;
}

/** If `value` exceeds the usual maximum of the setting: the mode of the system that allows more, if there is one. */
export function findExtension(profile: Profile, path: string, value: number): NativeSetting['extended'] {
  const { maximum = Infinity, extended } = findNativeSetting(profile, path) ?? {};
  return value > maximum ? extended : undefined;
}

const isFromFile = ({ inputs: given }: Profile, path: string): boolean => given.get(path)?.origin.kind === 'setting';

/** The name of an input in the user's own file or system, or else its path. */
export const nameSetting = (profile: Profile, path: SettingPath): string =>
  isFromFile(profile, path) ? nameOf(profile, path) : (findNativeSetting(profile, path)?.name ?? path);

/**
 * A choice as its system writes it, such as `auto.offset.reset=error`. Undefined if no spelling of `value` is known.
 */
export function spellSetting(profile: Profile, path: string, value: string): string | undefined {
  const { name, values } = findNativeSetting(profile, path) ?? {};
  return values?.[value] === undefined ? undefined : `${name}=${values[value]}`;
}

/**
 * The suffix " (assumed)" for a value that is only a system default, or else an empty string. A source that pushes gets
 * no suffix, because its limits are not settings that the user could have changed.
 */
export const markAssumed = (profile: Profile, path: SettingPath): string =>
  isFromSystem(profile, path) && flag(profile, 'source.pushes') !== true ? ' (assumed)' : '';

const perSecond = { s: 1, ms: 1000 } as const;

function printDuration(seconds: number, unit: NativeSetting['unit']): string {
  const duration = printQuantity(seconds, 's');
  return unit === undefined ? duration : `${seconds * perSecond[unit]} (${duration})`;
}

/**
 * A value in the unit of the system's setting, such as `30000 (30 s)`. If the input was read from a configuration file,
 * the unit of the setting in that file is not known here, so only the duration is printed.
 */
export function printSetting(profile: Profile, path: SettingPath, value: number): string {
  const { unit } = inputs[path];
  if (unit !== 's') return String(value);
  return printDuration(value, isFromFile(profile, path) ? undefined : findNativeSetting(profile, path)?.unit);
}

/** A new value under the name that the library has for it, such as `QueryDelay to 1 min`. Undefined if it has none. */
export function describeSetting(
  { library }: Profile,
  path: string,
  value: number | string,
  link: 'to' | '=' = 'to',
): string | undefined {
  const setting = library?.settings?.[path];
  if (setting === undefined || setting.means !== undefined) return undefined;
  const isTime = typeof value === 'number' && isDuration(path);
  return `${setting.name} ${link} ${isTime ? printDuration(value, setting.unit) : value}`;
}
