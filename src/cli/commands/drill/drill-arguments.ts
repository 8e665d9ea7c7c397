import { randomInt } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import type { BrokerAddress } from '../../../tools/drill/brokers/address.ts';
import { type CauseName, causeNames, causes } from '../../../tools/drill/causes.ts';
import { getDialect } from '../../../tools/drill/databases/index.ts';
import { extractDesign } from '../../../tools/drill/design.ts';
import type { DrillRequest } from '../../../tools/drill/schedule.ts';
import type { Servers } from '../../../tools/drill/servers.ts';
import { InputError } from '../../../errors/input-error.ts';
import { plan as createPlan, type Plan, planToBuild } from '../../../model/index.ts';
import { choice, findOwningLibrary } from '../../../model/inputs.ts';
import { requirePossible } from '../../../report/plan/design-problems.ts';
import { findWord } from '../../../units/index.ts';
import { describeUnknownValue } from '../../parsing/faults.ts';
import type { Io } from '../../io.ts';
import { readQuantity } from '../../parsing/numbers.ts';
import { everyInput, noteIgnoredFlags } from '../../profile/ignored-flags.ts';
import { type ProfileArguments, loadProfileFromArguments } from '../../profile/profile-arguments.ts';
import { readWholeNumber } from '../../parsing/whole-numbers.ts';

/** The build puts the consumer's entry point in the same folder as the chunks of the CLI. */
const program = fileURLToPath(new URL('drill-consumer.js', import.meta.url));

export interface DrillArguments extends ProfileArguments {
  readonly broker?: string | undefined;
  readonly database?: string | undefined;
  readonly crashes?: string | undefined;
  readonly cause?: string | undefined;
  readonly seed?: string | undefined;
  readonly rate?: string | undefined;
  readonly rows?: string | undefined;
}

/** @throws InputError if the broker does not fit the profile, or the design has no database transaction. */
export async function readDrillRequest(args: DrillArguments, servers: Servers, io: Io): Promise<DrillRequest> {
  // In other commands, --database names a system of the profile. Here it is a URL.
  const { database: _url, ...profileArguments } = args;
  const profile = await loadProfileFromArguments(profileArguments, io);
  const library = findOwningLibrary(profile);
  if (library !== undefined) {
    const message = `a drill runs the SQL that ddl prints, so it cannot test ${library.name}. Remove library to drill that SQL`;
    throw new InputError([{ place: 'library', message }]);
  }
  const isLog = choice(profile, 'source.kind') === 'log';
  checkBrokerKind(servers.broker, isLog);
  const plan = planToBuild(createPlan(profile, { comparison: false }));
  noteIgnoredFlags([plan], io, everyInput);
  // Stored offsets alone make no promise about resends, so those are injected only if the profile has them.
  const storesKeys = listStatements(plan, servers).some((name) => name === 'remember' || name === 'claim');
  const hasResends = (plan.figures.get('duplicates.upstreamResend')?.value ?? 0) > 0;
  const defaults = causeNames.filter((name) =>
    name === 'publish-twice' ? storesKeys || hasResends : isLog || !causes[name].needsLog,
  );
  const requested = args.cause?.split(',').map((word) => readCause(word.trim(), isLog));
  const readInteger = (name: 'crashes' | 'seed', least: number, most: number, example: string): number | undefined =>
    args[name] === undefined ? undefined : readWholeNumber(args[name], { name, least, most, example });
  return {
    servers,
    program,
    plan,
    causes: keepPossible([...new Set(requested ?? defaults)], io),
    crashes: readInteger('crashes', 1, 200, '30') ?? 16,
    seed: readInteger('seed', 0, 2 ** 32, '7') ?? randomInt(1_000_000),
    limits: {
      rate: readQuantity(args.rate ?? '160/s', { name: 'rate', unit: 'msg/s', least: 1, most: 10_000 }),
      rows: readQuantity(args.rows ?? '40000', { name: 'rows', unit: 'row', least: 1000, most: 10_000_000 }),
    },
  };
}

function readCause(word: string, isLog: boolean): CauseName {
  const name = findWord(word, causeNames);
  if (name === undefined) throw new InputError([describeUnknownValue('--cause', word, causeNames)]);
  if (isLog || !causes[name].needsLog) return name;
  throw new InputError([
    { place: '--cause', given: name, message: `${name} needs a log, but the profile reads a queue` },
  ]);
}

/** @throws InputError if the platform can inject none of the causes. */
export function keepPossible(
  names: readonly CauseName[],
  { stderr }: Pick<Io, 'stderr'>,
  platform = process.platform,
): readonly CauseName[] {
  const skipped = platform === 'win32' ? names.filter((name) => causes[name].needsSignals) : [];
  if (skipped.length === 0) return names;
  const reason = `${skipped.join(' and ')} needs to pause a process, which Node.js cannot do on Windows. Run it in WSL`;
  if (skipped.length === names.length) throw new InputError([{ place: '--cause', message: reason }]);
  stderr.write(`Skipped: the cause ${reason}.\n`);
  return names.filter((name) => !skipped.includes(name));
}

function checkBrokerKind({ kind, label }: BrokerAddress, isLog: boolean): void {
  if (kind === 'embedded' || (kind === 'kafka') === isLog) return;
  const [stated, actual] = isLog ? ['log', 'queue'] : ['queue', 'log'];
  throw new InputError([
    {
      place: '--broker',
      message: `the profile reads a ${stated}, but drill uses ${label} as a ${actual}`,
      expected: `${isLog ? 'kafka://host:9092' : 'amqp://host, nats://host, redis://host'} or embedded, or a profile that reads a ${actual}`,
      example: `--set source.kind=${actual}`,
    },
  ]);
}

/** The names of the statements that apply a message. */
function listStatements(plan: Plan, { database }: Servers): readonly string[] {
  const place = plan.review ? 'design' : 'the profile';
  const { name } = requirePossible(plan, place).selected;
  const { transaction, claims } = extractDesign(plan, getDialect(database), 'drill').application;
  if (transaction.length > 0)
    return [...transaction, ...(claims ? [claims.claim] : [])].map((statement) => statement.name);
  throw new InputError([
    {
      place,
      message: `the design "${name}" has no database transaction to test`,
      expected: 'stored offsets, an inbox table, a time-partitioned inbox, claimed keys or a unique key',
      example: 'dedup-planner drill --preset payments-ledger',
    },
  ]);
}
