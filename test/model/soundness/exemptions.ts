import { type Design, hasTable } from '../../../src/model/designs/design.ts';
import type { Given } from '../given.ts';

/** Why an unsafe value does no harm in some of the healthy services. */
interface Exemption {
  readonly reason: string;
  /** Matches `path=value`. */
  readonly values: RegExp;
  readonly covers: (design: Design, service: Given) => boolean;
}

const named =
  (pattern: RegExp) =>
  ({ key }: Design) =>
    pattern.test(key);
const allBut =
  (pattern: RegExp) =>
  ({ key }: Design) =>
    !pattern.test(key);
const isOfProvider = named(/^external|ProviderKey$/);
const hasOffsets = named(/Position/);
const hasKeys = named(/Inbox|Narrow|Unnumbered|^outboxStored|^external|ProviderKey$|^claim|^uniqueRow|Upsert/);
const isVersioned = (_: Design, service: Given) => service['effect.kind'] === 'versioned';
const isIdempotent = (_: Design, service: Given) => ['versioned', 'absolute'].includes(service['effect.kind'] ?? '');
const resends = /^(?:source\.(?:mirrors|detectionUnused)|outbox\.(?:\w+ExactlyOnce|transactionBoundary))=/;

export const exemptions: readonly Exemption[] = [
  {
    reason: 'The profile says that neither a loss nor a duplicate matters.',
    values: /./,
    covers: (_, service) => service['effect.harm'] === 'none',
  },
  {
    reason: 'A producer alone has no consumer.',
    values: /^(?:consumer|effect|inbox)\.|^practices\.(?:progress|uniqueness|marker|fence|expiry|retries)=/,
    covers: named(/^outboxAlone$/),
  },
  {
    reason: 'It causes only resends, and the consumer detects those by their key or tolerates them.',
    values: resends,
    covers: (design, service) => hasKeys(design) || isIdempotent(design, service) || design.key === 'outboxAlone',
  },
  {
    reason: 'A retry has the key or the version of its first attempt.',
    values: /^producer\.idempotent=/,
    covers: (design, service) => hasKeys(design) || isVersioned(design, service) || design.key === 'outboxAlone',
  },
  {
    reason: 'The broker has no idempotent producer to enable, and the plan already has no tick.',
    values: /^producer\.idempotent=/,
    covers: named(/^reconcile(?:BrokerDedup)?$/),
  },
  {
    reason: 'It lets a duplicate through, which an idempotent write absorbs.',
    values:
      /^practices\.(?:uniqueness|marker=after|expiry|key=(?:broker|random))|^effect\.tokenOf|^inbox\.forgets|^outbox\.snapshot/,
    covers: isIdempotent,
  },
  {
    reason: 'The rows keep their keys for as long as they exist.',
    values: /^outbox\.snapshot/,
    covers: named(/^uniqueRow|Upsert/),
  },
  {
    reason: 'The provider executes a key once, whatever the consumer records.',
    values: /^practices\.(?:uniqueness|marker=after|fence)/,
    covers: isOfProvider,
  },
  {
    reason: 'A unique key, a version or the epoch of the producer stops the second writer.',
    values: /^practices\.fence/,
    covers: (design, service) =>
      /Inbox|^uniqueRow|Upsert|Transactions/.test(design.key) || isVersioned(design, service),
  },
  {
    reason: 'Nothing skips a message by its id.',
    values: /^producer\.resendsOnPurpose|^practices\.key/,
    covers: (design) => !hasKeys(design) && !/brokerDedup|outboxAlone/i.test(design.key),
  },
  {
    reason: 'An upsert applies the corrected message.',
    values: /^producer\.resendsOnPurpose/,
    covers: named(/Upsert/),
  },
  {
    reason: 'No key includes a time.',
    values: /^producer\.stableEventTime|^inbox\.retention\.partitionBy/,
    covers: allBut(/Partitioned|^outboxKeyed/),
  },
  {
    reason: 'Only a stored offset needs one owner that works in order.',
    values: /^source\.singleOwner|^practices\.handsOff/,
    covers: (design) => !hasOffsets(design),
  },
  {
    reason: 'The design does not identify a record by its offset.',
    values: /^source\.failover/,
    covers: allBut(/Position|Transactions/),
  },
  {
    reason: 'The design writes no key or offset in the transaction of the effect.',
    values: /^effect\.transactional/,
    covers: (design) => !hasTable(design, 'keys') && !hasTable(design, 'offsets'),
  },
  {
    reason: "The provider's key outlasts every duplicate.",
    values: /^inbox\.(?:eviction|appendOnly|fsync)/,
    covers: named(/^externalIdempotencyKey$/),
  },
  {
    reason: 'The keys are in a database on disk.',
    values: /^inbox\.(?:eviction|appendOnly|fsync)/,
    covers: (_, service) => /sql|postgres|cassandra/.test(service['inbox.store'] ?? service['effect.system'] ?? ''),
  },
  {
    reason: 'Auto-commit is at-least-once while the handler finishes before the next poll, which "Safe if" says.',
    values: /^practices\.progress=auto-commit/,
    covers: allBut(/Transactions/),
  },
  {
    reason: 'The design does not count on the transactions of a stream processor.',
    values: /^practices\.streamsGuarantee|^producer\.transactional/,
    covers: allBut(/Transactions/),
  },
  {
    reason: "There is no call, or the provider's key is not known to expire before a duplicate.",
    values: /^practices\.callResults/,
    covers: allBut(/^reconcileProviderKey$/),
  },
  {
    reason: 'No producer uses transactions, so no record is aborted.',
    values: /^practices\.readers/,
    covers: allBut(/Transactions/),
  },
  {
    reason: 'It repeats only messages that the design still knows, or tolerates.',
    values: /^consumer\.(?:offsetReset=earliest|acknowledge)/,
    covers: (_, service) => service['effect.kind'] !== 'broker-write',
  },
  {
    reason: 'Only a Lambda function fails a batch as a whole, and the plan already has no tick.',
    values: /^consumer\.acknowledge/,
    covers: named(/^reconcileBrokerDedup$/),
  },
  {
    reason: 'The consumer resumes from its own offsets.',
    values: /^consumer\.(?:storesOffset|checkpoints)/,
    covers: hasOffsets,
  },
];

/** What else must be stated for a value to take effect. */
export const companions: Readonly<Record<string, Given>> = {
  'source.overflow=drop-head': { 'source.retentionCount': '100000000' },
  'inbox.forgets=all': { 'inbox.countLimit': '100000000' },
};
