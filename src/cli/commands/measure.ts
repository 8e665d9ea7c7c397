import { measure as measureStore, type Measurement, type MeasureRequest } from '../../tools/measure/measure.ts';
import { type Churn, countRowsNeeded } from '../../tools/measure/churn.ts';
import { clean } from '../../tools/measure/clean.ts';
import { calibrateRowSize, type Calibration, writeRowSize } from '../../tools/measure/write-row-size.ts';
import { compare } from '../../tools/measure/comparison.ts';
import { defaultLimits, type Limits } from '../../tools/connections/driver.ts';
import { withoutRowSize } from '../../tools/measure/estimate.ts';
import { type MeasuredTable, prepareTable, selectTable } from '../../tools/measure/table.ts';
import { configure, findStatedLayout } from '../../model/index.ts';
import { inputPaths, type Profile } from '../../model/inputs.ts';
import { parseStore } from '../../tools/connections/store-url.ts';
import { command, type Flag, type Flags, type Positionals } from '../command.ts';
import { readProfile } from '../../files/profile-files.ts';
import { keyFlags, profileFlags, profilePositional, reportFlags } from '../flags.ts';
import type { Io } from '../io.ts';
import { printIgnored } from '../parsing/modes.ts';
import { readQuantity } from '../parsing/numbers.ts';
import { openOutput } from '../output/output.ts';
import { noteIgnoredFlags } from '../profile/ignored-flags.ts';
import { loadProfileFromArguments } from '../profile/profile-arguments.ts';
import { createCancelSignal, Progress } from '../output/progress.ts';
import { runReport } from '../report-steps.ts';
import { type ExitCode, exitCodes, type Verdict } from '../verdict.ts';

const vacuumModes = ['after-batch', 'autovacuum'] as const;

/** Fewer rows fill too few database pages for a meaningful size per row. */
const minRows = 1000;
const maxRows = 50_000_000;
/** The upper bound of `--churn`, which is the number of times that all rows are replaced. */
const maxChurn = 100;

/** Placeholders for the required inputs, used when no profile is given. The size per row does not depend on them. */
const placeholderProfile = { workload: { throughput: '1 msg/s' }, source: { kind: 'queue' } };

/**
 * Whether the user set nothing but `inbox.*` flags. There is then no real workload for which to select a design, so the
 * inbox table is measured as described.
 */
const describesOnlyInbox = ({ inputs }: Profile): boolean =>
  [...inputs.values()].every(({ path, origin: { kind } }) =>
    kind === 'flag' ? path.startsWith('inbox.') : ['program', 'system', 'default'].includes(kind),
  );

const positionals = {
  PROFILE: { ...profilePositional.PROFILE, describe: 'Profile whose dedup table is measured' },
} as const satisfies Positionals;

const storeFlags = {
  store: {
    type: 'string',
    group: 'Store',
    describe: 'Database to measure: pglite, postgres://…, mysql://…, redis://…, valkey://… or sqlite:FILE.',
    example: 'postgres://user@localhost/app',
    defaultDescription: 'pglite',
    isVerbatim: true,
  },
  timeout: {
    type: 'string',
    group: 'Store',
    describe: 'Statement timeout. The connection timeout is the same, up to 10 s.',
    example: '5min',
    defaultDescription: '2min',
    needs: {
      text: 'a server in --store',
      isMet: ({ store }) => typeof store === 'string' && !/^(?:pglite|sqlite)/i.test(store),
    },
  },
  clean: {
    type: 'boolean',
    group: 'Store',
    describe: 'Remove the test data of interrupted runs instead of measuring.',
  },
} as const satisfies Flags;

const needsChurn: NonNullable<Flag['needs']> = {
  text: '--churn above 0',
  isMet: ({ churn = 0 }) => Number(churn) !== 0,
};

const loadFlags = {
  ...keyFlags,
  rows: {
    type: 'string',
    group: 'Load',
    describe: 'Number of rows to load. With random keys, bytes per row vary by a few percent with this number.',
    example: '1M',
    defaultDescription: '200,000',
  },
  churn: {
    type: 'string',
    group: 'Load',
    describe: 'Number of times to replace all rows after loading, to measure the steady state.',
    example: '3',
    defaultDescription: '0',
  },
  'delete-batch': {
    type: 'string',
    group: 'Load',
    describe: 'Fraction of the rows that each cleanup deletes during --churn.',
    unit: 'share',
    example: '1 in 24',
    defaultDescription: '1 in 24',
    needs: needsChurn,
  },
  vacuum: {
    type: 'string',
    group: 'Load',
    describe: 'When to vacuum during --churn: after each batch, or at 20% dead rows like autovacuum.',
    example: 'autovacuum',
    defaultDescription: vacuumModes[0],
    choices: vacuumModes,
    needs: needsChurn,
  },
  ...profileFlags,
  write: {
    type: 'string',
    group: 'Output',
    describe: 'Set row-size in this profile to the planned row size, scaled by measured ÷ estimated.',
    example: 'service.yaml',
  },
  ...reportFlags('measure'),
} as const satisfies Flags;

/** `dedup-planner measure`: loads test rows into a database, and compares the bytes per row with the estimate. */
export const measure = command({
  positionals,
  flags: { ...storeFlags, ...loadFlags },
  modes: [
    { name: '--clean', isSelected: (args) => args.clean === true, takes: storeFlags },
    { name: 'a measurement', takes: { ...positionals, ...storeFlags, ...loadFlags } },
  ],
  examples: [
    ['measure --key-type uuid --order random', 'measure in PGlite, without a server'],
    ['measure --store postgres://app@localhost/app --order ascending --streams 24 --rows 1M', 'measure on a server'],
    [
      'measure service.yaml --store mysql://app@localhost --churn 3 --write service.yaml',
      'measure the steady state and update the profile',
    ],
    ['measure --clean --store redis://localhost', 'clean up after a killed run'],
  ],
  epilogue:
    'Each run creates its own schema, database, key prefix or directory and removes it afterwards, including after ' +
    'Ctrl-C or an error. It changes no other data. On SQL servers, its rows are not replicated. For TLS, add ?sslmode=verify-full to the URL.',
  run: (args, io) => {
    const readAddress = () => parseStore(args.store ?? 'pglite', io.env);
    if (args.clean === true) return cleanUp(readAddress(), readTimeouts(args.timeout), io);
    return runReport(
      {
        document: 'measure',
        read: async () => {
          const store = readAddress();
          // In this command, `--store` is a database URL, so it must not set the profile input of the same name.
          const { store: _url, ...profileArguments } = args;
          const statedProfile = await loadProfileFromArguments(profileArguments, io, { values: placeholderProfile });
          // With `--write`, ignore the profile's row size, so that an earlier measurement does not affect this one.
          const { profile } = configure(
            args.write === undefined ? statedProfile : withoutRowSize(statedProfile),
          ).context;
          const spec = describesOnlyInbox(statedProfile) ? findStatedLayout(profile) : selectTable(profile);
          const table = prepareTable(profile, spec, store.kind);
          const load = readLoad(args);
          noteIgnoredFlags([table.profile], io, tableInputs);
          noteIgnoredOrder(args, table, io);
          const request = {
            address: store,
            shape: table.shape,
            // A partition is dropped whole and never has rows deleted, so `--churn` does not apply to it.
            ...(table.isPartition ? { rows: load.rows } : load),
            limits: readTimeouts(args.timeout),
          };
          return { table, request, write: args.write === undefined ? undefined : openProfileWriter(args.write, io) };
        },
        compute: async ({ table, request }) => {
          const result = await measureWithProgress(request, io);
          const measurement = { ...result, notes: [...table.notes, ...result.notes] };
          return { comparison: compare(table, measurement), day: new Date().toISOString().slice(0, 10) };
        },
        verdict: ({ comparison, day }, { table, write }) =>
          write?.(calibrateRowSize(table, comparison, day)) ?? { code: exitCodes.fine },
      },
      args,
      io,
    );
  },
});

/** The inputs that shape the measured rows, even if the plan has no table for them. */
const tableInputs = inputPaths.filter((path) => path.startsWith('inbox.') || path === 'workload.handlers');

/** Random keys form no sequences. In a declared table, `--streams` also counts the values of a partition column. */
function noteIgnoredOrder(
  { streams, jitter }: Readonly<Record<'streams' | 'jitter', string | undefined>>,
  { shape }: MeasuredTable,
  io: Io,
): void {
  if (shape.order !== 'random') return;
  const flags = [
    streams !== undefined && shape.name !== 'inbox.table' && '--streams',
    jitter !== undefined && '--jitter',
  ];
  for (const flag of flags.filter((each) => each !== false))
    io.stderr.write(`${printIgnored(flag, 'needs --order ascending or time-ordered')}\n`);
}

type Request = Omit<MeasureRequest, 'signal' | 'onProgress'>;

/** Runs the measurement with a progress line, and cancels it on a signal such as Ctrl-C. */
async function measureWithProgress(request: Request, io: Io): Promise<Measurement> {
  const progress = new Progress(countRowsNeeded(request.rows, request.churn), io, 'rows');
  const cancel = createCancelSignal(io);
  try {
    return await measureStore({ ...request, signal: cancel.signal, onProgress: (done) => progress.at(done) });
  } finally {
    progress.end();
    cancel.release();
  }
}

/**
 * Opens the profile of `--write`, and returns a function that saves the measured row size to it. Opening it up front
 * reports an unwritable file before any rows are loaded. It is read again then, so that edits made meanwhile are kept.
 */
function openProfileWriter(file: string, io: Io): (calibration: Calibration) => Verdict {
  const target = openOutput(file, io, { editsInPlace: true, flag: '--write' });
  readProfile(file, io.cwd);
  return (calibration) => {
    const profile = readProfile(file, io.cwd);
    const { bytesPerRow, derivation, warnings } = calibration;
    target.write(writeRowSize(profile.name, profile.text, calibration));
    const updateMessage = `Updated row-size in ${profile.name} to ${bytesPerRow.toFixed(1)} B: ${derivation}.`;
    return { code: exitCodes.fine, messages: [updateMessage, ...warnings] };
  };
}

interface LoadArguments {
  readonly rows?: string | undefined;
  readonly churn?: string | undefined;
  readonly 'delete-batch'?: string | undefined;
  readonly vacuum?: (typeof vacuumModes)[number] | undefined;
}

/** Reads how many rows to load and, with `--churn`, how to replace them afterwards. */
function readLoad(args: LoadArguments): { readonly rows: number; readonly churn?: Churn } {
  const rows = readQuantity(args.rows ?? '200000', { name: 'rows', unit: 'row', least: minRows, most: maxRows });
  const windows = readQuantity(args.churn ?? '0', { name: 'churn', unit: '1', least: 0, most: maxChurn });
  const batch = { name: 'delete-batch', unit: 'share', least: 0.0001, most: 1 } as const;
  const batchShare = readQuantity(args['delete-batch'] ?? '1 in 24', batch);
  const vacuum = args.vacuum ?? vacuumModes[0];
  return { rows: Math.round(rows), ...(windows > 0 && { churn: { windows, batchShare, vacuum } }) };
}

/** Derives the statement and connection timeouts from `--timeout`. */
function readTimeouts(timeout = '2 min'): Limits {
  const flag = { name: 'timeout', unit: 's', least: 0.1, most: 86_400 } as const;
  const statementMilliseconds = 1000 * readQuantity(timeout, flag);
  const connectMilliseconds = Math.min(defaultLimits.connectMilliseconds, statementMilliseconds);
  return { connectMilliseconds, statementMilliseconds };
}

/** Implements `--clean`: removes the test data that interrupted runs left behind. */
async function cleanUp(address: ReturnType<typeof parseStore>, limits: Limits, io: Io): Promise<ExitCode> {
  const { removed, kept, inUse } = await clean(address, limits);
  for (const { name, created } of removed) io.stdout.write(`removed ${name}, created ${created.toISOString()}\n`);
  for (const { name } of inUse) io.stdout.write(`kept ${name}: in use by a running measurement\n`);
  for (const { name, reason } of kept) io.stderr.write(`could not remove ${name}: ${reason}\n`);
  if (removed.length + kept.length + inUse.length === 0) io.stdout.write(`no leftover test data in ${address.label}\n`);
  return kept.length > 0 ? exitCodes.storeFailed : exitCodes.fine;
}
