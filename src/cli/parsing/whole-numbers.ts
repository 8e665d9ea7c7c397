// Apart from numbers.ts, which a plan does not load.
import { InputError } from '../../errors/input-error.ts';
import { type Sampling, usualSampling } from '../../model/explore.ts';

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
