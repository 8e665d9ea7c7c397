import { cite, markIntermediate, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { countRows, declareLoad, declareLoadMetric, refineFormula } from './load.ts';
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
    expression: `(unless(table.heapOnlyUpdates, table.updatesPerSecond) + table.deletesPerSecond) * total(${openFor}, table.vacuumDelay)`,
    note: 'Deletes and non-HOT updates leave a dead entry in every index, including the primary key.',
  },
  'table.postgres.vacuumEvents': step(
    'events whose dead rows start an index vacuum',
    'row',
    'table.rows * longest(table.vacuumLag, indexVacuumShare) / longest(1, table.updatesPerRow + table.deletesRows)',
  ),
  'table.postgres.vacuumKeys': declareLoad(
    'events between two index vacuums',
    'row',
    'ifGiven(table.rows, longest(table.postgres.vacuumEvents, table.insertsPerSecond * vacuumNaptime, oneRow))',
    'Each update and each delete leaves a dead row.',
  ),
  'table.postgres.versionBytes': markIntermediate(
    declareLoad(
      'row version that an update writes',
      'B/row',
      'table.postgres.toastChunks > 0 ? toastedEventBytes : table.postgres.wholeTuple',
      'A payload in TOAST storage is not written again.',
    ),
  ),
  ...refineFormula(
    checkpointFigures,
    'table.postgres.revisitedPages',
    (usual) => `table.deletesAtOnce ? capped(vacuumNaptime / 2 / table.checkpointInterval) * ${appended} : ${usual}`,
    'A row that is deleted on publishing is logged again only if a checkpoint comes before its vacuum.',
  ),
  'table.postgres.markWal': step(
    'WAL of one update',
    'B/row',
    'table.heapOnlyUpdates ? walPositionBytes : walUpdateBytes + table.postgres.versionBytes + table.postgres.keyData',
  ),
  'table.walPerMessage': {
    label: 'WAL per event',
    unit: 'B/row',
    expression:
      'table.walPerRow - walConflictBytes + when(table.relayPolls, walLockBytes) + table.updatesPerRow * table.postgres.markWal',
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
    expression: 'when(outbox.slotted, total(table.walPerSecond, outbox.databaseWal))',
    note: 'A slot retains the WAL of the whole database, not only of the outbox.',
  },
  ...refineFormula(
    postgresLoad.byCache,
    'table.pageReadsPerSecond',
    (usual) => `unless(table.deletesAtOnce, ${usual})`,
    'The key index and cleanup. Rows that are deleted on publishing never leave the cache.',
  ),
  'table.postgres.versionWrites': step(
    'pages of row versions written',
    'page/s',
    'table.updatesPerSecond * table.postgres.versionBytes / heapPageBytes',
  ),
  'table.postgres.reusedPages': step(
    'pages reused before a checkpoint',
    'page/s',
    `when(table.deletesAtOnce, table.insertsPerSecond * positive(1 - vacuumNaptime / table.checkpointInterval) * ${appended})`,
  ),
  ...refineFormula(
    postgresLoad.byCache,
    'table.pageWritesPerSecond',
    (usual) => `${usual} + table.postgres.versionWrites - table.postgres.reusedPages`,
    'Each update appends a row version. Rows that are deleted on publishing reuse their pages after each vacuum.',
  ),
  'table.postgres.writeCpu': step(
    'CPU units of the writes',
    '1',
    `${countRows('table.insertsPerSecond + table.updatesPerSecond + when(table.deletesAtOnce, table.deletesPerSecond)')} * eventWriteCpuUnits`,
  ),
  'table.postgres.toastCpu': step(
    'CPU units of TOAST chunks',
    '1',
    `${countRows('table.insertsPerSecond')} * table.postgres.toastChunks * chunkCpuUnits`,
  ),
  ...declareLoadMetric(
    'cpuUnitsPerSecond',
    'table.postgres.writeCpu + table.postgres.toastCpu + table.pollsPerSecond * (1 + table.leasesRows) * transactionCpuUnits + table.pageIo * pageCpuUnits',
    'The statements of the producer and the relay, the polls, and cleanup. One unit is a default pgbench transaction.',
  ),
});
