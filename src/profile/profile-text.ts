import { stringify } from 'yaml';
import { assignKeys } from './written-keys.ts';
import type { Profile } from '../model/inputs.ts';

/** A line of a profile that is to be written. */
export interface WrittenInput {
  readonly path: string;
  /** As a person writes it; a line without a value is written as a comment, with its example. */
  readonly value?: string;
  readonly example: string;
  /** Why the value is what it is, or where it is read off. */
  readonly comment: string;
}

/**
 * A profile in YAML with a comment beside each value; what was not given stands there as a comment, ready to be filled in.
 * @param extended the preset or file that it starts from
 */
export function profileText(
  name: string,
  extended: string | undefined,
  inputs: readonly WrittenInput[],
  profile: Profile,
): string {
  const keyed = assignKeys(inputs, profile);
  const print = (isSet: boolean): readonly string[] =>
    keyed.filter(({ value }) => (value !== undefined) === isSet).map((input) => inputLine(input.key, input));
  const head = [`name: ${scalar(name)}`, ...(extended === undefined ? [] : [`extends: ${scalar(extended)}`])];
  return [head, print(true), print(false)]
    .flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`))
    .join('\n');
}

function inputLine(key: string, { value, example, comment }: WrittenInput): string {
  return value === undefined ? `# ${key}: ${example} # ${comment}` : `${key}: ${scalar(value)} # ${comment}`;
}

/** A bare number is written as one; YAML would put it in quotes as a text. */
const scalar = (text: string): string => (/^\d+(\.\d+)?$/.test(text) ? text : stringify(text).trimEnd());
