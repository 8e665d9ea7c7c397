import type { Lookup } from '../inputs/ids.ts';
import { isStated, quantity, type Profile } from '../inputs/profile.ts';
import type { UnknownDelay } from '../results/plan.ts';
import { allDelays, inputDelays } from './delays.ts';
import { redeliversWithoutEnd } from './redelivery.ts';
import { assumesResendDelay } from './resends.ts';

/** The delays of a redelivery are the longest, so they come first. */
const asked = inputDelays.toSorted(
  (one, other) => Number(other.cause === 'redelivery') - Number(one.cause === 'redelivery'),
);

/** The causes of late duplicates that can occur, and whose maximum delay is neither stated nor derived. */
export function listUnknownDelays(profile: Profile, value: Lookup<number | undefined>): readonly UnknownDelay[] {
  return asked
    .filter(({ input, metric, isUnknown }) => {
      const hasLength = value(metric) !== undefined;
      return !profile.inputs.has(input) && (isUnknown?.(profile, hasLength) ?? !hasLength);
    })
    .map(({ id, words, input }) => ({ id, label: words.plural, input }));
}

/** A retention, or the most that a sender resends on request, does not say that anyone replays that much. */
export const assumesReplay = (profile: Profile): boolean => !isStated(profile, 'horizons.replay');

/** Whether the required window is only the delay of a first redelivery. That can fail a window, but cannot justify one. */
export const knowsOnlyTimeout = (profile: Profile, value: Lookup<number | undefined>): boolean =>
  value('window.required') === value('horizon.redelivery') && redeliversWithoutEnd(profile);

/** Whether callers can resend, and the profile does not say how late. */
export const hasUnknownResends = (profile: Profile): boolean =>
  assumesResendDelay(profile) && quantity(profile, 'producer.upstreamRetryRate') !== 0;

/**
 * Whether a redelivery outlasts a window only if several deliveries in a row time out. That is a condition without a
 * delivery limit, and a limit can only shorten it.
 */
export const needsRepeatedTimeouts = (value: Lookup<number | undefined>, id: string, window: number): boolean =>
  id === 'redelivery' &&
  (value('redelivery.oneTimeout') ?? Infinity) <= window &&
  (value('horizon.redelivery') ?? 0) > window;

/** Whether a window covers every known delay but that. */
export const missesOnlyTimeouts = (value: Lookup<number | undefined>, window: number): boolean =>
  needsRepeatedTimeouts(value, 'redelivery', window) &&
  allDelays.every(({ id, metric }) => id === 'redelivery' || (value(metric) ?? 0) <= window);
