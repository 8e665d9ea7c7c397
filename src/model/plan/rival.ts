import { nameChoice } from '../designs/choices.ts';
import { hasProviderKey } from '../designs/condition.ts';
import { hasTable, haveSameTables } from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { findPlainInbox } from '../recommend/overhead.ts';
import { type ComparedDesign, createSide, measureRow, needsEventTime } from './compared-design.ts';
import type { DesignComparison } from './comparison.ts';
import { isClearlyCheaper, needsFarLess, readExpense } from './expense.ts';

/**
 * The rows of the comparison table that are alternatives to `toBuild`, the row of the design to build. They are sorted
 * by how many kinds of duplicates they miss, and then by load and size, the smallest first.
 */
export function listRivals({ rows, toBuild, load }: DesignComparison): readonly ComparedDesign[] {
  if (toBuild === undefined) return [];
  const { design, isRecommended } = toBuild;
  if (isRecommended && !hasTable(design, 'keys') && !hasTable(design, 'offsets')) return [];
  return (
    rows
      .filter((row) => row !== toBuild && !row.isOwn && row.isFixed === toBuild.isFixed)
      .filter((row) => row.isRecommended || row.misses.every(({ kind }) => kind === 'late'))
      // Drops mere variants of the design to build, such as stored offsets with and without an idempotent producer. An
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
  const { toBuild, unlisted, load } = comparison;
  if (toBuild === undefined) return undefined;
  const rivals = [...listRivals(comparison), ...listRivals({ ...comparison, rows: unlisted })];
  // Writes say little about a price, so they count only together with the size.
  const isCheap = (row: ComparedDesign): boolean =>
    (load === 'writes' ? isClearlyCheaper : needsFarLess)(row, toBuild, load);
  return rivals.find((row) => !needsEventTime(row) || isCheap(row)) ?? rivals[0];
}

/**
 * The design that teams usually propose in place of one that has no rival in the comparison: claims for a call with an
 * idempotency key, and otherwise a plain inbox.
 */
export function measureUsualRival({ plan, design, isFixed }: ComparedDesign): ComparedDesign | undefined {
  const rival =
    hasProviderKey(plan.profile) && !hasTable(design, 'claims') ? designs.claim : findPlainInbox(plan.profile);
  return haveSameTables(rival, design) ? undefined : measureRow(createSide(plan, isFixed), rival);
}
