// Counts the duplicates that a design lets through, for the message flow diagram.
import {
  type Coverage,
  designOf,
  type DesignVerdict,
  hasTable,
  listCountedDelays,
  type Plan,
  hasSecondEffect,
  hasSeparateKeys,
} from '../../model/index.ts';
import { type Amount, amountOf } from '../content.ts';
import { omitUndefined } from '../template.ts';

const producerCauses = ['producerRetry', 'upstreamResend', 'outboxRelay'] as const;

/** Designs tell producer-side causes apart, and treat every consumer-side cause as a redelivery. */
export const classifyCause = (figure: string): keyof Coverage =>
  producerCauses.find((cause) => figure === `duplicates.${cause}`) ?? 'redelivery';

/**
 * Whether the design has an unmet condition, or a failure that concerns it or the whole workload. Its count of missed
 * duplicates assumes that there is neither.
 */
export const isFailing = ({ findings }: Plan, { key, conditions }: DesignVerdict): boolean =>
  conditions.some(({ holds }) => holds === false) ||
  findings.some(({ level, concerns }) => level === 'failure' && (concerns?.key ?? key) === key);

/** A failover also gives the guarantee `separate-store`, but it loses a key with its write, and so repeats nothing. */
const commitsSeparately = ({ profile }: Plan, { key, guarantee }: DesignVerdict): boolean =>
  guarantee === 'separate-store' && (hasSeparateKeys(profile, designOf({ key })) || hasSecondEffect(profile));

/**
 * A suffix for the count of missed duplicates. If keys commit separately from the effect, a crash can lose or repeat a
 * message, and only designs with claims include that in their count.
 */
export const qualifyMissed = (plan: Plan, verdict: DesignVerdict): readonly string[] =>
  commitsSeparately(plan, verdict) && !hasTable(designOf(verdict), 'claims') ? [' without a crash'] : [];

/**
 * Whether the design removes every duplicate of a cause; `passes` says which ones it lets through. As in the design's
 * metrics, an unknown delay counts as within the window.
 */
function removesCause(plan: Plan, passes: Coverage, cause: keyof Coverage): boolean {
  const passage = passes[cause];
  if (typeof passage === 'string') return passage === 'none';
  const delays = plan.horizons.filter(({ id }) => listCountedDelays(cause).some((delay) => delay.id === id));
  return omitUndefined(passage.within.map((id) => amountOf(plan, id))).some((window) =>
    delays.every(({ seconds }) => seconds <= window.value),
  );
}

/**
 * Duplicates per day that a design lets through. A cause that the design removes adds none, even if its rate is
 * unknown. Undefined if the count depends entirely on rates that are not set, or if it is 0 only because a failure is
 * not counted.
 */
export function countMissed(plan: Plan, verdict: DesignVerdict): Amount | undefined {
  const { key, figures, guarantee } = verdict;
  const { passes } = designOf({ key });
  // A design that declares no `passes` lets all producer-side duplicates (`hop1`) through. `hop2` is the consumer side.
  const fallback = passes === undefined ? 'duplicates.hop1' : '';
  const sides = [figures.hop1Left ?? fallback, figures.hop2Left ?? ''].map((id) => amountOf(plan, id));
  const value = omitUndefined(sides).reduce((sum, side) => sum + side.value, 0);
  const uncounted = [...plan.unknownCauses.map(({ figure }) => figure), ...plan.unbounded];
  const isComplete =
    sides.every((side) => side !== undefined && side.bound === undefined) ||
    (passes !== undefined && uncounted.every((figure) => removesCause(plan, passes, classifyCause(figure))));
  // With an uncounted cause, two kinds of design must not report 0: one whose keys commit separately, where a
  // redelivery can repeat an interrupted effect, and reconciliation, which undoes repeats instead of preventing them.
  const isSeparate = commitsSeparately(plan, verdict) || hasTable(designOf({ key }), 'claims');
  const repeatsUnknown = uncounted.some(
    (figure) => guarantee === 'reconciled' || (isSeparate && classifyCause(figure) === 'redelivery'),
  );
  if (isComplete && (value > 0 || !(repeatsUnknown || isFailing(plan, verdict)))) return { value, unit: 'msg/day' };
  return value === 0 ? undefined : { value, unit: 'msg/day', bound: 'at-least' };
}
