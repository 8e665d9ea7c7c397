import { evaluateProfile, inputDelays, redeliversWithoutEnd } from '../model/index.ts';
import { isUserEntered, type Profile, precedenceOf } from '../model/inputs.ts';

/**
 * Removes each maximum delay (`horizons.*`) that can be recomputed from inputs with a higher precedence. For example, a
 * user's visibility timeout and delivery limit replace a preset's maximum redelivery delay.
 *
 * The delay is kept if those inputs give no result, or only a lower bound.
 */
export function withoutOutdatedDelays(profile: Profile): Profile {
  return inputDelays.reduce((current, { id, input: path, metric, alternatives = [], settings = [] }) => {
    const sourceInputs = [...alternatives, ...settings];
    const precedence = precedenceOf(current, path);
    // A delay of 0 states that this cause of duplicates does not occur, so there is nothing to recompute.
    const doesNotHappen = current.inputs.get(path)?.value === 0;
    // A configuration file's dead-letter retention sets both the delay and its alternative input. If the user overrides
    // the alternative, the delay from the file is out of date too.
    const isOverridden =
      id === 'deadLetter' &&
      current.inputs.get(path)?.origin.kind === 'setting' &&
      alternatives.some((each) => isUserEntered(current.inputs.get(each)));
    const isOutranked = sourceInputs.some((sourceInput) => precedenceOf(current, sourceInput) > precedence);
    if (precedence === 0 || doesNotHappen || !(isOverridden || isOutranked)) return current;
    const inputs = new Map(current.inputs);
    inputs.delete(path);
    const withoutDelay = { ...current, inputs };
    const isLowerBound = id === 'redelivery' && redeliversWithoutEnd(withoutDelay);
    return isLowerBound || Number.isNaN(evaluateProfile(withoutDelay).read(metric)) ? current : withoutDelay;
  }, profile);
}
