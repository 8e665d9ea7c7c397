import { excludesStore } from '../cost/services.ts';
import { isCall, nameEffect } from '../delivery/effects.ts';
import { deliversOnce } from '../delivery/loss.ts';
import { reliesOn } from '../designs/choices.ts';
import { supportsDesign } from '../designs/condition.ts';
import {
  hasSeparateKeys,
  hasTable,
  ignoresDuplicates,
  nameAlternative,
  type DesignContext,
} from '../designs/design.ts';
import { eventTimeIsStable } from '../designs/inbox.ts';
import { designs } from '../designs/index.ts';
import { explainUnguarded } from '../designs/second-effect.ts';
import { statesCounter } from '../designs/stateless.ts';
import { choice, readOptionalChoice, flag, isOpen, type Profile } from '../inputs/profile.ts';
import { configuredInbox, statesCleanup } from '../recommend/choice.ts';
import { describeUnmet, failsAt } from '../recommend/criteria.ts';
import { guaranteeOf } from '../recommend/guarantee.ts';
import { compareWith } from '../recommend/review.ts';
import { databaseOf, findStoreName, keysAreSeparate, storeName, storeOf } from '../stores/index.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import { cleanupOf } from '../tables/table.ts';
import { noImpact } from './no-impact.ts';
import { proposeRecommended } from './propose-design.ts';
import { includeIfKnown, isHarmful, type RuleResult, type Rule, type RuleContext } from './rule.ts';

function lackedCleanup(profile: Profile): string | undefined {
  const { timePartitions, ttl } = storeOf(profile);
  const cleanup = choice(profile, 'inbox.retention.kind');
  if (cleanup === 'drop-partitions' && !timePartitions) return 'time partitions';
  return cleanup === 'ttl' && ttl === undefined ? 'TTL' : undefined;
}

/**
 * Advises moving the dedup keys into the effect's database. It says to set `inbox.store`, not to remove it, because a
 * preset, a library or `cost.service` can also select the store. The advice is one sentence, because the summary prints
 * only one for a finding that is not the worst.
 */
function adviseMovingKeys(profile: Profile): string {
  const { pricing } = profile;
  const effect = databaseOf(profile);
  const write = 'Write the dedup key in the same transaction as your data';
  const move = `set inbox.store to ${effect?.id ?? 'that database'}`;
  // If the effect's database is unknown, assume that a cloud provider (`compared` lists its services) offers it, and
  // that a single named service does not.
  const losesPrice = effect === undefined ? pricing?.compared.length === 0 : excludesStore(pricing, effect.id);
  return losesPrice
    ? `${write}, ${move}, and remove cost.service or set it to a service that runs ${effect?.name ?? 'the database'}.`
    : `${write}, and ${move}.`;
}

/** Whether the effect's own database could commit a key with the effect. */
const couldHoldKeys = (context: DesignContext): boolean =>
  choice(context.profile, 'effect.kind') !== 'broker-write' &&
  flag(context.profile, 'effect.transactional') === true &&
  supportsDesign(context, 'effect', 'keyed-inbox') !== false;

const windowConditions: ReadonlySet<string | undefined> = new Set([
  'window-covers-the-horizons',
  'short-window-covers-resends',
  'key-window-covers-the-horizons',
]);

/** Whether the selected design counts on an idempotent write, which the stated effect is not. */
const needsRewrite = (context: RuleContext): boolean =>
  statesCounter(context.profile) &&
  isHarmful(context.profile) &&
  context.choice().selected.hasIdempotentEffect === true;

/**
 * Reports a partitioned dedup table whose event time can differ in a resend. The planner never partitions this table by
 * itself, so the partitions are the user's choice and are checked even if the profile states no design.
 */
function checkPartitionedKeys(context: RuleContext): RuleResult | undefined {
  if (cleanupOf(context.profile, dedupTable) !== 'drop-partitions' || !isHarmful(context.profile)) return undefined;
  const condition = eventTimeIsStable(context);
  if (condition.holds !== false || !hasTable(context.choice().selected, 'dedup-table')) return undefined;
  return {
    message: `The partitioned dedup table is not suitable, because it accepts a resend in another partition. ${describeUnmet([condition])}`,
    inputs: ['inbox.shortWindow.retention'],
    fix: { 'inbox.shortWindow.retention': 'delete' },
    advice: 'Use a dedup table without partitions, in which the key alone is unique.',
  };
}

export const designRules: readonly Rule[] = [
  {
    id: 'effect.not-idempotent',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'The design relies on an idempotent write, but the stated effect is a non-idempotent update. It is a warning if that design is only recommended.',
    why: 'A counter or a running total counts every duplicate until the handler is rewritten.',
    risk: 'counted-twice',
    check: (context) => {
      if (!needsRewrite(context)) return undefined;
      const { recommended, stated } = context.choice();
      const rows = 'Write one row per message under its dedup key, and sum the rows when you read them.';
      const offset =
        choice(context.profile, 'source.kind') === 'log'
          ? ' If producers never resend, you can instead keep the last offset in the row of the total, and update that row only for a higher offset.'
          : '';
      return {
        ...(stated === undefined && { level: 'warning' }),
        message:
          'The handler must change: it makes a non-idempotent update, such as adding to a total, so every duplicate is applied again.',
        inputs: ['effect.kind'],
        ...(recommended.hasIdempotentEffect
          ? { fix: { 'effect.kind': 'append' }, advice: rows + offset }
          : proposeRecommended(context, context.choice())),
      };
    },
  },
  {
    id: 'design.renamed',
    level: 'warning',
    needsConsumer: true,
    when: "A profile has design: at-least-once and a window, which is how 0.4.0 saved a provider's key with reconciliation.",
    why: 'In any other profile, that name means that no key is sent.',
    risk: 'unsent-key',
    applies: ({ profile }) => profile.inputs.get('design')?.alias !== undefined,
    message:
      'This profile is planned with an idempotency key and reconciliation, which 0.4.0 saved as "design: at-least-once".',
    inputs: ['design'],
    fix: { design: 'provider-key' },
    advice: 'Change that line to "design: provider-key". If your calls carry no key, write "design: none".',
  },
  {
    id: 'design.unsuitable',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'The design under review cannot run on these systems, or does not protect this effect.',
    why: 'Messages are lost or applied twice where the recommended design would prevent it.',
    harmless: (context) =>
      isHarmful(context.profile) || context.choice().selected.conditions(context).some(failsAt('possible'))
        ? undefined
        : noImpact,
    check: (context) => {
      const ofPartitions = checkPartitionedKeys(context);
      if (ofPartitions !== undefined) return ofPartitions;
      if (!context.profile.inputs.has('design') && reliesOn(context.profile) !== 'broker-transactions')
        return undefined;
      const { recommended, selected: design } = context.choice();
      // The other mechanisms of practices.reliesOn, and transactions that cannot run, have their own rules.
      if (!context.profile.inputs.has('design') && recommended.id !== design.id) return undefined;
      // effect.not-idempotent and effect.second-unguarded report these.
      if (needsRewrite(context) || explainUnguarded(context.profile, design)) return undefined;
      const rejection = compareWith(context, design, recommended);
      if (rejection === undefined || rejection.step === 'capacity' || rejection.step === 'cost') return undefined;
      const { condition } = rejection;
      const effect = nameEffect(context.profile);
      const reason = ignoresDuplicates(design)
        ? `It removes no duplicates, so each one repeats the ${effect}.`
        : rejection.reason;
      // A window that is too short and a separate store have their own rules.
      if (windowConditions.has(condition)) return undefined;
      if (condition === undefined && guaranteeOf(context, design) === 'separate-store') return undefined;
      return {
        message: `The design under review (${nameAlternative(recommended, design)}) is not suitable. ${reason}`,
        related: rejection.figure === undefined ? [] : [rejection.figure],
        inputs: ['design'],
        ...proposeRecommended(context, context.choice()),
      };
    },
  },
  {
    id: 'design.keys-in-another-store',
    level: 'warning',
    needsConsumer: true,
    concerns: 'design',
    when: "The dedup store cannot join the effect's transaction.",
    why: 'A crash between the two writes loses the message if the key is written first, and repeats it if the key is written last.',
    check: (context) => {
      const { profile } = context;
      if (context.value('inbox.atRiskPerCrash') === undefined || !isHarmful(profile)) return undefined;
      // reliance.call-outside-the-inbox and store.not-shared report these.
      if (isCall(profile) || findStoreName(profile)?.keys) return undefined;
      const inUse = context.choice().selected;
      // If the design is an upsert but the profile sets a dedup store, the keys in that store are the only protection
      // until the handler is rewritten. The finding is then about that inbox.
      const usesKeys = inUse === designs.idempotentUpsert && !isOpen(profile, 'inbox.store');
      const about = usesKeys ? configuredInbox(context) : inUse;
      const isAvoidable = keysAreSeparate(profile) && couldHoldKeys(context);
      const isClaimed = hasTable(about, 'claims');
      if (!(isClaimed ? isAvoidable : hasSeparateKeys(profile, about))) return undefined;
      const effect = databaseOf(profile);
      const elsewhere = effect === undefined || effect.name === storeName(profile) ? '' : ` in ${effect.name}`;
      const despite =
        readOptionalChoice(profile, 'practices.marker') === 'same-transaction'
          ? ', although practices.marker says so'
          : '';
      const isRepeated = isClaimed && !deliversOnce(profile);
      const risk = isRepeated ? 'applied twice' : 'lost or applied twice';
      const daily = isRepeated ? 'claim.interruptedPerDay' : 'inbox.atRiskPerDay';
      // The default inputs give a count of 1 at any throughput, so that count is not printed as a number.
      const count =
        context.value('inbox.atRiskPerCrash') === 1 ? 'each message in progress' : 'up to {inbox.atRiskPerCrash}';
      const remedy = isAvoidable ? ` A key in ${effect?.name ?? "the effect's database"} leaves nothing at risk.` : '';
      return {
        about,
        message: `Keys in ${storeName(profile)} cannot commit with the effect${elsewhere}${despite}. A crash puts ${count}${includeIfKnown(context, daily, ` ({${daily}})`)} at risk of being ${risk}.${remedy}`,
        figures: ['inbox.atRiskPerCrash', daily],
        inputs: ['inbox.store', 'effect.system'],
        ...(isAvoidable && effect && { fix: { 'inbox.store': effect.id } }),
        advice: isAvoidable
          ? adviseMovingKeys(profile)
          : usesKeys
            ? 'Write by key instead, and remove inbox.store.'
            : 'Write the keys in the same database and transaction as the effect, or make the effect idempotent. Otherwise claim each key and complete it later.',
      };
    },
  },
  {
    id: 'inbox.cleanup-unsupported',
    level: 'warning',
    needsConsumer: true,
    when: 'The profile sets a cleanup method that the dedup store does not have.',
    why: 'Nothing removes old keys unless another method is set up.',
    check: ({ profile }) => {
      const lacked = statesCleanup(profile) ? lackedCleanup(profile) : undefined;
      if (lacked === undefined) return undefined;
      const usual = storeOf(profile).ttl === undefined ? 'delete' : 'ttl';
      return {
        message: `The profile sets inbox.retention.kind to {inbox.retention.kind}, but ${storeName(profile)} has no ${lacked}.`,
        inputs: ['inbox.retention.kind', 'inbox.store'],
        fix: { 'inbox.retention.kind': usual },
        advice: `Set inbox.retention.kind to ${usual}, which this plan assumes.`,
      };
    },
  },
];
