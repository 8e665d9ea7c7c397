import { isQueue } from '../delivery/deliveries.ts';
import { type Design, hasPartitionedInbox, hasTable } from '../designs/design.ts';
import { designOf } from '../designs/index.ts';
import { insertsRow } from '../designs/unique-row.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { bisect } from '../evaluation/intervals.ts';
import { findOwningLibrary, type Profile, quantity } from '../inputs/profile.ts';
import { listChallengers } from '../recommend/candidates.ts';
import { reconfigure } from '../recommend/decision.ts';
import type { FlipPoint, Plan } from '../results/plan.ts';
import { findSizeLimit, margin } from './thresholds.ts';

/** The mean rate, in msg/s, beyond which another design is recommended. */
export interface DecidingRate {
  readonly rate: number;
  readonly side: FlipPoint['side'];
  readonly design: Design;
  /** The bill decides. It rises in steps, so the design can change back, and the rate is only a guide. */
  readonly isRough: boolean;
}

/** A threshold that is further than this factor from the rate is not searched. */
const reach = 256;

/** Doubling and then halving this often gives the two digits of a rough rate. */
const halvings = 7;

const recommendAt = (profile: Profile, rate: number): Design =>
  reconfigure(profile, { 'workload.throughput': rate }).choice.recommended;

function findSizeThreshold(profile: Profile, design: Design, isPriced: boolean): DecidingRate | undefined {
  const boundary = findSizeLimit(profile, design);
  if (boundary === undefined) return undefined;
  const [side, factor] =
    boundary.holds > boundary.fails ? (['above', 1 + margin] as const) : (['below', 1 - margin] as const);
  const beyond = recommendAt(profile, boundary.holds * factor);
  // A bill can change the design before the size does.
  return beyond === design || (isPriced && recommendAt(profile, boundary.fails / factor) !== design)
    ? undefined
    : { rate: Number(boundary.fails.toPrecision(6)), side, design: beyond, isRough: false };
}

/** Searches outwards from the present rate for the one at which a challenger starts or stops to pay. */
function findBillThreshold(profile: Profile, design: Design, now: number): DecidingRate | undefined {
  const paysAtScale = hasPartitionedInbox(design) || hasTable(design, 'dedup-table');
  const [side, factor] = paysAtScale ? (['below', 0.5] as const) : (['above', 2] as const);
  for (let rate = now; rate < now * reach && rate > now / reach; rate *= factor) {
    if (recommendAt(profile, rate * factor) === design) continue;
    const { fails } = bisect((each) => recommendAt(profile, each) === design, rate, rate * factor, { steps: halvings });
    return { rate: fails, side, design: recommendAt(profile, fails), isRough: true };
  }
  return undefined;
}

/** Undefined if no threshold decided the recommendation. */
export function findDecidingRate(plan: Plan): DecidingRate | undefined {
  const { profile } = plan;
  const [design, now] = [designOf(plan.recommendation), quantity(profile, 'workload.throughput')];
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
