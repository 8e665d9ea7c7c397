// The load model of PostgreSQL: formulas for the WAL, page I/O and CPU time that a table causes.
import { type Declarations, markIntermediate, step } from '../formula/figure.ts';
import { pageIoFigures, countRows, declareLoad, declareLoadMetric, type LoadModel } from './load.ts';

/** The keys that each index page receives, given a number of keys. */
const perPage = (keys: string): string => `${keys} * pagePerRow / table.postgres.treePages`;

const vacuumKeys = 'table.postgres.vacuumKeys';
const checkpointKeys = 'table.postgres.checkpointKeys';
const toastPages = 'table.postgres.toastPages';
const recordShare = 'table.postgres.recordShare';

/** How many pages a key changes for the first time since a checkpoint. None of this depends on the cache. */
export const checkpointFigures: Declarations = {
  'table.postgres.trees': declareLoad(
    'indexes that each key changes at random',
    '1',
    'longest(1, table.hasRandomKeys + table.postgres.randomIndexes)',
    'They are taken to be of equal size. With ordered keys alone, the one tree is the few pages at its end.',
  ),
  'table.postgres.randomBytes': step(
    'size of those indexes',
    'B',
    'total(table.hotBytes, table.writtenRows * table.postgres.otherIndexBytesPerRow)',
  ),
  'table.postgres.treePages': declareLoad(
    'pages of each such index',
    'page',
    'ifGiven(table.hotBytes, longest(onePage, table.postgres.randomBytes / heapPageBytes / table.postgres.trees))',
    'With partitions, the current one at its largest.',
  ),
  'table.postgres.appendedTime': step(
    'timestamp entries per key',
    'B/row',
    'longest(when(table.deletesRows, cleanupEntryBytes), table.postgres.timestampIndexBytesPerRow)',
  ),
  'table.postgres.appendedKey': step(
    'key index entry, if keys are ordered',
    'B/row',
    'unless(table.hasRandomKeys, table.treeBytesPerRow)',
  ),
  'table.postgres.sequentialPages': declareLoad(
    'pages appended per key',
    'page/row',
    '(table.freshHeapBytesPerRow + table.undeclaredBytesPerRow + table.postgres.appendedTime + table.postgres.appendedKey) / heapPageBytes',
    'The heap and the indexes that are filled in order.',
  ),
  [toastPages]: markIntermediate(
    declareLoad(
      'TOAST pages per key',
      'page/row',
      'when(table.postgres.toastChunks > 0, (table.freshHeapBytesPerRow + table.undeclaredBytesPerRow) / heapPageBytes)',
      'The first vacuum marks them visible, which logs and writes them once more.',
    ),
  ),
  [vacuumKeys]: declareLoad(
    'keys between two index vacuums',
    'row',
    'ifGiven(table.rows, longest(table.rows * longest(table.vacuumLag, indexVacuumShare), table.insertsPerSecond * vacuumNaptime, oneRow))',
    'Autovacuum runs at most once per minute, and skips the indexes while few rows are dead.',
  ),
  'table.postgres.imageBytes': declareLoad(
    'size of an index page image',
    'B/page',
    'table.deletesRows ? agedImageBytes : freshImageBytes',
    'An image omits the free space of its page.',
  ),
  'table.postgres.recordBytes': declareLoad(
    'WAL records per key',
    'B/row',
    'table.walPerInsert - table.postgres.commitWal + table.walPerDelete',
    'The insert and the delete, without the commit and without page images.',
  ),
  'table.postgres.treeImageBytes': declareLoad(
    'index images per key that finds its pages unchanged',
    'B/page',
    `table.postgres.trees * table.postgres.imageBytes * (1 + when(table.deletesRows, firstTouches(${perPage(vacuumKeys)})))`,
    'The images of the insert and of the vacuum.',
  ),
  [recordShare]: declareLoad(
    'other WAL per key ÷ those images',
    '1',
    `(table.postgres.recordBytes + (when(table.deletesRows, 2 * table.postgres.sequentialPages) + ${toastPages}) * heapPageBytes) / (table.postgres.treeImageBytes * pagePerRow)`,
    'The WAL that does not depend on the time between checkpoints.',
  ),
  'table.postgres.spareWal': step(
    'WAL limit beyond one image of each page, in keys per page',
    '1',
    `(table.walLimit / 2 / (table.postgres.treePages * table.postgres.treeImageBytes) - 1) / ${recordShare}`,
  ),
  'table.postgres.limitKeysPerPage': step(
    'keys per index page at the WAL limit',
    '1',
    `table.postgres.spareWal + lambertW(exp(-table.postgres.spareWal) / ${recordShare})`,
  ),
  'table.postgres.walLimitKeys': declareLoad(
    'keys that fill half of max_wal_size',
    'row',
    `table.walLimit / 2 / (table.postgres.treeImageBytes * pagePerRow * (${recordShare} + firstTouches(table.postgres.limitKeysPerPage)))`,
    'The number of keys whose records and images start a checkpoint. Other WAL of the database is not counted.',
  ),
  [checkpointKeys]: declareLoad(
    'keys between two checkpoints',
    'row',
    'shortest(table.insertsPerSecond * table.checkpointInterval, table.postgres.walLimitKeys)',
    'A checkpoint starts at the timeout or, if inbox.maxWalSize is set, after half of that size.',
  ),
  'table.postgres.changedShare': declareLoad(
    'index pages changed between two checkpoints',
    'share',
    `1 - exp(-${perPage(checkpointKeys)})`,
    'The fraction of pages that receive at least one key.',
  ),
  'table.postgres.vacuumedPages': declareLoad(
    'index pages that vacuum changes per key',
    '1',
    `when(table.deletesRows, firstTouches(${perPage(`longest(${vacuumKeys}, ${checkpointKeys})`)}))`,
    'A rare vacuum removes many entries from each page that it changes.',
  ),
  'table.postgres.revisits': step(
    'times that cleanup and vacuum change an appended page',
    '1',
    `ifGiven(${vacuumKeys}, when(table.deletesRows, ${vacuumKeys} > ${checkpointKeys} ? 2 : 1))`,
  ),
  'table.postgres.revisitedPages': declareLoad(
    'appended pages that cleanup and vacuum change per key',
    'page/row',
    `table.postgres.revisits * table.postgres.sequentialPages + ${toastPages}`,
    'Once for the delete, and again for the vacuum if a checkpoint lies between them.',
  ),
  'table.postgres.indexImages': declareLoad(
    'index page images per key',
    'page/row',
    `table.postgres.trees * (firstTouches(${perPage(checkpointKeys)}) + (1 - table.postgres.changedShare) * table.postgres.vacuumedPages) * pagePerRow`,
    'The first change to a page after a checkpoint logs the whole page.',
  ),
  ...declareLoadMetric(
    'fullPageImagesPerSecond',
    'table.insertsPerSecond * (table.postgres.indexImages + table.postgres.revisitedPages)',
    'Neither more memory nor batching reduces them. Ordered keys and longer checkpoints do.',
  ),
};

const evicted = 'table.postgres.evictedRows';
const kept = 'table.postgres.keptShare';

const byCache: Declarations = {
  'table.postgres.cachedShare': declareLoad(
    'index pages in the cache',
    'share',
    'capped(table.shards * table.cacheBytes / (table.postgres.trees * table.postgres.treePages * heapPageBytes))',
    'The fraction of inserts that need no read.',
  ),
  [evicted]: markIntermediate(
    declareLoad(
      'cleanup reads its rows from disk',
      '1',
      'when(table.deletesRows, table.bytes > table.shards * table.cacheBytes)',
      'Rows have left the cache by the time they expire, unless it holds the whole table.',
    ),
  ),
  [kept]: declareLoad(
    'index pages that stay dirty until the checkpoint',
    'share',
    'ifGiven(table.postgres.cachedShare, table.postgres.changedShare, shortest(table.postgres.cachedShare, table.postgres.changedShare, 0.999999))',
    'A changed page that does not fit in the cache is written earlier. The value stays below 1 for the logarithm.',
  ),
  ...declareLoadMetric(
    'pageReadsPerSecond',
    `table.insertsPerSecond * (table.postgres.trees * (1 - table.postgres.cachedShare) * pagePerRow + when(${evicted}, table.postgres.sequentialPages + ${toastPages}))`,
    'Inserts read the index unless it fits in the cache, and cleanup reads the oldest rows unless the table does.',
  ),
  'table.postgres.earlyWrites': step(
    'pages of an index evicted per key',
    'page/row',
    `(1 - ${kept}) * (1 + table.postgres.vacuumedPages) * pagePerRow`,
  ),
  'table.postgres.checkpointWrites': step(
    'pages of an index that checkpoints write per key',
    'page/row',
    `either((${kept} + (1 - ${kept}) * log(1 - ${kept})) * table.postgres.treePages / ${checkpointKeys}, 0 * pagePerRow)`,
  ),
  'table.postgres.indexWrites': step(
    'index pages written per key',
    'page/row',
    'table.postgres.trees * (table.postgres.earlyWrites + table.postgres.checkpointWrites)',
  ),
  ...declareLoadMetric(
    'pageWritesPerSecond',
    `table.insertsPerSecond * (table.postgres.indexWrites + table.postgres.sequentialPages + table.postgres.revisitedPages + when(${evicted}, ${toastPages}))`,
    'Evictions and checkpoints. More memory stops helping once it holds the pages changed between two checkpoints.',
  ),
  'table.postgres.scannedBytes': step(
    'indexes that a vacuum scans',
    'B',
    'table.postgres.trees * table.postgres.treePages * heapPageBytes + table.rows * (cleanupEntryBytes + unless(table.hasRandomKeys, table.treeBytesPerRow))',
  ),
  'table.postgres.indexScans': step(
    'index pages that vacuum reads',
    'page/s',
    `table.deletesPerSecond * positive(table.postgres.scannedBytes - table.shards * table.cacheBytes) / heapPageBytes / ${vacuumKeys}`,
  ),
  ...declareLoadMetric(
    'vacuumReadsPerSecond',
    `table.postgres.indexScans + when(${evicted}, table.insertsPerSecond * (table.postgres.sequentialPages + 2 * ${toastPages}))`,
    'Each vacuum scans every index and the deleted rows, and reads what is not cached.',
  ),
  ...pageIoFigures,
  'table.postgres.statementCpu': step(
    'CPU units of the statements',
    '1',
    `${countRows('table.insertsPerSecond + table.updatesPerSecond')} * (keyCpuUnits + statementCpuUnits / table.messagesPerTransaction)`,
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    'table.postgres.statementCpu + table.commitsPerSecond * transactionCpuUnits + table.pageIo * pageCpuUnits',
    'One unit is the server CPU time of a default pgbench transaction. Prepared statements are assumed.',
  ),
};

export const postgresLoad: LoadModel = {
  byCache,
  effectCpu: ['effectCpuUnits', 'transactionCpuUnits'],
  effectLog: ['walEffectBytes', 'walTransactionBytes'],
  pageBytes: ['heapPageBytes', 'heapPageBytes'],
  ioRange: [0.85, 1.15],
};
