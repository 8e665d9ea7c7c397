// The conditions that a consumer of a log must meet for a design to work: client settings, ordering and seeking.
import { printEstimate } from '../../units/index.ts';
import { isReadByLambda } from '../delivery/commits.ts';
import { handlersPerPartition } from '../delivery/deliveries.ts';
import { findOldestRecord } from '../delivery/oldest-messages.ts';
import {
  choice,
  readOptionalChoice,
  flag,
  isFunction,
  isUnlimited,
  quantity,
  type Profile,
} from '../inputs/profile.ts';
import { findNativeSetting, nameSetting, spellSetting } from '../inputs/setting-names.ts';
import { hasTrait, namePartition } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { because, isSourceUnknown, definePractice, unless } from './condition.ts';
import type { DesignContext } from './design.ts';

/** Whether AWS Lambda reads Kinesis or DynamoDB Streams, and the profile does not say which of the two. */
export const readsUnnamedStream = (profile: Profile): boolean =>
  profile.systems?.source === undefined && isReadByLambda(profile) && profile.inputs.has('consumer.poisonBatch');

/** Whether the source speaks the Kafka protocol. An unnamed log counts as Kafka, unless `readsUnnamedStream`. */
export const readsKafka = (profile: Profile): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  (profile.systems?.source === undefined
    ? !readsUnnamedStream(profile)
    : hasTrait(profile, 'source', 'kafka-protocol'));

const hasKafkaClient = (profile: Profile): boolean =>
  readsKafka(profile) &&
  profile.systems?.source?.unchecked === undefined &&
  !isReadByLambda(profile) &&
  !isSourceUnknown(profile) &&
  !hasTrait(profile, 'effect', 'own-consumer');

/**
 * Whether a stream engine such as Spark or Flink reads the topic. Kafka's offset reset setting does not apply then:
 * both resume from their checkpoints, and Spark rejects the consumer settings for offsets.
 */
export const isReadByEngine = (profile: Profile): boolean =>
  hasTrait(profile, 'effect', 'table-format') && readsKafka(profile) && profile.systems?.source?.clientOf === undefined;

/**
 * The wording of the offset reset requirement. Kafka clients name `auto.offset.reset` and its values differently, and
 * some have no equivalent of `none`, which stops the consumer if its offset is missing.
 */
function describeOffsetReset(
  profile: Profile,
  storesOffsets: boolean,
  replaysSafely: boolean,
  keptFor: number,
): Pick<Condition, 'text' | 'setting' | 'limit'> {
  const [none, earliest] = ['none', 'earliest'].map((word) => spellSetting(profile, 'consumer.offsetReset', word));
  const cannotStop = none === undefined && earliest !== undefined;
  if (cannotStop && !storesOffsets && !replaysSafely) {
    const limit = 'The group keeps its committed offsets; otherwise, this client skips or replays the whole topic';
    return { text: `${limit}.`, limit };
  }
  const setting = cannotStop ? earliest : `${none ?? 'auto.offset.reset=none'}${replaysSafely ? ' or earliest' : ''}`;
  // Without a reset policy, a group that has no committed offsets cannot start.
  const start =
    storesOffsets || replaysSafely || keptFor === 0
      ? ''
      : ' Give a new group its first offsets with kafka-consumer-groups --reset-offsets.';
  return {
    text: `The consumer uses ${setting}, so that an offset out of range does not skip the backlog.${start}`,
    setting,
  };
}

/** How far back a replay of the whole log goes, in seconds: Infinity for unlimited retention, undefined if unknown. */
export const findReplayDepth = ({ profile, value }: Pick<DesignContext, 'profile' | 'value'>): number | undefined =>
  value('retention.effective') ?? (isUnlimited(profile, 'source.retention') ? Infinity : undefined);

/** The age of the oldest record that a reset to the earliest offset reads. Infinity if it is unknown. */
const findOldestReplayed = ({ profile, value }: DesignContext): number =>
  findOldestRecord(profile) ?? value('retention.effective') ?? Infinity;

const replaysUnknownRetention = (context: DesignContext): boolean =>
  readOptionalChoice(context.profile, 'consumer.offsetReset') === 'earliest' && findReplayDepth(context) === undefined;

/**
 * The condition that an offset reset does not skip the backlog. `keptFor` is how many seconds the design retains keys,
 * which decides whether a replay of the whole topic is safe.
 */
export function listOffsetReset(context: DesignContext, storesOffsets: boolean, keptFor: number): readonly Condition[] {
  const { profile } = context;
  if (!hasKafkaClient(profile) || isReadByEngine(profile)) return [];
  const replaysSafely = !storesOffsets && keptFor >= findOldestReplayed(context);
  if (!replaysSafely && keptFor > 0 && !storesOffsets && replaysUnknownRetention(context)) {
    const limit = `The log retains records for at most ${printEstimate(keptFor, 's')}, because auto.offset.reset=earliest can replay all of them`;
    return [{ id: 'no-silent-offset-reset', text: `${limit}.`, limit, input: 'source.retention', holds: undefined }];
  }
  return [
    definePractice(context, 'consumer.offsetReset', storesOffsets ? ['none'] : ['none', 'earliest'], {
      id: 'no-silent-offset-reset',
      ...describeOffsetReset(context.profile, storesOffsets, replaysSafely, keptFor),
    }),
  ];
}

/** The Kafka consumer settings that a design needs. The Java client's defaults meet none of them. */
export function listClientSettings(
  context: DesignContext,
  storesOffsets: boolean,
  keptFor = context.value('window.effective') ?? 0,
): readonly Condition[] {
  const { profile } = context;
  if (!hasKafkaClient(profile)) return [];
  const setting = spellSetting(profile, 'practices.readers', 'read-committed') ?? 'isolation.level=read_committed';
  const isolation = definePractice(context, 'practices.readers', ['read-committed'], {
    id: 'reads-committed',
    text: `The consumer uses ${setting}, so that it skips the records of aborted transactions.`,
    setting,
  });
  const hasTransactions = flag(profile, 'producer.transactional') === true;
  return [
    ...listOffsetReset(context, storesOffsets, keptFor),
    // The isolation level has no effect until a producer starts to use transactions. Without them, a wrong level leaves
    // the condition open instead of failing it.
    isolation.holds === false && !hasTransactions
      ? { id: isolation.id, text: isolation.text, setting: isolation.setting, holds: undefined }
      : isolation,
  ];
}

const parallelInput = 'consumer.handlersPerPartition';

function findParallelHandling(profile: Profile): string | undefined {
  if (flag(profile, 'practices.handsOff') === true) return because('practices.handsOff');
  if (handlersPerPartition(profile) > 1) return `${nameSetting(profile, parallelInput)} is {${parallelInput}}`;
  if (choice(profile, 'source.order') === 'required') return undefined;
  const concurrency = quantity(profile, 'consumer.concurrency') ?? 1;
  const handlers = concurrency * (quantity(profile, 'consumer.instances') ?? 1);
  return concurrency > 1 && handlers > (quantity(profile, 'source.partitions') ?? Infinity)
    ? 'source.order is none, with more concurrent handlers than partitions'
    : undefined;
}

function describeOrder(profile: Profile): string {
  const factor = isReadByLambda(profile) ? findNativeSetting(profile, parallelInput)?.name : undefined;
  return `Process each ${namePartition(profile)} in order${factor === undefined ? '' : ` (${factor} 1)`}`;
}

export function commitsInOrder({ profile }: DesignContext): Condition {
  const parallel = findParallelHandling(profile);
  return {
    id: 'commits-in-order',
    step: 'correct',
    text: 'The records of a partition are committed in order.',
    risk: 'parallel work in a partition',
    input: 'practices.handsOff',
    limit: describeOrder(profile),
    isAction: true,
    ...(parallel === undefined && !profile.inputs.has('practices.handsOff') ? { holds: undefined } : unless(parallel)),
  };
}

export function staysOnOneLog({ profile }: DesignContext): Condition {
  const failsOver = flag(profile, 'source.failover');
  return {
    id: 'stays-on-one-log',
    step: 'correct',
    text: 'Consumers do not fail over to another cluster, where offsets differ.',
    risk: 'cluster failover',
    input: 'source.failover',
    limit: `Consumers do not fail over to another ${hasTrait(profile, 'source', 'shard-sequences') ? 'stream' : 'cluster'}`,
    ...(failsOver === undefined ? { holds: undefined } : unless(failsOver ? because('source.failover') : undefined)),
  };
}

/**
 * The reason not to recommend stored offsets for a serverless function on a log; otherwise undefined. The function's
 * trigger decides where it reads, so the function cannot seek. It can only skip records up to a stored offset.
 */
export const findOffsetsObjection = (profile: Profile): string | undefined =>
  isFunction(profile) && choice(profile, 'source.kind') === 'log'
    ? 'A function cannot seek to a stored offset or report its progress.'
    : undefined;

const offsetNames: ReadonlySet<string | undefined> = new Set([
  'stored-offsets',
  'stored-offsets-only',
  'stored-position',
]);

/**
 * A failed condition that rules out stored offsets for a serverless function. It is omitted if the profile says that
 * the function already uses stored offsets, so that the team can keep that design.
 */
export function listSeeking({ profile }: DesignContext): readonly Condition[] {
  const isBuilt = offsetNames.has(
    readOptionalChoice(profile, 'design') ?? readOptionalChoice(profile, 'practices.reliesOn'),
  );
  if (isBuilt || findOffsetsObjection(profile) === undefined) return [];
  const text = 'The consumer can seek to a stored offset and report its progress.';
  return [{ id: 'consumer-can-seek', text, ...unless('a function cannot seek') }];
}
