import type { Design, DesignContext } from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { usesOutbox } from '../delivery/relay.ts';
import type { NamedDesign } from '../results/plan.ts';
import { choice, type Profile } from '../inputs/profile.ts';

/** A variant with an outbox precedes the same design without one: it is a candidate only if the producer has an outbox. */
const preferred: readonly Design[] = [
  designs.atMostOnce,
  designs.naturalIdempotence,
  designs.idempotentUpsert,
  designs.brokerTransactions,
  designs.brokerTransactionsNarrow,
  designs.externalKeyStoredResults,
  designs.storedPositionIdempotentProducer,
  designs.keyedInboxExpiring,
  designs.keyedInbox,
  designs.outboxStoredPosition,
  designs.storedPositionNarrow,
  designs.outboxStoredPositionUnnumbered,
  designs.storedPositionUnnumbered,
  designs.outboxKeyedInbox,
  designs.keyedInboxPartitioned,
];

/** Every design, the simplest first. Of two designs that pass the same steps, the earlier one wins. */
export const simplestFirst: readonly Design[] = [...new Set([...preferred, ...Object.values<Design>(designs)])];

/** Whether a design is worth listing for this profile. */
export const isCandidate = (context: DesignContext, design: Design): boolean => design.combinesWhen?.(context) ?? true;

/** A design with the parts that this profile adds to it. */
export function nameDesign(profile: Profile, { id, parts, name }: Design): NamedDesign {
  const needsOutbox = id === 'keyed-inbox' && usesOutbox(profile) && !parts.includes('outbox');
  const needsVersions =
    id === 'natural-idempotence' &&
    choice(profile, 'effect.kind') === 'absolute' &&
    choice(profile, 'source.order') === 'required';
  return {
    design: id,
    parts: [...(needsOutbox ? ['outbox'] : []), ...(needsVersions ? ['versions'] : []), ...parts],
    name,
  };
}
