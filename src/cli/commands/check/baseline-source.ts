import type { Counterpart } from '../../../gate/index.ts';
import type { PlanOptions } from '../../../model/index.ts';
import type { FlagValue } from '../../../profile/index.ts';
import type { SettingsVariant } from '../../../tools/settings/index.ts';
import type { Service } from '../../gate/fleet-files.ts';
import type { Revision } from '../../gate/revision/revision.ts';
import type { SettingsArguments } from '../../profile/settings-files.ts';
import type { DirectoryPair } from './baseline-directory.ts';

export interface BaselineSource {
  /** Present if `--baseline` names a directory or a git revision. */
  readonly directories?: DirectoryPair;
  readonly revision?: Revision | undefined;
  /** The earlier path of each renamed profile. Both are absolute, and in the current tree. */
  readonly renames?: ReadonlyMap<string, string>;
  /** The files under `extends` that git ignores, which the baseline has taken from the working tree so far. */
  readonly borrowed?: ReadonlySet<string>;
  /** The services without a profile that `--from` finds in a baseline directory, by name. */
  readonly services?: ReadonlyMap<string, Service>;
  /** @param variant the queue or consumer that the profile is checked with */
  readonly find: (profile: string | undefined, variant?: SettingsVariant) => Promise<Counterpart>;
}

export interface BaselineRequest {
  readonly operand: string | undefined;
  /** The git revision that the operand names, if it names one. */
  readonly revision: Revision | undefined;
  /** The files that will be compared. */
  readonly profiles: readonly string[];
  /** The arguments that selected them. */
  readonly operands?: readonly string[];
  /** The flags of the run. Only those that select prices apply to the baseline; the others are changes to judge. */
  readonly flags: readonly FlagValue[];
  readonly planning?: PlanOptions;
  /** The `--from` arguments. They are also read in a baseline directory, or every setting would count as a change. */
  readonly settings?: SettingsArguments;
}
