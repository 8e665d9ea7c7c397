import { isStated, type Profile, withValues } from '../inputs/profile.ts';
import { evaluateProfile } from './evaluation.ts';

/** The profile with the windows that the planner chose, which would otherwise grow with a delay. */
export function pinWindows(profile: Profile): Profile {
  const { read } = evaluateProfile(profile);
  const windows = { 'inbox.window': read('window.configured'), 'inbox.shortWindow.length': read('narrowCheck.window') };
  const pinned = Object.entries(windows).filter(([path, seconds]) => seconds > 0 && !isStated(profile, path));
  return withValues(profile, Object.fromEntries(pinned));
}
