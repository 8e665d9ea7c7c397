import { type Declarations, markIntermediate, step } from '../formula/figure.ts';
import { pageIoFigures, countRows, declareLoad, declareLoadMetric, declareOffsetLoad, type LoadModel } from './load.ts';

/** A formula that selects the constant `mysql<name>` or `mariadb<name>`, according to the table's server. */
const byServer = (name: string, table = 'table'): string =>
  `(${table}.mysql.isMariadb ? mariadb${name} : mysql${name})`;

export const cpuFactor = (table = 'table'): string => `(${table}.mysql.isMariadb ? 1 : mysqlCpuFactor)`;

const batch = 'either(table.messagesPerTransaction, 1)';
const [inPage, offPage] = ['table.mysql.loggedInPage', 'table.mysql.loggedOffPage'];

/** The InnoDB load formulas that do not depend on the size of the buffer pool. */
export const innodbFigures: Declarations = {
  'table.mysql.addedInPage': markIntermediate(
    declareLoad(
      'undeclared bytes per row in the primary key',
      'B/row',
      'when(table.mysql.recordBytes + table.undeclaredBytesPerRow * table.mysql.pageFill <= innodbLongestRecord, table.undeclaredBytesPerRow)',
      'They are in overflow pages if the record would exceed half a page.',
    ),
  ),
  [inPage]: markIntermediate(
    declareLoad(
      'record with the undeclared bytes',
      'B/row',
      'table.mysql.recordBytes + table.mysql.addedInPage * table.mysql.pageFill',
      'Without the free space of its page.',
    ),
  ),
  [offPage]: markIntermediate(
    declareLoad(
      'off-page data with the undeclared bytes',
      'B/row',
      'table.mysql.offPageData + table.undeclaredBytesPerRow - table.mysql.addedInPage',
      'It is logged once, because page splits do not move it.',
    ),
  ),
  'table.mysql.rowRedo': step(
    'redo of the row',
    'B/row',
    `redoInsertBytes + ${offPage} + when(${offPage} > 0 * oneByte, unless(table.mysql.isMariadb, mysqlOffPageBytes)) + ${inPage}`,
  ),
  'table.mysql.movedRedo': step(
    'redo of page splits and merges',
    'B/row',
    `${inPage} * innodbSplitCopies + when(table.deletesRows, shortest(${inPage}, innodbMergedBytes) * innodbMergeCopies)`,
  ),
  'table.mysql.insertRedo': step(
    'redo of an insert',
    'B/row',
    'table.mysql.rowRedo + when(table.hasRandomKeys, table.mysql.movedRedo) + total(table.freshSecondaryIndexBytesPerRow, table.cleanupIndexBytesPerRow) + table.mysql.keyData',
  ),
  'table.mysql.deleteRedo': step(
    'redo of a delete',
    'B/row',
    'when(table.deletesRows, redoDeleteBytes + 2 * table.mysql.keyData)',
  ),
  'table.mysql.undoLogRedo': step(
    "redo of the transaction's undo log",
    'B/row',
    `unless(table.mysql.isMariadb, mysqlInsertUndoBytes / ${batch})`,
  ),
  'table.mysql.redoPerKey': declareLoad(
    'redo per key',
    'B/row',
    'table.mysql.insertRedo + table.mysql.deleteRedo + table.updatesPerRow * redoUpdateBytes + table.mysql.undoLogRedo',
    'The row, its copies in page splits and merges, its index entries, and the key in each undo record. MySQL adds an undo log per transaction.',
  ),
  'table.walPerSecond': declareLoad(
    '<table> redo rate',
    'B/s',
    'table.insertsPerSecond * table.mysql.redoPerKey',
    'The redo log, without the binary log.',
  ),
  'table.mysql.changedPages': declareLoad(
    'index pages changed per key',
    'page/row',
    'longest(1, table.hasRandomKeys + table.mysql.otherIndexes) * (1 + table.deletesRows) * innodbPagesPerChange * pagePerRow',
    'One page of each random index for the insert, and one for the delete. Purge finds that page in the cache.',
  ),
  'table.mysql.changedBytes': declareLoad(
    'size of the pages that keys change',
    'B',
    'table.hotBytes * (1 + when(table.hasRandomKeys, either(table.mysql.otherIndexBytesPerRow, 0 * oneByte)) / (table.mysql.pageBytesPerRow + table.mysql.addedInPage))',
    'The hot index and any other random indexes. With partitions, those of the current one at its largest.',
  ),
};

const cache = 'table.shards * table.cacheBytes';

/** The formulas that depend on the size of the buffer pool. They are evaluated again for each machine size. */
const byCache: Declarations = {
  'table.mysql.redoCapacity': declareLoad(
    'redo capacity',
    'B',
    'either(table.walLimit, table.shards * redoPerVcpu * shortest(32, longest(2, table.cacheBytes / bufferPoolPerVcpu)))',
    'inbox.maxWalSize, or else the default of RDS for MySQL 8.4 on an instance with this cache. Over all shards.',
  ),
  'table.mysql.keysInRedo': step(
    'keys that the redo log holds',
    'row',
    `${byServer('RedoShare')} * table.mysql.redoCapacity / (table.mysql.redoPerKey + redoEffectBytes + table.mysql.commitRedo)`,
  ),
  'table.mysql.commitRedo': step('redo of the commit per key', 'B/row', `${byServer('CommitBytes')} / ${batch}`),
  'table.mysql.changesPerFlush': declareLoad(
    'further changes of a page before it is flushed',
    '1',
    'table.mysql.keysInRedo * table.mysql.changedPages * innodbPageBytes / table.mysql.changedBytes',
    'A page is flushed when its oldest change is the oldest in the redo log. Each key is counted with one effect.',
  ),
  'table.mysql.cleanShare': declareLoad(
    'changes that cause a page write',
    'share',
    `longest(1 / (1 + table.mysql.changesPerFlush), 1 - ${byServer('DirtyShare')} * ${cache} / table.mysql.changedBytes)`,
    'A change to a dirty page adds no write. The redo capacity and the cache each limit the dirty pages.',
  ),
  'table.mysql.cleanupReads': step(
    'pages that cleanup reads per key',
    'page/row',
    `when(table.deletesRows, table.maxBytes > ${cache}, table.bytesPerRow / innodbPageBytes)`,
  ),
  ...declareLoadMetric(
    'pageReadsPerSecond',
    `table.insertsPerSecond * (table.mysql.changedPages * positive(1 - ${cache} / table.mysql.changedBytes) + table.mysql.cleanupReads)`,
    'The cache misses of inserts and deletes. Cleanup also reads the oldest pages of a table that exceeds the cache.',
  ),
  'table.mysql.appendedPages': step(
    'undo, ordered and overflow pages per key',
    'page/row',
    '(table.mysql.redoPerKey + table.mysql.offPageBytesPerRow - table.mysql.offPageData) / innodbPageBytes',
  ),
  'table.mysql.deletedPages': step(
    'ordered and overflow pages that a delete changes',
    'page/row',
    `shortest((unless(table.hasRandomKeys, table.bytesPerRow) + ${offPage}) / innodbPageBytes, pagePerRow)`,
  ),
  ...declareLoadMetric(
    'pageWritesPerSecond',
    'table.insertsPerSecond * (table.mysql.changedPages * table.mysql.cleanShare + table.mysql.appendedPages + when(table.deletesRows, table.mysql.deletedPages))',
    'Before the doublewrite buffer. Undo logs and ordered indexes add about as many bytes as the redo log. Deletes change ordered and overflow pages again.',
  ),
  ...pageIoFigures,
  'table.mysql.statementCpu': step(
    'CPU units of the statements',
    '1',
    `${countRows('table.insertsPerSecond')} * (innodbInsertCpuUnits + when(table.deletesRows, innodbDeleteCpuUnits) + table.updatesPerRow * innodbUpdateCpuUnits)`,
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    `${cpuFactor()} * (table.mysql.statementCpu + table.pageIo * innodbPageCpuUnits) + table.commitsPerSecond * innodbCommitCpuUnits`,
    'One unit is the server CPU time of a default pgbench transaction on PostgreSQL. Prepared statements are assumed.',
  ),
};

export const innodbOffsets = declareOffsetLoad('redoUpdateBytes', `${cpuFactor()} * innodbUpdateCpuUnits`);

export const innodbLoad: LoadModel = {
  byCache,
  effectCpu: [`${cpuFactor('inbox')} * innodbEffectCpuUnits`, 'innodbCommitCpuUnits'],
  effectLog: ['redoEffectBytes', byServer('CommitBytes', 'inbox')],
  // The doublewrite buffer writes each page a second time, in large sequential requests.
  pageBytes: ['innodbPageBytes', '2 * innodbPageBytes'],
  // The lowest and highest ratio of measured to estimated I/O. Both were measured on MariaDB with a table that fits in
  // the buffer pool, where flushing comes in bursts. With cache misses, the ratio is 0.9 to 1.3.
  ioRange: [0.44, 1.86],
};
