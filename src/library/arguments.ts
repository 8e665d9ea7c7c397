// Run-time checks for JavaScript callers, whom the types do not protect.
import { InputError } from '../errors/input-error.ts';
import { inputAt, inputPaths, type QuantityInput } from '../model/inputs.ts';
import { findClosestMatch, findWord } from '../units/index.ts';

/** Returns the known word that `given` spells in any letter case. */
export function requireOneOf<Word extends string>(
  place: string,
  given: unknown,
  known: readonly Word[],
  expected = `one of ${known.join(', ')}`,
): Word {
  const word = findWord(String(given), known);
  if (word === undefined) throw unknownValue(place, given, known, expected);
  return word;
}

export function requireQuantityInput(place: string, path: string): QuantityInput {
  const declaration = inputAt(path);
  if (declaration?.kind === 'quantity') return declaration;
  const known = inputPaths.filter((other) => inputAt(other)?.kind === 'quantity');
  throw unknownValue(place, path, known, 'a numeric input');
}

function unknownValue(place: string, value: unknown, known: readonly string[], expected: string): InputError {
  const given = String(value);
  const suggestion = findClosestMatch(given, known);
  return new InputError([
    { place, given, message: `"${given}" is not ${expected}`, ...(suggestion !== undefined && { suggestion }) },
  ]);
}
