import { designOf, evaluateProfile, inputDelays, type Plan, usesWindow } from '../model/index.ts';
import { isExplicit } from '../model/inputs.ts';
import { printArgument } from '../profile/input-names.ts';
import { parseQuantity, SECONDS } from '../units/index.ts';
import { usualWindows } from './main-inputs.ts';
import type { Changes } from './edits.ts';

const windowPath = 'inbox.window';

function readSeconds(text: string | undefined): number | undefined {
  const parsed = parseQuantity(text ?? '', 's');
  return parsed.ok ? parsed.value : undefined;
}

const findWindowAbove = (seconds: number): number =>
  usualWindows.find((window) => window > seconds) ?? (Math.floor(seconds / SECONDS.day) + 1) * SECONDS.day;

/**
 * The changes for a duration that the user typed in place of the `suggested` answer. A delay alone shortens no window
 * below the default, so the window is set too, as in the suggestion.
 * @param tryChanges plans with further changes; undefined if they are invalid
 */
export function completeAnswer(
  suggested: Changes,
  typed: string,
  tryChanges: (changes: Changes) => Plan | undefined,
): Changes {
  const [subject = ''] = suggested.keys();
  const isDelay = inputDelays.some(({ input }) => input === subject);
  const answer: Changes = new Map([[subject, typed]]);
  const planned = isDelay ? tryChanges(answer) : undefined;
  if (planned === undefined) return answer;

  const input = planned.profile.inputs.get(subject);
  const delay = input?.range?.high ?? Number(input?.value);
  const [suggestedDelay = 0, suggestedWindow] = [subject, windowPath].map((path) => readSeconds(suggested.get(path)));
  if (delay === suggestedDelay) return suggested;
  const { read } = evaluateProfile(planned.profile);
  // "None" is no reason for a window of minutes, which unknown causes would outlast.
  const covered = delay || suggestedDelay;
  const hasInbox = usesWindow(designOf(planned.selected));
  // An inbox must outlast every other delay too. The window of a warehouse's MERGE is for resends only.
  const longest = Math.max(covered, (hasInbox && read('window.advised')) || 0);
  const hasMargin = longest > covered || (suggestedWindow ?? 0) > suggestedDelay;
  const window = hasMargin ? findWindowAbove(longest) : longest;
  const isTooLong = hasInbox && !isExplicit(planned.profile, windowPath) && window < read('window.requested');
  if (suggestedWindow === undefined && !isTooLong) return answer;

  const withWindow = (seconds: unknown): Changes =>
    new Map([...answer, [windowPath, printArgument(windowPath, seconds)]]);
  const fix = tryChanges(withWindow(window))?.corrected?.changes.find(({ input: path }) => path === windowPath);
  return withWindow(fix?.value ?? window);
}
