import { quoteDesign } from '../cost/quote.ts';
import { addListPrices } from '../cost/services.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { isOpen, type Profile } from '../inputs/profile.ts';
import { databaseOf } from '../stores/index.ts';

/** Whether the dedup store has prices. One that only `--cost` has assumed has none that may decide a design. */
export const canPricesDecide = (profile: Profile): boolean =>
  (databaseOf(profile) !== undefined || !isOpen(profile, 'inbox.store')) &&
  profile.inputs.has('workload.throughput') &&
  addListPrices(profile) !== undefined;

/**
 * The whole monthly bill with a design, at the profile's prices or else at the AWS list prices. Undefined if the store
 * has no price, and Infinity if the service has no size that is large enough.
 */
export function estimateBill(context: DesignContext, design: Design): number | undefined {
  const profile = addListPrices(context.profile);
  if (profile?.pricing === undefined) return undefined;
  const priced = profile === context.profile ? context : contextOf(profile);
  const { placement, read } = quoteDesign(priced, design, profile.pricing.service);
  if (placement === undefined && profile.pricing.service.instances.length > 0) return Infinity;
  return Number.isNaN(read('cost.total')) ? undefined : read('cost.total');
}
