import { isDatabaseServer } from '../inputs/prices.ts';
import { type Profile, text } from '../inputs/profile.ts';

/**
 * The metric that a report leads with. The change in the bill depends on where the effect leaves off between two
 * instance sizes, so it means something only for an instance that the user has.
 */
export function headlineMetric(profile: Profile): 'cost.monthly' | 'cost.usageMonthly' {
  const service = profile.pricing?.service;
  const isStated = text(profile, 'cost.existing.instance') !== undefined;
  return isStated && (service === undefined || isDatabaseServer(service)) ? 'cost.monthly' : 'cost.usageMonthly';
}

/** Which of the two prices of a design leads; null if it is unknown. */
export function chooseHeadline(
  profile: Profile,
  { monthly, usageMonthly }: { readonly monthly?: number | null; readonly usageMonthly?: number | null },
): number | null {
  return (headlineMetric(profile) === 'cost.monthly' ? monthly : usageMonthly) ?? null;
}
