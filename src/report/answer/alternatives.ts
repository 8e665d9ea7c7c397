import { designOf, type DesignVerdict, findAlternative, omitOutbox, type Plan } from '../../model/index.ts';
import type { ListItem } from '../content.ts';
import { templateText } from '../template.ts';

/** The outbox is the producer's, so a design with it and the same one without it are one choice. */
export const listDistinct = (plan: Plan, designs: readonly DesignVerdict[]): readonly DesignVerdict[] =>
  designs.filter(
    (design, at) => designs.findIndex((other) => omitOutbox(plan, other) === omitOutbox(plan, design)) === at,
  );

/** A part of the recommended design would seem to be rejected under its plain name. */
export const nameAlternative = ({ recommendation }: Plan, { name }: DesignVerdict): string =>
  name !== recommendation.name && recommendation.name.split(' + ').includes(name) ? `${name} alone` : name;

/**
 * The designs that a reviewer would ask about, each with the reason against it: the nearest one that is as safe, and the
 * recommended design without its additions.
 */
export function listAlternatives(plan: Plan): readonly ListItem[] {
  const { designs, recommendation, review } = plan;
  const recommended = designOf(recommendation);
  const nearest = recommended.tables.length === 0 ? undefined : findAlternative(plan, recommended);
  const isPlainer = ({ id, parts, possible }: DesignVerdict): boolean =>
    possible && id === recommendation.design && parts.length === 0 && recommendation.parts.length > 0;
  // Without a deciding metric, the reason against a design with tables is its size, which the comparison shows.
  const saysMore = (verdict: DesignVerdict): boolean =>
    verdict.rejection?.step !== 'cost' ||
    verdict.rejection.figure !== undefined ||
    designOf(verdict).tables.length === 0;
  return designs
    .filter((verdict) => verdict.key === nearest?.key || verdict.key === review?.key || isPlainer(verdict))
    .flatMap((verdict) =>
      verdict.rejected !== undefined && saysMore(verdict)
        ? { mark: '•', about: nameAlternative(plan, verdict), text: templateText(verdict.rejected, plan) }
        : [],
    );
}
