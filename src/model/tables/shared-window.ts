// A window that the user states next to a store of their own is how long that store keeps its keys, whichever design
// the planner selects. It therefore sets the window of a dedup table too.
import { choice, isUserEntered, type Profile, text, withValues } from '../inputs/profile.ts';
import { databaseOf, keysAreSeparate } from '../stores/index.ts';

export const dedupTableWindowPath = 'inbox.shortWindow.length';

export const followsWindow = ({ inputs }: Profile): boolean => inputs.get(dedupTableWindowPath)?.followsWindow === true;

/** The input that sets how long a dedup table keeps its keys. */
export const findDedupTableWindowPath = (profile: Profile): 'inbox.window' | typeof dedupTableWindowPath =>
  followsWindow(profile) ? 'inbox.window' : dedupTableWindowPath;

/** The profile from which the design is chosen. Tables, key names and generated code must not change with the window. */
export const unshareWindow = (profile: Profile): Profile =>
  followsWindow(profile) ? withValues(profile, { [dedupTableWindowPath]: undefined }) : profile;

/** A stated design has a rule of its own for `window`. */
const hasOwnStore = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  !profile.inputs.has('design') &&
  !profile.inputs.has('practices.reliesOn') &&
  (text(profile, 'inbox.store') ?? databaseOf(profile)?.id) !== databaseOf(profile)?.id &&
  keysAreSeparate(profile);

/** The profile with the window of a dedup table that follows from its present inputs, if one does. */
export function shareWindow(stated: Profile): Profile {
  const profile = unshareWindow(stated);
  const window = profile.inputs.get('inbox.window');
  if (
    window === undefined ||
    !isUserEntered(window) ||
    profile.inputs.has(dedupTableWindowPath) ||
    !hasOwnStore(profile)
  )
    return profile;
  const { value, written, origin } = window;
  const dedupTableWindow = { path: dedupTableWindowPath, value, written, origin, followsWindow: true } as const;
  return { ...profile, inputs: new Map(profile.inputs).set(dedupTableWindowPath, dedupTableWindow) };
}
