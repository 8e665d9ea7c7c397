import type { QuantityPath } from '../inputs/index.ts';

const [minute, hour, day] = [60, 3600, 86_400];

/** A product such as 0.1 × 3 must not move up a step. */
const findStep = (steps: readonly number[], least: number): number | undefined =>
  steps.find((step) => step >= least * (1 - 1e-9));

const timeouts = [1, 2, 5, 10, 20, 30]
  .concat([1, 2, 3, 5, 10, 15, 20, 30].map((count) => count * minute))
  .concat([1, 2, 3, 4, 6, 8, 12].map((count) => count * hour));

/** Up to a duration that people configure. */
export const roundDuration = (seconds: number): number => findStep(timeouts, seconds) ?? Math.ceil(seconds / day) * day;

/** Down to a duration that people configure. Undefined below the shortest. */
export const roundDurationDown = (seconds: number): number | undefined => timeouts.findLast((step) => step <= seconds);

/** Up to a number such as 150, 400 or 2,500. */
export function roundAmount(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  return Number(((findStep([1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8], least / power) ?? 10) * power).toPrecision(2));
}

const usualCounts: Readonly<Partial<Record<QuantityPath, readonly number[]>>> = {
  'inbox.messagesPerTransaction': [10, 20, 50, 100, 200, 500, 1000],
  'producer.sendBatch': [10],
  'source.partitions': [3, 6, 12, 24, 32, 48, 64, 96],
  'provision.shards': [2, 4, 8, 16, 32, 64, 128, 256, 512, 1024],
  'provision.existing.vcpus': [2, 4, 8, 16, 32, 48, 64, 96, 128, 192],
};

/** Up to a count, size or rate that people choose for this input. */
export const roundCapacity = (input: QuantityPath, least: number): number =>
  findStep(usualCounts[input] ?? [], least) ?? Math.ceil(roundAmount(least));
