import { publishesOnly } from '../delivery/relay.ts';
import { reconfigure } from '../recommend/decision.ts';
import { guaranteeOf } from '../recommend/guarantee.ts';
import type { Finding } from '../results/finding.ts';
import type { Plan } from '../results/plan.ts';
import type { Requirement, Verdict } from '../results/verdict.ts';
import type { RuleContext } from '../rules/rule.ts';
import { addFindings, listRequirements } from './requirements.ts';

type Judged = Pick<Plan, 'findings' | 'accepted'>;

const listAccepted = ({ accepted = [] }: Judged): readonly Finding[] =>
  accepted.flatMap(({ finding }) => finding ?? []);

/**
 * Adds the findings to a verdict's requirements. A finding that the profile lists under `accept` does not fail a CI
 * job, but its requirement stays broken, so the design is not safe.
 */
function conclude({ safe, requirements: known }: Verdict, judged: Judged): Verdict {
  const accepted = listAccepted(judged);
  const requirements = addFindings(known, [...judged.findings, ...accepted]).map((each): Requirement =>
    accepted.some(({ rule }) => rule === each.rule) ? { ...each, accepted: true } : each,
  );
  const hasObjection = requirements.some(({ state, rule }) => state === 'broken' || rule !== undefined);
  return { safe: safe && !hasObjection, requirements };
}

/** A low and a high rate in msg/s, on either side of the size at which an inbox stops being small. */
const tellingRates = [1, 10_000];

/** The open requirement of a recommendation that another design would replace at some rate, which is not stated. */
export const rateRequirement = 'rate-suits-the-design';

function requireRate({ profile, choice }: RuleContext): readonly Requirement[] {
  const { stated, recommended } = choice();
  if (stated !== undefined || profile.inputs.has('workload.throughput') || publishesOnly(profile)) return [];
  const isDecided = tellingRates.some(
    (rate) => reconfigure(profile, { 'workload.throughput': rate }).choice.recommended !== recommended,
  );
  const text = 'The rate calls for this design.';
  return isDecided
    ? [{ id: rateRequirement, kind: 'capacity', state: 'open', text, inputs: ['workload.throughput'] }]
    : [];
}

/** The verdict on the selected design. */
export function reachVerdict(context: RuleContext, judged: Judged): Verdict {
  const { selected } = context.choice();
  const requirements = listRequirements(context, selected, [...judged.findings, ...listAccepted(judged)]);
  // Even without findings, a design is not safe if it leaves a whole cause of duplicates, which the best design for the
  // profile's systems may do. `separate-store` covers every cause, with keys outside the effect's database.
  const isCovered = ['full', 'separate-store'].includes(guaranteeOf(context, selected));
  const ofRate = requireRate(context);
  const safe = isCovered && ofRate.length === 0;
  return conclude({ safe, requirements: [...requirements, ...ofRate] }, judged);
}

/** Replaces the findings of a plan, as after a comparison with its baseline, and updates the verdict to match. */
export const withFindings = (plan: Plan, judged: Judged): Plan => ({
  ...plan,
  ...judged,
  verdict: conclude(plan.verdict, judged),
});

/** The failures and warnings that the exit code depends on, the failures first. */
export function listObjections({ requirements }: Verdict): readonly Pick<Finding, 'rule' | 'level'>[] {
  const all = requirements.flatMap(({ rule, level, accepted }) =>
    rule === undefined || level === undefined || accepted === true ? [] : { rule, level },
  );
  return [...new Map(all.map((each) => [each.rule, each])).values()].toSorted(
    (one, other) => Number(other.level === 'failure') - Number(one.level === 'failure'),
  );
}
