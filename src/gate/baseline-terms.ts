import {
  assessDesignIn,
  designOf,
  evaluateProfile,
  hasDedupTable,
  inputDelays,
  listDelayInputs,
  pinWindows,
  type Protection,
  type Risk,
} from '../model/index.ts';
import { isStated, type Profile } from '../model/inputs.ts';
import { inputChanges, swapped } from './input-changes.ts';

/** From the lowest impact to the highest. */
const impacts: readonly unknown[] = ['none', 'internal', 'user-visible', 'financial'];

const rateImpact = ({ profile }: Protection): number => impacts.indexOf(profile.inputs.get('effect.harm')?.value);

const nameDesign = ({ profile: { inputs } }: Protection): unknown =>
  (inputs.get('design') ?? inputs.get('practices.reliesOn'))?.value;

/** A counter is not idempotent, whatever its design is called. */
const claimsUpsert = (protection: Protection): boolean =>
  protection.guarantee === 'full' &&
  designOf(protection).hasIdempotentEffect === true &&
  protection.profile.inputs.get('effect.kind')?.value === 'relative';

/** Clauses for the edits that declare a safeguard unnecessary. Nothing would be checked after them, so they need a reason. */
export const listWaivers = (base: Protection, head: Protection): readonly string[] => [
  ...(rateImpact(head) === 0 && rateImpact(base) > 0
    ? ['effect.harm is now none, so losses and duplicates are no longer checked']
    : []),
  ...(claimsUpsert(head) && designOf(base).tables.length > 0
    ? ['the design relies on an upsert, but effect.kind is still relative']
    : []),
  // A profile of 0.4.0 can have a key under this name, but an edit to it drops the key.
  ...(nameDesign(head) === 'at-least-once' &&
  (nameDesign(base) ?? 'at-least-once') !== 'at-least-once' &&
  designOf(head).tables.length > 0
    ? ['design is now at-least-once, which sends no idempotency key']
    : []),
];

/** An edit of one of these says that something else was built. */
const partInputs = [
  'source.system',
  'effect.system',
  'inbox.store',
  'inbox.shortWindow.length',
  'inbox.retention.kind',
  'inbox.table.columns',
  'inbox.claim.expiry',
  'practices.callResults',
] as const;

/** The changed service with the parts of its baseline, if the same name now stands for parts that no edit states. */
export function holdParts(base: Protection, head: Protection): Protection | undefined {
  if (base.key === head.key || nameDesign(head) === undefined || nameDesign(head) !== nameDesign(base))
    return undefined;
  const isRebuilt = inputChanges(base.profile, head.profile).some(
    ({ path, isEdit }) => isEdit && partInputs.some((each) => each === path),
  );
  const statesTable = hasDedupTable(designOf(head)) && isStated(head.profile, 'inbox.shortWindow.length');
  return isRebuilt || statesTable ? undefined : assessDesignIn(head.profile, base.key);
}

/** The inputs whose deletion shortens a delay of the baseline, unless the change states that delay in another way. */
export function listDeletedDelays({ profile: base }: Protection, { profile: head }: Protection): readonly string[] {
  // Without its setting, a service runs with the default. One that can no longer be read has its own rule.
  const isDeleted = (path: string): boolean =>
    isStated(base, path) &&
    !isStated(head, path) &&
    !(base.inputs.get(path)?.origin.kind === 'setting' && head.evidence);
  const deleted = inputDelays.flatMap((delay) => {
    const { id, input, alternatives = [] } = delay;
    const gone = listDelayInputs(delay).filter(isDeleted);
    // A new timeout or retention says nothing against a delay that the baseline stated.
    const isRestated = [input, ...alternatives].some((path) => isStated(head, path) && !isStated(base, path));
    if (gone.length === 0 || isRestated) return [];
    const measure = (profile: Profile): number => evaluateProfile(profile).read(`horizon.${id}`) || 0;
    return measure(swapped(head, base, gone)) > measure(head) ? gone : [];
  });
  return [...new Set(deleted)];
}

/** The changed design under the impact and the stated delays of its baseline, so that no edit of those excuses it. */
export function assessAsBaseline(base: Protection, stated: Protection, deleted: readonly string[]): Protection {
  const head =
    rateImpact(stated) < rateImpact(base)
      ? assessDesignIn(swapped(stated.profile, base.profile, ['effect.harm']), stated.key)
      : stated;
  if (deleted.length === 0) return head;
  const restored = assessDesignIn(swapped(pinWindows(head.profile), base.profile, deleted), head.key);
  // The default that replaces a timeout or a retention has risks of its own, which the restored value must not hide.
  return { ...restored, risks: keepLargest([...restored.risks, ...head.risks]) };
}

function keepLargest(risks: readonly Risk[]): readonly Risk[] {
  const largest = new Map<string, Risk>();
  for (const risk of risks) {
    const other = largest.get(risk.id);
    if (other === undefined || (risk.messages ?? 0) > (other.messages ?? 0)) largest.set(risk.id, risk);
  }
  return [...largest.values()];
}
