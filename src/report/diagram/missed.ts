import { type Coverage, designOf, type DesignVerdict, type Plan } from '../../model/index.ts';
import { type Amount, amountOf } from '../content.ts';
import { present } from '../template.ts';

const producerCauses = ['producerRetry', 'upstreamResend', 'outboxRelay'] as const;

/** Designs tell producer-side causes apart, and treat every consumer-side cause as a redelivery. */
export const classifyCause = (figure: string): keyof Coverage =>
  producerCauses.find((cause) => figure === `duplicates.${cause}`) ?? 'redelivery';

/** The counts of missed duplicates assume that every condition is met. */
export const hasUnmetCondition = ({ conditions }: DesignVerdict): boolean =>
  conditions.some(({ holds }) => holds === false);

/** Duplicates per day that a design lets through. Undefined if that depends entirely on rates that are not set. */
export function countMissed(plan: Plan, { key, figures }: DesignVerdict): Amount | undefined {
  // A design without a rule for the producer side removes nothing there.
  const fallback = designOf({ key }).passes === undefined ? 'duplicates.hop1' : '';
  const sides = [figures.hop1Left ?? fallback, figures.hop2Left ?? ''].map((id) => amountOf(plan, id));
  const value = present(sides).reduce((sum, side) => sum + side.value, 0);
  if (sides.every((side) => side !== undefined && side.bound === undefined)) return { value, unit: 'msg/day' };
  return value === 0 ? undefined : { value, unit: 'msg/day', bound: 'at-least' };
}
