import { isExceeded, makesInfeasible } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import { constants } from '../formula/constants.ts';
import { isOpen, type Profile, quantity, withValues } from '../inputs/profile.ts';
import { dedupTable, usualShortHours } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';
import { chooseDesigns } from './choice.ts';
import { chooseScale, describesServer, type Scale } from './scale.ts';
import { dedupTableWindowPath } from '../tables/shared-window.ts';

/**
 * The windows to try for the dedup table that are shorter than its default and still safe, longest first. Empty if the
 * profile sets the window or does not describe an existing server.
 */
function listShorterWindows({ profile, value }: DesignContext): readonly number[] {
  const [window = 0, safe = 0] = [value('narrowCheck.window'), value('narrowCheck.safeWindow')];
  if (window <= safe || !isOpen(profile, dedupTableWindowPath) || !describesServer(profile)) return [];
  const usual = usualShortHours.map((hours) => hours * constants.oneHour.value);
  return [...usual.filter((seconds) => seconds > safe && seconds < window), safe];
}

/** A failure weighs more than all warnings. */
const failureWeight = 100;

/**
 * Chooses the batch size and shard count, and shortens the dedup table's default window if that relieves the capacity
 * checks of the user's server. The user did not ask for the longer default, so it must not cause a warning or failure.
 */
export function fitToServer(initial: DesignContext, design: Design, choose = chooseDesigns): Scale | undefined {
  let best = chooseScale(initial, design, choose);
  const windows = listShorterWindows(initial);
  if (windows.length === 0) return best;
  const computePenalty = (scale: Scale | undefined): number => {
    const context = scale === undefined ? initial : contextOf(withValues(initial.profile, scale.values, 'default'));
    return listChecks(context.profile, choose(context).selected)
      .filter((check) => isExceeded(context, check))
      .reduce((sum, check) => sum + (makesInfeasible(context, check) ? failureWeight : 1), 0);
  };
  let least = computePenalty(best);
  for (const seconds of windows) {
    if (least === 0) break;
    const window = { [dedupTableWindowPath]: seconds };
    const context = contextOf(withValues(initial.profile, window, 'default'));
    const { values, reasons = {} } = chooseScale(context, choose(context).selected, choose) ?? {};
    const scale = { values: { ...values, ...window }, reasons };
    const penalty = computePenalty(scale);
    if (penalty < least) [best, least] = [scale, penalty];
  }
  return best;
}

/** The window that the planner would choose for the dedup table, if the user has stated a longer one. */
export function findLeastDedupTableWindow(profile: Profile): number | undefined {
  if (isOpen(profile, dedupTableWindowPath)) return undefined;
  const usual =
    contextOf(withValues(profile, { [dedupTableWindowPath]: undefined })).value('narrowCheck.window') ?? Infinity;
  // The window must cover the redrive delay, because a dead letter that is redriven after its key has expired could be
  // applied twice. A delete job is the exception, because it can retain the keys of dead letters.
  const redrive =
    cleanupOf(profile, dedupTable) === 'delete' ? 0 : (contextOf(profile).value('horizon.deadLetter') ?? 0);
  return usual >= redrive && usual < (quantity(profile, dedupTableWindowPath) ?? 0) ? usual : undefined;
}
