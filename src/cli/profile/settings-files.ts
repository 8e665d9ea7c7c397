import { joinFirstWords, type Profile } from '../../model/inputs.ts';
import { type ProfileRequest, type ProfileSources } from '../../profile/index.ts';
import { nameKey } from '../../profile/input-names.ts';
import { listFromPaths, readFileChain } from '../../profile/layers.ts';
import type { ProfileSettings } from '../../tools/settings/files/profile-settings.ts';
import type { SettingsSources } from '../../tools/settings/files/settings-sources.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import type { ProfileHeading } from '../../profile/statements.ts';
import type { Io } from '../io.ts';
import { Progress } from '../output/progress.ts';
import { describeIgnoredQueues } from '../../report/sections/ignored-queues.ts';

export { refuseConflicts, requestSettings } from '../../tools/settings/apply-variant.ts';

export interface SettingsArguments {
  readonly from?: readonly string[] | undefined;
  readonly table?: readonly string[] | undefined;
}

/** The configuration files of one revision. The readers are loaded when the first file is needed, and each note is printed once. */
export class Configuration {
  readonly #args: SettingsArguments;
  readonly #io: Io;
  readonly #sources: ProfileSources;
  readonly #base: string | undefined;
  readonly #notes = new Set<string>();
  #reader: ProfileSettings | undefined;

  /** @param base the counterpart of the current directory in a baseline, whose notes are not printed */
  constructor(args: SettingsArguments, io: Io, sources: ProfileSources, base?: string) {
    this.#args = args;
    this.#io = io;
    this.#sources = sources;
    this.#base = base;
  }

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

  /** Every queue or consumer that can apply to a profile. Empty if neither it nor the operands name any files. */
  async listVariants(request: ProfileRequest, operands = this.#args.from ?? []): Promise<readonly SettingsVariant[]> {
    const key = this.#findKey(request);
    if (key === undefined && operands.length === 0) return [];
    const read = await this.read(operands, request);
    const { variants } = read.reading;
    // Another profile may select those environments. If none does, the report names their edits.
    this.#note([...read.skipNotes, ...(key === undefined ? read.environmentNotes : [])]);
    if (request.profile && key === undefined && variants.filter(({ isSecondary }) => !isSecondary).length > 1)
      this.#note([
        '--from has several queues or clients, so profiles are checked with each. To select its own, give a profile the key from: PATH#NAME.',
      ]);
    return variants;
  }

  /** The settings of a single plan. */
  async selectVariant(request: ProfileRequest, from = this.#args.from): Promise<SettingsVariant | undefined> {
    const key = this.#findKey(request);
    if ((key ?? from) === undefined) return undefined;
    const read = await this.read(from ?? [], request);
    this.#note([...read.tableNotes, ...read.absenceNotes, ...read.skipNotes, ...read.environmentNotes]);
    const { selectVariant } = await import('../../tools/settings/select-variant.ts');
    const variant = selectVariant(read.reading, key);
    this.#note(describeSelection(variant, read.reading.variants));
    return variant;
  }

  /** For a command whose output does not name the ignored queues. */
  noteIgnored(variant: SettingsVariant | undefined): void {
    this.#note(describeIgnoredQueues(variant?.ignoredQueues).map((text) => `Ignored: ${text}`));
  }

  #findKey({ profile }: ProfileRequest): ProfileHeading | undefined {
    return profile && listFromPaths(readFileChain(profile, this.#sources))[0];
  }

  #note(notes: readonly string[]): void {
    for (const note of notes) {
      if (this.#base === undefined && !this.#notes.has(note)) this.#io.stderr.write(`${note}\n`);
      this.#notes.add(note);
    }
  }
}

/** Says what a single plan covers, if the files describe more than that. */
function describeSelection({ names, isShared }: SettingsVariant, all: readonly SettingsVariant[]): readonly string[] {
  const rest = all.filter((each) => each.names.some((name) => !names.includes(name)));
  const others = [...new Set(rest.flatMap((each) => each.names))].filter((name) => !names.includes(name));
  if (others.length === 0 && isShared !== true) return [];
  const sentences = [
    isShared === true
      ? `This plan uses the settings that ${joinFirstWords(names)} have in common.`
      : `This plan is for ${names.join(', ')}.`,
    others.length === 0
      ? []
      : rest.every(({ isSecondary }) => isSecondary)
        ? `Other consumers have no settings of their own: ${others.join(', ')}.`
        : `The files also describe ${joinFirstWords(others)}.`,
    'To plan one, append #NAME to the path. The check command covers all of them.',
  ];
  return [sentences.flat().join(' ')];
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
