import type { InputPath } from '../model/inputs.ts';
import { listLogSteps } from './stops.ts';

/** An input that has a form field whenever it applies to the profile. */
export interface MainInput {
  readonly path: InputPath;
  /** The values at which its slider stops, in the base unit. */
  readonly stops?: readonly number[];
}

const minute = 60;
const hour = 60 * minute;
const day = 24 * hour;
const days = [1, 2, 3, 4, 5, 6, 7, 10, 14, 21, 30, 45, 60, 90].map((count) => count * day);
const hours = [1, 2, 3, 4, 6, 8, 12, 18].map((count) => count * hour);
const minutes = [1, 2, 3, 5, 10, 15, 20, 30, 45].map((count) => count * minute);
const seconds = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 3, 5, 10, 15, 20, 30, 45];
/** The lengths that people give an inbox window, in seconds, ascending. */
export const usualWindows: readonly number[] = [...minutes, ...hours, ...days];

const keepIntegers = (stops: readonly number[]): number[] => stops.filter(Number.isInteger);
/** 0 to 100% in steps of 5%. */
const fractions = Array.from({ length: 21 }, (_, index) => index / 20);
/** The fraction of messages that are retried: 0, then 0.001% to 10%. */
const retryFractions = [0, ...listLogSteps(-5, -1)];
const perDay = [0, ...keepIntegers(listLogSteps(0, 3))];

/**
 * The inputs that a design review most often needs, grouped as in the form's collapsible sections. The form moves the
 * few that matter most for the current design out of their groups and to the top.
 */
export const mainInputs: readonly { readonly title: string; readonly inputs: readonly MainInput[] }[] = [
  {
    title: 'Workload and cloud',
    inputs: [
      { path: 'source.system' },
      { path: 'effect.system' },
      { path: 'cost.service' },
      { path: 'workload.throughput', stops: keepIntegers(listLogSteps(0, 6)) },
      { path: 'workload.peakFactor', stops: [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 15, 20] },
      { path: 'effect.kind' },
      { path: 'effect.then' },
      { path: 'effect.harm' },
    ],
  },
  {
    title: 'Design',
    inputs: [
      { path: 'design' },
      { path: 'library' },
      { path: 'inbox.window', stops: usualWindows },
      { path: 'inbox.shortWindow.length', stops: [...minutes, ...hours, ...days.slice(0, 7)] },
      { path: 'inbox.rowSize', stops: [32, 48, 64, 80, 100, 120, 150, 200, 250, 300, 400, 500, 750, 1000, 2000] },
      { path: 'inbox.messagesPerTransaction', stops: keepIntegers(listLogSteps(0, 3)) },
      { path: 'inbox.store' },
      { path: 'inbox.retention.kind' },
      { path: 'effect.transactional' },
    ],
  },
  {
    title: 'Longest delays',
    inputs: [
      { path: 'horizons.replay', stops: [...hours, ...days] },
      { path: 'horizons.outage', stops: [...minutes, ...hours, ...days.slice(0, 7)] },
      { path: 'horizons.deadLetter', stops: [...hours, ...days] },
      { path: 'producer.upstreamHorizon', stops: [...seconds.slice(10), ...minutes, ...hours, ...days.slice(0, 7)] },
    ],
  },
  {
    title: 'Consumer side',
    inputs: [
      { path: 'source.kind' },
      { path: 'source.partitions', stops: [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 512, 1024] },
      { path: 'source.lease', stops: [...seconds.slice(9), ...minutes, ...hours.slice(0, 7)] },
      { path: 'workload.handlers', stops: [1, 2, 3, 4, 5, 6, 8, 10, 15, 20] },
      { path: 'effect.transactionTime', stops: [0.001, 0.002, 0.005, ...seconds.slice(0, 7)] },
      { path: 'consumer.commitInterval', stops: [...seconds, ...minutes.slice(0, 4)] },
      { path: 'consumer.commitEvery', stops: keepIntegers(listLogSteps(0, 5)) },
      { path: 'consumer.rebalanceRate', stops: perDay },
      { path: 'consumer.movedShare', stops: fractions },
      { path: 'consumer.gracefulShare', stops: fractions },
      { path: 'consumer.crashRate', stops: perDay },
      { path: 'consumer.unacked', stops: [0, ...keepIntegers(listLogSteps(0, 4))] },
      { path: 'consumer.drainRate', stops: keepIntegers(listLogSteps(1, 6)) },
    ],
  },
  {
    title: 'Producer side',
    inputs: [
      { path: 'producer.idempotent' },
      { path: 'producer.stableEventTime' },
      { path: 'producer.retryRate', stops: retryFractions },
      { path: 'producer.upstreamRetryRate', stops: retryFractions },
    ],
  },
];
