import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  flag,
  isStated,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import type { CommitRule } from '../inputs/system.ts';
import { handlersPerPartition } from './deliveries.ts';

/** The inputs that determine when a consumer commits its offsets. */
export const commitPaths = [
  'source.kind',
  'consumer.commitBy',
  'consumer.commitInterval',
  'consumer.commitEvery',
  'consumer.commitBytes',
  'consumer.fetch',
  'source.system',
  'consumer.framework',
  'consumer.batch',
] as const;

/** The inputs that determine which partitions are replayed after a rebalance. */
const movePaths = [
  ...commitPaths,
  'source.partitions',
  'consumer.instances',
  'consumer.assignment',
  'consumer.groupProtocol',
  'consumer.commitsOnRevoke',
  'consumer.movedShare',
] as const;

/** Whether an event source mapping reads a log for a function. It has none of the settings of a client. */
export const isReadByLambda = (profile: Profile): boolean =>
  readOptionalChoice(profile, 'consumer.framework') === 'lambda' && choice(profile, 'source.kind') === 'log';

const readFetch = (profile: Profile): number | undefined =>
  quantity(
    profile,
    isReadByLambda(profile) && !isStated(profile, 'consumer.fetch') ? 'consumer.batch' : 'consumer.fetch',
  );

const hasRule = ({ systems }: Profile, rule: CommitRule): boolean => systems?.source?.commits?.[rule] !== undefined;

/** What triggers a commit. A stated interval or count overrides the client's default, if the client supports it. */
export function commitRule(profile: Profile): CommitRule | undefined {
  if (choice(profile, 'source.kind') !== 'log') return undefined;
  if (quantity(profile, 'consumer.commitInterval') === 0) return 'fetch';
  const isTimed = isStated(profile, 'consumer.commitInterval');
  const isCounted = isStated(profile, 'consumer.commitEvery') || isStated(profile, 'consumer.commitBytes');
  const by = readOptionalChoice(profile, 'consumer.commitBy');
  if (by !== undefined && isStated(profile, 'consumer.commitBy')) return by;
  // Some clients, such as KafkaJS, commit after each fetch and also on a timer. If the fetch size is unknown, a stated
  // commit interval is used as the upper bound on uncommitted work.
  const isFetchSizeUnknown = by === 'fetch' && !profile.inputs.has('consumer.fetch');
  if (isTimed && (by === undefined || isFetchSizeUnknown || hasRule(profile, 'timer'))) return 'timer';
  if (isCounted && (by === undefined || hasRule(profile, 'count'))) return 'count';
  return by ?? 'timer';
}

/** Whether the client commits after each fetch, but the fetch size is not set. */
export const lacksFetch = (profile: Profile): boolean =>
  commitRule(profile) === 'fetch' && readFetch(profile) === undefined;

/** If both an interval and a count are stated, both apply. */
function timedCommit(profile: Profile): number {
  const rule = commitRule(profile);
  const isTimed = rule === 'timer' || (rule === 'count' && isStated(profile, 'consumer.commitInterval'));
  return isTimed ? (quantity(profile, 'consumer.commitInterval') ?? Number.NaN) : Number.NaN;
}

function countedCommit(profile: Profile): number {
  const rule = commitRule(profile);
  if (rule === 'each') return 1;
  return rule === 'fetch' ? Number.NaN : (quantity(profile, 'consumer.commitEvery') ?? Number.NaN);
}

/**
 * The mean number of uncommitted messages in a Lambda invocation, which is half a batch. A batch gathers messages for
 * at least 1 s here: Lambda polls a Kinesis shard once per second, and other logs at least as often.
 */
function countOfInvocation(profile: Profile): number {
  if (!isReadByLambda(profile) || commitRule(profile) !== 'fetch') return Number.NaN;
  const batches = (quantity(profile, 'source.partitions') ?? 1) * handlersPerPartition(profile);
  const perBatch = (quantity(profile, 'workload.throughput') ?? Infinity) / batches;
  const gathered = perBatch * Math.max(1, quantity(profile, 'consumer.batchWindow') ?? 0);
  return Math.min(readFetch(profile) ?? Number.NaN, Math.max(1, gathered)) / 2;
}

/** The stated value, or the client's behavior under its commit rule. */
function commitsOnRevoke(profile: Profile): boolean | undefined {
  const rule = commitRule(profile);
  const commits = profile.systems?.source?.commits;
  const byItself = rule === undefined ? undefined : (commits?.[rule] ?? commits?.fetch)?.onRevoke;
  return flag(profile, 'consumer.commitsOnRevoke') ?? byItself;
}

/** The consumer protocol (KIP-848) always rebalances incrementally, and ignores the client's assignor. */
const resolveAssignment = (profile: Profile): 'eager' | 'cooperative' | undefined =>
  readOptionalChoice(profile, 'consumer.groupProtocol') === 'consumer'
    ? 'cooperative'
    : readOptionalChoice(profile, 'consumer.assignment');

/**
 * Whether the remaining members also replay, because they lose their partitions without committing. A member that
 * commits each fetch does not: it rejoins the group only between two fetches.
 */
const replaysEverywhere = (profile: Profile): boolean =>
  quantity(profile, 'consumer.movedShare') === undefined &&
  resolveAssignment(profile) === 'eager' &&
  commitsOnRevoke(profile) === false &&
  commitRule(profile) !== 'fetch';

/** Whether the remaining members keep their partitions, or commit before they lose them. */
const replaysLeaverOnly = (profile: Profile): boolean =>
  resolveAssignment(profile) === 'cooperative' || commitsOnRevoke(profile) === true;

function movedShare(profile: Profile, ofInstances: (instances: number, partitions: number) => number): number {
  if (choice(profile, 'source.kind') !== 'log') return Number.NaN;
  const stated = quantity(profile, 'consumer.movedShare');
  if (stated !== undefined) return stated;
  const instances = quantity(profile, 'consumer.instances');
  if (instances === undefined || !replaysLeaverOnly(profile)) return 1;
  return ofInstances(instances, quantity(profile, 'source.partitions') ?? 1);
}

/** How much is uncommitted at a rebalance, and which part of it is replayed. */
export const commitInputs = {
  'commit.interval': {
    label: 'commit timer',
    unit: 's',
    note: 'consumer.commitInterval, if the client commits on a timer.',
    from: commitPaths,
    value: timedCommit,
  },
  'commit.count': {
    label: 'commit count',
    unit: 'msg/partition',
    note: 'consumer.commitEvery, or 1 if consumer.commitBy is each.',
    from: commitPaths,
    value: countedCommit,
  },
  'commit.fetch': {
    label: 'records committed per fetch',
    unit: 'msg',
    note: 'consumer.fetch, if the client commits after each fetch: consumer.commitBy is fetch, or consumer.commitInterval is 0.',
    from: commitPaths,
    value: (profile) => (commitRule(profile) === 'fetch' ? (readFetch(profile) ?? Number.NaN) : Number.NaN),
  },
  'commit.ofInvocation': {
    label: 'uncommitted messages of a Lambda invocation',
    unit: 'msg',
    note: 'Half of a batch. A batch has what reaches one handler of a shard in 1 s or in consumer.batchWindow: at least one message, and at most the batch size.',
    from: [
      ...commitPaths,
      'workload.throughput',
      'source.partitions',
      'consumer.handlersPerPartition',
      'consumer.batchWindow',
    ],
    value: countOfInvocation,
  },
  'rebalance.movedShare': {
    label: 'fraction of partitions replayed per rebalance',
    unit: 'share',
    note: 'consumer.movedShare, if set. Otherwise the partitions of one instance with cooperative assignment, the consumer group protocol (KIP-848) or a commit on revocation, and all partitions in other cases.',
    from: movePaths,
    value: (profile) => movedShare(profile, (instances) => 1 / instances),
  },
  'rebalance.movedShareWorst': {
    label: 'fraction of partitions replayed, worst case',
    unit: 'share',
    note: 'The instance with the most partitions fails.',
    from: movePaths,
    value: (profile) => movedShare(profile, (instances, partitions) => Math.ceil(partitions / instances) / partitions),
  },
  'rebalance.statesGracefulShare': {
    label: 'the fraction of graceful rebalances is stated',
    unit: '1',
    note: '1 if consumer.gracefulShare is stated, otherwise 0.',
    from: ['consumer.gracefulShare'],
    value: (profile) => Number(isStated(profile, 'consumer.gracefulShare')),
  },
  'rebalance.gracefulReplay': {
    label: 'fraction replayed after a graceful stop',
    unit: 'share',
    note: 'In an eager group that commits neither on revocation nor after each fetch, the remaining instances replay their uncommitted records. Otherwise 0.',
    from: movePaths,
    value: (profile) => {
      const instances = quantity(profile, 'consumer.instances');
      return replaysEverywhere(profile) && instances !== undefined ? (instances - 1) / instances : 0;
    },
  },
} as const satisfies Record<string, DerivedInput>;
