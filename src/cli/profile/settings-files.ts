import { readSettingsSources, type SettingsSources } from '../../tools/settings/files/settings-sources.ts';
import type { Profile } from '../../model/inputs.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import { selectVariant } from '../../tools/settings/select-variant.ts';
import type { Io } from '../io.ts';
import { Progress } from '../output/progress.ts';
import { nameKey } from '../../profile/input-names.ts';

export { labelSource } from '../../tools/connections/database-url.ts';
export { refuseConflicts } from '../../tools/settings/select-variant.ts';

/** Reads the configuration files named on the command line, and shows progress. */
export function readOperands(
  operands: readonly string[],
  io: Io,
  tables: readonly string[] = [],
  store?: string,
): Promise<SettingsSources> {
  return readSettingsSources(operands, {
    tables,
    store,
    env: io.env,
    cwd: io.cwd,
    filesRead: io.filesRead,
    openStdin: () => io.stdin,
    startProgress: (total, noun) => new Progress(total, io, noun),
  });
}

/** Reads the files named by `--from`, for a single plan. */
export async function readLayer(
  operands: readonly string[],
  io: Io,
  tables?: readonly string[],
  store?: string,
): Promise<SettingsVariant> {
  const { reading, tableNotes, absenceNotes, skipNotes } = await readOperands(operands, io, tables, store);
  for (const note of [...tableNotes, ...absenceNotes, ...skipNotes]) io.stderr.write(`${note}\n`);
  const variant = selectVariant(reading);
  const others = new Set(
    reading.variants.flatMap(({ names }) => names).filter((name) => !variant.names.includes(name)),
  );
  if (others.size > 0)
    io.stderr.write(
      `This plan is for ${variant.names.join(', ')}. Other consumers have no settings of their own: ${[...others].join(', ')}. To plan one, append #NAME to the path. The check command covers all of them.\n`,
    );
  return variant;
}

/** Says which settings of a store were left out because nobody says that the keys are there. */
export function noteUnused({ layer }: SettingsVariant, { inputs }: Profile, { stderr }: Io): void {
  const open = [...layer.values()].filter(({ onlyWhen }) => onlyWhen !== undefined && !inputs.has(onlyWhen.path));
  const [first] = open;
  if (first?.onlyWhen === undefined || first.origin.kind !== 'setting') return;
  const { setting, file, line } = first.origin;
  const others = open.length > 1 ? ` and ${open.length - 1} more` : '';
  const { path, is } = first.onlyWhen;
  stderr.write(
    `Ignored: ${setting} (${file}:${line})${others}. Use --set ${nameKey(path)}=${is[0]} if this is your dedup store.\n`,
  );
}
