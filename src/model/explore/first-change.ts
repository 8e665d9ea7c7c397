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
  let [low, high] = [from, to];
  for (let step = 0; step < halvings; step++) {
    const middle = low > 0 ? Math.sqrt(low * high) : high / 2;
    const value = isWhole ? Math.ceil(middle) : middle;
    [low, high] = resultAt(value) === first ? [value, high] : [low, value];
  }
  return high;
}
