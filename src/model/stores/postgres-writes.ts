import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

export const writeAhead = cite(sections.wal, {
  'table.postgres.wholeTuple': step(
    'row with the undeclared bytes',
    'B/row',
    'table.postgres.heapTuple + table.undeclaredBytesPerRow',
  ),
  'table.postgres.toastChunks': {
    label: 'TOAST chunks per row',
    unit: '1',
    expression: 'table.postgres.wholeTuple > toastThreshold ? ceil(table.postgres.wholeTuple / toastThreshold) : 0',
    note: 'Each chunk is a row with an index entry of its own. Values are assumed not to compress.',
    isIntermediate: true,
  },
  'table.postgres.commitWal': step(
    'WAL of the commit per row',
    'B/row',
    'walCommitBytes / either(table.messagesPerTransaction, 1)',
  ),
  'table.postgres.heapWal': step(
    'WAL of the row and its commit',
    'B/row',
    'table.postgres.commitWal + walRecordBytes + table.postgres.rowData + table.undeclaredBytesPerRow + table.postgres.toastChunks * walChunkBytes',
  ),
  'table.postgres.keyWal': step(
    "WAL of the key's index entry",
    'B/row',
    'align8((indexTupleHeaderBytes + table.postgres.keyData) / oneByte) * oneByte',
  ),
  'table.postgres.timeWal': step(
    "WAL of a timestamp's index entry",
    'B/row',
    'walIndexRecordBytes + indexTupleHeaderBytes + timeBytes',
  ),
  'table.postgres.indexWal': step(
    'WAL of the secondary indexes',
    'B/row',
    'table.postgres.timestampIndexes * table.postgres.timeWal + table.postgres.otherIndexes * walIndexRecordBytes + table.postgres.otherIndexTuples + table.postgres.orderedIndexTuples',
  ),
  'table.walPerInsert': {
    label: 'WAL per insert',
    unit: 'B/row',
    expression: 'total(table.postgres.heapWal + table.postgres.keyWal, table.postgres.indexWal)',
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
      'when(table.deletesRows, (1 + table.postgres.toastChunks) * walDeleteBytes) + when(table.lacksTimeIndex, table.postgres.timeWal)',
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
  'table.postgres.updateWal': step(
    'WAL rate of updates',
    'B/s',
    'table.updatesPerSecond * (table.walPerPlainInsert - walCommitBytes / table.messagesPerTransaction)',
  ),
  'table.walPerSecond': {
    label: '<table> WAL rate',
    unit: 'B/s',
    expression:
      'table.insertsPerSecond * table.walPerRow + table.postgres.updateWal + table.commitsPerSecond * oneRow / oneSecond * walCommitBytes',
    note: 'The extra volume for replicas, archives and backups. An update logs the whole row again.',
  },
});
