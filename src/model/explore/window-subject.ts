import { publishesOnly } from '../delivery/relay.ts';
import { usesWindow } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { type Profile, type Values, withValues } from '../inputs/profile.ts';
import { canRun, findPlainInbox } from '../recommend/alternative.ts';
import { reconfigure } from '../recommend/configuration.ts';
import { followsWindow } from '../tables/shared-window.ts';

/**
 * Returns the profile to evaluate when the user varies `inbox.window` or solves for it. If the planner would choose a
 * design that ignores the window, an inbox is selected instead, so that the results depend on the window. A design that
 * the profile states is kept.
 * @param points the combinations of input values at which to test the planner's choice
 */
export function selectWindowSubject(profile: Profile, points: readonly Values[]): Profile {
  const ignoresWindow = (values: Values): boolean => {
    if (values['inbox.window'] === undefined || publishesOnly(profile) || profile.inputs.has('design')) return false;
    const { context, choice } = reconfigure(profile, values);
    const isUsed = usesWindow(choice.selected) || (hasDedupTable(choice.selected) && followsWindow(context.profile));
    return !isUsed && canRun(context, findPlainInbox(profile));
  };
  return points.some(ignoresWindow) ? withValues(profile, { design: 'inbox-table' }) : profile;
}
