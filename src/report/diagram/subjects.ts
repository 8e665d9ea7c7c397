import type { DesignVerdict, Plan } from '../../model/index.ts';
import { recommendedName } from '../sections/recommendation.ts';
import { present } from '../template.ts';

/** A design that the diagrams and the checklist describe. */
export interface Subject {
  readonly title: string;
  readonly verdict: DesignVerdict;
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

/** The user's design, then the recommended one. */
export function listSubjects(plan: Plan): readonly Subject[] {
  const [reviewed, recommended] = [findReviewed(plan), findRecommended(plan)];
  return present([
    reviewed && { title: `Your design: ${reviewed.name}`, verdict: reviewed },
    recommended && { title: `${labelRecommendation(plan)}: ${recommendedName(plan)}`, verdict: recommended },
  ]);
}
