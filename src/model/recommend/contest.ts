// Compares a challenger with the leader of the decision, once both are sized.
import { listFailedChecks } from '../capacity/checks.ts';
import { replaysWithoutEnd } from '../delivery/oldest-messages.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { type Design, type DesignContext, hasTable } from '../designs/design.ts';
import { clearlyBelow } from './clear-saving.ts';
import { estimateBill } from './price.ts';

/** A design with the batch size, shards and partition interval that it gets. */
export interface Deployed {
  readonly context: DesignContext;
  readonly design: Design;
}

const fits = ({ context, design }: Deployed): boolean => listFailedChecks(context, design).length === 0;

export const coversDelays = ({ context, design }: Deployed): boolean =>
  !design.conditions(context).some(({ step, holds }) => step === 'sizing' && holds === false);

/** An inbox is also cheap if its window is too short for the replays that stored offsets catch. */
function isLessSafe(own: Deployed, leader: Deployed): boolean {
  const dropsOffsets = hasTable(leader.design, 'offsets') && !hasTable(own.design, 'offsets');
  return (!coversDelays(own) && coversDelays(leader)) || (dropsOffsets && replaysWithoutEnd(leader.context.profile));
}

/**
 * Whether a challenger replaces the leader. It must be as safe, and either be the only one that fits the store or have
 * a clearly lower bill. Without a price, it replaces an inbox that is not small.
 */
export function beatsLeader(own: Deployed, leader: Deployed): boolean {
  if (isLessSafe(own, leader)) return false;
  if (fits(own) !== fits(leader)) return fits(own);
  const [bill, other] = [own, leader].map(({ context, design }) => estimateBill(context, design));
  if (bill !== undefined && other !== undefined && bill < Infinity) return bill <= clearlyBelow(other, 'bill');
  return hasTable(leader.design, 'keys') && exceededSmallLimit(leader.context) !== undefined;
}
