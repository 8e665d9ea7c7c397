import { dateOrders } from '../../../tools/observe/columns.ts';
import { dialectNames } from '../../../tools/observe/dialects.ts';
import type { Flag, Flags, Mode, Positionals } from '../../command.ts';
import { failOnFlag, outputFlags, reportFlags } from '../../flags.ts';
import { isPostgresUrl, type LogArguments } from './log-arguments.ts';

const logFlag = (describe: string, example: string) =>
  ({ type: 'string', group: 'Log', describe, example }) as const satisfies Flag;

export const logPositional = {
  LOG: {
    type: 'string',
    array: true,
    describe:
      'Files, directories or globs (Parquet, CSV, JSON, logfmt or Kafka console output; plain, gzip or zstd), - for standard input, or postgres://… with --table',
    isVerbatim: true,
  },
} as const satisfies Positionals;

/** The flags that shape the query, whoever runs it. */
const queryFlags = {
  key: {
    ...logFlag(
      'Column or dotted path that identifies a message. For a composite key, repeat the flag or use commas.',
      'event_id',
    ),
    array: true,
  },
  time: {
    ...logFlag("Column or dotted path with the arrival time. For separate columns, use 'date,time'.", 'received_at'),
    array: true,
  },
  partition: logFlag(
    'Partition or shard column. With --offset, separates redeliveries from producer resends.',
    'partition',
  ),
  offset: logFlag('Offset or sequence number column.', 'offset'),
  where: {
    ...logFlag(
      'Count only records with FIELD=TEXT, FIELD!=TEXT, FIELD~TEXT (contains) or FIELD!~TEXT. Repeat the flag for several conditions.',
      'msg=received',
    ),
    array: true,
    isVerbatim: true,
  },
  sample: logFlag('Sample this fraction of keys, with all their events.', '1/64'),
  window: logFlag('Dedup window to evaluate in addition to the standard ones.', '24h'),
} as const satisfies Flags;

/** The flags that apply only to reading files. */
const fileFlags = {
  'date-order': {
    ...logFlag('Order of day, month and year in dates such as 03/05/2026 or 26/09/14.', 'mdy'),
    choices: dateOrders,
  },
  encoding: {
    ...logFlag('Encoding of text files without a byte order mark.', 'windows-1252'),
    defaultDescription: 'utf-8',
  },
  memory: {
    ...logFlag('Memory target. Larger logs spill to disk.', '4GB'),
    defaultDescription: '1GB',
  },
} as const satisfies Flags;

const sourceFlags = {
  table: logFlag('Table name for postgres://… and --sql, optionally schema-qualified.', 'events'),
  zone: logFlag('Time zone for timestamps without a UTC offset (default: UTC).', 'Europe/Berlin'),
  timeout: { ...logFlag('Statement timeout for PostgreSQL.', '1h'), defaultDescription: '10min' },
  sql: {
    ...logFlag('Print the summary query for this engine instead of reading a log.', 'trino'),
    choices: dialectNames,
  },
  summary: logFlag('Read the result of the --sql query as CSV or JSON; - reads standard input.', 'summary.csv'),
} as const satisfies Flags;

const resultFlags = {
  'count-repeats': {
    type: 'boolean',
    group: 'Log',
    describe:
      'Count every repeat of a key as a duplicate. By default, repeats that look like scheduled jobs or lie far from the rest of the log are set aside.',
  },
  write: {
    type: 'string',
    group: 'Output',
    describe: 'Save the measured values to this profile. Its throughput, peak and resend-delay are only raised.',
    example: 'service.yaml',
  },
  ...reportFlags('observe'),
  'fail-on': {
    ...failOnFlag['fail-on'],
    describe:
      'Exit with 1 on a finding of this level or above. Requires --window. A duplicate or set-aside repeat later than the window is a failure.',
  },
} as const satisfies Flags;

export const observeFlags = { ...queryFlags, ...fileFlags, ...sourceFlags, ...resultFlags };

const { table, zone, timeout, sql, summary } = sourceFlags;

export const observeModes: readonly Mode<LogArguments>[] = [
  {
    name: '--sql',
    isSelected: (args) => args.sql !== undefined,
    takes: { sql, table, ...queryFlags, ...outputFlags },
  },
  {
    name: '--summary',
    isSelected: (args) => args.summary !== undefined,
    takes: { summary, window: queryFlags.window, ...resultFlags },
  },
  {
    name: 'a PostgreSQL URL',
    isSelected: ({ LOG = [] }) => LOG.some(isPostgresUrl),
    takes: { ...logPositional, table, zone, timeout, ...queryFlags, ...resultFlags },
  },
  { name: 'log files', takes: { ...logPositional, zone, ...fileFlags, ...queryFlags, ...resultFlags } },
];
