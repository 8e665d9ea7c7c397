import {
  type FlagValue,
  InputError,
  loadProfile,
  type ProfileRequest,
  type ProfileSources,
  readStatedInputs,
} from '../profile/index.ts';
import { parseQuantity } from '../units/index.ts';

/**
 * Replaces a rate in `--peak` with the factor that a profile holds.
 * @throws InputError if the mean rate is not set or is above the peak.
 */
export function withPeakFactor(request: ProfileRequest, sources: ProfileSources): ProfileRequest {
  const { flags = [] } = request;
  const peak = flags.find(({ flag }) => flag === '--peak');
  const rate = peak && parseQuantity(peak.text, 'msg/s');
  if (peak === undefined || rate?.ok !== true || rate.value === 0) return request;
  const others = flags.filter((flag) => flag !== peak);
  const mean = readStatedInputs({ ...request, flags: others }, sources).get('workload.throughput');
  if (typeof mean?.value !== 'number') {
    // An invalid throughput is not among the stated inputs, and its own error says more.
    if (others.some(({ path }) => path === 'workload.throughput') || request.profile !== undefined)
      loadProfile({ ...request, flags: others }, sources);
    throw rejectPeak(peak, 'is a rate, but the mean rate is not set', '--throughput as well, or a factor');
  }
  if (rate.value < mean.value)
    throw rejectPeak(peak, `is below the mean rate of ${mean.written}`, 'a higher rate, or a factor');
  const text = String(Number((rate.value / mean.value).toPrecision(6)));
  return { ...request, flags: [...others, { ...peak, text }] };
}

function rejectPeak({ flag, text }: FlagValue, problem: string, expected: string): InputError {
  return new InputError([{ place: flag, message: `"${text}" ${problem}`, expected, example: `${flag} 3x` }]);
}

/** Whether a peak has no unit and is too large to be a usual factor. */
export function isLikelyRate(text: string): boolean {
  const factor = parseQuantity(text, '1');
  return factor.ok && factor.value >= 100 && parseQuantity(`${text}/s`, 'msg/s').ok;
}
