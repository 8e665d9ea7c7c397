import { isExplicit, type Profile } from '../../model/inputs.ts';
import { printExact, printSignificant } from '../../units/index.ts';
import type { ObserveDocument } from './document.ts';
import { type Bounds, printBounds, readBounds, roundAsSaved, toBounds, type Update } from './profile-update.ts';

/**
 * Raises the throughput and the peak to those of the log. Neither is lowered, because a log may be partial or quiet,
 * and a profile may be sized for growth.
 * @param peakRate the profile's peak in msg/s, if it is a rate that does not follow the throughput
 */
export function raiseTraffic(document: ObserveDocument, profile: Profile, peakRate: number | undefined): Update {
  const { mean, peakMinute } = document.throughput;
  const [throughput, peak] = ['workload.throughput', 'workload.peakFactor'].map((path) => {
    const input = profile.inputs.get(path);
    return isExplicit(profile, path) && input?.origin.kind !== 'program' ? input : undefined;
  });
  const statedMeans = readBounds(throughput);
  const newMean = Math.max(roundAsSaved(mean, 'msg/s'), statedMeans?.[1] ?? 0);
  const keepsMean = newMean === statedMeans?.[1];
  // A factor multiplies the profile's throughput, which can be above that of the log.
  const factor = Math.max(peakMinute / (keepsMean ? newMean : mean), 1);
  const statedFactors = peakRate === undefined ? readBounds(peak) : toBounds(peakRate / newMean);
  const keepsPeak = roundAsSaved(factor, '1') <= (statedFactors?.[1] ?? (keepsMean ? 1 : 0));
  // A peak can be a rate only beside a throughput that is not a range.
  const means = peakRate !== undefined && keepsPeak ? toBounds(mean) : estimateThroughputRange(document);
  const printRate = (rate: number): string => printSignificant(rate, 'msg/s', 3);
  const keptPeak = peakRate === undefined ? peak?.written : printExact(peakRate, 'msg/s');
  return {
    values: {
      'workload.throughput': keepsMean ? undefined : printBounds(means, 'msg/s', statedMeans),
      'workload.peakFactor': keepsPeak ? undefined : printBounds(toBounds(factor), '1', statedFactors),
    },
    messages: [
      keepsMean && `Kept throughput at ${throughput?.written}. The log shows ${printRate(mean)}.`,
      keepsPeak &&
        peak !== undefined &&
        `Kept peak at ${keptPeak}. The busiest minute of the log has ${printRate(peakMinute)}.`,
    ],
  };
}

const hoursPerDay = 24;

/** Messages per second on the quietest day, on average and on the busiest day, given two whole days of hourly counts. */
function estimateThroughputRange({ hours, throughput }: ObserveDocument): Bounds {
  const starts = hours.map((hour) => Date.parse(hour.from));
  const isHourly = starts.every((start, index) => index === 0 || start - (starts[index - 1] ?? 0) === 3_600_000);
  const days = Math.floor((hours.length - 1) / hoursPerDay);
  if (!isHourly || days < 2) return toBounds(throughput.mean);
  // The first hour is skipped, because the log may cover only part of it.
  const rates = Array.from({ length: days }, (_, index) => {
    const dayHours = hours.slice(1 + index * hoursPerDay, 1 + (index + 1) * hoursPerDay);
    return dayHours.reduce((sum, { messages }) => sum + messages, 0) / (hoursPerDay * 3600);
  });
  return [Math.min(throughput.mean, ...rates), throughput.mean, Math.max(throughput.mean, ...rates)];
}
