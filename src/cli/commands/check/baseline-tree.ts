// Finds the counterpart of each profile in a baseline that is a directory or a git revision.
import { statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { displayName, readProfile } from '../../../files/profile-files.ts';
import { isInside } from '../../../files/repository.ts';
import type { Counterpart } from '../../../gate/index.ts';
import { listAcceptEntries, type SnapshotAcceptance } from '../../../model/index.ts';
import { joinFirstWords } from '../../../model/inputs.ts';
import { InputError, type ProfileSources, readStatedInputs } from '../../../profile/index.ts';
import { standardInput } from '../../../profile/layers.ts';
import type { SettingsVariant } from '../../../tools/settings/index.ts';
import { findServices, type Service } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';
import { Configuration } from '../../profile/settings-files.ts';
import { findRenames, matchDirectory, movePath } from './baseline-directory.ts';
import { markInvalid, planBaseline, prepareOperand } from './baseline-plan.ts';
import { matchRevision } from './baseline-revision.ts';
import type { BaselineRequest, BaselineSource } from './baseline-source.ts';
import { IgnoredFiles } from './ignored-files.ts';

export async function openTree(
  operand: string,
  request: BaselineRequest,
  io: Io,
  baseSources: ProfileSources,
): Promise<BaselineSource> {
  const { revision, profiles, operands = [], settings = {} } = request;
  const directories = revision
    ? matchRevision(revision, profiles, operands, io)
    : matchDirectory(operand, profiles, io);
  const ignored = new IgnoredFiles(directories, io);
  const sources = ignored.wrapSources(baseSources);
  const { pairs, unpaired } = findRenames(directories, profiles, operands, io);
  const cwd = resolve(directories.base, relative(directories.head, io.cwd));
  const configuration = new Configuration(settings, io, sources, cwd);
  const { from, services, error } = await readFrom(request, configuration, cwd, io);

  const planFile = async (file: string, variant: SettingsVariant | undefined): Promise<Counterpart> => {
    const options = prepareOperand(request, { io, sources, configuration, from }, variant);
    const planned = await catchInvalid(async () => {
      if (error !== undefined) throw error;
      return planBaseline(readProfile(file, io.cwd, io.filesRead), options);
    });
    const generated = ignored.findMissing(listSettingFiles(variant));
    const counterpart = generated === undefined ? planned : markGenerated(generated);
    return counterpart.kind === 'plan' ? counterpart : { ...counterpart, spent: readAccept(file, io, sources) };
  };

  const find: BaselineSource['find'] = async (profile = standardInput, variant) => {
    const own = resolve(io.cwd, profile);
    const earlier = pairs.get(own);
    const file = profile === standardInput ? undefined : movePath(earlier ?? own, directories.head, directories.base);
    if (file === undefined) return markUnmatched(displayName(directories.base, io.cwd));
    if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) {
      const reason = `there is no ${displayName(file, io.cwd)} to compare with yet`;
      return unpaired.length === 0
        ? { kind: 'missing', outcome: 'new', reason }
        : markUnpaired(unpaired.map((path) => displayName(path, io.cwd)));
    }
    const counterpart = await planFile(file, variant);
    const isRenamed = earlier !== undefined && counterpart.kind === 'plan';
    return isRenamed ? { ...counterpart, renamedFrom: displayName(earlier, io.cwd) } : counterpart;
  };

  const byName = new Map(services.map((service) => [service.name, service]));
  return { directories, revision, renames: pairs, borrowed: ignored.borrowed, services: byName, find };
}

/** Reads the paths of `--from` in the baseline. `cwd` is the counterpart of the current directory. */
async function readFrom(
  { revision, operands = [], settings: { from: given = [] } = {} }: BaselineRequest,
  configuration: Configuration,
  cwd: string,
  io: Io,
): Promise<{ readonly from: readonly string[]; readonly services: readonly Service[]; readonly error?: InputError }> {
  if (given.length === 0) return { from: [], services: [] };
  await revision?.extractSettings([...operands, ...given].map((each) => resolve(cwd, each)));
  // Files outside the repository have no earlier version, and are not next to the files of a revision.
  const from = given.map((each) =>
    revision && each.startsWith('..') && !isInside(resolve(cwd, each), revision.root) ? resolve(io.cwd, each) : each,
  );
  try {
    return { from, ...(await findServices(operands, from, { ...io, cwd }, configuration)) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // An error without a line says that there are no such files yet, and this change may be the one that adds them.
    return { from: [], services: [], ...(error.faults.some(({ position }) => position) && { error }) };
  }
}

async function catchInvalid(read: () => Promise<Counterpart>): Promise<Counterpart> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof InputError) return markInvalid(error);
    throw error;
  }
}

/** The entries under `accept` of a profile that may be invalid. */
function readAccept(file: string, io: Io, sources: ProfileSources): readonly SnapshotAcceptance[] {
  try {
    return listAcceptEntries({ inputs: readStatedInputs({ profile: readProfile(file, io.cwd) }, sources) });
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

const listSettingFiles = (variant: SettingsVariant | undefined): readonly string[] =>
  [...(variant?.layer.values() ?? [])].flatMap(({ origin }) => (origin.kind === 'setting' ? origin.file : []));

const markUncompared = (reason: string, remedy: string): Counterpart => ({
  kind: 'missing',
  outcome: 'new',
  isInvalid: true,
  reason,
  remedy,
});

/** Taking the file from the working tree would compare it with itself. */
const markGenerated = (file: string): Counterpart =>
  markUncompared(
    `git ignores ${file}, so the baseline lacks it`,
    'Generate it in a checkout of the baseline too, or commit it. See "Generated configuration" in the manual.',
  );

const markUnmatched = (base: string): Counterpart =>
  markUncompared(
    `${base} can only be matched with profile files under the current directory`,
    'Pass the earlier profile itself as --baseline.',
  );

const markUnpaired = (removed: readonly string[]): Counterpart =>
  markUncompared(
    `it is new, and may replace one of the removed profiles (${joinFirstWords(removed)})`,
    'Rename, add and remove profiles in separate changes, or keep the name that a profile states.',
  );
