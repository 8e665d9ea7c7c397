import { planBriefly, type Trial, tryChange } from '../model/index.ts';
import type { Budget } from './budget.ts';
import { type Counterpart, type GateResult, judgeGate } from './judge-gate.ts';

/** What a profile is checked against. */
export interface Terms {
  readonly budgets: readonly Budget[];
  readonly baseline: Counterpart;
}

/** `tryChange`, with regressions and failed budgets among the problems. */
export function tryGated(
  from: GateResult,
  change: Parameters<typeof tryChange>[1],
  { budgets, baseline }: Terms,
): Trial<GateResult> {
  return tryChange({ ...from.plan, gate: from.gate }, change, (profile) => {
    const judged = judgeGate(planBriefly(profile), budgets, baseline);
    return { ...judged.plan, ...judged };
  });
}
