import type { ObserveDocument } from './document.ts';
import { printSignificant } from '../../units/index.ts';
import { hasRepeatedLines } from './repeated-lines.ts';

/**
 * The least `resend-delay` that the log allows, in seconds. Undefined if it shows none: it has no resends, they kept
 * the time of their originals, or it has several lines per delivery.
 */
export function findResendDelay(document: ObserveDocument): number | undefined {
  const delay = document.longestResendDelay ?? 0;
  return delay === 0 || hasRepeatedLines(document) ? undefined : delay;
}

/** What the log says about the input `resend-delay`. */
export function describeResendDelay(document: ObserveDocument): string {
  const delay = findResendDelay(document);
  if (delay === undefined)
    return 'This log shows no delay of a resend. Take resend-delay from the retry limits of your producers and their callers.';
  const seen = printSignificant(delay, 's', 3);
  const evidence =
    document.duplicates.redelivered === null
      ? `The latest duplicate came after ${seen}. Unless it was a redelivery, resend-delay is at least that long.`
      : `The latest resend came after ${seen}, so resend-delay is at least that long.`;
  return `${evidence} A log can miss a rare one, so also check the retry limits of your producers and their callers.`;
}
