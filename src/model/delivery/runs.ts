// Estimates the duplicates from runs that exceed a timeout. A run is the work that one timeout covers: the processing
// of one message, one batch or all records of one poll.
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { memoize } from '../inputs/memoize.ts';
import { choice, type DerivedInput, flag, isStated, precedenceOf, type Profile, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { commitPaths, commitRule } from './commits.ts';
import {
  acknowledgesFirst,
  countDeliveriesWithin,
  groupHandlersOf,
  handlersPerPartition,
  isShorter,
  computeMeanProcessingTime,
  readSlowProcessingTime,
} from './deliveries.ts';
import { effectPaths, isCall, usesOneBroker } from './effects.ts';
import { groupPaths, workPaths } from './redelivery.ts';

/** A deadline that ends a run of the handler, so that the whole run is repeated. */
export interface Stop {
  readonly input:
    | 'consumer.functionTimeout'
    | 'consumer.timeLimit'
    | 'consumer.pollInterval'
    | 'consumer.sessionTimeout'
    | 'consumer.heartbeat'
    | 'producer.transactionTimeout'
    | 'inbox.idleTransactionTimeout';
  /** `abort`: the handler is interrupted. `rebalance`: it finishes, but can no longer commit or acknowledge. */
  readonly onExpiry: 'abort' | 'rebalance';
  readonly spans: 'message' | 'batch' | 'poll';
  /** The deadline as a multiple of the setting; 1 by default. */
  readonly factor?: number;
  readonly applies?: (profile: Profile) => boolean;
}

const polls = (profile: Profile): boolean =>
  !profile.inputs.has('consumer.functionTimeout') && flag(profile, 'practices.handsOff') !== true;

const stops: readonly Stop[] = [
  { input: 'consumer.functionTimeout', onExpiry: 'abort', spans: 'batch' },
  { input: 'consumer.timeLimit', onExpiry: 'abort', spans: 'batch' },
  { input: 'consumer.pollInterval', onExpiry: 'rebalance', spans: 'poll', applies: polls },
  {
    input: 'consumer.sessionTimeout',
    onExpiry: 'rebalance',
    spans: 'batch',
    applies: (profile) => polls(profile) && profile.systems?.source?.heartbeatsBetweenMessages === true,
  },
  {
    input: 'consumer.heartbeat',
    onExpiry: 'rebalance',
    spans: 'batch',
    // Measured: the broker closes the connection two to three timeouts after its last frame.
    factor: 2,
    applies: (profile) => polls(profile) && !acknowledgesFirst(profile) && hasTrait(profile, 'source', 'amqp-queues'),
  },
  {
    input: 'producer.transactionTimeout',
    onExpiry: 'rebalance',
    spans: 'poll',
    applies: (profile) => usesOneBroker(profile) || profile.inputs.has('producer.openTransaction'),
  },
  {
    input: 'inbox.idleTransactionTimeout',
    onExpiry: 'abort',
    spans: 'message',
    applies: (profile) => flag(profile, 'effect.transactional') === true && !isCall(profile),
  },
];

/** The stops that interrupt a whole call of the handler, and so limit how long it holds a message. */
const timeLimits = stops.filter(({ onExpiry, spans }) => onExpiry === 'abort' && spans === 'batch');

/** The shortest time limit of the handler. */
export function findTimeLimit(profile: Profile): Stop | undefined {
  const limitOf = ({ input }: Stop): number => quantity(profile, input) ?? 0;
  return timeLimits
    .filter((stop) => limitOf(stop) > 0 && stop.applies?.(profile) !== false)
    .toSorted((one, other) => limitOf(one) - limitOf(other))[0];
}

/** The input with the number of messages in one call of the handler. The default poll of a client is not a batch. */
export const findBatchInput = (profile: Profile): 'consumer.batch' | 'consumer.fetch' =>
  !profile.inputs.has('consumer.batch') && isStated(profile, 'consumer.fetch') ? 'consumer.fetch' : 'consumer.batch';

export function findSizeInput(profile: Profile, { spans }: Stop): 'consumer.batch' | 'consumer.fetch' | undefined {
  if (spans === 'message') return undefined;
  // A batch that was collected from several polls still runs between two of them.
  const isPollLarger = (quantity(profile, 'consumer.fetch') ?? 0) >= (quantity(profile, 'consumer.batch') ?? 1);
  return spans === 'poll' && isPollLarger ? 'consumer.fetch' : findBatchInput(profile);
}

/** A poll cannot hold more than the longest outage or replay leaves behind. */
function countBacklog(profile: Profile): number {
  const replay = quantity(profile, 'horizons.replay') ?? quantity(profile, 'source.retention');
  const longest = replay === undefined ? 0 : Math.max(replay, quantity(profile, 'horizons.outage') ?? 0);
  return Math.ceil((quantity(profile, 'workload.throughput') ?? 0) * longest) || Infinity;
}

/** The fullest and slowest run under one deadline. */
export interface Run {
  readonly stop: Stop;
  readonly limit: number;
  readonly size: number;
  readonly time: number;
}

const timeWithSlow = (profile: Profile, size: number): number =>
  readSlowProcessingTime(profile) + (size - 1) * (quantity(profile, 'consumer.workTime') ?? 0);

const longestMessage = (profile: Profile): number =>
  Math.max(quantity(profile, 'consumer.workTime') ?? 0, readSlowProcessingTime(profile) || 0);

/**
 * The stated time for which a producer transaction stays open. Undefined unless the stop is the transaction timeout.
 */
const findOpenTime = (profile: Profile, { input }: Stop): number | undefined =>
  input === 'producer.transactionTimeout' ? quantity(profile, 'producer.openTransaction') : undefined;

/**
 * The number of messages in a transaction that is open for `open` seconds: as many as a handler processes in that time
 * or, without a processing time, as many as arrive.
 */
function countInTransaction(profile: Profile, open: number): number {
  const mean = computeMeanProcessingTime(profile);
  return Math.max(1, Math.round(mean > 0 ? open / mean : open * (quantity(profile, 'workload.throughput') ?? 0)));
}

function measureRun(profile: Profile, stop: Stop): Run | undefined {
  const limit = (quantity(profile, stop.input) ?? 0) * (stop.factor ?? 1);
  if (limit === 0 || stop.applies?.(profile) === false) return undefined;
  const input = findSizeInput(profile, stop);
  const size = Math.min(
    (input && quantity(profile, input)) ?? 1,
    stop.spans === 'poll' ? countBacklog(profile) : Infinity,
  );
  const work = Math.max(size * computeMeanProcessingTime(profile) || 0, timeWithSlow(profile, size) || 0);
  const open = findOpenTime(profile, stop);
  if (open === undefined) return { stop, limit, size, time: work };
  return { stop, limit, size: countInTransaction(profile, open), time: open };
}

export const isLate = ({ limit, time }: Run): boolean => isShorter(limit, time);

const timePaths = [...workPaths, 'producer.openTransaction'] as const;

export const listRuns = (profile: Profile): readonly Run[] => stops.flatMap((stop) => measureRun(profile, stop) ?? []);

/** The run that uses most of its deadline. Undefined without a deadline or a processing time. */
export const findTightestRun = memoize((profile): Run | undefined => {
  if (!timePaths.some((path) => profile.inputs.has(path))) return undefined;
  const runs = listRuns(profile).filter(({ time }) => time > 0);
  return runs.toSorted((a, b) => b.time / b.limit - a.time / a.limit)[0];
});

/** The fraction of messages that are in a run which exceeds its deadline, if runs have this size. */
function findStoppedShare(profile: Profile, run: Run, size: number): number {
  if (!isLate(run)) return 0;
  const exceeds = (time: number): boolean => isShorter(run.limit, time);
  const [work, slowShare] = [quantity(profile, 'consumer.workTime') ?? 0, quantity(profile, 'consumer.slowShare')];
  // `producer.openTransaction` is taken as the duration of the slow transactions only. It applies to all transactions
  // if none is slow, or if even a usual message exceeds the deadline.
  if (findOpenTime(profile, run.stop) !== undefined)
    return exceeds(work) || slowShare === 0 ? 1 : (slowShare ?? Number.NaN);
  if (exceeds(size * work)) return 1;
  if (exceeds(timeWithSlow(profile, size))) return 1 - (1 - (slowShare ?? Number.NaN)) ** size;
  return exceeds(size * computeMeanProcessingTime(profile)) ? 1 : 0;
}

/**
 * The usual number of messages in a run. Consumers that keep up with a log find about one record in each poll or batch.
 * A batch size that the user or a preset sets is assumed to be reached.
 */
function findUsualSize(profile: Profile, { stop, size }: Run): number {
  const handlers =
    groupHandlersOf(profile) || (quantity(profile, 'source.partitions') ?? 1) * handlersPerPartition(profile);
  const isBehind = (quantity(profile, 'workload.throughput') ?? 0) * computeMeanProcessingTime(profile) >= handlers;
  // A precedence below 2 means that the batch size is only a default of the planner or of a system.
  const fillsWithBacklog =
    (stop.spans === 'poll' && findSizeInput(profile, stop) === 'consumer.fetch') ||
    (choice(profile, 'source.kind') === 'log' && precedenceOf(profile, findBatchInput(profile)) < 2);
  return fillsWithBacklog && !isBehind ? 1 : size;
}

const runPaths = [
  ...stops.map(({ input }) => input),
  ...timePaths,
  ...groupPaths,
  'consumer.slowShare',
  'source.partitions',
  'consumer.handlersPerPartition',
  'source.retention',
  'horizons.replay',
  'horizons.outage',
  'workload.throughput',
  'practices.handsOff',
  'practices.progress',
  ...effectPaths,
  'effect.transactional',
] as const;

const describeRun = (
  label: string,
  unit: DerivedInput['unit'],
  note: string,
  value: (run: Run, profile: Profile) => number,
): DerivedInput => ({
  label,
  unit,
  note,
  from: [...runPaths, ...commitPaths],
  value: (profile) => {
    const run = findTightestRun(profile);
    return run === undefined ? Number.NaN : value(run, profile);
  },
});

export const runInputs = {
  'run.timeLimit': {
    label: 'time limit of the handler',
    unit: 's',
    note: `The shortest of ${timeLimits.map(({ input }) => input).join(' and ')}.`,
    from: timeLimits.map(({ input }) => input),
    value: (profile) => {
      const stop = findTimeLimit(profile);
      return (stop && quantity(profile, stop.input)) ?? Number.NaN;
    },
  },
  'run.deadline': describeRun(
    'deadline of a run',
    's',
    'The tightest of the function timeout, task time limit, maximum poll interval, session timeout, transaction timeouts and twice the AMQP heartbeat timeout.',
    ({ limit }) => limit,
  ),
  'run.size': describeRun(
    'messages in a full run',
    'msg',
    'One batch or poll. A poll is limited by the backlog of the longest outage or replay.',
    ({ size }) => size,
  ),
  'run.longest': describeRun(
    'longest run',
    's',
    'A full batch or poll at the mean processing time, or with one slow message if that takes longer.',
    ({ time }) => time,
  ),
  'run.isInterrupted': describeRun(
    'the deadline interrupts the handler',
    '1',
    '1 if the handler is stopped, and 0 if it finishes and its commit is rejected.',
    ({ stop }) => Number(stop.onExpiry === 'abort'),
  ),
  'run.keepsProgress': describeRun(
    'repetitions of a poll that keeps its progress',
    '1',
    'If each record is committed on its own and meets the deadline, each repetition gets one deadline further. Otherwise absent.',
    ({ stop, limit, time }, profile) =>
      stop.spans === 'poll' && commitRule(profile) === 'each' && !isShorter(limit, longestMessage(profile))
        ? Math.max(1, countDeliveriesWithin([limit], time) - 1)
        : Number.NaN,
  ),
  'run.lateShare': describeRun(
    'fraction of messages in late runs',
    'share',
    'A stated batch is assumed to be full. A poll or a default batch of a log is full only if the consumers cannot keep up.',
    (run, profile) => findStoppedShare(profile, run, findUsualSize(profile, run)),
  ),
  'run.lateShareWorst': describeRun(
    'fraction of messages in late runs, worst',
    'share',
    'Every batch or poll is full, as during a backlog.',
    (run, profile) => (isLate(run) ? findStoppedShare(profile, run, run.size) || 1 : 0),
  ),
  'run.blocksLog': describeRun(
    'a late run blocks a partition',
    '1',
    '1 if a run on a log can exceed its deadline, otherwise absent.',
    (run, profile) => (isLate(run) && choice(profile, 'source.kind') === 'log' ? 1 : Number.NaN),
  ),
} as const satisfies Record<string, DerivedInput>;

/** Runs of the handler that exceed their deadline. */
export const runFigures = cite(sections.deadlines, {
  'run.time': {
    label: 'longest run of the handler',
    unit: 's',
    expression: 'run.longest',
    note: 'The time from the start of a full batch or poll to its acknowledgement.',
  },
  'run.started': {
    label: 'messages processed in a late run',
    unit: 'msg',
    expression:
      'run.isInterrupted ? shortest(run.size, ceil(run.deadline / consumer.meanWorkTime) * oneMessage) : run.size',
    note: 'The messages that start before the handler is stopped, or all of them if only the commit fails.',
  },
  'run.attemptTime': {
    label: 'duration of a late run',
    unit: 's',
    expression: 'run.isInterrupted ? run.deadline : run.time',
    note: 'Until the handler is stopped, or until it finishes if only the commit fails.',
  },
  'run.onPartitions': step(
    'messages that all partitions can process at once',
    'msg',
    'source.partitions * either(consumer.handlersPerPartition, 1) * messagePerPartition',
  ),
  'run.ceiling': {
    label: 'most repeats that late runs can cause',
    unit: 'msg/day',
    expression:
      'either(consumer.atWork, run.onPartitions) * run.started / oneMessage / run.attemptTime * secondsPerDay',
    note: 'Every handler repeats a late run all day.',
  },
  'run.retries': {
    label: 'repetitions of a late run',
    unit: '1',
    expression: 'ifGiven(run.size, either(run.keepsProgress, run.isInterrupted ? retry.count : retry.unlimited))',
    note: 'Each attempt is assumed to take as long as the first. A rejected commit counts towards the delivery limit, but not towards the retry limit.',
  },
  'run.repeats': step(
    'repeated by late runs',
    'msg/day',
    'run.lateShare * traffic.perDay * run.started / run.size * run.retries',
  ),
  'run.repeatsWorst': step(
    'repeated by late runs, worst',
    'msg/day',
    'run.lateShareWorst * traffic.perDay * workload.peakFactor * run.started / run.size * run.retries',
  ),
  'duplicates.lateRun': {
    label: 'batch or poll past its deadline',
    unit: 'msg/day',
    expression: 'run.lateShare > 0 ? atMost(run.repeats, run.ceiling) : run.lateShare * traffic.perDay',
    note: 'Messages that are processed again because their run was stopped or could not commit.',
  },
  'duplicates.lateRunWorst': {
    label: 'batch or poll past its deadline, worst',
    unit: 'msg/day',
    expression: 'run.lateShareWorst > 0 ? atMost(run.repeatsWorst, run.ceiling) : run.lateShareWorst * traffic.perDay',
    note: 'Every batch or poll is full, at the peak rate.',
  },
});
