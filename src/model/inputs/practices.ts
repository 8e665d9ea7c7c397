import type { InputDeclaration } from './input.ts';

/** How the code and the clients behave. There are no defaults: a practice that is not set is unknown. */
export const practices = {
  'practices.key': {
    kind: 'choice',
    choices: ['business', 'broker-assigned', 'content-hash', 'random-per-attempt'],
    label: 'dedup key',
    note: 'What identifies a message: a business key, a broker-assigned id, a content hash, or a new random id per attempt.',
  },
  'practices.reliesOn': {
    kind: 'choice',
    choices: [
      'nothing',
      'idempotent-producer',
      'broker-dedup',
      'broker-transactions',
      'keyed-inbox',
      'stored-position',
      'provider-key',
      'claim',
    ],
    label: 'current dedup mechanism',
    note: 'The mechanism that the system currently relies on to prevent duplicate processing.',
  },
  'practices.progress': {
    kind: 'choice',
    choices: ['after-effect', 'with-effect', 'auto-commit', 'on-receipt'],
    label: 'acknowledgement timing',
    note: 'When a message is acknowledged or its offset committed: after processing, in the business transaction, by auto-commit, or on receipt.',
  },
  'practices.handsOff': {
    kind: 'switch',
    label: 'asynchronous processing',
    note: 'Whether the consumer passes messages to other threads or tasks without waiting for them. This rules out stored offsets.',
  },
  'practices.uniqueness': {
    kind: 'choice',
    choices: ['constraint', 'read-before-write'],
    label: 'uniqueness check',
    note: 'How a duplicate key is detected: by a unique constraint, or by a read before the write.',
  },
  'practices.marker': {
    kind: 'choice',
    choices: ['same-transaction', 'before-effect', 'after-effect'],
    label: 'dedup key write timing',
    note: 'When the dedup key is stored: in the business transaction, before it, or after it.',
  },
  'practices.duplicates': {
    kind: 'choice',
    choices: ['acknowledged', 'rejected'],
    label: 'duplicate handling',
    note: 'Whether a detected duplicate is acknowledged, or rejected and therefore redelivered.',
  },
  'practices.fence': {
    kind: 'choice',
    choices: ['conditional-update', 'token', 'none'],
    label: 'fencing',
    note: 'How writes from a zombie consumer are blocked: a conditional update of the stored offset, a fencing token, or not at all.',
  },
  'practices.expiry': {
    kind: 'choice',
    choices: ['each-key', 'whole-set', 'none'],
    label: 'dedup key expiry',
    note: 'Whether keys expire individually, as a whole set, or never. A table that is never cleaned is sized and priced as it will be in one year. With effect.kind: none, that table is the outbox.',
  },
  'practices.callResults': {
    kind: 'choice',
    choices: ['stored', 'dropped'],
    label: 'external call results',
    note: 'Whether the result of an external call is stored with its idempotency key.',
  },
  'practices.transactionScope': {
    kind: 'choice',
    choices: ['batch', 'message'],
    label: 'transaction scope',
    note: 'Whether each broker transaction covers a batch or a single message.',
  },
  'practices.transactionalId': {
    kind: 'choice',
    choices: ['stable-per-instance', 'shared', 'random-per-start'],
    label: 'transactional id',
    note: 'How transactional.id is assigned: stable per instance, shared between instances, or random at every start.',
  },
  'practices.readers': {
    kind: 'choice',
    choices: ['read-committed', 'read-uncommitted'],
    label: 'isolation level',
    note: 'The isolation.level of consumers that read a topic written in transactions.',
  },
  'practices.acks': {
    kind: 'choice',
    choices: ['all', 'leader', 'none'],
    label: 'acks',
    note: 'Acknowledgements that the producer waits for: all in-sync replicas, the leader only, or none.',
  },
  'practices.inFlight': {
    kind: 'quantity',
    unit: '1',
    label: 'requests in flight',
    note: 'Maximum unacknowledged requests per producer connection (max.in.flight.requests.per.connection).',
    example: '5',
    positive: true,
  },
  'practices.retries': {
    kind: 'choice',
    choices: ['bounded-backoff', 'immediate-unbounded'],
    label: 'retry policy',
    note: 'Whether retries are limited and use backoff, or are immediate and unlimited.',
  },
  'practices.publishes': {
    kind: 'choice',
    choices: ['outbox', 'after-commit', 'before-commit'],
    label: 'publishing method',
    note: 'How the event for a database change is published: through a transactional outbox, or directly after or before the commit.',
  },
  'practices.relayOrder': {
    kind: 'choice',
    choices: ['publish-then-mark', 'mark-then-publish'],
    label: 'relay order',
    note: 'Whether the outbox relay marks a row as published after or before sending it.',
  },
} as const satisfies Record<string, InputDeclaration>;
