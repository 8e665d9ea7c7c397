// The candidates of the decision. Each stands for the best of its designs under the criteria, at its own batch size,
// shards and interval.
import { type Design, type DesignContext, hasPartitionedInbox, hasTable, isPlainInbox } from '../designs/design.ts';
import { simplestFirst } from '../designs/simplicity.ts';
import { memoize } from '../inputs/memoize.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { isInboxSmall } from './overhead.ts';
import { canPricesDecide } from './price.ts';
import { allowsPartitions, competesWithPartitions } from './time-partitions.ts';

/**
 * Designs that replace the leader, which is the best of the candidates before them, if they are a clear saving.
 * `contest.ts` compares the two.
 */
export interface Challenger {
  /** A plural, with which a sentence can begin. */
  readonly name: string;
  readonly includes: (design: Design) => boolean;
  /** Whether it can win at all. Sizing a candidate takes as long as the rest of the decision. */
  readonly appliesTo: (context: DesignContext) => boolean;
  /** Whether it is compared with this leader. Any other leader stays. */
  readonly competesWith: (leader: Design) => boolean;
}

const hasOffsetsAndKeys = (design: Design): boolean => hasTable(design, 'dedup-table');

/** A small inbox stays whatever the bills are, except in memory, where 100 GB cost thousands a month. */
function weighsOffsetsByBill(context: DesignContext): boolean {
  const { profile } = context;
  return (
    choice(profile, 'source.kind') === 'log' &&
    !keysAreSeparate(profile) &&
    (storeOf(profile).medium === 'memory' || !isInboxSmall(context)) &&
    canPricesDecide(profile)
  );
}

/** They follow the first candidate, which is the best design by its size and writes, without time partitions. */
const challengers: readonly Challenger[] = [
  { name: 'Stored offsets', includes: hasOffsetsAndKeys, appliesTo: weighsOffsetsByBill, competesWith: isPlainInbox },
  { name: 'Inbox tables', includes: isPlainInbox, appliesTo: weighsOffsetsByBill, competesWith: hasOffsetsAndKeys },
  {
    name: 'Partitions',
    includes: hasPartitionedInbox,
    appliesTo: ({ profile }) => allowsPartitions(profile),
    competesWith: competesWithPartitions,
  },
];

/** The challengers of a service, for which the decision depends on bills and so needs more than the criteria. */
export const listChallengers = (context: DesignContext): readonly Challenger[] =>
  challengers.filter(({ appliesTo }) => appliesTo(context));

/** The challenger that is being sized, or that has won. */
export const findChallenger = ({ challenger }: Profile): Challenger | undefined =>
  challengers.find(({ name }) => name === challenger);

/**
 * The designs that can be recommended for a profile, the preferred first. Those of the challenger that it names come
 * first, and still have to meet the criteria as well as the others do.
 */
export const listAdvisable = memoize((profile): readonly Design[] => {
  const advisable = simplestFirst.filter(({ objection }) => objection?.(profile) === undefined);
  const preferred = advisable.filter((design) => findChallenger(profile)?.includes(design));
  return [...preferred, ...advisable.filter((design) => !preferred.includes(design) && !hasPartitionedInbox(design))];
});
