import { type Coverage, letsThrough } from '../designs/coverage.ts';
import { type Design, type DesignContext } from '../designs/design.ts';
import { designOf, designs } from '../designs/index.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { evaluateProfile, type FigureReader } from '../evaluation/evaluation.ts';
import { judgeHorizons } from '../evaluation/horizons.ts';
import { checkShortWindow } from '../evaluation/resend-window.ts';
import type { Profile } from '../inputs/profile.ts';
import { failsAt } from '../recommend/criteria.ts';
import { guaranteeOf, weaknessOf } from '../recommend/guarantee.ts';
import type { Guarantee } from '../results/plan.ts';
import type { Protection, ProtectionSummary, UncoveredDelay } from '../results/protection.ts';
import { createRuleContext } from '../rules/rule.ts';
import { listRisks } from './risks.ts';

export const guaranteeWords: Readonly<Record<Guarantee, string>> = {
  full: 'applied once',
  'separate-store': 'applied once, except in a crash',
  partial: 'applied once, except for resends',
  reconciled: 'duplicates undone later',
  none: 'no protection',
};

/** One check asks for the same plan several times. */
const assessed = new WeakMap<Profile, Protection>();

/** @param key The design, which need not be a candidate for this profile. */
export function assessProtection(profile: Profile, key: string): Protection {
  const known = assessed.get(profile);
  if (known?.key === key) return known;
  const { read } = evaluateProfile(profile);
  const context = createRuleContext(profile, read);
  const design = findEffective(context, designOf({ key }));
  const protection: Protection = {
    profile,
    key,
    guarantee: guaranteeOf(context, design),
    weakness: weaknessOf(context, design),
    ignored: toleratesDuplicates(profile) ? [] : listIgnored(design),
    risks: listRisks(context, design),
    uncovered: toleratesDuplicates(profile) ? [] : listUncovered(context, design, read),
  };
  assessed.set(profile, protection);
  return protection;
}

/** A design removes no duplicates if it cannot run on these systems, or is only the advice to rewrite the effect. */
function findEffective(context: DesignContext, design: Design): Design {
  const isAdvice = design === designs.idempotentUpsert && !context.profile.inputs.has('design');
  return isAdvice || design.conditions(context).some(failsAt('possible')) ? designs.atLeastOnce : design;
}

const listIgnored = ({ passes = letsThrough({}) }: Design): readonly string[] =>
  Object.entries(passes).flatMap(([cause, passage]) => (passage === 'all' ? cause : []));

/** Every other delay is that of a redelivery. */
const producerCauses: Readonly<Record<string, keyof Coverage>> = {
  producerRetry: 'producerRetry',
  upstream: 'upstreamResend',
  delayedResend: 'upstreamResend',
  outbox: 'outboxRelay',
};

const causeOf = (id: string): keyof Coverage => producerCauses[id] ?? 'redelivery';

function listUncovered(context: DesignContext, design: Design, read: FigureReader): readonly UncoveredDelay[] {
  const short = checkShortWindow(context, design);
  if (short !== undefined) {
    return short.delays
      .filter(({ covered }) => covered === false)
      .map(({ id, label, figure }) => ({
        id,
        label,
        cause: causeOf(id),
        delay: read(figure),
        window: read('narrowCheck.window'),
      }));
  }
  return judgeHorizons(read).flatMap(({ id, label, seconds: delay }) => {
    const passage = design.passes?.[causeOf(id)];
    const windows = typeof passage === 'object' ? passage.within.flatMap((figure) => context.value(figure) ?? []) : [];
    const window = Math.max(...windows);
    return windows.length > 0 && delay > window ? [{ id, label, cause: causeOf(id), delay, window }] : [];
  });
}

export function summarizeProtection({ guarantee, risks, uncovered }: Protection): ProtectionSummary {
  const known = risks.flatMap(({ messages, unit }) => (unit === 'msg/day' ? (messages ?? []) : []));
  return {
    guarantee,
    ...((known.length > 0 || risks.length === 0) && { atRisk: known.reduce((sum, each) => sum + each, 0) }),
    ...(uncovered.length > 0 && { exceededWindow: Math.min(...uncovered.map(({ window }) => window)) }),
  };
}
