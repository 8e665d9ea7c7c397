// If the user states a window together with a separate dedup store, the window is how long that store keeps its keys,
// whichever design the planner selects. `inbox.window` is therefore copied ("shared") to the dedup table's window.
import { choice, isUserEntered, type Profile, text, withValues } from '../inputs/profile.ts';
import { databaseOf, keysAreSeparate } from '../stores/index.ts';

export const dedupTableWindowPath = 'inbox.shortWindow.length';

/** Whether the dedup table's window is a copy of `inbox.window`. */
export const followsWindow = ({ inputs }: Profile): boolean => inputs.get(dedupTableWindowPath)?.followsWindow === true;

/** The input that sets how long a dedup table keeps its keys. */
export const findDedupTableWindowPath = (profile: Profile): 'inbox.window' | typeof dedupTableWindowPath =>
  followsWindow(profile) ? 'inbox.window' : dedupTableWindowPath;

/**
 * Removes the copied window. The design is chosen from the resulting profile, because tables, key names and generated
 * code must not change with the window.
 */
export const unshareWindow = (profile: Profile): Profile =>
  followsWindow(profile) ? withValues(profile, { [dedupTableWindowPath]: undefined }) : profile;

/**
 * Whether the planner chooses the design for a log, and the keys are in a store of their own: the state store of a job
 * that publishes, or one other than the effect's database. If the user states the design, that design determines which
 * windows `window` sets.
 */
const hasOwnStore = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  !profile.inputs.has('design') &&
  !profile.inputs.has('practices.reliesOn') &&
  (choice(profile, 'effect.kind') === 'broker-write' ||
    ((text(profile, 'inbox.store') ?? databaseOf(profile)?.id) !== databaseOf(profile)?.id &&
      keysAreSeparate(profile)));

/**
 * Copies the user's `inbox.window` to the dedup table if `hasOwnStore` is true and the dedup table has no window of its
 * own. An earlier copy is discarded first, so this can be called again after inputs change.
 */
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
