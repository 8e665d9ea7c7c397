// Loads the configuration files that command-line arguments refer to. An argument can end in `#NAME` to select a queue,
// client or environment.
import { existsSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { type Fault, InputError } from '../../../profile/index.ts';
import { Cache } from '../cache.ts';
import {
  maxFileBytes,
  openSettings,
  type ReadingForBroker,
  type SettingsFile,
  type SettingsReading,
  type SettingsSelector,
} from '../index.ts';
import { addUnreadSources, describeUnreadFile } from '../add-unread.ts';
import { isCodeMigration } from '../table/code-migrations.ts';
import type { UnreadSetting } from '../section.ts';
import { findTestEnvironments, isTestEnvironment, leaveOut, leaveOutCopy } from './left-out.ts';
import { marksProgram, type Program, reportPrograms } from './programs.ts';
import { couldAffectPlan } from './relevance.ts';
import { findClosestMatch } from '../../../units/index.ts';
import { readBoundedBytes, readBoundedStream } from '../../../files/bounded-bytes.ts';
import { decodeText } from '../../../files/text.ts';
import { displayName, recordFileRead, describeReadError } from '../../../files/profile-files.ts';
import { listCodeFiles, listOperandFiles, type FoundFile, nonConfigurationFiles, splitOperand } from './search.ts';
import type { FoundTables } from './sql-files.ts';
import { hashFiles } from '../excerpts.ts';
import { findNamedEnvironment, isProduction, isStageName } from '../environments.ts';
import { addLocalModules } from './local-modules.ts';
import { listNeighbours, type Neighbour, selectNeighbours } from './neighbours.ts';

/** A file that a search found but could not read is reported only if it has one of these extensions. */
const configurationExtensions =
  /\.(?:properties|ya?ml|jsonc?|tf|tfvars|hcl|bicep|conf|cnf|cfg|config|ini|env|sql)$|(?:^|\/)\.env[^/]*$/i;

/** Whether a file is SQL. A dump on standard input or from a pipe has no extension, so its content is checked. */
const isSql = ({ name, bytes }: SettingsFile): boolean =>
  /\.(?:sql|ddl)$/i.test(name) ||
  (/^standard input$|\/fd\/\d+$/.test(name) && /^create table /im.test(decodeText(bytes)));

/** Whether this is the file in which Prisma or Drizzle records the SQL dialect of its migrations. */
const declaresSqlDialect = ({ name }: SettingsFile): boolean =>
  /(?:migration_lock\.toml|meta._journal\.json)$/.test(name);

interface Progress {
  /** Reports how many files are done. */
  at(done: number): void;
  end(): void;
}

/** How many sets of opened files are cached. Each retains all its evaluated queues, so the number is small. */
const maxCachedFileSets = 8;

/** Caches directory listings, file contents and parse results for one run of the program. */
export class FileCache {
  readonly #listings = new Cache<readonly FoundFile[]>();
  readonly #neighbours = new Cache<readonly Neighbour[]>();
  readonly contents = new Cache<Promise<Uint8Array>>();
  readonly opened = new Cache<Promise<OpenedFiles>>(maxCachedFileSets);
  readonly tables = new Cache<Promise<FoundTables>>();

  listFiles(path: string, cwd: string): readonly FoundFile[] {
    return this.#listings.get([path, cwd], () => listOperandFiles(path, cwd));
  }

  /**
   * Lists the files that override an explicitly passed file in the same directory, such as `terraform.tfvars`. If the
   * file of one environment is passed, the files of other environments are left out unless they are selected.
   */
  listOverrides(paths: readonly string[], cwd: string, selected: readonly string[]): readonly string[] {
    const explicitPaths = paths
      .flatMap((path) => (path === '-' ? [] : this.listFiles(path, cwd)))
      .flatMap(({ path, isNamed }) => (isNamed ? path : []));
    const all = explicitPaths.flatMap((path) => this.#neighbours.get(path, () => listNeighbours(path)));
    const hasEnvironment = findNamedEnvironment(explicitPaths.map((name) => ({ name, isNamed: true }))).length > 0;
    const candidates = all.filter(
      ({ environment }) => !hasEnvironment || environment === undefined || selected.includes(environment),
    );
    return selectNeighbours(candidates, selected);
  }
}

export interface ReadContext {
  readonly cache: FileCache;
  readonly cwd: string;
  /** Receives the real path of every file that is read. */
  readonly filesRead: Set<string>;
  readonly openStdin?: () => AsyncIterable<Uint8Array>;
  readonly startProgress?: (total: number, noun: string) => Progress;
}

/** The result of reading the files of all arguments. */
export interface ReadOperands {
  /** The values, open questions and findings for all brokers. */
  readonly reading: SettingsReading;
  /** Returns the values, open questions and findings for one broker. */
  readonly forBroker: ReadingForBroker;
  /** The errors of files that a search found, but that could not be read or parsed. */
  readonly unread: readonly Fault[];
  /** The content hash of each file, by name. */
  readonly hashes: ReadonlyMap<string, string>;
  /** Notes about files and resources that were skipped deliberately, such as test fixtures and disabled queues. */
  readonly leftOut: readonly Fault[];
  /** The SQL files. They are not parsed here, but by the code that imports table definitions. */
  readonly sqlFiles: readonly SettingsFile[];
  /** The Prisma and Drizzle files that record the SQL dialect. */
  readonly declarations: readonly SettingsFile[];
  /** The names of migrations that are not SQL. */
  readonly codeMigrations: readonly string[];
}

interface OpenedFiles extends Omit<ReadOperands, 'reading' | 'forBroker'> {
  readonly files: readonly SettingsFile[];
  readonly select: SettingsSelector;
  /** The infrastructure code that may declare queues. */
  readonly unreadCode: readonly UnreadSetting[];
}

/**
 * Loads the files of all paths, and the local Terraform modules that they call.
 * @param tests the test environments that the user selected, whose files would otherwise be skipped
 */
async function openFiles(
  paths: readonly string[],
  overrides: readonly string[],
  tests: readonly string[],
  io: ReadContext,
): Promise<OpenedFiles> {
  const { cache, openStdin } = io;
  const faults: Fault[] = [];
  const unread: Fault[] = [];
  const skipped: Fault[] = [];
  const filesByPath = new Map<string, FoundFile>();
  const loadedFiles: SettingsFile[] = [];
  const codeMigrations: string[] = [];
  const programs: Program[] = [];
  const open = async (path: string, name: string, isNamed = false): Promise<SettingsFile | undefined> => {
    try {
      const bytes = await cache.contents.get(path, () => Promise.resolve(readBoundedBytes(path, maxFileBytes)));
      recordFileRead(path, io.cwd, io.filesRead);
      return { name, bytes, isNamed };
    } catch (error) {
      (isNamed ? faults : unread).push(reportUnreadable(name, error));
      return undefined;
    }
  };
  for (const path of paths) {
    if (path === '-' && openStdin !== undefined) {
      const bytes = await cache.contents.get(path, () => readBoundedStream(openStdin(), maxFileBytes));
      loadedFiles.push({ name: 'standard input', bytes });
      continue;
    }
    const matches = cache.listFiles(path, io.cwd);
    if (matches.length === 0) faults.push(reportNoMatch(path));
    for (const each of matches) {
      // Named files keep the order in which they were given, because a later variable file overrides an earlier one.
      if (each.isNamed) filesByPath.delete(each.path);
      if (filesByPath.get(each.path)?.isNamed !== true) filesByPath.set(each.path, each);
    }
  }
  for (const path of overrides) if (!filesByPath.has(path)) filesByPath.set(path, { path, isNamed: false });
  const testFiles = findTestEnvironments([...filesByPath.keys()], tests);
  const progress = io.startProgress?.(filesByPath.size, 'files');
  for (const { path, isNamed, root } of filesByPath.values()) {
    progress?.at(loadedFiles.length);
    // A file such as `cdk.json` shows that infrastructure is declared in code, which is reported as not read.
    if (marksProgram(path) && existsSync(path)) {
      const sources = [path, ...listCodeFiles(dirname(path))];
      const [marker, ...code] = await Promise.all(sources.map((each) => open(each, displayName(each, io.cwd))));
      if (marker !== undefined) programs.push({ path, marker, code: code.filter((each) => each !== undefined) });
      if (nonConfigurationFiles.test(path)) continue;
    }
    if (isCodeMigration(displayName(path, io.cwd)) && existsSync(path)) {
      codeMigrations.push(displayName(path, io.cwd));
      if (nonConfigurationFiles.test(path)) continue;
    }
    const file = await open(path, displayName(path, io.cwd), isNamed);
    if (file === undefined) continue;
    const reasons =
      (isNamed ? undefined : leaveOutCopy(file, path, root ?? dirname(path))) ??
      (root === undefined ? undefined : leaveOut(file, relative(root, path), testFiles.has(path)));
    skipped.push(...(reasons ?? []));
    // A skipped file is kept with empty content, so that a plan still warns if no other file has settings.
    loadedFiles.push(reasons === undefined ? file : { ...file, bytes: new Uint8Array() });
  }
  progress?.end();
  if (faults.length > 0) throw new InputError(faults);
  const files = await addLocalModules(loadedFiles, io.cwd, open);
  const moduleFiles = new Set(files.flatMap(({ name, isFollowed }) => (isFollowed === true ? name : [])));
  const unreadCode = reportPrograms(programs, files, io.cwd);
  const leftOut = [
    ...unreadCode.map(({ place, reason = '' }) => ({ place: place.file, message: reason })),
    ...skipped.filter(({ place }) => !moduleFiles.has(place)),
  ];
  const sqlFiles = files.filter(isSql);
  const hashes = hashFiles(files);
  const select = openSettings(
    files.filter((file) => !isSql(file) && !declaresSqlDialect(file)),
    hashes,
  );
  const declarations = files.filter(declaresSqlDialect);
  return { files, hashes, select, sqlFiles, declarations, codeMigrations, leftOut, unread, unreadCode };
}

/**
 * Reads the configuration files for command-line arguments. Each is a file, a directory (searched recursively), a glob,
 * or `-` for standard input, optionally followed by `#NAME`.
 * @throws InputError if an explicitly passed file cannot be read, if a name selects nothing, or if an argument matches
 * no file.
 */
export async function readSettingsFiles(operands: readonly string[], io: ReadContext): Promise<ReadOperands> {
  const parts = operands.map((operand) => ({ operand, ...splitOperand(operand, io.cwd) }));
  // A repeated path counts where it is last, as a repeated -var-file does.
  const paths = [...new Set(parts.map(({ path }) => path).toReversed())].toReversed();
  const names = new Map(parts.flatMap(({ name, operand }) => (name === undefined ? [] : [[name, operand] as const])));
  const selected = [...new Set([...names.keys()].flatMap((name) => [name, ...splitNames(name)]))];
  const tests = selected.filter(isTestEnvironment);
  const overrides = io.cache.listOverrides(paths, io.cwd, selected);
  const { files, select, unreadCode, ...opened } = await io.cache.opened.get([io.cwd, paths, overrides, tests], () =>
    openFiles(paths, overrides, tests, io),
  );
  let progress: Progress | undefined;
  const forBroker = await select(selected, paths, (done, total) => {
    progress ??= io.startProgress?.(total, 'settings files');
    progress?.at(done);
  });
  progress?.end();
  const reading = forBroker();
  const faults: Fault[] = [];
  const unread = [...opened.unread];
  const explicitNames = new Set(files.flatMap(({ name, isNamed }) => (isNamed === true ? name : [])));
  for (const fault of reading.faults) {
    const file = fault.position?.file ?? fault.place;
    (explicitNames.has(file) || file === 'standard input' ? faults : unread).push(fault);
  }
  // Production often has no file of its own and runs on the base files, so it can be selected if any stage exists.
  const isKnown = (name: string): boolean =>
    reading.names.includes(name) ||
    reading.aliases?.includes(name) === true ||
    (isProduction(name) && reading.names.some(isStageName));
  const unknown = [...names].flatMap(([name, operand]) =>
    isKnown(name) || splitNames(name).every(isKnown) ? [] : [reportUnknownName(operand, name, reading.names)],
  );
  const failures = unread.filter(({ place, position }) => configurationExtensions.test(position?.file ?? place));
  // The name may be in a file that could not be parsed, or be that of a module that was not read.
  const modules = selected.flatMap((name) => reading.incompleteCalls?.get(name.replace(/\..*/, '')) ?? []);
  if (unknown.length > 0) throw new InputError([...faults, ...unknown, ...modules, ...failures.slice(0, 3)]);
  if (faults.length > 0) throw new InputError(faults);
  const unreadFiles = failures
    .map((fault) => describeUnreadFile('a file', fault, opened.hashes))
    .filter(({ place }) => !files.some((file) => file.name === place.file && !couldAffectPlan(file)));
  const unreadSources = [...unreadFiles, ...unreadCode];
  return {
    ...opened,
    reading: addUnreadSources(reading, unreadSources),
    forBroker: (broker) => addUnreadSources(broker ? forBroker(broker) : reading, unreadSources),
    leftOut: [...opened.leftOut, ...reading.skipped],
    unread: failures,
  };
}

/** `check` names a combination of a queue and a client as `orders+producer`. */
const splitNames = (name: string): readonly string[] => name.split('+');

const example = 'dedup-planner settings src/main/resources infra/';

const reportUnreadable = (name: string, error: unknown): Fault => ({
  place: name,
  message: `cannot be read: ${describeReadError(error)}`,
  expected: 'a configuration file',
  example,
});

const reportNoMatch = (operand: string): Fault => ({
  place: operand,
  message: 'matches no configuration files',
  expected: 'a configuration file, directory or glob',
  example,
});

function reportUnknownName(operand: string, name: string, names: readonly string[]): Fault {
  const suggestion = findClosestMatch(name, names);
  return {
    place: operand,
    message: `no queue, client or environment is named "${name}"`,
    expected: names.length === 0 ? 'a file that describes a queue or a consumer' : `one of ${names.join(', ')}`,
    ...(suggestion !== undefined && { suggestion }),
  };
}
