import { evaluateProfile, inputDelays, redeliversWithoutEnd } from '../model/index.ts';
import { isTyped, type Profile, precedenceOf } from '../model/inputs.ts';

/**
 * Removes each maximum delay (`horizons.*`) that can be recomputed from inputs with a higher precedence. For example, a
 * user's visibility timeout and delivery limit replace a preset's maximum redelivery delay.
 *
 * The delay is kept if those inputs give no result, or only a lower bound.
 */
export function withoutOutdated(profile: Profile): Profile {
  return inputDelays.reduce((sofar, { id, input: path, metric, alternatives = [], settings = [] }) => {
    const ingredients = [...alternatives, ...settings];
    const weight = precedenceOf(sofar, path);
    // A delay of 0 states that this cause of duplicates does not occur, so there is nothing to recompute.
    const doesNotHappen = sofar.inputs.get(path)?.value === 0;
    // A configuration file's dead-letter retention sets both the delay and its alternative input. If the user overrides
    // the alternative, the delay from the file is out of date too.
    const isOverridden =
      id === 'deadLetter' &&
      sofar.inputs.get(path)?.origin.kind === 'setting' &&
      alternatives.some((each) => isTyped(sofar.inputs.get(each)));
    const isOutweighed = ingredients.some((ingredient) => precedenceOf(sofar, ingredient) > weight);
    if (weight === 0 || doesNotHappen || !(isOverridden || isOutweighed)) return sofar;
    const inputs = new Map(sofar.inputs);
    inputs.delete(path);
    const without = { ...sofar, inputs };
    const isLowerBound = id === 'redelivery' && redeliversWithoutEnd(without);
    return isLowerBound || Number.isNaN(evaluateProfile(without).read(metric)) ? sofar : without;
  }, profile);
}
