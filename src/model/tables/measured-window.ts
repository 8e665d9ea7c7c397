import { constants } from '../formula/constants.ts';
import { readOptionalChoice, findOwningLibrary, type Profile, quantity } from '../inputs/profile.ts';
import { inboxCleanup, partitionLength } from './inbox.ts';
import { keepsKeysForever } from './uncleaned.ts';

/** The input with the window of the table that runs today. */
export const findWindowInput = (profile: Profile): 'inbox.window' | 'inbox.shortWindow.length' =>
  readOptionalChoice(profile, 'practices.reliesOn') === 'stored-position' ? 'inbox.shortWindow.length' : 'inbox.window';

/** Whether the user has a table, and nothing says how long it keeps its rows. The window of a preset is not theirs. */
export const isCleanupUnknown = (profile: Profile): boolean =>
  profile.inputs.has('inbox.table.columns') &&
  findOwningLibrary(profile) === undefined &&
  !keepsKeysForever(profile) &&
  [findWindowInput(profile), 'inbox.rowRetention'].every((path) =>
    ['default', 'preset'].includes(profile.inputs.get(path)?.origin.kind ?? 'default'),
  );

/** A few deletes are no cleanup, because a consumer may remove the key of a message that failed. */
export const showsCleanup = (deletedRows: number, rows: number): boolean => deletedRows > rows / 10;

/** Allows for the sampling error of database statistics. */
const tolerance = 0.05;

/** Compares the measured retention with the stated window plus one cleanup period. */
export function judgeCleanup(profile: Profile): 'behind' | 'keeps-up' | 'shorter' | 'stopped' | undefined {
  const retention = quantity(profile, 'inbox.measured.retention');
  if (retention === undefined || keepsKeysForever(profile)) return undefined;
  const path = findWindowInput(profile);
  const stated = profile.inputs.get(path)?.isMeasured === true ? undefined : quantity(profile, path);
  const window = quantity(profile, 'inbox.rowRetention') ?? stated;
  if (window === undefined) return undefined;
  const period =
    inboxCleanup(profile) === 'drop-partitions'
      ? partitionLength(profile)
      : (quantity(profile, 'inbox.retention.interval') ?? 0);
  const slack = path === 'inbox.window' ? period : window * constants.narrowPartition.value;
  const longest = window * (1 + tolerance) + slack;
  if (retention > longest) return 'behind';
  if ((quantity(profile, 'inbox.measured.idleTime') ?? 0) > longest) return 'stopped';
  return retention < window * (1 - tolerance) ? 'shorter' : 'keeps-up';
}
