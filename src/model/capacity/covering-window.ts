import { allDelays, findDelay } from '../delivery/delays.ts';
import { findAssumedDelay } from '../delivery/oldest-messages.ts';
import { assumeResendDelay, findOpenLengths, knowsOnlyTimeout } from '../delivery/unknown-delays.ts';
import type { DesignContext } from '../designs/design.ts';
import { constants } from '../formula/constants.ts';
import { isStated } from '../inputs/profile.ts';
import type { HorizonVerdict } from '../results/plan.ts';
import { roundDuration } from './usual-values.ts';

type Delay = Pick<HorizonVerdict, 'id' | 'seconds'>;

const listBounded = ({ value }: DesignContext): readonly Delay[] =>
  allDelays.map(({ id, metric }) => ({ id, seconds: value(metric) ?? 0 }));

/**
 * Chooses a round window in seconds that covers the given delays with a margin. For a delay that the source's own
 * timeouts and limits bound, the window is capped at the default window, which already covers such a delay. It is never
 * below an assumed resend, replay or redrive, and a TTL leaves room for an outage after the latest resend.
 * @param isTight whether to omit the margin for a delay that the source bounds
 */
export function chooseWindow(context: DesignContext, delays = listBounded(context), isTight = false): number {
  const { profile, value } = context;
  const resend = assumeResendDelay(profile) ?? 0;
  const oldest = findAssumedDelay(value);
  const windows = delays.map(({ id, seconds }) => {
    const delay = findDelay(id);
    const isEnforced = delay?.settings !== undefined && !isStated(profile, delay.input);
    const margin = isEnforced && isTight ? 0 : constants.windowMargin.value;
    const window = Math.max(roundDuration(seconds * (1 + margin)), oldest?.id === id ? oldest.seconds : 0);
    return isEnforced ? Math.min(window, value('window.default') ?? window) : window;
  });
  return Math.max(...windows, roundDuration(value('window.leastTtl') ?? resend));
}

/**
 * Returns the result of `chooseWindow` if it is below the requested window. While a replay or redrive has no known
 * limit, the result is at least the window that the planner would choose.
 */
export function chooseShorterWindow(context: DesignContext, isTight = false): number | undefined {
  const { profile, value } = context;
  if (knowsOnlyTimeout(profile, value)) return undefined;
  const isOpen = Object.values(findOpenLengths(profile, value)).includes(Infinity);
  const least = isOpen ? (value('window.default') ?? Infinity) : 0;
  const window = Math.max(chooseWindow(context, listBounded(context), isTight), least);
  return (value('window.required') ?? 0) > 0 && window < (value('window.requested') ?? 0) ? window : undefined;
}
