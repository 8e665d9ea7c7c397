// The decision: size each candidate, keep the best, and then size the design that the profile states, if there is one.
// `candidates.ts` lists the candidates, `criteria.ts` ranks the designs of one, and `thresholds.ts` has the numbers.
import { type Design, hasTable, isPlainInbox } from '../designs/design.ts';
import { type Profile, type Values, withValues } from '../inputs/profile.ts';
import { followsWindow, unshareWindow } from '../tables/shared-window.ts';
import { listChallengers } from './candidates.ts';
import { chooseDesigns, type ChooseDesigns, recommendDesign, selectOnly } from './choice.ts';
import { beatsLeader, type Deployed } from './contest.ts';
import { reopen, restate } from './restate.ts';
import { type Configuration, size, toDeployed } from './sizing.ts';

const chooseRecommended: ChooseDesigns = (context) => selectOnly(recommendDesign(context));

/** Stored offsets catch every replay, so the inbox that they are compared with has a window that covers one. */
function coverReplays({ context, design }: Deployed): Deployed {
  const [window = Infinity, needed = 0] = [context.value('window.requested'), context.value('window.advised')];
  return isPlainInbox(design) && window < needed
    ? toDeployed(configureFor(withValues(context.profile, { 'inbox.window': needed }), design))
    : { context, design };
}

function prepareContest(own: Configuration, leader: Configuration): readonly [Deployed, Deployed] {
  const [one, other] = [toDeployed(own), toDeployed(leader)];
  const hasOffsets = hasTable(one.design, 'offsets') || hasTable(other.design, 'offsets');
  return hasOffsets ? [coverReplays(one), coverReplays(other)] : [one, other];
}

/** @param first the sized design that the criteria choose by themselves */
function rankCandidates(open: Profile, first: Configuration): Configuration {
  let leader = first;
  for (const { name, includes, competesWith } of listChallengers(first.context)) {
    if (!competesWith(leader.choice.selected) || includes(first.choice.selected)) continue;
    const sized = size({ ...open, challenger: name }, chooseRecommended);
    if (includes(sized.choice.selected) && beatsLeader(...prepareContest(sized, leader))) leader = sized;
  }
  return leader;
}

/**
 * The stated design, or else the winner. A cleanup that the profile describes counts as a stated design only if the
 * winner has another one.
 */
function sizeSelected(open: Profile, winner: Configuration, asStated: Configuration): Configuration {
  const { challenger } = winner.context.profile;
  if (challenger === undefined) return asStated;
  return chooseDesigns(winner.context).stated ? size({ ...open, challenger }, chooseDesigns) : winner;
}

/**
 * Chooses or assumes what the profile does not set. The windows follow from the delays alone, the design from the
 * windows, and the batch size, partition interval and shards from the design.
 */
export function configure(stated: Profile): Configuration {
  const withWindow = reopen(stated);
  const open = unshareWindow(withWindow);

  // The values that suit a stated design must not influence the recommendation, which is therefore sized without it.
  const asStated = size(open, chooseDesigns);
  const winner = rankCandidates(open, asStated.choice.stated ? size(open, chooseRecommended) : asStated);
  const selected = sizeSelected(open, winner, asStated);
  const choice = { ...selected.choice, recommended: winner.choice.recommended };

  // A window that the dedup table shares sizes it, but has no say in the design.
  const { challenger } = winner.context.profile;
  return followsWindow(withWindow) ? size({ ...withWindow, challenger }, () => choice) : { ...selected, choice };
}

/** Like `configure`, but for the given design, whether or not the planner would select it. */
export const configureFor = (profile: Profile, design: Design): Configuration =>
  size(reopen(profile), () => selectOnly(design));

/** Plans again with these values, as if the user had stated them. */
export const reconfigure = (profile: Profile, values: Values): Configuration => configure(restate(profile, values));
