import { bisect } from '../evaluation/intervals.ts';

/** Enough for the three digits of a threshold. */
const halvings = 14;

/** The value just past the one at which a result stops being what it is at `from`. It must differ at `to`. */
export function findFirstChange(
  resultAt: (value: number) => string,
  from: number,
  to: number,
  isWhole = false,
): number {
  const first = resultAt(from);
  return bisect((value) => resultAt(value) === first, from, to, { whole: isWhole, steps: halvings }).fails;
}
