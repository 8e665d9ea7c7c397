import { commitRule } from '../delivery/commits.ts';
import { isDefault, type Profile, type Values, withValues } from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { hasFlatRowSize } from '../tables/row-size-basis.ts';
import { unshareWindow } from '../tables/shared-window.ts';

/**
 * The profile as reports list it, with no default that the plan does not use. The plan's own profile keeps the declared
 * ones, because the `inbox.*` metrics and the other designs are evaluated with them.
 */
export function withUsedDefaults({ profile, decisions }: Pick<Plan, 'profile' | 'decisions'>): Profile {
  const replaced = decisions.filter(
    ({ input, kind, value }) =>
      kind === 'chosen' && isDefault(profile, input) && profile.inputs.get(input)?.value !== value,
  );
  const { model, medium } = storeOf(profile);
  const unused = [
    ...(model !== undefined && !hasFlatRowSize(profile) ? ['inbox.rowSize'] : []),
    // A stated length includes the prefix, and the default does not.
    ...(medium === 'memory' ? ['inbox.key.length'] : []),
    // A stated interval also says that the client commits on a timer.
    ...((commitRule(profile) ?? 'timer') === 'timer' ? [] : ['consumer.commitInterval']),
  ];
  const values: Values = {
    ...Object.fromEntries(replaced.map(({ input, value }) => [input, value])),
    ...Object.fromEntries(unused.filter((path) => isDefault(profile, path)).map((path) => [path, undefined])),
  };
  return withValues(unshareWindow(profile), values, 'default');
}

const listedAsUsed = [
  'consumer.commitInterval',
  'inbox.rowSize',
  'inbox.key.length',
  'inbox.retention.kind',
  'inbox.retention.partition',
] as const;

/** The reverse, for a saved profile that is compared with a loaded one. */
export function withDeclaredDefaults(saved: Profile, loaded: Profile): Profile {
  const inputs = new Map(saved.inputs);
  for (const path of listedAsUsed) {
    const input = loaded.inputs.get(path);
    if (input?.origin.kind === 'default') inputs.set(path, input);
  }
  return { ...saved, inputs };
}
