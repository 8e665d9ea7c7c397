import { cite } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { applies, type DerivedInput, type Profile } from '../inputs/profile.ts';

/** The duration and backlog of the delete job. */
export const cleanupFigures = cite(sections.cleanup, {
  'cleanup.cycleTime': {
    label: 'duration of a normal run',
    unit: 's',
    expression:
      'inbox.retention.batchTime * shortest(cleanup.batchesPerRun, 1 + positive(cleanup.rowsPerRun / (inbox.retention.workers * inbox.retention.batch) - 1))',
    note: 'The time to delete the rows that are due. It must not exceed the interval.',
  },
  'cleanup.backlog': {
    label: 'cleanup backlog',
    unit: 'row',
    expression: 'positive(inbox.rowsToday - inbox.rows)',
    note: 'The current rows in excess of the steady state.',
  },
  'cleanup.drainTime': {
    label: 'time to delete the backlog',
    unit: 's',
    expression: 'cleanup.backlog / positive(cleanup.ceiling - inbox.insertsPerSecond)',
    note: 'The backlog shrinks at the cleanup capacity minus the insert rate.',
  },
  'cleanup.speedNeeded': {
    label: 'delete rate needed during a run',
    unit: 'row/s',
    expression: 'inbox.retention.batch * inbox.retention.batchesPerRun / inbox.retention.timeBudget',
    note: 'The rate at which one worker reaches its batch limit within the time budget.',
  },
});

/** The recorded runs of the delete job, and the effect of an outage. */
export const cleanupRuns = cite(sections.cleanup, {
  'cleanup.left': {
    label: 'expired rows remaining',
    unit: 'row',
    expression: 'positive(inbox.retention.due - inbox.retention.deletedTotal)',
    note: 'Rows that had expired before the first recorded run and remain after the last.',
  },
  'cleanup.leftShare': {
    label: 'fraction of expired rows remaining',
    unit: 'share',
    expression: 'cleanup.left / inbox.retention.due',
    note: 'The fraction of expired rows that the recorded runs did not delete.',
  },
  'cleanup.runRatio': {
    label: 'last run ÷ previous run',
    unit: '1',
    expression: 'inbox.retention.deletedLast / inbox.retention.deletedBefore',
    note: 'Below 1, each run deletes fewer rows than the previous one.',
  },
  'cleanup.stillToCome': {
    label: 'rows that future runs will delete',
    unit: 'row',
    expression: 'inbox.retention.deletedLast * cleanup.runRatio / positive(1 - cleanup.runRatio)',
    note: 'The sum of a geometric series, assuming that runs keep shrinking by the same ratio.',
  },
  'cleanup.lastRate': {
    label: 'daily deletes at the rate of the last run',
    unit: 'row/day',
    expression: 'inbox.retention.deletedLast / inbox.retention.interval * secondsPerDay',
    note: 'Assumes that every run deletes as many rows as the last one.',
  },
  'cleanup.insertsPerDay': {
    label: 'rows that expire per day',
    unit: 'row/day',
    expression: 'inbox.insertsPerSecond * secondsPerDay',
    note: 'In the steady state, rows expire as fast as they are inserted.',
  },
  'cleanup.outageRows': {
    label: 'extra rows after a cleanup outage',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * inbox.retention.outage',
    note: 'Expired rows that accumulate while the cleanup is stopped.',
  },
  'cleanup.outageBytes': {
    label: 'extra storage after a cleanup outage',
    unit: 'B',
    expression: 'cleanup.outageRows * inbox.bytesPerRow',
    note: 'Keep this much disk free. Most stores do not release the space afterwards.',
  },
  'cleanup.outageDrainTime': {
    label: 'recovery time after a cleanup outage',
    unit: 's',
    expression: 'cleanup.outageRows / positive(cleanup.ceiling - inbox.insertsPerSecond)',
    note: 'The backlog shrinks at the cleanup capacity minus the insert rate.',
  },
});

const deletedRows = 'inbox.retention.deletedPerRun';

/** Numbers about the rows that the last runs of the cleanup deleted. */
export const cleanupInputs = {
  'inbox.retention.deletedTotal': {
    label: 'rows deleted by all runs',
    unit: 'row',
    note: 'The sum of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => {
      const runs = deletedPerRun(profile);
      return runs.length === 0 ? Number.NaN : runs.reduce((all, rows) => all + rows, 0);
    },
  },
  'inbox.retention.deletedBefore': {
    label: 'rows deleted by the previous run',
    unit: 'row',
    note: 'The second-to-last entry of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => deletedPerRun(profile).at(-2) ?? Number.NaN,
  },
  'inbox.retention.deletedLast': {
    label: 'rows deleted by the last run',
    unit: 'row',
    note: 'The last entry of inbox.retention.deletedPerRun.',
    from: [deletedRows],
    value: (profile) => deletedPerRun(profile).at(-1) ?? Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;

function deletedPerRun(profile: Profile): readonly number[] {
  const value = applies(profile, deletedRows) ? profile.inputs.get(deletedRows)?.value : undefined;
  return typeof value === 'object' ? value.filter((item) => typeof item === 'number') : [];
}
