import type { Page } from 'playwright-core';
import * as v from 'valibot';
import { runInMemory } from '../cli/program.ts';

const planForm = v.object({
  figures: v.record(v.string(), v.object({ value: v.number(), unit: v.string() })),
  review: v.optional(v.object({ verdict: v.string() })),
  recommendation: v.object({ name: v.string() }),
  assessment: v.object({ name: v.string() }),
  findings: v.array(v.object({ rule: v.string(), message: v.string() })),
});

/** What the command line says to these arguments. */
export async function commandLinePlan(args: readonly string[]): Promise<v.InferOutput<typeof planForm>> {
  const { code, stdout, stderr } = await runInMemory(['plan', ...args, '--format', 'json']);
  if (code !== 0) throw new Error(stderr);
  return v.parse(planForm, JSON.parse(stdout));
}

/** Every number that the page shows of a figure without a fix: its id, the exact number, and the text. */
export function shownNumbers(page: Page): Promise<{ id: string; value: string; text: string }[]> {
  return page.locator('[data-value]:not([data-fixed] *)').evaluateAll((buttons) =>
    buttons.map((button) => ({
      id: button.getAttribute('data-explain') ?? '',
      value: button.getAttribute('data-value') ?? '',
      text: (button.textContent ?? '').trim(),
    })),
  );
}

/** Math.exp and Math.pow can differ in the last bit between the JavaScript engines of Node and the browser. */
const toComparable = (value: number): number => Number(value.toPrecision(13));

/** The figures that a page shows, one number each; a figure that is shown with two numbers is an error. */
export async function shownFigures(page: Page): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  for (const { id, value } of await shownNumbers(page)) {
    if (figures[id] !== undefined && figures[id] !== toComparable(Number(value)))
      throw new Error(`${id} has two numbers`);
    figures[id] = toComparable(Number(value));
  }
  return figures;
}

/** The figures that a page must show: all of them, but relative throughput only if it was estimated. */
export function numbersOf({ figures }: { figures: Record<string, { value: number }> }): Record<string, number> {
  const shown = Object.entries(figures).filter(
    ([id]) => 'overhead.transactionTime' in figures || !/^overhead\.|\.throughput(?:Low|High)$/.test(id),
  );
  return Object.fromEntries(shown.map(([id, { value }]) => [id, toComparable(value)]));
}
