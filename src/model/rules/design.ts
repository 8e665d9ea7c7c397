import { isValueId } from '../inputs/ids.ts';
import { capabilitiesOf, findCapabilities } from '../stores/capabilities.ts';
import { designs } from '../designs/index.ts';
import { hasSeparateKeys, keyTableOf, storeName } from '../designs/key-table.ts';
import { choice, type Profile, text, precedenceOf } from '../inputs/profile.ts';
import { configuredInbox, statesCleanup } from '../recommend/choice.ts';
import { guaranteeOf } from '../recommend/guarantee.ts';
import { isExceeded, storeLimits } from '../capacity/checks.ts';
import { compareWith } from '../recommend/review.ts';
import { clause, isHarmful, type Rule } from './rule.ts';
import { designInUse } from './scope.ts';

function lackedCleanup(profile: Profile): string | undefined {
  const { timePartitions, ttl } = capabilitiesOf(profile);
  const cleanup = choice(profile, 'inbox.retention.kind');
  if (cleanup === 'drop-partitions' && !timePartitions) return 'time partitions';
  return cleanup === 'ttl' && ttl === undefined ? 'TTL' : undefined;
}

/** Rules that compare the design in use with what its systems can do. */
export const designRules: readonly Rule[] = [
  {
    id: 'design.unsuitable',
    level: 'failure',
    when: 'The design under review cannot run on these systems, or does not protect this effect.',
    why: 'Messages are lost or applied twice where the recommended design would prevent it.',
    check: (context) => {
      if (!context.profile.inputs.has('design')) return undefined;
      const { recommended } = context.choice();
      const design = designInUse(context.choice());
      const rejection = compareWith(context, design, recommended);
      if (rejection === undefined || rejection.step === 'capacity' || rejection.step === 'cost') return undefined;
      // A short window and a separate store have their own rules.
      const { condition, reason } = rejection;
      if (condition === 'window-covers-the-horizons' || condition === 'short-window-covers-resends') return undefined;
      if (condition === undefined && guaranteeOf(context, design) === 'separate-store') return undefined;
      return {
        message: `The design under review (${design.name}) is not suitable. ${reason}`,
        figures: rejection.figure === undefined ? [] : [rejection.figure].filter(isValueId),
        inputs: ['design'],
        advice: `Use the recommended design: ${recommended.name}.`,
      };
    },
  },
  {
    id: 'design.keys-in-another-store',
    level: 'warning',
    when: "The dedup store cannot join the effect's transaction.",
    why: 'A crash between the two writes loses the message if the key is written first, and repeats it if the key is written last.',
    check: (context) => {
      const { profile } = context;
      if (context.value('inbox.atRiskPerCrash') === undefined || !isHarmful(profile)) return undefined;
      const inUse = designInUse(context.choice());
      // Until the effect is rewritten as an upsert, the keys in the store that the profile names are all there is.
      const usesKeys = inUse === designs.idempotentUpsert && precedenceOf(profile, 'inbox.store') > 0;
      const about = usesKeys ? configuredInbox(context) : inUse;
      if (!hasSeparateKeys(profile, about)) return undefined;
      const effect = findCapabilities(text(profile, 'effect.system'));
      const elsewhere = effect === undefined || effect === capabilitiesOf(profile) ? '' : ` in ${effect.name}`;
      return {
        about,
        message: `Keys in ${storeName(profile)} cannot commit with the effect${elsewhere}. Up to {inbox.atRiskPerCrash} per crash${clause(context, 'inbox.atRiskPerDay', ' ({inbox.atRiskPerDay})')} are at risk of being lost or applied twice.`,
        figures: ['inbox.atRiskPerCrash', 'inbox.atRiskPerDay'],
        inputs: ['inbox.store', 'effect.system'],
        advice: 'Write the keys in the same database and transaction as the effect, or make the effect idempotent.',
      };
    },
  },
  {
    id: 'design.table-exceeds-memory',
    level: 'failure',
    when: 'The short-window dedup table does not fit in an in-memory store.',
    why: 'The store rejects new keys or evicts recent ones, so resends are applied again.',
    check: (context) => {
      if (context.value('narrowCheck.peakBytes') === undefined || !context.profile.inputs.has('inbox.memory'))
        return undefined;
      const design = designInUse(context.choice());
      const memory = storeLimits(context, design).find(({ rule }) => rule === 'store.exceeds-memory');
      if (keyTableOf(design) !== 'short-window' || memory === undefined || !isExceeded(context, memory))
        return undefined;
      return {
        message: `The short-window dedup table does not fit: ${memory.problem}.`,
        figures: [memory.demand].filter(isValueId),
        advice: "Add memory, or keep the table in the effect's database.",
      };
    },
  },
  {
    id: 'inbox.cleanup-unsupported',
    level: 'warning',
    when: 'The profile sets a cleanup method that the dedup store does not have.',
    why: 'Nothing removes old keys unless another method is set up.',
    check: ({ profile }) => {
      const lacked = statesCleanup(profile) ? lackedCleanup(profile) : undefined;
      if (lacked === undefined) return undefined;
      const usual = capabilitiesOf(profile).ttl === undefined ? 'delete' : 'ttl';
      return {
        message: `The profile sets inbox.retention.kind to {inbox.retention.kind}, but ${storeName(profile)} has no ${lacked}.`,
        figures: [],
        inputs: ['inbox.retention.kind', 'inbox.store'],
        advice: `Set inbox.retention.kind to ${usual}, which this plan assumes.`,
      };
    },
  },
];
