import type { DuplicateCause } from '../delivery/delays.ts';
import { usesOutbox } from '../delivery/relay.ts';
import { resendsNothing, findSystemWithoutIdempotence } from '../delivery/resends.ts';
import { removesRetries } from '../delivery/retries.ts';
import { hasProviderKey } from '../designs/condition.ts';
import { canReplay } from '../designs/setup.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { guaranteeSecondEffect } from '../designs/second-effect.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { classifyEffect } from '../inputs/effect.ts';
import { memoizeBy } from '../inputs/memoize.ts';
import { choice, type Profile, readOptionalChoice } from '../inputs/profile.ts';
import type { Guarantee } from '../results/protection.ts';

/** From the strongest to the weakest. */
export const guarantees: readonly Guarantee[] = ['full', 'separate-store', 'partial', 'reconciled', 'none'];

/**
 * The causes of duplicates that can occur with this profile and that the design does not remove, whether or not their
 * rate is known. In `passes`, `all` means that every duplicate of a cause reaches the effect.
 */
export function unhandledCauses(profile: Profile, { passes, assumesIdempotence }: Design): readonly DuplicateCause[] {
  if (passes === undefined) return [];
  const causes: DuplicateCause[] = [];
  if (passes.redelivery === 'all') causes.push('redelivery');
  if (
    passes.producerRetry === 'all' &&
    assumesIdempotence?.(profile) !== true &&
    !(removesRetries(profile) && findSystemWithoutIdempotence(profile) === undefined)
  ) {
    causes.push('producerRetry');
  }
  if (passes.upstreamResend === 'all' && resendsNothing(profile) === undefined) causes.push('upstreamResend');
  if (passes.outboxRelay === 'all' && usesOutbox(profile)) causes.push('outboxRelay');
  return causes;
}

/** How well a design protects the first effect, provided that its conditions are met. */
export const guaranteeOf = ({ profile }: DesignContext, design: Design): Guarantee => findGuarantee(profile, design);

const findGuarantee = memoizeBy((profile, design: Design): Guarantee => {
  if (toleratesDuplicates(profile)) return hasSeparateKeys(profile, design) ? 'separate-store' : 'full';
  const own = design.guarantee?.(profile);
  if (own !== undefined) return own;
  if ((design.passes?.redelivery ?? 'all') === 'all') return 'none';
  if (unhandledCauses(profile, design).length > 0) return 'partial';
  return hasSeparateKeys(profile, design) ? 'separate-store' : 'full';
});

/**
 * Whether a failover of the handler's database loses writes whose messages the source cannot replay. No design prevents
 * that, so it lowers the reported guarantee, but plays no part in the choice of a design.
 */
export function losesWritesInFailover(profile: Profile): boolean {
  return (
    profile.systems?.effect?.requires?.some(({ needsReplay }) => needsReplay) === true &&
    [choice(profile, 'effect.kind'), readOptionalChoice(profile, 'effect.then')]
      .map(classifyEffect)
      .includes('write') &&
    choice(profile, 'effect.harm') !== 'none' &&
    !canReplay(profile)
  );
}

/** The weakest guarantee of the handler's effects and of their database, which is the one that a plan reports. */
export function guaranteeHandler(context: DesignContext, design: Design): Guarantee {
  const all = [guaranteeOf(context, design), guaranteeSecondEffect(context.profile, design)];
  if (losesWritesInFailover(context.profile)) all.push('separate-store');
  return guarantees.findLast((each) => all.includes(each)) ?? 'none';
}

/**
 * Ranks a design by its guarantee: 0 is the strongest. The rank is the index in `guarantees`, and fractions order the
 * designs that have the same guarantee.
 */
export function weaknessOf(context: DesignContext, design: Design): number {
  const guarantee = guaranteeOf(context, design);
  // If the external service accepts an idempotency key, a claim ranks behind a design that sends that key. A claim
  // repeats every call that a crash interrupts, while the key fails only for duplicates that arrive after it has
  // expired.
  if (guarantee === 'separate-store' && hasTable(design, 'claims') && hasProviderKey(context.profile))
    return guarantees.indexOf('reconciled') - 0.25;
  // With keys in a separate store, stored offsets rank first, because they still commit with the effect. A claim is
  // next, because it loses no message in a crash, unlike a key that is written only once.
  const advantage =
    guarantee === 'separate-store'
      ? Number(hasTable(design, 'offsets')) / 2 + Number(hasTable(design, 'claims')) / 4
      : 0;
  // A design that stops some redeliveries, as with the external service's idempotency key, leaves less to reconcile.
  const isMitigated = guarantee === 'reconciled' && design.passes?.redelivery !== 'all';
  return guarantees.indexOf(guarantee) - (isMitigated ? 0.5 : advantage);
}
