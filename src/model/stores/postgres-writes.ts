import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** The write-ahead log of PostgreSQL, full-page images included. */
export const writeAhead = {
  'inbox.walPerInsert': {
    label: 'WAL per insert',
    unit: 'B/row',
    expression:
      'total(walCommitBytes / either(inbox.messagesPerTransaction, 1) + walRecordBytes + postgres.rowData + align8((indexTupleHeaderBytes + postgres.keyData) / oneByte) * oneByte, postgres.timestampIndexes * (walIndexRecordBytes + indexTupleHeaderBytes + timeBytes) + postgres.otherIndexes * walIndexRecordBytes + postgres.otherIndexTuples + postgres.orderedIndexTuples)',
    note: 'The row, index and commit records of INSERT … ON CONFLICT DO NOTHING.',
    source: sections.wal,
  },
  'inbox.walPerPlainInsert': {
    label: 'WAL per plain insert',
    unit: 'B/row',
    expression: 'inbox.walPerInsert - walConflictBytes',
    note: 'Without ON CONFLICT. A duplicate then raises an error and leaves 112 B of WAL and a dead row.',
    source: sections.wal,
  },
  'inbox.walPerDelete': {
    label: 'WAL per delete',
    unit: 'B/row',
    expression: 'inbox.deletesRows * walDeleteBytes',
    note: 'The delete and its vacuum. Zero if partitions are dropped.',
    source: sections.wal,
  },
  'inbox.fullPageImagesPerRow': {
    label: 'full-page images per insert',
    unit: 'B/row',
    expression:
      'inbox.touchedPages * (1 - exp(-inbox.insertsPerSecond * inbox.checkpointInterval * pagePerRow / inbox.touchedPages)) / (inbox.insertsPerSecond * inbox.checkpointInterval) * postgres.leafFill * heapPageBytes',
    note: 'The first change to a page after a checkpoint logs the whole page. Random keys cause far more of these than ascending keys.',
    source: sections.wal,
  },
  'inbox.walPerRow': {
    label: 'WAL per row',
    unit: 'B/row',
    expression: 'inbox.walPerInsert + inbox.walPerDelete + inbox.fullPageImagesPerRow',
    note: 'The insert, the delete and full-page images of the unique index.',
    source: sections.wal,
  },
  'inbox.walPerSecond': {
    label: 'inbox WAL rate',
    unit: 'B/s',
    expression: 'inbox.insertsPerSecond * inbox.walPerRow',
    note: 'The extra volume for replicas, archives and backups.',
    source: sections.wal,
  },
  'position.walPerSecond': {
    label: 'WAL rate of stored offsets',
    unit: 'B/s',
    expression: 'position.updatesPerSecond * walPositionBytes',
    note: 'One HOT update per transaction. An index on the offset column would double it.',
    source: sections.wal,
  },
} as const satisfies Record<string, FigureDeclaration>;

const openFor = 'either(outbox.longestTransaction, effect.longestTransaction)';

/** What PostgreSQL makes of rows that are marked and deleted, beside what an inbox does. */
export const postgresOutbox = {
  'outbox.vacuumDelay': {
    label: 'time between outbox vacuums',
    unit: 's',
    expression:
      'longest(vacuumNaptime, (either(outbox.retention.vacuumThreshold, 0 * oneRow) + outbox.retention.vacuumLag * outbox.rows) / (outbox.updatesPerSecond + outbox.deletesPerSecond))',
    note: 'Autovacuum checks once per minute and starts at the threshold plus the scale factor. PostgreSQL 18 also starts at 100 million dead rows.',
    source: sections.outbox,
  },
  'outbox.deadRows': {
    label: 'dead outbox rows',
    unit: 'row',
    expression: `(outbox.updatesPerSecond + outbox.deletesPerSecond) * total(${openFor}, outbox.vacuumDelay)`,
    note: 'Updated and deleted row versions that wait for the longest transaction and the next vacuum.',
    source: sections.outbox,
  },
  'outbox.deadEntries': {
    label: 'dead entries per outbox index',
    unit: 'row',
    expression: `((1 - outbox.heapOnlyUpdates) * outbox.updatesPerSecond + outbox.deletesPerSecond) * total(${openFor}, outbox.vacuumDelay)`,
    note: 'Deletes and non-HOT updates leave a dead entry in every index, including the primary key.',
    source: sections.outbox,
  },
  'outbox.walPerMessage': {
    label: 'WAL per event',
    unit: 'B/row',
    expression:
      'total(outbox.walPerPlainInsert + outbox.marksRows * (outbox.heapOnlyUpdates > 0 ? walPositionBytes : outbox.walPerPlainInsert) + outbox.deletesRows * walDeleteBytes, outbox.fullPageImagesPerRow)',
    note: 'The insert, update and delete, including the payload. A non-HOT update logs the whole row again.',
    source: sections.wal,
  },
  'outbox.walPerSecond': {
    label: 'outbox WAL rate',
    unit: 'B/s',
    expression: 'outbox.insertsPerSecond * outbox.walPerMessage',
    note: 'The extra volume for replicas, archives, backups and connectors.',
    source: sections.wal,
  },
  'outbox.slot.walPerSecond': {
    label: 'WAL rate behind the replication slot',
    unit: 'B/s',
    expression: 'outbox.slotted * total(outbox.walPerSecond, outbox.databaseWal)',
    note: 'A slot retains the WAL of the whole database, not only of the outbox.',
    source: sections.outbox,
  },
} as const satisfies Record<string, FigureDeclaration>;
