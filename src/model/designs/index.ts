import { usesOutbox } from '../delivery/relay.ts';
import { choice } from '../inputs/profile.ts';
import { lacksIdempotentProducer, resendsNothing } from '../delivery/resends.ts';
import { brokerTransactions, shortWindowState } from './broker-transactions.ts';
import { type Design, type DesignContext, designFigure, isPossible, type Mechanism, rowsAndBytes } from './design.ts';
import { keyedInbox, keyedInboxExpiring, keyedInboxPartitioned } from './inbox.ts';
import { both, letsThrough } from './coverage.ts';
import { brokerDedup, idempotentProducer, shortWindowKeys, outbox } from './producing-side.ts';
import { externalIdempotencyKey, externalKeyStoredResults, reconcile, reconcileProviderKey } from './provider-key.ts';
import { retryKeyCheck } from './retry-key-check.ts';
import { sinkPosition, storedPosition } from './stored-offsets.ts';
import { atLeastOnce, atMostOnce, idempotentUpsert, naturalIdempotence } from './stateless.ts';

/**
 * A design of the consuming side with measures beside it: what any of them removes is removed, what they keep adds up,
 * and all that they ask for is asked for. It is judged where it can be had and removes more than the design alone,
 * unless `when` says otherwise.
 */
function compose(
  key: string,
  design: Design,
  measures: readonly Mechanism[],
  when?: (context: DesignContext) => boolean,
): Design {
  const first = measures.filter(({ comesFirst }) => comesFirst === true);
  const beside = measures.filter(({ comesFirst }) => comesFirst !== true);
  const leaves = measures.at(-1)?.leaves;
  const remains = leaves === undefined ? '' : `; it misses ${leaves}`;
  const composed: Design = {
    ...design,
    parts: [...measures.map(({ id }) => id), ...design.parts],
    components: [...measures, design],
    key,
    name: [...first, design, ...beside].map(({ name }) => name).join(' + '),
    summary: [...first, design, ...beside].map(({ summary }) => summary).join(' '),
    passes: measures.reduce(
      (sofar, { passes }) => both(sofar, passes ?? letsThrough({})),
      design.passes ?? letsThrough({}),
    ),
    keeps: [design, ...measures].flatMap(({ keeps = [] }) => keeps),
    where: worded([design, ...measures].map(({ where }) => where)),
    window: worded([design, ...measures].map(({ window }) => window)),
    publishHop: 'none',
    uncovered: worded([leaves ?? 'none', design.uncovered]),
    conditions: (context) => [design, ...measures].flatMap(({ conditions }) => conditions(context)).filter(isFirst),
    crossings: (context) => [design, ...measures].flatMap(({ crossings }) => crossings?.(context) ?? []),
    drawback: (context) => {
      const [rows, bytes, writes] = (['rows', 'bytes', 'writesPerSecond'] as const).map((part) =>
        designFigure(composed, part),
      );
      return context.value(writes ?? '') === undefined || context.value(rows ?? '') === undefined
        ? design.drawback(context)
        : `Stores ${rowsAndBytes(context, rows ?? '', bytes ?? '')}, and writes {${writes}}${remains}.`;
    },
    combinesWhen:
      when ??
      ((context) =>
        (design.combinesWhen?.(context) ?? true) &&
        publishHopLeft(composed, context) < publishHopLeft(design, context) &&
        measures.every(({ conditions }) => isPossible(conditions(context)))),
  };
  return composed;
}

/** What two parts ask for is asked once. */
const isFirst = ({ id }: { readonly id: string }, index: number, all: readonly { readonly id: string }[]): boolean =>
  all.findIndex((other) => other.id === id) === index;

const worded = (words: readonly string[]): string => [...new Set(words.filter((text) => text !== 'none'))].join('; ');

const publishHopLeft = (design: Design, { value }: DesignContext): number =>
  value(designFigure(design, 'hop1Left')) ?? 0;

const always = (): boolean => true;
const keepsRetries = ({ profile }: DesignContext): boolean => lacksIdempotentProducer(profile);
const hasOutbox = ({ profile }: DesignContext): boolean => usesOutbox(profile);
const mayNeedNoKeys = ({ profile, value }: DesignContext): boolean =>
  choice(profile, 'source.kind') === 'log' &&
  !lacksIdempotentProducer(profile) &&
  (resendsNothing(profile) !== undefined || (value('duplicates.producerRetry') ?? 0) > 0);
const publishesTwice = ({ profile, value }: DesignContext): boolean =>
  choice(profile, 'effect.kind') === 'broker-write' &&
  (value('duplicates.upstreamResend') ?? 0) + (value('duplicates.outboxRelay') ?? 0) > 0;

/** Every design, and each combination as a design of the consuming side with what stands beside it, as a comparison lists them. */
export const designs = {
  atMostOnce,
  atLeastOnce,
  brokerDedup,
  idempotentProducer,
  brokerTransactions,
  brokerTransactionsNarrow: compose('brokerTransactionsNarrow', brokerTransactions, [shortWindowState], publishesTwice),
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
  storedPositionNarrow: compose('storedPositionNarrow', storedPosition, [idempotentProducer, shortWindowKeys], always),
  outboxStoredPosition: compose(
    'outboxStoredPosition',
    storedPosition,
    [outbox, idempotentProducer, shortWindowKeys],
    hasOutbox,
  ),
  storedPositionUnnumbered: compose('storedPositionUnnumbered', storedPosition, [retryKeyCheck], keepsRetries),
  outboxStoredPositionUnnumbered: compose(
    'outboxStoredPositionUnnumbered',
    storedPosition,
    [outbox, retryKeyCheck],
    (context) => keepsRetries(context) && hasOutbox(context),
  ),
  sinkPosition,
  externalIdempotencyKey,
  externalKeyStoredResults,
  naturalIdempotence,
  idempotentUpsert,
  reconcile,
  reconcileIdempotentProducer: compose('reconcileIdempotentProducer', reconcile, [idempotentProducer]),
  reconcileBrokerDedup: compose('reconcileBrokerDedup', reconcile, [brokerDedup]),
  reconcileProviderKey,
  providerKeyIdempotentProducer: compose('providerKeyIdempotentProducer', reconcileProviderKey, [idempotentProducer]),
  providerKeyBrokerDedup: compose('providerKeyBrokerDedup', reconcileProviderKey, [brokerDedup]),
} as const satisfies Record<string, Design>;

/** The design behind a verdict. Names are unique; ids are shared by a family of designs. */
export const findDesign = (name: string): Design | undefined =>
  Object.values<Design>(designs).find((design) => design.name === name);
