import type { FigureDeclaration } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/** Cleanup: will the deletes keep up? */
export const cleanup = {
  'cleanup.rowsPerRun': {
    label: 'rows due per run',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * inbox.retention.interval',
    note: 'The rows that expire between two cleanup runs.',
    source: sections.cleanup,
  },
  'cleanup.batchesPerRun': {
    label: 'maximum batches per run',
    unit: '1',
    expression:
      'shortest(inbox.retention.batchesPerRun, 1 + positive(inbox.retention.timeBudget / inbox.retention.batchTime - 1))',
    note: 'Limited by the batch count and the time budget. At least one batch runs.',
    source: sections.cleanup,
  },
  'cleanup.fullRunTime': {
    label: 'duration of a full run',
    unit: 's',
    expression: 'cleanup.batchesPerRun * inbox.retention.batchTime',
    note: 'The next run cannot start until this one ends.',
    source: sections.cleanup,
  },
  'cleanup.ceilingBackToBack': {
    label: 'continuous delete rate',
    unit: 'row/s',
    expression: 'inbox.retention.workers * inbox.retention.batch / inbox.retention.batchTime',
    note: 'The delete rate with no pause between batches.',
    source: sections.cleanup,
  },
  'cleanup.ceiling': {
    label: 'cleanup capacity',
    unit: 'row/s',
    expression:
      'either(inbox.retention.workers * inbox.retention.batch * cleanup.batchesPerRun / longest(inbox.retention.interval, cleanup.fullRunTime), cleanup.ceilingBackToBack)',
    note: 'The highest sustained delete rate. It must exceed the insert rate.',
    source: sections.cleanup,
  },
  'cleanup.utilisation': {
    label: 'cleanup utilisation',
    unit: 'share',
    expression: 'inbox.insertsPerSecond / cleanup.ceiling',
    note: 'The insert rate divided by the cleanup capacity. Above 100% the table grows without limit.',
    source: sections.cleanup,
  },
  'cleanup.cycleTime': {
    label: 'duration of a normal run',
    unit: 's',
    expression:
      'inbox.retention.batchTime * shortest(cleanup.batchesPerRun, 1 + positive(cleanup.rowsPerRun / (inbox.retention.workers * inbox.retention.batch) - 1))',
    note: 'The time to delete the rows that are due. It must not exceed the interval.',
    source: sections.cleanup,
  },
  'cleanup.backlog': {
    label: 'cleanup backlog',
    unit: 'row',
    expression: 'positive(inbox.rowsToday - inbox.rows)',
    note: 'The current rows in excess of the steady state.',
    source: sections.cleanup,
  },
  'cleanup.drainTime': {
    label: 'time to delete the backlog',
    unit: 's',
    expression: 'cleanup.backlog / positive(cleanup.ceiling - inbox.insertsPerSecond)',
    note: 'The backlog shrinks at the cleanup capacity minus the insert rate.',
    source: sections.cleanup,
  },
  'cleanup.speedNeeded': {
    label: 'delete rate needed during a run',
    unit: 'row/s',
    expression: 'inbox.retention.batch * inbox.retention.batchesPerRun / inbox.retention.timeBudget',
    note: 'The rate at which one worker reaches its batch limit within the time budget.',
    source: sections.cleanup,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** Cleanup as it ran: do its runs come to an end, and what does an outage of it cost? */
export const cleanupRuns = {
  'cleanup.left': {
    label: 'expired rows remaining',
    unit: 'row',
    expression: 'positive(inbox.retention.due - inbox.retention.deletedTotal)',
    note: 'Rows that had expired before the first recorded run and remain after the last.',
    source: sections.cleanup,
  },
  'cleanup.leftShare': {
    label: 'fraction of expired rows remaining',
    unit: 'share',
    expression: 'cleanup.left / inbox.retention.due',
    note: 'The fraction of expired rows that the recorded runs did not delete.',
    source: sections.cleanup,
  },
  'cleanup.runRatio': {
    label: 'last run ÷ previous run',
    unit: '1',
    expression: 'inbox.retention.deletedLast / inbox.retention.deletedBefore',
    note: 'Below 1, each run deletes fewer rows than the previous one.',
    source: sections.cleanup,
  },
  'cleanup.stillToCome': {
    label: 'rows that future runs will delete',
    unit: 'row',
    expression: 'inbox.retention.deletedLast * cleanup.runRatio / positive(1 - cleanup.runRatio)',
    note: 'The sum of a geometric series, assuming that runs keep shrinking by the same ratio.',
    source: sections.cleanup,
  },
  'cleanup.lastRate': {
    label: 'daily deletes at the rate of the last run',
    unit: 'row/day',
    expression: 'inbox.retention.deletedLast / inbox.retention.interval * secondsPerDay',
    note: 'Assumes that every run deletes as many rows as the last one.',
    source: sections.cleanup,
  },
  'cleanup.insertsPerDay': {
    label: 'rows that expire per day',
    unit: 'row/day',
    expression: 'inbox.insertsPerSecond * secondsPerDay',
    note: 'In the steady state, rows expire as fast as they are inserted.',
    source: sections.cleanup,
  },
  'cleanup.outageRows': {
    label: 'extra rows after a cleanup outage',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * inbox.retention.outage',
    note: 'Expired rows that accumulate while the cleanup is stopped.',
    source: sections.cleanup,
  },
  'cleanup.outageBytes': {
    label: 'extra storage after a cleanup outage',
    unit: 'B',
    expression: 'cleanup.outageRows * inbox.bytesPerRow',
    note: 'Keep this much disk free. Most stores do not release the space afterwards.',
    source: sections.cleanup,
  },
  'cleanup.outageDrainTime': {
    label: 'recovery time after a cleanup outage',
    unit: 's',
    expression: 'cleanup.outageRows / positive(cleanup.ceiling - inbox.insertsPerSecond)',
    note: 'The backlog shrinks at the cleanup capacity minus the insert rate.',
    source: sections.cleanup,
  },
} as const satisfies Record<string, FigureDeclaration>;
