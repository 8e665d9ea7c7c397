// How well a design protects the second effect of a handler. The designs themselves describe only the first.
import { findLaterCall, hasSecondEffect, keysLaterCall, nameEffect } from '../delivery/effects.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { type Condition } from '../results/design.ts';
import type { Guarantee } from '../results/protection.ts';
import { hasTransactions, writeJoinsCompletion } from '../stores/index.ts';
import { type Design, hasTable, listOwnTables, recognizesNewEvents, listConsumerOutbox } from './design.ts';

const needsGuard = (profile: Profile): boolean => hasSecondEffect(profile) && choice(profile, 'effect.harm') !== 'none';

/** How a design repeats or loses the second effect as a matter of course. Undefined if it does neither. */
export function explainUnguarded(profile: Profile, design: Design): string | undefined {
  if (!needsGuard(profile)) return undefined;
  const call = findLaterCall(profile);
  if (call === undefined)
    return listOwnTables(design).length > 0
      ? undefined
      : `Without a stored result or a claim, every duplicate repeats the write after the ${nameEffect(profile)}.`;
  if (hasTable(design, 'claims')) return undefined;
  if (!recognizesNewEvents(design))
    return `The write does not tell a new event from a duplicate, so every duplicate repeats the ${call} after it.`;
  return hasTransactions(profile)
    ? undefined
    : `No outbox row commits with the write, so after a crash the redelivery is skipped and the ${call} is lost.`;
}

/** Whether the handler's write can commit neither with an outbox row nor with the record of the call before it. */
export const lacksSharedTransaction = (profile: Profile): boolean =>
  needsGuard(profile) && !(findLaterCall(profile) ? hasTransactions(profile) : writeJoinsCompletion(profile));

/** Whether a worker that stops between the call or publish after a write and its mark makes it take effect twice. */
export const repeatsLaterCall = (profile: Profile): boolean =>
  needsGuard(profile) && findLaterCall(profile) !== undefined && !keysLaterCall(profile);

/** What a code review must confirm about the second effect. The steps of the summary say the same. */
export function listSecondEffectConditions(profile: Profile, design: Design): readonly Condition[] {
  const leaveOpen = (id: string, text: string): Condition => ({ id, text, holds: undefined });
  if (writeJoinsCompletion(profile) && (hasTable(design, 'claims') || hasTable(design, 'call-results'))) {
    const record = hasTable(design, 'claims') ? 'completes the claim' : 'stores the result';
    return [
      leaveOpen(
        'write-follows-completion',
        `One transaction first ${record}, and makes the write only if that changed one row.`,
      ),
    ];
  }
  if (listConsumerOutbox(profile, design).length === 0) return [];
  const call = findLaterCall(profile);
  const key =
    call === 'publish'
      ? 'Each output carries the id of its event.'
      : "Each call has the event's id as its idempotency key, and its retries end within {effect.idempotencyKeyWindow}.";
  return [
    leaveOpen('outbox-row-with-the-write', 'The outbox row commits with the write, and only for a new event.'),
    leaveOpen('mark-follows-the-call', `A row is marked only after its ${call} has succeeded.`),
    ...(call === 'publish' || keysLaterCall(profile) ? [leaveOpen('call-carries-the-id', key)] : []),
  ];
}

/** `full` for a handler with one effect. */
export function guaranteeSecondEffect(profile: Profile, design: Design): Guarantee {
  if (explainUnguarded(profile, design) !== undefined) return 'none';
  return lacksSharedTransaction(profile) || repeatsLaterCall(profile) ? 'separate-store' : 'full';
}
