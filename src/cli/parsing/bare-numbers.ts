import { InputError, sanitizeLine } from '../../errors/input-error.ts';
import { findAmbiguity, inputAt } from '../../model/inputs.ts';
import { isBareNumber, isRangeText, parseQuantity, printExact, type Unit } from '../../units/index.ts';
import type { Flags } from '../command.ts';
import { resolveKey } from '../../profile/short-names.ts';
import { splitValues } from './value-list.ts';

/**
 * Says how each percentage without its sign was read: 0.4 is 40%, not 0.4%.
 * @throws InputError if the other meaning of a number is just as likely.
 */
export function checkBareNumbers(args: Readonly<Record<string, unknown>>, flags: Flags): string[] {
  return Object.entries(flags).flatMap(([name, flag]) =>
    [args[name]].flat().flatMap((argument) => {
      if (typeof argument !== 'string') return [];
      const [, key, text = ''] = /^(?:([\w.-]+)\s*=)?\s*(.*?)\s*$/s.exec(argument) ?? [];
      const path = flag.path ?? (name === 'set' || name === 'vary' ? (key ?? '') : '');
      const input = inputAt(resolveKey(path));
      const isList = name === 'vary' && !isRangeText(text);
      // The full path says that the peak is a factor, and so does a list that starts with a small number.
      const values = isList ? splitValues(text).slice(0, path === 'peak' ? 1 : undefined) : [text];
      if ((key ?? name) !== 'workload.peakFactor')
        for (const value of values) rejectAmbiguous(`--${name} ${key ?? ''}`.trim(), resolveKey(path), value);
      const reading = describeFraction(text, input?.kind === 'quantity' ? input.unit : flag.unit, isList);
      return reading === undefined ? [] : [sanitizeLine(`--${name} ${argument} ${reading}`)];
    }),
  );
}

function rejectAmbiguous(place: string, path: string, text: string): void {
  const ambiguity = findAmbiguity(path, text);
  if (ambiguity === undefined) return;
  const message = `"${text}" is ambiguous: write ${ambiguity.other} or ${ambiguity.asRead}`;
  throw new InputError([{ place, path, given: text, message }]);
}

function describeFraction(text: string, unit: Unit | undefined, isList: boolean): string | undefined {
  const separator = isList ? ',' : '..';
  const bounds = isList ? splitValues(text) : text.split(separator).map((bound) => bound.trim());
  // The other bounds of a range take the unit of the last.
  if ((unit !== 'share' && unit !== 'share/year') || !isBareNumber(bounds.at(-1) ?? '')) return undefined;
  const values = bounds.map((bound) => parseQuantity(bound, unit)).flatMap((parsed) => (parsed.ok ? parsed.value : []));
  if (values.length < bounds.length || values.every((value) => value === 0)) return undefined;
  const percentages = bounds.map((bound) => (isBareNumber(bound) ? `${bound}%` : bound)).join(separator);
  return `read as ${values.map((value) => printExact(value, 'share')).join(separator)}. If you meant ${percentages}, add the % sign.`;
}
