import { usesOutbox } from '../delivery/relay.ts';
import { lacksIdempotentProducer, resendsNothing } from '../delivery/resends.ts';
import { choice, isExplicit, quantity } from '../inputs/profile.ts';
import type { NamedDesign } from '../results/named-design.ts';
import { consumerOutboxTable } from '../tables/consumer-outbox.ts';
import { statedInbox } from '../tables/inbox.ts';
import { dedupTable } from '../tables/dedup-table.ts';
import type { TableSpec } from '../tables/table.ts';
import { brokerTransactions, dedupTableInStateStore } from './broker-transactions.ts';
import { claim } from './claim.ts';
import { compose } from './compose.ts';
import { findKeyTable, reliesOnWindow, type Design, type DesignContext } from './design.ts';
import { keyedInbox, keyedInboxExpiring, keyedInboxPartitioned } from './inbox.ts';
import {
  brokerDedup,
  idempotentProducer,
  dedupTableForResends,
  outbox,
  outboxAlone,
  dedupTableForRetries,
} from './producing-side.ts';
import { externalIdempotencyKey, externalKeyStoredResults, reconcile, reconcileProviderKey } from './provider-key.ts';
import { atLeastOnce, atMostOnce, idempotentUpsert, naturalIdempotence } from './stateless.ts';
import { sinkPosition, storedPosition } from './stored-offsets.ts';
import { uniqueRow } from './unique-row.ts';

const always = (): boolean => true;
const storesProducerRetries = ({ profile }: DesignContext): boolean => lacksIdempotentProducer(profile);
const hasOutbox = ({ profile }: DesignContext): boolean => usesOutbox(profile);
/**
 * Whether stored offsets with an idempotent producer, and no dedup table, are a candidate: on a log that supports
 * idempotence, if upstream resends are ruled out or there are producer retries to remove.
 */
const mayNeedNoKeys = ({ profile, value }: DesignContext): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  !lacksIdempotentProducer(profile) &&
  (resendsNothing(profile) !== undefined || (value('duplicates.producerRetry') ?? 0) > 0);
/**
 * Whether broker transactions also need a dedup table in the stream processor's state store, to remove resends. If the
 * resend rate is unknown, a stated resend delay or an outbox counts as evidence that resends occur. A job that states a
 * window or a store has such a table already.
 */
function needsStateStore({ profile, value }: DesignContext): boolean {
  if (choice(profile, 'effect.kind') !== 'broker-write') return false;
  const resends = value('duplicates.upstreamResend') ?? quantity(profile, 'producer.upstreamHorizon') ?? 0;
  const republishes = value('duplicates.outboxRelay') ?? Number(usesOutbox(profile));
  const inputs = ['inbox.shortWindow.length', 'inbox.window', 'inbox.store'] as const;
  return resends + republishes > 0 || inputs.some((path) => isExplicit(profile, path));
}

/**
 * Every design and combination, in the order of a comparison. The keys are part of public metric ids. `Unnumbered`
 * means no idempotent producer, so that the dedup table also removes retries.
 */
export const designs = {
  atMostOnce,
  atLeastOnce,
  brokerDedup,
  idempotentProducer,
  brokerTransactions,
  transactionsWithDedupTable: compose(
    'brokerTransactionsNarrow',
    brokerTransactions,
    [dedupTableInStateStore],
    needsStateStore,
  ),
  keyedInbox,
  keyedInboxPartitioned,
  keyedInboxExpiring,
  keyedInboxBrokerDedup: compose('keyedInboxBrokerDedup', keyedInboxPartitioned, [brokerDedup]),
  keyedInboxIdempotentProducer: compose('keyedInboxIdempotentProducer', keyedInboxPartitioned, [idempotentProducer]),
  keyedInboxExpiringBrokerDedup: compose('keyedInboxExpiringBrokerDedup', keyedInboxExpiring, [brokerDedup]),
  keyedInboxExpiringIdempotentProducer: compose('keyedInboxExpiringIdempotentProducer', keyedInboxExpiring, [
    idempotentProducer,
  ]),
  outboxKeyedInbox: compose('outboxKeyedInbox', keyedInboxPartitioned, [outbox], hasOutbox),
  storedPosition,
  storedPositionIdempotentProducer: compose(
    'storedPositionIdempotentProducer',
    storedPosition,
    [idempotentProducer],
    mayNeedNoKeys,
  ),
  offsetsWithDedupTable: compose(
    'storedPositionNarrow',
    storedPosition,
    [idempotentProducer, dedupTableForResends],
    always,
  ),
  outboxStoredPosition: compose(
    'outboxStoredPosition',
    storedPosition,
    [outbox, idempotentProducer, dedupTableForResends],
    hasOutbox,
  ),
  storedPositionUnnumbered: compose(
    'storedPositionUnnumbered',
    storedPosition,
    [dedupTableForRetries],
    storesProducerRetries,
  ),
  outboxStoredPositionUnnumbered: compose(
    'outboxStoredPositionUnnumbered',
    storedPosition,
    [outbox, dedupTableForRetries],
    (context) => storesProducerRetries(context) && hasOutbox(context),
  ),
  sinkPosition,
  externalIdempotencyKey,
  externalKeyStoredResults,
  claim,
  naturalIdempotence,
  idempotentUpsert,
  uniqueRow,
  reconcile,
  reconcileIdempotentProducer: compose('reconcileIdempotentProducer', reconcile, [idempotentProducer]),
  reconcileBrokerDedup: compose('reconcileBrokerDedup', reconcile, [brokerDedup]),
  reconcileProviderKey,
  providerKeyIdempotentProducer: compose('providerKeyIdempotentProducer', reconcileProviderKey, [idempotentProducer]),
  providerKeyBrokerDedup: compose('providerKeyBrokerDedup', reconcileProviderKey, [brokerDedup]),
  outboxAlone,
} as const satisfies Record<string, Design>;

export const allDesigns: readonly Design[] = Object.values(designs);

export const allTables: readonly TableSpec[] = [
  ...new Set([statedInbox, ...allDesigns.flatMap(({ tables }) => tables), consumerOutboxTable]),
];

const designsByKey = new Map(allDesigns.map((design) => [design.key, design]));

/** The declaration of a design that a plan names. */
export function designOf({ key }: Pick<NamedDesign, 'key'>): Design {
  const design = designsByKey.get(key);
  if (design === undefined) throw new Error(`there is no design ${key}`);
  return design;
}

/** Whether a design has a dedup table, in the database or in a stream processor's state store. */
export const hasDedupTable = ({ components = [] }: Design): boolean =>
  components.some((part) => part === dedupTableInStateStore || part.tables.includes(dedupTable));

/** Whether a design skips a message whose key it has seen. An upsert writes it again. */
export const dropsByKey = (design: Design): boolean =>
  findKeyTable(design) !== undefined ||
  design.hasUniqueRow === true ||
  hasDedupTable(design) ||
  reliesOnWindow(design, 'keys.window');
