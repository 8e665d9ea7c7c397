import { commitRule } from '../delivery/commits.ts';
import { isDefault, type Profile, type Values, withValues } from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { hasFlatRowSize } from '../tables/row-size-basis.ts';
import { unshareWindow } from '../tables/shared-window.ts';

/**
 * Returns the profile as reports list it. A default is replaced if the planner chose another value, and removed if it
 * does not apply. `plan.profile` keeps the built-in defaults, because the `inbox.*` metrics and the other designs are
 * evaluated with them.
 */
export function withUsedDefaults({ profile, decisions }: Pick<Plan, 'profile' | 'decisions'>): Profile {
  const replaced = decisions.filter(
    ({ input, kind, value }) =>
      kind === 'chosen' && isDefault(profile, input) && profile.inputs.get(input)?.value !== value,
  );
  const { model, medium } = storeOf(profile);
  const unused = [
    ...(model !== undefined && !hasFlatRowSize(profile) ? ['inbox.rowSize'] : []),
    // In an in-memory store, a stated key length includes the key prefix and the default does not. Listing the default
    // would give a different size if the user copied it into a profile.
    ...(medium === 'memory' ? ['inbox.key.length'] : []),
    // A stated interval implies that the client commits on a timer, so the default is not listed for other clients.
    ...((commitRule(profile) ?? 'timer') === 'timer' ? [] : ['consumer.commitInterval']),
  ];
  const values: Values = {
    ...Object.fromEntries(replaced.map(({ input, value }) => [input, value])),
    ...Object.fromEntries(unused.filter((path) => isDefault(profile, path)).map((path) => [path, undefined])),
  };
  return withValues(unshareWindow(profile), values, 'default');
}

/** The inputs whose defaults `withUsedDefaults` can replace or remove. */
const listedAsUsed = [
  'consumer.commitInterval',
  'inbox.rowSize',
  'inbox.key.length',
  'inbox.retention.kind',
  'inbox.retention.partition',
] as const;

/**
 * Undoes `withUsedDefaults` for the profile of a saved plan, by copying the built-in defaults from `loaded`. The saved
 * profile can then be compared with one that was loaded from a file.
 */
export function withDeclaredDefaults(saved: Profile, loaded: Profile): Profile {
  const inputs = new Map(saved.inputs);
  for (const path of listedAsUsed) {
    const input = loaded.inputs.get(path);
    if (input?.origin.kind === 'default') inputs.set(path, input);
  }
  return { ...saved, inputs };
}
