import type { DrillCrash } from './document.ts';
import type { CauseName } from './causes.ts';
import { judgeClaims } from './claims.ts';
import type { Outcome, Scenario } from './scenario.ts';

/** The result of a run with the design. Each lane is one fault. */
export const listCrashes = (cause: CauseName, scenario: Scenario, outcome: Outcome): readonly DrillCrash[] =>
  outcome.lanes.map(({ redelivered, appliedTwice, skipped, deadLettered, missing, claims }) => ({
    cause,
    redelivered,
    appliedTwice,
    refused: Object.values(skipped).reduce((total, count) => total + count, 0),
    reasons: skipped,
    deadLettered,
    lost: outcome.isUnfinished ? 0 : missing,
    unfinished: outcome.isUnfinished ? missing : 0,
    ...(scenario.application.claims && { claims: judgeClaims(claims, scenario, outcome) }),
  }));
