import { type Design, haveSameTables } from './design.ts';
import { allDesigns, designs } from './index.ts';

/**
 * The designs, grouped by how much code they need, the least first. Within a level, preferred designs come first. A
 * variant with an outbox precedes the same design without one, since it is a candidate only if the producer has an
 * outbox.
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
    designs.transactionsWithDedupTable,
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
    designs.offsetsWithDedupTable,
    designs.outboxStoredPositionUnnumbered,
    designs.storedPositionUnnumbered,
    designs.outboxKeyedInbox,
    designs.keyedInboxPartitioned,
  ],
];

/** Every design, the simplest first. If two designs tie on all recommendation criteria, the earlier one wins. */
export const simplestFirst: readonly Design[] = [...new Set([...levels.flat(), ...allDesigns])];

/**
 * The index of the first level that has a design with the same consumer tables. Producer-side additions, such as an
 * outbox, do not change the consumer's code, so they do not affect the level.
 */
function findLevel(design: Design): number {
  const level = levels.findIndex((listed) => listed.some((each) => haveSameTables(each, design)));
  return level < 0 ? levels.length : level;
}

export const isSimpler = (one: Design, other: Design): boolean => findLevel(one) < findLevel(other);
