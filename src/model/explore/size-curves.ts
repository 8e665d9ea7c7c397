import { makesInfeasible } from '../capacity/check.ts';
import { listStoreChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { isStated, type Profile, quantity, withValues } from '../inputs/profile.ts';
import type { ComparedDesign } from '../plan/compared-design.ts';
import { measureFilter, measureTables, toSource } from '../plan/headline.ts';
import { plan, unprinted } from '../plan/plan.ts';
import { configureFor, reconfigure } from '../recommend/decision.ts';
import type { Configuration } from '../recommend/sizing.ts';
import type { Plan } from '../results/plan.ts';
import { findFirstChange, type Step } from './first-change.ts';

/** The storage size of a design at each throughput. Undefined where the design exceeds a limit of the store. */
export type SizeCurve = readonly (number | undefined)[];

/** A rate from which another design is recommended. Designs are named by what they store. */
export interface DesignChange {
  readonly rate: number;
  readonly recommended: string;
}

const nameRecommended = ({ context, choice }: Configuration): string =>
  measureTables(toSource(context.profile, context.value), choice.recommended).design;

/** The profile at another throughput. Stated consumer counts and drain rates grow in proportion. */
function growTo(profile: Profile, rate: number): Profile {
  const factor = Math.max(1, rate / (quantity(profile, 'workload.throughput') ?? rate));
  const consumers = (['consumer.drainRate', 'consumer.instances'] as const)
    .filter((path) => factor > 1 && isStated(profile, path) && !profile.inputs.get(path)?.growth)
    .map((path) => [path, Math.ceil(factor * (quantity(profile, path) ?? 1))] as const);
  return withValues(profile, { 'workload.throughput': rate, ...Object.fromEntries(consumers) });
}

/** The plan of the same service at another throughput. */
export const planAtRate = ({ profile }: Plan, rate: number): Plan => plan(growTo(profile, rate), unprinted);

function measureSize({ plan: { profile }, design, isFilter }: ComparedDesign, rate: number): number | undefined {
  const own = configureFor(growTo(profile, rate), design).context;
  const source = toSource(own.profile, own.value);
  if (isFilter) return measureFilter(source, design)?.size?.value;
  // Only the limits of the store count. Those of the broker and consumers would end all curves at the same rate.
  const checks = [...listLoadChecks(own.profile, design), ...listStoreChecks(own.profile, design)];
  return checks.some((check) => makesInfeasible(own, check)) ? undefined : measureTables(source, design).size?.value;
}

/**
 * Computes the size curve of each design in a comparison, keeping the window of each design's plan. It computes only
 * the planner's choices and the sizes, because a full plan per rate would be too slow for the sliders of the HTML
 * report.
 */
export const traceSizes = (rows: readonly ComparedDesign[], rates: readonly number[]): readonly SizeCurve[] =>
  rows.map((row) =>
    rates.map((rate) =>
      rate === quantity(row.plan.profile, 'workload.throughput') ? row.figures.size?.value : measureSize(row, rate),
    ),
  );

/** The recommendation at the first of these ascending rates, and then each change up to the last. */
export function traceRecommendation(profile: Profile, rates: readonly number[]): readonly DesignChange[] {
  const nameAt = (rate: number): string => nameRecommended(reconfigure(profile, { 'workload.throughput': rate }));
  const steps = rates.map((value): Step => ({ value, result: nameAt(value) }));
  const listChanges = (from: Step, to: Step | undefined): readonly Step[] => {
    if (to === undefined || from.result === to.result) return [];
    const change = findFirstChange(nameAt, from, to);
    return [change, ...listChanges(change, to)];
  };
  return [...steps.slice(0, 1), ...steps.flatMap((step, index) => listChanges(step, steps[index + 1]))].map(
    ({ value, result }) => ({ rate: value, recommended: result }),
  );
}
