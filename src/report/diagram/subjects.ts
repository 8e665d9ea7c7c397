import { type DesignVerdict, keepsOwnDesign, nameWithParts, type Plan, planCorrected } from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { omitUndefined } from '../template.ts';
import { nameReviewed } from '../design-owner.ts';

/** A design that the diagrams describe. */
export interface Subject {
  readonly title: string;
  readonly verdict: DesignVerdict;
  readonly plan: Plan;
}

const findRecommended = ({ designs }: Plan): DesignVerdict | undefined =>
  designs.find(({ rejected }) => rejected === undefined);

/** The user's design, unless it is the recommended one or cannot run on these systems. */
function findReviewed({ designs, review, selected }: Plan): DesignVerdict | undefined {
  if (review?.rejection === undefined || review.verdict === 'impossible') return undefined;
  return designs.find(({ key }) => key === selected.key);
}

export const labelRecommendation = ({ recommendation }: Plan): string =>
  recommendation.feasible === false ? 'Recommended after changes' : 'Recommended';

/** What to build, with the fixes. Undefined if that is the user's design as stated. */
function findAdvised(stated: Plan, plan: Plan): Subject | undefined {
  if (keepsOwnDesign(stated)) {
    const verdict = plan === stated ? undefined : findReviewed(plan);
    return verdict && { title: `${sentenceCase(nameReviewed(stated))}, with the fix: ${verdict.name}`, verdict, plan };
  }
  const verdict = findRecommended(plan);
  const label = plan === stated ? labelRecommendation(plan) : 'Recommended, with the fix';
  return verdict && { title: `${label}: ${nameWithParts(plan.recommendation)}`, verdict, plan };
}

/** The user's design as stated, then what to build. */
export function listSubjects(stated: Plan): readonly Subject[] {
  const plan = planCorrected(stated) ?? stated;
  const isFixed = plan !== stated && stated.review !== undefined && stated.selected.key === stated.recommendation.key;
  const reviewed = isFixed ? findRecommended(stated) : findReviewed(stated);
  return omitUndefined([
    reviewed && { title: `${sentenceCase(nameReviewed(stated))}: ${reviewed.name}`, verdict: reviewed, plan: stated },
    findAdvised(stated, plan),
  ]);
}
