import { delays } from '../delivery/delays.ts';
import { hasUnknownResends } from '../delivery/unknown-delays.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { dropsByKey } from '../designs/index.ts';
import { keepsKeysInOwnRows } from '../designs/key-place.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { constants } from '../formula/constants.ts';
import { isStated, quantity } from '../inputs/profile.ts';
import type { UncoveredDelay } from '../results/protection.ts';
import { readerOf } from './input-values.ts';
import { inboxWindowLimit } from './horizons.ts';

/** How long keys last, and the input that ends them. */
interface KeyLimit {
  readonly input: string;
  readonly seconds: number;
}

/** A provider's key and the stored results each detect a resend, so the longest window counts. */
function listWindow(context: DesignContext, { passes }: Design): readonly KeyLimit[] {
  const inputs: Readonly<Record<string, string | undefined>> = {
    'window.effective': inboxWindowLimit(readerOf(context))?.limitedBy,
    'keys.window': 'effect.idempotencyKeyWindow',
    'broker.window': 'producer.brokerWindow',
  };
  return (typeof passes?.upstreamResend === 'object' ? passes.upstreamResend.within : [])
    .map((metric) => ({ input: inputs[metric] ?? metric, seconds: context.value(metric) ?? Infinity }))
    .toSorted((one, other) => other.seconds - one.seconds)
    .slice(0, 1);
}

/** What first ends the keys of a design. The window of a dedup table next to offsets has its own check. */
export function findKeyLimit(context: DesignContext, design: Design, isResend = true): KeyLimit | undefined {
  const { profile } = context;
  const isInRows = keepsKeysInOwnRows(profile, design);
  if (!isInRows && !dropsByKey(design)) return undefined;
  const merged = isResend && limitsResends(context) ? (['inbox.window'] as const) : [];
  const lifetimes = (
    ['producer.keyLifetime', ...(isInRows ? (['inbox.rowRetention', ...merged] as const) : [])] as const
  ).map((input) => ({ input, seconds: quantity(profile, input) ?? Infinity }));
  return [...lifetimes, ...listWindow(context, design)].toSorted((one, other) => one.seconds - other.seconds)[0];
}

/** A resend after the assumed delay, if a stated limit ends the keys before it. */
export function findAssumedResend(
  context: DesignContext,
  design: Design,
): (UncoveredDelay & Pick<KeyLimit, 'input'>) | undefined {
  const { profile } = context;
  if (!hasUnknownResends(profile) || toleratesDuplicates(profile)) return undefined;
  const [limit, delay] = [findKeyLimit(context, design), constants.assumedResendDelay.value];
  // A set that is cleared as a whole has no window at all, which another rule reports.
  if (limit === undefined || limit.seconds === 0 || limit.seconds >= delay || !isStated(profile, limit.input))
    return undefined;
  const { id, label, cause } = delays.upstream;
  return { id, label, cause, delay, window: limit.seconds, input: limit.input, isAssumed: true };
}
