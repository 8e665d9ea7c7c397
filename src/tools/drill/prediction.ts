import { plan, unprinted } from '../../model/index.ts';
import { loadProfile, type ProfileSources, type ProfileValues } from '../../profile/index.ts';
import type { Expectation } from './causes.ts';
import type { Outcome, Scenario } from './scenario.ts';

const noSources: ProfileSources = {
  preset: () => undefined,
  presetNames: () => [],
  file: () => ({ name: '', text: '' }),
};

/** The duplicate metrics are per day, so a run is described as one day's traffic. */
const describeDay = (messages: number) => ({ throughput: messages / 86_400 });

function describeConsumer({ queue, handler: { concurrency, prefetch, ack } }: Scenario, { times }: Outcome) {
  const common = { instances: 1, workTime: times.work };
  if (queue.kind !== 'log') {
    return {
      ...common,
      concurrency,
      prefetch,
      acknowledgeTime: times.afterEffect,
      ...(ack.by === 'count' && { acknowledge: 'batch', batch: ack.messages }),
    };
  }
  return {
    ...common,
    commitBy: ack.by,
    ...(ack.by === 'timer' && { commitInterval: ack.seconds }),
    ...(ack.by === 'count' && { commitEvery: ack.messages }),
    ...(ack.by === 'fetch' && { fetch: ack.messages, acknowledgeTime: times.afterEffect }),
  };
}

function describeRun(figure: Expectation['figure'], scenario: Scenario, outcome: Outcome): ProfileValues {
  const { fault, handler, queue, duration = 0, consumerTimeout } = scenario;
  const { rate, published, publishedBeforeFault, resent } = outcome;
  const source = { kind: queue.kind ?? 'queue', partitions: 1 };
  switch (figure) {
    case 'duplicates.leaseExpiry': {
      const { lease = consumerTimeout, deliveries } = queue;
      return {
        workload: describeDay(1),
        source: { ...source, lease, lateAcknowledgement: 'counts', ...(deliveries !== undefined && { deliveries }) },
        consumer: { concurrency: handler.concurrency, prefetch: handler.prefetch, slowShare: 1, slowTime: duration },
      };
    }
    case 'duplicates.upstreamResend':
      return {
        workload: describeDay(published),
        source,
        producer: { upstreamShare: 1, upstreamRetryRate: resent / published },
      };
    case 'escape.replay': {
      // A second owner also repeats what is published after it starts.
      const replayed = fault === 'second-owner' ? published : publishedBeforeFault;
      return {
        workload: { throughput: rate },
        source,
        horizons: { replay: replayed / rate },
        inbox: { window: 0.001 },
      };
    }
    default:
      return { workload: { throughput: rate }, source, consumer: describeConsumer(scenario, outcome) };
  }
}

/** Plans the scenario with its measured rate and processing times, and returns the repeats per fault. */
export function predictRepeats(
  { figure, extra = 0 }: Expectation,
  scenario: Scenario,
  outcome: Outcome,
): number | undefined {
  if (figure === 'nothing') return 0;
  const profile = loadProfile({ values: describeRun(figure, scenario, outcome) }, noSources);
  const value = plan(profile, unprinted).figures.get(figure)?.value;
  return value === undefined ? undefined : value + extra;
}
