import type { InputDeclaration } from './input.ts';

/** The design to review, and the limits up to which the simplest design is recommended. */
export const design = {
  design: {
    kind: 'choice',
    choices: [
      'keyed-inbox',
      'inbox-table',
      'time-partitioned-inbox',
      'stored-position',
      'stored-offsets',
      'stored-offsets-only',
      'broker-transactions',
      'external-idempotency-key',
      'provider-key',
      'natural-idempotence',
      'idempotent-producer',
      'broker-dedup',
      'at-least-once',
      'at-most-once',
    ],
    label: 'design to review',
    note: 'The design you run or propose. The plan reviews it next to the recommendation, and ddl and drill use it.',
  },
  'inbox.small.bytes': {
    kind: 'quantity',
    unit: 'B',
    label: 'size limit of a small inbox',
    note: 'Up to this size and inbox.small.insertRate, a plain inbox table is preferred to designs with more parts.',
    example: '10 GB',
    default: '1 GB',
  },
  'inbox.small.insertRate': {
    kind: 'quantity',
    unit: 'row/s',
    label: 'insert limit of a small inbox',
    note: 'Up to this peak insert rate and inbox.small.bytes, a plain inbox table is preferred to designs with more parts.',
    example: '500/s',
    default: '100/s',
  },
} as const satisfies Record<string, InputDeclaration>;
