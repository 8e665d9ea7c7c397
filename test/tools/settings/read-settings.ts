import { openSettings, type SettingsFile, type SettingsReading } from '../../../src/tools/settings/index.ts';

/** Reads settings files for one selection. */
export const readSettings = async (
  files: readonly SettingsFile[],
  names: readonly string[] = [],
): Promise<SettingsReading> => (await openSettings(files)(names, files.map(({ name }) => name).toSorted()))();
