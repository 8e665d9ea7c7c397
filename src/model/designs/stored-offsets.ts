import { flag } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import {
  because,
  conditionalUpdate,
  effectIsTransactional,
  markerAndEffectTogether,
  offered,
  refusedBy,
  sourceIsALog,
  unless,
} from './condition.ts';
import { letsThrough } from './coverage.ts';
import type { Design, DesignContext } from './design.ts';
import { commitsInOrder, listClientSettings, staysOnOneLog } from './log-conditions.ts';
import { ceilingFlips, smallInboxCrossings } from './thresholds.ts';

/** A queue has no partitions that could be owned: that it is no log is said once. */
const singleOwner = (context: DesignContext): Condition => ({
  id: 'single-owner',
  text: 'One consumer at a time owns a partition.',
  ...unless(
    flag(context.profile, 'source.singleOwner') === false ? because('source.singleOwner') : undefined,
    refusedBy(context, 'source', 'stored-position'),
  ),
});

/** One row a partition holds the position up to which everything was applied. */
export const storedPosition: Design = {
  id: 'stored-position',
  parts: [],
  key: 'storedPosition',
  name: 'stored offsets',
  summary: 'One row per partition holds the last applied offset, updated in the same transaction as the effect.',
  passes: letsThrough({ redelivery: 'none' }),
  keeps: [
    {
      rows: 'position.rows',
      bytes: 'position.bytes',
      writesPerSecond: 'position.updatesPerSecond',
      throughputLow: 'given(position.rows) * overhead.offsetLow',
      throughputHigh: 'given(position.rows) * overhead.offsetHigh',
      inStore: { walPerSecond: 'position.walPerSecond', pagesPerInsert: 'given(position.rows) * 0 * pagePerRow' },
    },
  ],
  where: "in the effect's database",
  window: 'offsets never expire',
  covers: 'writes in the same database only',
  uncovered: 'calls or messages outside the transaction',
  publishHop: 'producer-side duplicates, which arrive at new offsets',
  conditions: (context) => [
    sourceIsALog(context),
    singleOwner(context),
    effectIsTransactional(context, 'stored-position'),
    {
      ...markerAndEffectTogether(context),
      id: 'position-and-effect-together',
      text: 'The offset is written in the same transaction as the effect.',
    },
    conditionalUpdate(context),
    ...listClientSettings(context, true),
    commitsInOrder(context),
    staysOnOneLog(context),
  ],
  drawback: () => 'Does not remove producer-side duplicates ({duplicates.hop1}).',
  crossings: () => [...smallInboxCrossings, ...ceilingFlips],
};

/** The same where the sink keeps the position itself: offset tokens of a channel, offsets of a stream, a transaction version. */
export const sinkPosition: Design = {
  id: 'stored-position',
  parts: ['kept-by-the-sink'],
  key: 'sinkPosition',
  name: 'offsets stored by the sink',
  summary: 'The sink commits each append together with its offset, and a restarted writer resumes from that offset.',
  passes: letsThrough({ redelivery: 'none' }),
  where: 'in the sink',
  window: 'as long as the sink keeps the channel, stream or application id',
  covers: 'appends to this sink only',
  uncovered: 'messages that are in the log twice',
  publishHop: 'producer-side duplicates',
  conditions: (context) => [
    sourceIsALog(context),
    singleOwner(context),
    staysOnOneLog(context),
    {
      id: 'sink-keeps-a-position',
      text: 'The sink commits an offset together with the data.',
      ...unless(refusedBy(context, 'effect', 'stored-position')),
    },
  ],
  drawback: () => 'Removes replays, but not producer-side duplicates ({duplicates.hop1}).',
  combinesWhen: (context) =>
    flag(context.profile, 'effect.transactional') !== true && offered(context, 'effect', 'stored-position') === true,
};
