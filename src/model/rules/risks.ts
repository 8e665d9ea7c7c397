import type { FigureId } from '../../generated/ids.ts';
import type { QuantityPath } from '../inputs/index.ts';

/** How a design or a setting loses messages or applies them twice, however long the window is. */
export interface RiskDeclaration {
  readonly id: string;
  /** The risk as a lowercase clause, for use in a sentence. */
  readonly text: string;
  /** The metric that counts the lost or repeated messages, per day or per incident. */
  readonly count?: FigureId;
  /** The risk arises only in an incident, such as a long outage or a timeout, so the guarantee otherwise holds. */
  readonly isIncident?: true;
  /** The ids of broader risks that include this one. A change from a broader risk to this one is an improvement. */
  readonly partOf?: readonly string[];
  /** The inputs with which the risk grows as they fall. They stand in for `count` where there is none. */
  readonly limitedBy?: readonly QuantityPath[];
  /** The condition that the summary lists under "Safe if" when the rule with this risk reports only a note. */
  readonly limit?: string;
}

export const recoversFailures = 'Recover failed deliveries yourself, because they are never retried';

const declared = {
  'aborted-records': { text: 'aborted records are read' },
  'broker-failure': {
    text: 'a broker failure loses messages',
    isIncident: true,
    limitedBy: ['source.replicas', 'source.inSyncReplicas'],
  },
  'claim-takeover': { text: 'a second worker takes over a claim that is in use', limitedBy: ['inbox.claim.expiry'] },
  'cleared-set': { text: 'clearing the set removes recent keys' },
  'connector-outage': { text: 'a connector outage loses events', isIncident: true },
  'connector-restart': { text: 'a connector restart loses events' },
  'counted-twice': { text: 'a non-idempotent update counts every duplicate', count: 'duplicates.total' },
  'crash-loses': { text: 'a crash loses messages', count: 'loss.atMostOnce' },
  'dead-letters-lost': {
    text: 'dead letters can be lost',
    partOf: ['no-dead-letters', 'no-delivery-limit'],
    limitedBy: ['source.deadLetterRetention', 'source.deadLetterCount', 'source.deadLetterBytes'],
  },
  'deliberate-resends': { text: 'deliberate resends are dropped' },
  'dropped-consumer': {
    text: 'a timeout can drop a healthy consumer, whose messages are then redelivered',
    isIncident: true,
    limitedBy: ['source.consumerTimeout', 'consumer.sessionTimeout'],
  },
  'dual-write': { text: 'a crash separates an event from its change' },
  'early-commit': { text: 'a crash can skip a record that is not processed yet' },
  'early-redelivery': {
    text: 'a message can be redelivered while it is still being processed',
    isIncident: true,
    limitedBy: ['source.lease'],
  },
  'endless-retries': { text: 'unlimited retries outlast the window', isIncident: true },
  eviction: { text: 'the store evicts keys' },
  'failover-loses': { text: 'a failover of the database loses acknowledged messages', isIncident: true },
  'false-positives': { text: 'false positives of the filter drop messages' },
  'full-queue': {
    text: 'a full queue drops messages',
    isIncident: true,
    limitedBy: ['source.retentionCount', 'source.retentionBytes'],
  },
  'identical-content': { text: 'identical messages are dropped' },
  'interrupted-claim': { text: 'a crash can repeat an effect', count: 'claim.repeatedPerDay' },
  'key-not-unique': { text: 'the table accepts a key twice' },
  'key-partly-unique': { text: 'the table accepts some keys twice' },
  'killed-handler': {
    text: 'a deployment kills handlers, whose messages are then redelivered',
    isIncident: true,
    limitedBy: ['consumer.shutdownTimeout'],
  },
  'late-key': { text: 'a crash repeats effects that have no key yet', count: 'duplicates.hop2' },
  'late-redrive': {
    text: 'a redrive can apply a resent message again',
    isIncident: true,
    partOf: ['unhandled.upstreamResend', 'unhandled.outboxRelay'],
  },
  'lost-offsets': {
    text: 'a consumer without its offsets skips or repeats records',
    isIncident: true,
    limitedBy: ['source.offsetsRetention'],
  },
  'new-keys': { text: 'resends have new keys', count: 'duplicates.hop1' },
  'no-dead-letters': {
    text: 'messages that keep failing are dropped',
    limitedBy: ['source.deliveries', 'consumer.retryLimit', 'consumer.maximumAge'],
  },
  'no-delivery-limit': {
    text: 'a message that keeps failing never reaches a dead-letter queue',
    partOf: ['no-dead-letters'],
  },
  'no-retry': {
    text: 'a failed delivery is lost',
    count: 'loss.notRetried',
    limit: recoversFailures,
  },
  'offset-reset': { text: 'an offset reset skips the backlog', isIncident: true },
  'other-partition': { text: 'a duplicate in another partition is applied twice' },
  'outside-transaction': { text: 'an aborted transaction does not undo a write outside the broker' },
  'overlapping-deliveries': { text: 'overlapping deliveries are applied twice' },
  'queue-deleted': {
    text: 'the broker can delete a queue with its messages',
    isIncident: true,
    limitedBy: ['source.idleExpiry'],
  },
  'relay-loses': { text: 'a crash of the relay loses events' },
  'relay-stalls': { text: 'a crash of the relay leaves events unpublished' },
  reordered: { text: 'an older message can overwrite a newer value' },
  'repeated-batch': {
    text: 'a redelivered batch is applied again',
    limitedBy: ['effect.dedupTime', 'effect.dedupBlocks'],
  },
  'repeated-call': { text: 'a duplicate repeats its call once the key has expired' },
  'repeated-output': { text: 'the stream processor can repeat its output' },
  'repeated-retries': { text: 'retries repeat messages that were already processed', isIncident: true },
  'repeated-write': { text: 'a crash can repeat the write', partOf: ['second-effect'] },
  'replayed-log': { text: 'an offset reset applies old records again', isIncident: true },
  'replayed-seek': { text: 'a seek can redeliver messages whose keys have expired', isIncident: true },
  'retention-ends': { text: 'an outage outlasts the retention', count: 'retention.lostByOutage', isIncident: true },
  'second-effect': { text: 'the second effect is repeated or lost', count: 'duplicates.total' },
  'sender-gives-up': { text: "an outage outlasts the sender's retries", count: 'loss.outage', isIncident: true },
  'separate-keys': { text: 'a crash can lose or repeat an effect', count: 'inbox.atRiskPerDay' },
  'shared-keys': { text: 'handlers skip messages that another one recorded' },
  'store-crash': { text: 'a crash of the store loses keys', isIncident: true },
  'stored-twice': {
    text: 'a message that is published again is applied twice',
    isIncident: true,
    limitedBy: ['producer.brokerWindow', 'producer.brokerCountLimit', 'source.producerIdExpiration'],
  },
  'stuck-claim': { text: 'the claim of a crashed worker outlasts every redelivery' },
  'throttled-writes': { text: 'the stream rejects writes', isIncident: true, limitedBy: ['source.partitions'] },
  'transaction-timeout': {
    text: 'an outage outlasts the transaction timeout',
    isIncident: true,
    limitedBy: ['producer.transactionTimeout'],
  },
  'unfenced-producer': {
    text: 'a replaced producer keeps publishing',
    isIncident: true,
    limitedBy: ['source.transactionalIdExpiration'],
  },
  'unsent-key': { text: 'calls may carry no idempotency key', isIncident: true },
  'unshared-keys': { text: 'a redelivery does not find its key' },
} satisfies Record<string, Omit<RiskDeclaration, 'id'>>;

/** Rules with the same id report the same risk, so a change from one to the other is no regression. */
export type RiskId = keyof typeof declared;

export const readRisk = (id: RiskId): RiskDeclaration => ({ id, ...declared[id] });
