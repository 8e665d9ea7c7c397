import { evaluateProfile, inputDelays, redeliversWithoutEnd } from '../model/index.ts';
import { isTyped, type Profile, precedenceOf } from '../model/inputs.ts';

/**
 * The profile without the horizons that follow from ingredients which a weightier voice stated: they are worked out anew.
 * One that could not be worked out from them stays.
 */
export function withoutOutdated(profile: Profile): Profile {
  return inputDelays.reduce((sofar, { id, input: path, metric, alternatives = [], settings = [] }) => {
    const ingredients = [...alternatives, ...settings];
    const weight = precedenceOf(sofar, path);
    // What does not happen here does not follow from anything.
    const doesNotHappen = sofar.inputs.get(path)?.value === 0;
    // The retention of a dead-letter queue is read into both inputs, so overriding it must replace both.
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
