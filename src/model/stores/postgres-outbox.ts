import { cite, markIntermediate } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { countPages, countRows, declareLoad, declareLoadMetric, refineFormula } from './load.ts';
import { checkpointFigures, postgresLoad } from './postgres-load.ts';

const appended = 'table.postgres.sequentialPages';
const openFor = 'either(table.longestTransaction, effect.longestTransaction)';

export const postgresOutbox = cite(sections.outbox, {
  'table.vacuumDelay': {
    label: 'time between <table> vacuums',
    unit: 's',
    expression:
      'longest(vacuumNaptime, (either(table.retention.vacuumThreshold, 0 * oneRow) + table.vacuumLag * table.rows) / (table.updatesPerSecond + table.deletesPerSecond))',
    note: 'Autovacuum checks once per minute and starts at the threshold plus the scale factor. PostgreSQL 18 also starts at 100 million dead rows.',
  },
  'table.deadRows': {
    label: 'dead <table> rows',
    unit: 'row',
    expression: `(table.updatesPerSecond + table.deletesPerSecond) * total(${openFor}, table.vacuumDelay)`,
    note: 'Updated and deleted row versions that wait for the longest transaction and the next vacuum.',
  },
  'table.deadEntries': {
    label: 'dead entries per <table> index',
    unit: 'row',
    expression: `((1 - table.heapOnlyUpdates) * table.updatesPerSecond + table.deletesPerSecond) * total(${openFor}, table.vacuumDelay)`,
    note: 'Deletes and non-HOT updates leave a dead entry in every index, including the primary key.',
  },
  'table.postgres.vacuumKeys': declareLoad(
    'events between two index vacuums',
    'row',
    'given(table.rows) * longest(table.rows * longest(table.vacuumLag, indexVacuumShare) / longest(1, table.updatesPerRow + table.deletesRows), table.insertsPerSecond * vacuumNaptime, oneRow)',
    'Each update and each delete leaves a dead row.',
  ),
  'table.postgres.versionBytes': markIntermediate(
    declareLoad(
      'row version that an update writes',
      'B/row',
      'table.postgres.toastChunks > 0 ? toastedEventBytes : table.postgres.heapTuple + table.undeclaredBytesPerRow',
      'A payload in TOAST storage is not written again.',
    ),
  ),
  ...refineFormula(
    checkpointFigures,
    'table.postgres.revisitedPages',
    (usual) =>
      `table.deletesAtOnce > 0 ? capped(vacuumNaptime / 2 / table.checkpointInterval) * ${appended} : ${usual}`,
    'A row that is deleted on publishing is logged again only if a checkpoint comes before its vacuum.',
  ),
  'table.walPerMessage': {
    label: 'WAL per event',
    unit: 'B/row',
    expression:
      'table.walPerRow - walConflictBytes + table.relayPolls * walLockBytes + table.updatesPerRow * (table.heapOnlyUpdates > 0 ? walPositionBytes : walUpdateBytes + table.postgres.versionBytes + table.postgres.keyData)',
    note: 'The insert, row lock, updates and delete, with their page images. A non-HOT update logs the row again.',
    source: sections.wal,
  },
  'table.walPerSecond': {
    label: '<table> WAL rate',
    unit: 'B/s',
    expression:
      'table.insertsPerSecond * table.walPerMessage + table.commitsPerSecond * oneRow / oneSecond * walCommitBytes',
    note: 'The extra volume for replicas, archives, backups and connectors.',
    source: sections.wal,
  },
  'table.slot.walPerSecond': {
    label: 'WAL rate behind the replication slot',
    unit: 'B/s',
    expression: 'outbox.slotted * total(table.walPerSecond, outbox.databaseWal)',
    note: 'A slot retains the WAL of the whole database, not only of the outbox.',
  },
  ...refineFormula(
    postgresLoad.byCache,
    'table.pageReadsPerSecond',
    (usual) => `(1 - table.deletesAtOnce) * ${usual}`,
    'The key index and cleanup. Rows that are deleted on publishing never leave the cache.',
  ),
  ...refineFormula(
    postgresLoad.byCache,
    'table.pageWritesPerSecond',
    (usual) =>
      `${usual} + table.updatesPerSecond * table.postgres.versionBytes / heapPageBytes - table.deletesAtOnce * table.insertsPerSecond * positive(1 - vacuumNaptime / table.checkpointInterval) * ${appended}`,
    'Each update appends a row version. Rows that are deleted on publishing reuse their pages after each vacuum.',
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    `${countRows('table.insertsPerSecond + table.updatesPerSecond + table.deletesAtOnce * table.deletesPerSecond')} * eventWriteCpuUnits + ${countRows('table.insertsPerSecond')} * table.postgres.toastChunks * chunkCpuUnits + table.pollsPerSecond * (1 + table.leasesRows) * transactionCpuUnits + either(${countPages('table.pageReadsPerSecond + table.pageWritesPerSecond')}, 0) * pageCpuUnits`,
    'The statements of the producer and the relay, the polls, and cleanup. One unit is a default pgbench transaction.',
  ),
});
