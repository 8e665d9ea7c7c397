import type { Dialect } from './dialect.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import type { SqlTable } from './schedule.ts';
import { chooseClaim, markedBy, skipsClaimedRows } from '../model/index.ts';
import { quantity, type Profile, sentenceCase } from '../model/inputs.ts';
import { listNames } from './table.ts';

/** How relays read and mark an outbox, and how they keep from publishing the same rows. */
export interface Relay {
  readonly mark: 'update' | 'delete';
  readonly claim: ReturnType<typeof chooseClaim>;
  /** Concurrent relays pass over each other's rows. */
  readonly isParallel: boolean;
  readonly batch: number;
  /** How long a relay has for a batch, if `claim` is a lease. */
  readonly leaseSeconds: number;
}

/** The relay of the producer's outbox. Undefined for a CDC connector such as Debezium, which needs no statements. */
export function readRelay(profile: Profile): Relay | undefined {
  const mark = markedBy(profile);
  const lease = quantity(profile, 'outbox.claimLease') ?? quantity(profile, 'outbox.restartTime') ?? 60;
  return (
    mark && {
      mark,
      claim: chooseClaim(profile),
      isParallel: skipsClaimedRows(profile),
      batch: Math.max(1, Math.round(quantity(profile, 'outbox.batch') ?? 100)),
      leaseSeconds: Math.max(1, Math.ceil(lease)),
    }
  );
}

function selectBatch(
  { qualify, relay, now }: Dialect,
  { table, layout }: SqlTable,
  { mark, claim, isParallel, batch }: Relay,
): WrittenStatement {
  // A relay that keeps events in order must wait for leased rows. If it skipped the rows that a crashed relay had
  // leased, it would publish later events first.
  const awaitsLease = claim === 'lease' && !isParallel;
  const id = layout.columns.filter(({ name }) => name === 'event_id');
  const columns = [...new Set(listNames([...layout.primaryKey, ...id])), 'topic', 'record_key', 'payload'];
  if (awaitsLease) columns.push(`claimed_until > ${now} AS is_claimed`);
  const conditions = [
    ...(mark === 'update' ? ['published_at IS NULL'] : []),
    ...(claim === 'lease' && isParallel ? [`(claimed_until IS NULL OR claimed_until <= ${now})`] : []),
  ];
  const lock = claim === 'session-lock' ? '' : ` FOR UPDATE${isParallel ? ' SKIP LOCKED' : ''}`;
  return {
    name: 'claim events',
    sql: [
      `SELECT ${columns.join(', ')}`,
      `FROM ${qualify(table)}${relay.indexHint(table, mark === 'update')}`,
      ...(conditions.length === 0 ? [] : [`WHERE ${conditions.join(' AND ')}`]),
      `ORDER BY sequence_number LIMIT ${batch}${lock}`,
    ].join('\n'),
    notes: [
      'Start one transaction per batch, then run this.',
      ...(awaitsLease ? ['If any row is claimed, ROLLBACK and poll again later.'] : []),
    ],
  };
}

/** The SQL of a relay that polls an outbox. */
export function buildRelay(sql: Dialect, outbox: SqlTable, relay: Relay): DdlPart {
  const { steps } = outbox.context;
  const { claim, isParallel, leaseSeconds } = relay;
  const table = sql.qualify(outbox.table);
  const event = `WHERE ${outbox.layout.primaryKey.map((column) => `${column.name} = ${sql.keyParameter(column)}`).join(' AND ')}`;
  const lock: WrittenStatement = {
    name: 'lock outbox',
    sql: `SELECT ${sql.relay.tryLock} AS is_active`,
    notes: [
      "Run on the relay's own connection, not through a transaction pooler. Continue only once it returns true. The lock ends with the connection.",
    ],
  };
  const lease: WrittenStatement = {
    name: 'lease event',
    sql: `UPDATE ${table} SET claimed_until = ${sql.now} + INTERVAL '${leaseSeconds}' SECOND ${event}`,
    notes: ['Run for each event, and COMMIT before you publish. Stop publishing when the lease ends.'],
  };
  return {
    title: `${sentenceCase(outbox.spec.label)} relay`,
    notes: [
      'Publish before you mark. Marking first would lose events in a crash; this order republishes at most one batch.',
      isParallel
        ? 'Concurrent relays get different events and can reorder them. If order matters, set outbox.claim to single or session-lock.'
        : 'A second relay waits for the first, so events keep their order. Publish in the order of the rows, and stop at the first error.',
      'The query selects unpublished rows instead of tracking the last id, so it also finds transactions that commit late.',
      ...sql.notes.relay,
    ],
    setup: [],
    application: sql.bind([
      ...(claim === 'session-lock' ? [lock] : []),
      ...sql.relay.prepare,
      selectBatch(sql, outbox, relay),
      ...(steps.includes('lease-event') ? [lease] : []),
      {
        name: 'mark event',
        sql: steps.includes('mark-event')
          ? `UPDATE ${table} SET published_at = ${sql.now} ${event}`
          : `DELETE FROM ${table} ${event}`,
        notes: ['Run for each event that the broker has acknowledged, then COMMIT.'],
      },
    ]),
  };
}
