import { profileSources, readProfile } from '../files/profile-files.ts';
import type { Layer } from '../profile/merge.ts';
import type { SettingsDocument } from '../tools/settings/document.ts';
import type { SettingsReading } from '../tools/settings/index.ts';
import { version } from '../version.ts';

/** Configuration files that were read. Pass this to `loadProfile` to plan with them. */
export interface Settings {
  /** The values, findings and open questions, as `settings --format json` prints them. */
  readonly document: SettingsDocument;
  /** For `loadProfile`. Its structure is not part of the public API. */
  readonly reading: SettingsReading;
}

/**
 * For each result of `readSettings`, the function that filters it by the broker that a profile names. It is not a field
 * of `Settings`, because a program may clone that object or send it to a worker, and functions cannot be cloned.
 */
const selectors = new WeakMap<SettingsReading, (stated: Layer) => SettingsReading>();

/**
 * The settings that apply to the broker named in `stated`, the inputs that the user set. Settings for other brokers are
 * dropped. A cloned `Settings` is not filtered.
 */
export const selectReading = ({ reading }: Settings, stated: Layer): SettingsReading =>
  selectors.get(reading)?.(stated) ?? reading;

/**
 * Reads configuration files, SQL migrations, directories, globs or a database URL. `tables` is like `--table`.
 * `FILE#NAME` selects one of several queues or consumers. `profile` is a file whose key `from` names more paths.
 * @throws InputError if a named file is missing or invalid.
 */
export async function readSettings(
  paths: string | readonly string[],
  {
    cwd = process.cwd(),
    tables = [],
    profile,
  }: { readonly cwd?: string; readonly tables?: readonly string[]; readonly profile?: string } = {},
): Promise<Settings> {
  const { ProfileSettings } = await import('../tools/settings/files/profile-settings.ts');
  const { buildSettingsDocument } = await import('../tools/settings/report.ts');
  const { findStatedBroker } = await import('../tools/settings/stated-broker.ts');
  const reader = new ProfileSettings({ cwd, tables, env: process.env, filesRead: new Set() });
  const request = profile === undefined ? {} : { profile: readProfile(profile, cwd) };
  const { reading, forBroker, unread } = await reader.read([paths].flat(), request, profileSources(cwd));
  selectors.set(reading, (stated) => forBroker(findStatedBroker(stated)));
  return { document: buildSettingsDocument(reading, unread, version), reading };
}
