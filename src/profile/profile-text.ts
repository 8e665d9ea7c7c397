import { stringify } from 'yaml';
import { assignKeys } from './written-keys.ts';
import type { Profile } from '../model/inputs.ts';

/** One input to print in a generated profile. */
export interface WrittenInput {
  readonly path: string;
  /** The value in profile syntax, such as `7 d`. Without it, the line is commented out and shows `example`. */
  readonly value?: string;
  readonly example: string;
  /** The trailing comment: the reason for the value, or where the user can look it up. */
  readonly comment: string;
}

/**
 * Prints a profile as YAML, with a comment after each value. Inputs without a value follow as commented-out lines for
 * the user to fill in.
 * @param base the preset or file to name under `extends`
 * @param profile decides which key each input is written under, such as `window` for `inbox.window`
 */
export function printProfileYaml(
  name: string,
  base: string | undefined,
  inputs: readonly WrittenInput[],
  profile: Profile,
): string {
  const keyedInputs = assignKeys(inputs, profile);
  const print = (isSet: boolean): readonly string[] =>
    keyedInputs.filter(({ value }) => (value !== undefined) === isSet).map((input) => printInputLine(input.key, input));
  const headerLines = [`name: ${printScalar(name)}`, ...(base === undefined ? [] : [`extends: ${printScalar(base)}`])];
  return [headerLines, print(true), print(false)]
    .flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`))
    .join('\n');
}

function printInputLine(key: string, { value, example, comment }: WrittenInput): string {
  return value === undefined ? `# ${key}: ${example} # ${comment}` : `${key}: ${printScalar(value)} # ${comment}`;
}

/** Prints a YAML scalar. Numeric strings bypass `stringify`, which would put them in quotes. */
const printScalar = (text: string): string => (/^\d+(\.\d+)?$/.test(text) ? text : stringify(text).trimEnd());
