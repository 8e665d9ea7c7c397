import { publishesOnly } from '../delivery/relay.ts';
import { usesWindow } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { type Profile, type Values, withValues } from '../inputs/profile.ts';
import { canRun, findPlainInbox } from '../recommend/alternative.ts';
import { reconfigure } from '../recommend/configuration.ts';
import { followsWindow } from '../tables/shared-window.ts';

/**
 * The profile for a question about the window. The window sizes an inbox, so that design is selected if the planner
 * would otherwise choose one that ignores the window. A stated design stays.
 * @param points values of the varied inputs
 */
export function selectWindowSubject(profile: Profile, points: readonly Values[]): Profile {
  const isIdle = (values: Values): boolean => {
    if (values['inbox.window'] === undefined || publishesOnly(profile) || profile.inputs.has('design')) return false;
    const { context, choice } = reconfigure(profile, values);
    const isUsed = usesWindow(choice.selected) || (hasDedupTable(choice.selected) && followsWindow(context.profile));
    return !isUsed && canRun(context, findPlainInbox(profile));
  };
  return points.some(isIdle) ? withValues(profile, { design: 'inbox-table' }) : profile;
}
