import {
  allowsSimplerInbox,
  type ComparedDesign,
  designOf,
  type DesignVerdict,
  findPlainInbox,
  isOwnPreferred,
  nameBeside,
  omitOutbox,
  type Plan,
} from '../../model/index.ts';
import type { ListItem } from '../content.ts';
import { templateText } from '../template.ts';
import { describeShortfall } from './retention.ts';

/** The outbox is the producer's, so a design with it and the same one without it are one choice. */
export const listDistinct = (plan: Plan, designs: readonly DesignVerdict[]): readonly DesignVerdict[] =>
  designs.filter(
    (design, at) => designs.findIndex((other) => omitOutbox(plan, other) === omitOutbox(plan, design)) === at,
  );

/** The reason against each other design of the comparison. */
export function listAlternatives(plan: Plan, compared: readonly ComparedDesign[]): readonly ListItem[] {
  // The summary has nothing against this design.
  const approved = isOwnPreferred(plan)
    ? designOf(plan.assessment)
    : allowsSimplerInbox(plan) && findPlainInbox(plan.profile);
  // Without a deciding metric, the reason against a design with tables is its size, which the comparison shows.
  const saysMore = (verdict: DesignVerdict): boolean =>
    verdict.rejection?.step !== 'cost' ||
    verdict.rejection.figure !== undefined ||
    designOf(verdict).tables.length === 0;
  return plan.designs
    .filter(({ key }) => compared.some((row) => row.plan === plan && row.design.key === key && row.design !== approved))
    .flatMap((verdict) =>
      verdict.rejected !== undefined && saysMore(verdict)
        ? {
            mark: '•',
            about: nameBeside(plan.recommendation, verdict),
            text: templateText(describeShortfall(plan, designOf(verdict)) ?? verdict.rejected, plan),
          }
        : [],
    );
}
