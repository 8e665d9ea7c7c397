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
  type UncoveredDelay,
} from '../model/index.ts';
import { quantity } from '../model/inputs.ts';
import { printEstimate } from '../units/index.ts';
import { assessWithBaselineAssumptions, listDeletedDelays, listWaivers } from './baseline-assumptions.ts';
import { adviseDeploying, describeRemoved, describeUndeployed } from './deployment.ts';
import { listInputChanges, copyInputs } from './input-changes.ts';
import { compareRoutes } from './route-edits.ts';
import {
  adviseStating,
  compareDeadLetters,
  compareHidden,
  compareRetention,
  describeUnread,
} from './setting-regressions.ts';
import { adviseOnDelays, describeOpenDelays, describeShorterClaim } from './shorter-window.ts';
import { compareKnownRisk, compareValues, hasOnlyLongerRetention } from './worse-values.ts';

/**
 * The factor by which a risk or a window's shortfall may grow before that is a regression. Measured rates drift, and
 * updating them must not fail every time.
 */
const tolerance = 1.1;

/** How a changed service compares with its baseline. */
interface Comparison {
  /** The changed service, assessed with the baseline's impact and delays, so that editing those excuses nothing. */
  readonly protection: Protection;
  /** The ways in which the changed service protects messages less well. Their texts are final, not templates. */
  readonly regressions: readonly Finding[];
  /** Sentences that say what was taken from the baseline. The advice of the regressions repeats them. */
  readonly notes: readonly string[];
}

/** Finds where the changed service (`stated`) protects messages less well than its baseline (`base`). */
export function compareProtection(base: Protection, stated: Protection): Comparison {
  const deleted = listDeletedDelays(base, stated);
  const protection = assessWithBaselineAssumptions(base, stated, deleted);
  return {
    protection,
    regressions: findRegressions(base, stated, protection, deleted),
    notes: [
      ...(deleted.length === 0 ? [] : [describeDeleted(deleted)]),
      ...adviseStating(base, stated),
      ...adviseOnDelays(base, stated, protection),
    ],
  };
}

const describeDeleted = (deleted: readonly string[]): string =>
  `The baseline's ${deleted.join(' and ')} counts until you set it again.`;

/** @param head `stated`, assessed with the baseline's impact and with the `deleted` delay inputs restored */
function findRegressions(
  base: Protection,
  stated: Protection,
  head: Protection,
  deleted: readonly string[],
): readonly Finding[] {
  if (head.profile.inputs.get('effect.harm')?.value === 'none') return [];
  // A risk has grown only if it exceeds the baseline's under both the old and the new traffic.
  const baselines = [base, ...scaleToTraffic(base, head)];
  // If the baseline already missed late duplicates, adding reconciliation to the same design is no regression, although
  // `reconciled` ranks as a weaker guarantee.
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
  // A table of call results that replaces claims stops duplicates for its own window, even after the external service
  // has expired its idempotency key. Delays within that window are therefore no regression.
  const replacesClaims = hasTable(designOf(base), 'claims') && hasTable(designOf(head), 'call-results');
  const keptFor = replacesClaims ? evaluateProfile(head.profile).read('window.effective') : 0;
  // A delay that is only assumed counts as a regression only if the window is shorter than the baseline's.
  const uncovered = head.uncovered.filter(({ isAssumed, window }) => !isAssumed || window < (base.keptFor ?? Infinity));
  const late = uncovered.filter(
    ({ id, cause, delay, isAssumed }) =>
      delay > keptFor &&
      !base.ignored.includes(cause) &&
      !base.uncovered.some((other) => other.id === id && (isAssumed || !other.isAssumed)),
  );
  // Risks that come with a stronger guarantee are ignored, because they replace a larger risk. For example, only the
  // redeliveries after a crash are applied twice, instead of all redeliveries.
  const isStronger = head.weakness < base.weakness;
  const widened = longestFirst(uncovered)
    .flatMap((delay) => compareDelay(delay, base, baselines))
    .slice(0, 1);
  const added = [
    ...head.risks.flatMap((risk) => (isStronger && risk.isOfGuarantee ? [] : compareRisk(risk, baselines, head))),
    ...widened,
    ...describeShorterClaim(base, head),
    ...compareRetention(base, head),
    ...compareHidden(base, stated),
    ...compareRoutes(base.profile, stated.profile),
  ];
  const unread = describeUnread(base, stated);
  // Each of these follows from the ones before it, if there are any.
  const risks =
    [
      added,
      compareDeadLetters(base.profile, stated.profile),
      unread.length > 0 ? [] : compareValues(base, stated),
    ].find(({ length }) => length > 0) ?? [];
  const open = late.length + unread.length === 0 ? describeOpenDelays(base, stated, head) : [];
  const undeployed = describeUndeployed(base, stated);
  // A weaker guarantee or another design explains why a table is gone, and one entry under `accept` should be enough.
  const isExplained = isWeaker || undeployed.length > 0;
  // The tables of a design that cannot protect the handler, such as an inbox around a call, may go for one that can.
  const replacesUseless = base.guarantee === 'none' && isStronger;
  const removed = isExplained || replacesUseless ? [] : describeRemoved(base, stated);
  const report = (rule: RuleId, lead: string, clauses: readonly string[], needsLongerWindow: boolean): Finding[] => {
    const restate = deleted.length > 0 && rule !== 'baseline.weaker-guarantee' ? `${describeDeleted(deleted)} ` : '';
    const fix = needsLongerWindow ? `${describeFix(head)} ` : '';
    const state = [
      ...(rule === 'baseline.setting-not-read' ? adviseStating(base, stated) : []),
      ...(rule === 'baseline.setting-not-read' || clauses === open ? adviseOnDelays(base, stated, head) : []),
      ...(rule === 'baseline.not-deployed' ? [adviseDeploying(base, stated)] : []),
    ];
    const accept = `If this is intended, add ${rule} and a reason under accept in the profile.`;
    const advice = fix + restate + [...state, accept].join(' ');
    const message = `${lead}: ${[...new Set(clauses)].join('; ')}.`;
    return [{ rule, level: 'failure', message, advice, figures: [], inputs: listEditedInputs(base, stated) }];
  };
  // If the guarantee is weaker, the new risks are listed in that finding and get none of their own. Accepting the
  // change then takes one entry under `accept` in the profile.
  const effects = [...waivers, ...(risks.length > 0 || !isLower ? risks : [guaranteeWords[head.guarantee]])];
  return [
    ...(isWeaker ? report('baseline.weaker-guarantee', 'The guarantee is weaker', effects, widened.length > 0) : []),
    ...(late.length > 0
      ? report('baseline.delay-not-covered', 'A delay is no longer covered', [describeDelays(late)], true)
      : []),
    ...(open.length > 0 ? report('baseline.delay-not-covered', 'A delay may no longer be covered', open, false) : []),
    ...(!isWeaker && risks.length > 0
      ? report('baseline.messages-at-risk', 'More messages are at risk', risks, widened.length > 0)
      : []),
    ...(unread.length > 0 ? report('baseline.setting-not-read', 'The change cannot be checked', unread, false) : []),
    ...(removed.length > 0 ? report('baseline.table-removed', 'A table is removed', removed, false) : []),
    ...(undeployed.length > 0
      ? report('baseline.not-deployed', 'The plan relies on what the baseline does not have', undeployed, false)
      : []),
  ];
}

/**
 * The baseline's design assessed with the new traffic, or nothing if the traffic is unchanged. More traffic alone is no
 * regression.
 */
function scaleToTraffic(base: Protection, head: Protection): readonly Protection[] {
  const paths = listInputChanges(base.profile, head.profile)
    .map(({ path }) => path)
    .filter((path) => path.startsWith('workload.'));
  return paths.length === 0 ? [] : [assessDesignIn(copyInputs(base.profile, head.profile, paths), base.key)];
}

function compareRisk(now: Risk, baselines: readonly Protection[], { profile }: Protection): readonly string[] {
  const { id, text, messages, unit, partOf } = now;
  const base = baselines[0]?.profile ?? profile;
  if (hasOnlyLongerRetention(now, base, profile)) return [];
  if (baselines.some(({ risks }) => risks.some((risk) => partOf?.includes(risk.id)))) return [];
  const print = (value: number): string => printEstimate(value, unit);
  const known = baselines.flatMap(({ risks }) => risks.filter((risk) => risk.id === id));
  const [before] = known;
  if (before === undefined) return [messages === undefined ? text : `${text} (up to ${print(messages)})`];
  const worse = compareKnownRisk(before, now, base, profile);
  if (worse.length > 0) return worse;
  // Stating a rate for the first time does not add a risk.
  if (messages === undefined || before.messages === undefined) return [];
  const hasGrown = known.every((risk) => messages > tolerance * (risk.messages ?? Infinity));
  return hasGrown ? [`${text} (up to ${print(messages)}, was ${print(before.messages)})`] : [];
}

/** Describes a delay that the baseline did not cover either, if it now exceeds the window by more. */
function compareDelay(now: UncoveredDelay, base: Protection, baselines: readonly Protection[]): readonly string[] {
  const before = base.uncovered.find(({ id }) => id === now.id);
  const known = baselines.flatMap(({ uncovered }) => uncovered.filter(({ id }) => id === now.id));
  // Beside the assumed day, every short window leaves about the same gap, so the windows themselves are compared.
  const hasGrown = known.every(({ delay, window }) =>
    now.isAssumed ? tolerance * now.window < window : now.delay - now.window > tolerance * (delay - window),
  );
  if (before === undefined || !hasGrown) return [];
  const was = now.isAssumed ? printTime(before.window) : `${printTime(before.delay - before.window)} too short`;
  return [`${describeDelay(now)} (in the baseline, the window was ${was})`];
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

function describeFix({ uncovered: late, profile }: Protection): string {
  if (late.every(({ window }) => window === quantity(profile, 'effect.idempotencyKeyWindow')))
    return "The provider's keys expire, so for an older message, ask it whether the call succeeded before you repeat it.";
  const longest = Math.max(...late.map(({ delay }) => delay));
  return Number.isFinite(longest)
    ? `Keep keys for at least ${printTime(longest)}.`
    : 'Raise the drain rate above the throughput.';
}

const decisive = /^(?:design|inbox\.(?:store|window|shortWindow)|effect\.|horizons\.)/;

/**
 * The paths of the edited inputs, from which a finding gets the line of the profile that it points to. Those that
 * usually decide the guarantee come first.
 */
const listEditedInputs = (base: Protection, head: Protection): readonly string[] =>
  listInputChanges(base.profile, head.profile)
    .filter((change) => change.isEdit)
    .map(({ path }) => path)
    .toSorted((one, other) => Number(decisive.test(other)) - Number(decisive.test(one)));
