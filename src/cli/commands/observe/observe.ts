import { resolve } from 'node:path';
import { splitColumnLists } from '../../../tools/observe/columns.ts';
import { listSkipped } from '../../../tools/observe/set-aside.ts';
import { type SummaryWithNotes, standardWindows } from '../../../tools/observe/summary.ts';
import { findQueryDialect } from '../../../tools/observe/dialects.ts';
import { resolveTimeZone } from '../../../tools/observe/time-zone.ts';
import { findQueryWindow, estimateDuplicates } from '../../../tools/observe/estimate.ts';
import { splitRepeats } from '../../../tools/observe/repeats.ts';
import { summaryQuery } from '../../../tools/observe/query.ts';
import type { ObserveDocument } from '../../../tools/observe/document.ts';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import { choosePolicy, type FailOn } from '../../../gate/fail-on.ts';
import { decodeText } from '../../../files/text.ts';
import { version } from '../../../version.ts';
import { command } from '../../command.ts';
import { readBoundedBytes, readBoundedStream } from '../../../files/bounded-bytes.ts';
import { recordFileRead, describeReadError } from '../../../files/profile-files.ts';
import type { Io } from '../../io.ts';
import {
  readColumnFlags,
  isPostgresUrl,
  type LogArguments,
  readLogOperands,
  requireFlag,
  parseSampleFlag,
} from './log-arguments.ts';
import { logPositional, observeFlags, observeModes } from './log-flags.ts';
import { readQuantity } from '../../parsing/numbers.ts';
import { openOutput } from '../../output/output.ts';
import { createCancelSignal, ProgressBar } from '../../output/progress.ts';
import { runReport } from '../../report-steps.ts';
import { decidePlanVerdict } from '../../gate/plan-verdict.ts';
import { exitCodes, type Verdict } from '../../verdict.ts';

/** The upper bound of `--window`: ten years, in seconds. */
const maxWindowSeconds = 10 * 365 * 86_400;
/** The bounds of `--memory`, in bytes. */
const minMemoryBytes = 256e6;
const maxMemoryBytes = 1e12;

/**
 * `dedup-planner observe`: measures the rate and delay of duplicates in an event log. The log is first aggregated into
 * a summary of counts. Alternatively, `--sql` prints the aggregation query, and `--summary` reads its result.
 */
export const observe = command({
  positionals: logPositional,
  flags: observeFlags,
  modes: observeModes,
  examples: [
    ["observe 'events/*.parquet' --key event_id --time received_at", 'read Parquet files'],
    ['observe topic.json --key headers.ce_id --time ts', 'read kcat -J output, keyed by a header'],
    ['observe events.ndjson.gz --key id --time ts --window 24h --write service.yaml', 'save the result to a profile'],
    ['observe events/ --key id --time ts --window 7d --fail-on failure', 'exit with 1 if the window misses duplicates'],
    ['observe postgres://app@localhost/shop --table inbox_log --key key --time at', 'query a table, read-only'],
    ['observe --sql trino --table events --key id --time ts > query.sql', 'print the query for a data warehouse'],
    ['observe --summary summary.csv', 'read the result of that query'],
  ],
  epilogue:
    'Reading files requires the @duckdb/node-api package. Keys are compared as text and never printed. ' +
    'Temporary files go to TMPDIR and are removed on exit.\n' +
    '--summary needs every row of the result (about 15,000 per week of events): psql --csv, duckdb -csv, clickhouse-client --format CSVWithNames, ' +
    'trino --output-format CSV_HEADER, bq query --format=csv --max_rows=1000000.',
  run: (args, io) => {
    const logs = readLogOperands(args);
    const window =
      args.window === undefined
        ? undefined
        : readQuantity(args.window, { name: 'window', unit: 's', least: 0.001, most: maxWindowSeconds });
    const sample = parseSampleFlag(args.sample);
    // The dedup windows, in seconds, for which missed duplicates are counted.
    const windows = [...new Set([...standardWindows, ...(window === undefined ? [] : [window])])].toSorted(
      (one, other) => one - other,
    );
    const options = { windows, sample };
    if (args.sql !== undefined) {
      const dialect = findQueryDialect(args.sql);
      if (dialect === undefined) throw new Error(`unknown SQL engine ${args.sql}`);
      const table = requireFlag('table', args.table, 'the table that holds the log', 'events');
      const output = openOutput(args.output, io, args);
      output.write(`${summaryQuery(table, splitColumnLists(readColumnFlags(args, false)), options, dialect)}\n`);
      return exitCodes.fine;
    }
    const { 'count-repeats': countsRepeats, 'fail-on': failOn } = args;
    if (args.summary === undefined) requireWindow(window, failOn);
    return runReport(
      {
        document: 'observe',
        read: async () => {
          const write =
            args.write === undefined
              ? undefined
              : await (await import('./write-profile.ts')).openProfileWriter(args.write, io);
          const log = validateLog(await readLog(logs, args, options, io));
          requireWindow(window ?? findQueryWindow(log.summary), failOn);
          if (countsRepeats === true && !log.summary.hasScheduleDetail) throw new InputError([outdatedSummaryError]);
          return { write, ...log };
        },
        compute: ({ summary, notes, unreadFiles }) =>
          estimateDuplicates(summary, { version, window, notes, unreadFiles, countsRepeats }),
        verdict: async (document, { write, summary }) =>
          judge(document, failOn, (await write?.(document, splitRepeats(summary, countsRepeats === true))) ?? []),
      },
      args,
      io,
    );
  },
});

/** @throws InputError if --fail-on has no window to check, and would therefore always pass. */
function requireWindow(window: number | undefined, failOn: FailOn | undefined): void {
  if (window !== undefined || choosePolicy(failOn).findings.length === 0) return;
  throw new InputError([
    { place: '--fail-on', message: 'requires --window', expected: 'the dedup window to check', example: '--window 7d' },
  ]);
}

const outdatedSummaryError: Fault = {
  place: '--count-repeats',
  message: 'this summary is from an earlier release, and lacks the delays of keys that recur on a schedule',
  expected: 'a new summary: print the query again with --sql, and run it',
};

function judge({ findings }: ObserveDocument, failOn: FailOn | undefined, writeMessages: readonly string[]): Verdict {
  const { code, messages = [] } = decidePlanVerdict(findings, undefined, failOn);
  return { code, messages: [...writeMessages, ...messages] };
}

/**
 * Validates the summary of a log, and adds a note if its timestamps are in the future.
 * @throws InputError if no event was usable, with the reasons.
 */
function validateLog(log: SummaryWithNotes): SummaryWithNotes {
  const { summary, notes } = log;
  if (summary.events === 0) {
    // `traffic` counts events before sampling, so it is non-empty if the log has events but the sample has none.
    const isSampleEmpty = summary.traffic.length > 0;
    const reasons = listSkipped(summary.skipped, 0).map(({ message }) => message);
    throw new InputError([
      isSampleEmpty
        ? { place: '--sample', message: 'the sample contains no events', expected: 'a larger sample, or no --sample' }
        : {
            place: 'dedup-planner observe',
            message:
              reasons.length === 0
                ? 'the log is empty'
                : `the log has no usable events. ${[...reasons, ...notes].join(' ')}`,
            expected: summary.skipped.some(({ reason }) => reason === 'filtered')
              ? 'a --where that matches records with a key and a timestamp; the comparison is case-sensitive'
              : 'events with a key and a timestamp, such as 2026-11-01T10:00:00Z or epoch seconds or milliseconds',
          },
    ]);
  }
  // The time of the last event, in epoch milliseconds.
  const end = summary.start + summary.length;
  // Tolerate up to one day in the future, which a wrong time zone could explain.
  if (end < Date.now() + 86_400_000) return log;
  const note = `The latest timestamp is in the future (${new Date(end).toISOString().slice(0, 10)}). Check that --time is the arrival time.`;
  return { ...log, notes: [...notes, note] };
}

/**
 * Summarizes the log from a `--summary` file, a PostgreSQL table or log files. The code for each source is imported on
 * demand to keep startup fast.
 */
async function readLog(
  logs: readonly string[],
  args: LogArguments,
  options: { readonly windows: readonly number[]; readonly sample: number },
  io: Io,
): Promise<SummaryWithNotes> {
  if (args.summary !== undefined) {
    const { readSummary } = await import('../../../tools/observe/summary-file.ts');
    return { summary: readSummary(args.summary, await readSummaryText(args.summary, io)), notes: [] };
  }
  const [first = ''] = logs;
  const columns = readColumnFlags(args, true);
  const cancel = createCancelSignal(io, 'Stopped immediately. The next run removes any temporary files.\n');
  const bar = new ProgressBar(io, 'events');
  try {
    if (isPostgresUrl(first)) {
      const { readTable } = await import('../../../tools/observe/postgres.ts');
      const table = requireFlag('table', args.table, 'the table that holds the log', 'inbox_log');
      const timeout = readQuantity(args.timeout ?? '10 min', {
        name: 'timeout',
        unit: 's',
        least: 0.1,
        most: 7 * 86_400,
      });
      const request = { address: first, env: io.env, table, columns, options, zone: resolveTimeZone(args.zone) };
      return await readTable({ ...request, timeoutMilliseconds: 1000 * timeout, signal: cancel.signal });
    }
    const { readFiles } = await import('../../../tools/observe/read-files.ts');
    const memory = readQuantity(args.memory ?? '1 GB', {
      name: 'memory',
      unit: 'B',
      least: minMemoryBytes,
      most: maxMemoryBytes,
    });
    return await readFiles({
      operands: logs,
      cwd: io.cwd,
      openStdin: () => io.stdin,
      filesRead: io.filesRead,
      columns,
      options,
      zone: resolveTimeZone(args.zone),
      encoding: args.encoding,
      memory,
      signal: cancel.signal,
      onProgress: (fraction, events) => bar.at(fraction, events),
    });
  } finally {
    bar.end();
    cancel.release();
  }
}

/** The size limit of a `--summary` file, in bytes. It is far above the size of a normal query result. */
const maxSummaryBytes = 64 * 1024 * 1024;

async function readSummaryText(file: string, io: Io): Promise<string> {
  const createReadError = (reason: string): InputError =>
    new InputError([
      {
        place: `--summary ${file}`,
        message: `cannot be read: ${reason}`,
        expected: 'the result of the --sql query',
      },
    ]);
  let bytes: Uint8Array;
  try {
    bytes =
      file === '-'
        ? await readBoundedStream(io.stdin, maxSummaryBytes)
        : readBoundedBytes(resolve(io.cwd, file), maxSummaryBytes);
  } catch (error) {
    throw createReadError(describeReadError(error));
  }
  if (bytes.length > maxSummaryBytes) throw createReadError('it is larger than 64 MiB');
  if (file !== '-') recordFileRead(file, io.cwd, io.filesRead);
  return decodeText(bytes);
}
