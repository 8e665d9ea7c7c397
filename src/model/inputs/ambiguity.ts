// Finds values that can be read in two ways. The CLI rejects them as flags. Stored profiles and links must keep
// opening, so there they keep their value and get a warning.
import { isBareNumber, parseQuantity, printExact, type Unit } from '../../units/index.ts';
import { inputAt } from './index.ts';

/** The two meanings of a text, each spelled so that it has no other. */
export interface Ambiguity {
  /** The meaning that a plan uses. */
  readonly asRead: string;
  readonly other: string;
}

/** The least number that is more often meant as a percentage than as the fraction of a rare event. */
const leastPercentage = 0.01;
/** The least peak that is more often meant as a rate than as a factor. */
const leastPeakRate = 100;
/** As in `24*1.000/s` or `4M in 1.000 s`. The parser itself rejects such a number at the start of a quantity. */
const laterThousands = /(?<=(?:[*×]|\bin) ?)[1-9]\d{0,2}\.\d\d0(?![\d.,])/gu;

function readNumber(text: string, unit: Unit): number {
  const parsed = parseQuantity(text, unit);
  return parsed.ok ? parsed.value : Number.NaN;
}

/** @param text a value or a range for the input at `path` */
export function findAmbiguity(path: string, text: string): Ambiguity | undefined {
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity') return undefined;
  const bounds = text.split('..').map((bound) => bound.trim());
  // The other bounds of a range take the unit of the last.
  const last = bounds.at(-1) ?? '';
  if (isBareNumber(last) && declaration.isRare) {
    const values = bounds.map((bound) => readNumber(bound, 'share'));
    if (!(Math.max(...values) >= leastPercentage)) return undefined;
    return {
      asRead: values.map((value) => printExact(value, 'share')).join('..'),
      other: bounds.map((bound) => (isBareNumber(bound) ? `${bound}%` : bound)).join('..'),
    };
  }
  if (path === 'workload.peakFactor' && bounds.every(isLikelyRate))
    return { asRead: `${bounds.map((bound) => readNumber(bound, '1')).join('..')}x`, other: `${last}/s` };
  const other = text.replaceAll(laterThousands, (number) => number.replace('.', ''));
  if (other === text || declaration.unit === 'share') return undefined;
  return { asRead: text.replaceAll(laterThousands, (number) => String(Number(number))), other };
}

/** Whether a peak has no unit and is too large to be a usual factor. */
export const isLikelyRate = (text: string): boolean =>
  readNumber(text, '1') >= leastPeakRate && parseQuantity(`${text}/s`, 'msg/s').ok;

/** Spells a value whose meaning is known, such as one that the planner writes, so that it cannot be misread. */
export const spellClearly = (path: string, text: string): string => findAmbiguity(path, text)?.asRead ?? text;
