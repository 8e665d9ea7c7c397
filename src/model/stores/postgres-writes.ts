import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

const rowData = '(table.postgres.heapTuple + table.undeclaredBytesPerRow)';

export const writeAhead = cite(sections.wal, {
  'table.postgres.toastChunks': {
    label: 'TOAST chunks per row',
    unit: '1',
    expression: `${rowData} > toastThreshold ? ceil(${rowData} / toastThreshold) : 0`,
    note: 'Each chunk is a row with an index entry of its own. Values are assumed not to compress.',
    isIntermediate: true,
  },
  'table.walPerInsert': {
    label: 'WAL per insert',
    unit: 'B/row',
    expression:
      'total(walCommitBytes / either(table.messagesPerTransaction, 1) + walRecordBytes + table.postgres.rowData + table.undeclaredBytesPerRow + table.postgres.toastChunks * walChunkBytes + align8((indexTupleHeaderBytes + table.postgres.keyData) / oneByte) * oneByte, table.postgres.timestampIndexes * (walIndexRecordBytes + indexTupleHeaderBytes + timeBytes) + table.postgres.otherIndexes * walIndexRecordBytes + table.postgres.otherIndexTuples + table.postgres.orderedIndexTuples)',
    note: 'The row, index and commit records of INSERT … ON CONFLICT DO NOTHING.',
  },
  'table.walPerPlainInsert': {
    label: 'WAL per plain insert',
    unit: 'B/row',
    expression: 'table.walPerInsert - walConflictBytes',
    note: 'Without ON CONFLICT. A duplicate then raises an error and leaves 112 B of WAL and a dead row.',
  },
  'table.walPerDelete': {
    label: 'WAL per delete',
    unit: 'B/row',
    expression:
      'table.deletesRows * (1 + table.postgres.toastChunks) * walDeleteBytes + table.lacksTimeIndex * (walIndexRecordBytes + indexTupleHeaderBytes + timeBytes)',
    note: 'The delete, its vacuum and the entry in the cleanup index. Zero if partitions are dropped.',
  },
  'table.fullPageImagesPerRow': {
    label: 'full-page images per insert',
    unit: 'B/row',
    expression: 'table.postgres.indexImages * table.postgres.imageBytes',
    note: 'The first change to a page after a checkpoint logs the whole page. Random keys cause far more of these than ascending keys.',
  },
  'table.walPerRow': {
    label: 'WAL per row',
    unit: 'B/row',
    expression:
      'total(table.postgres.recordBytes, table.fullPageImagesPerRow + table.postgres.revisitedPages * heapPageBytes)',
    note: 'The insert, the delete and their full-page images. The commit record belongs to the effect.',
  },
  'table.walPerSecond': {
    label: '<table> WAL rate',
    unit: 'B/s',
    expression:
      'table.insertsPerSecond * table.walPerRow + table.updatesPerSecond * (table.walPerPlainInsert - walCommitBytes / table.messagesPerTransaction) + table.commitsPerSecond * oneRow / oneSecond * walCommitBytes',
    note: 'The extra volume for replicas, archives and backups. An update logs the whole row again.',
  },
});
