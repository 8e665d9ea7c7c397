import { publishesOnly } from '../delivery/relay.ts';
import { type Design, type DesignContext, hasTable, usesWindow } from '../designs/design.ts';
import { designs, hasDedupTable } from '../designs/index.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { findOwningLibrary, isUserEntered } from '../inputs/profile.ts';
import { failsAt, suitsLibrary } from './criteria.ts';
import { findPlainInbox } from './overhead.ts';

export const canRun = (context: DesignContext, design: Design): boolean =>
  suitsLibrary(context.profile, design) && !design.conditions(context).some(failsAt('possible'));

/**
 * The reference designs to compare with `own`: the plain inbox and, on a log, stored offsets alone. They are listed if
 * stored offsets can run, if a design in `own` has an inbox, or if the user set a window or row size that would otherwise go
 * unused.
 */
export function listBaselines(context: DesignContext, own: readonly Design[]): readonly Design[] {
  const { profile } = context;
  if (publishesOnly(profile) || findOwningLibrary(profile) !== undefined) return [];
  const inbox = findPlainInbox(profile);
  const hasRival =
    own.some((design) => hasTable(design, 'keys') || hasTable(design, 'offsets')) ||
    canRun(context, designs.storedPosition);
  const isAsked =
    !own.some((design) => usesWindow(design) || hasDedupTable(design)) &&
    (isUserEntered(profile.inputs.get('inbox.window')) || isUserEntered(profile.inputs.get('inbox.rowSize')));
  if (!hasRival && !isAsked) return [];
  return [inbox, designs.storedPosition].filter((design) => (isAsked && design === inbox) || canRun(context, design));
}

/** Whether a plain inbox is small, and so a reasonable choice although another design is recommended. */
export const isInboxEnough = (context: DesignContext, recommended: Design): boolean =>
  hasTable(recommended, 'offsets') &&
  context.profile.challenger === undefined &&
  exceededSmallLimit(context) === undefined;
