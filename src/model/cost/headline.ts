import { publishesOnly } from '../delivery/relay.ts';
import { headlineFigures } from '../evaluation/causes.ts';
import { isDatabaseServer } from '../inputs/prices.ts';
import { choice, type Profile, text } from '../inputs/profile.ts';
import type { PlanSnapshot } from '../results/diff.ts';
import { findStore, keysAreSeparate, storeOf } from '../stores/index.ts';
import { billing } from './billing-figures.ts';

type PriceMetric = 'cost.monthly' | 'cost.usageMonthly';

/** Nothing else uses the rest of such a store's nodes. The keys of a call go into a SQL database that already runs. */
function holdsOnlyKeys(profile: Profile): boolean {
  if (!keysAreSeparate(profile)) return false;
  const [store, effect] = [storeOf(profile), text(profile, 'effect.system')];
  if (findStore(effect) === store) return false;
  return store.medium === 'memory' || (effect !== undefined && choice(profile, 'effect.kind') !== 'external-call');
}

/**
 * The price of a design in a store that also has other work. The change in the bill depends on where the effect leaves off between two
 * instance sizes, so it means something only for an instance that the user has.
 */
function chooseSharedMetric(profile: Profile): PriceMetric {
  const service = profile.pricing?.service;
  const isStated = text(profile, 'cost.existing.instance') !== undefined;
  return isStated && (service === undefined || isDatabaseServer(service)) ? 'cost.monthly' : 'cost.usageMonthly';
}

/** The metric that a report leads with. */
export const headlineMetric = (profile: Profile): PriceMetric =>
  holdsOnlyKeys(profile) ? 'cost.monthly' : chooseSharedMetric(profile);

const producerFigures = ['cost.monthly', 'duplicates.total', 'outbox.bytes', 'outbox.walPerSecond'];

/** The default metrics of JSON and CSV, led by the share where it can differ from `cost.monthly` and no instance is stated. */
export function listUsualMetrics(profile: Profile): readonly string[] {
  const hasShare = profile.pricing !== undefined && billing[profile.pricing.service.billing].usage !== undefined;
  const figures = publishesOnly(profile) ? producerFigures : headlineFigures;
  return hasShare ? [...new Set([chooseSharedMetric(profile), ...figures])] : figures;
}

/** The price on which one version is compared with the other. A plan of an early release has no share. */
export function chooseComparedMetric(
  side: Profile,
  sides: readonly Pick<PlanSnapshot, 'profile' | 'figures'>[],
): PriceMetric {
  if (holdsOnlyKeys(side)) return 'cost.monthly';
  const priced = sides.filter(({ figures }) => figures.has('cost.monthly'));
  const hasShares = priced.every(({ figures }) => figures.has('cost.usageMonthly'));
  return hasShares && priced.some(({ profile }) => headlineMetric(profile) === 'cost.usageMonthly')
    ? 'cost.usageMonthly'
    : 'cost.monthly';
}

/** Which of the two prices of a design leads; null if it is unknown. */
export function chooseHeadline(
  profile: Profile,
  { monthly, usageMonthly }: { readonly monthly?: number | null; readonly usageMonthly?: number | null },
): number | null {
  return (headlineMetric(profile) === 'cost.monthly' ? monthly : usageMonthly) ?? null;
}
