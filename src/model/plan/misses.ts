// Lists the "misses" of a design: the duplicates that it lets through, and other reasons why it cannot be relied on.
import { printEstimate } from '../../units/index.ts';
import { type DuplicateCause, duplicateCauses, findDelay, nameBriefly } from '../delivery/delays.ts';
import { writesAfterCall } from '../delivery/effects.ts';
import { deliversOnce } from '../delivery/loss.ts';
import { letsThrough } from '../designs/coverage.ts';
import { type Design, hasSeparateKeys, hasTable, ignoresDuplicates, usesWindow } from '../designs/design.ts';
import { keepsKeysInOwnRows } from '../designs/key-place.ts';
import { explainUnguarded } from '../designs/second-effect.ts';
import { findKeyLimit } from '../evaluation/assumed-resend.ts';
import { readOptionalChoice } from '../inputs/profile.ts';
import { canRun } from '../recommend/alternative.ts';
import { guaranteeOf, unhandledCauses } from '../recommend/guarantee.ts';
import type { Headline } from '../results/headline.ts';
import type { Plan } from '../results/plan.ts';
import type { Miss } from '../results/summary.ts';
import { findRisk } from '../rules/catalogue.ts';
import type { RuleContext } from '../rules/rule.ts';
import { listUncovered } from '../verdict/delays.ts';

/** The causes that a design does not remove at all, unless their rate is 0. */
function listIgnored({ profile, value }: RuleContext, design: Design): readonly Miss[] {
  const passes = design.passes ?? letsThrough(design.acknowledgesFirst ? { redelivery: 'none' } : {});
  return unhandledCauses(profile, { ...design, passes }).flatMap((id) => {
    const { brief, count } = duplicateCauses[id];
    const perDay = value(count);
    // The daily count of redeliveries excludes replays, so that cause is listed even if its count is 0.
    return perDay === 0 && id !== 'redelivery' ? [] : { kind: 'ignored', id, text: brief, ...(perDay && { perDay }) };
  });
}

const listLate = (context: RuleContext, design: Design): readonly Miss[] =>
  listUncovered(context, design)
    .toSorted((one, other) => other.delay - one.delay || 0)
    .map(({ id, cause }) => {
      const delay = findDelay(id);
      const late = Object.entries(duplicateCauses).find(([each]) => each === cause)?.[1].brief;
      return { kind: 'late', id, text: delay?.trigger === 'operator' ? `older ${nameBriefly(delay)}` : `late ${late}` };
    });

/** Whether the service breaks a condition of a design, other than its window, so that messages are at risk. */
function isUndermined({ selected, verdict }: Plan, context: RuleContext, design: Design): boolean {
  const risks = verdict.requirements.filter(
    ({ state, risk, rule = '' }) => state === 'broken' && risk !== undefined && !findRisk(rule)?.isIncident,
  );
  const isUnmet = design
    .conditions(context)
    .some(({ id, holds, step, isPractice }) =>
      isPractice ? risks.some((each) => each.id === id) : holds === false && step !== 'sizing',
    );
  return (
    isUnmet || (design.key === selected.key && risks.some(({ kind, level }) => kind === 'rule' && level === 'failure'))
  );
}

const toFlaw = (id: string, text: string): Miss => ({ kind: 'flaw', id, text });

export const losesMessages = toFlaw('loss', 'loses messages');

/**
 * The miss of a design whose key does not commit with the effect. A crash between the two writes loses the message if
 * the key is written first. It repeats the effect if the key is written last, or is a claim that expires. A source that
 * never redelivers turns the repeat into a loss.
 */
function listCrashGap({ profile }: RuleContext, design: Design): readonly Miss[] {
  const hasClaims = hasTable(design, 'claims');
  if (!hasClaims && !hasSeparateKeys(profile, design)) return [];
  const isRepeated =
    !deliversOnce(profile) && (hasClaims || readOptionalChoice(profile, 'practices.marker') === 'after-effect');
  return [toFlaw('crash', `${isRepeated ? 'repeats' : 'losses'} in a crash`)];
}

/** What a design lets through to the effect, provided that its open requirements hold. */
export function listMisses(plan: Plan, context: RuleContext, design: Design): readonly Miss[] {
  if (design.key !== plan.selected.key && !canRun(context, design)) return [toFlaw('impossible', 'cannot be used')];
  const misses = [
    ...(design.acknowledgesFirst ? [losesMessages] : []),
    ...listIgnored(context, design),
    ...listLate(context, design),
    ...listCrashGap(context, design),
  ];
  const isUnsafe = explainUnguarded(context.profile, design) !== undefined || isUndermined(plan, context, design);
  if (!ignoresDuplicates(design) && !design.acknowledgesFirst && isUnsafe)
    return [...misses, toFlaw('unsafe', 'unsafe here')];
  const isUnknown = misses.length === 0 && ['none', 'reconciled'].includes(guaranteeOf(context, design));
  return isUnknown ? [toFlaw('unknown', 'unknown')] : misses;
}

/**
 * The miss for duplicates that arrive after the keys of a design have expired, such as "resends after 7 d". Undefined
 * if keys never expire, or if `misses` already has a late duplicate or a flaw other than a crash, which outweighs it.
 */
export function findExpiry(
  context: RuleContext,
  design: Design,
  { window }: Headline,
  misses: readonly Miss[],
): Miss | undefined {
  if (window?.grows || misses.some(({ kind, id }) => kind === 'late' || (kind === 'flaw' && id !== 'crash')))
    return undefined;
  const { profile, value } = context;
  const { redelivery, upstreamResend } = design.passes ?? {};
  const isInRows = keepsKeysInOwnRows(profile, design);
  // A design can have several windows, such as an external API's idempotency keys and the stored results of its calls.
  // Each detects a duplicate, so the longest counts.
  const windows = typeof upstreamResend === 'object' ? upstreamResend.within.map(value) : [];
  const seconds = Math.max(
    ...[isInRows ? findKeyLimit(context, design)?.seconds : window?.value, ...windows].map((each) => each ?? 0),
  );
  // Whether expiry lets every kind of duplicate through, or only resends.
  const endsAll = isInRows ? findKeyLimit(context, design, false)?.seconds === seconds : typeof redelivery === 'object';
  const late = endsAll ? 'any' : 'resends';
  return seconds > 0 && seconds < Infinity
    ? { kind: 'late', id: 'window', text: `${late} after ${printEstimate(seconds, 's')}` }
    : undefined;
}

/** In seconds: how late a duplicate can come and still be caught. NaN if the window is unknown. */
export interface Reach {
  /** The same record again: a redelivery, a replay or a redrive. */
  readonly replays: number;
  /** A second record of the same event. */
  readonly resends: number;
}

export function measureReach(context: RuleContext, design: Design, { window }: Headline): Reach {
  const measure = (cause: DuplicateCause): number => {
    const passage = design.passes?.[cause] ?? (design.hasIdempotentEffect ? 'none' : 'all');
    if (passage === 'all') return 0;
    if (keepsKeysInOwnRows(context.profile, design))
      return findKeyLimit(context, design, cause !== 'redelivery')?.seconds ?? Infinity;
    if (window?.grows) return Infinity;
    if (passage === 'none') return cause !== 'redelivery' && window !== undefined ? window.value : Infinity;
    const windows = passage.within.flatMap((id) => context.value(id) ?? []);
    // Only a stored result stops a write after the call.
    const ofWrite = writesAfterCall(context.profile) && usesWindow(design) ? window?.value : undefined;
    return windows.length === 0 ? Number.NaN : Math.min(Math.max(...windows), ofWrite ?? Infinity);
  };
  return { replays: measure('redelivery'), resends: measure('upstreamResend') };
}
