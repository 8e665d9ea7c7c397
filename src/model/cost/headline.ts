import { publishesOnly } from '../delivery/relay.ts';
import { headlineFigures } from '../evaluation/causes.ts';
import { isDatabaseServer } from '../inputs/prices.ts';
import { type Profile, text } from '../inputs/profile.ts';
import type { PlanSnapshot } from '../results/diff.ts';
import { billing } from './billing-figures.ts';

type PriceMetric = 'cost.monthly' | 'cost.usageMonthly';

/**
 * The metric that a report leads with. The change in the bill depends on where the effect leaves off between two
 * instance sizes, so it means something only for an instance that the user has.
 */
export function headlineMetric(profile: Profile): PriceMetric {
  const service = profile.pricing?.service;
  const isStated = text(profile, 'cost.existing.instance') !== undefined;
  return isStated && (service === undefined || isDatabaseServer(service)) ? 'cost.monthly' : 'cost.usageMonthly';
}

const producerFigures = ['cost.monthly', 'duplicates.total', 'outbox.bytes', 'outbox.walPerSecond'];

/** The default metrics of JSON and CSV, led by the share where that is the headline and can differ from `cost.monthly`. */
export function listUsualMetrics(profile: Profile): readonly string[] {
  const hasShare = profile.pricing !== undefined && billing[profile.pricing.service.billing].usage !== undefined;
  const figures = publishesOnly(profile) ? producerFigures : headlineFigures;
  return hasShare ? [...new Set([headlineMetric(profile), ...figures])] : figures;
}

/** The price on which two versions are compared. A plan of an early release has no share. */
export function chooseComparedMetric(sides: readonly Pick<PlanSnapshot, 'profile' | 'figures'>[]): PriceMetric {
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
