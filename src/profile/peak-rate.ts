import type { Fault } from '../errors/input-error.ts';
import type { ResolvedInput } from '../model/inputs.ts';
import { parseQuantity } from '../units/index.ts';
import { retypeFlag, locationOf } from './provenance.ts';
import type { Statement } from './statement.ts';

/**
 * Converts a peak that is written as a rate to a multiple of the mean rate: 6000/s with a mean of 2000/s gives 3.
 * Returns a `Fault` if it cannot be converted, and undefined if the peak is not a rate.
 */
export function convertPeak(
  peak: Omit<Statement, 'value'>,
  mean: Pick<ResolvedInput, 'value' | 'range' | 'written'> | undefined,
): number | Fault | undefined {
  const rate = readRate(peak.written);
  if (rate === undefined) return undefined;
  const reject = (problem: string, expected: string): Fault => ({
    ...locationOf(peak),
    message: `"${peak.written}" ${problem}`,
    expected,
    example: retypeFlag(peak.origin, '3x') ?? 'peak: 3x',
  });
  if (typeof mean?.value !== 'number')
    return reject('is a rate, but the mean rate is not set', '--throughput as well, or a factor');
  if (mean.range !== undefined) return reject('is a rate, but the mean rate is a range', 'a factor');
  if (mean.value === 0) return reject('is a rate, but the mean rate is zero', 'a factor');
  if (rate < mean.value) return reject(`is below the mean rate of ${mean.written}`, 'a higher rate, or a factor');
  return Number((rate / mean.value).toPrecision(6));
}

/**
 * Parses a positive rate in msg/s. `0` parses in any unit, so it is excluded here and validated as a factor instead.
 */
export function readRate(text: string): number | undefined {
  const rate = parseQuantity(text, 'msg/s');
  return rate.ok && rate.value > 0 ? rate.value : undefined;
}
