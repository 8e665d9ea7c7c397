import { quoteForShell } from '../../errors/shell-word.ts';
import type { Profile } from '../../model/inputs.ts';
import { headlineSheetFor } from '../../model/explore.ts';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { parseQuantity, printQuantity, type Unit } from '../../units/index.ts';
import { expectedMetric, suggestMetric } from '../../profile/metric-suggestions.ts';
import { spellFigure } from '../../model/index.ts';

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
  const reading = parseQuantity(text, unit);
  const place = `--${name}`;
  const allowed = `from ${printQuantity(least, unit)} to ${printQuantity(most, unit)}`;
  if (!reading.ok) {
    const { reason, expected, example, suggestion } = reading.problem;
    throw new InputError([
      {
        place,
        given: text,
        message: reason,
        expected: `${expected}, ${allowed}`,
        example: `${place} ${quoteForShell(suggestion ?? example)}`,
      },
    ]);
  }
  if (reading.value >= least && reading.value <= most) return reading.value;
  throw new InputError([{ place, given: text, message: `"${text}" is out of range`, expected: allowed }]);
}

/**
 * Parses a comma-separated list of metric ids. Returns undefined if the flag was not given.
 * @throws InputError listing every id that is not a metric of this profile, with the closest match for each.
 */
export function figureList(flag: string, text: string | undefined, profile: Profile): readonly string[] | undefined {
  if (text === undefined) return undefined;
  const known = headlineSheetFor(profile).figures.map(({ id }) => id);
  const named = [
    ...new Set(
      text
        .split(/[\s,]+/)
        .filter((word) => word !== '')
        .map(spellFigure),
    ),
  ];
  const faults = named.filter((id) => !known.includes(id)).map((id) => unknownFigure(flag, id, known));
  if (named.length === 0)
    faults.push({ place: flag, given: text, message: 'no metric specified', ...expectation(flag) });
  if (faults.length > 0) throw new InputError(faults);
  return named;
}

function unknownFigure(flag: string, id: string, known: readonly string[]): Fault {
  const meant = suggestMetric(id, known);
  return {
    place: flag,
    given: id,
    message: `"${id}" is not a metric of this plan`,
    ...expectation(flag),
    ...(meant !== undefined && { suggestion: meant }),
  };
}

const expectation = (flag: string): Pick<Fault, 'expected' | 'example'> => ({
  expected: expectedMetric,
  example: `${flag} size,cost`,
});
