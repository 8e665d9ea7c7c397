import { existsSync, lstatSync, realpathSync, statSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { type Fault, InputError } from '../../../profile/index.ts';
import { mostBytes, readSettings, type SettingsFile, type SettingsReading } from '../index.ts';
import { addUnreadSources, describeFault } from '../add-unread.ts';
import { isCodeMigration } from '../table/code-migrations.ts';
import { findTestEnvironments, leaveOut, leaveOutCopy, marksProgram, reportProgram } from './left-out.ts';
import { couldAffectPlan } from './relevance.ts';
import { nearest } from '../../../units/index.ts';
import { boundedBytes } from '../../../files/bounded-bytes.ts';
import { boundedText, displayName, noteRead, reasonOf } from '../../../files/profile-files.ts';

/** What a configuration is never written in; a file that is named itself is read whatever its name. */
const noSettings = new RegExp(
  `\\.(?:${[
    'lock|log|map|md|mdx|rst|adoc|txt|csv|tsv|proto|xsd|xml|html?|s?css|less|svg|png|jpe?g|gif|webp|ico|pdf|woff2?',
    '[cm]?[jt]sx?|vue|svelte|java|kts?|scala|groovy|gradle|go|rs|py|rb|php|cs|fs|vb|c|h|cc|cpp|hpp|m|swift|sh|ps1|bat',
    'zip|t?gz|jar|war|class|exe|dll|so|dylib|a|o|wasm|bin|db|sqlite|parquet|avro|snap|diff|patch|ipynb|tfstate(?:\\.backup)?',
    'pem|crt|key|p12|jks|mp[34]|ttf|otf|eot',
  ].join('|')})$|(?:^|/)(?:package|pnpm|yarn|composer)-lock\\.`,
  'i',
);

/** Of files that cannot be read in a folder only these are worth a word. */
const couldConfigure = /\.(?:properties|ya?ml|jsonc?|tf|tfvars|hcl|bicep|conf|cfg|config|env|sql)$/i;

/** Copies and downloads, such as the baseline and the cache of the CI job, and the configuration of tests. */
const neverBelow = [
  'node_modules',
  '.git',
  '.terraform',
  '.serverless',
  '.aws-sam',
  '.gradle',
  '.venv',
  '.dedup-planner-*',
].map((folder) => `**/${folder}/**`);
const copies = ['**/target/classes/**', '**/build/resources/**', '**/target/test-classes/**', '**/src/test/**'];

/** Test source sets of Maven, Gradle and sbt, .NET test projects, and common fixture directories. */
const testDirectories = [
  /\/src\/(?:it|itest|test[A-Z]\w*|\w+Tests?|[\w-]+-tests?)\//,
  /\/(?:it|jmh|integration|acceptance|functional|\w+Tests?)\/resources\//,
  /\/(?:tests?|__tests__|testdata|e2e|(?:integration|e2e|acceptance)[-_]tests?|[^/]+\.\w*Tests?)\//,
];

/** In Terraform, a directory named `test` is usually a deployed environment. */
const isTestFile = (path: string): boolean =>
  !/\.tf(?:vars)?$/.test(path) && testDirectories.some((pattern) => pattern.test(`/${path.replaceAll(sep, '/')}`));

/** More files than this are no configuration: somebody named a disk. */
const mostFiles = 200_000;

/** A dump on standard input or from a pipe has no file extension. */
const isSql = ({ name, bytes }: SettingsFile): boolean =>
  /\.(?:sql|ddl)$/i.test(name) ||
  (/^standard input$|\/fd\/\d+$/.test(name) && /^create table /im.test(new TextDecoder().decode(bytes)));

/** Prisma and Drizzle record their database next to the migrations. */
const isDeclaration = ({ name }: SettingsFile): boolean => /(?:migration_lock\.toml|meta._journal\.json)$/.test(name);

interface Progress {
  at(done: number): void;
  end(): void;
}

export interface ReadContext {
  readonly cwd: string;
  /** Receives the real path of every file that is read. */
  readonly filesRead: Set<string>;
  readonly openStdin?: () => AsyncIterable<string>;
  readonly startProgress?: (total: number, noun: string) => Progress;
}

interface Found {
  readonly path: string;
  /** Named itself, not found in a folder: then it has to be readable. */
  readonly isNamed: boolean;
  /** The directory that was searched for it. */
  readonly root?: string;
}

/** Settings read, and the files of folders that could not be. */
export interface ReadOperands {
  readonly reading: SettingsReading;
  readonly unread: readonly Fault[];
  /** What is valid, but was not read. */
  readonly leftOut: readonly Fault[];
  /** Found with the others, and left to the table reader. */
  readonly sqlFiles: readonly (SettingsFile & { readonly isNamed: boolean })[];
  readonly declarations: readonly SettingsFile[];
  /** The names of migrations that are not SQL. */
  readonly codeMigrations: readonly string[];
}

/**
 * Reads the configuration files that arguments name: files, folders with everything below them, globs, `-` for standard
 * input, each with `#NAME` behind it to choose one of several queues or consumers.
 * @throws InputError for a file that cannot be read and was named itself, for a name that the files do not have, and
 * where an argument names nothing.
 */
export async function readSettingsFiles(operands: readonly string[], io: ReadContext): Promise<ReadOperands> {
  const faults: Fault[] = [];
  const unread: Fault[] = [];
  const leftOut: Fault[] = [];
  const names = new Map<string, string>();
  const found = new Map<string, Found>();
  const files: SettingsFile[] = [];
  const codeMigrations: string[] = [];
  for (const operand of operands) {
    const { path, name } = partsOf(operand, io.cwd);
    if (name !== undefined) names.set(name, operand);
    if (path === '-' && io.openStdin !== undefined) {
      const text = await boundedText(io.openStdin(), mostBytes);
      files.push({ name: 'standard input', bytes: new TextEncoder().encode(text) });
      continue;
    }
    const named = filesOf(path, io.cwd);
    if (named.length === 0) faults.push(nothingNamed(operand));
    for (const each of named) if (found.get(each.path)?.isNamed !== true) found.set(each.path, each);
  }
  const forTests = findTestEnvironments([...found.keys()], [...names.keys()].flatMap(splitNames));
  const opened = io.startProgress?.(found.size, 'files');
  for (const { path, isNamed, root } of found.values()) {
    opened?.at(files.length);
    if (marksProgram(path) && existsSync(path)) {
      leftOut.push(...reportProgram(displayName(path, io.cwd)));
      if (noSettings.test(path)) continue;
    }
    if (isCodeMigration(displayName(path, io.cwd)) && existsSync(path)) {
      codeMigrations.push(displayName(path, io.cwd));
      if (noSettings.test(path)) continue;
    }
    try {
      const file = { name: displayName(path, io.cwd), bytes: boundedBytes(path, mostBytes), isNamed };
      const reasons =
        (isNamed ? undefined : leaveOutCopy(file, path, root ?? dirname(path))) ??
        (root === undefined ? undefined : leaveOut(file, relative(root, path), forTests.has(path)));
      leftOut.push(...(reasons ?? []));
      // It still counts as examined, so that a plan from nothing else warns.
      files.push(reasons === undefined ? file : { ...file, bytes: new Uint8Array() });
      noteRead(path, io.cwd, io.filesRead);
    } catch (error) {
      (isNamed ? faults : unread).push(unreadable(displayName(path, io.cwd), error));
    }
  }
  opened?.end();
  if (faults.length > 0) throw new InputError(faults);
  const paths = operands.map((operand) => partsOf(operand, io.cwd).path);
  let progress: Progress | undefined;
  const reading = await readSettings(
    files.filter((file) => !isSql(file)),
    [...new Set([...names.keys()].flatMap((name) => [name, ...splitNames(name)]))],
    (done, total) => {
      progress ??= io.startProgress?.(total, 'settings files');
      progress?.at(done);
    },
    paths,
  );
  progress?.end();
  const named = new Set([...found.values()].flatMap(({ path, isNamed }) => (isNamed ? displayName(path, io.cwd) : [])));
  for (const fault of reading.faults) {
    const file = fault.position?.file ?? fault.place;
    (named.has(file) || file === 'standard input' ? faults : unread).push(fault);
  }
  const unknown = [...names].flatMap(([name, operand]) =>
    reading.names.includes(name) || splitNames(name).every((each) => reading.names.includes(each))
      ? []
      : [unknownName(operand, name, reading.names)],
  );
  if (faults.length > 0 || unknown.length > 0) throw new InputError([...faults, ...unknown]);
  const sqlFiles = files.filter(isSql).map((file) => ({ ...file, isNamed: named.has(file.name) }));
  const failed = unread.filter(({ place, position }) => couldConfigure.test(position?.file ?? place));
  const missed = failed
    .map((fault) => describeFault('a file', fault))
    .filter(({ place }) => !files.some((file) => file.name === place.file && !couldAffectPlan(file)));
  return {
    reading: addUnreadSources(reading, missed),
    sqlFiles,
    declarations: files.filter(isDeclaration),
    codeMigrations,
    leftOut: [...leftOut, ...reading.skipped],
    unread: failed,
  };
}

/** `check` names a combination of a queue and a client as `orders+producer`. */
const splitNames = (name: string): readonly string[] => name.split('+');

/** `main.tf#orders`; a file whose own name has such a sign in it is meant as it is. */
function partsOf(operand: string, cwd: string): { readonly path: string; readonly name?: string } {
  const sign = operand.lastIndexOf('#');
  if (sign <= 0 || statSync(resolve(cwd, operand), { throwIfNoEntry: false }) !== undefined) return { path: operand };
  return { path: operand.slice(0, sign), name: operand.slice(sign + 1) };
}

function filesOf(operand: string, cwd: string): readonly Found[] {
  const path = resolve(cwd, operand);
  const status = statSync(path, { throwIfNoEntry: false });
  if (status?.isDirectory() === true) {
    return below(
      path,
      '**/*',
      [...neverBelow, ...copies],
      (file) =>
        (!noSettings.test(file) || marksProgram(file) || isCodeMigration(displayName(file, cwd))) &&
        !isTestFile(relative(path, file)),
    ).map((file) => ({ ...found(file), root: path }));
  }
  if (status !== undefined || !isDynamicPattern(operand)) return [{ path, isNamed: true }];
  return below(cwd, operand, neverBelow).map(found);
}

const found = (path: string): Found => ({ path, isNamed: false });

function below(
  folder: string,
  pattern: string,
  ignore: readonly string[],
  counts: (file: string) => boolean = () => true,
): readonly string[] {
  const files = globSync(pattern, {
    cwd: folder,
    absolute: true,
    dot: true,
    ignore: [...ignore],
    expandDirectories: false,
    followSymbolicLinks: false,
  });
  if (files.length > mostFiles) {
    throw new InputError([
      {
        place: folder,
        message: `contains ${files.length} files`,
        expected: `a directory with at most ${mostFiles} files`,
      },
    ]);
  }
  const root = realpathSync(folder);
  return files.filter((file) => counts(file) && staysIn(root, file)).toSorted();
}

/** A link that leads out of the folder is not followed: whoever named the folder did not name that file. */
function staysIn(root: string, file: string): boolean {
  const status = lstatSync(file, { throwIfNoEntry: false });
  if (status?.isSymbolicLink() !== true) return status?.isFile() === true;
  const target = statSync(file, { throwIfNoEntry: false });
  return target?.isFile() === true && realpathSync(file).startsWith(root.endsWith(sep) ? root : `${root}${sep}`);
}

const example = 'dedup-planner settings src/main/resources infra/';

const unreadable = (name: string, error: unknown): Fault => ({
  place: name,
  message: `cannot be read: ${reasonOf(error)}`,
  expected: 'a configuration file',
  example,
});

const nothingNamed = (operand: string): Fault => ({
  place: operand,
  message: 'matches no configuration files',
  expected: 'a configuration file, directory or glob',
  example,
});

function unknownName(operand: string, name: string, names: readonly string[]): Fault {
  const meant = nearest(name, names);
  return {
    place: operand,
    message: `no queue, client or environment is named "${name}"`,
    expected: names.length === 0 ? 'a file that describes a queue or a consumer' : `one of ${names.join(', ')}`,
    ...(meant !== undefined && { suggestion: meant }),
  };
}
