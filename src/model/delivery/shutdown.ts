import { type DerivedInput, type Profile, quantity } from '../inputs/profile.ts';
import {
  bufferPaths,
  computeCallTime,
  handlersOf,
  timeToAckPaths,
  isQueue,
  readSlowProcessingTime,
} from './deliveries.ts';

/** The durations of the calls of a handler, each with its fraction of all calls. */
function listCalls(profile: Profile): readonly { readonly time: number; readonly share: number }[] {
  const slow = readSlowProcessingTime(profile);
  const slowShare = Number.isNaN(slow) ? 0 : (quantity(profile, 'consumer.slowShare') ?? 0);
  return [
    { time: computeCallTime(profile, quantity(profile, 'consumer.workTime') ?? Number.NaN), share: 1 - slowShare },
    { time: computeCallTime(profile, slow), share: slowShare },
  ].filter(({ time }) => time > 0);
}

/** A stop is equally likely at any time, so it meets a long call more often than a short one. */
function findRepeatedShare(profile: Profile): number {
  const timeout = quantity(profile, 'consumer.shutdownTimeout');
  if (timeout === undefined) return 1;
  const timeBeyond = (limit: number): number =>
    listCalls(profile).reduce((sum, { time, share }) => sum + share * Math.max(0, time - limit), 0);
  return timeBeyond(0) > 0 ? timeBeyond(timeout) / timeBeyond(0) : 1;
}

const crashPaths = ['consumer.crashRate', 'consumer.acknowledgeTime'] as const;

/** What a queue's consumer is doing when it is stopped. */
export const shutdownInputs = {
  'crash.mostRunning': {
    label: 'most messages being processed per instance',
    unit: 'msg',
    note: 'One per handler of a queue. Absent without a crash rate or an acknowledgement time.',
    from: [...bufferPaths, ...crashPaths],
    value: (profile) =>
      isQueue(profile) && crashPaths.some((path) => profile.inputs.has(path)) ? handlersOf(profile) : Number.NaN,
  },
  'crash.longestCall': {
    label: 'time that a stopping consumer needs',
    unit: 's',
    note: 'The longest call of the handler.',
    from: [...timeToAckPaths, 'source.kind'],
    value: (profile) => Math.max(0, ...listCalls(profile).map(({ time }) => time)) || Number.NaN,
  },
  'crash.repeatedShare': {
    label: 'fraction of messages in flight that repeat',
    unit: 'share',
    note: 'Those that do not finish within consumer.shutdownTimeout, or all without one.',
    from: [...timeToAckPaths, 'source.kind', 'consumer.shutdownTimeout'],
    value: findRepeatedShare,
  },
} as const satisfies Record<string, DerivedInput>;
