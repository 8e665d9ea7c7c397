import { joinFirstWords, type Profile } from '../../model/inputs.ts';
import { type ProfileRequest, type ProfileSources } from '../../profile/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import { listFromPaths, readChain } from '../../profile/layers.ts';
import type { ProfileSettings } from '../../tools/settings/files/profile-settings.ts';
import type { SettingsSources } from '../../tools/settings/files/settings-sources.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import type { MetadataEntry } from '../../profile/statements.ts';
import type { Io } from '../io.ts';
import { Progress } from '../output/progress.ts';
import { describeIgnoredQueues } from '../../report/sections/ignored-queues.ts';

export { rejectConflicts, requestSettings } from '../../tools/settings/apply-variant.ts';

export interface SettingsArguments {
  readonly from?: readonly string[] | undefined;
  readonly table?: readonly string[] | undefined;
  readonly baseline?: string | undefined;
  /** The plans are compared with each other, although none is a baseline. */
  readonly isCompared?: true;
}

/**
 * Reads the configuration files of services (Terraform, client properties, SQL migrations and so on) for one revision:
 * either the working directory or a baseline. The files come from `--from` and from the `from` key of a profile. The
 * parsers are imported on first use, and each note about the files is printed to standard error only once.
 * The files can describe several queues or consumers. A variant is the set of settings for one of them.
 */
export class Configuration {
  readonly #args: SettingsArguments;
  readonly #io: Io;
  readonly #sources: ProfileSources;
  readonly #base: string | undefined;
  readonly #notes = new Set<string>();
  #reader: ProfileSettings | undefined;

  /** @param base For a baseline, the directory that corresponds to the current one. A baseline prints no notes. */
  constructor(args: SettingsArguments, io: Io, sources: ProfileSources, base?: string) {
    this.#args = args;
    this.#io = io;
    this.#sources = sources;
    this.#base = base;
  }

  /** Reads the given paths, together with those under the `from` key of the request's profile. */
  async read(operands: readonly string[], request: ProfileRequest = {}): Promise<SettingsSources> {
    const io = this.#io;
    const files = await import('../../tools/settings/files/profile-settings.ts');
    this.#reader ??= new files.ProfileSettings(
      {
        tables: this.#args.table ?? [],
        env: io.env,
        cwd: this.#base ?? io.cwd,
        filesRead: io.filesRead,
        openStdin: () => io.stdin,
        startProgress: (total, noun) => new Progress(total, io, noun),
      },
      io.cwd,
    );
    return this.#reader.read(operands, request, this.#sources);
  }

  /** @throws InputError if `--table` was given, but neither `--from` nor any profile has named files to read it from. */
  async rejectUnusedTables(): Promise<void> {
    if (this.#args.table !== undefined && this.#reader === undefined) await this.read([]);
  }

  /** Lists every variant that can apply to a profile. Empty if neither the profile nor the operands name any files. */
  async listVariants(request: ProfileRequest, operands = this.#args.from ?? []): Promise<readonly SettingsVariant[]> {
    const fromKey = this.#findFromKey(request);
    if (fromKey === undefined && operands.length === 0) return [];
    const settingsFiles = await this.read(operands, request);
    const { variants } = settingsFiles.reading;
    // Files for other environments (such as staging) get no note if the profile has a `from` key, because another
    // profile may select them. If no profile does, the `check` report lists the edits to those files.
    this.#printNotes([...settingsFiles.skipNotes, ...(fromKey === undefined ? settingsFiles.environmentNotes : [])]);
    if (request.profile && fromKey === undefined && variants.filter(({ isSecondary }) => !isSecondary).length > 1)
      this.#printNotes([
        '--from has several queues or clients, so profiles are checked with each. To select its own, give a profile the key from: PATH#NAME.',
      ]);
    return Promise.all(variants.map((variant) => this.#recordRoute(variant)));
  }

  /** Selects the one variant to use for a single plan. Undefined if no configuration files are named. */
  async selectVariant(request: ProfileRequest): Promise<SettingsVariant | undefined> {
    const { from } = this.#args;
    const fromKey = this.#findFromKey(request);
    if ((fromKey ?? from) === undefined) return undefined;
    const settingsFiles = await this.read(from ?? [], request);
    this.#printNotes([
      ...settingsFiles.tableNotes,
      ...settingsFiles.absenceNotes,
      ...settingsFiles.skipNotes,
      ...settingsFiles.environmentNotes,
    ]);
    const { selectVariant } = await import('../../tools/settings/select-variant.ts');
    const variant = selectVariant(settingsFiles.reading, fromKey);
    this.#printNotes(describeSelection(variant, settingsFiles.reading.variants));
    return this.#recordRoute(variant);
  }

  /**
   * Prints a note on the queues that were ignored because they belong to another broker. Commands call this if their
   * own report does not list those queues.
   */
  noteIgnoredQueues(variant: SettingsVariant | undefined): void {
    this.#printNotes(describeIgnoredQueues(variant?.ignoredQueues).map((text) => `Ignored: ${text}`));
  }

  /** Only a comparison needs the text of a route. */
  async #recordRoute(variant: SettingsVariant): Promise<SettingsVariant> {
    const { baseline = this.#base, isCompared = baseline !== undefined } = this.#args;
    return isCompared ? (await import('../../route/index.ts')).recordRoute(variant) : variant;
  }

  /** The first entry of the profile's `from` key, which may be inherited through `extends` or `--preset`. */
  #findFromKey(request: ProfileRequest): MetadataEntry | undefined {
    return listFromPaths(readChain(request, this.#sources))[0];
  }

  #printNotes(notes: readonly string[]): void {
    for (const note of notes) {
      if (this.#base === undefined && !this.#notes.has(note)) this.#io.stderr.write(`${note}\n`);
      this.#notes.add(note);
    }
  }
}

/** A note that says which queues or consumers the plan covers, if the files describe more than one. */
function describeSelection(
  { names, isShared }: SettingsVariant,
  variants: readonly SettingsVariant[],
): readonly string[] {
  // A secondary variant is a consumer that has no settings of its own.
  const otherVariants = variants.filter((each) => each.names.some((name) => !names.includes(name)));
  const otherNames = [...new Set(otherVariants.flatMap((each) => each.names))].filter((name) => !names.includes(name));
  if (otherNames.length === 0 && isShared !== true) return [];
  const sentences = [
    isShared === true
      ? `This plan uses the settings that ${joinFirstWords(names)} have in common.`
      : `This plan is for ${names.join(', ')}.`,
    otherNames.length === 0
      ? []
      : otherVariants.every(({ isSecondary }) => isSecondary)
        ? `Other consumers have no settings of their own: ${otherNames.join(', ')}.`
        : `The files also describe ${joinFirstWords(otherNames)}.`,
    'To plan one, append #NAME to the path. The check command covers all of them.',
  ];
  return [sentences.flat().join(' ')];
}

/**
 * Prints a note on settings that were ignored because they apply only to a particular dedup store and the profile names
 * no store. An example is `maxmemory` in a redis.conf.
 */
export function noteUnusedStoreSettings({ layer }: SettingsVariant, { inputs }: Profile, { stderr }: Io): void {
  // `layer` maps input paths to the values read from the files. `onlyWhen` is the condition for using a value.
  const ignoredSettings = [...layer.values()].filter(
    ({ onlyWhen }) => onlyWhen !== undefined && !inputs.has(onlyWhen.path),
  );
  const [first] = ignoredSettings;
  if (first?.onlyWhen === undefined || first.origin.kind !== 'setting') return;
  const { setting, file, line } = first.origin;
  const countSuffix = ignoredSettings.length > 1 ? ` and ${ignoredSettings.length - 1} more` : '';
  const { path, is } = first.onlyWhen;
  stderr.write(
    `Ignored: ${setting} (${file}:${line})${countSuffix}. Use --set ${nameKey(path)}=${is[0]} if this is your dedup store.\n`,
  );
}
