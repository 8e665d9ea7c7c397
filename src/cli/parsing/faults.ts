import { quoteForShell } from '../../errors/shell-word.ts';
import type { Fault } from '../../errors/input-error.ts';
import { nearest } from '../../units/index.ts';
import type { Flag } from '../command.ts';

/** A flag at the end of the line, before another flag, or with an empty value. */
export function withoutValue(name: string, { example }: Flag): Fault {
  return {
    place: `--${name}`,
    message: 'requires a value',
    expected: `a value; if it begins with "-", write --${name}=VALUE`,
    ...(example === undefined ? {} : { example: `--${name} ${quoteForShell(example)}` }),
  };
}

/** A value that is not on the list of those allowed. */
export function notOneOf(place: string, value: string, words: readonly string[]): Fault {
  const meant = nearest(value, words);
  return {
    place,
    message: `unknown value "${value}"`,
    expected: `one of ${words.join(', ')}`,
    ...(meant === undefined ? {} : { suggestion: meant }),
  };
}
