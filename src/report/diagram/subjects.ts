import { type DesignVerdict, nameWithParts, type Plan, planCorrected } from '../../model/index.ts';
import { present } from '../template.ts';

/** A design that the diagrams and the checklist describe. */
export interface Subject {
  readonly title: string;
  readonly verdict: DesignVerdict;
  readonly plan: Plan;
}

const findRecommended = ({ designs }: Plan): DesignVerdict | undefined =>
  designs.find(({ rejected }) => rejected === undefined);

/** The user's design, unless it is the recommended one or cannot run on these systems. */
export function findReviewed({ designs, review }: Plan): DesignVerdict | undefined {
  if (review?.rejection === undefined || review.verdict === 'impossible') return undefined;
  return designs.find(({ key }) => key === review.key);
}

export const labelRecommendation = ({ recommendation }: Plan): string =>
  recommendation.feasible === false ? 'Recommended after changes' : 'Recommended';

/** The user's design as stated, then the recommended one with the fixes. */
export function listSubjects(stated: Plan): readonly Subject[] {
  const plan = planCorrected(stated) ?? stated;
  const isFixed = plan !== stated && stated.review?.key === stated.recommendation.key;
  const [reviewed, recommended] = [isFixed ? findRecommended(stated) : findReviewed(stated), findRecommended(plan)];
  const label = plan === stated ? labelRecommendation(plan) : 'Recommended, with the fix';
  return present([
    reviewed && { title: `Your design: ${reviewed.name}`, verdict: reviewed, plan: stated },
    recommended && { title: `${label}: ${nameWithParts(plan.recommendation)}`, verdict: recommended, plan },
  ]);
}
