import type { Headline } from '../model/index.ts';
import { plainText } from './content.ts';
import { printHeadline } from './headline.ts';

const keepsResendKeys = (headline: Headline | undefined): boolean =>
  headline?.window?.metrics.includes('narrowCheck.window') === true;

/** A sentence for an edit of `window` that leaves the dedup table of stored offsets as it is. */
export function describeRunningWindow(before: Headline | undefined, after: Headline | undefined): string | undefined {
  return keepsResendKeys(after) && before?.window?.value === after?.window?.value
    ? `The input window sizes only an inbox. This design keeps keys for ${plainText(printHeadline(after?.window))} (resend-window).`
    : undefined;
}

/** Whether the dedup table has a shorter window although it gets more keys per second, which hides its growth. */
export function hidesGrowth(before: Headline | undefined, after: Headline | undefined): boolean {
  const [was = 0, is = 0] = [before, after].map((side) => side?.window?.value);
  const isBusier = (after?.rows?.value ?? 0) / is > (1.01 * (before?.rows?.value ?? Infinity)) / was;
  return keepsResendKeys(before) && keepsResendKeys(after) && is < was && isBusier;
}

export const hiddenGrowthNote =
  'At the higher rate, the table stays small only because its window is shorter, so it catches fewer resends. Set resend-window to compare equal windows.';
