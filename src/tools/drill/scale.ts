import type { DrillDocument } from './document.ts';
import { commitRule } from '../../model/index.ts';
import { readOptionalChoice, type Profile, quantity } from '../../model/inputs.ts';
import { printQuantity, type Unit } from '../../units/index.ts';
import type { AckPolicy, HandlerSettings } from './consumer/config.ts';

/** A profile's consumer settings, scaled down so that a drill takes seconds. */
export interface ScaledConsumer {
  readonly handler: HandlerSettings;
  /** Seconds between two acknowledgements or commits. */
  readonly cycle: number;
  /** The inputs that the drill changed, each with its value in the profile and in the drill (`drilled`). */
  readonly scaled: DrillDocument['scaled'];
}

type Path = Parameters<typeof quantity>[1];

const maxCommitSeconds = 2;
const maxBatch = 10;
const maxBatchSeconds = 4;
const maxConcurrency = 10;
const maxPrefetch = 100;
const maxWorkSeconds = 0.05;
const defaultWorkSeconds = 0.005;

/**
 * Limits the profile's intervals, batch sizes and processing times to what a short drill can run.
 * @param rate messages per second in each of the drill's queues or topics
 */
export function scaleConsumer(profile: Profile, isLog: boolean, rate: number): ScaledConsumer {
  const scaled: DrillDocument['scaled'][number][] = [];
  // Returns an input's value within the limits, and records it in `scaled` if it differs from the profile.
  const clamp = (
    path: Path,
    unit: Unit,
    { min = 0, max, fallback = max }: { min?: number; max: number; fallback?: number },
  ): number => {
    const statedValue = quantity(profile, path);
    const value = Math.min(Math.max(statedValue ?? fallback, min), max);
    if (value !== statedValue) {
      const drilled = printQuantity(Number(value.toPrecision(3)), unit);
      scaled.push({ path, ...(statedValue !== undefined && { profile: printQuantity(statedValue, unit) }), drilled });
    }
    return value;
  };
  const clampBatch = (path: Path): number =>
    clamp(path, 'msg', { max: Math.min(maxBatch, Math.ceil(rate * maxBatchSeconds)) });
  const scaleCommits = (): AckPolicy => {
    const by = commitRule(profile) ?? 'timer';
    if (by === 'each') return { by };
    if (by === 'timer') return { by, seconds: clamp('consumer.commitInterval', 's', { max: maxCommitSeconds }) };
    return { by, messages: clampBatch(by === 'fetch' ? 'consumer.fetch' : 'consumer.commitEvery') };
  };
  const scaleAcks = (): AckPolicy => {
    if (readOptionalChoice(profile, 'consumer.acknowledge') === 'batch')
      return { by: 'count', messages: clampBatch('consumer.batch') };
    // Several applied but unacknowledged messages imply a batch, even if the profile does not say so.
    const isBatched = (quantity(profile, 'consumer.unacked') ?? 0) > 1;
    return isBatched ? { by: 'count', messages: clampBatch('consumer.unacked') } : { by: 'each' };
  };

  // Called only to record that the drill runs at `rate` instead of the profile's throughput.
  clamp('workload.throughput', 'msg/s', { min: rate, max: rate });
  // A fault must hit one known message, so a drill uses one transaction per message and a single shard.
  for (const path of ['inbox.messagesPerTransaction', 'provision.shards'] as const)
    if ((quantity(profile, path) ?? 1) > 1) clamp(path, '1', { max: 1 });
  const ack = isLog ? scaleCommits() : scaleAcks();
  const batch = ack.by === 'count' ? ack.messages : 1;
  // The planner assumes one acknowledgement batch per concurrent handler, but a drill has only one per queue. A
  // batching consumer therefore runs a single handler, and so does the consumer of a log.
  const concurrency =
    isLog || ack.by === 'count' ? 1 : clamp('consumer.concurrency', '1', { max: maxConcurrency, fallback: 1 });
  const prefetch = isLog
    ? 1
    : clamp('consumer.prefetch', 'msg', { min: Math.max(concurrency, batch), max: maxPrefetch, fallback: 1 });
  const after = isLog ? 0 : Math.min(quantity(profile, 'consumer.acknowledgeTime') ?? 0, maxWorkSeconds);
  const work = clamp('consumer.workTime', 's', { max: maxWorkSeconds, fallback: defaultWorkSeconds });
  return {
    // `before` and `after` are the seconds of processing before and after the effect. `before` varies by ±50%.
    handler: { concurrency, prefetch, before: Math.max(0, work - after), after, jitter: 0.5, ack },
    cycle: ack.by === 'timer' ? ack.seconds : batch / rate,
    scaled,
  };
}
