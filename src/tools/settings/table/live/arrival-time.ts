import { isNamedLike, parseSqlType } from '../../../../model/inputs.ts';
import { type ColumnDefinition, findNamed, type TableDefinition } from '../definition.ts';
import { printEstimate } from '../../../../units/index.ts';
import { interpretTable } from '../table-inputs.ts';

export const day = 86_400;

/** The oldest rows, up to this fraction, may be left over from before the cleanup job. */
export const stragglerFraction = 0.01;

/** The column with the arrival time, and whether it counts from 1970 as an integer. */
export function findArrival(table: TableDefinition): { column: ColumnDefinition; isEpoch: boolean } | undefined {
  const time = findNamed(table.columns, interpretTable(table).arrival?.name);
  if (time !== undefined) return { column: time, isEpoch: false };
  const column = table.columns.find(
    ({ name, type }) =>
      /^(?:big)?int$/.test(parseSqlType(type)?.base ?? '') &&
      (isNamedLike('arrival', { name: name.replace(/_?(?:ms|millis|epoch|unix)$/i, '') }) ||
        /^(?:timestamp|ts)$/i.test(name)),
  );
  return column && { column, isEpoch: true };
}

/** SQL for the units per second of a Unix time, from seconds to nanoseconds. It is NULL unless the year is 2001 to 2286. */
export const selectEpochUnit = (value: string): string =>
  `CASE ${[0, 3, 6, 9].map((digits) => `WHEN ${value} BETWEEN 1e${9 + digits} AND 1e${10 + digits} THEN 1e${digits}`).join(' ')} END`;

/** What the arrival times say about a table, in seconds and rows per second. */
export interface Timing {
  /** The time between the oldest and the newest row. */
  readonly span: number;
  /** The span as estimated without the oldest `stragglerFraction` of the rows. */
  readonly bulkSpan: number;
  readonly newestAge: number;
  readonly meanRate: number | undefined;
  /** Over the day before the newest row, which evens out the daily cycle. */
  readonly recentRate: number | undefined;
}

/**
 * The factor by which two spans or two rates must differ to be reported. Quiet days, such as a weekend, cause smaller
 * differences.
 */
const notableFactor = 1.5;

/** The statistics that follow from the times, and what a reader should know about them. */
export function interpretTiming(timing: Timing | undefined): {
  statistics: Partial<Record<'retention' | 'insertRate' | 'idleTime', number | undefined>>;
  notes: string[];
} {
  const { span = 0, bulkSpan = 0, newestAge = 0, meanRate, recentRate = meanRate } = timing ?? {};
  if (span <= 0)
    return {
      statistics: {},
      notes: ['No time range could be read, so the insert rate and retention are unknown. Set --throughput.'],
    };
  const hasStragglers = bulkSpan > 0 && span > notableFactor * bulkSpan;
  const notes = hasStragglers
    ? [
        `At most 1% of the rows are much older than the rest, up to ${printEstimate(span, 's')}. The retention leaves them out.`,
      ]
    : [];
  if (
    meanRate !== undefined &&
    recentRate !== undefined &&
    Math.max(recentRate / meanRate, meanRate / recentRate) > notableFactor
  )
    notes.push(
      `The insert rate has changed. The recent ${printEstimate(recentRate, 'row/s')} is used; the mean is ${printEstimate(meanRate, 'row/s')}.`,
    );
  return {
    // A time without a zone can be off by hours, so less than a day is not evidence that inserts have stopped.
    statistics: {
      retention: hasStragglers ? bulkSpan : span,
      insertRate: recentRate,
      idleTime: newestAge > day ? newestAge : undefined,
    },
    notes,
  };
}
