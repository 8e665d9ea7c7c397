// Lists the correctness requirements (`Need`) of a design. `leaveOpen` makes one that the profile does not confirm, and
// its third argument marks it as minor. `unreported` is the finding to give if no rule reports a broken requirement.
import type { RuleId } from '../../generated/ids.ts';
import { printEstimate } from '../../units/index.ts';
import { weighSnapshots } from '../capacity/snapshots.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { hasSecondEffect, isCall } from '../delivery/effects.ts';
import { hasProviderKey } from '../designs/condition.ts';
import { designFigure } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  dropsKeyPartitions,
  hasSeparateKeys,
  hasTable,
  listOwnTables,
} from '../designs/design.ts';
import { listSecondEffectConditions } from '../designs/second-effect.ts';
import { describeMissingStep, listSetup, type Setup } from '../designs/setup.ts';
import { constants } from '../formula/constants.ts';
import { readOptionalChoice, isOpen, quantity } from '../inputs/profile.ts';
import { describeUnmet } from '../recommend/criteria.ts';
import { guaranteeOf } from '../recommend/guarantee.ts';
import { compareWith, describeCleanupCondition, describeKeyCondition } from '../recommend/review.ts';
import type { Condition } from '../results/design.ts';
import type { RuleContext } from '../rules/rule.ts';
import { listSettlingInputs, listUnread, nameUnread, unreadRule } from '../rules/unread-settings.ts';
import { storeName } from '../stores/index.ts';
import { findWindowInput } from '../tables/measured-window.ts';
import { requireFullBatches } from './batches.ts';
import { lateDuplicateRules } from './delays.ts';
import { leaveOpen, type Need, requireAction } from './need.ts';

const advice = 'Use the recommended design.';

function requireCondition(condition: Condition): Need {
  const { id, text, holds, input, limit, risk, compares, isPractice, isAction } = condition;
  const heading = { id, kind: 'condition', text, inputs: input === undefined ? [] : [input] } as const;
  if (holds === true) return { state: 'met', ...heading };
  if (holds === undefined)
    return { state: 'open', ...heading, ...(limit !== undefined && { limit, ...(isAction && { action: true }) }) };
  return {
    state: 'broken',
    ...heading,
    problem: describeUnmet([condition]),
    ...(risk !== undefined && { risk: `the design does not cover ${risk}` }),
    ...(!compares && !isPractice && { unreported: { advice } }),
    // A practice is a condition that a change of code or settings can meet. Without a `risk`, breaking it is only a
    // warning. A practice that endangers messages either sets `risk`, or has a rule that reports it however rarely
    // that happens.
    ...(isPractice && risk === undefined && { unreported: { level: 'warning' } }),
    ...(compares && { reportedBy: lateDuplicateRules }),
  };
}

/**
 * For a design with claims whose API provider accepts an idempotency key: requires that each call sends such a key.
 * Broken if the design `isWeaker` than the recommended one. Otherwise the claims are those of a library, and the
 * requirement stays open, because no input says whether the calls also send a key.
 */
function requireProviderKey(isWeaker: boolean): Need {
  const heading = { id: 'keys-commit-with-the-effect', kind: 'guarantee', inputs: [] } as const;
  const text = "Send the provider's idempotency key with each call too, so that a crash cannot repeat it";
  if (!isWeaker) return requireAction(heading, text);
  return {
    ...heading,
    state: 'broken',
    text: `${text}.`,
    problem: 'A claim repeats every call that a crash interrupts.',
    unreported: { level: 'warning', advice: 'Send an idempotency key with each call, and set design to provider-key.' },
  };
}

/** The user's design must protect the effect as well as the recommended one does. */
function requireStrength(context: RuleContext, design: Design): readonly Need[] {
  const { profile } = context;
  const rejection = compareWith(context, design, context.choice().recommended);
  const isWeaker = rejection?.step === 'correct' && rejection.condition === undefined;
  const broken = { kind: 'guarantee', state: 'broken', ...(rejection && { unreported: { advice } }) } as const;
  if (isWeaker && guaranteeOf(context, design) !== 'separate-store') {
    const text = 'The design removes the duplicates that can occur.';
    return [{ id: 'removes-duplicates', ...broken, text, inputs: ['design'], problem: rejection.reason }];
  }
  if (hasTable(design, 'claims') && hasProviderKey(profile)) return [requireProviderKey(isWeaker)];
  if (!hasSeparateKeys(profile, design) && !(isWeaker && hasTable(design, 'claims'))) return [];
  return [
    {
      id: 'keys-commit-with-the-effect',
      ...broken,
      text: 'The keys commit with the effect.',
      inputs: ['inbox.store'],
      problem: `Keys in ${storeName(profile)} do not commit with the effect.`,
      reportedBy: ['design.keys-in-another-store', 'store.not-shared'],
      unreported: { level: 'warning', ...(rejection && { advice }) },
    },
  ];
}

/**
 * Open requirements for what the definition of the user's own dedup table cannot show: that its key identifies a
 * message, and how its rows are cleaned up.
 */
function requireOfTable({ profile }: DesignContext, design: Design): readonly Need[] {
  const doubt = (id: string, condition: string | undefined, input: string, doubtedBy: RuleId): readonly Need[] =>
    condition === undefined
      ? []
      : [
          {
            id,
            kind: 'guarantee',
            state: 'open',
            text: `Your table is correct ${condition}.`,
            inputs: [input],
            doubtedBy,
          },
        ];
  return [
    ...doubt('table-key', describeKeyCondition(profile, design), 'inbox.table.key', 'table.message-key'),
    ...doubt(
      'table-cleanup',
      describeCleanupCondition(profile, design),
      findWindowInput(profile),
      'table.cleanup-unknown',
    ),
  ];
}

/** The open requirement that the settings which could not be read from the configuration files add no delay or loss. */
function requireSettingsRead(context: DesignContext, design: Design): readonly Need[] {
  const entries = listUnread(context, design);
  const [first, ...others] = entries;
  if (first === undefined) return [];
  const heading = { id: 'settings-read', kind: 'rule', inputs: listSettlingInputs(entries) } as const;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  const limit = `What was not read adds no delay or loss: ${nameUnread(first)}${more}`;
  return [{ ...leaveOpen(heading, limit), doubtedBy: unreadRule.id }];
}

function requireSetup({ id, text, setting, metBy, holds, isGeneral, isForOtherRuntime }: Setup): Need {
  const condition = { id, text: `${text}.`, holds, isPractice: true, ...(metBy && { input: metBy.path }) } as const;
  if (isGeneral) return { ...requireCondition({ ...condition, limit: text }), minor: true };
  const need = requireCondition({ ...condition, ...(setting === undefined && { limit: text, isAction: true }) });
  if (holds !== false) return { ...need, isSetup: true, ...(isForOtherRuntime && { minor: true }) };
  const unreported = { ...need.unreported, ...(setting !== undefined && { advice: `Set ${setting}.` }) };
  return { ...need, isSetup: true, problem: describeMissingStep(text), unreported };
}

/**
 * Like `requireSetup`, but broken if the dedup tables alone exceed the product's maximum database size (`maxBytes`).
 * Smaller tables do not prove that the limit is met, because the user's other data counts too.
 */
function requireRoom({ profile, value }: DesignContext, design: Design, setup: Setup): Need {
  const bytes = designFigure(design, 'bytes');
  const shards = quantity(profile, 'provision.shards') ?? 1;
  const { maxBytes = Infinity } = setup;
  if ((value(bytes) ?? 0) / shards <= maxBytes) return requireSetup(setup);
  return {
    ...requireSetup({ ...setup, holds: false }),
    kind: 'capacity',
    inputs: ['inbox.window', 'provision.shards'],
    reportedBy: [],
    problem: `The dedup keys take {${bytes}}, but one database of ${storeName(profile)} holds at most ${printEstimate(maxBytes, 'B')}.`,
    unreported: { advice: 'Shorten the window (inbox.window), or use several databases (provision.shards).' },
  };
}

/** The open requirement that the handler has no further effect, which the design would not protect. */
function requireNoOtherEffect({ profile }: DesignContext, design: Design): readonly Need[] {
  if (hasSecondEffect(profile)) return [];
  const heading = { id: 'no-other-effect', kind: 'guarantee', inputs: ['effect.kind'] } as const;
  if (design.hasIdempotentEffect === true)
    return [leaveOpen(heading, 'The handler makes no other call and changes no counter')];
  if (design.id === 'broker-transactions') return [leaveOpen(heading, 'The handler writes only to this cluster')];
  if (listOwnTables(design).length === 0 && !design.hasUniqueRow) return [];
  // Minor if the summary already says this where it lists the assumed `effect.kind`.
  return isCall(profile)
    ? [leaveOpen(heading, 'The handler writes no data of its own')]
    : [leaveOpen(heading, 'The handler calls no service', isOpen(profile, 'effect.kind'))];
}

/** Auto-commit is at-least-once only if the handler finishes its records before it polls again. */
function requireLateCommit({ profile }: DesignContext, design: Design): readonly Need[] {
  const isInDoubt =
    readOptionalChoice(profile, 'practices.progress') === 'auto-commit' && isOpen(profile, 'practices.handsOff');
  const heading = { id: 'commit-follows-the-effect', kind: 'guarantee', inputs: ['practices.handsOff'] } as const;
  return isInDoubt && !hasTable(design, 'offsets')
    ? [requireAction(heading, 'Finish every record before the next poll')]
    : [];
}

/**
 * The open requirement that no long PostgreSQL transaction slows the offset updates. Omitted if the profile states its
 * longest transaction, which a rule checks, or if over a day is tolerable, which backups and reports do not reach.
 */
function requireShortSnapshots(context: DesignContext, design: Design): readonly Need[] {
  const { tolerated = Infinity, proviso = '' } = weighSnapshots(context, design) ?? {};
  if (tolerated > constants.oneDay.value || !isOpen(context.profile, 'effect.longestTransaction')) return [];
  const heading = { id: 'snapshots-are-short', kind: 'capacity', inputs: ['effect.longestTransaction'] } as const;
  const limit = `No pg_dump or other transaction stays open for more than about ${printEstimate(roundDuration(tolerated), 's')}${proviso}, because it slows every offset update; batching raises that limit`;
  return [leaveOpen(heading, limit, true)];
}

/**
 * The open requirement that no backup starts during a partition drop. A dump lists the tables before it locks them, and
 * fails if one has changed in between.
 */
function requireBackupsBetweenDrops({ profile }: DesignContext, design: Design): readonly Need[] {
  if (!dropsKeyPartitions(profile, design)) return [];
  const heading = { id: 'backups-avoid-drops', kind: 'condition', inputs: [] } as const;
  return [
    leaveOpen(
      heading,
      'You do not start a database dump while a partition is being dropped, because the dump can fail',
      true,
    ),
  ];
}

/** The conditions of a design, and the extent of its guarantee. */
export function listDesignNeeds(context: RuleContext, design: Design): readonly Need[] {
  return [
    ...requireSettingsRead(context, design),
    ...listSetup(context.profile, design).map((setup) => requireRoom(context, design, setup)),
    ...requireStrength(context, design),
    ...design.conditions(context).map(requireCondition),
    ...listSecondEffectConditions(context.profile, design).map(requireCondition),
    ...requireOfTable(context, design),
    ...requireLateCommit(context, design),
    ...requireNoOtherEffect(context, design),
    ...requireShortSnapshots(context, design),
    ...requireBackupsBetweenDrops(context, design),
    ...requireFullBatches(context, design),
  ];
}
