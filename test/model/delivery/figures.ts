import { expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';

/** A profile in words, what it states, and the figures that it must have: to three digits, or absent. */
export type Expected = readonly [what: string, given: Given, figures: Readonly<Record<string, number | undefined>>];

/** One test for each of them, planned as a user would. */
export function holdsFigures(expected: readonly Expected[]): void {
  test.each(expected)('%s', (_, given, figures) => {
    const planned = planOf(given);
    for (const [id, right] of Object.entries(figures)) {
      const value = planned.figures.get(id)?.value;
      if (right === undefined || right === 0 || value === undefined) expect(value, id).toBe(right);
      else expect(Math.abs(value / right - 1), `${id} is ${value}, and ${right} is right`).toBeLessThan(0.0011);
    }
  });
}
