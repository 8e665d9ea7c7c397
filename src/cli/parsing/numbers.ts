import { quoteForShell } from '../../errors/shell-word.ts';
import type { Profile } from '../../model/inputs.ts';
import { headlineSheetFor } from '../../model/explore.ts';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { findWord, parseQuantity, printQuantity, type Unit } from '../../units/index.ts';
import { expectedMetric, suggestMetric } from '../../profile/metric-suggestions.ts';

/** A flag that takes a number with a unit. The inclusive bounds are in base units, such as seconds or bytes. */
interface QuantityFlag {
  readonly name: string;
  readonly unit: Unit;
  readonly least: number;
  readonly most: number;
}

/**
 * Parses a flag value such as `10 min` into base units.
 * @throws InputError if the value is invalid or out of range.
 */
export function readQuantity(text: string, { name, unit, least, most }: QuantityFlag): number {
  const result = parseQuantity(text, unit);
  const place = `--${name}`;
  const allowedRange = `from ${printQuantity(least, unit)} to ${printQuantity(most, unit)}`;
  if (!result.ok) {
    const { reason, expected, example, suggestion } = result.problem;
    throw new InputError([
      {
        place,
        given: text,
        message: reason,
        expected: `${expected}, ${allowedRange}`,
        example: `${place} ${quoteForShell(suggestion ?? example)}`,
      },
    ]);
  }
  if (result.value >= least && result.value <= most) return result.value;
  throw new InputError([{ place, given: text, message: `"${text}" is out of range`, expected: allowedRange }]);
}

/**
 * Parses a comma-separated list of metric ids. Returns undefined if the flag was not given.
 * @throws InputError listing every id that is not a metric of this profile, with the closest match for each.
 */
export function readMetricList(
  flag: string,
  text: string | undefined,
  profile: Profile,
): readonly string[] | undefined {
  if (text === undefined) return undefined;
  const knownIds = headlineSheetFor(profile).figures.map(({ id }) => id);
  const ids = [
    ...new Set(
      text
        .split(/[\s,]+/)
        .filter((word) => word !== '')
        .map((word) => findWord(word, knownIds) ?? word),
    ),
  ];
  const faults = ids.filter((id) => !knownIds.includes(id)).map((id) => describeUnknownMetric(flag, id, knownIds));
  if (ids.length === 0)
    faults.push({ place: flag, given: text, message: 'no metric specified', ...describeExpected(flag) });
  if (faults.length > 0) throw new InputError(faults);
  return ids;
}

function describeUnknownMetric(flag: string, id: string, knownIds: readonly string[]): Fault {
  const closestMatch = suggestMetric(id, knownIds);
  return {
    place: flag,
    given: id,
    message: `"${id}" is not a metric of this plan`,
    ...describeExpected(flag),
    ...(closestMatch !== undefined && { suggestion: closestMatch }),
  };
}

const describeExpected = (flag: string): Pick<Fault, 'expected' | 'example'> => ({
  expected: expectedMetric,
  example: `${flag} size,cost`,
});
