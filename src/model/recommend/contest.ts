// Compares a challenger with the leader of the decision, once both are sized.
import { isExceeded } from '../capacity/check.ts';
import { listFailedChecks, listStoreChecks } from '../capacity/checks.ts';
import { replaysWithoutEnd } from '../delivery/oldest-messages.ts';
import { exceededSmallLimit } from '../designs/crossings.ts';
import { type Design, type DesignContext, hasPartitionedInbox, hasTable, isPlainInbox } from '../designs/design.ts';
import { clearlyBelow } from './clear-saving.ts';
import { canPricesDecide, estimateBill } from './price.ts';

/** A design with the batch size, shards and partition interval that it gets. */
export interface Deployed {
  readonly context: DesignContext;
  readonly design: Design;
}

/** 0 if a design fits its store, 1 if it needs more than the store has to run well, and 2 if it cannot run. */
function rateStrain({ context, design }: Deployed): number {
  if (listFailedChecks(context, design).length > 0) return 2;
  return Number(listStoreChecks(context.profile, design).some((check) => isExceeded(context, check)));
}

export const coversDelays = ({ context, design }: Deployed): boolean =>
  !design.conditions(context).some(({ step, holds }) => step === 'sizing' && holds === false);

/** An inbox is also cheap if its window is too short for the replays that stored offsets catch. */
function isLessSafe(own: Deployed, leader: Deployed): boolean {
  const dropsOffsets = hasTable(leader.design, 'offsets') && !hasTable(own.design, 'offsets');
  return (!coversDelays(own) && coversDelays(leader)) || (dropsOffsets && replaysWithoutEnd(leader.context.profile));
}

/**
 * Whether a challenger replaces the leader. It must be as safe, and either fit the store better or have a clearly lower
 * bill. Without a price, time partitions replace an inbox that is not small.
 */
export function beatsLeader(own: Deployed, leader: Deployed): boolean {
  if (isLessSafe(own, leader)) return false;
  const relief = rateStrain(leader) - rateStrain(own);
  if (relief !== 0) return relief > 0;
  const [bill, other] = canPricesDecide(leader.context.profile)
    ? [own, leader].map(({ context, design }) => estimateBill(context, design))
    : [];
  if (bill !== undefined && other !== undefined && bill < Infinity) return bill <= clearlyBelow(other, 'bill');
  return (
    hasPartitionedInbox(own.design) && isPlainInbox(leader.design) && exceededSmallLimit(leader.context) !== undefined
  );
}
