import { sensitivityOf as analyze } from '../model/explore.ts';
import { plan as planProfile } from '../model/index.ts';
import { copyProfile } from '../model/inputs.ts';

/**
 * Computes the metrics, the recommendation and the findings of a profile. The same profile gives the same plan.
 * `designs`, `corrected`, `provisioning`, `onQueue`, `recommendation.flipPoints`, `cost.services` and the outcomes
 * under `missing` are computed when they are first read.
 */
export const plan: typeof planProfile = (profile, options) => planProfile(copyProfile(profile), options);

/** How much each input with a range contributes to the uncertainty of these metrics. */
export const sensitivityOf: typeof analyze = (profile, ...rest) => analyze(copyProfile(profile), ...rest);
