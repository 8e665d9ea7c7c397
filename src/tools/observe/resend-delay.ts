import type { ObserveDocument } from './document.ts';
import { constants, isExplicit, type Profile, quantity } from '../../model/inputs.ts';
import { printSignificant } from '../../units/index.ts';
import { hasRepeatedLines } from './repeated-lines.ts';
import { describeRepeatsSetAside } from './set-aside.ts';

/**
 * The least `resend-delay` that the log allows, in seconds. Undefined if it shows none: it has no resends, they kept
 * the time of their originals, or it has several lines per delivery.
 */
export function findResendDelay(document: ObserveDocument): number | undefined {
  const delay = document.longestResendDelay ?? 0;
  return delay === 0 || hasRepeatedLines(document) ? undefined : delay;
}

/**
 * The latest resend that a profile allows for, in seconds: its own or its source's `resend-delay`, or else the assumed
 * one within its stated windows.
 */
export function findCoveredDelay(profile: Profile): number {
  const windows = (['inbox.window', 'inbox.shortWindow.length'] as const)
    .filter((path) => isExplicit(profile, path))
    .map((path) => quantity(profile, path) ?? Infinity);
  return quantity(profile, 'producer.upstreamHorizon') ?? Math.min(constants.assumedResendDelay.value, ...windows);
}

/** Whether a repeat that was set aside came more than `seconds` after the first event of its key. */
export const hasLaterRepeat = ({ longestSetAsideDelay }: ObserveDocument, seconds: number): boolean =>
  longestSetAsideDelay !== null && longestSetAsideDelay > seconds;

/** What the log says about the input `resend-delay`. */
export function describeResendDelay(document: ObserveDocument): string {
  const delay = findResendDelay(document);
  const isIncomplete = hasLaterRepeat(document, delay ?? 0);
  const counted = isIncomplete ? 'counted ' : '';
  const caveat = isIncomplete ? ` However, ${describeRepeatsSetAside(document)}` : '';
  if (delay === undefined)
    return `This log shows no delay of a ${counted}resend.${caveat} Take resend-delay from the retry limits of your producers and their callers.`;
  const seen = printSignificant(delay, 's', 3);
  const evidence =
    document.duplicates.redelivered === null
      ? `Every ${counted}duplicate came within ${seen}. Unless the latest was a redelivery, set resend-delay to at least that.`
      : `Every ${counted}resend came within ${seen}, so set resend-delay to at least that.`;
  return `${evidence}${caveat} A log can miss a rare later one, so also check the retry limits of your producers and their callers.`;
}
