import { readProfile, readStandardInput } from '../../files/profile-files.ts';
import { readSavedPlan } from '../../gate/index.ts';
import { assessProtection, plan, type PlanOptions, type PlanSnapshot } from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import {
  type FlagValue,
  InputError,
  loadProfile,
  type ProfileRequest,
  type ProfileSources,
  type ProfileText,
} from '../../profile/index.ts';
import { snapshotPlan, snapshotSavedPlan } from '../../report/plan/snapshot.ts';
import type { SettingsVariant } from '../../tools/settings/index.ts';
import type { Io } from '../io.ts';
import { loadWithNativeSettings } from '../profile/native-settings.ts';
import { rejectConflicts, requestSettings } from '../profile/settings-files.ts';

/** What `diff` and `--baseline` take: the text of a profile or saved plan, or a preset. */
export type OperandText = ProfileText | { readonly name: string; readonly preset: string };

export interface OperandOptions {
  readonly io: Io;
  readonly sources: ProfileSources;
  /** `--cost` and `--prices`. */
  readonly prices: readonly FlagValue[];
  /**
   * Selects the values from configuration files, which override a preset and are overridden by a profile. It is not
   * called for a saved plan, which already contains its inputs.
   */
  readonly selectSettings: (request: ProfileRequest) => Promise<SettingsVariant | undefined>;
  readonly planning?: PlanOptions;
  /** The input flags of the run, for the side that they change. They include the prices. */
  readonly edits?: Edits | undefined;
}

export interface Edits {
  readonly request: Pick<ProfileRequest, 'flags' | 'preset'>;
  /** Receives the notes on how the flags were read. */
  readonly onNote: (note: string) => void;
}

/** @throws InputError if `--preset` would replace the preset that an argument names. */
export function rejectSecondPreset(named: string | undefined, given: string | undefined): void {
  if (given === undefined || given === named) return;
  const message = `cannot be combined with preset:${named}`;
  throw new InputError([{ place: '--preset', given, message, expected: 'one preset for each plan' }]);
}

const presetPrefix = 'preset:';

/**
 * Reads `preset:NAME`, a file, or standard input (`-`).
 * @throws InputError if it cannot be read.
 */
export async function readOperandText(operand: string, io: Io): Promise<OperandText> {
  if (operand.startsWith(presetPrefix)) return { name: operand, preset: operand.slice(presetPrefix.length) };
  return operand === '-' ? readStandardInput(io.stdin) : readProfile(operand, io.cwd, io.filesRead, presetPrefix);
}

/**
 * Plans a profile or preset, or opens a saved plan.
 * @throws InputError if it is invalid, or is a plan in a format that this version does not know.
 */
export async function parseOperand(text: OperandText, options: OperandOptions): Promise<PlanSnapshot> {
  const { io, sources, prices, selectSettings, planning, edits } = options;
  const { name } = text;
  const load = async (request: ProfileRequest): Promise<Profile> =>
    edits ? loadWithNativeSettings(request, sources, edits.onNote) : loadProfile(request, sources);
  const common = { flags: prices, ...edits?.request, onDeprecation: io.deprecations.record };
  const reading = 'preset' in text ? undefined : readSavedPlan(text.text);
  if (reading === undefined) {
    if ('preset' in text) rejectSecondPreset(text.preset, common.preset);
    const request = { ...common, ...('preset' in text ? { preset: text.preset } : { profile: text }) };
    const variant = await selectSettings(request);
    const profile = await load({ ...request, ...requestSettings(variant) });
    if (variant !== undefined) rejectConflicts(variant, profile);
    return snapshotPlan(name, plan(profile, planning));
  }
  if (reading.ok) {
    const saved = snapshotSavedPlan(name, reading.document);
    return edits
      ? snapshotPlan(name, plan(await load({ ...common, base: saved.profile }), planning))
      : reprice(saved, options);
  }
  const { message, expected } = reading;
  throw new InputError([
    { place: name, message, expected, example: 'dedup-planner plan service.yaml --format json --output plan.json' },
  ]);
}

const isCost = ([id]: readonly [string, unknown]): boolean => id.startsWith('cost.');

/**
 * Recomputes the costs of a saved plan with `--cost` and `--prices`, so that both plans of a comparison use the same
 * prices. The other metrics keep their saved values.
 */
function reprice(saved: PlanSnapshot, { prices, sources }: OperandOptions): PlanSnapshot {
  if (prices.length === 0) return saved;
  const { profile, figures, selected, verdict } = plan(loadProfile({ flags: prices, base: saved.profile }, sources));
  const replaceCosts = <Value>(
    kept: Iterable<[string, Value]>,
    priced: Iterable<[string, Value]>,
  ): Map<string, Value> => new Map([...[...kept].filter((entry) => !isCost(entry)), ...[...priced].filter(isCost)]);
  return {
    ...saved,
    profile: { ...profile, inputs: replaceCosts(saved.profile.inputs, profile.inputs) },
    figures: replaceCosts(saved.figures, figures),
    // The cloud service named by `--cost` can change the dedup store, so the guarantee and risks are assessed again.
    protection: assessProtection({ profile, selected, verdict }),
  };
}
