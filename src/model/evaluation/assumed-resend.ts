// Finds how long a design retains its dedup keys, and whether that covers the resend delay that the planner assumes
// when the profile states none.
import { delays } from '../delivery/delays.ts';
import { assumeResendDelay } from '../delivery/unknown-delays.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { dropsByKey, hasDedupTable } from '../designs/index.ts';
import { keepsKeysInOwnRows } from '../designs/key-place.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { quantity } from '../inputs/profile.ts';
import type { UncoveredDelay } from '../results/protection.ts';
import { dedupTableWindowPath, findDedupTableWindowPath } from '../tables/shared-window.ts';
import { readerOf } from './input-values.ts';
import { inboxWindowLimit } from './horizons.ts';

/** How long dedup keys are retained, and the path of the input that sets this limit. */
interface KeyLimit {
  readonly input: string;
  readonly seconds: number;
}

const bySeconds = (one: KeyLimit, other: KeyLimit): number => one.seconds - other.seconds;

/**
 * The longest of the design's windows that detect a resend, as a list of at most one. If the design has both a
 * provider's idempotency key and stored call results, either is enough, so the longer window counts.
 */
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

/**
 * The shortest limit on how long a design recognizes a key. Undefined if the design does not deduplicate by key. The
 * window of a dedup table that is used with stored offsets is left out, because it has its own check.
 * @param isResend whether the duplicate is a resend. The window of a warehouse MERGE limits only resends, because other
 * duplicates keep their event time.
 */
export function findKeyLimit(context: DesignContext, design: Design, isResend = true): KeyLimit | undefined {
  const { profile } = context;
  const isInRows = keepsKeysInOwnRows(profile, design);
  if (!isInRows && !dropsByKey(design)) return undefined;
  const mergeWindowInputs = isResend && limitsResends(context) ? (['inbox.window'] as const) : [];
  const lifetimes = (
    ['producer.keyLifetime', ...(isInRows ? (['inbox.rowRetention', ...mergeWindowInputs] as const) : [])] as const
  ).map((input) => ({ input, seconds: quantity(profile, input) ?? Infinity }));
  return [...lifetimes, ...listWindow(context, design)].toSorted(bySeconds)[0];
}

/** The window of a dedup table, with the input that states it. */
const listDedupTableWindow = ({ profile, value }: DesignContext, design: Design): readonly KeyLimit[] =>
  hasDedupTable(design)
    ? [
        {
          input: profile.inputs.has(dedupTableWindowPath) ? findDedupTableWindowPath(profile) : 'inbox.window',
          seconds: value('narrowCheck.window') ?? Infinity,
        },
      ]
    : [];

/** Describes the missed resend if the resend delay is only assumed, and the keys expire sooner. */
export function findAssumedResend(
  context: DesignContext,
  design: Design,
): (UncoveredDelay & Pick<KeyLimit, 'input'>) | undefined {
  const delay = assumeResendDelay(context.profile);
  if (delay === undefined || toleratesDuplicates(context.profile)) return undefined;
  const [limit] = [findKeyLimit(context, design) ?? [], listDedupTableWindow(context, design)]
    .flat()
    .toSorted(bySeconds);
  // A limit of 0 means that all keys are cleared at once. Another rule reports that, so it is skipped here.
  if (limit === undefined || limit.seconds === 0 || limit.seconds >= delay) return undefined;
  const { id, label, cause } = delays.upstream;
  return { id, label, cause, delay, window: limit.seconds, input: limit.input, isAssumed: true };
}
