import { effectPaths, isCall, findLaterCall } from '../delivery/effects.ts';
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  findOwningLibrary,
  flag,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { defineColumn, type Layout } from '../schema/layout.ts';
import { keysAreSeparate, hasTransactions } from '../stores/index.ts';
import { layOutKeys, plainTable } from './inbox.ts';
import { chooseRowCleanup, type TableContext, type TableSpec } from './table.ts';

export const asksForClaims = (profile: Profile): boolean =>
  [readOptionalChoice(profile, 'design'), readOptionalChoice(profile, 'practices.reliesOn')].includes('claim');

/** Whether no dedup key can commit with the effect, or the profile asks for claims anyway. */
export const mayUseClaims = (profile: Profile): boolean =>
  asksForClaims(profile) ||
  isCall(profile) ||
  (findLaterCall(profile) !== undefined && !hasTransactions(profile)) ||
  (choice(profile, 'effect.kind') !== 'broker-write' &&
    (keysAreSeparate(profile) || flag(profile, 'effect.transactional') === false));

/**
 * The key columns of an inbox, plus a token that identifies the worker that holds the claim. Redis needs no such
 * column: the token is the value of the key, and completing the claim replaces it.
 */
function layOutClaims(context: TableContext): Layout {
  const layout = layOutKeys(context);
  if (context.store.medium === 'memory') return layout;
  return { ...layout, columns: [...layout.columns, defineColumn('claim_token', 'uuid')] };
}

/** One row per message and handler, inserted before the effect and completed after it. */
export const claimsTable: TableSpec = {
  key: 'claimsTable',
  name: 'claim',
  label: 'claims',
  role: 'claims',
  from: [],
  cleanup: chooseRowCleanup,
  steps: () => ['claim-key', 'complete-claim'],
  layOut: layOutClaims,
  bindings: plainTable.bindings,
  appliesTo: mayUseClaims,
};

const hasClaims = (profile: Profile): boolean => profile.inputs.has('inbox.claim.expiry') || mayUseClaims(profile);

const claimPaths = [
  'inbox.claim.expiry',
  'design',
  'practices.reliesOn',
  'inbox.store',
  'effect.transactional',
  ...effectPaths,
] as const;

/**
 * How long a claim must last, in seconds: the longest processing time, plus the wait in a full prefetch buffer if the
 * key is claimed on receipt. NaN if claims do not apply or the processing time is unknown.
 */
function heldFor(profile: Profile): number {
  const work = quantity(profile, 'consumer.workTime');
  const longest = Math.max(work ?? 0, quantity(profile, 'consumer.slowTime') ?? 0);
  if (longest === 0 || !hasClaims(profile)) return Number.NaN;
  if (choice(profile, 'inbox.claim.from') === 'start') return longest;
  const handlers = quantity(profile, 'consumer.concurrency') ?? 1;
  const buffered = quantity(profile, 'consumer.prefetch') ?? handlers;
  return longest + (Math.max(0, buffered - handlers) / handlers) * (work ?? longest);
}

export const claimInputs = {
  'claim.applies': {
    label: 'keys can be claimed',
    unit: '1',
    note: '1 if no key can commit with the effect, or the profile states claims. Otherwise absent.',
    from: claimPaths,
    value: (profile) => (hasClaims(profile) ? 1 : Number.NaN),
  },
  'claim.endsWithRun': {
    label: 'a claim ends with the invocation',
    unit: '1',
    note: '1 if a library makes the claims, otherwise absent.',
    from: ['library'],
    value: (profile) => (findOwningLibrary(profile) && asksForClaims(profile) ? 1 : Number.NaN),
  },
  'inbox.claim.held': {
    label: 'required claim duration',
    unit: 's',
    note: 'The longest processing time, plus the wait in a full buffer if the key is claimed on receipt.',
    from: [
      ...claimPaths,
      'inbox.claim.from',
      'consumer.workTime',
      'consumer.slowTime',
      'consumer.prefetch',
      'consumer.concurrency',
    ],
    value: heldFor,
  },
} as const satisfies Record<string, DerivedInput>;

/** How long a claim lasts, and the effects that it cannot keep from being repeated. */
export const claimFigures = cite(sections.claims, {
  'claim.twiceHeld': step(
    'twice the time that a claim is held',
    's',
    '2 * inbox.claim.held > oneMinute ? ceil(2 * inbox.claim.held / oneMinute) * oneMinute : 2 * inbox.claim.held',
  ),
  'claim.beforeLastRetry': step(
    'expiry that ends before the last retry',
    's',
    'shortest(longest(oneMinute, 2 * lease.ofTheDead), lease.waits - either(lease.ofTheDead, lease.waits) / 2)',
  ),
  'claim.usualExpiry': step(
    'expiry that the planner chooses',
    's',
    'longest(either(claim.twiceHeld, run.timeLimit), claim.beforeLastRetry)',
  ),
  'claim.expiry': {
    label: 'claim expiry',
    unit: 's',
    expression:
      'when(claim.applies, either(inbox.claim.expiry, when(claim.endsWithRun, run.timeLimit), claim.usualExpiry))',
    note: 'inbox.claim.expiry, or else a minute and at least twice the visibility timeout, but ending half a timeout before the last delivery. It is never below twice the longest processing time, or else the time limit of the handler.',
  },
  'claim.atOnce': {
    label: 'concurrent attempts after claim expiry',
    unit: '1',
    expression: 'ifGiven(inbox.claim.held, shortest(ceil(inbox.claim.held / claim.expiry), source.deliveries))',
    note: 'Each time a claim expires during processing, another delivery can claim the message.',
  },
  'claim.lastRetry': {
    label: 'time from first to last delivery',
    unit: 's',
    expression: 'when(claim.applies, lease.waits)',
    note: 'The claim of a crashed worker must expire by then. Otherwise every retry is rejected and the message is dropped.',
  },
  'claim.heldInCrashes': step(
    'claims held when a consumer crashes',
    'msg/day',
    'crash.inProgress * either(consumer.crashRate, consumer.rebalanceRate)',
  ),
  'claim.mostInterrupted': step(
    'most messages that crashes can repeat',
    'msg/day',
    'shortest(traffic.perDay, either(duplicates.consumerCrashWorst, duplicates.rebalanceWorst))',
  ),
  'claim.interruptedPerDay': {
    label: 'effects interrupted under a claim',
    unit: 'msg/day',
    expression:
      'when(claim.applies, unless(sender.deliversOnce > 0, atMost(claim.heldInCrashes, claim.mostInterrupted)))',
    note: 'An upper bound, limited to the redeliveries of those stops. A worker that stops between the effect and the completion leaves a claim that another worker takes over, if the message is delivered again.',
  },
  'claim.takenOverPerDay': {
    label: 'claims taken over from a running worker',
    unit: 'msg/day',
    expression: 'ifGiven(claim.atOnce, claim.atOnce > 1 ? duplicates.leaseExpiry : noneLost)',
    note: 'An upper bound: the redeliveries of messages that outlast their claim.',
  },
  'claim.stoppedPerDay': step(
    'effects that a time limit interrupts',
    'msg/day',
    'when(run.isInterrupted, duplicates.lateRun) * oneMessage / run.started',
  ),
  'claim.retriedPerDay': {
    label: 'effects retried under a claim',
    unit: 'msg/day',
    expression:
      'when(claim.applies, total(claim.stoppedPerDay, duplicates.handlerError * retry.ownEffect / error.repeated))',
    note: 'An upper bound. The message at which a handler is stopped or fails has no completed claim, so each retry repeats its effect.',
  },
  'claim.allPerDay': step(
    'effects repeated by any cause',
    'msg/day',
    'total(claim.interruptedPerDay, claim.takenOverPerDay, claim.retriedPerDay)',
  ),
  'claim.repeatedPerDay': {
    label: 'effects repeated despite claims',
    unit: 'msg/day',
    expression:
      'atMost(total(claim.takenOverPerDay, claim.retriedPerDay) > noneLost ? claim.allPerDay : claim.interruptedPerDay, duplicates.ceiling)',
    note: 'An upper bound: interrupted and retried effects, and redeliveries that find the claim of a running worker expired.',
  },
});
