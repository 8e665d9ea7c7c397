import { lacksIdempotentProducer } from '../delivery/resends.ts';
import { choice, flag, isOpen, type Profile, quantity } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { writesByScript } from '../stores/index.ts';
import { countShards } from '../tables/load-settings.ts';
import { offsetsTable } from '../tables/offsets.ts';
import {
  because,
  conditionalUpdate,
  effectIsTransactional,
  listEvictionConditions,
  markerAndEffectTogether,
  supportsDesign,
  producerIsIdempotent,
  explainUnsupportedDesign,
  sourceIsALog,
  unless,
} from './condition.ts';
import { letsThrough } from './coverage.ts';
import type { Design, DesignContext, Rationale } from './design.ts';
import {
  commitsInOrder,
  listClientSettings,
  listSeeking,
  findOffsetsObjection,
  readsUnnamedStream,
  staysOnOneLog,
} from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';
import { smallInboxCrossings } from './crossings.ts';

/**
 * The condition that a partition has one consumer at a time. It is not failed merely because the source is a queue,
 * since the condition `source-is-a-log` already reports that.
 */
const singleOwner = (context: DesignContext): Condition => ({
  id: 'single-owner',
  text: 'One consumer at a time owns a partition.',
  ...unless(
    flag(context.profile, 'source.singleOwner') === false ? because('source.singleOwner') : undefined,
    explainUnsupportedDesign(context, 'source', 'stored-position'),
    readsUnnamedStream(context.profile) ? 'the stream that Lambda reads is unknown; set source.system' : undefined,
  ),
});

/** The keys of a partition share a hash slot, so a shard without a partition takes no load. */
function listShardLimit({ profile }: DesignContext): readonly Condition[] {
  const partitions = isOpen(profile, 'source.partitions') ? Infinity : quantity(profile, 'source.partitions');
  if (countShards(profile) <= (partitions ?? Infinity)) return [];
  return [
    {
      id: 'shards-have-partitions',
      text: 'Each of the {provision.shards} shards of Redis has a partition.',
      input: 'source.partitions',
      isPractice: true,
      ...unless(because('source.partitions')),
    },
  ];
}

const delayNote = 'Stored offsets need no window for redeliveries or replays.';

export const storedPosition: Design = {
  id: 'stored-position',
  parts: [],
  key: 'storedPosition',
  name: 'stored offsets',
  summary: 'One row per partition holds the last applied offset, updated in the same transaction as the effect.',
  passes: letsThrough({ redelivery: 'none' }),
  choices: ['stored-offsets', 'stored-offsets-only'],
  tables: [offsetsTable],
  delayNote,
  objection: findOffsetsObjection,
  uncovered: 'calls outside the transaction',
  missedResends: 'producer-side duplicates, which arrive at new offsets',
  conditions: memoizeContext((context) => [
    sourceIsALog(context),
    singleOwner(context),
    ...listSeeking(context),
    effectIsTransactional(context, 'stored-position'),
    {
      ...markerAndEffectTogether(context),
      id: 'position-and-effect-together',
      text: writesByScript(context.profile)
        ? 'The offset is the last write of the script that applies the effect.'
        : 'The offset is written in the same transaction as the effect.',
    },
    conditionalUpdate(context),
    ...listClientSettings(context, true),
    commitsInOrder(context),
    staysOnOneLog(context),
    ...(writesByScript(context.profile) ? [...listEvictionConditions(context), ...listShardLimit(context)] : []),
  ]),
  drawback: () => 'Does not remove producer-side duplicates ({duplicates.hop1}).',
  explain: 'offsets',
  crossings: () => smallInboxCrossings,
};

/** Unless the profile says otherwise, the producer may well be idempotent, as Kafka's is by default. */
const assumesIdempotence = (profile: Profile): boolean =>
  isOpen(profile, 'producer.idempotent') && isOpen(profile, 'producer.retryRate') && !lacksIdempotentProducer(profile);

const listIdempotence = (context: DesignContext): readonly Condition[] =>
  assumesIdempotence(context.profile) ? [{ ...producerIsIdempotent(context), setting: 'enable.idempotence=true' }] : [];

const explainSink = (): Rationale => ({
  instructions:
    'Let the database read the log itself, or append each batch together with its last offset and resume after that. Resends have new offsets, so remove them before they reach this log.',
  reason:
    'This database cannot write by key or join a transaction of yours, so neither an upsert nor an inbox table can protect it.',
  reasons: [
    'The sink removes {duplicates.hop2} without a table of your own.',
    'It cannot write by key, so it keeps producer-side duplicates ({duplicates.hop1}).',
  ],
  uncovered: ['Messages that are in the log twice.', 'A reset of the stored offsets, which repeats or skips records.'],
});

/** The sink stores the offset itself, as a channel token, a stream offset or a transaction version. */
export const sinkPosition: Design = {
  id: 'stored-position',
  parts: ['kept-by-the-sink'],
  key: 'sinkPosition',
  choices: ['stored-offsets', 'stored-offsets-only'],
  tables: [],
  name: 'offsets stored by the sink',
  summary: 'The sink commits each append together with its offset, and a restarted writer resumes from that offset.',
  passes: letsThrough({ redelivery: 'none' }),
  delayNote,
  objection: findOffsetsObjection,
  uncovered: 'messages that are in the log twice',
  missedResends: 'producer-side duplicates',
  conditions: memoizeContext((context) => [
    sourceIsALog(context),
    singleOwner(context),
    ...listSeeking(context),
    commitsInOrder(context),
    staysOnOneLog(context),
    {
      id: 'sink-keeps-a-position',
      text: 'The sink commits an offset together with the data.',
      ...unless(explainUnsupportedDesign(context, 'effect', 'stored-position')),
    },
    ...listIdempotence(context),
    ...listClientSettings(context, true),
  ]),
  drawback: () => 'Removes replays, but not producer-side duplicates ({duplicates.hop1}).',
  explain: explainSink,
  assumesIdempotence,
  combinesWhen: (context) =>
    // A write to a broker is excluded. A broker is listed as supporting stored offsets because it can be their source,
    // not because it stores them as a sink.
    choice(context.profile, 'effect.kind') !== 'broker-write' &&
    flag(context.profile, 'effect.transactional') !== true &&
    supportsDesign(context, 'effect', 'stored-position') === true,
};
