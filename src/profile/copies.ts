import { plan, type Plan, planBriefly } from '../model/index.ts';
import { type Profile, withValues } from '../model/inputs.ts';
import { detachPreset } from './embedded-presets.ts';
import { InputError, loadProfile, type ProfileRequest, type ProfileSources } from './index.ts';
import { nameKey } from './input-names.ts';
import { type Difference, listDifferences, type Pin } from './pins.ts';

/**
 * Plans the text of a profile that is about to be saved, and lists how the results differ from the original plan.
 * Comparing the inputs would not be enough: the model treats a value differently if it comes from a flag, a file or a
 * preset.
 */
function compareCopy(original: Plan, request: ProfileRequest, sources: ProfileSources): readonly Difference[] {
  try {
    return listDifferences(original, planBriefly(loadProfile(request, sources)));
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

interface RepairedProfile {
  readonly profile: Profile;
  /** The notes of the repairs that were made. */
  readonly notes: readonly string[];
  /** The differences that remain. */
  readonly differences: readonly Difference[];
}

/** Applies the repairs that bring the plan of the saved profile closer to the original plan. */
function repairCopy(original: Profile, compare: (profile: Profile) => readonly Difference[]): RepairedProfile {
  let copy: RepairedProfile = { profile: original, notes: [], differences: compare(original) };
  for (const [note, repair] of repairs) {
    if (copy.differences.length === 0) break;
    const profile = repair(copy.profile);
    const differences = compare(profile);
    if (weigh(differences) < weigh(copy.differences)) copy = { profile, notes: [...copy.notes, note], differences };
  }
  return copy;
}

/** The inputs of a profile that is written out, with the planner's choices that it states as well. */
export interface Copy extends RepairedProfile {
  readonly pins: readonly Pin[];
}

/**
 * Copies a profile with the pins of its plan, and checks that planning the copy gives the same result. A pin that would
 * change the result is left out, with a note.
 */
export function copyProfile(
  stated: Profile,
  listWanted: (planned: Plan) => readonly Pin[],
  print: (profile: Profile, pins: readonly Pin[]) => ProfileRequest,
  sources: ProfileSources,
): Copy {
  const original = plan(stated, { details: false, unused: false, trials: false });
  const wanted = listWanted(original);
  const compare = (profile: Profile, pins: readonly Pin[]): readonly Difference[] =>
    compareCopy(original, print(profile, pins), sources);
  if (compare(stated, wanted).length === 0) return { profile: stated, pins: wanted, notes: [], differences: [] };
  const { profile, notes: repairNotes, differences } = repairCopy(stated, (each) => compare(each, []));
  const [pins, notes]: [Pin[], string[]] = [[], [...repairNotes]];
  for (const pin of wanted) {
    const changes = compare(profile, [...pins, pin])
      .map(({ text }) => text)
      .filter((change) => differences.every(({ text }) => text !== change));
    if (changes.length === 0) pins.push(pin);
    else notes.push(`Not pinned: ${nameKey(pin.path)} (${pin.value}). Setting it ${changes.join(' and ')}.`);
  }
  return { profile, pins, notes, differences: compare(profile, pins) };
}
