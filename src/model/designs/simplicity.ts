import { type Design, haveSameTables } from './design.ts';
import { allDesigns, designs } from './index.ts';

/**
 * The designs by the code that they need, the least first. Within a level, the order is one of preference, and a variant
 * with an outbox precedes the same design without one: it is a candidate only if the producer has an outbox.
 */
const levels: readonly (readonly Design[])[] = [
  // No table.
  [
    designs.naturalIdempotence,
    designs.atLeastOnce,
    designs.atMostOnce,
    designs.uniqueRow,
    designs.idempotentUpsert,
    designs.brokerTransactions,
    designs.brokerTransactionsNarrow,
  ],
  // One plain table.
  [
    designs.externalKeyStoredResults,
    designs.storedPositionIdempotentProducer,
    designs.keyedInboxExpiring,
    designs.keyedInbox,
  ],
  // A second table, or a job that creates and drops partitions.
  [
    designs.outboxStoredPosition,
    designs.storedPositionNarrow,
    designs.outboxStoredPositionUnnumbered,
    designs.storedPositionUnnumbered,
    designs.outboxKeyedInbox,
    designs.keyedInboxPartitioned,
  ],
];

/** Every design, the simplest first. Of two designs that pass the same steps, the earlier one wins. */
export const simplestFirst: readonly Design[] = [...new Set([...levels.flat(), ...allDesigns])];

/** What the producer adds does not change the consumer's code, so a design has the level of the first with its tables. */
function findLevel(design: Design): number {
  const level = levels.findIndex((listed) => listed.some((each) => haveSameTables(each, design)));
  return level < 0 ? levels.length : level;
}

export const isSimpler = (one: Design, other: Design): boolean => findLevel(one) < findLevel(other);
