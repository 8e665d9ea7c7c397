import type { Constant } from './store-constants.ts';

const mysql = 'measured on MySQL 9.6';
const mariadb = 'measured on MariaDB 10.11';
const both = `${mysql} and MariaDB 10.11`;

/** The write load of InnoDB, with a binary log in row format. */
export const innodbConstants = {
  redoInsertBytes: { value: 22, unit: 'B/row', note: `redo of an insert without its row and key, ${both}` },
  redoDeleteBytes: { value: 130, unit: 'B/row', note: `redo of a delete and its purge without the key, ${both}` },
  redoUpdateBytes: { value: 130, unit: 'B/row', note: `redo of an offset update without the commit, ${both}` },
  redoEffectBytes: { value: 80, unit: 'B/row', note: `redo of a one-row update, ${both}` },
  mysqlCommitBytes: { value: 510, unit: 'B/row', note: `further redo of its transaction, ${mysql}` },
  mariadbCommitBytes: { value: 180, unit: 'B/row', note: `further redo of its transaction, ${mariadb}` },
  mysqlInsertUndoBytes: { value: 235, unit: 'B/row', note: `redo of a transaction's undo log for inserts, ${mysql}` },
  innodbLongestRecord: { value: 8126, unit: 'B/row', note: 'the longest record that stays in its page (InnoDB)' },
  innodbSplitCopies: { value: 0.85, unit: '1', note: `copies of a row that page splits log, ${both}` },
  innodbMergeCopies: { value: 1.5, unit: '1', note: `further copies once deletes merge pages, ${both}` },
  innodbMergedBytes: { value: 280, unit: 'B/row', note: `pages with longer rows merge less often, ${both}` },
  mysqlOffPageBytes: { value: 3000, unit: 'B/row', note: `redo of the index in an overflow page, ${mysql}` },
  innodbUpdateCopies: { value: 1.2, unit: '1', note: `copies of an outbox row that its update logs, ${mysql}` },
  innodbPagesPerChange: {
    value: 1.1,
    unit: '1',
    note: `pages that an insert or delete changes, including the neighbors in splits and merges, ${both}`,
  },
  mysqlRedoShare: { value: 0.1, unit: 'share', note: `redo capacity in use with adaptive flushing, ${mysql}` },
  mariadbRedoShare: { value: 0.7, unit: 'share', note: `redo capacity in use with adaptive flushing, ${mariadb}` },
  mysqlDirtyShare: { value: 0.9, unit: 'share', note: 'default of innodb_max_dirty_pages_pct' },
  mariadbDirtyShare: { value: 0.75, unit: 'share', note: `fraction of a full cache that stays dirty, ${mariadb}` },
  redoPerVcpu: {
    value: 2 ** 29,
    unit: 'B',
    note: 'default redo capacity per vCPU of RDS for MySQL 8.4, up to 32 vCPUs',
  },
  bufferPoolPerVcpu: { value: 6 * 2 ** 30, unit: 'B', note: 'buffer pool per vCPU of a memory-optimized instance' },

  // One CPU unit is the server CPU time of one default pgbench transaction.
  innodbCommitCpuUnits: { value: 0.48, unit: '1', note: `CPU units of a transaction and its commit, ${both}` },
  innodbEffectCpuUnits: { value: 0.16, unit: '1', note: `CPU units of a one-row update, ${mariadb}` },
  innodbInsertCpuUnits: { value: 0.15, unit: '1', note: `CPU units to insert a key, ${mariadb}` },
  innodbDeleteCpuUnits: { value: 0.04, unit: '1', note: `CPU units to delete and purge a key, ${mariadb}` },
  innodbUpdateCpuUnits: { value: 0.24, unit: '1', note: `CPU units of an offset update, ${mariadb}` },
  innodbLockCpuUnits: { value: 0.1, unit: '1', note: `CPU units for a relay to read and lock a row, ${mysql}` },
  innodbPageCpuUnits: { value: 0.06, unit: '1', note: `CPU units to read or write a page, ${mariadb}` },
  mysqlCpuFactor: { value: 1.6, unit: '1', note: `CPU time of that work relative to MariaDB, ${mysql}` },
} as const satisfies Record<string, Constant>;
