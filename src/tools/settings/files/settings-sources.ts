import { dirname } from 'node:path';
import { isDatabaseUrl } from '../../connections/database-url.ts';
import { parseStore } from '../../connections/store-url.ts';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import { addUnreadSources, describeUnreadFile } from '../add-unread.ts';
import type { SettingsReading } from '../index.ts';
import { addTable, listFiles, listNotes } from '../table/add-table.ts';
import { reportCodeMigrations } from '../table/code-migrations.ts';
import { qualifyName } from '../table/definition.ts';
import { sanitizeName } from '../table/table-inputs.ts';
import { type ReadContext, type ReadOperands, readSettingsFiles } from './settings-files.ts';
import type { FoundTables } from './sql-files.ts';

export interface SourceContext extends ReadContext {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The values of `--table`. */
  readonly tables: readonly string[];
  /** The store that flags or the profile name. It selects the SQL dialect. */
  readonly store?: string | undefined;
}

export interface SettingsSources extends ReadOperands {
  /** Which tables were read, and what was missing. */
  readonly tableNotes: readonly string[];
  /** Says that the SQL files define tables, but neither an inbox nor an outbox. */
  readonly absenceNotes: readonly string[];
  /** Which files could not be read. */
  readonly skipNotes: readonly string[];
  /** Which files are for another environment. */
  readonly environmentNotes: readonly string[];
}

async function findTables(
  url: string | undefined,
  { sqlFiles, reading, declarations, codeMigrations }: ReadOperands,
  { env, tables, store, cache, cwd }: SourceContext,
): Promise<FoundTables> {
  if (url !== undefined) {
    const { readDatabase } = await import('../table/live/read-database.ts');
    return cache.tables.get([url, tables], async () => ({
      readings: await readDatabase(parseStore(url, env, '--from'), tables),
      skipped: [],
    }));
  }
  if (sqlFiles.length === 0) {
    if (codeMigrations.length > 0 && (tables.length > 0 || reading.filesScanned === 0))
      throw new InputError(reportCodeMigrations(codeMigrations));
    if (tables.length > 0)
      throw new InputError([{ place: '--table', message: 'needs .sql files or a database URL to read from' }]);
    return { readings: new Map(), skipped: [] };
  }
  // An SQL error is fatal only if the user asked for a table or named an SQL file, or if there is no configuration to
  // read. SQL files that just happen to be in a repository must not keep its configuration from being read.
  const isRequired = tables.length > 0 || sqlFiles.some(({ isNamed }) => isNamed) || reading.filesScanned === 0;
  const { readSqlFiles } = await import('./sql-files.ts');
  try {
    const key = [
      cwd,
      [...sqlFiles, ...declarations].map(({ name, bytes }) => [name, bytes.length]),
      tables,
      isRequired,
      store,
    ];
    return await cache.tables.get(key, () => readSqlFiles(sqlFiles, { tables, isRequired, store, declarations }));
  } catch (error) {
    const hasSettings = reading.files.some(({ kinds }) => kinds.length > 0);
    if (isRequired || !hasSettings || !(error instanceof InputError)) throw error;
    return { readings: new Map(), skipped: error.faults };
  }
}

const noteSkipped = (kind: string, faults: readonly Fault[]): readonly string[] =>
  faults.length === 0 ? [] : [`Skipped ${kind} (1 of ${faults.length}): ${new InputError(faults.slice(-1)).message}`];

const mostNoted = 5;

/** Notes on the files and resources that were skipped deliberately, such as test fixtures and disabled queues. */
const noteLeftOut = (faults: readonly Fault[]): readonly string[] => [
  ...faults.slice(0, mostNoted).map((fault) => `Not read: ${new InputError([fault]).message}`),
  ...(faults.length > mostNoted
    ? [`Not read: ${faults.length - mostNoted} more. The settings command lists them.`]
    : []),
];

/** Reads configuration files, SQL migrations and at most one database, which takes precedence over migrations. */
export async function readSettingsSources(
  operands: readonly string[],
  context: SourceContext,
): Promise<SettingsSources> {
  const [url, another] = operands.filter(isDatabaseUrl);
  if (another !== undefined)
    throw new InputError([{ place: '--from', message: 'only one database can be read at a time' }]);
  const files = await readSettingsFiles(
    operands.filter((operand) => operand !== url),
    context,
  );
  const { readings, skipped, absence, missed = [] } = await findTables(url, files, context);
  // Migrations written in code instead of SQL cannot be read, so they are reported. If tables were found (`readings`),
  // report only the migrations in the directory of a table's SQL, because only those can have changed it.
  const inCode = reportCodeMigrations(
    files.codeMigrations.filter(
      (name) =>
        readings.size === 0 || [...readings.values()].some(({ table }) => dirname(table.place.file) === dirname(name)),
    ),
  );
  // Whether the file belongs to an environment other than the selected one.
  const isUnselected = ({ place }: Fault): boolean =>
    files.reading.variants[0]?.evidence?.unselected.includes(place) === true;
  const isRequested = context.tables.length > 0;
  const addTables = (settings: SettingsReading): SettingsReading =>
    addUnreadSources(
      [...readings].reduce((reading, [role, source]) => addTable(reading, role, source, isRequested), settings),
      missed.map((fault) => describeUnreadFile('SQL', fault, files.hashes)),
    );
  return {
    ...files,
    reading: addTables(files.reading),
    forBroker: (broker) => addTables(files.forBroker(broker)),
    unread: [...files.unread, ...files.leftOut, ...skipped, ...inCode],
    tableNotes: [...readings].flatMap(([role, source]) => [
      `Found the ${role} table ${sanitizeName(qualifyName(source.table))} in ${listFiles(source)}`,
      ...listNotes(source),
    ]),
    absenceNotes: absence === undefined ? [] : [new InputError([absence]).message],
    environmentNotes: noteLeftOut(files.leftOut.filter(isUnselected)),
    skipNotes: [
      ...noteSkipped('configuration', files.unread),
      ...noteLeftOut(files.leftOut.filter((fault) => !isUnselected(fault))),
      ...inCode.map((fault) => new InputError([fault]).message),
      ...noteSkipped('SQL', skipped),
    ],
  };
}
