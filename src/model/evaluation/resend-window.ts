import type { FigureId } from '../../generated/ids.ts';
import { isRelayOutageUnknown, usesOutbox } from '../delivery/relay.ts';
import { findUpstreamDelay, lacksIdempotentProducer } from '../delivery/resends.ts';
import { type Design, type DesignContext, hasSeparateKeys, hasTable } from '../designs/design.ts';
import { hasShortWindow } from '../designs/index.ts';
import type { InputPath } from '../inputs/index.ts';
import type { DelayCheck, ShortWindow } from '../results/plan.ts';
import { assumesOutage } from '../tables/retention-inputs.ts';
import { shortTable } from '../tables/short-window.ts';
import { cleanupOf } from '../tables/table.ts';
import { horizonWords } from './horizons.ts';

type Cause = keyof typeof horizonWords;

/** The inputs without which the window of the short-window dedup table is unknown. */
export function listMissingDelays({ profile, value }: DesignContext): readonly InputPath[] {
  const missing: InputPath[] = [];
  if (Number.isNaN(findUpstreamDelay(profile))) missing.push('producer.upstreamHorizon');
  if (lacksIdempotentProducer(profile) && value('horizon.producerRetry') === undefined)
    missing.push('horizons.producerRetry');
  return missing;
}

/** Checks the short-window dedup table of a design against every delay. Undefined if it has no such table. */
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
    (value(`horizon.${id}`) ?? 0) > 0
      ? [{ ...reaching(id), removedBy, ...(removedBy !== 'window' && { covered: true }) }]
      : [];
  const storesOffsets = hasTable(design, 'offsets');
  const retainsDeadLetters =
    storesOffsets && cleanupOf(profile, shortTable) === 'delete' && !hasSeparateKeys(profile, design);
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
    ...ifStated('deadLetter', retainsDeadLetters ? 'dead-letters' : 'window'),
  ];
  return {
    delays,
    ...(delays.some(({ covered }) => covered === false) ? { covered: false } : compare('narrowCheck.required')),
    missing: listMissingDelays(context),
    assumed: [
      ...(isRelayOutageUnknown(profile) ? (['outbox.outage'] as const) : []),
      ...(assumesOutage(profile) ? (['horizons.outage'] as const) : []),
    ],
  };
}
