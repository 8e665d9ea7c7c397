import {
  describeJointLimit,
  hasDedupTable,
  inputDelays,
  isQueue,
  lacksDeadLetters,
  missesOnlyTimeouts,
  reliesOnWindow,
  type Design,
  type Plan,
  type Requirement,
} from '../../model/index.ts';
import { hasTrait, isFromPreset, isOpen, isUserEntered, quantity } from '../../model/inputs.ts';
import { printEstimate, SECONDS } from '../../units/index.ts';
import type { Text } from '../content.ts';
import { omitUndefined, templateText } from '../template.ts';
import { hasFlag, withFlags } from './input-hints.ts';

const delayOf = ({ inputs }: Requirement): (typeof inputDelays)[number] | undefined =>
  inputDelays.find(({ input }) => input === inputs[0]);

export const hasRedrives = ({ profile }: Plan): boolean => isQueue(profile) && !lacksDeadLetters(profile);

const isOutage = (requirement: Requirement): boolean => delayOf(requirement)?.trigger === 'outage';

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
 * The step of a design with reconciliation: look up an old call at the provider before repeating it.
 * Such a design expects late duplicates, so this step replaces the limit on their delay.
 */
function describeLookup(plan: Plan, design: Design): Text | undefined {
  if (design.guarantee?.(plan.profile) !== 'reconciled' || !reliesOnWindow(design, 'keys.window')) return undefined;
  const call = plan.figures.has('keys.window') ? 'older than {keys.window}' : 'whose key may have expired';
  return templateText(`Before you repeat a call ${call}, look it up at the provider`, plan);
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
  /** What the user must do about a later duplicate, for a design that expects them. */
  readonly action?: Text;
  /** A further limit, usually on an outage. */
  readonly more?: Text;
  /** The ids of the requirements whose own sentence the text contains, so that no report repeats them. */
  readonly quoted: readonly string[];
  /** Whether `limit` is that on resends. */
  readonly namesResend?: boolean;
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
): DelayLimit | undefined {
  const lead = delays.find((each) => !isOutage(each)) ?? delays[0];
  if (lead === undefined) return undefined;
  const { limit = '' } = lead;
  const seconds = findSharedLimit(plan, lead.seconds ?? 0, delays);
  if (
    hasTrait(plan.profile, 'source', 'answers-callers') &&
    !isOutage(lead) &&
    describeLookup(plan, design) === undefined
  )
    return {
      limit: `A caller retries within ${printEstimate(seconds, 's')}`,
      action: 'Document that a later retry counts as a new request',
      quoted: [],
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
    : `No duplicate arrives more than ${printEstimate(seconds, 's')} late, not even from ${delayOf(named)?.label}`;
  // `shared` limits all the covered delays at once. Do not use it if it would contradict a known, longer delay.
  const isTimedOut = missesOnlyTimeouts((id) => plan.figures.get<string>(id)?.value, seconds);
  const isGeneral =
    covered.length > 1 && (usesDedupTable || isTimedOut || plan.horizons.every((each) => each.seconds <= seconds));
  const lookup = describeLookup(plan, design);
  const namesResend =
    design.explain === 'offsets' &&
    !isGeneral &&
    named.id === 'delay.upstream' &&
    delays.every((each) => each === named || each.limit !== named.limit);
  const within = named.seconds ?? seconds;
  const ofResend = `A producer that publishes an event again does so within ${printEstimate(within, 's')}${explainMargin(plan, within)}`;
  const words = namesResend ? ofResend : isGeneral ? shared : (named.limit ?? limit);
  const isGuess =
    usesDedupTable &&
    !isAsked &&
    (['producer.upstreamHorizon', 'inbox.shortWindow.length'] as const).every((input) => isOpen(plan.profile, input)) &&
    named.id === 'delay.upstream';
  const opening = withFlags(
    plan,
    isGuess ? `${words}, which is assumed` : words,
    isAsked && namesResend ? [] : named.inputs,
  );
  // Add the tightest limit that the first sentence leaves out. A limit on every duplicate implies the limits on longer
  // outages, but the limit for a dedup table concerns only resends and implies none.
  const [tighter] = delays
    .filter(
      (each) => !covered.includes(each) && (usesDedupTable || (each.seconds ?? 0) <= Math.max(seconds, SECONDS.day)),
    )
    .toSorted((one, other) => (one.seconds ?? 0) - (other.seconds ?? 0));
  const more = tighter && withFlags(plan, tighter.limit ?? '', tighter.inputs);
  const quoted = omitUndefined([isGeneral || lookup ? undefined : named.id, tighter?.id]);
  return { ...(lookup ? { action: lookup } : { limit: opening }), ...(more && { more }), quoted, namesResend };
}
