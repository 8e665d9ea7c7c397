import {
  describeJointLimit,
  hasDedupTable,
  inputDelays,
  missesOnlyTimeouts,
  reliesOnWindow,
  type Design,
  type Plan,
  type Requirement,
} from '../../model/index.ts';
import { hasTrait, isFromPreset, isOpen, isUserEntered, quantity } from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import type { Text } from '../content.ts';
import { omitUndefined } from '../template.ts';
import { hasFlag, withFlags } from './input-hints.ts';
import { hasRedrives, type WindowReason } from './window-reason.ts';

const delayOf = ({ inputs }: Requirement): (typeof inputDelays)[number] | undefined =>
  inputDelays.find(({ input }) => input === inputs[0]);

const isOutage = (requirement: Requirement): boolean => delayOf(requirement)?.trigger === 'outage';

/** Whether a longer outage loses messages, which no limit on duplicates implies. */
const endsRetention = ({ figures }: Plan, requirement: Requirement): boolean =>
  isOutage(requirement) &&
  ['retention.longestOutage', 'sender.retryTime'].some((id) => figures.get(id)?.value === requirement.seconds);

/**
 * One sentence for the delays that a dedup table must cover in sum. Requirements with the same `limit` sentence each
 * hold a part of one allowance, so their seconds are added, and the smallest total is printed.
 */
function describeSum(delays: readonly Requirement[]): string {
  const sums = delays.map(({ limit }) =>
    delays.reduce((sum, each) => sum + (each.limit === limit ? (each.seconds ?? 0) : 0), 0),
  );
  return describeJointLimit(
    delays.flatMap((each) => delayOf(each) ?? []),
    Math.min(...sums),
  );
}

/**
 * Merges limits within 5% of each other, such as 7 d and 6.99 d, into the shorter one. A limit is not lowered below a
 * delay that is known to occur.
 */
function findSharedLimit({ horizons }: Plan, limit: number, delays: readonly Requirement[]): number {
  const least = Math.max(0.95 * limit, ...horizons.map(({ seconds }) => seconds));
  const others = delays.filter((each) => !isOutage(each)).map(({ seconds = 0 }) => seconds);
  return Math.min(limit, ...others.filter((seconds) => seconds >= least));
}

/** Sentences without their period. */
export interface DelayLimit {
  /** The limit on the likeliest delay. */
  readonly limit?: Text;
  /** A further limit, usually on an outage. */
  readonly more?: Text;
  /** The ids of the requirements whose own sentence the text contains, so that no report repeats them. */
  readonly quoted: readonly string[];
  /** Whether `limit` is that on resends. */
  readonly namesResend?: boolean;
  /** Whether `limit` says which delay sets the window. */
  readonly explainsWindow?: boolean;
}

/**
 * A clause that explains the limit on resends as the stated resend delay plus a margin. Empty if that delay is not set,
 * or is not below the limit.
 */
function explainMargin({ profile }: Plan, seconds: number): string {
  const input = 'producer.upstreamHorizon';
  const delay = quantity(profile, input) ?? Infinity;
  const owner = isUserEntered(profile.inputs.get(input))
    ? 'your'
    : isFromPreset(profile, input)
      ? "the preset's"
      : 'its';
  return !isOpen(profile, input) && delay < seconds
    ? `, which is ${owner} ${printEstimate(delay, 's')} plus a margin`
    : '';
}

/**
 * Writes one condition for all the delays that the planner could not verify. It names the likeliest delay
 * that the user can set with a flag, and a second one only if that has a tighter limit.
 * @param delays the unverified delays, the likeliest first. Each has its limit in `seconds`, and as a sentence in
 * `limit`.
 * @param isAsked whether the summary already asks the user for the resend delay, and so need not call it assumed here
 */
export function describeDelays(
  plan: Plan,
  design: Design,
  delays: readonly Requirement[],
  isAsked: boolean,
  reason: WindowReason | undefined,
): DelayLimit | undefined {
  const lead = delays.find((each) => !isOutage(each)) ?? delays[0];
  if (lead === undefined) return undefined;
  const { limit = '' } = lead;
  const seconds = findSharedLimit(plan, lead.seconds ?? 0, delays);
  // A design with reconciliation expects late duplicates, and has a step for them in place of a limit.
  const looksUp = design.guarantee?.(plan.profile) === 'reconciled' && reliesOnWindow(design, 'keys.window');
  const clause = reason?.seconds === seconds && !hasDedupTable(design) ? reason.clause : undefined;
  const within = printEstimate(seconds, 's');
  if (hasTrait(plan.profile, 'source', 'answers-callers') && !isOutage(lead) && !looksUp)
    return {
      limit: withFlags(plan, `A caller retries within ${within}${clause ?? ''}`, clause ? ['inbox.window'] : []),
      quoted: [],
      explainsWindow: clause !== undefined,
    };
  const usesDedupTable = hasDedupTable(design);
  const covered = delays.filter((each) =>
    usesDedupTable
      ? !isOutage(each) || each.limit === limit
      : isOutage(each)
        ? each.seconds === seconds
        : (each.seconds ?? 0) >= seconds,
  );
  // Name a delay that has a flag. Avoid the redrive delay if the source has no dead-letter queue of its own.
  const flagged = covered.filter((each) => each.inputs.some((input) => hasFlag(plan, input)));
  const named = flagged.find(({ id }) => id !== 'delay.deadLetter' || hasRedrives(plan)) ?? flagged[0] ?? lead;
  const shared = usesDedupTable
    ? describeSum(covered)
    : `Every duplicate comes within ${within}${clause ?? `, even from ${delayOf(named)?.label}`}`;
  // `shared` limits all the covered delays at once. Do not use it if it would contradict a known, longer delay.
  const isTimedOut = missesOnlyTimeouts((id) => plan.figures.get<string>(id)?.value, seconds);
  const isGeneral =
    covered.length > 1 && (usesDedupTable || isTimedOut || plan.horizons.every((each) => each.seconds <= seconds));
  const namesResend =
    design.explain === 'offsets' &&
    !isGeneral &&
    named.id === 'delay.upstream' &&
    delays.every((each) => each === named || each.limit !== named.limit);
  const latest = named.seconds ?? seconds;
  const ofResend = `A resend (an event that a producer publishes again) comes within ${printEstimate(latest, 's')}${explainMargin(plan, latest)}`;
  const words = namesResend ? ofResend : isGeneral ? shared : (named.limit ?? limit);
  const isGuess =
    usesDedupTable &&
    !isAsked &&
    (['producer.upstreamHorizon', 'inbox.shortWindow.length'] as const).every((input) => isOpen(plan.profile, input)) &&
    named.id === 'delay.upstream';
  const explainsWindow = isGeneral && !looksUp && clause !== undefined;
  const inputs = explainsWindow && reason?.input && hasFlag(plan, reason.input) ? [reason.input] : named.inputs;
  const opening = withFlags(plan, isGuess ? `${words}, which is assumed` : words, isAsked && namesResend ? [] : inputs);
  // Add the tightest limit that the first sentence leaves out. A limit on every duplicate implies the limits on longer
  // outages, but the limit for a dedup table concerns only resends and implies none.
  const [tighter] = delays
    .filter(
      (each) =>
        (!covered.includes(each) || (each !== named && endsRetention(plan, each))) &&
        (usesDedupTable || (each.seconds ?? 0) <= Math.max(seconds, SECONDS.day)),
    )
    .toSorted((one, other) => (one.seconds ?? 0) - (other.seconds ?? 0));
  const more = tighter && withFlags(plan, tighter.limit ?? '', tighter.inputs);
  const quoted = omitUndefined([isGeneral || looksUp ? undefined : named.id, tighter?.id]);
  return { ...(!looksUp && { limit: opening }), ...(more && { more }), quoted, namesResend, explainsWindow };
}
