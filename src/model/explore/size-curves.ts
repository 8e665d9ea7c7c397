import { makesInfeasible } from '../capacity/check.ts';
import { listStoreChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { isCandidate } from '../designs/choices.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { allDesigns, designOf, hasShortWindow } from '../designs/index.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { isOpen, isStated, type Profile, quantity, type Values, withValues } from '../inputs/profile.ts';
import { measureTables } from '../plan/headline.ts';
import { plan, unprinted } from '../plan/plan.ts';
import { type Configuration, configure, reconfigure } from '../recommend/configuration.ts';
import { deployDesign } from '../recommend/deployment.ts';
import { compareWith } from '../recommend/review.ts';
import type { Headline } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import { findFirstChange } from './first-change.ts';
import { followsWindow, shortWindowInput } from '../tables/shared-window.ts';

/** The designs at one throughput. They are named by what they store, so variants with the same tables count once. */
export interface SizeStep {
  readonly rate: number;
  readonly recommended: string;
  /** Those that protect as well as the recommended one and exceed no limit of the store. */
  readonly safe: ReadonlyMap<string, Headline>;
  /** The others that would be safe, but exceed such a limit. */
  readonly overloaded: ReadonlySet<string>;
}

export interface SizeCurves {
  readonly steps: readonly SizeStep[];
  /** The rates from which another design is recommended. */
  readonly changes: readonly Pick<SizeStep, 'rate' | 'recommended'>[];
}

function measure(context: DesignContext, design: Design): Headline {
  const get = (id: string): { readonly value: number } | undefined => {
    const value = context.value(id);
    return value === undefined ? undefined : { value };
  };
  return measureTables({ profile: context.profile, figures: { get } }, design);
}

const nameRecommended = ({ context, choice }: Configuration): string => measure(context, choice.recommended).design;

function listSafe({ context, choice: { recommended } }: Configuration): Pick<SizeStep, 'safe' | 'overloaded'> {
  const [safe, overloaded] = [new Map<string, Headline>(), new Set<string>()];
  for (const design of new Set([recommended, ...allDesigns.filter((each) => isCandidate(context, each))])) {
    const { design: name, size } = measure(context, design);
    if (!size?.value || safe.has(name)) continue;
    const { step = 'cost' } = compareWith(context, design, recommended) ?? {};
    if (step === 'capacity') overloaded.add(name);
    if (step !== 'cost') continue;
    const own = deployDesign(context, design).context;
    // The limits of the broker and the consumers would end every line alike, so only those of the store count.
    const checks = [...listLoadChecks(own.profile, design), ...listStoreChecks(own.profile, design)];
    if (checks.some((check) => makesInfeasible(own, check))) overloaded.add(name);
    else safe.set(name, measure(own, design));
  }
  return { safe, overloaded };
}

/**
 * The service at another throughput. Its consumers grow with it, and it keeps this resend window where that is safe.
 * The planner would shorten the window, which hides the growth of the table.
 */
function growTo(profile: Profile, rate: number, window: number | undefined): Profile {
  const factor = Math.max(1, rate / (quantity(profile, 'workload.throughput') ?? rate));
  const consumers = (['consumer.drainRate', 'consumer.instances'] as const)
    .filter((path) => factor > 1 && isStated(profile, path) && !profile.inputs.get(path)?.growth)
    .map((path) => [path, Math.ceil(factor * (quantity(profile, path) ?? 1))] as const);
  const grown = withValues(profile, { 'workload.throughput': rate, ...Object.fromEntries(consumers) });
  if (window === undefined || !isOpen(profile, shortWindowInput)) return grown;
  return withValues(grown, {
    [shortWindowInput]: Math.max(window, contextOf(grown).value('narrowCheck.safeWindow') ?? 0),
  });
}

/** The plan of the same service at another throughput, with the window that its design has today. */
export function planAtRate({ profile, assessment, figures }: Plan, rate: number): Plan {
  const window = hasShortWindow(designOf(assessment)) ? figures.get('narrowCheck.window')?.value : undefined;
  return plan(growTo(profile, rate, window), unprinted);
}

/**
 * Sizes the safe designs at each of these ascending rates, with today's window. It only decides and sizes, because a
 * whole plan per rate would be too slow for a slider.
 * @param ofInbox the window and the partition interval with which the inboxes are sized, if not the profile's
 */
export function traceSizes(profile: Profile, rates: readonly number[], ofInbox: Values = {}): SizeCurves {
  const nameAt = (rate: number): string => nameRecommended(reconfigure(profile, { 'workload.throughput': rate }));
  const window = contextOf(profile).value('narrowCheck.window');
  // A dedup table that shares the stated window keeps it.
  const sized = withValues(profile, { ...(followsWindow(profile) && { [shortWindowInput]: window }), ...ofInbox });
  const steps = rates.map((rate): SizeStep => ({
    rate,
    recommended: nameAt(rate),
    ...listSafe(configure(growTo(sized, rate, window))),
  }));
  const listChanges = (from: SizeCurves['changes'][number], to: SizeStep | undefined): SizeCurves['changes'] => {
    if (to === undefined || from.recommended === to.recommended) return [];
    const rate = findFirstChange(nameAt, from.rate, to.rate);
    const change = { rate, recommended: nameAt(rate) };
    return [change, ...listChanges(change, to)];
  };
  return { steps, changes: steps.flatMap((step, index) => listChanges(step, steps[index + 1])) };
}
