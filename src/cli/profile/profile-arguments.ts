import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  type FlagValue,
  loadProfile,
  type ProfileRequest,
  type ProfileText,
  type ProfileValues,
  readStatedInputs,
} from '../../profile/index.ts';
import type { Profile } from '../../model/inputs.ts';
import type { OrderedArguments } from '../command.ts';
import { profileSources, readProfile, readStandardInput } from '../../files/profile-files.ts';
import { readInputFlags } from '../flags.ts';
import type { Io } from '../io.ts';
import { printIgnored } from '../parsing/modes.ts';
import { describeInherited } from './inherited-values.ts';
import { resolveFlags } from './native-settings.ts';
import { mayBeSameInput } from '../../profile/short-names.ts';
import {
  Configuration,
  noteUnusedStoreSettings,
  rejectConflicts,
  requestSettings,
  type SettingsArguments,
} from './settings-files.ts';

/** The command-line arguments that determine a profile. */
export interface ProfileArguments extends SettingsArguments, OrderedArguments {
  readonly PROFILE?: string | undefined;
  readonly preset?: string | undefined;
}

/** Command-specific options for loading a profile. */
interface LoadOptions {
  /** Profile values from the command's own flags, such as `--vary`. */
  readonly flags?: readonly FlagValue[];
  /** Fallback values, used only if there is no profile file, preset or `--from`. */
  readonly values?: ProfileValues;
  /** Whether the command's report lists the queues that `--from` ignored, so that standard error needs no note. */
  readonly printsIgnored?: boolean;
}

/**
 * Loads the profile that the arguments describe. The precedence, highest first, is: flags, the profile file, the
 * file of `--preset`, the configuration files of `--from`, a built-in preset, defaults.
 */
export const loadProfileFromArguments = async (
  args: ProfileArguments,
  io: Io,
  options?: LoadOptions,
): Promise<Profile> => (await loadWithRequest(args, io, options)).profile;

/** A profile and what it was loaded from, which a command needs to save it. */
export interface LoadedProfile {
  readonly profile: Profile;
  readonly request: ProfileRequest;
}

export async function loadWithRequest(
  args: ProfileArguments,
  io: Io,
  { flags = [], values, printsIgnored = false }: LoadOptions = {},
): Promise<LoadedProfile> {
  const { preset, from } = args;
  const file = args.PROFILE ?? (preset === undefined ? findDefaultProfile(io) : undefined);
  const text = file === undefined ? undefined : await readProfileText(file, io);
  const request: ProfileRequest = {
    flags: collectFlagValues(args, flags, io),
    ...(text === undefined ? {} : { profile: text }),
    ...(preset === undefined ? {} : { preset }),
    ...(values === undefined || [file, preset, from].some((each) => each !== undefined) ? {} : { values }),
  };
  const sources = profileSources(io.cwd, io.filesRead);
  const configuration = new Configuration(args, io, sources);
  const settings = await configuration.selectVariant(request);
  await configuration.rejectUnusedTables();
  if (!printsIgnored) configuration.noteIgnoredQueues(settings);
  const resolvedRequest = await resolveFlags(
    {
      ...request,
      ...requestSettings(settings),
      onDeprecation: io.deprecations.record,
    },
    sources,
    (note) => io.stderr.write(`${note}\n`),
  );
  const isOverridden = from !== undefined || readInputFlags(args).length > 0;
  if (file !== args.PROFILE && isOverridden) {
    // List the values taken from the implicit profile before loading it, because one of them may cause a flag to be
    // rejected.
    const inheritedValues = describeInherited(readStatedInputs(resolvedRequest, sources));
    if (inheritedValues !== undefined) io.stderr.write(`Inherited from ${defaultProfileFile}: ${inheritedValues}\n`);
  }
  const profile = loadProfile(resolvedRequest, sources);
  if (settings !== undefined) {
    rejectConflicts(settings, profile);
    noteUnusedStoreSettings(settings, profile, io);
  }
  return { profile, request: resolvedRequest };
}

/** The profile file that is read if the arguments name no profile or preset. */
export const defaultProfileFile = 'dedup-planner.yaml';

/**
 * Looks for the default profile in the current directory. Its use is announced on standard error, so that no result
 * depends on a file that the user is unaware of.
 */
function findDefaultProfile({ cwd, stderr }: Io): string | undefined {
  if (!existsSync(resolve(cwd, defaultProfileFile))) return undefined;
  stderr.write(`Using ${defaultProfileFile} from the current directory\n`);
  return defaultProfileFile;
}

/** Reads a profile from a file, or from standard input if the name is `-`. */
async function readProfileText(file: string, io: Io): Promise<ProfileText> {
  return file === '-' ? readStandardInput(io.stdin) : readProfile(file, io.cwd, io.filesRead);
}

/** The profile values from all flags. If `--vary` names an input, any other flag for that input is dropped. */
function collectFlagValues(args: ProfileArguments, commandFlags: readonly FlagValue[], io: Io): readonly FlagValue[] {
  const isVaried = ({ path }: FlagValue): boolean =>
    commandFlags.some((other) => other.flag === '--vary' && mayBeSameInput(other.path, path));
  const given = readInputFlags(args);
  for (const { flag, path } of given.filter(isVaried))
    io.stderr.write(`${printIgnored(flag === '--set' ? `--set ${path}` : flag, '--vary sets this input')}\n`);
  return [...given.filter((flag) => !isVaried(flag)), ...commandFlags];
}
