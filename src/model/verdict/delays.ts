// Builds a design's requirements on delays, such as "Nobody replays a message older than 7 d". For each kind of delay,
// it finds the longest that is safe and compares the profile's value with it. A `Need` is a requirement before the
// rules have run. All times are in seconds.
import type { RuleId } from '../../generated/ids.ts';
import { printEstimate } from '../../units/index.ts';
import { chooseWindow } from '../capacity/covering-window.ts';
import {
  allDelays,
  delays,
  describeJointLimit,
  type DuplicateCause,
  type InputDelay,
  inputDelays,
} from '../delivery/delays.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { writesAfterCall } from '../delivery/effects.ts';
import { redeliversWithoutEnd } from '../delivery/redelivery.ts';
import { assumesReplay, listUnknownDelays, needsRepeatedTimeouts } from '../delivery/unknown-delays.ts';
import { type Design, type DesignContext, hasTable, usesWindow } from '../designs/design.ts';
import { hasDedupTable } from '../designs/index.ts';
import { checkDedupTableWindow, retainsDeadLetters } from '../evaluation/dedup-table-window.ts';
import { applies, isFromSystem, isOpen, isStated, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { UncoveredDelay } from '../results/protection.ts';
import { recoversFailures } from '../rules/risks.ts';
import type { RuleContext } from '../rules/rule.ts';
import { assumeDelay, listAssumedDelays } from '../tables/dedup-table.ts';
import { leaveOpen, type Need, requireAction } from './need.ts';

/**
 * The rules that report a delay longer than the window, or a backlog that never drains and so makes a delay unbounded.
 */
export const lateDuplicateRules: readonly RuleId[] = [
  'window.not-covered',
  'window.resend-not-covered',
  'window.redrive-not-covered',
  'provider.key-window-too-short',
  'broker.window-too-short',
  'drain.never-ends',
  'consumer.below-load',
];

const causeOf = (id: string): DuplicateCause => allDelays.find((delay) => delay.id === id)?.cause ?? 'redelivery';

/** The windows within which a design detects the duplicates of one cause. */
function listWindows({ profile, value }: DesignContext, design: Design, id: string): readonly number[] {
  const passage = design.passes?.[causeOf(id)];
  const windows = typeof passage === 'object' ? passage.within.flatMap((figure) => value(figure) ?? []) : [];
  if (!writesAfterCall(profile) || !hasTable(design, 'call-results')) return windows;
  // Only the stored result stops a write after the call, however long the provider retains its key.
  const ofResults = value('window.effective') ?? 0;
  return windows.length === 0 ? [ofResults] : windows.map((window) => Math.min(window, ofResults));
}

/**
 * How long the producer reuses a dedup key. A later resend has a new key, so no window detects it. Infinity for a
 * redelivery, whose key never changes.
 */
const findKeyLifetime = ({ profile }: DesignContext, id: string): number =>
  causeOf(id) === 'redelivery' ? Infinity : (quantity(profile, 'producer.keyLifetime') ?? Infinity);

type KnownDelay = Pick<UncoveredDelay, 'id' | 'label' | 'delay'>;

/**
 * The delay of a first redelivery from a log: one commit interval, if stated. The window must cover it even if the
 * maximum redelivery delay is unknown.
 */
function findFirstRedelivery({ profile, read }: RuleContext): KnownDelay {
  const interval = isStated(profile, 'consumer.commitInterval') ? read('consumer.commitInterval') : 0;
  return { id: 'redelivery', label: delays.redelivery.label, delay: interval || 0 };
}

/** The known delays that exceed the window of a design. */
export function listUncovered(context: RuleContext, design: Design): readonly UncoveredDelay[] {
  const { read, horizons } = context;
  const dedupTableWindow = checkDedupTableWindow(context, design);
  const compare = (known: KnownDelay): readonly UncoveredDelay[] => {
    const windows = dedupTableWindow ? [read('narrowCheck.window')] : listWindows(context, design, known.id);
    const window = Math.min(Math.max(...windows), findKeyLifetime(context, known.id));
    const isLate = known.delay > window && !needsRepeatedTimeouts(context.value, known.id, window);
    return windows.length > 0 && isLate ? [{ ...known, cause: causeOf(known.id), window }] : [];
  };
  if (dedupTableWindow === undefined) {
    const late = horizons.flatMap(({ id, label, seconds }) => compare({ id, label, delay: seconds }));
    return late.length > 0 ? late : compare(findFirstRedelivery(context));
  }
  const late = dedupTableWindow.delays
    .filter(({ removedBy }) => removedBy === 'window')
    .flatMap(({ id, label, figure }) => compare({ id, label, delay: read(figure) }));
  // A resend can suffer several delays in a row, so their sum can exceed the window although no single one does.
  const sum = { id: 'upstream', label: 'a resend', delay: read('narrowCheck.required') };
  return late.length === 0 && dedupTableWindow.covered === false ? compare(sum) : late;
}

/**
 * The longest safe value of one delay in a design with a dedup table. The delays of a resend add up, so the window's
 * unused time cannot be granted to every assumed delay. Only the first one gets it.
 */
function limitByDedupTableWindow(context: DesignContext, design: Design, { id, input }: InputDelay): number {
  const { profile, value } = context;
  const window = value('narrowCheck.window') ?? Infinity;
  const assumed = listAssumedDelays(context);
  const spare = window - (value('narrowCheck.required') ?? 0);
  if (assumed.includes(input)) return assumeDelay(context, input) + (input === assumed[0] ? spare : 0);
  if (id === 'deadLetter') return retainsDeadLetters(profile, design) ? Infinity : window;
  const stated = checkDedupTableWindow(context, design)?.delays.find(
    (each) => each.id === id && each.removedBy === 'window',
  );
  return stated === undefined ? Infinity : (value(stated.figure) ?? 0) + Math.max(0, spare);
}

/**
 * The longest safe value of one delay in a design without a dedup table. A TTL keeps running while a resend waits out a
 * consumer outage. With a TTL, the resend delay therefore reduces the limit for an outage, and the reverse.
 */
function limitByWindow(context: RuleContext, design: Design, { id }: InputDelay): number {
  const { read } = context;
  const other = causeOf(id) === 'redelivery' ? 0 : read('outage.recoveryTime');
  const taken = read('memory.hasTtl') * (id === 'outage' ? read('broker.required') : other);
  return Math.min(...listWindows(context, design, id)) - (taken || 0);
}

/**
 * The outage's fraction of the time from its start until the backlog is drained. On a queue or with a TTL, the window
 * must cover that whole time. Otherwise the result is 1, because a log redelivers before it reads the backlog.
 */
function findOutageShare({ profile, read }: RuleContext): number {
  const share = 1 - read('traffic.perSecond') / read('drain.rate');
  return share > 0 && (isQueue(profile) || read('memory.hasTtl') > 0) ? share : 1;
}

/**
 * Whether the design's keys never expire. A table without cleanup still has a window metric, but only for sizing. A
 * table of call results does not qualify, because the external provider's idempotency keys still expire.
 */
const outlastsAnyDelay = ({ read }: RuleContext, design: Design): boolean =>
  hasDedupTable(design)
    ? read('narrowCheck.isUncleaned') > 0
    : read('window.effective') >= read('window.uncleaned') && usesWindow(design) && !hasTable(design, 'call-results');

/** The longest delay of a cause that is safe; Infinity if the design does not depend on it. */
function findLimit(context: RuleContext, design: Design, delay: InputDelay): number {
  const { value } = context;
  const room = outlastsAnyDelay(context, design)
    ? Infinity
    : (hasDedupTable(design) ? limitByDedupTableWindow : limitByWindow)(context, design, delay);
  const ofDesign = delay.id === 'outage' ? room * findOutageShare(context) : room;
  // An outage that outlasts the source's retention or the sender's retries loses messages, whatever the design.
  const ends = delay.id === 'outage' ? [value('retention.longestOutage'), value('sender.retryTime')] : [];
  const lifetime = ofDesign === Infinity ? Infinity : findKeyLifetime(context, delay.id);
  return Math.min(ofDesign, lifetime, ...ends.map((end) => end ?? Infinity));
}

/**
 * Whether the requirement stays open (not verified) although no known delay exceeds `limit`. That includes a delay that
 * is only derived from a retention or a timeout: an operator or a replay from an archive can exceed it.
 */
function isUnverified({ profile, value }: DesignContext, { id, input, settings }: InputDelay, limit: number): boolean {
  // The plan uses one value within a range, but the upper end may exceed the limit.
  if ((profile.inputs.get(input)?.range?.high ?? 0) > limit) return true;
  if (id === 'replay') return assumesReplay(profile);
  if (settings !== undefined) return isOpen(profile, input);
  return listUnknownDelays(profile, value).some((unknown) => unknown.id === id);
}

/** Words the limit as a sentence. If an outage is limited by something other than the window, the sentence names it. */
function describeLimit({ profile, value }: DesignContext, { id, words }: InputDelay, seconds: number): string {
  const time = printEstimate(seconds, 's');
  if (id === 'outage' && seconds === value('sender.retryTime'))
    return `No outage outlasts the sender's retries of ${time}, which would lose messages`;
  const isAssumed = isFromSystem(profile, 'source.retention') && seconds === quantity(profile, 'source.retention');
  const retention = isAssumed ? 'assumed retention' : 'retention';
  if (id === 'outage' && seconds === value('retention.effective'))
    return `No outage outlasts the ${retention} of ${time}`;
  if (id === 'outage' && seconds === value('retention.longestOutage'))
    return `No outage outlasts the maximum record age of ${time}`;
  const isDrained = id === 'outage' && isQueue(profile) && value('drain.rate') !== undefined;
  return `${words.limit} ${time}${isDrained ? ', so that its backlog drains before keys expire' : ''}`;
}

/** The requirement that `delay` is at most `seconds`. `late` is set if the delay is known to be longer. */
function requireDelay(
  context: DesignContext,
  delay: InputDelay,
  seconds: number,
  late: UncoveredDelay | undefined,
): Need {
  const known = context.value(`horizon.${delay.id}`);
  const isUnlimited =
    delay.id === 'redelivery' &&
    (known === undefined || redeliversWithoutEnd(context.profile)) &&
    applies(context.profile, 'source.deliveries');
  const inputs = isUnlimited ? [delay.input, 'source.deliveries'] : [delay.input];
  const heading = { id: `delay.${delay.id}`, kind: 'delay', inputs } as const;
  const limit = describeLimit(context, delay, seconds);
  const open = { ...leaveOpen(heading, limit), seconds };
  if (late !== undefined) {
    const time = Number.isFinite(late.delay) ? `after ${printEstimate(late.delay, 's')}` : 'at any time';
    const problem = `A key lasts ${printEstimate(seconds, 's')}, but ${late.label} can come ${time}.`;
    const limiting = seconds === findKeyLifetime(context, delay.id) ? 'producer.keyLifetime' : 'the window';
    const length = Number.isFinite(late.delay)
      ? `to ${printEstimate(chooseWindow(context, [{ id: delay.id, seconds: late.delay }]), 's')}`
      : 'beyond that';
    const unreported = { advice: `Lengthen ${limiting} ${length}, or shorten the delay.` };
    return { ...open, state: 'broken', problem, reportedBy: lateDuplicateRules, unreported };
  }
  return isUnverified(context, delay, seconds) ? open : { ...heading, state: 'met', text: open.text, seconds };
}

/** Open requirements on what can end the protection before the window does, such as a cap on the number of keys. */
function listEarlyEnds({ profile, value }: DesignContext, design: Design): readonly Need[] {
  const needs: Need[] = [];
  if (value('sender.retryTime') === 0 && isOpen(profile, 'horizons.outage'))
    needs.push(requireAction({ id: 'delay.outage', kind: 'delay', inputs: ['horizons.outage'] }, recoversFailures));
  if (quantity(profile, 'producer.transactionTimeout') !== undefined && isOpen(profile, 'horizons.outage')) {
    const limit =
      'A job that commits its transaction during recovery is down for less than {producer.transactionTimeout}';
    const heading = { id: 'transaction-survives-outage', kind: 'delay', inputs: ['horizons.outage'] } as const;
    needs.push(leaveOpen(heading, limit, !hasTrait(profile, 'producer', 'commits-on-recovery')));
  }
  const caps = ['inbox.rowRetention', 'inbox.countLimit', 'inbox.sizeLimit', 'producer.keyLifetime'] as const;
  const inputs = caps.filter((path) => !profile.inputs.has(path));
  if (usesWindow(design) && inputs.length > 0) {
    const limit = 'Nothing removes or replaces a key within {window.effective}';
    needs.push(leaveOpen({ id: 'keys-last', kind: 'delay', inputs }, limit, true));
  }
  return needs;
}

/**
 * The assumed delays of a dedup table add up, and how the window is split between them is arbitrary. This gives their
 * requirements one common `limit` sentence that states the sum.
 */
function shareLimit(context: DesignContext, needs: readonly Need[]): readonly Need[] {
  const assumed = inputDelays.filter(({ input }) => listAssumedDelays(context).includes(input));
  const shared = needs.filter(({ id, state }) => state === 'open' && assumed.some((each) => id === `delay.${each.id}`));
  if (shared.length < 2 || shared.length < assumed.length) return needs;
  const sum = shared.reduce((total, { seconds = 0 }) => total + seconds, 0);
  const limit = describeJointLimit(assumed, sum);
  return needs.map((need) => (shared.includes(need) ? { ...need, limit } : need));
}

/** One requirement for each delay that a design depends on, the most likely to be exceeded first. */
export function listDelayNeeds(context: RuleContext, design: Design): readonly Need[] {
  const { profile, value } = context;
  // A design with reconciliation undoes repeated effects afterwards, so a late duplicate breaks no requirement.
  const isReconciled = design.guarantee?.(profile) === 'reconciled';
  const uncovered = isReconciled ? [] : listUncovered(context, design);
  const rated = inputDelays.flatMap((delay) => {
    const late = uncovered.find(({ id }) => id === delay.id);
    const [seconds, known] = [late?.window ?? findLimit(context, design, delay), value(`horizon.${delay.id}`)];
    // Other requirements cover a sender that never retries, and an outage that loses messages.
    const isExceeded =
      ((delay.id === 'outage' ? quantity(profile, 'horizons.outage') : known) ?? 0) > seconds &&
      !needsRepeatedTimeouts(value, delay.id, seconds);
    const isNotRetried = delay.id === 'outage' && value('sender.retryTime') === 0;
    if (late === undefined && (!Number.isFinite(seconds) || isNotRetried || isExceeded)) return [];
    // A dedup table exists to catch resends. Equal likelihoods keep the order of `inputDelays`, which lists them first.
    const likelihood = hasDedupTable(design) ? 0 : (known ?? delay.usual) / seconds;
    return { need: requireDelay(context, delay, seconds, late), likelihood };
  });
  const needs = rated.toSorted((one, other) => other.likelihood - one.likelihood || 0).map(({ need }) => need);
  return [...(hasDedupTable(design) ? shareLimit(context, needs) : needs), ...listEarlyEnds(context, design)];
}
