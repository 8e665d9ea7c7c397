// Lengthens the window of an inbox in the comparison, so that stored offsets are compared with one that is as safe.
import { chooseWindow } from '../capacity/covering-window.ts';
import { hasTable } from '../designs/design.ts';
import { type ComparedDesign, isPartitioned, measureWith, type Side } from './compared-design.ts';

/**
 * If stored offsets are to be built and every inbox in the comparison misses duplicates, adds one with a longer window that
 * misses none. Offsets catch replays without a window, so no fix lengthens that of the inbox.
 * @param side the plan whose inboxes are compared: either as stated or with its fixes
 */
export function addCoveringInbox(
  side: Side,
  rows: readonly ComparedDesign[],
  toBuild: ComparedDesign | undefined,
): readonly ComparedDesign[] {
  const inboxes = rows.filter(({ design, isFixed }) => hasTable(design, 'keys') && isFixed === side.isFixed);
  if (!toBuild || !hasTable(toBuild.design, 'offsets') || inboxes.some(({ misses }) => misses.length === 0))
    return rows;
  const usable = inboxes.filter(({ isOwn, misses }) => !isOwn && misses.every(({ kind }) => kind === 'late'));
  const short = usable.find(isPartitioned) ?? usable[0];
  const window = chooseWindow(side.context, undefined, true);
  if (short === undefined || !(window > (short.figures.window?.value ?? Infinity))) return rows;
  const longer = measureWith(short, { 'inbox.window': window });
  if (longer.misses.length > 0) return rows;
  // The plain inbox at the user's window keeps its row.
  return rows.flatMap((row) => (row !== short ? row : [...(isPartitioned(row) ? [] : [row]), longer]));
}
