import { findLaterCall, nameEffect, storeOf } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';

/** Where one effect of a handler takes place. */
export interface EffectTarget {
  readonly effect: ReturnType<typeof nameEffect>;
  /** The name of the system, if the profile has one. */
  readonly system: string | undefined;
  /** That name, or else a general one. */
  readonly name: string;
}

const generalNames = { write: 'database', call: 'external call', publish: 'broker' } as const;

/** The targets of a handler with two effects, in their order. */
export function listEffectTargets(profile: Profile): readonly EffectTarget[] {
  const { callee, systems } = profile;
  const later = findLaterCall(profile);
  const store = storeOf(profile);
  // Beside a named service, the write is assumed to be in the dedup store if that has transactions.
  const database =
    (callee ? undefined : systems?.effect?.name) ?? (store.id && store.transactions ? store.name : undefined);
  return ([nameEffect(profile), later ?? 'write'] as const).map((effect) => {
    const system = effect === 'write' ? database : callee?.name;
    return { effect, system, name: system ?? generalNames[effect] };
  });
}
