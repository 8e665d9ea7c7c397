import type { DrillDocument } from '../../../tools/drill/document.ts';
import { parseBroker } from '../../../tools/drill/brokers/address.ts';
import { causeNames } from '../../../tools/drill/causes.ts';
import { cleanDrills } from '../../../tools/drill/cleanup.ts';
import { type DrillObserver, runDrill } from '../../../tools/drill/drill.ts';
import type { DrillRequest } from '../../../tools/drill/schedule.ts';
import type { Servers } from '../../../tools/drill/servers.ts';
import { createdAt } from '../../../tools/connections/scratch-name.ts';
import { parseStore } from '../../../tools/connections/store-url.ts';
import { hasFailed, renderCrash, renderDrillHeader, renderDrillSummary } from '../../../tools/drill/report.ts';
import { version } from '../../../version.ts';
import { command, type Flags } from '../../command.ts';
import { type DrillArguments, readDrillRequest } from './drill-arguments.ts';
import { writeRepeatCommand } from './drill-repeat.ts';
import { profileFlags, profilePositional, reportFlags, workloadFlags } from '../../flags.ts';
import type { Io } from '../../io.ts';
import { openOutput, readLayout } from '../../output/output.ts';
import { StatusLine, createCancelSignal } from '../../output/progress.ts';
import { printVerdict, runReport, type ReportSteps } from '../../report-steps.ts';
import { type ExitCode, exitCodes, type Verdict } from '../../verdict.ts';

const serverFlags = {
  broker: {
    type: 'string',
    group: 'Servers',
    describe:
      'Broker URL: amqp:// (RabbitMQ), nats:// (JetStream), redis:// (Streams) or kafka://. For TLS: amqps://, tls://, rediss:// or kafkas://. "embedded" simulates a broker.',
    example: 'nats://127.0.0.1:4222',
    defaultDescription: 'embedded',
    isVerbatim: true,
  },
  database: {
    type: 'string',
    group: 'Servers',
    describe: 'Database URL: postgres:// or mysql://. "pglite" runs PostgreSQL in this process.',
    example: 'postgres://user@localhost/app',
    defaultDescription: 'pglite',
    isVerbatim: true,
  },
  clean: {
    type: 'boolean',
    group: 'Servers',
    describe: 'Remove what killed drills left on these servers, then exit.',
  },
} as const satisfies Flags;

const loadFlags = {
  crashes: {
    type: 'string',
    group: 'Load',
    describe: 'Number of faults to inject with the design. Without dedup, each cause is sampled at least 8 times.',
    example: '30',
    defaultDescription: '16',
  },
  cause: {
    type: 'string',
    group: 'Load',
    describe: `Faults to inject, separated by commas: ${causeNames.join(', ')}.`,
    example: 'kill,zombie',
    defaultDescription: 'all that apply',
    listItems: causeNames,
  },
  seed: {
    type: 'string',
    group: 'Load',
    describe: 'Random seed for the causes and the fault times.',
    example: '7',
    defaultDescription: 'random',
  },
  rate: {
    type: 'string',
    group: 'Load',
    describe: 'Maximum publish rate over all queues. The workload is scaled to it.',
    example: '500/s',
    defaultDescription: '160/s',
  },
  rows: {
    type: 'string',
    group: 'Load',
    describe: 'Maximum number of messages to publish.',
    example: '100k',
    defaultDescription: '40,000',
  },
  ...workloadFlags,
  ...profileFlags,
  ...reportFlags('drill'),
} as const satisfies Flags;

export const drill = command({
  positionals: profilePositional,
  flags: { ...serverFlags, ...loadFlags },
  modes: [
    { name: '--clean', isSelected: (args) => args.clean === true, takes: serverFlags },
    { name: 'a drill', takes: { ...profilePositional, ...serverFlags, ...loadFlags } },
  ],
  examples: [
    ['drill --preset payments-ledger', 'test the design and its SQL without servers'],
    [
      'drill service.yaml --broker nats://127.0.0.1:4222 --database postgres://app@localhost/app --crashes 30',
      'use your own servers',
    ],
    [
      "drill --preset rabbitmq-to-postgres --broker amqp://localhost --cause 'kill,lease' --seed 7",
      'repeat selected causes',
    ],
    [
      'drill --clean --broker amqp://localhost --database postgres://app@localhost/app',
      'clean up after a killed drill',
    ],
  ],
  epilogue:
    'Consumer processes are killed, paused and disconnected under a steady load, and the database counts what they apply. ' +
    'Each cause runs without dedup, to compare with the plan, and then with the SQL that ddl prints. ' +
    'The drill creates its own schema and queues, and removes them at the end, also after Ctrl-C or an error.',
  run: async (args, io) => {
    const servers = {
      broker: parseBroker(args.broker ?? 'embedded'),
      database: parseStore(args.database ?? 'pglite', io.env, '--database'),
    };
    warnAboutPlaintext(servers, io);
    if (args.clean === true) return clean(servers, io);
    if (args.output !== undefined || (args.format ?? 'text') !== 'text') {
      const steps: ReportSteps<'drill', DrillRequest> = {
        document: 'drill',
        read: () => readDrillRequest(args, servers, io),
        compute: (request) => runWithProgress(args, request, io),
        verdict: drillVerdict,
      };
      return runReport(steps, args, io);
    }
    // A drill takes minutes, so the text report prints each result as soon as it is available.
    const layout = readLayout(args, io, openOutput(undefined, io));
    const document = await runWithProgress(args, await readDrillRequest(args, servers, io), io, {
      onConnected: (versions) => io.stdout.write(renderDrillHeader(versions, layout)),
      onCrash: (crash) => io.stdout.write(renderCrash(crash, layout)),
    });
    io.stdout.write(renderDrillSummary(document, layout));
    return printVerdict(drillVerdict(document), io);
  },
});

/** A single duplicate or loss fails the drill. */
export function drillVerdict({ design, repeat }: Pick<DrillDocument, 'design' | 'repeat'>): Verdict {
  if (!hasFailed(design)) return { code: exitCodes.fine };
  const { appliedTwice, lost, claims } = design;
  const harm =
    claims === undefined
      ? `${appliedTwice} applied twice, ${lost} lost`
      : `${appliedTwice - claims.interrupted} applied twice without an interruption, ${lost} lost, ${claims.unfenced} changed by a stalled worker`;
  const messages = [`The drill failed: ${harm}.`, `To repeat it: ${repeat}`];
  return { code: exitCodes.limitBroken, messages };
}

function warnAboutPlaintext({ broker: { kind, password, tls, mechanism = 'PLAIN' } }: Servers, io: Io): void {
  if (kind !== 'kafka' || password === '' || tls !== undefined || mechanism !== 'PLAIN') return;
  io.stderr.write('Warning: SASL PLAIN without TLS sends the password unencrypted. Use kafkas:// or SCRAM.\n');
}

const interruptedCleanupMessage =
  'Stopped before cleanup finished. Run dedup-planner drill --clean with the same --broker and --database.\n';

async function runWithProgress(
  args: DrillArguments,
  request: DrillRequest,
  io: Io,
  printer?: Omit<DrillObserver, 'onStep'>,
): Promise<DrillDocument> {
  const repeat = writeRepeatCommand(args, request);
  const activity = new StatusLine(io);
  const cancel = createCancelSignal(io, interruptedCleanupMessage);
  const observer: DrillObserver = {
    onStep: (step) => activity.show(step),
    onConnected: (versions) => activity.printAbove(() => printer?.onConnected(versions)),
    onCrash: (crash) => activity.printAbove(() => printer?.onCrash(crash)),
  };
  try {
    return { schema: 'dedup-planner/drill/v2', version, ...(await runDrill(request, observer, cancel.signal)), repeat };
  } catch (error) {
    if (!cancel.signal.aborted) activity.printAbove(() => io.stderr.write(`To repeat it: ${repeat}\n`));
    throw error;
  } finally {
    activity.show('');
    cancel.release();
  }
}

async function clean(servers: Servers, io: Io): Promise<ExitCode> {
  const { removed, active } = await cleanDrills(servers);
  for (const { name, queues } of removed) {
    io.stdout.write(`removed ${name} with ${queues} queues, created ${createdAt(name).toISOString()}\n`);
  }
  for (const name of active) io.stdout.write(`kept ${name}: the drill may still be running\n`);
  if (removed.length + active.length === 0) {
    io.stdout.write(`nothing to remove from ${servers.broker.label} or ${servers.database.label}\n`);
  }
  return exitCodes.fine;
}
