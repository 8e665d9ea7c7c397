// The load model of PostgreSQL: formulas for the WAL, page I/O and CPU time that a table causes.
import { type Declarations, markIntermediate } from '../formula/figure.ts';
import { countPages, countRows, declareLoad, declareLoadMetric, type LoadModel } from './load.ts';

/** The keys that each index page receives, given a number of keys. */
const perPage = (keys: string): string => `${keys} * pagePerRow / table.postgres.treePages`;

const vacuumKeys = 'table.postgres.vacuumKeys';
const checkpointKeys = 'table.postgres.checkpointKeys';
const toastPages = 'table.postgres.toastPages';
const recordShare = 'table.postgres.recordShare';
/** A term of `limitKeysPerPage`: the keys per page that reach the WAL limit if every index page logs its images. */
const excess = `(table.walLimit / 2 / (table.postgres.treePages * table.postgres.treeImageBytes) - 1) / ${recordShare}`;
/**
 * The keys per index page, x, at which the WAL reaches half of max_wal_size. It solves x = excess + e^-x / recordShare.
 * For a large index the two terms nearly cancel and x loses precision. It is therefore used only in `firstTouches(x)`,
 * the page images per key, which is close to 1 for any small x.
 */
const limitKeysPerPage = `${excess} + lambertW(exp(-${excess}) / ${recordShare})`;

/** How many pages a key changes for the first time since a checkpoint. None of this depends on the cache. */
export const checkpointFigures: Declarations = {
  'table.postgres.trees': declareLoad(
    'indexes that each key changes at random',
    '1',
    'longest(1, table.hasRandomKeys + table.postgres.randomIndexes)',
    'They are taken to be of equal size. With ordered keys alone, the one tree is the few pages at its end.',
  ),
  'table.postgres.treePages': declareLoad(
    'pages of each such index',
    'page',
    'given(table.hotBytes) * longest(onePage, total(table.hotBytes, shortest(table.rows, table.insertsPerSecond * table.droppedPartition) * table.postgres.otherIndexBytesPerRow) / heapPageBytes / table.postgres.trees)',
    'With partitions, the current one at its largest.',
  ),
  'table.postgres.sequentialPages': declareLoad(
    'pages appended per key',
    'page/row',
    '(table.freshHeapBytesPerRow + table.undeclaredBytesPerRow + longest(table.deletesRows * cleanupEntryBytes, table.postgres.timestampIndexBytesPerRow) + (1 - table.hasRandomKeys) * table.treeBytesPerRow) / heapPageBytes',
    'The heap and the indexes that are filled in order.',
  ),
  [toastPages]: markIntermediate(
    declareLoad(
      'TOAST pages per key',
      'page/row',
      '(table.postgres.toastChunks > 0) * (table.freshHeapBytesPerRow + table.undeclaredBytesPerRow) / heapPageBytes',
      'The first vacuum marks them visible, which logs and writes them once more.',
    ),
  ),
  [vacuumKeys]: declareLoad(
    'keys between two index vacuums',
    'row',
    'given(table.rows) * longest(table.rows * longest(table.vacuumLag, indexVacuumShare), table.insertsPerSecond * vacuumNaptime, oneRow)',
    'Autovacuum runs at most once per minute, and skips the indexes while few rows are dead.',
  ),
  'table.postgres.imageBytes': declareLoad(
    'size of an index page image',
    'B/page',
    'table.deletesRows > 0 ? agedImageBytes : freshImageBytes',
    'An image omits the free space of its page.',
  ),
  'table.postgres.recordBytes': declareLoad(
    'WAL records per key',
    'B/row',
    'table.walPerInsert - walCommitBytes / either(table.messagesPerTransaction, 1) + table.walPerDelete',
    'The insert and the delete, without the commit and without page images.',
  ),
  'table.postgres.treeImageBytes': declareLoad(
    'index images per key that finds its pages unchanged',
    'B/page',
    `table.postgres.trees * table.postgres.imageBytes * (1 + table.deletesRows * firstTouches(${perPage(vacuumKeys)}))`,
    'The images of the insert and of the vacuum.',
  ),
  [recordShare]: declareLoad(
    'other WAL per key ÷ those images',
    '1',
    `(table.postgres.recordBytes + (2 * table.deletesRows * table.postgres.sequentialPages + ${toastPages}) * heapPageBytes) / (table.postgres.treeImageBytes * pagePerRow)`,
    'The WAL that does not depend on the time between checkpoints.',
  ),
  'table.postgres.walLimitKeys': declareLoad(
    'keys that fill half of max_wal_size',
    'row',
    `table.walLimit / 2 / (table.postgres.treeImageBytes * pagePerRow * (${recordShare} + firstTouches(${limitKeysPerPage})))`,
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
    `table.deletesRows * firstTouches(${perPage(`longest(${vacuumKeys}, ${checkpointKeys})`)})`,
    'A rare vacuum removes many entries from each page that it changes.',
  ),
  'table.postgres.revisitedPages': declareLoad(
    'appended pages that cleanup and vacuum change per key',
    'page/row',
    `given(${vacuumKeys}) * table.deletesRows * (${vacuumKeys} > ${checkpointKeys} ? 2 : 1) * table.postgres.sequentialPages + ${toastPages}`,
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
      'table.deletesRows * (table.bytes > table.shards * table.cacheBytes)',
      'Rows have left the cache by the time they expire, unless it holds the whole table.',
    ),
  ),
  [kept]: declareLoad(
    'index pages that stay dirty until the checkpoint',
    'share',
    'given(table.postgres.cachedShare) * given(table.postgres.changedShare) * shortest(table.postgres.cachedShare, table.postgres.changedShare, 0.999999)',
    'A changed page that does not fit in the cache is written earlier. The value stays below 1 for the logarithm.',
  ),
  ...declareLoadMetric(
    'pageReadsPerSecond',
    `table.insertsPerSecond * (table.postgres.trees * (1 - table.postgres.cachedShare) * pagePerRow + ${evicted} * (table.postgres.sequentialPages + ${toastPages}))`,
    'Inserts read the index unless it fits in the cache, and cleanup reads the oldest rows unless the table does.',
  ),
  ...declareLoadMetric(
    'pageWritesPerSecond',
    `table.insertsPerSecond * (table.postgres.trees * ((1 - ${kept}) * (1 + table.postgres.vacuumedPages) * pagePerRow + either((${kept} + (1 - ${kept}) * log(1 - ${kept})) * table.postgres.treePages / ${checkpointKeys}, 0 * pagePerRow)) + table.postgres.sequentialPages + table.postgres.revisitedPages + ${evicted} * ${toastPages})`,
    'Evictions and checkpoints. More memory stops helping once it holds the pages changed between two checkpoints.',
  ),
  ...declareLoadMetric(
    'vacuumReadsPerSecond',
    `table.deletesPerSecond * positive(table.postgres.trees * table.postgres.treePages * heapPageBytes + table.rows * (cleanupEntryBytes + (1 - table.hasRandomKeys) * table.treeBytesPerRow) - table.shards * table.cacheBytes) / heapPageBytes / ${vacuumKeys} + table.insertsPerSecond * ${evicted} * (table.postgres.sequentialPages + 2 * ${toastPages})`,
    'Each vacuum scans every index and the deleted rows, and reads what is not cached.',
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    `${countRows('table.insertsPerSecond + table.updatesPerSecond')} * (keyCpuUnits + statementCpuUnits / table.messagesPerTransaction) + table.commitsPerSecond * transactionCpuUnits + either(${countPages('table.pageReadsPerSecond + table.pageWritesPerSecond')}, 0) * pageCpuUnits`,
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
