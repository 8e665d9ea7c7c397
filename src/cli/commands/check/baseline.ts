import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { displayName, readProfile } from '../../../files/profile-files.ts';
import { type Counterpart, noBaseline } from '../../../gate/index.ts';
import type { PlanOptions } from '../../../model/index.ts';
import type { Profile } from '../../../model/inputs.ts';
import { type FlagValue, InputError, type ProfileSources } from '../../../profile/index.ts';
import { renewBaseline } from '../../../report/plan/snapshot.ts';
import type { SettingsLayer } from '../../../tools/settings/index.ts';
import type { DirectoryPair } from './baseline-directory.ts';
import type { Io } from '../../io.ts';
import { type OperandOptions, type OperandText, parseOperand, readOperandText } from '../../gate/operand.ts';
import { resolveKey } from '../../../profile/short-names.ts';

export interface BaselineSource {
  /** Present if `--baseline` names a directory. */
  readonly directories?: DirectoryPair;
  /** The earlier path of each renamed profile. Both are absolute, and in the current tree. */
  readonly renames?: ReadonlyMap<string, string>;
  /** @param settings what `--from` says in the baseline directory */
  readonly find: (profile: string | undefined, settings?: SettingsLayer) => Counterpart;
}

export interface BaselineRequest {
  readonly operand: string | undefined;
  /** The files that will be compared. */
  readonly profiles: readonly string[];
  /** The arguments that selected them. */
  readonly operands?: readonly string[];
  /** The flags of the run. Only those that select prices apply to the baseline; the others are changes to judge. */
  readonly flags: readonly FlagValue[];
  readonly planning?: PlanOptions;
}

/**
 * Reads `--baseline`: one plan or profile for everything that is planned, or a directory with a counterpart of each
 * profile, such as a checkout of the main branch.
 * @throws InputError if it does not exist, matches no profile, or is a single plan that cannot be read.
 */
export async function openBaseline(
  { operand, profiles, operands = [], flags, planning }: BaselineRequest,
  io: Io,
  sources: ProfileSources,
): Promise<BaselineSource> {
  if (operand === undefined) return { find: () => noBaseline };
  const prices = flags.filter(({ path }) => resolveKey(path) === 'cost.service' || resolveKey(path) === 'cost.prices');
  const options: OperandOptions = { io, sources, prices, ...(planning && { planning }) };
  const path = resolve(io.cwd, operand);
  const isPath = operand !== '-' && !operand.includes(':');
  if (isPath && !existsSync(path)) throw reportMissing(operand);
  if (operand !== '-' && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) {
    // Globbing would otherwise slow down every `plan` that has a budget.
    const { findRenames, matchDirectory, movePath } = await import('./baseline-directory.ts');
    const directories = matchDirectory(operand, profiles, io);
    const renames = findRenames(directories, profiles, operands, io);
    return {
      directories,
      renames,
      find: (profile, settings) => {
        const own = profile === undefined ? undefined : resolve(io.cwd, profile);
        const earlier = renames.get(own ?? '');
        const file = own === undefined ? undefined : movePath(earlier ?? own, directories.head, path);
        const counterpart = readCounterpart(path, file, { ...options, ...(settings && { settings }) });
        const isRenamed = earlier !== undefined && counterpart.kind === 'plan';
        return isRenamed ? { ...counterpart, renamedFrom: displayName(earlier, io.cwd) } : counterpart;
      },
    };
  }
  const single = planBaseline(await readOperandText(operand, io), options);
  return { find: () => single };
}

const reportMissing = (operand: string): InputError =>
  new InputError([
    {
      place: '--baseline',
      given: operand,
      message: `${operand} does not exist`,
      expected: 'a checkout of the base branch, a profile, preset:NAME or a saved JSON plan',
      example: 'git worktree add --detach .base main',
    },
  ]);

/** The counterpart to judge this profile against. */
export const renewCounterpart = (counterpart: Counterpart, head: Profile): Counterpart =>
  counterpart.kind === 'plan'
    ? {
        kind: 'plan',
        ...renewBaseline(counterpart, head),
        ...(counterpart.renamedFrom !== undefined && { renamedFrom: counterpart.renamedFrom }),
      }
    : counterpart;

const markNew = (reason: string): Counterpart => ({ kind: 'missing', outcome: 'new', reason });

export function markInvalid({ faults: [fault] }: InputError): Counterpart {
  const reason = fault === undefined ? 'unknown error' : `${fault.place}: ${fault.message}`;
  return { kind: 'missing', outcome: 'new', reason, isInvalid: true };
}

function readCounterpart(base: string, path: string | undefined, options: OperandOptions): Counterpart {
  const { cwd, filesRead } = options.io;
  if (path === undefined) {
    return markNew(`${displayName(base, cwd)} can only be matched with profiles under the current directory`);
  }
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    return markNew(`there is no ${displayName(path, cwd)} to compare with yet`);
  }
  try {
    return planBaseline(readProfile(path, cwd, filesRead), options);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return markInvalid(error);
  }
}

/** The service of `--cost` may not run the store that the baseline used. Its other metrics must still be compared. */
function planBaseline(text: OperandText, options: OperandOptions): Counterpart {
  try {
    return { kind: 'plan', ...parseOperand(text, options) };
  } catch (error) {
    if (!(error instanceof InputError) || !options.prices.some(({ path }) => resolveKey(path) === 'cost.service'))
      throw error;
    return planBaseline(text, { ...options, prices: options.prices.filter(({ path }) => path !== 'cost.service') });
  }
}
