import { printEstimate, printQuantity } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { hasUnknownResends } from '../delivery/unknown-delays.ts';
import { usesWindow } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { findAssumedResend } from '../evaluation/assumed-resend.ts';
import { checkDedupTableWindow } from '../evaluation/dedup-table-window.ts';
import { isInputPath } from '../inputs/ids.ts';
import { isFromPreset, nameOf, type Profile } from '../inputs/profile.ts';
import { designToBuild } from '../recommend/choice.ts';
import type { Finding } from '../results/finding.ts';
import type { DedupTableWindow } from '../results/plan.ts';
import { storeOf } from '../stores/index.ts';
import { findDedupTableWindowPath } from '../tables/shared-window.ts';
import type { ComputedFinding, RuleResult, Rule, RuleContext } from './rule.ts';
import { adviseWindow, listMissed } from './window.ts';

/**
 * Wraps a check of the dedup table's window. The check runs only if `applies` is true and the selected design, or else
 * the design that the user is advised to build, has a dedup table. The finding is attributed to that design.
 */
const withDedupTableWindow =
  (
    applies: (context: RuleContext) => boolean,
    check: (window: DedupTableWindow, context: RuleContext) => RuleResult | undefined,
  ): ComputedFinding['check'] =>
  (context) => {
    if (context.value('narrowCheck.share') === undefined || !applies(context)) return undefined;
    const inUse = context.choice().selected;
    const about = hasDedupTable(inUse) ? inUse : designToBuild(context.choice());
    const window = checkDedupTableWindow(context, about);
    const found = window && check(window, context);
    return found && { ...found, about };
  };

const checkStatedLength = withDedupTableWindow(
  ({ profile }) => profile.inputs.has('inbox.shortWindow.length'),
  (_window, context) => {
    const { profile, value } = context;
    const [window = Infinity, safe = 0] = [value('narrowCheck.window'), value('narrowCheck.safeWindow')];
    if (window >= safe) return undefined;
    const enough = Math.max(roundDuration(safe), chooseWindow(context, []));
    const isFailure = window < (value('narrowCheck.required') ?? 0);
    const lags = storeOf(profile).ttl !== undefined && (value('outage.recoveryTime') ?? 0) > 0;
    return {
      level: isFailure ? 'failure' : 'warning',
      message: `The short dedup window of {narrowCheck.window} ${isFailure ? 'does not cover' : 'has too little margin over'} the longest resend delay ({narrowCheck.leastWindow}).${lags ? ' A TTL runs on while consumers lag after an outage ({outage.recoveryTime}).' : ''}`,
      figures: ['narrowCheck.window', 'narrowCheck.required', 'narrowCheck.safeWindow'],
      inputs: [findDedupTableWindowPath(profile)],
      fix: { [findDedupTableWindowPath(profile)]: enough },
      advice: `Keep keys for ${printQuantity(enough, 's')}.`,
    };
  },
);

/**
 * Warns if keys expire before the assumed resend delay. It is silent if a known delay also exceeds the window, because
 * the fix for that finding (`window.not-covered`) covers both.
 */
function checkAssumedResend(context: RuleContext): RuleResult | undefined {
  if (!hasUnknownResends(context.profile)) return undefined;
  const about = context.choice().selected;
  const late = findAssumedResend(context, about);
  if (late === undefined || (usesWindow(about) && listMissed(context).length > 0)) return undefined;
  const { input, window, delay } = late;
  const enough = chooseWindow(context, []);
  const { advice, ...proposal } = usesWindow(about)
    ? adviseWindow(context, [])
    : { fix: { [input]: enough }, advice: `Raise ${nameOf(context.profile, input)} to ${printQuantity(enough, 's')}.` };
  return {
    about,
    level: 'warning',
    message: `Keys last ${printEstimate(window, 's')}, less than the assumed resend delay of ${printQuantity(delay, 's')}. A message that is resent after its key has expired is applied twice.`,
    inputs: [input, 'producer.upstreamHorizon'].filter(isInputPath),
    ...proposal,
    advice: `${advice} If resends end sooner, set producer.upstreamHorizon.`,
  };
}

export const dedupTableRules: readonly Rule[] = [
  {
    id: 'window.resend-not-covered',
    level: 'failure',
    needsConsumer: true,
    when: 'A resend can arrive after its key has left the dedup table, or the window of any design is below the assumed resend delay. If only the margin or an assumed delay is not covered, this is a warning.',
    why: 'A resend has a new offset, so only its key identifies it as a duplicate.',
    check: (context) => checkStatedLength(context) ?? checkAssumedResend(context),
  },
  {
    id: 'window.resend-delay-unknown',
    level: 'warning',
    needsConsumer: true,
    when: 'Upstream resends reach a dedup table, and their maximum delay is not set.',
    why: 'The window rests on an assumed delay.',
    check: withDedupTableWindow(
      // A preset only assumes its rate of resends.
      ({ profile, value }) =>
        (value('duplicates.upstreamResend') ?? 0) > 0 && !isFromPreset(profile, 'producer.upstreamRetryRate'),
      ({ missing }) =>
        missing.includes('producer.upstreamHorizon')
          ? {
              message: 'Upstream resends {duplicates.upstreamResend}, and the profile does not say how late.',
              figures: ['duplicates.upstreamResend'],
              inputs: ['producer.upstreamHorizon'],
              advice: 'Set producer.upstreamHorizon from the retry limits of your producers and their callers.',
            }
          : undefined,
    ),
  },
  {
    id: 'window.redrive-not-covered',
    level: 'warning',
    needsConsumer: true,
    when: 'A dead letter can be redriven after the short dedup window, and the store cannot retain its key until then.',
    why: 'If a resend of the message was applied in the meantime, the redrive applies it again. A partitioned table rejects the redrive.',
    risk: 'late-redrive',
    check: withDedupTableWindow(
      ({ value }) => value('horizon.deadLetter') !== undefined,
      ({ delays }, context) => {
        if (!delays.some(({ id, covered }) => id === 'deadLetter' && covered === false)) return undefined;
        const window = chooseWindow(
          context,
          context.horizons.filter(({ id }) => id === 'deadLetter'),
        );
        return {
          message:
            'Keys expire after {narrowCheck.window}, so a redrive after {horizon.deadLetter} cannot tell whether a resend was applied.',
          figures: ['narrowCheck.window', 'horizon.deadLetter'],
          fix: { [findDedupTableWindowPath(context.profile)]: window },
          advice: `Keep keys for ${printQuantity(window, 's')}, or review each dead letter before the redrive.`,
        };
      },
    ),
  },
];

/** Whether a finding says only that a window ends before the assumed resend. The plan then keeps that window. */
export const restsOnAssumedResend = ({ rule, inputs = [] }: Finding, profile: Profile): boolean =>
  rule === 'window.resend-not-covered' && inputs.includes('producer.upstreamHorizon') && hasUnknownResends(profile);
