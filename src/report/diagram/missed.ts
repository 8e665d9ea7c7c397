import {
  type Coverage,
  designOf,
  type DesignVerdict,
  hasTable,
  listCountedDelays,
  type Plan,
} from '../../model/index.ts';
import { type Amount, amountOf } from '../content.ts';
import { omitUndefined } from '../template.ts';

const producerCauses = ['producerRetry', 'upstreamResend', 'outboxRelay'] as const;

/** Designs tell producer-side causes apart, and treat every consumer-side cause as a redelivery. */
export const classifyCause = (figure: string): keyof Coverage =>
  producerCauses.find((cause) => figure === `duplicates.${cause}`) ?? 'redelivery';

/** The counts of missed duplicates assume that every condition is met, and that the plan has no failure. */
export const isFailing = ({ findings }: Plan, { key, conditions }: DesignVerdict): boolean =>
  conditions.some(({ holds }) => holds === false) ||
  findings.some(({ level, concerns }) => level === 'failure' && (concerns?.key ?? key) === key);

/** Keys that commit separately can lose or repeat a message in a crash, which only the count of a claim includes. */
export const qualifyMissed = ({ key, guarantee }: DesignVerdict): readonly string[] =>
  guarantee === 'separate-store' && !hasTable(designOf({ key }), 'claims') ? [' without a crash'] : [];

/** As in the metrics of a design, a delay that is not known counts as within the window. */
function removesCause(plan: Plan, passes: Coverage, cause: keyof Coverage): boolean {
  const passage = passes[cause];
  if (typeof passage === 'string') return passage === 'none';
  const delays = plan.horizons.filter(({ id }) => listCountedDelays(cause).some((delay) => delay.id === id));
  return omitUndefined(passage.within.map((id) => amountOf(plan, id))).some((window) =>
    delays.every(({ seconds }) => seconds <= window.value),
  );
}

/**
 * Duplicates per day that a design lets through. A cause that it removes adds none, whatever its rate. Undefined if the
 * count depends entirely on rates that are not set, or if the design fails in a way that has no count.
 */
export function countMissed(plan: Plan, verdict: DesignVerdict): Amount | undefined {
  const { key, figures, guarantee } = verdict;
  const { passes } = designOf({ key });
  // A design without a rule for the producer side removes nothing there.
  const fallback = passes === undefined ? 'duplicates.hop1' : '';
  const sides = [figures.hop1Left ?? fallback, figures.hop2Left ?? ''].map((id) => amountOf(plan, id));
  const value = omitUndefined(sides).reduce((sum, side) => sum + side.value, 0);
  const uncounted = [...plan.unknownCauses.map(({ figure }) => figure), ...plan.unbounded];
  const isComplete =
    sides.every((side) => side !== undefined && side.bound === undefined) ||
    (passes !== undefined && uncounted.every((figure) => removesCause(plan, passes, classifyCause(figure))));
  // An interruption can repeat an effect whose key commits separately, and a reconciliation exists because some repeat.
  const isSeparate = guarantee === 'separate-store' || hasTable(designOf({ key }), 'claims');
  const repeatsUnknown = uncounted.some(
    (figure) => guarantee === 'reconciled' || (isSeparate && classifyCause(figure) === 'redelivery'),
  );
  if (isComplete && (value > 0 || !(repeatsUnknown || isFailing(plan, verdict)))) return { value, unit: 'msg/day' };
  return value === 0 ? undefined : { value, unit: 'msg/day', bound: 'at-least' };
}
