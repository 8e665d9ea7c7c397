// The candidates of the decision. Each stands for the best of its designs under the criteria, at its own batch size,
// shards and interval.
import { type Design, hasPartitionedInbox } from '../designs/design.ts';
import { simplestFirst } from '../designs/simplicity.ts';
import { memoize } from '../inputs/memoize.ts';
import type { Profile } from '../inputs/profile.ts';
import { allowsPartitions, competesWithPartitions } from './time-partitions.ts';

/**
 * Designs that are recommended only if they beat the leader, which is the best of the candidates before them.
 * `contest.ts` compares the two.
 */
export interface Challenger {
  /** A plural, with which a sentence can begin. */
  readonly name: string;
  readonly includes: (design: Design) => boolean;
  /** Whether it can apply to a profile. Sizing a candidate takes as long as the rest of the decision. */
  readonly appliesTo: (profile: Profile) => boolean;
  /** The designs that it is compared with, and its own. Any other leader stays. */
  readonly competesWith: (design: Design) => boolean;
}

/** The first candidate consists of all designs that no challenger includes. These follow it, the simplest first. */
export const challengers: readonly Challenger[] = [
  {
    name: 'Partitions',
    includes: hasPartitionedInbox,
    appliesTo: allowsPartitions,
    competesWith: competesWithPartitions,
  },
];

export const isChallenger = (design: Design): boolean => challengers.some(({ includes }) => includes(design));

/** The challengers of a profile, for which the decision depends on bills and so needs more than the criteria. */
export const listChallengers = (profile: Profile): readonly Challenger[] =>
  challengers.filter(({ appliesTo }) => appliesTo(profile));

/**
 * The designs that can be recommended for a profile, the preferred first. Those of a challenger are among them only
 * while the profile names it, and still have to meet the criteria as well as the others do.
 */
export const listAdvisable = memoize((profile): readonly Design[] => {
  const advisable = simplestFirst.filter(({ objection }) => objection?.(profile) === undefined);
  const preferred = challengers.find(({ name }) => name === profile.challenger);
  return [
    ...advisable.filter((design) => preferred?.includes(design)),
    ...advisable.filter((design) => !isChallenger(design)),
  ];
});
