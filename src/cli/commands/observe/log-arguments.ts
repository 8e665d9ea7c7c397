import { type Columns, dateOrders } from '../../../tools/observe/columns.ts';
import { parseCondition } from '../../../tools/observe/row-filter.ts';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import { readWholeNumber } from '../../parsing/whole-numbers.ts';
import { quoteForShell } from '../../../errors/shell-word.ts';

/** The arguments that select the event log that `observe` reads, and how to read it. */
export interface LogArguments {
  readonly LOG?: readonly string[] | undefined;
  readonly key?: readonly string[] | undefined;
  readonly time?: readonly string[] | undefined;
  readonly partition?: string | undefined;
  readonly offset?: string | undefined;
  readonly where?: readonly string[] | undefined;
  readonly table?: string | undefined;
  readonly encoding?: string | undefined;
  readonly zone?: string | undefined;
  readonly 'date-order'?: string | undefined;
  readonly memory?: string | undefined;
  readonly timeout?: string | undefined;
  readonly sql?: string | undefined;
  readonly summary?: string | undefined;
}

/** Whether an argument is a PostgreSQL URL rather than a file. */
export const isPostgresUrl = (operand: string): boolean => /^postgres(?:ql)?:/i.test(operand);

/**
 * Validates the choice of source and returns the LOG arguments, which are empty with `--sql` or `--summary`. A run
 * reads exactly one source: files, one PostgreSQL table, or the saved result of the `--sql` query.
 * @throws InputError if there is no source, or if a URL is combined with another log.
 */
export function readLogOperands({ LOG = [], sql, summary }: LogArguments): readonly string[] {
  if ((sql ?? summary) === undefined && LOG.length === 0) throw createSourceError('no event log given');
  if (LOG.some(isPostgresUrl) && LOG.length > 1)
    throw createSourceError('a PostgreSQL URL cannot be combined with another log');
  return LOG;
}

const createSourceError = (message: string): InputError =>
  new InputError([
    {
      place: 'dedup-planner observe',
      message,
      expected: 'one source: files (- for standard input), postgres://… with --table, --summary or --sql',
      example: "dedup-planner observe 'events/*.parquet' --key event_id --time received_at",
    },
  ]);

/** Returns the value of a flag that the selected source requires, or throws InputError if the flag is missing. */
export function requireFlag(flag: string, value: string | undefined, expected: string, example: string): string {
  if (value !== undefined) return value;
  throw new InputError([describeMissingFlag(flag, expected, example)]);
}

const describeMissingFlag = (flag: string, expected: string, example: string): Fault => ({
  place: `--${flag}`,
  message: 'is required',
  expected,
  example: `--${flag} ${quoteForShell(example)}`,
});

/**
 * Reads the flags that name the columns of the log and filter its rows.
 * @param canListColumns If true, a missing `--key` or `--time` is not rejected here. The code that opens the log
 * rejects it later, with an error that lists the available columns.
 */
export function readColumnFlags(
  { key, time, partition, offset, where, 'date-order': dateOrder }: LogArguments,
  canListColumns: boolean,
): Columns {
  const position = partition === undefined && offset === undefined ? undefined : { partition, offset };
  const faults = [
    ...(key === undefined ? [describeMissingFlag('key', 'the column that identifies a message', 'event_id')] : []),
    ...(time === undefined ? [describeMissingFlag('time', 'the column with the arrival time', 'received_at')] : []),
  ];
  if (faults.length > 0 && !canListColumns) throw new InputError(faults);
  return {
    key: key ?? [],
    time: time ?? [],
    dateOrder: dateOrders.find((order) => order === dateOrder),
    ...(where && { where: where.map(parseCondition) }),
    ...(position && {
      position: {
        partition: requireFlag('partition', partition, 'the partition column, because --offset is set', 'partition'),
        offset: requireFlag('offset', offset, 'the offset column, because --partition is set', 'offset'),
      },
    }),
  };
}

/** Parses `--sample` and returns N, where one key in N is sampled. Accepts `1/64`, `1 in 64` and `64`. */
export function parseSampleFlag(text: string | undefined): number {
  if (text === undefined) return 1;
  const [, count = text] = /^1\s*(?:\/|in)\s*(.+)$/.exec(text.trim()) ?? [];
  return readWholeNumber(count, { name: 'sample', least: 1, most: 100_000, example: '1/64' });
}
