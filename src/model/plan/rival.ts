import { nameChoice } from '../designs/choices.ts';
import { hasTable } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import type { ComparedDesign } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { readExpense } from './expense.ts';

/** The rows that could take the place of the advised one, the cheapest first. Those that miss late duplicates come last. */
export function listRivals({ rows, advised, load }: DesignComparison): readonly ComparedDesign[] {
  if (advised === undefined) return [];
  const { design, isRecommended } = advised;
  if (isRecommended && !hasTable(design, 'keys') && !hasTable(design, 'offsets')) return [];
  return (
    rows
      .filter((row) => row !== advised && !row.isOwn && row.isFixed === advised.isFixed)
      .filter((row) => row.isRecommended || row.misses.every(({ kind }) => kind === 'late'))
      // Offsets with and without the idempotent producer are one choice, but the user's own inbox can be shortened.
      .filter(
        (row) =>
          (row.isShortened === true && !isRecommended) ||
          nameChoice(row.design) !== nameChoice(design) ||
          hasDedupTable(row.design) !== hasDedupTable(design),
      )
      .toSorted(
        (one, other) =>
          one.misses.length - other.misses.length ||
          readExpense(one, load) - readExpense(other, load) ||
          readExpense(one, 'size') - readExpense(other, 'size') ||
          0,
      )
  );
}
