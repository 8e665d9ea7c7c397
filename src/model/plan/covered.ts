import { type InputDelay, inputDelays } from '../delivery/delays.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { findKeyLimit } from '../evaluation/assumed-resend.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { checkDedupTableWindow } from '../evaluation/dedup-table-window.ts';
import { quantity } from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { needsOrder } from '../rules/harmless.ts';

/** Whether the design is known to remove a duplicate that arrives after this delay, that is, before its key expires. */
function covers(context: DesignContext, design: Design, { id, cause, metric, trigger }: InputDelay): boolean {
  const { value } = context;
  // `passage` says which duplicates of this cause reach the effect: `all`, `none`, or only those that arrive after
  // every window in `within`.
  const [passage = 'all', seconds = Infinity] = [design.passes?.[cause], value(metric)];
  if (typeof passage === 'object') return passage.within.some((window) => (value(window) ?? 0) >= seconds);
  const dedupTableWindow = checkDedupTableWindow(context, design);
  if (dedupTableWindow !== undefined)
    return dedupTableWindow.delays.some((each) => each.id === id && each.covered === true);
  if (passage === 'all' || (design.hasIdempotentEffect && needsOrder(context))) return false;
  // A replay or a redrive is processed in a new broker transaction, so transactions do not remove its duplicates.
  if (design.id === 'broker-transactions' && trigger === 'operator') return false;
  return (findKeyLimit(context, design, cause === 'upstreamResend')?.seconds ?? Infinity) >= seconds;
}

/** The delays in a profile that a design is known to cover. */
export function listCoveredDelays({ profile }: Plan, design: Design): readonly InputDelay[] {
  const context = contextOf(profile);
  return inputDelays.filter((delay) => (quantity(profile, delay.input) ?? 0) > 0 && covers(context, design, delay));
}
