// oxlint-disable-next-line no-restricted-imports -- The thresholds import nothing, so this makes no cycle.
import { smallDedupTable, smallUniqueKey } from '../recommend/thresholds.ts';
import { innodbConstants } from './innodb-constants.ts';
import { loadConstants } from './load-constants.ts';
import { type Constant, storeConstants } from './store-constants.ts';

export const constants = {
  absent: { value: Number.NaN, unit: '1', note: 'no value, because the formula does not apply' },
  secondsPerDay: { value: 86_400, unit: 's/day', note: 'seconds in a day' },
  oneYear: { value: 365 * 86_400, unit: 's', note: 'the time for which a table without cleanup is sized' },
  oneDay: { value: 86_400, unit: 's', note: 'a window of 24 h' },
  oneHour: { value: 3600, unit: 's', note: 'an hour' },
  oneMinute: { value: 60, unit: 's', note: 'one minute' },
  usualWindow: { value: 604_800, unit: 's', note: 'the shortest dedup window that the planner chooses' },
  assumedResendDelay: { value: 86_400, unit: 's', note: 'how long callers are assumed to resend a message' },
  assumedRetryDelay: { value: 120, unit: 's', note: 'how long a producer is assumed to retry a send' },
  assumedCommitTime: { value: 0.005, unit: 's', note: 'how long a commit and the next poll are assumed to take' },
  noTime: { value: 0, unit: 's', note: 'no delay' },
  noneLost: { value: 0, unit: 'msg/day', note: 'no messages are lost' },
  oneMessage: { value: 1, unit: 'msg', note: 'one message' },
  rowPerMessage: { value: 1, unit: 'row/msg', note: 'an inbox has one row per message and handler' },
  rowPerPartition: { value: 1, unit: 'row/partition', note: 'stored offsets need one row per partition and handler' },
  ln2: { value: Math.LN2, unit: '1', note: 'the natural logarithm of 2' },
  messagePerPartition: { value: 1, unit: 'msg/partition', note: 'one message of a partition' },
  narrowPartition: {
    value: 0.1,
    unit: 'share',
    note: 'cleanup interval or partition length of the dedup table, as a fraction of its window',
  },
  indexEntryOverhead: { value: 15, unit: 'B/row', note: 'header, row pointer and padding of a B-tree entry' },
  randomIndexFill: { value: 0.69, unit: 'share', note: 'mean fill of B-tree pages under random inserts, ln 2' },
  smallDedupTable: { value: smallDedupTable, unit: 'share', note: 'size limit of a dedup table, relative to an inbox' },
  smallUniqueKey: { value: smallUniqueKey.bytes, unit: 'B', note: 'size limit of a small unique key' },
  smallUniqueKeyRate: { value: smallUniqueKey.insertRate, unit: 'row/s', note: 'insert limit of a small unique key' },
  weekdayFactor: {
    value: 1.25,
    unit: '1',
    note: 'assumed traffic of a weekday relative to the weekly mean, with weekends at 30% of a weekday',
  },
  windowMargin: {
    value: 0.2,
    unit: 'share',
    note: 'margin of the short dedup window over the longest resend delay, for time in transit and clock error',
  },
  fastStatement: {
    value: 0.000_05,
    unit: 's',
    note: 'time that one dedup statement adds, low end, assumed for an idle local server',
  },
  slowStatement: {
    value: 0.000_7,
    unit: 's',
    note: 'time that one dedup statement adds, high end, measured on PostgreSQL 15 over loopback',
  },
  busyHostDelay: {
    value: 0.002_3,
    unit: 's',
    note: 'further delay per transaction, measured on PostgreSQL 15 with saturated CPUs',
  },
  inboxRateLow: {
    value: 0.31,
    unit: 'share',
    note: 'relative throughput of a single-row update with an inbox insert, low end, measured on PostgreSQL 15 and 18',
  },
  inboxRateHigh: {
    value: 0.76,
    unit: 'share',
    note: 'relative throughput of a single-row update with an inbox insert, high end, measured on PostgreSQL 15 and 18',
  },
  positionRateLow: {
    value: 0.79,
    unit: 'share',
    note: 'relative throughput of a single-row update with an offset update, low end, measured on PostgreSQL 15 and 18',
  },
  positionRateHigh: {
    value: 0.95,
    unit: 'share',
    note: 'relative throughput of a single-row update with an offset update, high end, measured on PostgreSQL 15 and 18',
  },
  ...storeConstants,
  ...loadConstants,
  ...innodbConstants,
} as const satisfies Record<string, Constant>;
