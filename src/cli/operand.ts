import { plan, type Plan } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import { InputError, loadProfile, type ProfileSources, type ProfileText } from '../profile/index.ts';
import { readSavedPlan, type SavedPlan } from '../gate/index.ts';
import { readProfile, readStandardInput } from '../files/profile-files.ts';
import type { SettingsLayer } from '../settings/index.ts';
import type { Io } from './io.ts';

/** What `diff` and `--baseline` take: a profile or a preset with its plan, or a plan that was saved as JSON. */
export type PlanOperand =
  | { readonly kind: 'planned'; readonly name: string; readonly profile: Profile; readonly plan: Plan }
  | { readonly kind: 'saved'; readonly name: string; readonly profile: Profile; readonly saved: SavedPlan };

const presetPrefix = 'preset:';

/**
 * Reads `preset:NAME`, a profile, a saved plan, or either of these from standard input (`-`).
 * @param settings what configuration files say below a profile and above a preset; a saved plan has its own
 * @throws InputError when it cannot be read, or is a plan of a form that this version does not know.
 */
export async function readOperand(
  operand: string,
  io: Io,
  sources: ProfileSources,
  settings?: SettingsLayer,
): Promise<PlanOperand> {
  if (operand.startsWith(presetPrefix)) {
    const preset = operand.slice(presetPrefix.length);
    const profile = loadProfile({ preset, ...(settings && { settings }) }, sources);
    return { kind: 'planned', name: operand, profile, plan: plan(profile) };
  }
  return operandOf(
    operand === '-' ? await readStandardInput(io.stdin) : readProfile(operand, io.cwd, io.filesRead, presetPrefix),
    io,
    sources,
    settings,
  );
}

/** The operand that a text is. */
export function operandOf(text: ProfileText, io: Io, sources: ProfileSources, settings?: SettingsLayer): PlanOperand {
  const { name } = text;
  const reading = readSavedPlan(text.text);
  if (reading === undefined) {
    const profile = loadProfile(
      { profile: text, onDeprecation: io.deprecations.record, ...(settings && { settings }) },
      sources,
    );
    return { kind: 'planned', name, profile, plan: plan(profile) };
  }
  if (reading.ok) return { kind: 'saved', name, profile: reading.document.profile, saved: reading.document };
  const { message, expected } = reading;
  throw new InputError([
    { place: name, message, expected, example: 'dedup-planner plan --format json --output plan.json' },
  ]);
}
