import { plan, type Plan } from '../model/index.ts';
import { type Profile, withValues } from '../model/inputs.ts';
import { detachPreset } from './embedded-presets.ts';
import { InputError, loadProfile, type ProfileSources, type ProfileText } from './index.ts';
import { type Difference, listDifferences } from './pins.ts';

/** How a written profile answers differently. The model treats a value by its origin, so only planning it tells. */
export function compareCopy(original: Plan, profile: ProfileText, sources: ProfileSources): readonly Difference[] {
  try {
    return listDifferences(original, plan(loadProfile({ profile }, sources), { details: false }));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return error.faults.map(({ message }) => ({ text: `is rejected (${message})` }));
  }
}

/** A flag can override values that a key of a profile cannot. Each repair is made only if it brings the answer closer. */
const repairs: readonly (readonly [note: string, repair: (profile: Profile) => Profile])[] = [
  [
    'Not saved: inbox.measured.bytes, because in a profile the measurement would override your row size.',
    (profile) => withValues(profile, { 'inbox.measured.bytes': undefined }),
  ],
  ['The values of the preset are copied, because extending it would change the plan.', detachPreset],
];

/** Other figures are worse than another warning. */
const weigh = (differences: readonly Difference[]): number =>
  differences.reduce((sum, { isWarning }) => sum + (isWarning ? 1 : 2), 0);

interface Copy {
  readonly profile: Profile;
  /** What was changed to keep the answer. */
  readonly notes: readonly string[];
  /** The differences that remain. */
  readonly differences: readonly Difference[];
}

/** The profile to write, so that its file gives the same answer. */
export function repairCopy(original: Profile, compare: (profile: Profile) => readonly Difference[]): Copy {
  let copy: Copy = { profile: original, notes: [], differences: compare(original) };
  for (const [note, repair] of repairs) {
    if (copy.differences.length === 0) break;
    const profile = repair(copy.profile);
    const differences = compare(profile);
    if (weigh(differences) < weigh(copy.differences)) copy = { profile, notes: [...copy.notes, note], differences };
  }
  return copy;
}
