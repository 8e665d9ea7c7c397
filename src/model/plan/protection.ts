import { inputDelays } from '../delivery/delays.ts';
import { deadLettersExpired } from '../delivery/loss.ts';
import { findOpenLengths } from '../delivery/unknown-delays.ts';
import { letsThrough } from '../designs/coverage.ts';
import { type Design, type DesignContext } from '../designs/design.ts';
import { designOf, designs } from '../designs/index.ts';
import { guaranteeSecondEffect } from '../designs/second-effect.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { diagnose } from '../diagnosis/diagnosis.ts';
import { listHiddenProblems } from '../diagnosis/hidden.ts';
import { findAssumedResend, findKeyLimit } from '../evaluation/assumed-resend.ts';
import { contextOf, evaluateProfile } from '../evaluation/evaluation.ts';
import { isStated, isUnknown, isUnlimited, type Profile } from '../inputs/profile.ts';
import { chooseDesigns } from '../recommend/choice.ts';
import { failsAt } from '../recommend/criteria.ts';
import { weaknessOf, guaranteeHandler, guarantees, losesWritesInFailover } from '../recommend/guarantee.ts';
import type { Plan } from '../results/plan.ts';
import type { Guarantee, Protection, ProtectionSummary } from '../results/protection.ts';
import type { Requirement } from '../results/verdict.ts';
import { hiddenRule } from '../rules/catalogue.ts';
import { createRuleContext } from '../rules/rule.ts';
import { listUnread, listUnreadDelays, nameUnread } from '../rules/unread-settings.ts';
import { listUncovered } from '../verdict/delays.ts';
import { reachVerdict } from '../verdict/verdict.ts';
import { listRisks } from './risks.ts';

export const guaranteeWords: Readonly<Record<Guarantee, string>> = {
  full: 'applied once',
  'separate-store': 'applied once, except in a crash',
  partial: 'applied once, except for resends',
  reconciled: 'duplicates undone later',
  none: 'no protection',
};

type Assessed = Pick<Plan, 'profile' | 'verdict'> & { readonly selected: Pick<Design, 'key'> };

/** How well the selected design protects the effect: its guarantee, its risks and the delays that it misses. */
export function assessProtection({ profile, selected: { key }, verdict }: Assessed): Protection {
  const { requirements } = verdict;
  const { read } = evaluateProfile(profile);
  const context = createRuleContext(profile, read);
  const design = findEffective(context, designOf({ key }));
  const late = toleratesDuplicates(profile) ? [] : listUncovered(context, design);
  return {
    profile,
    key,
    guarantee: guaranteeHandler(context, design),
    weakness: Math.max(
      weaknessOf(context, design),
      guarantees.indexOf(guaranteeSecondEffect(profile, design)),
      // Ahead of claims and separate keys, which any crash of a consumer exposes.
      losesWritesInFailover(profile) ? 0.1 : 0,
    ),
    ignored: toleratesDuplicates(profile) ? [] : listIgnored(design),
    risks: listRisks(context, design, requirements),
    uncovered: late.length > 0 ? late : [findAssumedResend(context, design) ?? []].flat(),
    keptFor: findKeyLimit(context, design)?.seconds,
    survivedOutage: findSurvivedOutage(context),
    unread: listUnread(context, design).map(nameUnread),
    openDelays: listOpenDelays(context, requirements),
    unreadDelays: listUnreadDelays(context, design).map((each) => ({ label: nameUnread(each), input: each.input })),
    rules: requirements.flatMap(({ rule }) => rule ?? []),
    hiddenRules: requirements.some(({ rule, accepted }) => rule === hiddenRule.id && accepted !== true)
      ? listHiddenProblems(profile, { ...context.choice(), selected: designOf({ key }) }).map(({ rule }) => rule)
      : [],
  };
}

/** The protection by a given design, which need not be a candidate for this profile. */
export function assessDesignIn(profile: Profile, key: string): Protection {
  const { read } = evaluateProfile(profile);
  const choice = { ...chooseDesigns(contextOf(profile, read)), selected: designOf({ key }) };
  const context = createRuleContext(profile, read, () => choice);
  return assessProtection({
    profile,
    selected: { key },
    verdict: reachVerdict(context, { findings: diagnose(context) }),
  });
}

/**
 * The longest consumer outage, in seconds, in which no message is lost to retention; Infinity without a known limit.
 * Undefined if the profile states an outage, which a rule then checks, or if the retention in the configuration files
 * could not be resolved.
 */
function findSurvivedOutage({ profile, value }: DesignContext): number | undefined {
  if (isStated(profile, 'horizons.outage')) return undefined;
  if (isUnknown(profile, 'source.retention') && !isUnlimited(profile, 'source.retention')) return undefined;
  return deadLettersExpired(profile) ? Infinity : (value('retention.longestOutage') ?? Infinity);
}

function listOpenDelays(
  { profile, value }: DesignContext,
  requirements: readonly Requirement[],
): Protection['openDelays'] {
  const longestById = findOpenLengths(profile, value);
  return inputDelays.flatMap(({ id, label, input }) => {
    const { state, seconds = Infinity } = requirements.find((each) => each.id === `delay.${id}`) ?? {};
    return state === 'open' && (longestById[id] ?? 0) > seconds ? { label, input } : [];
  });
}

/**
 * The design that is actually in force. That is plain at-least-once delivery if `design` cannot run on these systems,
 * or needs a different effect from the stated one, as with an upsert that is recommended but not yet written.
 */
function findEffective(context: DesignContext, design: Design): Design {
  const isAdvice = design === designs.idempotentUpsert && !context.profile.inputs.has('design');
  const isContradicted = design === designs.naturalIdempotence && !toleratesDuplicates(context.profile);
  return isAdvice || isContradicted || design.conditions(context).some(failsAt('possible'))
    ? designs.atLeastOnce
    : design;
}

/** The causes of duplicates that a design lets through entirely. */
const listIgnored = ({ passes = letsThrough({}) }: Design): readonly string[] =>
  Object.entries(passes).flatMap(([cause, passage]) => (passage === 'all' ? cause : []));

export function summarizeProtection({ guarantee, risks, uncovered }: Protection): ProtectionSummary {
  const known = risks.flatMap(({ messages, unit }) => (unit === 'msg/day' ? (messages ?? []) : []));
  const brokenBy = [...new Set(risks.flatMap(({ failure }) => failure ?? []))];
  // Duplicates that outlast the window are applied twice. They come in bursts, so their rate is unknown and not 0.
  const isLate = uncovered.length > 0;
  return {
    guarantee: brokenBy.length > 0 ? 'none' : isLate && guarantee === 'full' ? 'partial' : guarantee,
    ...(brokenBy.length > 0 && { brokenBy }),
    ...((known.length > 0 || (risks.length === 0 && !isLate)) && {
      atRisk: known.reduce((sum, each) => sum + each, 0),
    }),
    ...(isLate && { exceededWindow: Math.min(...uncovered.map(({ window }) => window)) }),
  };
}
