import { atLeastZero, type Inputs, longestOf, onlyWith, read, shortestOf, sumOf } from '../../absence.ts';
import type { Table } from '../../tables/derivation.ts';

const page = 8192;
const cleanupEntry = 23;

/** The expected number of distinct pages that random keys land on. */
const countTouched = (keys: number, pages: number): number => -pages * Math.expm1(-keys / pages);

/** The same per key. The very first key always finds its page untouched. */
const touchedPerKey = (keys: number, pages: number): number =>
  keys === 0 ? onlyWith(pages, 1) : countTouched(keys, pages) / keys;

/** Bisects for the number of keys whose records and page images add up to `bytes`. */
function countKeysToFill(bytes: number, perKey: number, perPage: number, pages: number): number {
  let [low, high] = [bytes / (perKey + perPage), bytes / perKey];
  while (high - low > 1e-15 * high) {
    const keys = (low + high) / 2;
    if (keys * perKey + countTouched(keys, pages) * perPage < bytes) low = keys;
    else high = keys;
  }
  return onlyWith(pages, low);
}

/** The random indexes as trees of equal size, and the bytes per key that are appended elsewhere. */
function describeIndexes({ of, rows, inserts, partition }: Table, sizes: Inputs, hotBytes: number) {
  const trees = of('postgres.randomIndexes') + of('hasRandomKeys') || 1;
  const secondary = read(sizes, 'postgres.otherIndexBytesPerRow') * shortestOf(inserts * partition, rows);
  const orderedKey = read(sizes, 'uniqueIndexBytesPerRow') * (1 - of('hasRandomKeys'));
  // A declared timestamp index serves the cleanup too.
  const time = longestOf(read(sizes, 'postgres.timestampIndexBytesPerRow'), cleanupEntry * of('deletesRows'));
  const heap = read(sizes, 'freshHeapBytesPerRow') + read(sizes, 'undeclaredBytesPerRow');
  return {
    trees,
    toast: (Math.min(1, read(sizes, 'chunks')) * heap) / page,
    pages: onlyWith(hotBytes, Math.max(page, sumOf(hotBytes, secondary) / trees) / page),
    orderedKey,
    appended: (heap + orderedKey + time) / page,
  };
}

type Indexes = ReturnType<typeof describeIndexes>;

/** What happens between two checkpoints, whatever the cache. */
function describeCycle(table: Table, indexes: Indexes, records: number) {
  const { of, role, rows, inserts, isDeleting, isDeletedAtOnce } = table;
  const { trees, pages, appended, toast } = indexes;
  const deleted = of('deletesRows');
  const deadPerRow = role.endsWith('outbox') ? of('updatesPerRow') + deleted || 1 : 1;
  const vacuumKeys = onlyWith(
    rows,
    longestOf(1, rows / 50 / deadPerRow, (rows * of('vacuumLag')) / deadPerRow, 60 * inserts),
  );
  const image = isDeleting ? 5200 : 5800;
  const imagesPerPage = image * (trees + trees * deleted * touchedPerKey(vacuumKeys, pages));
  const otherWal = records + deleted * (page + page) * appended + page * toast;
  const limitKeys = countKeysToFill(of('walLimit') / 2, otherWal, imagesPerPage, pages);
  const keys = shortestOf(limitKeys, of('checkpointInterval') * inserts);
  // The delete changes an appended page, and so does the vacuum unless it comes before the next checkpoint.
  const visits = deleted + (keys < vacuumKeys ? deleted : 0);
  return {
    vacuumKeys,
    image,
    imagesPerPage,
    otherWal,
    limitKeys,
    keys,
    unchanged: Math.exp(-keys / pages),
    vacuumed: deleted * touchedPerKey(longestOf(keys, vacuumKeys), pages),
    // A row that is deleted at once waits half a minute for its vacuum.
    revisited: isDeletedAtOnce
      ? appended * Math.min(1, 30 / of('checkpointInterval'))
      : onlyWith(vacuumKeys, visits * appended + toast),
  };
}

type Cycle = ReturnType<typeof describeCycle>;

/**
 * Follows one tree from a checkpoint to the next. Dirty pages collect until the cache is full. From then on, a key
 * that lands on a clean page evicts a dirty one. The checkpoint writes those that are left.
 */
function countWritesPerKey({ keys, vacuumed }: Cycle, pages: number, dirty: number): number {
  if (keys === 0) return onlyWith(dirty, 1 + vacuumed);
  const keysUntilFull = -pages * Math.log1p(-dirty);
  const evictions = (keys - keysUntilFull + keys * vacuumed) * (1 - dirty);
  return (evictions + dirty * pages) / keys;
}

/** The page images, reads and writes of a table. `records` is its WAL per key without images. */
export function derivePages(table: Table, sizes: Inputs, hotBytes: number, records: number): Inputs {
  const { of, rows, inserts, deletes } = table;
  const indexes = describeIndexes(table, sizes, hotBytes);
  const { trees, pages, appended, orderedKey, toast } = indexes;
  const cycle = describeCycle(table, indexes, records);
  const { keys, unchanged, vacuumed, revisited, vacuumKeys } = cycle;
  const images = trees * touchedPerKey(keys, pages) + trees * vacuumed * unchanged;

  const cachePages = (of('cacheBytes') / page) * of('shards');
  const cached = Math.min(cachePages / trees, pages) / pages;
  const dirty = Math.min(cached, 1 - unchanged, 1 - 1e-6);
  const isOutgrown = Number(rows * read(sizes, 'bytesPerRow') > cachePages * page);
  const evicted = deletes * isOutgrown;
  const scanned = trees * pages + (rows * cleanupEntry) / page + (rows * orderedKey) / page;
  return {
    'postgres.trees': trees,
    'postgres.treePages': pages,
    'postgres.sequentialPages': appended,
    'postgres.toastPages': toast,
    'postgres.vacuumKeys': vacuumKeys,
    'postgres.imageBytes': cycle.image,
    'postgres.treeImageBytes': cycle.imagesPerPage,
    'postgres.recordShare': cycle.otherWal / cycle.imagesPerPage,
    'postgres.walLimitKeys': cycle.limitKeys,
    'postgres.checkpointKeys': keys,
    'postgres.changedShare': 1 - unchanged,
    'postgres.vacuumedPages': vacuumed,
    'postgres.revisitedPages': revisited,
    'postgres.indexImages': images,
    'postgres.cachedShare': cached,
    'postgres.evictedRows': of('deletesRows') * isOutgrown,
    'postgres.keptShare': dirty,
    fullPageImagesPerRow: images * cycle.image,
    fullPageImagesPerSecond: inserts * images + inserts * revisited,
    pageReadsPerSecond:
      (inserts * (trees - trees * cached) + evicted * appended + evicted * toast) *
      (table.isOutbox ? 1 - of('deletesAtOnce') : 1),
    pageWritesPerSecond:
      inserts * (trees * countWritesPerKey(cycle, pages, dirty) + appended + revisited) + evicted * toast,
    vacuumReadsPerSecond:
      (deletes / vacuumKeys) * atLeastZero(scanned - cachePages) + evicted * (appended + toast + toast),
  };
}
