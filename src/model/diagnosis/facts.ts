// Names the facts that would let a design carry a load that none can. They are advice and never a fix, because only the
// user knows whether they are true.
import { printEstimate } from '../../units/index.ts';
import { listFailedChecks, listStoreChecks } from '../capacity/checks.ts';
import { listLoadChecks } from '../capacity/load-checks.ts';
import { hasUnknownResends } from '../delivery/unknown-delays.ts';
import { isCandidate } from '../designs/choices.ts';
import { type Design, type DesignContext, usesWindow } from '../designs/design.ts';
import { constants } from '../formula/constants.ts';
import { choice, flag, isOpen, type Profile, type Values } from '../inputs/profile.ts';
import { canRun } from '../recommend/alternative.ts';
import { configureFor, reconfigure } from '../recommend/decision.ts';
import type { Configuration } from '../recommend/sizing.ts';
import { listAdvisable } from '../recommend/candidates.ts';
import { weaknessOf } from '../recommend/guarantee.ts';
import { shortResendDelay } from '../recommend/thresholds.ts';
import { coversDelays } from '../recommend/contest.ts';
import { competesWithPartitions } from '../recommend/time-partitions.ts';
import type { RuleContext } from '../rules/rule.ts';
import { keepsKeysForever } from '../tables/uncleaned.ts';

interface Fact {
  readonly text: string;
  readonly values: Values;
}

const day = constants.oneDay.value;

function listOpenFacts(profile: Profile, design: Design): readonly Fact[] {
  const isLog = choice(profile, 'source.kind') === 'log';
  const operatorDelay = isLog ? 'horizons.replay' : 'horizons.deadLetter';
  const facts: readonly (Fact | false)[] = [
    isLog &&
      hasUnknownResends(profile) && {
        text: `resends come within ${printEstimate(shortResendDelay, 's')} (producer.upstreamHorizon)`,
        values: { 'producer.upstreamHorizon': shortResendDelay },
      },
    flag(profile, 'producer.stableEventTime') === undefined && {
      text: 'resends keep their event time (producer.stableEventTime)',
      values: { 'producer.stableEventTime': true },
    },
    usesWindow(design) &&
      isOpen(profile, 'inbox.window') &&
      isOpen(profile, operatorDelay) && {
        text: `duplicates come within ${printEstimate(day, 's')} (${operatorDelay}, inbox.window)`,
        values: { [operatorDelay]: day, 'inbox.window': day },
      },
  ];
  return facts.filter((fact) => fact !== false);
}

/** The rules of the limits of the dedup store that a design exceeds. */
function listExceeded(context: DesignContext, design: Design): readonly string[] {
  const ofStore = [...listStoreChecks(context.profile, design), ...listLoadChecks(context.profile, design)];
  return listFailedChecks(context, design).flatMap(({ rule }) =>
    ofStore.some((each) => each.rule === rule) ? rule : [],
  );
}

const fitsStore = ({ context, choice: { selected } }: Configuration): boolean =>
  listExceeded(context, selected).length === 0;

/** What to add to the advice of `rule`, if it says that the recommended design does not fit and no other does either. */
export function describeMissingFacts(rule: string, context: RuleContext): string | undefined {
  const { profile } = context;
  const { selected, stated } = context.choice();
  // A table that is never cleaned lacks a cleanup, and not another design.
  if (
    stated !== undefined ||
    keepsKeysForever(profile) ||
    !competesWithPartitions(selected) ||
    listExceeded(context, selected)[0] !== rule
  )
    return undefined;
  const isAsSafe = (design: Design): boolean =>
    isCandidate(context, design) &&
    canRun(context, design) &&
    weaknessOf(context, design) <= weaknessOf(context, selected);
  const others = listAdvisable(profile).filter((design) => design !== selected && competesWithPartitions(design));
  if (others.some((design) => isAsSafe(design) && fitsStore(configureFor(profile, design)))) return undefined;
  const facts = listOpenFacts(profile, selected).filter(({ values }) => {
    const changed = reconfigure(profile, values);
    return fitsStore(changed) && coversDelays({ context: changed.context, design: changed.choice.selected });
  });
  const condition = facts.length === 0 ? '' : `, unless ${facts.map(({ text }) => text).join(' or ')}`;
  return `Otherwise no safe design fits at this window${condition}.`;
}
