// Detects changes to configuration files that are worse than the baseline although they cause no finding. Each function
// takes the baseline and then the change, and returns text for the CI message, or nothing if there is no regression.
import { adviseRendering, type Protection, sanitize, summarizeRule } from '../model/index.ts';
import { constants, findConfigured, isUnknown, joinFirstWords, type Profile } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printEstimate } from '../units/index.ts';
import { listLostSettings, listNewlyUnread, listUnreadEntries, type LostSetting } from './lost-settings.ts';
import { losesStep } from './route-edits.ts';
import { shortensWindow } from './shorter-window.ts';

const listSome = (all: readonly string[]): string => joinFirstWords([...new Set(all)].map(sanitize));

/** Why the change cannot be compared with its baseline. */
export function describeUnread(base: Protection, head: Protection): readonly string[] {
  const { profile, keptFor = Infinity, unreadDelays } = head;
  const lost = listLostSettings(base.profile, profile);
  const describe = (some: readonly LostSetting[], predicate: string): readonly string[] =>
    some.length === 0 ? [] : [`${listSome(some.map(({ name }) => name))} ${predicate}`];
  const [added, kept] = [lost.filter(({ isNew }) => isNew), lost.filter(({ isNew }) => !isNew)];
  if (lost.length > 0)
    return [
      ...describe(kept, 'could be read in the baseline, but no longer can'),
      ...describe(added, 'cannot be read, and may replace a value that the baseline was checked with'),
    ];
  return shortensWindow(base, head) && unreadDelays.length > 0
    ? [
        `keys are now kept for only ${printEstimate(keptFor, 's')}, and ${listSome(unreadDelays.map(({ label }) => label))} may allow a later duplicate`,
      ]
    : [];
}

/** Advises setting the inputs of unreadable settings in the profile, because a stated value replaces the setting. */
export function adviseStating(base: Protection, { profile }: Protection): readonly string[] {
  const keys = listLostSettings(base.profile, profile).flatMap(({ path }) => (path ? nameKey(path, profile) : []));
  const entries = listNewlyUnread(base.profile, profile).flatMap(({ setting }) => listUnreadEntries(profile, setting));
  return [
    ...adviseRendering(entries),
    ...(keys.length === 0 ? [] : [`If you know what is deployed, state ${listSome(keys)} in the profile instead.`]),
  ];
}

/**
 * Reports a message retention that was shortened to less than a day. If the profile states no outage duration, a day
 * is assumed to outlast any outage.
 */
export function compareRetention(
  { survivedOutage: before = 0 }: Protection,
  { survivedOutage: after = Infinity }: Protection,
): readonly string[] {
  return after < constants.oneDay.value && after < before
    ? [`messages expire if the consumers are down for more than ${printEstimate(after, 's')}`]
    : [];
}

const deadLetterInputs = ['source.deadLetters', 'source.deadLetterRetention'];

/**
 * Reports a deleted dead-letter queue. No finding does, because a plan allows for one that is configured outside the
 * files, such as in a broker policy.
 */
export function compareDeadLetters(base: Profile, head: Profile): readonly string[] {
  const isDeleted =
    deadLetterInputs.some((path) => Boolean(findConfigured(base, path)?.value)) &&
    deadLetterInputs.every((path) => !head.inputs.get(path)?.value && !isUnknown(head, path));
  return (isDeleted || losesStep(base, head, 'dead letters')) &&
    head.evidence !== undefined &&
    listLostSettings(base, head).length === 0
    ? ['failed messages no longer have a dead-letter queue']
    : [];
}

/**
 * Reports the first rule that would warn or fail with the values in the configuration files, had the profile not
 * overridden them. The deployed service still has that problem. Rules that the baseline also broke are ignored.
 */
export function compareHidden(base: Protection, { hiddenRules }: Protection): readonly string[] {
  // A window that misses a known delay has no second finding on the assumed resend, which appears once that is fixed.
  const known = new Set(
    [...base.rules, ...base.hiddenRules].flatMap((rule) =>
      rule === 'window.not-covered' ? [rule, 'window.resend-not-covered'] : rule,
    ),
  );
  return hiddenRules
    .filter((rule) => !known.has(rule))
    .slice(0, 1)
    .map((rule) => `with the configured values, which the profile overrides, ${summarizeRule(rule)}`);
}
