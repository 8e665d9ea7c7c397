import { constants } from '../formula/constants.ts';
import type { Lookup } from '../inputs/ids.ts';
import { type DerivedInput, isStated, quantity, type Profile } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { UnknownDelay } from '../results/plan.ts';
import { allDelays, inputDelays } from './delays.ts';
import { isQueue } from './deliveries.ts';
import { mayRedriveLate } from './oldest-messages.ts';
import { redeliversWithoutEnd } from './redelivery.ts';
import { assumesResendDelay, resendPaths } from './resends.ts';

/** The delays that a profile can state. Those whose cause is a redelivery are the longest, so they are listed first. */
const orderedDelays = inputDelays.toSorted(
  (one, other) => Number(other.cause === 'redelivery') - Number(one.cause === 'redelivery'),
);

/** The causes of late duplicates that can occur, and whose maximum delay is neither stated nor derived. */
export function listUnknownDelays(profile: Profile, value: Lookup<number | undefined>): readonly UnknownDelay[] {
  return orderedDelays
    .filter(({ input, metric, isUnknown }) => {
      const hasLength = value(metric) !== undefined;
      return !profile.inputs.has(input) && (isUnknown?.(profile, hasLength) ?? !hasLength);
    })
    .map(({ id, words, input }) => ({ id, label: words.plural, input }));
}

/**
 * How long the source's own delays can be where the profile does not limit them, in seconds by the id of the delay. Of
 * redeliveries without a limit only the first counts, because no window is failed for several timeouts in a row.
 */
export const findOpenLengths = (
  profile: Profile,
  value: Lookup<number | undefined>,
): Readonly<Record<string, number>> => ({
  deadLetter: mayRedriveLate(profile) ? (value('assumed.deadLetter') ?? Infinity) : 0,
  [isQueue(profile) ? 'redelivery' : 'replay']:
    value(isQueue(profile) ? 'horizon.redelivery' : 'horizon.replay') === undefined ? Infinity : 0,
});

/**
 * Whether the replay delay is only assumed. Unless the user states it, the plan uses the source's retention, or the
 * longest period that a sender resends on request. Neither proves that anyone replays that far back.
 */
export const assumesReplay = (profile: Profile): boolean => !isStated(profile, 'horizons.replay');

/**
 * Whether the required window is only the delay of the first redelivery, because nothing limits further ones. A shorter
 * window is then certainly too short, but a longer one is not known to be long enough.
 */
export const knowsOnlyTimeout = (profile: Profile, value: Lookup<number | undefined>): boolean =>
  value('window.required') === value('horizon.redelivery') && redeliversWithoutEnd(profile);

/** Whether callers can resend, and the profile does not say how late. */
export const hasUnknownResends = (profile: Profile): boolean =>
  assumesResendDelay(profile) && quantity(profile, 'producer.upstreamRetryRate') !== 0;

/**
 * The resend delay against which a window is judged if the profile states none, in seconds. Undefined for a webhook,
 * whose sender's retries take the place of that assumption.
 */
export const assumeResendDelay = (profile: Profile): number | undefined =>
  hasUnknownResends(profile) && !hasTrait(profile, 'source', 'sends-webhooks')
    ? constants.assumedResendDelay.value
    : undefined;

export const assumedResendInputs = {
  'assumed.resend': {
    label: 'assumed resend',
    unit: 's',
    note: '1 d if callers can resend and the profile does not say how late. Absent for a webhook.',
    from: resendPaths,
    value: (profile) => assumeResendDelay(profile) ?? Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;

/**
 * Whether the delay `id` is a redelivery that outlasts `window` only if several deliveries in a row time out. Such a
 * delay is reported as an open requirement, not as a failure. A queue without a delivery limit is treated that way, and
 * a queue with a limit must not be judged more harshly, because the limit can only shorten the delay.
 */
export const needsRepeatedTimeouts = (value: Lookup<number | undefined>, id: string, window: number): boolean =>
  id === 'redelivery' &&
  (value('redelivery.oneTimeout') ?? Infinity) <= window &&
  (value('horizon.redelivery') ?? 0) > window;

/** Whether the only known delay that exceeds `window` is a redelivery after several timeouts in a row. */
export const missesOnlyTimeouts = (value: Lookup<number | undefined>, window: number): boolean =>
  needsRepeatedTimeouts(value, 'redelivery', window) &&
  allDelays.every(({ id, metric }) => id === 'redelivery' || (value(metric) ?? 0) <= window);
