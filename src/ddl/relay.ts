import type { Dialect } from './dialect.ts';
import type { OutboxDesign } from './outbox-design.ts';
import type { DdlPart, WrittenStatement } from './script.ts';

function selectBatch({ qualify, relay, now }: Dialect, outbox: OutboxDesign): WrittenStatement {
  const { keyColumns, mark, claim, isParallel, batch } = outbox;
  // Passing over the lease of a crashed relay would publish later events first.
  const awaitsLease = claim === 'lease' && !isParallel;
  const columns = [...keyColumns.map(({ name }) => name), 'topic', 'record_key', 'payload'];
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

/** The statements of a polling relay, with the claim that the profile states. */
export function buildRelay(sql: Dialect, outbox: OutboxDesign): DdlPart {
  const { keyColumns, mark, claim, isParallel, leaseSeconds } = outbox;
  const table = sql.qualify('outbox');
  const event = `WHERE ${keyColumns.map(({ name }) => `${name} = :${name}`).join(' AND ')}`;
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
      isParallel
        ? 'Concurrent relays get different events and can reorder them. If order matters, set outbox.claim to single or session-lock.'
        : 'A second relay waits for the first, so events keep their order. Publish in the order of the rows, and stop at the first error.',
      'The query selects unpublished rows instead of tracking the last id, so it also finds transactions that commit late.',
      ...sql.notes.relay,
    ],
    setup: [],
    application: sql.bind([
      ...(claim === 'session-lock' ? [lock] : []),
      selectBatch(sql, outbox),
      ...(claim === 'lease' ? [lease] : []),
      {
        name: 'mark event',
        sql:
          mark === 'update'
            ? `UPDATE ${table} SET published_at = ${sql.now} ${event}`
            : `DELETE FROM ${table} ${event}`,
        notes: ['Run for each event that the broker has acknowledged, then COMMIT.'],
      },
    ]),
  };
}
