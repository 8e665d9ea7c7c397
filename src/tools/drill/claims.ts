import { readClaimSeconds } from '../../ddl/design.ts';
import type { DrillClaims, DrillCrash, DrillDocument } from './document.ts';
import type { Plan } from '../../model/index.ts';
import { printQuantity } from '../../units/index.ts';
import type { ClaimCount } from './ledger.ts';
import { predictRepeats } from './prediction.ts';
import type { Outcome, Scenario } from './scenario.ts';

/** The claim expiry in a drill: far above its processing time, and below the time after which its brokers redeliver. */
export const claimSeconds = 2;

/**
 * The plan with its claim expiry set to `claimSeconds`. The metric is replaced directly, because planning again with
 * that expiry could select another design.
 */
export function shortenClaims(plan: Plan): Plan {
  const expiry = plan.figures.get('claim.expiry');
  if (expiry === undefined) return plan;
  return { ...plan, figures: new Map(plan.figures).set('claim.expiry', { ...expiry, value: claimSeconds }) };
}

export const describeExpiry = (plan: Plan): DrillDocument['scaled'][number] => ({
  path: 'inbox.claim.expiry',
  profile: printQuantity(readClaimSeconds(plan), 's'),
  drilled: printQuantity(claimSeconds, 's'),
});

/** The most effects that the injected fault can interrupt while they hold a claim, over all its repetitions. */
function predictInterrupted(scenario: Scenario, outcome: Outcome): number {
  const { fault, repetitions } = scenario;
  if (fault === 'stall') return repetitions;
  const stopsProcess = fault === 'kill' || fault === 'pause' || fault === 'rewind';
  return stopsProcess ? repetitions * (predictRepeats({ figure: 'crash.inProgress' }, scenario, outcome) ?? 0) : 0;
}

/**
 * Counts, as `interrupted`, the repeated effects that the design allows. A repeat is allowed if another worker took
 * over an expired claim (`repeated`) and the first worker had been interrupted.
 */
export function judgeClaims(
  { repeated, overran, ...counts }: ClaimCount,
  scenario: Scenario,
  outcome: Outcome,
): DrillClaims {
  const planned = predictInterrupted(scenario, outcome);
  // A busy machine can stall a worker without an injected fault, so the limit is the greater of the predicted
  // interruptions and the claims that workers held past their expiry (`overran`).
  return { ...counts, planned, interrupted: Math.min(repeated, Math.max(planned, overran)) };
}

export function sumClaims(crashes: readonly DrillCrash[]): DrillClaims {
  const sum = (field: keyof DrillClaims): number =>
    crashes.reduce((total, { claims }) => total + (claims?.[field] ?? 0), 0);
  return {
    waited: sum('waited'),
    takenOver: sum('takenOver'),
    planned: sum('planned'),
    interrupted: sum('interrupted'),
    fenced: sum('fenced'),
    unfenced: sum('unfenced'),
  };
}
