// Tunes the window and partition interval of the inboxes in the comparison, so that each is compared at its best.
import { chooseWindow } from '../capacity/covering-window.ts';
import { hasTable } from '../designs/design.ts';
import { chooseInterval } from '../recommend/partition-interval.ts';
import type { Plan } from '../results/plan.ts';
import { intervalInput } from '../tables/time-partitions.ts';
import { adviseInterval } from './advised.ts';
import {
  type ComparedDesign,
  createSide,
  isPartitioned,
  measureRow,
  measureWith,
  type Side,
} from './compared-design.ts';

/**
 * If every inbox in the comparison misses duplicates, returns one with a longer window that misses none. This is needed
 * when stored offsets are advised: they catch replays without a window, so no fix lengthens the inbox window.
 */
function coverDelays(side: Side, inboxes: readonly ComparedDesign[]): ComparedDesign | undefined {
  if (inboxes.some(({ misses }) => misses.length === 0)) return undefined;
  const usable = inboxes.filter(({ isOwn, misses }) => !isOwn && misses.every(({ kind }) => kind === 'late'));
  const row = usable.find(isPartitioned) ?? usable[0];
  const window = chooseWindow(side.context, undefined, true);
  if (row === undefined || !(window > (row.figures.window?.value ?? Infinity))) return undefined;
  const longer = measureWith(row, { 'inbox.window': window });
  return longer.misses.length === 0 ? longer : undefined;
}

function improveInterval(row: ComparedDesign): ComparedDesign {
  const interval = chooseInterval(row.plan.profile, row.design);
  return interval === undefined ? row : measureWith(row, { [intervalInput]: interval });
}

/** Measures the advised design again with the recommended partition interval, if there is one. */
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
 * Returns a function that maps a row of the comparison to the rows to show instead. An inbox that the user did not
 * state gets the partition interval that saves most. If stored offsets are advised, one inbox also gets a window that
 * covers replays.
 * @param side the plan whose inboxes are tuned: either as stated or with its fixes
 * @param advised the row of the design to build
 */
export function improveInbox(
  stated: Plan,
  side: Side,
  rows: readonly ComparedDesign[],
  advised: ComparedDesign | undefined,
): (row: ComparedDesign) => readonly ComparedDesign[] {
  const inboxes = rows.filter(({ design, isFixed }) => hasTable(design, 'keys') && isFixed === side.isFixed);
  const rivals = inboxes.filter((row) => row !== advised && !row.isOwn);
  const covering = advised && hasTable(advised.design, 'offsets') ? coverDelays(side, inboxes) : undefined;
  // The row that the inbox with the longer window replaces or follows.
  const replacedRow = rivals.find(isPartitioned) ?? rivals[0];
  return (row) => {
    if (row === advised) return [improveAdvised(stated, row)];
    if (!rivals.includes(row)) return [row];
    if (row !== replacedRow || covering === undefined) return [improveInterval(row)];
    // The plain inbox at the user's window keeps its row.
    return [...(isPartitioned(row) ? [] : [row]), improveInterval(covering)];
  };
}
