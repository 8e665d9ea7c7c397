import { plan, type Plan } from '../model/index.ts';
import { type Profile, withValues } from '../model/inputs.ts';
import { detachPreset } from './embedded-presets.ts';
import { InputError, loadProfile, type ProfileSources, type ProfileText } from './index.ts';
import { type Difference, listDifferences } from './pins.ts';

/**
 * Plans the text of a profile that is about to be saved, and lists how the results differ from the original plan.
 * Comparing the inputs would not be enough: the model treats a value differently if it comes from a flag, a file or a
 * preset.
 */
export function compareCopy(original: Plan, profile: ProfileText, sources: ProfileSources): readonly Difference[] {
  try {
    return listDifferences(original, plan(loadProfile({ profile }, sources), { details: false }));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return error.faults.map(({ message }) => ({ text: `is rejected (${message})` }));
  }
}

/**
 * Changes that can make a saved profile reproduce the original plan, each with a note for the user. They are needed
 * because a flag overrides some values that the same input in a file does not. A repair is kept only if it reduces the
 * differences.
 */
const repairs: readonly (readonly [note: string, repair: (profile: Profile) => Profile])[] = [
  [
    'Not saved: inbox.measured.bytes, because in a profile the measurement would override your row size.',
    (profile) => withValues(profile, { 'inbox.measured.bytes': undefined }),
  ],
  ['The values of the preset are copied, because extending it would change the plan.', detachPreset],
];

/** Scores the differences. An added or dropped warning counts half as much as any other, such as a changed size. */
const weigh = (differences: readonly Difference[]): number =>
  differences.reduce((sum, { isWarning }) => sum + (isWarning ? 1 : 2), 0);

interface Copy {
  readonly profile: Profile;
  /** The notes of the repairs that were made. */
  readonly notes: readonly string[];
  /** The differences that remain. */
  readonly differences: readonly Difference[];
}

/** Applies the repairs that bring the plan of the saved profile closer to the original plan. */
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
