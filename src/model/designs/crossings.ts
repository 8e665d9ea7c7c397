// Declares where to search for thresholds. A `Crossing` names an input to vary and two values, `larger` and `smaller`.
// The threshold is the value of the input at which the two are equal.
import { allDelays, type InputDelay, listDelayInputs } from '../delivery/delays.ts';
import { type InputPath, isDuration, type QuantityPath } from '../inputs/index.ts';
import { quantity } from '../inputs/profile.ts';
import type { DesignContext, Crossing } from './design.ts';

/** The delay at which a dedup table becomes too large for stored offsets. */
export const keyTableCrossing = (input: InputPath): Crossing => ({
  input,
  larger: 'narrowCheck.peakBytes',
  smaller: 'narrowCheck.limit',
});

/**
 * An inbox counts as small while each of these metrics is within its limit. The insert rate is the mean, not the peak,
 * because cleanup only has to keep up with the mean.
 */
export const smallInboxLimits = [
  { figure: 'inbox.coveringBytes', limit: 'inbox.small.bytes' },
  { figure: 'inbox.insertsPerSecond', limit: 'inbox.small.insertRate' },
] as const;

/** The first limit of a small inbox that this workload exceeds. An unknown size does not count as small. */
export const exceededSmallLimit = ({ profile, value }: DesignContext): (typeof smallInboxLimits)[number] | undefined =>
  smallInboxLimits.find(({ figure, limit }) => (value(figure) ?? Infinity) > (quantity(profile, limit) ?? 0));

/** The throughput at which an inbox starts or stops being small. */
export const smallInboxCrossings: readonly Crossing[] = smallInboxLimits.map(({ figure, limit }) => ({
  input: 'workload.throughput',
  larger: figure,
  smaller: limit,
}));

/** Only this many of the longest delays are searched for thresholds, because shorter ones are far from any. */
const maxDelays = 3;

/**
 * The duration inputs that can set the length of a delay. `source.retention` counts only for a replay, because it
 * merely caps the other delays.
 */
const listLengths = (delay: InputDelay): readonly QuantityPath[] =>
  listDelayInputs(delay)
    .filter(isDuration)
    .filter((path) => path !== 'source.retention' || delay.id === 'replay');

/** The delays that an input can set. Those caused by an outage or an operator come first, so that they win ties. */
const horizons = allDelays
  .filter((delay) => 'input' in delay)
  .toSorted((one, other) => Number(one.trigger === 'system') - Number(other.trigger === 'system'))
  .map((delay) => ({ metric: delay.metric, paths: listLengths(delay) }));

/** The inputs behind the longest delays. Of the inputs of one delay, the first that is set counts. */
export function longestHorizons({ profile, value }: DesignContext): readonly InputPath[] {
  const given = horizons.flatMap(({ metric, paths }) => {
    const seconds = value(metric);
    const path = paths.find((candidate) => quantity(profile, candidate) !== undefined);
    return seconds === undefined || path === undefined ? [] : [{ path, seconds }];
  });
  return given
    .toSorted((one, other) => other.seconds - one.seconds)
    .slice(0, maxDelays)
    .map(({ path }) => path);
}

export const transactionCrossings: readonly Crossing[] = [
  {
    input: 'horizons.outage',
    larger: 'horizons.outage',
    smaller: 'producer.transactionTimeout',
    finding: {
      rule: 'outage.exceeds-transaction-timeout',
      appears:
        'The outage exceeds the transaction timeout of {producer.transactionTimeout}, so open transactions are aborted.',
      clears: 'Open transactions survive the outage.',
    },
  },
  {
    input: 'producer.openTransaction',
    larger: 'producer.openTransaction',
    smaller: 'producer.transactionTimeout',
    finding: {
      rule: 'transaction.open-beyond-timeout',
      appears: 'The broker aborts the transaction after {producer.transactionTimeout}.',
      clears: 'The transaction commits before its timeout.',
    },
  },
  {
    input: 'horizons.producerRetry',
    larger: 'broker.required',
    smaller: 'broker.window',
    finding: {
      rule: 'broker.window-too-short',
      appears: "Retries outlast the broker's dedup window ({broker.window}) and are stored again.",
      clears: "Retries end within the broker's dedup window ({broker.window}).",
    },
  },
  {
    input: 'workload.throughput',
    larger: 'workload.throughput',
    smaller: 'broker.countLimitRate',
    finding: {
      rule: 'broker.count-limit-first',
      appears: "The broker's count limit cuts its window of {producer.brokerWindow} short.",
      clears: 'The broker retains ids for its full window of {producer.brokerWindow}.',
    },
  },
];
