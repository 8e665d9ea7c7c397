import { hasSecondEffect } from '../delivery/effects.ts';
import { choice, readOptionalChoice, flag, isStated, type Profile, quantity } from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { because, supportsDesign, explainUnsupportedDesign, unless } from './condition.ts';
import { letsThrough } from './coverage.ts';
import {
  type Design,
  type DesignContext,
  type Rationale,
  when,
  describeInbox,
  describeOtherEffects,
} from './design.ts';
import { listClientSettings } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';
import { transactionCrossings } from './crossings.ts';
import { insertsRow } from './unique-row.ts';
import { describeUpsert, listMergeConditions } from './warehouse.ts';

/** Without dedup statements there is no overhead. */
const undisturbed = { throughputLow: '1', throughputHigh: '1' } as const;

const harmIsNone = (profile: Profile): boolean => choice(profile, 'effect.harm') === 'none';

const isIdempotent = (profile: Profile): boolean =>
  ['absolute', 'versioned'].includes(choice(profile, 'effect.kind')) && !hasTrait(profile, 'effect', 'append-only');

/** Whether applying a message twice is harmless. */
export const toleratesDuplicates = (profile: Profile): boolean =>
  harmIsNone(profile) || (isIdempotent(profile) && !hasSecondEffect(profile));

/** Whether the user says that the handler makes a non-idempotent update, which the planner otherwise only assumes. */
export const statesCounter = (profile: Profile): boolean =>
  choice(profile, 'effect.kind') === 'relative' && isStated(profile, 'effect.kind');

/** Without a transaction, an inbox is no alternative, whatever its size. */
const weighInbox = (context: DesignContext): string =>
  flag(context.profile, 'effect.transactional') === true
    ? `An inbox table would ${describeInbox(context)} for the same result.`
    : `An inbox table could not commit with this write, so a crash could lose or repeat it. It would also ${describeInbox(context)}.`;

export const explainNoDedup = (context: DesignContext): Rationale => ({
  reason: `An inbox table would ${describeInbox(context)}, to remove duplicates that do no harm.`,
  reasons: [
    'Acknowledging first would lose {loss.atMostOnce} and would not remove producer-side duplicates ({duplicates.hop1}).',
    'It stores and writes nothing.',
    'Duplicates are {duplicates.shareOfUnique} of unique messages.',
  ],
  uncovered: ['Every duplicate is applied.'],
});

function explainIdempotence(context: DesignContext): Rationale {
  const { profile } = context;
  const isAbsolute = choice(profile, 'effect.kind') === 'absolute';
  const method = profile.systems?.effect?.upsert;
  const write = isAbsolute
    ? 'Assign or upsert each value by its key. Never increment or append.'
    : 'Store a version with each value, and write only if the new one is higher, in one statement. The producer must increase the version with every change, and keep it in a resend.';
  return {
    instructions: [method ?? [], write].flat(),
    reason: isAbsolute
      ? weighInbox(context)
      : `An inbox table would ${describeInbox(context)}, and would not stop an older message from overwriting a newer value.`,
    reasons: [
      'Duplicates ({duplicates.total}) do not change the result.',
      ...when(
        isAbsolute && choice(profile, 'source.order') === 'required',
        'Order matters here: write by version, so that a late duplicate cannot overwrite a newer value.',
      ),
    ],
    uncovered: [
      describeOtherEffects(profile),
      ...when(isAbsolute, 'A late duplicate that overwrites a newer value, unless writes carry a version.'),
    ],
  };
}

function explainUpsert(context: DesignContext): Rationale {
  const { profile } = context;
  const isInternal = choice(profile, 'effect.harm') === 'internal';
  const rowId = profile.systems?.effect?.rowId;
  const otherwise =
    rowId !== undefined && !isStated(profile, 'effect.kind')
      ? ' This assumes inserts. If messages update existing records, keep their ids and use --effect versioned.'
      : '';
  return {
    instructions:
      describeUpsert(profile, '{window.configured}') ??
      `${rowId ?? 'Write each message as an upsert on its dedup key.'}${otherwise}`,
    reason: weighInbox(context),
    reasons: [
      ...when(!isInternal, 'The effect is not transactional, so no dedup key or offset can commit with it.'),
      ...when(
        choice(profile, 'effect.kind') === 'relative',
        'This stores one row per message instead of a running total: {traffic.perDay}.',
      ),
      'With an upsert, duplicates ({duplicates.total}) find their row already written.',
      'Until the effect is rewritten, {duplicates.shareOfUnique} of messages are applied twice.',
    ],
    uncovered: [
      describeOtherEffects(profile),
      'Running totals, which count duplicates unless they are derived from the rows.',
      ...when(!isInternal, 'Every duplicate, if the effect cannot be written by key.'),
    ],
  };
}

export const atLeastOnce: Design = {
  id: 'at-least-once',
  parts: [],
  key: 'atLeastOnce',
  name: 'at-least-once, no dedup',
  briefName: 'no dedup',
  summary: 'Processes each message and then acknowledges it; every duplicate reaches the effect.',
  passes: letsThrough({}),
  tables: [],
  figures: undisturbed,
  uncovered: 'every duplicate',
  conditions: memoizeContext((context) => [
    {
      id: 'duplicates-are-bearable',
      step: 'correct',
      text: 'A duplicate has no impact, or the effect is idempotent.',
      ...unless(
        toleratesDuplicates(context.profile) ? undefined : `${because('effect.harm')}, and ${because('effect.kind')}`,
      ),
    },
  ]),
  drawback: ({ profile }) =>
    isIdempotent(profile)
      ? 'Safe only for as long as the effect stays idempotent.'
      : 'Applies {duplicates.total} twice.',
  explain: explainNoDedup,
  crossings: () => transactionCrossings,
};

export const atMostOnce: Design = {
  id: 'at-most-once',
  parts: [],
  key: 'atMostOnce',
  name: 'at-most-once',
  summary: 'Acknowledges each message before processing it; a crash in between loses the message.',
  tables: [],
  acknowledgesFirst: true,
  figures: { ...undisturbed, hop2Left: '0', lost: 'loss.atMostOnce' },
  uncovered: 'messages acknowledged but not yet applied, and producer-side duplicates',
  conditions: memoizeContext((context) => [
    {
      id: 'loss-is-acceptable',
      step: 'correct',
      text: 'Losing a message is acceptable.',
      ...unless(harmIsNone(context.profile) ? undefined : because('effect.harm')),
    },
  ]),
  drawback: ({ value }) =>
    value('loss.atMostOnce') === undefined
      ? 'Loses the messages that are acknowledged but not yet applied when a consumer stops.'
      : 'Loses {loss.atMostOnce} that would otherwise be redelivered.',
  explain: (context) => ({
    ...explainNoDedup(context),
    instructions: 'Acknowledge the message, and then apply the effect. Do not retry it.',
  }),
};

function orderIsKept({ profile }: DesignContext): Condition {
  // Only a stated `source.order: none` counts. As the default of a source such as webhooks, it says that delivery is
  // unordered, not that order is irrelevant. Appends are safe because no later message overwrites their row.
  const inAnyOrder =
    (choice(profile, 'source.order') === 'none' && isStated(profile, 'source.order')) ||
    ['versioned', 'append'].includes(choice(profile, 'effect.kind'));
  return {
    id: 'order-is-kept-or-versioned',
    text: 'If order matters, a version check rejects a stale value.',
    holds: inAnyOrder ? true : undefined,
    risk: 'stale values, if writes carry no version',
    input: 'source.order',
    limit: 'Order does not matter, or writes carry a version. Otherwise, a late duplicate overwrites a newer value',
  };
}

export const naturalIdempotence: Design = {
  id: 'natural-idempotence',
  parts: [],
  key: 'naturalIdempotence',
  name: 'naturally idempotent effect',
  briefName: 'idempotent write',
  summary: 'The effect assigns a value, upserts it or writes it by version, so applying it twice changes nothing.',
  passes: letsThrough({ producerRetry: 'none', upstreamResend: 'none', outboxRelay: 'none', redelivery: 'none' }),
  tables: [],
  hasIdempotentEffect: true,
  figures: undisturbed,
  uncovered: "the handler's other calls, messages and counters",
  conditions: memoizeContext((context) => [
    {
      id: 'effect-is-idempotent',
      step: 'correct',
      text: 'The effect sets a value, or writes by version.',
      ...unless(
        hasTrait(context.profile, 'effect', 'append-only')
          ? explainUnsupportedDesign(context, 'effect', 'natural-idempotence')
          : undefined,
        isIdempotent(context.profile) ? undefined : because('effect.kind'),
      ),
    },
    orderIsKept(context),
    ...listClientSettings(context, false, Infinity),
  ]),
  drawback: () => 'Without a version check, a late duplicate can overwrite a newer value.',
  explain: explainIdempotence,
};

/** A resend with a new key writes a second row. */
function listKeyLifetime({ profile, value }: DesignContext): readonly Condition[] {
  const input = 'producer.keyLifetime';
  if ((quantity(profile, input) ?? Infinity) >= (value('broker.required') ?? 0)) return [];
  const text = 'The sender keeps a key for as long as it resends.';
  return [
    {
      id: 'key-outlasts-resends',
      text,
      input,
      isPractice: true,
      risk: 'resends with a new key',
      ...unless(because(input)),
    },
  ];
}

export const idempotentUpsert: Design = {
  ...naturalIdempotence,
  parts: ['upsert-by-key'],
  key: 'idempotentUpsert',
  name: 'effect rewritten as an upsert by key',
  briefName: 'upsert by key',
  summary: 'The effect is written as one row per business key, so a duplicate finds its row already there.',
  figures: {},
  conditions: memoizeContext((context) => [
    {
      id: 'effect-has-a-key',
      text: 'The effect can be written as one row per business key.',
      // Omit this generic sentence if the system has its own instruction for writing by key, which says the same.
      ...((context.profile.systems?.effect?.upsert ?? context.profile.systems?.effect?.rowId) === undefined && {
        limit: 'Each message writes one row under its dedup key',
      }),
      holds: undefined,
    },
    orderIsKept(context),
    ...listClientSettings(context, false, Infinity),
    ...listMergeConditions(context),
    ...listKeyLifetime(context),
  ]),
  drawback: () => 'Requires a different data model: one row per business operation instead of an update in place.',
  explain: explainUpsert,
  combinesWhen: mayBecomeUpsert,
};

/**
 * Whether the effect may be rewritten as an upsert by key. That is cheap for an append, which only needs a unique key.
 * A counter would need a row for each message, which amounts to an inbox without cleanup. By default, it is therefore
 * rewritten only if no dedup key can commit in the same transaction.
 */
function mayBecomeUpsert(context: DesignContext): boolean {
  const { profile } = context;
  const kind = choice(profile, 'effect.kind');
  if ((kind !== 'relative' && kind !== 'append') || insertsRow(context)) return false;
  const [offersInbox, offersUpsert] = (['keyed-inbox', 'natural-idempotence'] as const).map((id) =>
    supportsDesign(context, 'effect', id),
  );
  if (offersInbox === false) return offersUpsert === true;
  if (readOptionalChoice(profile, 'design') === 'natural-idempotence' && !statesCounter(profile)) return true;
  const isInternal = choice(profile, 'effect.harm') === 'internal';

  if (flag(profile, 'effect.transactional') === true) return isInternal && kind === 'append';
  return isInternal || offersUpsert === true;
}
