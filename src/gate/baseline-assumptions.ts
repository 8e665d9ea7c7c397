// Keeps a change from passing the baseline comparison merely by weakening the assumptions in its profile.
import {
  assessDesignIn,
  designOf,
  evaluateProfile,
  inputDelays,
  listDelayInputs,
  pinWindows,
  type Protection,
  type Risk,
  findLaterCall,
  hasSecondEffect,
  nameEffect,
} from '../model/index.ts';
import { isStated, type Profile } from '../model/inputs.ts';
import { copyInputs } from './input-changes.ts';

/** From the lowest impact to the highest. */
const impacts: readonly unknown[] = ['none', 'internal', 'user-visible', 'financial'];

/** The rank of the profile's impact (`effect.harm`) in `impacts`. 0 is `none`. */
const rankImpact = ({ profile }: Protection): number => impacts.indexOf(profile.inputs.get('effect.harm')?.value);

/**
 * Whether the design's guarantee depends on an idempotent effect, although the profile declares a non-idempotent update
 * (`relative`), such as incrementing a counter.
 */
const wronglyAssumesIdempotence = (protection: Protection): boolean =>
  protection.guarantee !== 'none' &&
  designOf(protection).hasIdempotentEffect === true &&
  protection.profile.inputs.get('effect.kind')?.value === 'relative';

/** A clause on an effect that the baseline has beside another one, and that the changed profile no longer states. */
function describeDroppedEffect(base: Profile, head: Profile): readonly string[] {
  if (!hasSecondEffect(base) || hasSecondEffect(head)) return [];
  const dropped = nameEffect(head) === 'write' ? (findLaterCall(base) ?? nameEffect(base)) : 'write';
  return [`the handler's ${dropped} is no longer stated, so nothing checks that it happens once`];
}

/**
 * Describes each edit that declares a safeguard unnecessary, as a clause for a finding. Such an edit turns off the
 * checks that would object to it, so it is itself reported as a regression, which the user must accept with a reason.
 */
export const listWaivers = (base: Protection, head: Protection): readonly string[] => [
  ...(rankImpact(head) === 0 && rankImpact(base) > 0
    ? ['effect.harm is now none, so losses and duplicates are no longer checked']
    : []),
  ...describeDroppedEffect(base.profile, head.profile),
  ...(wronglyAssumesIdempotence(head) && designOf(base).tables.length > 0
    ? ['the design relies on an upsert, but effect.kind is still update']
    : []),
];

/**
 * Lists the inputs that the change deleted and whose deletion shortens a maximum delay. Skips a delay that the change
 * states through another input.
 */
export function listDeletedDelays({ profile: base }: Protection, { profile: head }: Protection): readonly string[] {
  // A setting that disappears from the configuration files (`evidence` shows that they were read) does not count as
  // deleted, because the service then really runs with the default. A separate rule reports unreadable settings.
  const isDeleted = (path: string): boolean =>
    isStated(base, path) &&
    !isStated(head, path) &&
    !(base.inputs.get(path)?.origin.kind === 'setting' && head.evidence);
  const deletedPaths = inputDelays.flatMap((delay) => {
    const { id, input, alternatives = [] } = delay;
    const deletedInputs = listDelayInputs(delay).filter(isDeleted);
    // Only the delay's own inputs restate it. A newly stated timeout or retention does not disprove the old delay.
    const isRestated = [input, ...alternatives].some((path) => isStated(head, path) && !isStated(base, path));
    if (deletedInputs.length === 0 || isRestated) return [];
    const computeDelay = (profile: Profile): number => evaluateProfile(profile).read(`horizon.${id}`) || 0;
    return computeDelay(copyInputs(head, base, deletedInputs)) > computeDelay(head) ? deletedInputs : [];
  });
  return [...new Set(deletedPaths)];
}

/**
 * Assesses the changed design with the baseline's impact, if that was higher, and with the deleted delay inputs
 * restored. Lowering the impact or deleting a delay therefore cannot hide a regression.
 */
export function assessWithBaselineAssumptions(
  base: Protection,
  actualHead: Protection,
  deletedPaths: readonly string[],
): Protection {
  const head =
    rankImpact(actualHead) < rankImpact(base)
      ? assessDesignIn(copyInputs(actualHead.profile, base.profile, ['effect.harm']), actualHead.key)
      : actualHead;
  if (deletedPaths.length === 0) return head;
  const restoredAssessment = assessDesignIn(copyInputs(pinWindows(head.profile), base.profile, deletedPaths), head.key);
  // Keep the risks of both assessments. A deleted timeout or retention falls back to a default that can have its own
  // risks, and restoring the old value must not hide them.
  return { ...restoredAssessment, risks: keepLargestRisks([...restoredAssessment.risks, ...head.risks]) };
}

/** Keeps one risk per id: the one that affects the most messages. */
function keepLargestRisks(risks: readonly Risk[]): readonly Risk[] {
  const largestById = new Map<string, Risk>();
  for (const risk of risks) {
    const other = largestById.get(risk.id);
    if (other === undefined || (risk.messages ?? 0) > (other.messages ?? 0)) largestById.set(risk.id, risk);
  }
  return [...largestById.values()];
}
