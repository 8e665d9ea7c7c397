import type { BrokerKind } from './brokers/address.ts';
import type { HandlerSettings } from './consumer/config.ts';
import type { Scenario } from './scenario.ts';

/** The broker and load into which a fault is injected. Times are in seconds. */
export interface Environment {
  readonly broker: BrokerKind;
  readonly isLog: boolean;
  readonly handler: HandlerSettings;
  /**
   * Messages per second in each lane. A lane is a queue or topic with its own load, and gives one sample of a fault.
   */
  readonly rate: number;
  /** The time until the broker redelivers the messages of an unresponsive consumer. */
  readonly recovery: number;
  /** The time between two acknowledgements or commits. */
  readonly cycle: number;
}

/** The metric of the plan that predicts what one fault repeats without dedup. */
export interface Expectation {
  readonly figure:
    | 'crash.duplicates'
    | 'crash.inProgress'
    | 'crash.redelivered'
    | 'crash.redeliveredWorst'
    | 'rebalance.replayMean'
    | 'duplicates.leaseExpiry'
    | 'duplicates.upstreamResend'
    | 'escape.replay'
    | 'nothing';
  /** Messages that the injection itself adds. */
  readonly extra?: number;
}

interface Cause {
  /** Whether the count depends on where in the acknowledgement cycle the fault falls, and so needs more samples. */
  readonly dependsOnPhase?: true;
  readonly needsLog?: true;
  /** It stops a process with SIGSTOP, which Windows lacks. */
  readonly needsSignals?: true;
  readonly configure: (environment: Environment) => Pick<Scenario, 'fault'> & Partial<Scenario>;
  /** Undefined if the plan has no metric for it. */
  readonly expect: (environment: Environment) => Expectation | undefined;
}

/**
 * The causes of duplicates that a drill injects. `zombie` pauses a consumer until its work is reassigned, `cut` drops
 * its connection, and `lease` stalls one message beyond the visibility timeout or poll interval. With `two-owners`, two
 * consumers process the same messages at once.
 */
export const causeNames = ['kill', 'zombie', 'cut', 'lease', 'publish-twice', 'replay', 'two-owners', 'error'] as const;
export type CauseName = (typeof causeNames)[number];

/** The smallest prefetch with which a handler can work. */
const findMinPrefetch = ({ concurrency, ack }: HandlerSettings): number =>
  Math.max(concurrency, ack.by === 'count' ? ack.messages : 1);

/**
 * Expects the duplicates of one rebalance. There is no prediction on Kafka, where a consumer that rejoins its group
 * causes further rebalances, and their number depends on timing.
 */
const expectOneRebalance = ({ broker }: Environment, extra: number): Expectation | undefined =>
  broker === 'kafka' ? undefined : { figure: 'rebalance.replayMean', extra };

export const causes: Readonly<Record<CauseName, Cause>> = {
  kill: {
    dependsOnPhase: true,
    configure: ({ handler }) => ({ fault: 'kill', handler: { ...handler, holdsAfterCommit: true } }),
    expect: ({ isLog }) => ({ figure: isLog ? 'rebalance.replayMean' : 'crash.duplicates' }),
  },
  zombie: {
    needsSignals: true,
    dependsOnPhase: true,
    configure: ({ broker, isLog, handler, recovery, cycle }) => {
      if (isLog) return { fault: 'pause', duration: cycle + 1 };
      // RabbitMQ keeps pushing to a paused consumer. Its buffer fills in time only if it is small and nobody competes.
      const takeoverDelay = broker === 'rabbitmq' ? recovery : 0;
      return {
        fault: 'pause',
        takeoverDelay,
        duration: recovery + 1 - takeoverDelay,
        handler: { ...handler, prefetch: findMinPrefetch(handler) },
      };
    },
    expect: (environment) => {
      const { broker, isLog, handler, rate, recovery } = environment;
      if (isLog) return expectOneRebalance(environment, 0);
      // A paused JetStream consumer has an open pull request, which takes one more message.
      if (broker !== 'rabbitmq') return { figure: 'crash.redelivered', extra: broker === 'jetstream' ? 1 : 0 };
      // `recovery` is three heartbeat intervals, but RabbitMQ can close the connection after two. There is a prediction
      // only if the paused consumer's prefetch buffer is full by then.
      return (rate * recovery * 2) / 3 >= findMinPrefetch(handler) ? { figure: 'crash.redeliveredWorst' } : undefined;
    },
  },
  cut: {
    dependsOnPhase: true,
    configure: () => ({ fault: 'cut' }),
    expect: ({ isLog }) => ({ figure: isLog ? 'rebalance.replayMean' : 'crash.redelivered' }),
  },
  lease: {
    dependsOnPhase: true,
    configure: ({ broker, isLog, handler, recovery, cycle }) => {
      if (isLog) return { fault: 'stall', duration: cycle + 1 };
      return {
        fault: 'stall',
        duration: 1.5 * recovery,
        ...(broker === 'rabbitmq' && { consumerTimeout: recovery }),
        // Only the slow message may expire, so no other message may wait behind it or for its batch.
        handler: {
          ...handler,
          concurrency: Math.max(4, handler.concurrency),
          prefetch: Math.max(8, handler.prefetch),
          ack: { by: 'each' },
        },
      };
    },
    // On a log, the old and the new owner of the partition both apply the stalled record, which adds one duplicate.
    expect: (environment) =>
      environment.isLog ? expectOneRebalance(environment, 1) : { figure: 'duplicates.leaseExpiry' },
  },
  'publish-twice': {
    configure: () => ({ fault: 'none', resendEvery: 3 }),
    expect: () => ({ figure: 'duplicates.upstreamResend' }),
  },
  replay: {
    needsLog: true,
    configure: () => ({ fault: 'rewind' }),
    expect: () => ({ figure: 'escape.replay' }),
  },
  'two-owners': {
    configure: ({ isLog }) => (isLog ? { fault: 'second-owner' } : { fault: 'none', members: 2, resendEvery: 1 }),
    expect: ({ isLog }) => ({ figure: isLog ? 'escape.replay' : 'duplicates.upstreamResend' }),
  },
  error: {
    configure: ({ handler }) => ({ fault: 'none', handler: { ...handler, failEvery: 7 } }),
    expect: () => ({ figure: 'nothing' }),
  },
};
