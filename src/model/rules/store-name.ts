import { toleratesDuplicates } from '../designs/stateless.ts';
import { findKeyPlace } from '../designs/key-place.ts';
import { isStated, type Profile, text } from '../inputs/profile.ts';
import { databaseOf, findEngine, findStoreName, modelledStores, storeName, storeOf } from '../stores/index.ts';
import { rowSizeBasis, usesMeasuredSize } from '../tables/row-size-basis.ts';
import { ifKeysRedundant } from './harmless.ts';
import type { RuleResult, Rule, RuleContext } from './rule.ts';

export const modelNames = modelledStores.map(({ id }) => id).join(', ');

/** Advice on what to set `inbox.store` to if the planner does not recognize its value as a storage engine. */
function adviseName(profile: Profile): string {
  const { system, question, words } = findStoreName(profile) ?? {};
  if (question !== undefined) return `Name its ${question.part} instead: ${question.choices.join(', ')}.`;
  return system?.endsWith('-database') === true
    ? `If your own data is there too, use --database ${words?.[0]} instead. Size models exist for ${modelNames}.`
    : `If its engine is one of ${modelNames}, name that instead. Otherwise, make sure that all instances share it, and that its keys survive a restart.`;
}

function checkStoreName({ profile, choice }: RuleContext): RuleResult | undefined {
  const [store, meaning] = [text(profile, 'inbox.store'), findStoreName(profile)];
  if (store === undefined || storeOf(profile).model !== undefined || usesMeasuredSize(profile)) return undefined;
  if (meaning?.keys !== undefined) return undefined;
  const [figures, isSized] = [['inbox.bytesPerRow'] as const, rowSizeBasis(profile) !== 'assumed'];
  if (findEngine(store) !== undefined || !isStated(profile, 'inbox.store') || store === databaseOf(profile)?.id)
    return {
      level: 'info',
      message: `There is no size model for ${storeName(profile)}, so a row size of {inbox.bytesPerRow} is assumed.`,
      figures,
      advice: `Set inbox.rowSize to a measured value. Size models exist for ${modelNames}.`,
    };
  return {
    message:
      `The dedup store {inbox.store} does not name a listed engine, so its durability and limits are not checked${isSized ? '' : ', and {inbox.bytesPerRow} is assumed'}. ${meaning?.note ?? ''}`.trimEnd(),
    figures,
    advice: choice().selected.hasIdempotentEffect
      ? 'Remove inbox.store, which the design does not use.'
      : adviseName(profile),
  };
}

function checkSharedKeys({ profile, choice }: RuleContext): RuleResult | undefined {
  const keys = findStoreName(profile)?.keys;
  if (keys === undefined) return undefined;
  const { selected, stated } = choice();
  const hasState = findKeyPlace(profile, selected) === 'state-store';
  const needsStore = selected.tables.length > 0 || hasState;
  // A design that needs no store can still get this finding. If it is only recommended and duplicates matter, the keys
  // in process memory are the service's only protection until that design is built.
  if (!needsStore && (keys === 'none' || stated !== undefined || toleratesDuplicates(profile))) return undefined;
  const database = hasState ? { id: 'rocksdb', name: "the stream processor's state store" } : databaseOf(profile);
  return {
    message:
      keys === 'none'
        ? 'The design needs a dedup store. Without one, duplicates are applied again.'
        : `Keys in ${storeName(profile)} are lost in a restart, and other instances cannot see them. Redeliveries usually follow a restart or go to another instance, so they are applied again.`,
    inputs: ['inbox.store'],
    ...((needsStore || database) && { fix: { 'inbox.store': database?.id ?? 'postgres' } }),
    advice: needsStore
      ? `Keep the keys in ${database?.name ?? 'a durable database that all instances share, such as PostgreSQL'}.`
      : 'Use the recommended design, and remove inbox.store.',
  };
}

export const storeNameRules: readonly Rule[] = [
  {
    id: 'store.unknown',
    level: 'warning',
    needsConsumer: true,
    when: 'The dedup store is not a listed engine. It is a note if only its row size is unknown.',
    check: checkStoreName,
  },
  {
    id: 'store.not-shared',
    level: 'failure',
    needsConsumer: true,
    when: 'The dedup keys are in the memory of a process, or the design needs a dedup store and has none.',
    why: 'A redelivery to another instance, or after a restart, does not find its key.',
    risk: 'unshared-keys',
    harmless: ifKeysRedundant,
    check: checkSharedKeys,
  },
];
