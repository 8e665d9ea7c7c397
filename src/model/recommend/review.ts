import { checkFeasibility, describeLimits } from '../capacity/feasibility.ts';
import { nameDesign } from '../designs/choices.ts';
import { type Design, type DesignContext, findKeyTable, hasSeparateKeys, hasTable } from '../designs/design.ts';
import type { Profile } from '../inputs/profile.ts';
import type { Finding } from '../results/finding.ts';
import type { DesignReview, Feasibility, Rejection } from '../results/plan.ts';
import { findDeclaredTable, findUnconfirmedKey } from '../schema/declared-table.ts';
import { findPosition } from '../schema/message-key.ts';
import { storeName } from '../stores/index.ts';
import type { StatedDesign } from './choice.ts';
import { explainCondition } from './criteria.ts';
import { candidateOf, rankDesign, rejectionOf } from './decide.ts';
import { guaranteeOf } from './guarantee.ts';

/** Why a design is not the recommended one; undefined if it is. */
export const compareWith = (context: DesignContext, design: Design, recommended: Design): Rejection | undefined =>
  design === recommended
    ? undefined
    : rejectionOf(context, candidateOf(context, design), rankDesign(context, recommended));

/** A template: what must hold for the user's table to detect duplicates, if its definition does not show it. */
export function describeKeyCondition(profile: Profile, design: Design): string | undefined {
  if (findKeyTable(design) === undefined) return undefined;
  const column = findUnconfirmedKey(profile);
  const keyIndex = findDeclaredTable(profile)?.keyIndex;
  // A resend gets a new offset.
  if (column === undefined && keyIndex && findPosition(keyIndex)) return 'only if no message is published twice';
  // Braces in a user's names must not become placeholders.
  return column && `only if ${column.name.replaceAll(/[{}]/g, '')} is the same in every delivery of a message`;
}

/** Takes the user's design through the same steps as every candidate. */
export function reviewDesign(
  context: DesignContext,
  { design, input }: StatedDesign,
  recommended: Design,
  findings: readonly Finding[],
): DesignReview {
  const rejection = compareWith(context, design, recommended);
  const feasibility = checkFeasibility(context, design, findings);
  return {
    ...nameDesign(context.profile, design),
    input,
    ...verdictOf(context, design, rejection, feasibility),
    conditions: design.conditions(context),
    ...feasibility,
    ...(rejection && { rejection }),
  };
}

function verdictOf(
  context: DesignContext,
  design: Design,
  rejection: Rejection | undefined,
  feasibility: Feasibility,
): Pick<DesignReview, 'verdict' | 'headline'> {
  const { profile } = context;
  if (rejection?.step === 'possible') {
    return { verdict: 'impossible', headline: `This design cannot run on these systems. ${rejection.reason}` };
  }
  const unmet = design.conditions(context).find(({ holds }) => holds === false);
  const missesDuplicates = rejection?.step === 'correct' && guaranteeOf(context, design) !== 'separate-store';
  const flaw = missesDuplicates ? rejection : unmet && explainCondition(context, unmet);
  if (flaw !== undefined)
    return { verdict: 'unsafe', headline: `This design is not safe as configured. ${flaw.reason}` };
  if (feasibility.feasible === false) {
    return {
      verdict: 'over-capacity',
      headline: `This design does not fit as configured: ${describeLimits(feasibility.limits)}`,
    };
  }
  if (hasSeparateKeys(profile, design) || (rejection?.step === 'correct' && hasTable(design, 'claims'))) {
    const headline = `This design gives a weaker guarantee: keys in ${storeName(profile)} do not commit with the effect.`;
    return { verdict: 'weaker', headline };
  }
  const condition = describeKeyCondition(profile, design);
  if (rejection === undefined) {
    const caveat = condition === undefined ? '' : ` It is correct ${condition}.`;
    return { verdict: 'recommended', headline: `This is the recommended design.${caveat}` };
  }
  const claim = condition === undefined ? 'correct, but is' : `correct ${condition}. It is`;
  return { verdict: 'acceptable', headline: `This design is ${claim} not the first choice. ${rejection.reason}` };
}
