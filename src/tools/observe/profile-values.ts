import { contextOf } from '../../model/index.ts';
import { constants, type Profile } from '../../model/inputs.ts';
import { printSignificant } from '../../units/index.ts';
import { DelayCurve, fractionLaterThan } from './delay-curve.ts';
import type { ObserveDocument } from './document.ts';
import { hasZeroDelays } from './notes.ts';
import { type Bounds, printBounds, readBounds, toBounds, type Update } from './profile-update.ts';
import { hasRepeatedLines, repeatedLinesWarning } from './repeated-lines.ts';
import type { Repeats } from './repeats.ts';
import { findCoveredDelay, findResendDelay, hasLaterRepeat } from './resend-delay.ts';
import { describeRepeatsSetAside } from './set-aside.ts';
import { raiseTraffic } from './traffic-values.ts';

/**
 * What `observe --write` saves to a profile. Inputs that an event log cannot show, such as the maximum replay delay,
 * are not set.
 * @param peakRate the profile's peak in msg/s, if it is a rate that does not follow the throughput
 */
export function listUpdates(
  document: ObserveDocument,
  repeats: Repeats,
  profile: Profile,
  peakRate: number | undefined,
): readonly Update[] {
  const { type, bytes, order, streams, jitter } = document.key;
  return [
    raiseTraffic(document, profile, peakRate),
    ...(hasRepeatedLines(document)
      ? [{ values: {}, messages: [`The retry rate and delay were not saved. ${repeatedLinesWarning}`] }]
      : [...splitDuplicateRate(document, repeats, profile), raiseResendDelay(document, profile)]),
    {
      values: {
        'inbox.key.type': type,
        'inbox.key.length': type === 'text' ? String(Math.round(bytes)) : undefined,
      },
    },
    {
      values: {
        'inbox.key.order': order === 'interleaved' ? 'ascending' : (order ?? undefined),
        'inbox.key.streams': order === 'interleaved' ? String(streams) : undefined,
        'inbox.key.jitter': order === 'time-ordered' ? String(jitter) : undefined,
      },
    },
  ];
}

/** How long the producer's client retries a send, in seconds. Undefined if its retries never reach the log. */
function findRetryTime(profile: Profile): number | undefined {
  const { value } = contextOf(profile);
  if (value('producer.removesRetries') === 1) return undefined;
  const origin = profile.inputs.get('horizons.producerRetry')?.origin;
  // Earlier releases saved the delay of the latest duplicate there, whatever its cause.
  const isObserved = origin?.kind === 'file' && origin.counted !== undefined;
  return (isObserved ? undefined : value('horizon.producerRetry')) ?? constants.assumedRetryDelay.value;
}

/**
 * Splits the duplicates into the client's retries, which an idempotent producer removes, and resends, which it does
 * not. Known redeliveries are neither.
 */
function splitDuplicateRate({ duplicates }: ObserveDocument, { span }: Repeats, profile: Profile): readonly Update[] {
  const retryTime = findRetryTime(profile);
  const curve = new DelayCurve(span, []);
  const estimate = (select: (resentFraction: number) => number): Bounds => {
    const { low, likely, high } = curve.estimateRate(({ kind, age, gapWeight }) =>
      kind === 'redelivered' ? 0 : gapWeight * select(retryTime === undefined ? 1 : fractionLaterThan(retryTime, age)),
    );
    // The log can have more than one duplicate per message, but these rates cannot exceed 100%.
    return [Math.min(low, 1), Math.min(likely, 1), Math.min(high, 1)];
  };
  const [retries, resends] = [estimate((resent) => 1 - resent), estimate((resent) => resent)];
  const retryUpdate: Update = {
    values: { 'producer.retryRate': printBounds(retries, 'share') },
    messages: [
      hasZeroDelays(span) &&
        'retry-rate may include later resends, because most duplicates have the timestamp of their original.',
    ],
  };
  const reason =
    retryTime === undefined
      ? 'The producer is idempotent, so duplicates'
      : `Duplicates later than the producer's retry time of ${printSignificant(retryTime, 's', 3)}`;
  const caveat = duplicates.redelivered === null ? ' Without --partition and --offset, they include redeliveries.' : '';
  const resendUpdate: Update = {
    values: { 'producer.upstreamRetryRate': printBounds(resends, 'share') },
    messages: [`${reason} count as upstream resends, not in retry-rate.${caveat}`],
  };
  // A saved rate of 0 would tell the planner that there are no resends, which a log cannot show.
  return [...(retryTime === undefined ? [] : [retryUpdate]), ...(resends[1] === 0 ? [] : [resendUpdate])];
}

/** A log gives only a lower bound of the delay, so it can lengthen the protection but never shorten it. */
function raiseResendDelay(document: ObserveDocument, profile: Profile): Update {
  const delay = findResendDelay(document) ?? 0;
  const covered = findCoveredDelay(profile);
  const stated = readBounds(profile.inputs.get('producer.upstreamHorizon'));
  const repeats = describeRepeatsSetAside(document);
  const missesRepeats = hasLaterRepeat(document, Math.max(delay, covered));
  const [seen, limit] = [delay, covered].map((seconds) => printSignificant(seconds, 's', 3));
  const kept = stated
    ? `Kept resend-delay at ${limit}. The log shows ${seen}.`
    : `Did not save resend-delay: the log shows ${seen}, which is within the assumed ${limit}. Set it from the retry limits of your producers and their callers.`;
  return {
    values: { 'producer.upstreamHorizon': delay > covered ? printBounds(toBounds(delay), 's', stated) : undefined },
    messages: [
      delay > 0 && delay <= covered && !missesRepeats && kept,
      repeats !== undefined &&
        `The saved values exclude what was set aside${missesRepeats ? ', and resend-delay does not cover it' : ''}: ${repeats}`,
    ],
  };
}
