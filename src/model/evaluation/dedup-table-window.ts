import { allDelays, type Delay } from '../delivery/delays.ts';
import { usesOutbox } from '../delivery/relay.ts';
import { assumesResendDelay, lacksIdempotentProducer } from '../delivery/resends.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DelayCheck, DedupTableWindow } from '../results/plan.ts';
import { listAssumedDelays, dedupTable } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';

/**
 * The unset inputs for resend and retry delays, for which the window assumes a value. Outage inputs are left out,
 * because an outage only holds up a resend.
 */
export const listMissingDelays = (context: DesignContext): readonly InputPath[] =>
  listAssumedDelays(context).filter((path) => !path.endsWith('.outage'));

/** Whether cleanup keeps the key of a dead letter until it is redriven. */
export const retainsDeadLetters = (profile: Profile, design: Design): boolean =>
  hasTable(design, 'offsets') && cleanupOf(profile, dedupTable) === 'delete' && !hasSeparateKeys(profile, design);

/**
 * The part of a design that removes the duplicates with this delay. Undefined if there are no such duplicates.
 * @param isKnown whether the delay has a known length above 0
 */
function findRemover(
  profile: Profile,
  design: Design,
  { id, cause }: Delay,
  isKnown: boolean,
): DelayCheck['removedBy'] | undefined {
  // The next three delays count even if `isKnown` is false, because the window assumes a length for them.
  if (id === 'producerRetry' && lacksIdempotentProducer(profile)) return 'window';
  if (id === 'upstream') return isKnown || assumesResendDelay(profile) ? 'window' : undefined;
  if (id === 'outbox') return usesOutbox(profile) ? 'window' : undefined;
  // A design without stored offsets uses broker transactions. There, a replay is meant to produce the output again, so
  // it does not count as a duplicate.
  if (!isKnown || (id === 'replay' && !hasTable(design, 'offsets'))) return undefined;
  if (id === 'deadLetter') return retainsDeadLetters(profile, design) ? 'dead-letters' : 'window';
  if (cause === 'redelivery') return 'offsets';
  return id === 'producerRetry' ? 'idempotent-producer' : 'window';
}

const relayOutage = { label: 'a relay outage', figure: 'narrowCheck.relayDelay' };

/** Checks the dedup table of a design against every delay. Undefined if it has no such table. */
export function checkDedupTableWindow(context: DesignContext, design: Design): DedupTableWindow | undefined {
  if (!hasDedupTable(design)) return undefined;
  const { profile, value } = context;
  const window = value('narrowCheck.window');
  const compare = (figure: string): Pick<DelayCheck, 'covered'> => {
    const delay = value(figure);
    return window === undefined || delay === undefined ? {} : { covered: delay <= window };
  };
  const delays = allDelays.flatMap((delay): DelayCheck | readonly DelayCheck[] => {
    const { id, label, metric } = delay;
    const isKnown = (value(metric) ?? 0) > 0;
    const removedBy = 'input' in delay ? findRemover(profile, design, delay, isKnown) : undefined;
    if (removedBy === undefined) return [];
    const named = id === 'outbox' ? relayOutage : { label, figure: `horizon.${id}` };
    return { id, ...named, removedBy, ...(removedBy === 'window' ? compare(named.figure) : { covered: true }) };
  });
  const missing = listMissingDelays(context);
  const isMissed = delays.some(({ covered }) => covered === false) || compare('narrowCheck.required').covered === false;
  return {
    delays,
    ...((isMissed || (window !== undefined && missing.length === 0)) && { covered: !isMissed }),
    missing,
    assumed: listAssumedDelays(context),
  };
}
