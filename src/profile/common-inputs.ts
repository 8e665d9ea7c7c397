import type { InputPath } from '../model/inputs.ts';

/** The inputs that most services set. `init` offers them, and they win ties between suggestions. */
export const commonInputs: readonly InputPath[] = [
  'workload.throughput',
  'workload.peakFactor',
  'source.system',
  'effect.system',
  'effect.kind',
  'effect.harm',
  'design',
  'inbox.window',
  'inbox.store',
  'inbox.rowSize',
  'source.partitions',
  'source.lease',
  'consumer.commitInterval',
  'consumer.rebalanceRate',
  'consumer.crashRate',
  'producer.retryRate',
  'producer.upstreamHorizon',
  'horizons.outage',
  'horizons.replay',
  'horizons.deadLetter',
];
