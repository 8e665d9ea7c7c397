import { businessKey } from './condition.ts';
import type { Condition, DedupMeasure, DesignContext } from './design.ts';
import { keyTableFlip } from './flips.ts';
import { letsThrough } from './passing.ts';
import { listRetentionConditions, narrowKeyCheck } from './producing-side.ts';

/** The narrow key check where producers are not numbered: it also knows what a client stored twice. */
export const retryKeyCheck: DedupMeasure = {
  ...narrowKeyCheck,
  summary: 'A small table of recent keys detects client retries and resends from upstream or from a restarted relay.',
  passes: letsThrough({ producerRetry: 'none', upstreamResend: 'none', outboxRelay: 'none' }),
  window: 'every key for as long as its client retries, and for as long as upstream can resend it',
  conditions: (context) => [retriesEnd(context), keyIsStable(context), ...listRetentionConditions(context)],
  flips: (context) => [keyTableFlip('horizons.producerRetry'), ...(narrowKeyCheck.flips?.(context) ?? [])],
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

/** All that this check removes it recognises by the key, so one that changes rules it out. */
function keyIsStable(context: DesignContext): Condition {
  const { isPractice: _, ...condition } = businessKey(context);
  return { ...condition, step: 'correct' };
}
