import { readClaimSeconds } from '../../ddl/design.ts';
import type { DrillClaims, DrillCrash, DrillDocument } from './document.ts';
import type { Plan } from '../../model/index.ts';
import { printQuantity } from '../../units/index.ts';
import type { ClaimCount } from './ledger.ts';
import { predictRepeats } from './prediction.ts';
import type { Outcome, Scenario } from './scenario.ts';

/** Far above the processing time of a drill, and below the time in which its brokers redeliver. */
export const claimSeconds = 2;

/** The plan with the claim expiry of a drill. Planning again could select another design. */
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

function predictInterrupted(scenario: Scenario, outcome: Outcome): number {
  const { fault, repetitions } = scenario;
  if (fault === 'stall') return repetitions;
  const stopsProcess = fault === 'kill' || fault === 'pause' || fault === 'rewind';
  return stopsProcess ? repetitions * (predictRepeats({ figure: 'crash.inProgress' }, scenario, outcome) ?? 0) : 0;
}

/** A repeat is allowed if a takeover caused it and an interruption explains that takeover. */
export function judgeClaims(
  { repeated, overran, ...counts }: ClaimCount,
  scenario: Scenario,
  outcome: Outcome,
): DrillClaims {
  const planned = predictInterrupted(scenario, outcome);
  // A busy machine can stall a worker without any injected fault.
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
