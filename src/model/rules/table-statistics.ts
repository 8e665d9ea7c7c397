import { printEstimate } from '../../units/index.ts';
import type { Library } from '../inputs/library.ts';
import { findWindowInput, isCleanupUnknown, judgeCleanup, showsCleanup } from '../tables/measured-window.ts';
import { type Profile, quantity } from '../inputs/profile.ts';
import type { Rule } from './rule.ts';

function describeRetention(profile: Profile): string {
  const target = profile.inputs.has('inbox.rowRetention')
    ? 'row retention is {inbox.rowRetention}'
    : `dedup window is {${findWindowInput(profile)}}`;
  return `The table holds {inbox.measured.retention} of rows, and the ${target}.`;
}

const describeSize = ({ inputs }: Profile): string =>
  inputs.has('inbox.measured.rows') && inputs.has('inbox.measured.bytes')
    ? ' It has {inbox.measured.rows} in {inbox.measured.bytes}.'
    : '';

function describeDisk(profile: Profile): string {
  const read = (name: 'insertRate' | 'bytes' | 'rows'): number =>
    quantity(profile, `inbox.measured.${name}`) ?? Number.NaN;
  const growth = (read('insertRate') * read('bytes')) / read('rows');
  if (!(growth > 0)) return '';
  const free = quantity(profile, 'inbox.freeDisk');
  const full =
    free === undefined ? '' : `, and the {inbox.freeDisk} of free disk is full in ${printEstimate(free / growth, 's')}`;
  return ` If no rows are removed, it grows by ${printEstimate(growth * 86_400, 'B')} per day${full}.`;
}

function describeDefault({ section, defaults }: Library): string {
  if (section === 'outbox') return 'removes no duplicates';
  const window = defaults['inbox.window'];
  return window === undefined ? 'never cleans it' : `keeps keys for ${window} by default`;
}

export const tableStatisticsRules: readonly Rule[] = [
  {
    id: 'table.cleanup-unknown',
    level: 'warning',
    when: 'A table was read, but its cleanup was not. Unless a known library creates that table, this is a note.',
    why: 'The table may keep its keys for minutes or forever, and not for the window of the plan.',
    check: ({ profile }) => {
      const { likelyLibrary: library } = profile;
      if (library !== undefined) {
        return {
          level: library.section === 'outbox' || isCleanupUnknown(profile) ? 'warning' : 'info',
          message: `A table that was read looks like that of ${library.name}, which ${describeDefault(library)}.`,
          advice: `Plan with --library ${library.id}.`,
        };
      }
      if (!isCleanupUnknown(profile)) return undefined;
      return {
        level: 'info',
        message: 'The definition of the table does not show how long it keeps its rows.',
        advice: `Set ${findWindowInput(profile)} to the retention of your cleanup, or practices.expiry to none if there is none.`,
      };
    },
  },
  {
    id: 'table.window-measured',
    level: 'warning',
    needsConsumer: true,
    when: 'No window is stated, so the retention of the running table is used. Unless its statistics show few or no deletes, this is a note.',
    why: 'A table that is still filling, or has no cleanup, outgrows a plan that uses its present retention.',
    check: ({ profile }) => {
      const path = findWindowInput(profile);
      if (profile.inputs.get(path)?.isMeasured !== true) return undefined;
      const deleted = quantity(profile, 'inbox.measured.deletedRows');
      const hasFewDeletes =
        deleted !== undefined && !showsCleanup(deleted, quantity(profile, 'inbox.measured.rows') ?? 0);
      const doubt = hasFewDeletes
        ? ` The statistics show ${deleted === 0 ? 'no deletes' : 'only {inbox.measured.deletedRows} deleted'}, so the table may still be filling, or have no cleanup.`
        : '';
      return {
        level: hasFewDeletes ? 'warning' : 'info',
        message: `The dedup window is taken from the table, which holds {${path}} of rows.${doubt}${describeDisk(profile)}`,
        advice: `Set ${path} to the retention of your cleanup job, to check that the job keeps up.${hasFewDeletes ? ' If there is none, set practices.expiry to none.' : ''}`,
      };
    },
  },
  {
    id: 'table.cleanup-behind',
    level: 'warning',
    needsConsumer: true,
    when: 'The running table holds rows that cleanup should have removed.',
    why: 'The table outgrows its plan and may fill the disk.',
    check: ({ profile }) =>
      judgeCleanup(profile) === 'behind'
        ? {
            message: `Cleanup does not keep up. ${describeRetention(profile)}${describeDisk(profile)}`,
            advice:
              'Check that cleanup runs and deletes faster than rows arrive. If this retention is intended, set inbox.window to it.',
          }
        : undefined,
  },
  {
    id: 'table.inactive',
    level: 'warning',
    needsConsumer: true,
    when: 'Even the newest row of the running table is older than the dedup window.',
    why: 'Consumers may no longer write to the table, so it says nothing about present traffic or cleanup.',
    check: ({ profile }) =>
      judgeCleanup(profile) === 'stopped'
        ? {
            message: `Every row is at least {inbox.measured.idleTime} old, so neither inserts nor cleanup run. ${describeRetention(profile)}`,
            advice: 'Check that this is the table and the database that your consumers use.',
          }
        : undefined,
  },
  {
    id: 'table.cleanup-keeps-up',
    level: 'info',
    needsConsumer: true,
    when: 'The retention of the running table matches the dedup window.',
    why: 'The table stays at its size while cleanup runs and the throughput is constant.',
    check: ({ profile }) =>
      judgeCleanup(profile) === 'keeps-up'
        ? {
            message: `Cleanup keeps up. ${describeRetention(profile)}${describeSize(profile)}${describeDisk(profile)}`,
            advice: 'Alert on the age of the oldest row to notice if cleanup stops.',
          }
        : undefined,
  },
  {
    id: 'table.retention-below-window',
    level: 'warning',
    needsConsumer: true,
    when: 'The running table holds less than one dedup window of rows.',
    why: 'A duplicate that arrives after its row was removed is applied again.',
    check: ({ profile }) =>
      judgeCleanup(profile) === 'shorter'
        ? {
            message: `The table is still filling, or cleanup removes rows early. ${describeRetention(profile)}${describeDisk(profile)}`,
            advice: 'Unless the table is new, make the cleanup job and inbox.window agree.',
          }
        : undefined,
  },
];
