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
 * Reads configuration files, SQL migrations, directories, globs or a database URL. `tables` is like `--table`.
 * `FILE#NAME` selects one of several queues or consumers.
 * @throws InputError if a named file is missing or invalid.
 */
export async function readSettings(
  paths: string | readonly string[],
  { cwd = process.cwd(), tables = [] }: { readonly cwd?: string; readonly tables?: readonly string[] } = {},
): Promise<Settings> {
  const { readSettingsSources } = await import('../tools/settings/files/settings-sources.ts');
  const { settingsDocument } = await import('../tools/settings/report.ts');
  const { reading, unread } = await readSettingsSources([paths].flat(), {
    cwd,
    tables,
    env: process.env,
    filesRead: new Set(),
  });
  return { document: settingsDocument(reading, unread, version), reading };
}
