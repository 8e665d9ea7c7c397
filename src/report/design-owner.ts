import type { Plan } from '../model/index.ts';
import { isFromPreset } from '../model/inputs.ts';

/** Whether the reviewed design comes from a built-in preset, so that the user has not said that it is theirs. */
const hasPresetDesign = ({ profile, review }: Plan): boolean =>
  review !== undefined && isFromPreset(profile, review.input);

/** What a sentence calls the reviewed design. */
export const nameReviewed = (plan: Plan): string => (hasPresetDesign(plan) ? "the preset's design" : 'your design');

/** The prefix of the reviewed design in a table. */
export const labelReviewed = (plan: Plan): string => (hasPresetDesign(plan) ? 'preset: ' : 'yours: ');
