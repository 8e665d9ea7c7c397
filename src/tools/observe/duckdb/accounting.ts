import type { SkipReason } from '../document.ts';
import { InputError } from '../../../errors/input-error.ts';
import { sumOf } from '../bursts.ts';
import { assumedUtcNote, printCount } from '../notes.ts';
import type { SummaryRow } from '../summary.ts';
import { isReadable, recordStatus } from './record-status.ts';
import type { StagedGroup } from './stage.ts';

/** Which records of the user's event log `observe` can use as events, and why it skips the others. */
export interface Accounting {
  /** A SQL condition that selects the usable records by their `status` column, which holds a `recordStatus` code. */
  readonly isEvent: string;
  /** The number of skipped records for each reason. */
  readonly skipped: readonly SummaryRow[];
  readonly notes: readonly string[];
}

/**
 * If some timestamps have a UTC offset, records without one are skipped as damaged, up to this fraction of the former.
 * More than that requires `--zone`.
 */
const maxStrayLocalTimes = 0.01;

const epochUnits = ['seconds', 'milliseconds', 'microseconds', 'nanoseconds'] as const;

/**
 * @param counts records by status
 * @throws InputError if the time zone of some records is unknown.
 */
export function accountForRecords(
  counts: ReadonlyMap<number, number>,
  groups: readonly StagedGroup[],
  zone: string | undefined,
): Accounting {
  const count = (status: keyof typeof recordStatus): number => counts.get(recordStatus[status]) ?? 0;
  const requireZone = (message: string): InputError =>
    new InputError([
      {
        place: '--time',
        message,
        expected: '--zone with the time zone of these timestamps',
        example: '--zone Europe/London',
      },
    ]);
  if (count('ambiguousZone') > 0) {
    throw requireZone(
      `ambiguous time zone abbreviation (such as BST, CST or IST) in ${printCount(count('ambiguousZone'), 'timestamp')}`,
    );
  }
  const strays = zone === undefined && count('zoned') > 0 ? count('local') : 0;
  if (strays > Math.max(1, maxStrayLocalTimes * count('zoned'))) {
    throw requireZone(`${printCount(strays, 'timestamp')} have no UTC offset, but the others do`);
  }
  const skipped: Partial<Record<SkipReason, number>> = {
    preamble: sumOf(groups.map(({ skippedLines }) => skippedLines.preamble)),
    malformed: sumOf(groups.map(({ skippedLines }) => skippedLines.malformed)) + count('malformed'),
    filtered: count('filtered'),
    'no-key': count('noKey'),
    'no-time': count('noTime'),
    'no-zone': strays,
    'implausible-time': count('implausibleTime'),
  };
  const units = epochUnits
    .filter((unit) => count(unit) > 0)
    .map((unit, _, all) => (all.length === 1 ? unit : `${unit} (${printCount(count(unit), 'event')})`));
  return {
    isEvent: strays === 0 ? isReadable : `${isReadable} AND status <> ${recordStatus.local}`,
    skipped: Object.entries(skipped).map(([kind, events]) => ({ part: 'skipped', kind, events })),
    notes: [
      zone === undefined && count('local') > strays && assumedUtcNote,
      units.length > 0 && `Numeric timestamps were read as ${units.join(' and ')} since 1970.`,
      count('ticks') > 0 && 'Numeric timestamps were read as .NET ticks in UTC.',
    ].filter((note) => note !== false),
  };
}
