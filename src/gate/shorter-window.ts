// Judges a change (`head`) that shortens the baseline's (`base`) window while a delay has no known limit.
import { designOf, evaluateProfile, hasTable, keepsKeysForever, type Protection } from '../model/index.ts';
import { isStated, joinWords, quantity } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printEstimate } from '../units/index.ts';

const readStatedWindow = ({ profile }: Protection): number | undefined =>
  isStated(profile, 'inbox.window') ? quantity(profile, 'inbox.window') : undefined;

/**
 * Only a stated window counts as shortened. A window that the planner chose is just derived from the known delays. Nor
 * does a cleanup count that starts to enforce the window of the baseline, which is the fix for a table that only grows.
 */
export function shortensWindow(base: Protection, head: Protection): boolean {
  const window = readStatedWindow(head);
  const addsCleanup = keepsKeysForever(base.profile) && window === readStatedWindow(base);
  return (head.keptFor ?? Infinity) < (base.keptFor ?? 0) && window !== undefined && !addsCleanup;
}

/**
 * A baseline whose design has no window, such as stored offsets, is compared by its guarantee instead.
 * @param head `stated` with the assumptions of the baseline
 */
const listOpenDelays = (base: Protection, stated: Protection, head: Protection): Protection['openDelays'] =>
  shortensWindow(base, stated) && (base.keptFor !== Infinity || base.key === stated.key) ? head.openDelays : [];

export function describeOpenDelays(base: Protection, stated: Protection, head: Protection): readonly string[] {
  const labels = listOpenDelays(base, stated, head).map(({ label }) => label);
  const window = printEstimate(head.keptFor ?? 0, 's');
  return labels.length === 0
    ? []
    : [`keys are now kept for only ${window}, and nothing limits how late ${labels.join(' or ')} can come`];
}

/** Names the inputs that would allow the shorter window. An unread setting counts even if its delay is stated. */
export function adviseOnDelays(base: Protection, stated: Protection, head: Protection): readonly string[] {
  if (!shortensWindow(base, stated) || head.uncovered.length > 0) return [];
  const delays = stated.unreadDelays.length > 0 ? stated.unreadDelays : listOpenDelays(base, stated, head);
  if (delays.length === 0 || delays.some(({ input }) => input === undefined)) return [];
  const keys = new Set(delays.map(({ input = '' }) => nameKey(input, stated.profile)));
  return [`To keep the shorter window, state ${joinWords([...keys])} in the profile.`];
}

/** A claim that expires while its handler still runs lets a second attempt repeat the effect. */
export function describeShorterClaim(base: Protection, head: Protection): readonly string[] {
  if (!isStated(head.profile, 'inbox.claim.expiry') || head.profile.inputs.has('consumer.workTime')) return [];
  const [before = NaN, after = NaN] = [base, head].map((side) =>
    hasTable(designOf(side), 'claims') ? evaluateProfile(side.profile).read('claim.expiry') : NaN,
  );
  const key = nameKey('consumer.workTime', head.profile);
  return after < before
    ? [`a claim now expires after ${printEstimate(after, 's')}, and no ${key} says that the handler is done by then`]
    : [];
}
