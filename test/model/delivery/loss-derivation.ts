import { firstGiven, type Inputs, longestOf, onlyWith, read, sumOf } from '../absence.ts';

/** The last attempt of a sender that keeps nothing: the first one, the end of its schedule, or what is stated. */
export function givesUpAfter(inputs: Inputs, producerRetry: number): number {
  if (read(inputs, 'sender.drops') !== 1) return Number.NaN;
  if (read(inputs, 'source.deliveries') === 1) return 0;
  const scheduled = read(inputs, 'redelivery.follows') * read(inputs, 'lease.waits');
  return firstGiven(longestOf(scheduled, read(inputs, 'horizons.redelivery')), producerRetry);
}

export function lossesOf(inputs: Inputs, known: Inputs) {
  const [rate, perDay] = [read(known, 'traffic.perSecond'), read(known, 'traffic.perDay')];
  const outage = read(inputs, 'horizons.outage');
  // Of all that is sent during the outage, only the last stretch still has a retry left.
  const saved = rate * Math.min(outage, read(known, 'sender.retryTime'));
  const crashed = read(inputs, 'consumer.crashRate') * read(known, 'crash.inProgress');
  const failed = perDay * read(inputs, 'consumer.errorRate');
  const stopped = perDay * read(inputs, 'run.lateShare') * read(inputs, 'run.isInterrupted');
  const all = sumOf(crashed, failed, stopped);
  return {
    'loss.outage': rate * outage - saved,
    'loss.notRetried': onlyWith(read(inputs, 'sender.deliversOnce'), all > perDay ? perDay : all),
  };
}
