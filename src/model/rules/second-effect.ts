// Rules about a handler that both writes and calls or publishes.
import { findLaterCall, nameEffect } from '../delivery/effects.ts';
import { hasTable } from '../designs/design.ts';
import { explainUnguarded, lacksSharedTransaction } from '../designs/second-effect.ts';
import { type Profile } from '../inputs/profile.ts';
import { databaseOf, hasTransactions, storeName } from '../stores/index.ts';
import { proposeRecommended } from './propose-design.ts';
import type { Rule, RuleContext, RuleResult } from './rule.ts';

function adviseGuard(context: RuleContext): Pick<RuleResult, 'fix' | 'advice'> {
  const { recommended, selected } = context.choice();
  if (explainUnguarded(context.profile, recommended) !== undefined)
    return { advice: 'Give each effect a consumer of its own, and plan the two separately.' };
  return selected.id === 'external-idempotency-key'
    ? {
        fix: { 'practices.callResults': 'stored' },
        advice: 'In one transaction, store the result of the call, and write only if it was not stored before.',
      }
    : proposeRecommended(context, context.choice());
}

function describeMissingTransaction(profile: Profile): string {
  const name = (databaseOf(profile) ?? (profile.callee ? undefined : profile.systems?.effect))?.name;
  return `The write${name === undefined ? '' : ` to ${name}`} is in no transaction`;
}

function reportSeparateWrite(context: RuleContext): RuleResult {
  const { profile } = context;
  const record = hasTable(context.choice().selected, 'claims') ? 'the completion of the claim' : 'the stored result';
  const risk = `A crash, or a second worker that also made the ${nameEffect(profile)}, can repeat the write.`;
  if (!hasTransactions(profile))
    return {
      message: `${describeMissingTransaction(profile)}, so it cannot commit with ${record}. ${risk}`,
      inputs: ['effect.transactional', 'effect.system'],
      advice: `Write to a database that has transactions, and keep the keys there.`,
    };
  const database = databaseOf(profile);
  return {
    message: `The write cannot commit with ${record} in ${storeName(profile)}. ${risk}`,
    inputs: ['inbox.store', 'effect.system'],
    ...(database && { fix: { 'inbox.store': database.id } }),
    advice: `Keep the keys in the database of the write: set inbox.store to ${database?.id ?? 'that database'}.`,
  };
}

export const secondEffectRules: readonly Rule[] = [
  {
    id: 'effect.second-unguarded',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'The handler writes and calls or publishes, and the design protects at most the first of these effects.',
    why: "An upsert or a provider's key makes one effect repeatable, but does not tell the handler to skip the other.",
    risk: 'second-effect',
    check: (context) => {
      const message = explainUnguarded(context.profile, context.choice().selected);
      return message === undefined
        ? undefined
        : { message, inputs: ['design', 'effect.then'], ...adviseGuard(context) };
    },
  },
  {
    id: 'effect.no-shared-transaction',
    level: 'warning',
    needsConsumer: true,
    concerns: 'design',
    when: 'The handler writes and calls or publishes, and its write cannot commit with an outbox row, a stored result or the completion of a claim.',
    why: 'Only a shared transaction keeps a crash between the two from repeating the write.',
    risk: 'repeated-write',
    check: (context) => {
      const { profile } = context;
      if (!lacksSharedTransaction(profile) || explainUnguarded(profile, context.choice().selected)) return undefined;
      const call = findLaterCall(profile);
      if (call === undefined) return reportSeparateWrite(context);
      return {
        message: `${describeMissingTransaction(profile)}, so no outbox row can commit with it. A crash can repeat both the write and the ${call}.`,
        inputs: ['effect.transactional', 'effect.system'],
        advice: 'Write to a database that has transactions, or give each effect a consumer of its own.',
      };
    },
  },
];
