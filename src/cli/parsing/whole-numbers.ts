// This code is separate from numbers.ts, so that `plan` can use it without loading that module at startup.
import { InputError } from '../../errors/input-error.ts';
import { type Sampling, defaultSampling } from '../../model/explore.ts';

/** A flag that takes a whole number, with its inclusive bounds. */
interface WholeNumberFlag {
  readonly name: string;
  readonly least: number;
  readonly most: number;
  readonly example: string;
}

/**
 * Parses a whole number from a flag value. Thousands separators are allowed, as in `10,000`, `10_000` or `10 000`.
 * @throws InputError if the text is not a whole number within the bounds.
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

/** More samples would not fit into the memory of a small CI machine. */
const maxSamples = 100_000;
const minSamples = 100;

/** Reads `--samples` and `--seed`, which control the random sampling of inputs that are given as ranges. */
export function readSampling({
  samples,
  seed,
}: {
  readonly samples?: string | undefined;
  readonly seed?: string | undefined;
}): Sampling {
  return {
    samples:
      samples === undefined
        ? defaultSampling.samples
        : readWholeNumber(samples, { name: 'samples', least: minSamples, most: maxSamples, example: '10000' }),
    seed:
      seed === undefined
        ? defaultSampling.seed
        : readWholeNumber(seed, { name: 'seed', least: 0, most: Number.MAX_SAFE_INTEGER, example: '42' }),
  };
}
