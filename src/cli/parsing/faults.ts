import { quoteForShell } from '../../errors/shell-word.ts';
import type { Fault } from '../../errors/input-error.ts';
import { findClosestMatch } from '../../units/index.ts';
import type { Flag } from '../command.ts';

/** The error for a flag whose value is missing or empty. */
export function describeMissingValue(name: string, { example }: Flag): Fault {
  return {
    place: `--${name}`,
    message: 'requires a value',
    expected: `a value; if it begins with "-", write --${name}=VALUE`,
    ...(example === undefined ? {} : { example: `--${name} ${quoteForShell(example)}` }),
  };
}

/** The error for a value that is not among the allowed ones. It suggests the closest match, if there is one. */
export function describeUnknownValue(place: string, value: string, allowedValues: readonly string[]): Fault {
  const closestMatch = findClosestMatch(value, allowedValues);
  return {
    place,
    message: `unknown value "${value}"`,
    expected: `one of ${allowedValues.join(', ')}`,
    ...(closestMatch === undefined ? {} : { suggestion: closestMatch }),
  };
}
