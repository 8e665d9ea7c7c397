import { makesInfeasible } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { isCandidate } from '../designs/choices.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { allDesigns } from '../designs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import { measureTables } from '../plan/headline.ts';
import { type Configuration, reconfigure } from '../recommend/configuration.ts';
import { deployDesign } from '../recommend/deployment.ts';
import { compareWith } from '../recommend/review.ts';
import type { Headline } from '../results/headline.ts';
import { findFirstChange } from './first-change.ts';

/** The designs at one throughput. They are named by what they store, so variants with the same tables count once. */
export interface SizeStep {
  readonly rate: number;
  readonly recommended: string;
  /** Those that protect as well as the recommended one and exceed no limit. */
  readonly safe: ReadonlyMap<string, Headline>;
}

export interface SizeCurves {
  readonly steps: readonly SizeStep[];
  /** The rates from which another design is recommended. */
  readonly changes: readonly Omit<SizeStep, 'safe'>[];
}

function measure(context: DesignContext, design: Design): Headline {
  const get = (id: string): { readonly value: number } | undefined => {
    const value = context.value(id);
    return value === undefined ? undefined : { value };
  };
  return measureTables({ profile: context.profile, figures: { get } }, design);
}

const nameRecommended = ({ context, choice }: Configuration): string => measure(context, choice.recommended).design;

function listSafe({ context, choice: { recommended } }: Configuration): SizeStep['safe'] {
  const safe = new Map<string, Headline>();
  for (const design of new Set([recommended, ...allDesigns.filter((each) => isCandidate(context, each))])) {
    const { design: name, size } = measure(context, design);
    if (!size?.value || safe.has(name)) continue;
    if (design !== recommended && compareWith(context, design, recommended)?.step !== 'cost') continue;
    const own = deployDesign(context, design).context;
    if (!listChecks(own.profile, design).some((check) => makesInfeasible(own, check)))
      safe.set(name, measure(own, design));
  }
  return safe;
}

/**
 * Sizes the safe designs at each of these ascending rates. It only decides and sizes, because a whole plan per rate
 * would be too slow for a slider.
 */
export function traceSizes(profile: Profile, rates: readonly number[]): SizeCurves {
  const configureAt = (rate: number): Configuration => reconfigure(profile, { 'workload.throughput': rate });
  const nameAt = (rate: number): string => nameRecommended(configureAt(rate));
  const steps = rates.map((rate): SizeStep => {
    const configuration = configureAt(rate);
    return { rate, recommended: nameRecommended(configuration), safe: listSafe(configuration) };
  });
  const listChanges = (from: Omit<SizeStep, 'safe'>, to: SizeStep | undefined): SizeCurves['changes'] => {
    if (to === undefined || from.recommended === to.recommended) return [];
    const rate = findFirstChange(nameAt, from.rate, to.rate);
    const change = { rate, recommended: nameAt(rate) };
    return [change, ...listChanges(change, to)];
  };
  return { steps, changes: steps.flatMap((step, index) => listChanges(step, steps[index + 1])) };
}
