import { usesOutbox } from '../delivery/relay.ts';
import {
  readOptionalChoice,
  findOwningLibrary,
  flag,
  isUserEntered,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';

/** Which id of a message is its dedup key. The summary and the printed code use the same words. */
export interface KeyAdvice {
  /** A sentence that names the id to use. */
  readonly use: string;
  /** That id, unless `use` describes the key of a library. */
  readonly id?: string;
  /** Nothing is known of the id, except that a resend must keep it. */
  readonly isUnknown?: boolean;
  /** A sentence against the id that a reader would take by mistake, if the source has one. */
  readonly avoid: string | undefined;
}

const resendInputs = ['producer.upstreamHorizon', 'producer.upstreamRetryRate', 'producer.retryRate'] as const;

const statesResends = (profile: Profile): boolean =>
  resendInputs.some((path) => isUserEntered(profile.inputs.get(path)) && (quantity(profile, path) ?? 0) > 0);

const isChangeStream = (profile: Profile): boolean => hasTrait(profile, 'source', 'records-changes');

/**
 * Describes the id that the source keeps in every resend, such as a webhook sender's event id. A change stream with
 * stated resends has no such id, because a repeated write is a new record with a new id.
 */
const findStableId = (profile: Profile): string | undefined =>
  isChangeStream(profile) && statesResends(profile) ? undefined : profile.systems?.source?.ids?.stable;

/**
 * Whether a message can have a delivery id in addition to the sender's stable id. A queue, log or framework between the
 * sender and the handler assigns its own id, and a dedup library can be configured to use that id as its key.
 */
const hasSecondId = (profile: Profile): boolean =>
  !isChangeStream(profile) &&
  (flag(profile, 'source.pushes') !== true ||
    profile.framework?.ids !== undefined ||
    profile.library?.settings?.['practices.key'] !== undefined);

/** Whether the stated key is the advised one: an id that the source assigns, and keeps in every duplicate. */
export const usesStableSourceId = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'practices.key') === 'broker-assigned' &&
  findStableId(profile) !== undefined &&
  !hasSecondId(profile) &&
  // The callers of an API choose their keys. An id that its gateway assigns is new in each retry.
  !hasTrait(profile, 'source', 'answers-callers') &&
  // The relay of an outbox publishes an event again as a new message.
  !usesOutbox(profile);

function nameKey(profile: Profile): string | undefined {
  const stable = findStableId(profile);
  if (stable !== undefined) return `${stable}, which is the same in every resend`;
  if (flag(profile, 'source.pushes') === true) return "the sender's event id, which must be the same in every resend";
  return usesOutbox(profile) && !findOwningLibrary(profile, 'outbox')
    ? "the outbox's event id, which must be the same in every resend"
    : undefined;
}

export function adviseKey(profile: Profile): KeyAdvice {
  const own = profile.library?.key;
  // Where the library fixes the key, the user cannot take the wrong one.
  if (own !== undefined && profile.library?.settings?.['practices.key'] === undefined)
    return { use: own, avoid: undefined };
  const misleading = (profile.framework?.ids ?? (profile.systems?.source ?? profile.unnamedQueue)?.ids)?.misleading;
  const avoid = misleading && `Do not use ${misleading}.`;
  if (own !== undefined) return { use: own, avoid };
  const known = nameKey(profile);
  const id = known ?? 'a unique event id that the producer keeps in every resend';
  return { use: `Use ${id}.`, id, isUnknown: known === undefined, avoid };
}
