// The regressions of a configuration that no finding of its plan shows. Each function returns clauses for a message.
import { type Protection, sanitize, summarizeRule } from '../model/index.ts';
import { constants, findConfigured, isStated, isUnknown, joinFirstWords, type Profile } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printEstimate } from '../units/index.ts';
import { listLostSettings } from './lost-settings.ts';

const listSome = (all: readonly string[]): string => joinFirstWords([...new Set(all)].map(sanitize));

/** Why the change cannot be compared with its baseline. */
export function describeUnread(
  base: Protection,
  { profile, keptFor = Infinity, unreadDelays }: Protection,
): readonly string[] {
  const lost = listLostSettings(base.profile, profile).map(({ name }) => name);
  if (lost.length > 0) return [`${listSome(lost)} could be read in the baseline, but no longer can`];
  // A window that the planner chose follows the delays that it can see.
  const isShortened = keptFor < (base.keptFor ?? 0) && isStated(profile, 'inbox.window');
  return isShortened && unreadDelays.length > 0
    ? [
        `keys are now kept for only ${printEstimate(keptFor, 's')}, and ${listSome(unreadDelays)} may allow a later duplicate`,
      ]
    : [];
}

/** Stating a value settles its unread setting. */
export function adviseStating(base: Protection, { profile }: Protection): readonly string[] {
  const keys = listLostSettings(base.profile, profile).flatMap(({ path }) => (path ? nameKey(path, profile) : []));
  return keys.length === 0 ? [] : [`If you know what is deployed, state ${listSome(keys)} in the profile instead.`];
}

/** Without a stated outage, a retention of a day is taken to outlast one. */
export function compareRetention(
  { survivedOutage: before = 0 }: Protection,
  { survivedOutage: after = Infinity }: Protection,
): readonly string[] {
  return after < constants.oneDay.value && after < before
    ? [`messages expire if the consumers are down for more than ${printEstimate(after, 's')}`]
    : [];
}

const deadLetterInputs = ['source.deadLetters', 'source.deadLetterRetention'];

/** A plan allows for dead letters that are configured elsewhere, such as in a policy. Deleting the known ones is still a loss. */
export function compareDeadLetters(base: Profile, head: Profile): readonly string[] {
  const isDeleted =
    deadLetterInputs.some((path) => Boolean(findConfigured(base, path)?.value)) &&
    deadLetterInputs.every((path) => !head.inputs.get(path)?.value && !isUnknown(head, path));
  return isDeleted && head.evidence !== undefined && listLostSettings(base, head).length === 0
    ? ['failed messages no longer have a dead-letter queue']
    : [];
}

/** A problem of the deployed service counts although a stated value hides it, unless the baseline had it too. */
export const compareHidden = (base: Protection, { hiddenRules }: Protection): readonly string[] =>
  hiddenRules
    .filter((rule) => !base.rules.includes(rule) && !base.hiddenRules.includes(rule))
    .slice(0, 1)
    .map((rule) => `with the configured values, which the profile overrides, ${summarizeRule(rule)}`);
