import type { FigureId } from '../../generated/ids.ts';
import { usesOutbox } from '../delivery/relay.ts';
import { findUpstreamDelay, lacksIdempotentProducer } from '../delivery/resends.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { hasShortWindow } from '../designs/index.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DelayCheck, ShortWindow } from '../results/plan.ts';
import { listAssumedDelays, shortTable } from '../tables/short-window.ts';
import { cleanupOf } from '../tables/table.ts';
import { delayOf, horizonWords } from './horizons.ts';

type Cause = keyof typeof horizonWords;

/** The inputs with a delay of the resend itself, as opposed to an outage that holds it up. */
export const listMissingDelays = (context: DesignContext): readonly InputPath[] =>
  listAssumedDelays(context).filter((path) => !path.endsWith('.outage'));

/** Whether cleanup keeps the key of a dead letter until it is redriven. */
export const retainsDeadLetters = (profile: Profile, design: Design): boolean =>
  hasTable(design, 'offsets') && cleanupOf(profile, shortTable) === 'delete' && !hasSeparateKeys(profile, design);

/** Checks the dedup table of a design against every delay. Undefined if it has no such table. */
export function checkShortWindow(context: DesignContext, design: Design): ShortWindow | undefined {
  if (!hasShortWindow(design)) return undefined;
  const { profile, value } = context;
  const window = value('narrowCheck.window');
  const compare = (figure: FigureId): Pick<DelayCheck, 'covered'> => {
    const delay = value(figure);
    return window === undefined || delay === undefined ? {} : { covered: delay <= window };
  };
  const reaching = (id: Cause, figure: FigureId = `horizon.${id}`): DelayCheck => ({
    id,
    label: id === 'outbox' ? 'a relay outage' : horizonWords[id],
    figure,
    removedBy: 'window',
    ...compare(figure),
  });
  const ifStated = (id: Cause, removedBy: DelayCheck['removedBy']): readonly DelayCheck[] =>
    (value(delayOf(id)) ?? 0) > 0
      ? [{ ...reaching(id), removedBy, ...(removedBy !== 'window' && { covered: true }) }]
      : [];
  const storesOffsets = hasTable(design, 'offsets');
  const delays = [
    ...(lacksIdempotentProducer(profile)
      ? [reaching('producerRetry')]
      : ifStated('producerRetry', 'idempotent-producer')),
    ...(findUpstreamDelay(profile) === 0 ? [] : [reaching('upstream')]),
    ...(usesOutbox(profile) ? [reaching('outbox', 'narrowCheck.relayDelay')] : []),
    ...ifStated('redelivery', 'offsets'),
    ...ifStated('outage', 'offsets'),
    // With broker transactions, a replay is a request to produce the output again.
    ...(storesOffsets ? ifStated('replay', 'offsets') : []),
    ...ifStated('deadLetter', retainsDeadLetters(profile, design) ? 'dead-letters' : 'window'),
  ];
  const missing = listMissingDelays(context);
  const isMissed = delays.some(({ covered }) => covered === false) || compare('narrowCheck.required').covered === false;
  return {
    delays,
    ...((isMissed || (window !== undefined && missing.length === 0)) && { covered: !isMissed }),
    missing,
    assumed: listAssumedDelays(context),
  };
}
