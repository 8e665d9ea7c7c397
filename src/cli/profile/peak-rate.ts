import type { ResolvedInput } from '../../model/inputs.ts';
import {
  InputError,
  loadProfile,
  type ProfileRequest,
  type ProfileSources,
  readStatedInputs,
} from '../../profile/index.ts';
import { parseQuantity } from '../../units/index.ts';

/**
 * Replaces a rate in `--peak` with the factor that a profile holds.
 * @throws InputError if the mean rate is not set, is a range or is above the peak.
 */
export function withPeakFactor(request: ProfileRequest, sources: ProfileSources): ProfileRequest {
  const { flags = [] } = request;
  const peak = flags.find(({ flag }) => flag === '--peak');
  if (peak === undefined || readRate(peak.text) === undefined) return request;
  const rest = { ...request, flags: flags.filter((flag) => flag !== peak) };
  const mean = readStatedInputs(rest, sources).get('workload.throughput');
  const mayBeInvalid =
    (request.profile ?? request.preset) !== undefined || flags.some(({ path }) => path === 'workload.throughput');
  // An invalid throughput is not among the stated inputs, and its own error says more.
  if (mean === undefined && mayBeInvalid) loadProfile(rest, sources);
  return { ...request, flags: [...rest.flags, { ...peak, text: convertPeak(peak.text, mean) }] };
}

/**
 * The factor for a peak that is written as a rate. Any other text is unchanged.
 * @throws InputError if the mean rate is not set, is a range or is above the peak.
 */
export function convertPeak(
  text: string,
  mean: Pick<ResolvedInput, 'value' | 'range' | 'written'> | undefined,
): string {
  const rate = readRate(text);
  if (rate === undefined) return text;
  const reject = (problem: string, expected: string): InputError =>
    new InputError([{ place: '--peak', message: `"${text}" ${problem}`, expected, example: '--peak 3x' }]);
  if (typeof mean?.value !== 'number')
    throw reject('is a rate, but the mean rate is not set', '--throughput as well, or a factor');
  if (mean.range !== undefined) throw reject('is a rate, but the mean rate is a range', 'a factor');
  if (rate < mean.value) throw reject(`is below the mean rate of ${mean.written}`, 'a higher rate, or a factor');
  return String(Number((rate / mean.value).toPrecision(6)));
}

/** Zero has no unit, so it is left to the rules for a factor. */
function readRate(text: string): number | undefined {
  const rate = parseQuantity(text, 'msg/s');
  return rate.ok && rate.value > 0 ? rate.value : undefined;
}

/** Whether a peak has no unit and is too large to be a usual factor. */
export function isLikelyRate(text: string): boolean {
  const factor = parseQuantity(text, '1');
  return factor.ok && factor.value >= 100 && parseQuantity(`${text}/s`, 'msg/s').ok;
}
