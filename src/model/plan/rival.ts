import { nameChoice } from '../designs/choices.ts';
import { hasTable } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { type ComparedDesign, needsEventTime } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { isClearlyCheaper, readExpense } from './expense.ts';

/**
 * The rows of the comparison table that are alternatives to `advised`, the row of the design to build. They are sorted
 * by how many kinds of duplicates they miss, and then by load and size, the smallest first.
 */
export function listRivals({ rows, advised, load }: DesignComparison): readonly ComparedDesign[] {
  if (advised === undefined) return [];
  const { design, isRecommended } = advised;
  if (isRecommended && !hasTable(design, 'keys') && !hasTable(design, 'offsets')) return [];
  return (
    rows
      .filter((row) => row !== advised && !row.isOwn && row.isFixed === advised.isFixed)
      .filter((row) => row.isRecommended || row.misses.every(({ kind }) => kind === 'late'))
      // Drops mere variants of the advised design, such as stored offsets with and without an idempotent producer. An
      // inbox with a shorter window does count as an alternative if the user keeps a design of their own.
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

/**
 * The alternative that a reviewer is most likely to propose. One that rests on unconfirmed event times counts only if it
 * is clearly cheaper, or the only one.
 */
export function findRival(comparison: DesignComparison): ComparedDesign | undefined {
  const { advised, unlisted, load } = comparison;
  if (advised === undefined) return undefined;
  const rivals = [...listRivals(comparison), ...listRivals({ ...comparison, rows: unlisted })];
  return rivals.find((row) => !needsEventTime(row) || isClearlyCheaper(row, advised, load)) ?? rivals[0];
}
