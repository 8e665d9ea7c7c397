import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** A library with its defaults, at 200 msg/s from SQS with a retention of 4 d. That is 17,280,000 messages a day. */
export interface LibraryCase {
  /** Within the default window, or in a year if there is no cleanup. */
  readonly rows: number;
  readonly writes: number;
  /** Measured on PostgreSQL 15.20 with 200,000 rows and the library's updates, but no deletes. */
  readonly bytesPerRow?: number;
  readonly problems: readonly string[];
  readonly says: readonly string[];
  /** The column that `ddl` must index. */
  readonly index?: string;
  /** For the cleanup job that `ddl` must print: a row, and the values that keep an old row. */
  readonly job?: { readonly row: Record<string, string>; readonly kept?: Record<string, string> };
}

const year = 365 * 17_280_000;

export const cases: Readonly<Record<string, LibraryCase>> = {
  masstransit: {
    rows: 360_000,
    writes: 1400,
    bytesPerRow: 271,
    problems: ['window.not-covered'],
    says: ['Raise DuplicateDetectionWindow to 14 d', 'never succeeds leaves a row'],
  },
  nservicebus: { rows: 120_960_000, writes: 600, problems: [], says: ['✓ Built into NServiceBus'] },
  wolverine: {
    rows: 60_000,
    writes: 600,
    bytesPerRow: 1337,
    problems: ['table.no-cleanup-index', 'window.not-covered'],
    says: ['Raise KeepAfterMessageHandling to 14 d', 'starts with keep_until', 'keeps its message'],
    index: 'keep_until',
  },
  cap: {
    rows: 17_280_000,
    writes: 600,
    problems: ['reliance.nothing'],
    says: ['CAP removes no duplicates', 'In one transaction: insert the id'],
  },
  powertools: {
    rows: 720_000,
    writes: 400,
    problems: ['design.keys-in-another-store', 'key.content-hash', 'window.not-covered'],
    says: ['expires_after_seconds to 1209600', 'outside your transaction', 'event_key_jmespath', '2 d of expired rows'],
  },
  eventuate: {
    rows: year,
    writes: 200,
    bytesPerRow: 196,
    problems: ['inbox.set-never-expires'],
    says: ['an index on creation_time'],
    index: 'creation_time',
    job: { row: { consumer_id: 'billing' } },
  },
  camel: {
    rows: year,
    writes: 200,
    problems: ['inbox.marker-before-effect', 'inbox.set-never-expires'],
    says: ['grows by 17,280,000 rows', 'a crash loses the message', '1,000 keys'],
    index: 'createdAt',
    job: { row: { processorName: 'billing' } },
  },
  'spring-integration': {
    rows: year,
    writes: 200,
    bytesPerRow: 183,
    problems: ['inbox.marker-before-effect', 'inbox.set-never-expires'],
    says: ['throwExceptionOnRejection', 'in memory'],
    index: 'CREATED_AT',
    job: { row: { REGION: 'billing' }, kept: { REGION: 'files' } },
  },
  'pg-transactional-outbox': {
    rows: 120_960_000,
    writes: 800,
    bytesPerRow: 1581,
    problems: [],
    says: ['deletes 60,000 rows in one statement'],
  },
  brighter: {
    rows: year,
    writes: 200,
    bytesPerRow: 1383,
    problems: ['inbox.marker-after-effect', 'inbox.set-never-expires'],
    says: ['outside its transaction', 'onceOnly'],
    index: 'Timestamp',
    job: { row: { ContextKey: 'billing' } },
  },
  'spring-modulith': {
    rows: year,
    writes: 600,
    bytesPerRow: 1665,
    problems: ['outbox.never-cleaned', 'reliance.nothing'],
    says: ['completion-mode to delete', 'removes no duplicates'],
    job: { row: { status: 'COMPLETED' }, kept: { status: 'FAILED' } },
  },
};

/** A table that is equivalent to the library's own. */
export const locateTable = (id: string): string => fileURLToPath(new URL(`${id}.sql`, import.meta.url));

export const readTable = (id: string): string => readFileSync(locateTable(id), 'utf8');
