import { cite, type Declarations, type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

const compareWithMeasured = (estimate: string): Declarations => ({
  'table.measured.rowSizeRatio': {
    label: 'measured ÷ estimated bytes per row',
    unit: '1',
    expression: `measured.bytesPerRow / ${estimate}`,
    note: 'A ratio well above 1 suggests a stored payload or bloat.',
    source: sections.rowSize,
  },
});

const maxBytes: FigureDeclaration = {
  label: 'peak <table> size',
  unit: 'B',
  expression:
    '(table.rowSizeIncludesExpired ? table.maxRows - table.expiredRows : table.maxRows) * table.bytesPerRow * table.spaceFactor',
  note: 'The storage that the table needs at the peak rate and with a backlog, including room for a rehash or compaction.',
  source: sections.inbox,
};

/** The formulas of any table in any store. */
export const tableFigures = cite(sections.inbox, {
  'table.rows': {
    label: '<table> rows',
    unit: 'row',
    expression: 'table.insertsPerSecond * table.window',
    note: 'The rows within the retention.',
  },
  'table.bytes': {
    label: '<table> size',
    unit: 'B',
    expression: 'table.rows * table.bytesPerRow',
    note: 'The size in the steady state.',
  },
  'table.updatesPerSecond': {
    label: '<table> updates',
    unit: 'row/s',
    expression: 'table.updatesPerRow * table.insertsPerSecond',
    note: 'Updates that complete a claim, store a result, or lease or mark an event.',
  },
  'table.deletesPerSecond': {
    label: '<table> deletes',
    unit: 'row/s',
    expression: 'when(table.deletesRows, table.insertsPerSecond)',
    note: 'One delete per insert, or none with partitions or TTL.',
  },
  'table.writesPerSecond': {
    label: '<table> writes',
    unit: 'row/s',
    expression: 'table.insertsPerSecond + table.updatesPerSecond + table.deletesPerSecond',
    note: 'Inserts, updates and deletes at the mean rate.',
  },
  'table.expiredRows': step(
    'expired rows',
    'row',
    'table.insertsPerSecond * either(table.droppedPartition, table.ttlLag, table.retention.interval, noTime)',
  ),
  'table.peakRows': {
    label: 'peak <table> rows',
    unit: 'row',
    expression: 'table.rows + table.expiredRows',
    note: 'Expired rows remain until their partition is dropped, the TTL removes them or cleanup runs.',
  },
  'table.peakBytes': {
    label: '<table> size before cleanup',
    unit: 'B',
    expression: '(table.rowSizeIncludesExpired ? table.rows : table.peakRows) * table.bytesPerRow',
    note: 'Expired rows are counted once: in the row size or in the row count.',
  },
  'table.backlogRows': {
    label: '<table> rows added by an outage',
    unit: 'row',
    expression: 'table.insertsPerSecond * horizons.outage',
    note: 'The keys of a backlog are inserted late, so they also expire late.',
    isIntermediate: true,
  },
  'table.heldRows': step('rows with a backlog', 'row', 'table.peakRows + either(table.backlogRows, 0 * oneRow)'),
  'table.maxRows': {
    label: 'most <table> rows',
    unit: 'row',
    expression:
      'longest(table.heldRows, atMost(table.heldRows * workload.peakFactor, table.insertsPerSecond * oneDay))',
    note: "Rows that are kept for less than a day can all arrive at the peak rate, up to a day's traffic.",
    isIntermediate: true,
  },
  'table.maxBytes': maxBytes,
  'table.heldDays': {
    label: 'days of traffic in the <table> rows',
    unit: '1',
    expression: 'table.heldRows / (table.insertsPerSecond * oneDay)',
    note: 'The window, the wait for cleanup and a backlog, at the mean rate.',
    isIntermediate: true,
  },
  // Whole weeks come at the mean rate, the other whole days at the weekday rate, and the last part at the peak rate.
  'table.weekDays': step('days in whole weeks', '1', '7 * floor(table.heldDays / 7)'),
  'table.otherDays': step(
    'traffic of the other whole days, in mean days',
    '1',
    '(floor(table.heldDays) - table.weekDays) * shortest(workload.peakFactor, weekdayFactor)',
  ),
  'table.lastDay': step(
    'traffic of the last part of a day, in mean days',
    '1',
    'atMost((table.heldDays - floor(table.heldDays)) * workload.peakFactor, weekdayFactor)',
  ),
  'table.weekdayRows': step(
    'rows on the busiest days',
    'row',
    '(table.weekDays + atMost(table.otherDays + table.lastDay, 7)) * table.insertsPerSecond * oneDay',
  ),
  'table.weekdayBytes': {
    label: '<table> size on weekdays',
    unit: 'B',
    expression:
      'longest(table.maxBytes, table.maxBytes + (table.weekdayRows - table.maxRows) * table.bytesPerRow * table.spaceFactor)',
    note: 'The most traffic in that time: whole weeks at the mean rate, further days at that of a weekday, and the rest of a day at the peak.',
    isIntermediate: true,
  },
  'table.shortfallBytes': {
    label: 'storage added by covering every delay',
    unit: 'B',
    expression:
      'positive(window.required - table.window) * table.insertsPerSecond * table.bytesPerRow * table.spaceFactor',
    note: 'A table whose window is too short has to fit at the required window.',
  },
  'table.timeToFull': {
    label: 'time to a full disk',
    unit: 's',
    expression: 'table.freeDisk / table.growthPerSecond',
    note: 'The disk fills only if this is shorter than the window.',
  },
  'table.deadRows': {
    label: 'dead rows held by the longest transaction',
    unit: 'row',
    expression: 'table.deletesPerSecond * effect.longestTransaction',
    note: 'Deleted rows that cannot be reclaimed while the longest transaction is open.',
  },
  'table.cleanup.rowsPerRun': {
    label: 'rows due per run',
    unit: 'row',
    expression: 'table.insertsPerSecond * table.retention.interval',
    note: 'The rows that expire between two cleanup runs.',
    source: sections.cleanup,
  },
  'table.cleanup.batchesPerRun': {
    label: 'maximum batches per run',
    unit: '1',
    expression:
      'shortest(table.retention.batchesPerRun, 1 + positive(table.retention.timeBudget / table.retention.batchTime - 1))',
    note: 'Limited by the batch count and the time budget. At least one batch runs.',
    source: sections.cleanup,
  },
  'table.cleanup.fullRunTime': {
    label: 'duration of a full run',
    unit: 's',
    expression: 'table.cleanup.batchesPerRun * table.retention.batchTime',
    note: 'The next run cannot start until this one ends.',
    source: sections.cleanup,
  },
  'table.cleanup.ceilingBackToBack': {
    label: 'continuous delete rate',
    unit: 'row/s',
    expression: 'table.retention.workers * table.retention.batch / table.retention.batchTime',
    note: 'The delete rate with no pause between batches.',
    source: sections.cleanup,
  },
  'table.cleanup.fullRunRows': step(
    'rows that a full run deletes',
    'row',
    'table.retention.workers * table.retention.batch * table.cleanup.batchesPerRun',
  ),
  'table.cleanup.ceiling': {
    label: 'cleanup capacity',
    unit: 'row/s',
    expression:
      'either(table.cleanup.fullRunRows / longest(table.retention.interval, table.cleanup.fullRunTime), table.cleanup.ceilingBackToBack)',
    note: 'The highest sustained delete rate. It must exceed the insert rate.',
    source: sections.cleanup,
  },
  'table.cleanup.utilisation': {
    label: 'cleanup utilization',
    unit: 'share',
    expression: 'table.insertsPerSecond / table.cleanup.ceiling',
    note: 'The insert rate divided by the cleanup capacity. Above 100% the table grows without limit.',
    source: sections.cleanup,
  },
  ...compareWithMeasured('table.bytesPerRow'),
});

/** For a stated row size, or a store without a size model. */
export const statedSizeFigures: Declarations = {
  'table.maxBytes': maxBytes,
  'table.bytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'table.rowSize',
    note: 'The size of one row, including its index entries.',
    source: sections.inbox,
  },
  'table.itemSize': {
    label: 'item size',
    unit: 'B/row',
    expression: 'table.bytesPerRow',
    note: 'The size of one row, for comparison with the item size limit of the store.',
    source: sections.rowSize,
  },
  'table.growthPerSecond': {
    label: 'growth while the window fills',
    unit: 'B/s',
    expression: 'table.insertsPerSecond * table.bytesPerRow',
    note: 'No rows are removed until the first one expires.',
    source: sections.inbox,
  },
};

/** For declared columns in a store without a size model. */
export const columnSizeFigures: Declarations = {
  'table.bytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'longest(table.rowSize, table.leastRowSize)',
    note: 'A row is no smaller than its columns.',
    source: sections.rowSize,
  },
};

/**
 * Replaces the estimated row size with the size measured in the running table. The estimate remains available as the
 * "lean" size: that of a table with only the declared columns and indexes, and no unusual bloat.
 */
export const declareMeasuredSize = (estimate: FigureDeclaration): Declarations => ({
  'table.measuredRow': step(
    'measured row with an added index',
    'B/row',
    'measured.bytesPerRow + measured.addedBytesPerRow',
  ),
  'table.leanBytesPerRow': { ...estimate, label: 'bytes per row of a lean table' },
  'table.bytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression:
      'table.leanBytesPerRow * capped(table.measuredRow / inbox.leanBytesPerRow) + positive(table.measuredRow - inbox.leanBytesPerRow)',
    note: 'The measured size. What the rows hold beyond the estimate is kept in every other layout too.',
    source: sections.rowSize,
  },
  'table.leanBytes': {
    label: '<table> size if lean',
    unit: 'B',
    expression: 'table.rows * table.leanBytesPerRow',
    note: 'The size with only the declared columns and indexes, and no unusual bloat.',
    source: sections.inbox,
  },
  ...compareWithMeasured('table.leanBytesPerRow'),
});

/** For a table that cannot exist in this profile, and is sized only for comparison. */
export const comparisonFigures: Declarations = {
  'table.bytesPerRow': {
    label: 'bytes per row',
    unit: 'B/row',
    expression: 'ifGiven(table.insertsPerSecond, inbox.bytesPerRow)',
    note: 'The row size of the inbox.',
    source: sections.inbox,
  },
};
