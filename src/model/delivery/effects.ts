// The effects of a handler. `effect.kind` is the first, which decides the design. `effect.then` is a second one.
import { classifyEffect } from '../inputs/effect.ts';
import { choice, type Profile, quantity, readOptionalChoice } from '../inputs/profile.ts';
import type { NamedSystem } from '../inputs/system.ts';

/** The inputs that the functions of this file read. */
export const effectPaths = [
  'effect.kind',
  'effect.then',
  'effect.system',
  'source.kind',
  'source.system',
  'library',
] as const;

type EffectNoun = 'call' | 'publish' | 'write';

const toNoun = (kind: string): EffectNoun =>
  kind === 'external-call' ? 'call' : kind === 'broker-write' ? 'publish' : 'write';

/** The first effect as a noun. */
export const nameEffect = (profile: Profile): EffectNoun => toNoun(choice(profile, 'effect.kind'));

/** The named system that the first effect goes to. Beside a call or a publish, a named database only holds the keys. */
export function findEffectSystem(profile: Profile): NamedSystem | undefined {
  const { effect } = profile.systems ?? {};
  return nameEffect(profile) !== 'write' && effect?.designs.includes('keyed-inbox') ? undefined : effect;
}

/** The call or publish that follows the handler's write, if it makes one. */
export function findLaterCall(profile: Profile): 'call' | 'publish' | undefined {
  const noun = toNoun(readOptionalChoice(profile, 'effect.then') ?? '');
  return noun === 'write' ? undefined : noun;
}

export const writesAfterCall = (profile: Profile): boolean =>
  classifyEffect(readOptionalChoice(profile, 'effect.then')) === 'write';

export const hasSecondEffect = ({ inputs }: Profile): boolean => inputs.has('effect.then');

/** The seconds for which the provider retains an idempotency key. Undefined if that is unknown, or if it takes none. */
export const findKeyRetention = (profile: Profile): number | undefined =>
  quantity(profile, 'effect.idempotencyKeyWindow') || undefined;

/** Whether the profile says that the provider takes no idempotency key, whatever the catalogue says of it. */
export const deniesProviderKey = (profile: Profile): boolean => quantity(profile, 'effect.idempotencyKeyWindow') === 0;

/** Whether a worker that repeats the call after a write sends an idempotency key that the provider retains. */
export const keysLaterCall = (profile: Profile): boolean =>
  findLaterCall(profile) === 'call' && findKeyRetention(profile) !== undefined;

/**
 * Whether the source's system has broker transactions. One without a producer side (`hop1`) is a consumer library,
 * which does not tell whether its broker has them, so it does not rule them out.
 */
export function offersTransactions({ systems }: Profile): boolean {
  const source = systems?.source;
  return (
    source === undefined || source.hops.hop1 === 'not-applicable' || source.designs.includes('broker-transactions')
  );
}

/** Whether a broker transaction could commit the output together with the offsets of the input. */
const publishesToSource = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  offersTransactions(profile) &&
  profile.systems?.effect?.designs.includes('broker-transactions') !== false;

/** Whether the output goes to the broker of the input, and so can be part of a broker transaction. */
export const usesOneBroker = (profile: Profile): boolean => nameEffect(profile) === 'publish' && !isCall(profile);

/**
 * Whether no transaction can include the effect: it is a call, a publish to another broker, or a publish that a write
 * follows. Otherwise, a library's record says how it publishes.
 */
export function isCall(profile: Profile): boolean {
  const kind = choice(profile, 'effect.kind');
  return kind === 'broker-write'
    ? writesAfterCall(profile) || (profile.library === undefined && !publishesToSource(profile))
    : kind === 'external-call';
}
