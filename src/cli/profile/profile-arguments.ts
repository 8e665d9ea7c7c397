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
import { describeInherited } from './inherited-values.ts';
import { resolveFlags } from './native-settings.ts';
import { mayBeSameInput } from '../../profile/short-names.ts';
import {
  Configuration,
  noteUnused,
  refuseConflicts,
  requestSettings,
  type SettingsArguments,
} from './settings-files.ts';

/** What of the arguments makes a profile. */
export interface ProfileArguments extends SettingsArguments, OrderedArguments {
  readonly PROFILE?: string | undefined;
  readonly preset?: string | undefined;
}

/** What a command adds to the arguments. */
interface Additions {
  /** What flags of a command of its own give, such as `--vary`. */
  readonly flags?: readonly FlagValue[];
  /** What counts where neither a file nor a preset is named. */
  readonly values?: ProfileValues;
  /** The command prints a report that names the ignored queues, so standard error need not. */
  readonly printsIgnored?: boolean;
}

/** The profile that the arguments describe: flags over the file over settings over the preset over the defaults. */
export async function profileOf(
  args: ProfileArguments,
  io: Io,
  { flags = [], values, printsIgnored = false }: Additions = {},
): Promise<Profile> {
  const { preset, from } = args;
  const file = args.PROFILE ?? (preset === undefined ? profileHere(io) : undefined);
  const text = file === undefined ? undefined : await profileText(file, io);
  const request: ProfileRequest = {
    flags: flagsOf(args, flags),
    ...(text === undefined ? {} : { profile: text }),
    ...(preset === undefined ? {} : { preset }),
    ...(values === undefined || [file, preset, from].some((each) => each !== undefined) ? {} : { values }),
  };
  const sources = profileSources(io.cwd, io.filesRead);
  const configuration = new Configuration(args, io, sources);
  const settings = await configuration.selectVariant(request, from ?? (args.table && []));
  if (!printsIgnored) configuration.noteIgnored(settings);
  const resolved = await resolveFlags(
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
    // This comes before the loader, which may reject a flag because of an inherited value.
    const inherited = describeInherited(readStatedInputs(resolved, sources));
    if (inherited !== undefined) io.stderr.write(`Inherited from ${usualProfile}: ${inherited}\n`);
  }
  const profile = loadProfile(resolved, sources);
  if (settings !== undefined) {
    refuseConflicts(settings, profile);
    noteUnused(settings, profile, io);
  }
  return profile;
}

/** The profile that counts where none is named. */
export const usualProfile = 'dedup-planner.yaml';

/** Finds it in the current folder, and says so: a number must not come from a file that nobody thought of. */
function profileHere({ cwd, stderr }: Io): string | undefined {
  if (!existsSync(resolve(cwd, usualProfile))) return undefined;
  stderr.write(`Using ${usualProfile} from the current directory\n`);
  return usualProfile;
}

/** The text of a profile in a file, or on standard input as `-`. */
async function profileText(file: string, io: Io): Promise<ProfileText> {
  return file === '-' ? readStandardInput(io.stdin) : readProfile(file, io.cwd, io.filesRead);
}

/** The values that flags give. A varied input replaces its flag. */
function flagsOf(args: ProfileArguments, others: readonly FlagValue[]): readonly FlagValue[] {
  const isVaried = ({ path }: FlagValue): boolean =>
    others.some((other) => other.flag === '--vary' && mayBeSameInput(other.path, path));
  return [...readInputFlags(args).filter((flag) => !isVaried(flag)), ...others];
}
