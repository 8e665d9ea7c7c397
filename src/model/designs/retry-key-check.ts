import type { Condition } from '../results/design.ts';
import { businessKey } from './condition.ts';
import { letsThrough } from './coverage.ts';
import type { Mechanism, DesignContext } from './design.ts';
import { listRetentionConditions, shortWindowKeys } from './producing-side.ts';
import { keyTableCrossing } from './thresholds.ts';

/** Without an idempotent producer, the short-window dedup table also detects producer retries. */
export const retryKeyCheck: Mechanism = {
  ...shortWindowKeys,
  summary: 'A small table of recent keys detects client retries and resends from upstream or from a restarted relay.',
  passes: letsThrough({ producerRetry: 'none', upstreamResend: 'none', outboxRelay: 'none' }),
  window: 'every key for as long as its client retries, and for as long as upstream can resend it',
  conditions: (context) => [retriesEnd(context), keyIsStable(context), ...listRetentionConditions(context)],
  crossings: (context) => [keyTableCrossing('horizons.producerRetry'), ...(shortWindowKeys.crossings?.(context) ?? [])],
};

function retriesEnd({ value }: DesignContext): Condition {
  const isKnown = value('horizon.producerRetry') !== undefined;
  return {
    id: 'retries-end',
    text: isKnown
      ? 'The producer stops retrying within {horizon.producerRetry}, and every key is retained that long.'
      : 'The producer stops retrying within a known time (horizons.producerRetry), and every key is retained that long.',
    holds: isKnown ? true : undefined,
  };
}

/** The table relies on the key alone, so a key that changes rules the design out. */
function keyIsStable(context: DesignContext): Condition {
  const { isPractice: _, ...condition } = businessKey(context);
  return { ...condition, step: 'correct' };
}
