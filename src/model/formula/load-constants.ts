import type { Constant } from './store-constants.ts';

const measured = 'measured on PostgreSQL 18';

const onOutbox = 'measured on PostgreSQL 15';

/** One CPU unit is the server CPU time of one default pgbench transaction. */
export const loadConstants = {
  oneSecond: { value: 1, unit: 's', note: 'one second' },
  usualCpuSpeed: { value: 1000, unit: '1', note: 'pgbench transactions per second and vCPU, from published results' },
  fastCpuSpeed: { value: 1500, unit: '1', note: 'the high end of those results' },
  slowCpuSpeed: { value: 500, unit: '1', note: 'the low end of those results' },
  calibratedCpuError: { value: 1.3, unit: '1', note: 'the factor by which a calibrated CPU estimate can be off' },
  usualUtilization: { value: 0.7, unit: 'share', note: 'the default target utilization' },
  localFlush: { value: 0.001, unit: 's', note: 'a commit on network storage' },
  standbyFlush: { value: 0.003, unit: 's', note: 'a commit that waits for a standby in another zone' },
  flushBytes: { value: 8192, unit: 'B', note: 'the smallest write of a log flush' },
  batchedMessageTime: {
    value: 0.000_2,
    unit: 's',
    note: 'time that one more message adds to a transaction: the CPU time of its effect and its key',
  },
  usualPollInterval: { value: 1, unit: 's', note: 'the time between two polls of a relay whose batches are not full' },
  pagesPerVacuumRead: { value: 16, unit: '1', note: 'vacuum reads sequentially, 128 KiB at a time' },
  shardCommands: { value: 100_000, unit: '1', note: 'commands per second of one Redis shard, a reference value' },
  partitionWriteUnits: { value: 1000, unit: '1', note: 'write units per second of one DynamoDB partition' },
  tableWriteUnits: { value: 40_000, unit: '1', note: 'default quota of write units per second of a DynamoDB table' },

  effectCpuUnits: { value: 0.08, unit: '1', note: `CPU units of a one-row update, ${measured}` },
  transactionCpuUnits: { value: 0.38, unit: '1', note: `CPU units of a transaction and its commit, ${measured}` },
  keyCpuUnits: { value: 0.1, unit: '1', note: `CPU units to insert and remove a key, ${measured}` },
  statementCpuUnits: { value: 0.05, unit: '1', note: `CPU units of the first key of a transaction, ${measured}` },
  offsetCpuUnits: { value: 0.12, unit: '1', note: `CPU units of an offset update, ${measured}` },
  pageCpuUnits: { value: 0.08, unit: '1', note: `CPU units to read or write a page, ${measured}` },
  walEffectBytes: { value: 87, unit: 'B/row', note: `WAL of a one-row update, ${measured}` },
  walTransactionBytes: { value: 100, unit: 'B/row', note: `further WAL of its transaction, ${measured}` },
  walOffsetBytes: { value: 90, unit: 'B/row', note: `WAL of an offset update without the commit, ${measured}` },
  walChunkBytes: { value: 127, unit: 'B/row', note: 'the heap and index records of a TOAST chunk, without its data' },
  freshImageBytes: { value: 5800, unit: 'B/page', note: `full-page image of an index without deletes, ${measured}` },
  agedImageBytes: { value: 5200, unit: 'B/page', note: `full-page image of an index with deletes, ${measured}` },
  cleanupEntryBytes: { value: 23, unit: 'B/row', note: `an entry of the cleanup index, ${measured}` },
  eventWriteCpuUnits: { value: 0.12, unit: '1', note: `CPU units to insert, mark or delete an event, ${onOutbox}` },
  chunkCpuUnits: { value: 0.02, unit: '1', note: `CPU units to write, read and delete a TOAST chunk, ${onOutbox}` },
  walLockBytes: { value: 56, unit: 'B/row', note: 'the record of a row lock (PostgreSQL WAL format)' },
  walUpdateBytes: { value: 230, unit: 'B/row', note: 'the headers, lock and index entries of a non-HOT update' },
  toastedEventBytes: { value: 160, unit: 'B/row', note: 'an outbox row whose payload is in TOAST storage' },
  consumerOutboxRowBytes: {
    value: 200,
    unit: 'B/row',
    note: 'a row of a consumer outbox without its payload, assumed',
  },
  indexVacuumShare: { value: 0.02, unit: 'share', note: 'below this fraction of dead rows, vacuum skips the indexes' },
} as const satisfies Record<string, Constant>;
