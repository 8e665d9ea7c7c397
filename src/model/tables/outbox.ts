import { leasesRows, markedBy, markFrom } from '../delivery/relay.ts';
import { cite, type Declarations, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { choice, quantity } from '../inputs/profile.ts';
import { findPayload } from '../schema/declared-table.ts';
import { defineColumn, defineIndex, type Layout, type LayoutIndex, type LayoutColumn } from '../schema/layout.ts';
import { countRows, declareLoad, declareLoadMetric } from '../stores/load.ts';
import { type Store } from '../stores/store.ts';
import { addStated, defineInsertTime, nameKey, readColumns } from './stated-columns.ts';
import { chooseRowCleanup, type TableContext, type TableSpec } from './table.ts';

/** A formula for the duration of the longest transaction, during which dead rows cannot be reclaimed. */
const openFor = 'either(outbox.longestTransaction, effect.longestTransaction)';

/** The rows of the outbox. */
export const outboxFigures = cite(sections.outbox, {
  'outbox.insertsPerSecond': {
    label: 'outbox inserts',
    unit: 'row/s',
    expression: 'when(outbox.present, workload.throughput * either(outbox.rowsPerEvent, 1) * rowPerMessage)',
    note: 'One row per event, written in the business transaction.',
  },
  'outbox.backlog': {
    label: 'unpublished events',
    unit: 'msg',
    expression: 'workload.throughput * outbox.oldestUnpublished',
    note: 'The events that the relay has yet to publish.',
  },
  'outbox.restartBacklog': {
    label: 'unpublished events after a relay restart',
    unit: 'msg',
    expression: 'workload.throughput * outbox.restartTime',
    note: 'The events written while the relay is down.',
  },
  'outbox.longestWait': step(
    'longest wait to be published',
    's',
    'longest(outbox.oldestUnpublished, outbox.restartTime, outbox.outage)',
  ),
  'outbox.unpublishedTime': step(
    'time that a row is unpublished',
    's',
    'either(outbox.longestWait, outbox.deletesAtOnce ? usualPollInterval : absent)',
  ),
  'outbox.rowLife': step(
    'time that a row is kept',
    's',
    'total(either(when(outbox.isUncleaned, oneYear), outbox.keptFor), outbox.unpublishedTime)',
  ),
  'outbox.rows': {
    label: 'outbox rows',
    unit: 'row',
    expression: 'workload.throughput * outbox.rowLife * either(outbox.rowsPerEvent, 1) * rowPerMessage',
    note: 'Retained published rows plus unpublished rows. A row that is deleted on publishing waits for at least one poll.',
  },
  'outbox.pollRate': step(
    'polls per second of a polling relay',
    '1',
    'oneSecond * longest(workload.throughput / outbox.batch, either(outbox.relays, 1) / usualPollInterval)',
  ),
  'outbox.pollsPerSecond': {
    label: 'relay polls per second',
    unit: '1',
    expression: 'when(outbox.present, outbox.relayPolls, outbox.pollRate)',
    note: 'One per full batch, and at least one per relay and second.',
    source: sections.load,
  },
  'outbox.statedBytesPerRow': {
    label: 'outbox bytes per row without a store model',
    unit: 'B/row',
    expression: 'when(outbox.present, total(outbox.rowSize, outbox.payload))',
    note: 'One row, including its index entries and payload.',
  },
  'outbox.cleanup.rowsAfterRestart': {
    label: 'outbox: rows due after a relay restart',
    unit: 'row',
    expression: 'outbox.insertsPerSecond * total(outbox.retention.interval, outbox.restartTime)',
    note: 'The backlog is published at once, so it also expires in a single cleanup run.',
  },
});

/** Overrides the formula for the RAM that the index needs. It applies to an outbox in a store with B-tree indexes. */
export const outboxCache: Declarations = {
  'table.unpublishedBytes': step(
    'key index of the events that await vacuum',
    'B',
    'table.insertsPerSecond * total(outbox.oldestUnpublished, vacuumNaptime) * table.treeBytesPerRow',
  ),
  'table.hotBytes': declareLoad(
    'RAM for the hot index',
    'B',
    'ifGiven(table.leafPages, shortest(table.touchedBytes, table.deletesAtOnce ? table.unpublishedBytes : table.maxBytes))',
    'If rows are deleted on publishing, only those that wait for the relay or for removal count, not the backlog of an outage.',
  ),
};

export const sequence = defineColumn('sequence_number', 'bigint', { values: 'sequence' });
const claimed = defineColumn('claimed_until', 'timestamp', { nulls: 0 });
export const published = defineColumn('published_at', 'timestamp', { nulls: 0 });
export const created = defineInsertTime('created_at');
/** The lengths of the topic and the record key are assumed. */
export const routing = [
  defineColumn('topic', 'text', { use: 'label', length: 12 }),
  defineColumn('record_key', 'text', { use: 'label', length: 36, nulls: 0 }),
];

function listIndexes({ profile, store, cleanup }: TableContext): readonly LayoutIndex[] {
  const mark = markedBy(profile);
  if (cleanup !== 'delete' && cleanup !== 'never') return [];
  if (mark === undefined) return [defineIndex([created], { isForCleanup: true })];
  const bySequence = defineIndex([sequence], { name: 'sequence', isForCleanup: mark === 'delete' });
  if (mark === 'delete') return [bySequence];
  return [...(store.isClustered ? [bySequence] : []), ...indexMarkedRows(store, published, sequence)];
}

/** The indexes that find the rows without a `mark` in the given `order`, and the marked ones for cleanup. */
export function indexMarkedRows(store: Store, mark: LayoutColumn, order: LayoutColumn): readonly LayoutIndex[] {
  // Rows without a mark are adjacent in this index.
  if (store.isClustered) return [defineIndex([mark, order], { name: mark.name, isForCleanup: true })];
  return [
    defineIndex([order], { name: 'waiting', where: `${mark.name} IS NULL`, rows: 0 }),
    defineIndex([mark], { where: `${mark.name} IS NOT NULL`, isForCleanup: true }),
  ];
}

export const relayCommits = declareLoadMetric(
  'commitsPerSecond',
  `table.ownCommits > 0 ? table.ownCommits * ${countRows('table.insertsPerSecond')} : (1 + table.leasesRows) * shortest(table.pollsPerSecond, ${countRows('table.insertsPerSecond')})`,
  'A poll that finds events commits once, or twice with a lease. The insert joins the business transaction. A library commits for each row.',
);

function layOutOutbox(context: TableContext): Layout {
  const { profile, steps } = context;
  const stated = readColumns(context);
  const key = nameKey(stated.key, 'event_id', 'event_key');
  const payload = stated.existing && findPayload(stated.existing);
  const marksRows = steps.includes('mark-event');
  // Find the user's column for the time of publishing, which the layout's `published_at` replaces. If none has that
  // name and the relay marks rows, assume that it is the last timestamp column.
  const mark =
    stated.extra.find(({ name }) => name === published.name) ??
    stated.extra.findLast(({ type }) => marksRows && type === 'timestamp');
  const replaced = new Set([sequence, claimed, ...routing, payload, mark].map((column) => column?.name));
  const extra = stated.extra.filter(({ name }) => name === undefined || !replaced.has(name));
  const columns = [
    ...key,
    created,
    // A connector reads events in commit order, so it needs no sequence.
    ...(markedBy(profile) === undefined ? [] : [sequence]),
    ...(steps.includes('lease-event') ? [claimed] : []),
    ...(marksRows ? [published] : []),
    ...routing,
    defineColumn('payload', 'bytes', { length: payload?.length ?? quantity(profile, 'outbox.payload') ?? 0 }),
  ];
  return addStated(context, { ...stated, extra }, { columns, primaryKey: key, indexes: listIndexes(context) });
}

/** Events that wait in the producer's database for a relay or connector. */
export const outboxTable: TableSpec = {
  key: 'outbox',
  ids: { peakBytes: 'outbox.bytesBeforeCleanup', maxBytes: 'outbox.peakBytes' },
  name: 'outbox',
  label: 'outbox',
  role: 'outbox',
  from: [...markFrom, 'outbox.claim', 'outbox.claimLease', 'outbox.retention.partition'],
  cleanup: (profile, store) => {
    if (markedBy(profile) === 'delete') return 'delete';
    const isPartitioned = store.timePartitions && choice(profile, 'outbox.retention.kind') === 'drop-partitions';
    return isPartitioned ? 'drop-partitions' : chooseRowCleanup(profile, store, 'outbox');
  },
  partitionLength: {
    from: ['outbox.retention.partition'],
    value: (profile) => quantity(profile, 'outbox.retention.partition') ?? Number.NaN,
  },
  steps: (profile) => [
    'write-event',
    ...(leasesRows(profile) ? (['lease-event'] as const) : []),
    ...(markedBy(profile) === 'update' ? (['mark-event'] as const) : []),
  ],
  layOut: layOutOutbox,
  bindings: {
    window: 'outbox.rowRetention',
    insertsPerSecond: 'outbox.insertsPerSecond',
    rows: 'outbox.rows',
    rowSize: 'outbox.statedBytesPerRow',
  },
  figures: cite(sections.outbox, {
    ...relayCommits,
    'table.backlogRows': {
      label: 'dead rows held by the longest transaction',
      unit: 'row',
      expression: `(table.updatesPerSecond + table.deletesPerSecond) * ${openFor}`,
      note: 'Files do not shrink afterwards.',
    },
    'table.deadRows': {
      label: 'dead <table> rows',
      unit: 'row',
      expression: `(outbox.updatesPerSecond + outbox.deletesPerSecond) * ${openFor}`,
      note: 'Updated and deleted row versions that cannot be reclaimed while the longest transaction is open.',
    },
    'table.deadEntries': {
      label: 'dead entries per <table> index',
      unit: 'row',
      expression: `(unless(outbox.heapOnlyUpdates, outbox.updatesPerSecond) + outbox.deletesPerSecond) * ${openFor}`,
      note: 'Deletes and non-HOT updates leave a dead entry in every PostgreSQL index. InnoDB leaves them only in the affected secondary indexes.',
    },
    'table.slot.walPerSecond': {
      label: 'WAL rate behind the replication slot',
      unit: 'B/s',
      expression: 'when(outbox.slotted, outbox.databaseWal)',
      note: 'A slot retains the WAL of the whole database, not only of the outbox.',
    },
  }),
};
