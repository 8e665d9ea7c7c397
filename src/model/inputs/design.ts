// oxlint-disable-next-line no-restricted-imports -- The thresholds import nothing, so this makes no cycle.
import { smallInbox } from '../recommend/thresholds.ts';
import type { InputDeclaration } from './input.ts';

/** The families of designs, as JSON documents name them. */
export const designIds = [
  'at-most-once',
  'at-least-once',
  'broker-dedup',
  'idempotent-producer',
  'broker-transactions',
  'keyed-inbox',
  'stored-position',
  'external-idempotency-key',
  'claim',
  'natural-idempotence',
] as const;

export type DesignId = (typeof designIds)[number];

/** The names by which plans and documents call the designs. */
export const designNames = [
  'at-least-once',
  'at-most-once',
  'broker-dedup',
  'broker-transactions',
  'claim',
  'idempotent-producer',
  'inbox-table',
  'natural-idempotence',
  'provider-key',
  'stored-offsets',
  'stored-offsets-only',
  'time-partitioned-inbox',
] as const;

/** The design to review, and the limits up to which the simplest design is recommended. */
export const design = {
  design: {
    kind: 'choice',
    choices: [...new Set([...designNames, ...designIds])].toSorted(),
    synonyms: {
      inbox: 'inbox-table',
      offsets: 'stored-offsets',
      none: 'at-least-once',
      'unique-key': 'natural-idempotence',
      upsert: 'natural-idempotence',
    },
    printedAs: {
      'inbox-table-with-ttl': 'inbox-table',
      'dedup-keys': 'inbox-table',
      'partitioned-inbox': 'time-partitioned-inbox',
      'stored-offsets-alone': 'stored-offsets-only',
      'offsets-stored-by-the-sink': 'stored-offsets-only',
      'offsets-idempotent-producer': 'stored-offsets',
      'offsets-dedup-table': 'stored-offsets',
      'offsets-dedup-keys': 'stored-offsets',
      claims: 'claim',
      'claimed-keys': 'claim',
      'call-results': 'provider-key',
      'idempotency-key': 'provider-key',
      'upsert-by-key': 'natural-idempotence',
      'idempotent-write': 'natural-idempotence',
      'state-store': 'broker-transactions',
      'broker-send-side-dedup': 'broker-dedup',
      'no-dedup': 'at-least-once',
      reconciliation: 'at-least-once',
    },
    label: 'design to review',
    note: 'The design you run or propose. The plan sizes, checks and prices it, and ddl, drill and measure use it.',
  },
  library: {
    kind: 'text',
    label: 'library',
    note: 'A library that brings its own table, such as masstransit. The plan reviews that table with its default window and cleanup.',
    example: 'masstransit',
  },
  'inbox.small.bytes': {
    kind: 'quantity',
    unit: 'B',
    label: 'size limit of a small inbox',
    note: 'Up to this size and inbox.small.insertRate, a plain inbox table is preferred to designs with more parts. A value below 20 GB also lowers the limit of a unique key on inserted rows.',
    example: '50 GB',
    default: smallInbox.bytes,
  },
  'inbox.small.insertRate': {
    kind: 'quantity',
    unit: 'row/s',
    label: 'insert limit of a small inbox',
    note: 'Up to this mean insert rate and inbox.small.bytes, a plain inbox table is preferred to designs with more parts.',
    example: '500/s',
    default: smallInbox.insertRate,
  },
} as const satisfies Record<string, InputDeclaration>;
