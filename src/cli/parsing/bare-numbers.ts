import { sanitizeLine } from '../../errors/input-error.ts';
import { inputAt } from '../../model/inputs.ts';
import { isRangeText, parseQuantity, printExact, type Unit } from '../../units/index.ts';
import type { Flags } from '../command.ts';
import { isLikelyRate } from '../../profile/peak-rate.ts';
import { resolveKey } from '../../profile/short-names.ts';
import { isBareNumber, splitValues } from './value-list.ts';

/** Says how each number without a unit was read, where the user may have meant another: 0.05 is 5%, not 0.05%. */
export function describeBareNumbers(args: Readonly<Record<string, unknown>>, flags: Flags): string[] {
  return Object.entries(flags).flatMap(([name, flag]) =>
    [args[name]].flat().flatMap((argument) => {
      if (typeof argument !== 'string') return [];
      const [, key, text = ''] = /^(?:([\w.-]+)\s*=)?\s*(.*?)\s*$/s.exec(argument) ?? [];
      const input = inputAt(flag.path ?? (name === 'set' || name === 'vary' ? resolveKey(key ?? '') : ''));
      const isList = name === 'vary' && !isRangeText(text);
      const reading =
        (key ?? name) === 'peak' && !isList
          ? describePeak(text)
          : describeFraction(text, input?.kind === 'quantity' ? input.unit : flag.unit, isList);
      return reading === undefined ? [] : [sanitizeLine(`--${name} ${argument} ${reading}`)];
    }),
  );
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

function describePeak(text: string): string | undefined {
  return isLikelyRate(text) ? `read as ${text} times the mean rate. For a rate, write ${text}/s.` : undefined;
}
