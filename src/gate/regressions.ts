import type { RuleId } from '../generated/ids.ts';
import {
  assessDesignIn,
  designOf,
  evaluateProfile,
  guarantees,
  guaranteeWords,
  hasTable,
  nameChoice,
  type Finding,
  type Protection,
  type Risk,
  sanitize,
  summarizeRule,
  type UncoveredDelay,
} from '../model/index.ts';
import { constants, isStated, joinWords } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printEstimate } from '../units/index.ts';
import { assessAsBaseline, holdParts, listDeletedDelays, listWaivers } from './baseline-terms.ts';
import { inputChanges, swapped } from './input-changes.ts';
import { listLostSettings } from './lost-settings.ts';

/** Measured rates drift, which must not fail every change that updates them. */
const tolerance = 1.1;

/** A change under the impact and the delays of its baseline. */
interface Comparison {
  readonly protection: Protection;
  /** How it protects messages less well. The texts contain no placeholders. */
  readonly regressions: readonly Finding[];
  /** The sentences of their advice that say what was taken from the baseline. */
  readonly notes: readonly string[];
}

export function compareProtection(base: Protection, stated: Protection): Comparison {
  const [asPlanned, held] = [compareAsGiven(base, stated), holdParts(base, stated)];
  if (held === undefined) return asPlanned;
  const asBuilt = compareAsGiven(base, held);
  // A part that the service no longer needs is still there.
  const [before, after] = [designOf(base), designOf(stated)];
  if (before.components?.includes(after) === true) return asBuilt;
  if (asBuilt.regressions.length === 0) return asPlanned;
  if (asPlanned.regressions.length > 0) return asBuilt;
  const cause = `The baseline has the design "${before.name}", and this change needs "${after.name}". Build that first.`;
  return {
    ...asBuilt,
    notes: [cause, ...asBuilt.notes],
    regressions: asBuilt.regressions.map((each) => ({ ...each, advice: `${cause} ${each.advice}` })),
  };
}

function compareAsGiven(base: Protection, stated: Protection): Comparison {
  const deleted = listDeletedDelays(base, stated);
  const protection = assessAsBaseline(base, stated, deleted);
  return {
    protection,
    regressions: findRegressions(base, stated, protection, deleted),
    notes: [...(deleted.length === 0 ? [] : [describeDeleted(deleted)]), ...adviseStating(base, stated)],
  };
}

const describeDeleted = (deleted: readonly string[]): string =>
  `The baseline's ${deleted.join(' and ')} counts until you set it again.`;

function findRegressions(
  base: Protection,
  stated: Protection,
  head: Protection,
  deleted: readonly string[],
): readonly Finding[] {
  if (head.profile.inputs.get('effect.harm')?.value === 'none') return [];
  const earlier = [base, ...scaleToTraffic(base, head)];
  // Reconciling the duplicates that already came too late takes nothing away.
  const isMitigated =
    head.guarantee === 'reconciled' &&
    base.uncovered.length > 0 &&
    nameChoice(designOf(base)) === nameChoice(designOf(head));
  const isLower =
    !isMitigated &&
    head.weakness > base.weakness &&
    guarantees.indexOf(head.guarantee) > guarantees.indexOf(base.guarantee);
  const waivers = listWaivers(base, stated);
  const isWeaker = isLower || waivers.length > 0;
  // Stored results stop every late duplicate that a claim did, even after the provider's key has expired.
  const replacesClaims = hasTable(designOf(base), 'claims') && hasTable(designOf(head), 'call-results');
  const keptFor = replacesClaims ? evaluateProfile(head.profile).read('window.effective') : 0;
  // An assumed delay makes a regression only of a window that shrank.
  const uncovered = head.uncovered.filter(({ isAssumed, window }) => !isAssumed || window < (base.keptFor ?? Infinity));
  const late = uncovered.filter(
    ({ id, cause, delay, isAssumed }) =>
      delay > keptFor &&
      !base.ignored.includes(cause) &&
      !base.uncovered.some((other) => other.id === id && (isAssumed || !other.isAssumed)),
  );
  // A stronger guarantee trades one risk for a smaller one, such as every redelivery for those that a crash interrupts.
  const isStronger = head.weakness < base.weakness;
  const widened = longestFirst(uncovered)
    .flatMap((delay) => compareDelay(delay, base, earlier))
    .slice(0, 1);
  const risks = [
    ...head.risks.flatMap((risk) => (isStronger && risk.isOfGuarantee ? [] : compareRisk(risk, earlier))),
    ...widened,
    ...compareRetention(base, head),
    ...compareHidden(base, stated),
  ];
  const unread = describeUnread(base, stated);
  const report = (rule: RuleId, lead: string, clauses: readonly string[], needsLongerWindow: boolean): Finding[] => {
    const restate = deleted.length > 0 && rule !== 'baseline.weaker-guarantee' ? `${describeDeleted(deleted)} ` : '';
    const fix = needsLongerWindow ? `${describeFix(head.uncovered)} ` : '';
    const state =
      rule === 'baseline.setting-not-read'
        ? adviseStating(base, stated)
            .map((text) => `${text} `)
            .join('')
        : '';
    const advice = `${fix}${restate}${state}If this is intended, add ${rule} and a reason under accept in the profile.`;
    const message = `${lead}: ${[...new Set(clauses)].join('; ')}.`;
    return [{ rule, level: 'failure', message, advice, figures: [], inputs: listSuspects(base, stated) }];
  };
  // The new risks of a weaker guarantee are part of it, so that one decision needs one entry under accept.
  const effects = [...waivers, ...(risks.length > 0 || !isLower ? risks : [guaranteeWords[head.guarantee]])];
  return [
    ...(isWeaker ? report('baseline.weaker-guarantee', 'The guarantee is weaker', effects, widened.length > 0) : []),
    ...(late.length > 0
      ? report('baseline.delay-not-covered', 'A delay is no longer covered', [describeDelays(late)], true)
      : []),
    ...(!isWeaker && risks.length > 0
      ? report('baseline.messages-at-risk', 'More messages are at risk', risks, widened.length > 0)
      : []),
    ...(unread.length > 0 ? report('baseline.setting-not-read', 'The change cannot be checked', unread, false) : []),
  ];
}

const mostNamed = 3;

function listSome(all: readonly string[]): string {
  const names = [...new Set(all)].map(sanitize);
  return joinWords(
    names.length > mostNamed ? [...names.slice(0, mostNamed), `${names.length - mostNamed} more`] : names,
  );
}

function describeUnread(
  base: Protection,
  { profile, keptFor = Infinity, unreadDelays }: Protection,
): readonly string[] {
  const lost = listLostSettings(base.profile, profile).map(({ name }) => name);
  if (lost.length > 0) return [`${listSome(lost)} could be read in the baseline, but no longer can`];
  // A window that the planner chose follows the delays that it can see.
  const isShortened = keptFor < (base.keptFor ?? 0) && isStated(profile, 'inbox.window');
  return isShortened && unreadDelays.length > 0
    ? [`keys are now kept for only ${printTime(keptFor)}, and ${listSome(unreadDelays)} may allow a later duplicate`]
    : [];
}

function adviseStating(base: Protection, { profile }: Protection): readonly string[] {
  const keys = listLostSettings(base.profile, profile).flatMap(({ path }) => (path ? nameKey(path, profile) : []));
  return keys.length === 0 ? [] : [`If you know what is deployed, state ${listSome(keys)} in the profile instead.`];
}

/** Without a stated outage, a retention of a day is taken to outlast one. */
function compareRetention(
  { survivedOutage: before = 0 }: Protection,
  { survivedOutage: after = Infinity }: Protection,
): readonly string[] {
  return after < constants.oneDay.value && tolerance * after < before
    ? [`messages expire if the consumers are down for more than ${printTime(after)}`]
    : [];
}

/** A problem of the deployed service counts although a stated value hides it, unless the baseline had it too. */
const compareHidden = (base: Protection, { hiddenRules }: Protection): readonly string[] =>
  hiddenRules
    .filter((rule) => !base.rules.includes(rule) && !base.hiddenRules.includes(rule))
    .slice(0, 1)
    .map((rule) => `with the configured values, which the profile overrides, ${summarizeRule(rule)}`);

/** The baseline's design under the new traffic, if that differs. More traffic alone is no regression. */
function scaleToTraffic(base: Protection, head: Protection): readonly Protection[] {
  const paths = inputChanges(base.profile, head.profile)
    .map(({ path }) => path)
    .filter((path) => path.startsWith('workload.'));
  return paths.length === 0 ? [] : [assessDesignIn(swapped(base.profile, head.profile, paths), base.key)];
}

function compareRisk({ id, text, messages, unit, partOf }: Risk, earlier: readonly Protection[]): readonly string[] {
  if (earlier.some(({ risks }) => risks.some((risk) => partOf?.includes(risk.id)))) return [];
  const print = (value: number): string => printEstimate(value, unit);
  const known = earlier.flatMap(({ risks }) => risks.filter((risk) => risk.id === id));
  const [before] = known;
  if (before === undefined) return [messages === undefined ? text : `${text} (up to ${print(messages)})`];
  // Stating a rate for the first time does not add a risk.
  if (messages === undefined || before.messages === undefined) return [];
  const hasGrown = known.every((risk) => messages > tolerance * (risk.messages ?? Infinity));
  return hasGrown ? [`${text} (up to ${print(messages)}, was ${print(before.messages)})`] : [];
}

/** A delay that the baseline did not cover either, and that now exceeds the window by more. */
function compareDelay(now: UncoveredDelay, base: Protection, earlier: readonly Protection[]): readonly string[] {
  const before = base.uncovered.find(({ id }) => id === now.id);
  const known = earlier.flatMap(({ uncovered }) => uncovered.filter(({ id }) => id === now.id));
  const hasGrown = known.every(({ delay, window }) => now.delay - now.window > tolerance * (delay - window));
  if (before === undefined || !hasGrown) return [];
  const gap = printTime(before.delay - before.window);
  return [`${describeDelay(now)} (in the baseline, the window was ${gap} too short)`];
}

const printTime = (seconds: number): string => printEstimate(seconds, 's');

const describeDelay = ({ label, delay, window, isAssumed }: UncoveredDelay): string =>
  `${label} ${isAssumed ? 'is assumed to' : 'can'} come ${Number.isFinite(delay) ? `after ${printTime(delay)}` : 'at any time'}, but keys are kept for ${printTime(window)}`;

const longestFirst = (delays: readonly UncoveredDelay[]): readonly UncoveredDelay[] =>
  delays.toSorted((one, other) => other.delay - one.delay);

function describeDelays(late: readonly UncoveredDelay[]): string {
  const [longest = '', ...others] = longestFirst(late).map(describeDelay);
  return others.length === 0
    ? longest
    : `${longest} (and ${others.length} more ${others.length === 1 ? 'delay' : 'delays'})`;
}

function describeFix(late: readonly UncoveredDelay[]): string {
  const longest = Math.max(...late.map(({ delay }) => delay));
  return Number.isFinite(longest)
    ? `Keep keys for at least ${printTime(longest)}.`
    : 'Raise the drain rate above the throughput.';
}

const decisive = /^(?:design|inbox\.(?:store|window|shortWindow)|effect\.|horizons\.)/;

/** The edited inputs, which give a finding its line. Those that usually decide the guarantee come first. */
const listSuspects = (base: Protection, head: Protection): readonly string[] =>
  inputChanges(base.profile, head.profile)
    .filter((change) => change.isEdit)
    .map(({ path }) => path)
    .toSorted((one, other) => Number(decisive.test(other)) - Number(decisive.test(one)));
