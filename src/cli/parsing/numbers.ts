import { quoteForShell } from '../../errors/shell-word.ts';
import type { Profile } from '../../model/inputs.ts';
import { type Sampling, selectedSheetFor, usualSampling } from '../../model/explore.ts';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { parseQuantity, printQuantity, type Unit } from '../../units/index.ts';
import { suggestId } from '../../profile/suggestions.ts';

/** Bounds of a flag that takes a whole number. */
interface WholeNumberFlag {
  readonly name: string;
  readonly least: number;
  readonly most: number;
  readonly example: string;
}

/**
 * The whole number that a flag's value, or a part of it, says. Thousands may be grouped.
 * @throws InputError when it is no such number.
 */
export function readWholeNumber(text: string, { name, least, most, example }: WholeNumberFlag): number {
  const digits = text.trim().replaceAll(/(?<=\d)[,_ ](?=\d{3}\b)/g, '');
  const number = Number(digits);
  if (/^\d+$/.test(digits) && number >= least && number <= most) return number;
  const bounds = `from ${least.toLocaleString('en')} to ${most.toLocaleString('en')}`;
  throw new InputError([
    {
      place: `--${name}`,
      given: text,
      message: `"${text}" is not a whole number ${bounds}`,
      expected: `a whole number ${bounds}`,
      example: `--${name} ${example}`,
    },
  ]);
}

/** Bounds of a flag that takes a quantity, in its base unit. */
interface QuantityFlag {
  readonly name: string;
  readonly unit: Unit;
  readonly least: number;
  readonly most: number;
}

/**
 * The quantity that a flag's value says, in base units.
 * @throws InputError when it is none, or out of its bounds.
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

/** More would not fit into the memory of a small build machine. */
const mostSamples = 100_000;
const fewestSamples = 100;

/** How many samples the arguments ask for, and from which seed. */
export function samplingOf({
  samples,
  seed,
}: {
  readonly samples?: string | undefined;
  readonly seed?: string | undefined;
}): Sampling {
  return {
    samples:
      samples === undefined
        ? usualSampling.samples
        : readWholeNumber(samples, { name: 'samples', least: fewestSamples, most: mostSamples, example: '10000' }),
    seed:
      seed === undefined
        ? usualSampling.seed
        : readWholeNumber(seed, { name: 'seed', least: 0, most: Number.MAX_SAFE_INTEGER, example: '42' }),
  };
}

/**
 * The figures that a flag names, between commas; undefined without the flag.
 * @throws InputError with every name that is no figure of the profile, each with what was probably meant.
 */
export function figureList(flag: string, text: string | undefined, profile: Profile): readonly string[] | undefined {
  if (text === undefined) return undefined;
  const known = selectedSheetFor(profile).figures.map(({ id }) => id);
  const named = [...new Set(text.split(/[\s,]+/).filter((word) => word !== ''))];
  const faults = named.filter((id) => !known.includes(id)).map((id) => unknownFigure(flag, id, known));
  if (named.length === 0)
    faults.push({ place: flag, given: text, message: 'no metric specified', ...expectation(flag) });
  if (faults.length > 0) throw new InputError(faults);
  return named;
}

function unknownFigure(flag: string, id: string, known: readonly string[]): Fault {
  const meant = suggestId(id, known);
  return {
    place: flag,
    given: id,
    message: `"${id}" is not a metric of this plan`,
    ...expectation(flag),
    ...(meant !== undefined && { suggestion: meant }),
  };
}

const expectation = (flag: string): Pick<Fault, 'expected' | 'example'> => ({
  expected: 'comma-separated metric ids; search with `dedup-planner explain WORD`',
  example: `${flag} inbox.bytes,window.coverage`,
});
