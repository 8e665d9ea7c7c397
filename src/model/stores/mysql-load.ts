import { type Declarations, markIntermediate } from '../formula/figure.ts';
import { countPages, countRows, declareLoad, declareLoadMetric, declareOffsetLoad, type LoadModel } from './load.ts';

/** A formula that selects the constant `mysql<name>` or `mariadb<name>`, according to the table's server. */
const byServer = (name: string, table = 'table'): string =>
  `(${table}.mysql.isMariadb > 0 ? mariadb${name} : mysql${name})`;

export const cpuFactor = (table = 'table'): string => `(${table}.mysql.isMariadb > 0 ? 1 : mysqlCpuFactor)`;

const batch = 'either(table.messagesPerTransaction, 1)';
const [inPage, offPage] = ['table.mysql.loggedInPage', 'table.mysql.loggedOffPage'];

/** The InnoDB load formulas that do not depend on the size of the buffer pool. */
export const innodbFigures: Declarations = {
  'table.mysql.addedInPage': markIntermediate(
    declareLoad(
      'undeclared bytes per row in the primary key',
      'B/row',
      '(table.mysql.recordBytes + table.undeclaredBytesPerRow * table.mysql.pageFill <= innodbLongestRecord) * table.undeclaredBytesPerRow',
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
  'table.mysql.redoPerKey': declareLoad(
    'redo per key',
    'B/row',
    `redoInsertBytes + ${offPage} + (${offPage} > 0 * oneByte) * (1 - table.mysql.isMariadb) * mysqlOffPageBytes + ${inPage} + table.hasRandomKeys * (${inPage} * innodbSplitCopies + table.deletesRows * shortest(${inPage}, innodbMergedBytes) * innodbMergeCopies) + total(table.freshSecondaryIndexBytesPerRow, table.cleanupIndexBytesPerRow) + table.mysql.keyData + table.deletesRows * (redoDeleteBytes + 2 * table.mysql.keyData) + table.updatesPerRow * redoUpdateBytes + (1 - table.mysql.isMariadb) * mysqlInsertUndoBytes / ${batch}`,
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
    'table.hotBytes * (1 + table.hasRandomKeys * either(table.mysql.otherIndexBytesPerRow, 0 * oneByte) / (table.mysql.pageBytesPerRow + table.mysql.addedInPage))',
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
  'table.mysql.changesPerFlush': declareLoad(
    'further changes of a page before it is flushed',
    '1',
    `${byServer('RedoShare')} * table.mysql.redoCapacity / (table.mysql.redoPerKey + redoEffectBytes + ${byServer('CommitBytes')} / ${batch}) * table.mysql.changedPages * innodbPageBytes / table.mysql.changedBytes`,
    'A page is flushed when its oldest change is the oldest in the redo log. Each key is counted with one effect.',
  ),
  'table.mysql.cleanShare': declareLoad(
    'changes that cause a page write',
    'share',
    `longest(1 / (1 + table.mysql.changesPerFlush), 1 - ${byServer('DirtyShare')} * ${cache} / table.mysql.changedBytes)`,
    'A change to a dirty page adds no write. The redo capacity and the cache each limit the dirty pages.',
  ),
  ...declareLoadMetric(
    'pageReadsPerSecond',
    `table.insertsPerSecond * (table.mysql.changedPages * positive(1 - ${cache} / table.mysql.changedBytes) + table.deletesRows * (table.maxBytes > ${cache}) * table.bytesPerRow / innodbPageBytes)`,
    'The cache misses of inserts and deletes. Cleanup also reads the oldest pages of a table that exceeds the cache.',
  ),
  ...declareLoadMetric(
    'pageWritesPerSecond',
    `table.insertsPerSecond * (table.mysql.changedPages * table.mysql.cleanShare + (table.mysql.redoPerKey + table.mysql.offPageBytesPerRow - table.mysql.offPageData) / innodbPageBytes + table.deletesRows * shortest(((1 - table.hasRandomKeys) * table.bytesPerRow + ${offPage}) / innodbPageBytes, pagePerRow))`,
    'Before the doublewrite buffer. Undo logs and ordered indexes add about as many bytes as the redo log. Deletes change ordered and overflow pages again.',
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    `${cpuFactor()} * (${countRows('table.insertsPerSecond')} * (innodbInsertCpuUnits + table.deletesRows * innodbDeleteCpuUnits + table.updatesPerRow * innodbUpdateCpuUnits) + either(${countPages('table.pageReadsPerSecond + table.pageWritesPerSecond')}, 0) * innodbPageCpuUnits) + table.commitsPerSecond * innodbCommitCpuUnits`,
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
