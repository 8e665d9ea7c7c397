import { profileSources, readProfile } from '../files/profile-files.ts';
import type { Layer } from '../profile/merge.ts';
import type { SettingsDocument } from '../tools/settings/document.ts';
import type { SettingsReading } from '../tools/settings/index.ts';
import { version } from '../version.ts';

/** Configuration files that were read. Pass this to `loadProfile`, in the same thread, to plan with them. */
export interface Settings {
  /** The values, findings and open questions, as `settings --format json` prints them. */
  readonly document: SettingsDocument;
}

/** What was read depends on the broker that a profile names, so it is a function, which a copy could not carry. */
const readings = new WeakMap<SettingsDocument, (stated: Layer) => SettingsReading>();

/** The settings that apply to the broker named in `stated`, the inputs that the user set. */
export function selectReading({ document }: Settings, stated: Layer): SettingsReading {
  const select = readings.get(document);
  if (select === undefined)
    throw new TypeError('settings must be the result of readSettings, not a copy. Call readSettings in this thread');
  return select(stated);
}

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
  const document = buildSettingsDocument(reading, unread, version);
  readings.set(document, (stated) => forBroker(findStatedBroker(stated)));
  return { document };
}
