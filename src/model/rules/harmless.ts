// Checks that downgrade a rule's finding to a note. Each `if...` check returns the reason why the finding is harmless
// in this plan, or undefined if it is not. The reach of a design is how late a duplicate can arrive and still be
// detected.
import type { DuplicateCause } from '../delivery/delays.ts';
import { sendsOutOfOrder } from '../delivery/deliveries.ts';
import { isCall, hasSecondEffect, writesAfterCall } from '../delivery/effects.ts';
import { type Design, hasTable, reliesOnWindow, usesWindow } from '../designs/design.ts';
import { designs, dropsByKey, hasDedupTable } from '../designs/index.ts';
import { findReplayDepth } from '../designs/log-conditions.ts';
import { statesCounter, toleratesDuplicates } from '../designs/stateless.ts';
import { findRowLifetime } from '../designs/unique-row.ts';
import { choice, readOptionalChoice, type Profile, text } from '../inputs/profile.ts';
import { unhandledCauses } from '../recommend/guarantee.ts';
import { findStore, storeOf } from '../stores/index.ts';
import { type HarmlessCheck, isHarmful, type RuleContext } from './rule.ts';

/**
 * The reach if another party, such as an API provider or a downstream consumer, keeps the keys for an unknown time. It
 * covers any finite delay, because the design has that as a condition. It is not Infinity, because keys expire.
 */
const unknownReach = Number.MAX_VALUE;

/**
 * The reach of a design for one cause, in seconds. Only the consumer's dedup counts, not the broker's or producer's.
 */
function findReach(
  { profile, value }: Pick<RuleContext, 'profile' | 'value'>,
  design: Design,
  cause: DuplicateCause,
): number {
  if (design.hasUniqueRow) return findRowLifetime(profile).seconds;
  if (design.hasIdempotentEffect) return statesCounter(profile) || hasSecondEffect(profile) ? 0 : Infinity;
  if (design === designs.outboxAlone) return unknownReach;
  // The provider's key does not stop a write after the call.
  if (writesAfterCall(profile)) return usesWindow(design) ? (value('window.effective') ?? 0) : 0;
  if (reliesOnWindow(design, 'keys.window'))
    return Math.max(
      value('keys.window') ?? unknownReach,
      hasTable(design, 'call-results') ? (value('window.effective') ?? 0) : 0,
    );
  if (reliesOnWindow(design, 'window.effective')) return value('window.effective') ?? 0;
  // Broker transactions commit the group's own offsets, so they do not survive a reset of those.
  if (cause === 'redelivery') return design.id === 'stored-position' ? Infinity : 0;
  return hasDedupTable(design) && value('narrowCheck.share') === 1 ? (value('narrowCheck.window') ?? 0) : 0;
}

/**
 * Whether a design is safe however late the duplicates of these causes arrive. Always false for a design with a window,
 * which is checked against the delays even if the effect tolerates duplicates.
 */
export const detectsAnyAge = (
  context: Pick<RuleContext, 'profile' | 'value'>,
  design: Design,
  causes: readonly DuplicateCause[],
): boolean =>
  !usesWindow(design) &&
  causes.every(
    (cause) =>
      typeof design.passes?.[cause] !== 'object' &&
      (toleratesDuplicates(context.profile) || findReach(context, design, cause) === Infinity),
  );

/** Whether the user's own data is in a store such as Redis. */
export const writesToMemory = (profile: Profile): boolean =>
  findStore(text(profile, 'effect.system'))?.medium === 'memory' && (!isCall(profile) || writesAfterCall(profile));

export const ifTolerated: HarmlessCheck = ({ profile }) =>
  toleratesDuplicates(profile) ? 'A duplicate does no harm to this effect.' : undefined;

/**
 * For a setting whose only consequence is more duplicates of one cause.
 * @param findDelay how late they can come, if that is known
 */
export const ifRemoved =
  (cause: DuplicateCause, findDelay: (context: RuleContext) => number | undefined): HarmlessCheck =>
  (context) => {
    const { selected } = context.choice();
    const reach = findReach(context, selected, cause);
    const reason =
      selected === designs.outboxAlone
        ? 'Consumers of an outbox must remove duplicates anyway.'
        : 'The design removes the resulting duplicates.';
    const isRemoved = reach > 0 && reach >= (findDelay(context) ?? 0);
    return ifTolerated(context) ?? (isRemoved ? reason : undefined);
  };

export const ifResendsRemoved = ifRemoved('upstreamResend', ({ value }) => value('broker.required'));

export const ifRelayResendsRemoved = ifRemoved('outboxRelay', ({ value }) => value('horizon.outbox'));

/** Whether reordered messages can corrupt the effect: it overwrites state without a version, so the last write wins. */
export const needsOrder = ({ profile }: Pick<RuleContext, 'profile'>): boolean =>
  isHarmful(profile) &&
  [choice(profile, 'effect.kind'), readOptionalChoice(profile, 'effect.then')].includes('absolute') &&
  (choice(profile, 'source.order') === 'required' || sendsOutOfOrder(profile));

/**
 * For a setting that causes producer retries. Not harmless if order matters, because dedup does not undo reordering.
 */
export const ifRetriesRemoved: HarmlessCheck = (context) =>
  needsOrder(context) ? undefined : ifRemoved('producerRetry', ({ value }) => value('horizon.producerRetry'))(context);

export const ifOffsetsStored: HarmlessCheck = (context) =>
  context.choice().selected.id === 'stored-position'
    ? "The design resumes from its own stored offsets, and not from the group's."
    : undefined;

/**
 * For a client that marks an offset for commit before the record is processed. That loses records only if a timer
 * commits the mark. An unknown `consumer.commitBy` counts as manual, because that is what disabled auto-commit yields.
 */
export const ifCommittedByHand: HarmlessCheck = ({ profile }) =>
  ['after-effect', 'with-effect'].includes(readOptionalChoice(profile, 'practices.progress') ?? '') ||
  (readOptionalChoice(profile, 'consumer.commitBy') ?? 'timer') !== 'timer' ||
  [profile.inputs.get('practices.unknown')?.value].flat().includes('consumer.commitBy')
    ? 'The application commits offsets itself, which is safe after processing.'
    : undefined;

/** For a flaw in the consumer's own check, which lets a second attempt through. */
export const ifRepeatable: HarmlessCheck = (context) =>
  ifTolerated(context) ??
  (reliesOnWindow(context.choice().selected, 'keys.window') && !writesAfterCall(context.profile)
    ? "The provider's key stops the second call."
    : undefined);

/** For two consumers that work on the same message at once. */
export const ifOverlapStopped: HarmlessCheck = (context) => {
  const { selected } = context.choice();
  if (hasTable(selected, 'offsets') || needsOrder(context)) return undefined;
  if (selected.id === 'broker-transactions') return 'The broker rejects its transaction.';
  const isUnique =
    hasTable(selected, 'keys') || selected.hasUniqueRow === true || selected === designs.idempotentUpsert;
  return ifRepeatable(context) ?? (isUnique ? 'The unique key lets only one of them apply a message.' : undefined);
};

/**
 * For a dedup key that the broker assigns, such as an offset. In a log, such a key is the same in every redelivery, and
 * changes only if the message is published again.
 */
export const ifNeverResent: HarmlessCheck = (context) =>
  ifTolerated(context) ??
  ifKeyUnused(context) ??
  (choice(context.profile, 'source.kind') === 'log' &&
  unhandledCauses(context.profile, designs.storedPosition).length === 0
    ? 'No message is published twice.'
    : undefined);

/**
 * For dedup keys that can be lost. An API provider's idempotency key makes up for that if it lasts the required window.
 */
export const ifKeysRedundant: HarmlessCheck = (context) =>
  (context.value('keys.coverage') ?? 0) >= 1 ? ifRepeatable(context) : ifTolerated(context);

/** For a setting by which Redis loses keys. A store that is not named may be Redis. */
export const ifKeysExpendable: HarmlessCheck = (context) => {
  const { profile } = context;
  if (writesToMemory(profile)) return undefined;
  if (storeOf(profile).medium !== 'memory' && profile.inputs.has('inbox.store'))
    return 'No dedup key is kept in such a store.';
  return ifKeysRedundant(context);
};

/**
 * For eviction from a store that is only a cache, where it is intended. A versioned write does not qualify, because
 * evicting the version would let an old duplicate through.
 */
export const ifOnlyCached: HarmlessCheck = ({ profile }) =>
  (choice(profile, 'effect.kind') === 'absolute' && !hasSecondEffect(profile)) || !isHarmful(profile)
    ? 'The effect needs no dedup keys.'
    : undefined;

/**
 * Whether it is unknown if the keys outlast a replay of the whole log, because they expire and the log's retention is
 * unknown. The design lists that as a condition, so no finding is needed.
 */
export function leavesReplayOpen(context: Pick<RuleContext, 'profile' | 'value' | 'choice'>): boolean {
  const reach = findReach(context, context.choice().selected, 'redelivery');
  return findReplayDepth(context) === undefined && reach > 0 && reach < Infinity;
}

export const ifReplayRemoved = ifRemoved('redelivery', findReplayDepth);

/** For a flaw in the dedup key. The consumers of an outbox use its key too. */
export const ifKeyUnused: HarmlessCheck = (context) => {
  const { selected } = context.choice();
  const isUsed =
    dropsByKey(selected) ||
    dropsByKey(context.choice().recommended) ||
    selected === designs.idempotentUpsert ||
    selected === designs.outboxAlone ||
    context.value('broker.window') !== undefined;
  return isUsed ? undefined : 'The design does not use that key.';
};
