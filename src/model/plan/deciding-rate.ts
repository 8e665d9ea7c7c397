import { isQueue } from '../delivery/deliveries.ts';
import { type Design, hasPartitionedInbox, hasTable } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { insertsRow } from '../designs/unique-row.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { findOwningLibrary, type Profile, quantity } from '../inputs/profile.ts';
import { listChallengers } from '../recommend/candidates.ts';
import type { FlipPoint, Plan } from '../results/plan.ts';
import { findBillBoundary, recommendAt } from './bill-boundary.ts';
import { findSizeLimit, margin } from './thresholds.ts';

/** The mean rate, in msg/s, beyond which another design is recommended. */
export interface DecidingRate {
  readonly rate: number;
  readonly side: FlipPoint['side'];
  readonly design: Design;
  /** The bill decides. It rises in steps, so the design can change back, and the rate is only a guide. */
  readonly isRough: boolean;
}

const input = 'workload.throughput';

function findSizeThreshold(profile: Profile, design: Design, isPriced: boolean): DecidingRate | undefined {
  const boundary = findSizeLimit(profile, design);
  if (boundary === undefined) return undefined;
  const [side, factor] =
    boundary.holds > boundary.fails ? (['above', 1 + margin] as const) : (['below', 1 - margin] as const);
  const beyond = recommendAt(profile, input, boundary.holds * factor);
  // A bill can change the design before the size does.
  return beyond === design || (isPriced && recommendAt(profile, input, boundary.fails / factor) !== design)
    ? undefined
    : { rate: Number(boundary.fails.toPrecision(6)), side, design: beyond, isRough: false };
}

/** Searches outwards from the present rate for the one at which a challenger starts or stops to pay. */
function findBillThreshold(profile: Profile, design: Design, now: number): DecidingRate | undefined {
  const paysAtScale = hasPartitionedInbox(design) || hasTable(design, 'dedup-table');
  const side = paysAtScale ? 'below' : 'above';
  const rate = findBillBoundary(profile, design, { input, start: now, side, halvings: 7 })?.fails;
  return rate === undefined ? undefined : { rate, side, design: recommendAt(profile, input, rate), isRough: true };
}

/** Undefined if no threshold decided the recommendation. */
export function findDecidingRate(plan: Plan): DecidingRate | undefined {
  const { profile } = plan;
  const [design, now] = [designOf(plan.recommendation), quantity(profile, input)];
  if (!now || findOwningLibrary(profile)) return undefined;
  const read = (id: string): number => (plan.figures.get(id) ?? plan.steps.get(id))?.value ?? inputNumber(profile, id);
  const isPriced = listChallengers(contextOf(profile, read)).some(
    ({ includes, competesWith }) => includes(design) || competesWith(design),
  );
  // On a queue, a limit on the size decides only between a unique key and an inbox.
  const isSized = !hasPartitionedInbox(design) && (!isQueue(profile) || insertsRow(plan));
  const bySize = isSized ? findSizeThreshold(profile, design, isPriced) : undefined;
  return bySize ?? (isPriced ? findBillThreshold(profile, design, now) : undefined);
}
