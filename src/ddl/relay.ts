import type { Dialect } from './dialect.ts';
import type { DdlPart, WrittenStatement } from './script.ts';
import type { SqlTable } from './schedule.ts';
import { chooseClaim, markedBy, skipsClaimedRows } from '../model/index.ts';
import { quantity } from '../model/inputs.ts';
import { listNames } from './table.ts';

function selectBatch({ qualify, relay, now }: Dialect, { layout, context: { profile } }: SqlTable): WrittenStatement {
  const [mark, claim, isParallel] = [markedBy(profile), chooseClaim(profile), skipsClaimedRows(profile)];
  const batch = Math.max(1, Math.round(quantity(profile, 'outbox.batch') ?? 100));
  // A relay that keeps events in order must wait for leased rows. If it skipped the rows that a crashed relay had
  // leased, it would publish later events first.
  const awaitsLease = claim === 'lease' && !isParallel;
  const columns = [...listNames(layout.primaryKey), 'topic', 'record_key', 'payload'];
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
      `FROM ${qualify('outbox')}${relay.indexHint(mark === 'update')}`,
      ...(conditions.length === 0 ? [] : [`WHERE ${conditions.join(' AND ')}`]),
      `ORDER BY sequence_number LIMIT ${batch}${lock}`,
    ].join('\n'),
    notes: [
      'Start one transaction per batch, then run this.',
      ...(awaitsLease ? ['If any row is claimed, ROLLBACK and poll again later.'] : []),
    ],
  };
}

/**
 * The SQL of a relay that polls the outbox. `chooseClaim` decides how concurrent relays keep from publishing the same
 * rows: by row locks, a session lock or a lease.
 */
export function buildRelay(sql: Dialect, outbox: SqlTable): DdlPart {
  const { profile, steps } = outbox.context;
  const leaseSeconds = Math.max(
    1,
    Math.ceil(quantity(profile, 'outbox.claimLease') ?? quantity(profile, 'outbox.restartTime') ?? 60),
  );
  const table = sql.qualify('outbox');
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
    title: 'Outbox relay',
    notes: [
      'Publish before you mark. Marking first would lose events in a crash; this order republishes at most one batch.',
      skipsClaimedRows(profile)
        ? 'Concurrent relays get different events and can reorder them. If order matters, set outbox.claim to single or session-lock.'
        : 'A second relay waits for the first, so events keep their order. Publish in the order of the rows, and stop at the first error.',
      'The query selects unpublished rows instead of tracking the last id, so it also finds transactions that commit late.',
      ...sql.notes.relay,
    ],
    setup: [],
    application: sql.bind([
      ...(chooseClaim(profile) === 'session-lock' ? [lock] : []),
      ...sql.relay.prepare,
      selectBatch(sql, outbox),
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
