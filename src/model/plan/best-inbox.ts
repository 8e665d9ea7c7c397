import { chooseWindow } from '../capacity/covering-window.ts';
import { hasTable } from '../designs/design.ts';
import { chooseInterval } from '../recommend/partition-interval.ts';
import type { Plan } from '../results/plan.ts';
import { partitionedTable } from '../tables/inbox.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { adviseInterval } from './advised.ts';
import { type ComparedDesign, createSide, measureRow, measureWith, type Side } from './compared-design.ts';

const isPartitioned = ({ design }: ComparedDesign): boolean => design.tables.includes(partitionedTable);

const isLate = ({ misses }: ComparedDesign): boolean => misses.some(({ kind }) => kind === 'late');

/** Offsets need no window for replays, so no fix lengthens one that is too short for the inbox. */
function coverDelays(side: Side, row: ComparedDesign): ComparedDesign {
  const window = chooseWindow(side.context, undefined, true);
  if (!(window > (row.figures.window?.value ?? Infinity))) return row;
  const longer = measureWith(row, { 'inbox.window': window });
  return isLate(longer) ? row : longer;
}

function improveInterval(row: ComparedDesign): ComparedDesign {
  const interval = chooseInterval(row.plan.profile, row.design);
  return interval === undefined ? row : measureWith(row, { [intervalInput]: interval });
}

function improveAdvised(stated: Plan, row: ComparedDesign): ComparedDesign {
  const advice = adviseInterval(stated);
  if (advice === undefined) return row;
  const { isOwn, isRecommended } = row;
  return {
    ...measureRow(createSide(advice.plan, row.isFixed), row.design),
    isOwn,
    isRecommended,
    values: advice.values,
  };
}

/**
 * Shows each inbox that the user has not built as we would build it: with the interval that saves most, and next to
 * stored offsets with a window that covers the replays. Returns the rows that take the place of one.
 */
export function improveInbox(
  stated: Plan,
  side: Side,
  rows: readonly ComparedDesign[],
  advised: ComparedDesign | undefined,
): (row: ComparedDesign) => readonly ComparedDesign[] {
  const inboxes = rows.filter(({ design, isFixed }) => hasTable(design, 'keys') && isFixed === side.isFixed);
  const rivals = inboxes.filter((row) => row !== advised && !row.isOwn);
  const lacksCover = advised !== undefined && hasTable(advised.design, 'offsets') && inboxes.every(isLate);
  const lengthened = lacksCover ? (rivals.find(isPartitioned) ?? rivals[0]) : undefined;
  return (row) => {
    if (row === advised) return [improveAdvised(stated, row)];
    if (!rivals.includes(row)) return [row];
    const best = improveInterval(row === lengthened ? coverDelays(side, row) : row);
    // The plain inbox at the user's window keeps its row.
    return best === row || isPartitioned(row) ? [best] : [row, best];
  };
}
