import { isDatabaseUrl } from '../connections/database-url.ts';
import { parseStore } from '../connections/store-url.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import type { TableSection } from '../model/inputs.ts';
import { addTable, listNotes } from '../settings/table/add-table.ts';
import { qualifyName, type TableReading } from '../settings/table/definition.ts';
import { sanitizeName } from '../settings/table/table-inputs.ts';
import { type ReadContext, type ReadOperands, readSettingsFiles } from './settings-files.ts';

interface SourceContext extends ReadContext {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The values of `--table`. */
  readonly tables: readonly string[];
}

interface FoundTables {
  readonly readings: ReadonlyMap<TableSection, TableReading>;
  readonly skipped: readonly Fault[];
}

export interface SettingsSources extends ReadOperands {
  /** Which tables were read, and what was missing. */
  readonly tableNotes: readonly string[];
}

async function findTables(
  url: string | undefined,
  { sqlFiles, reading }: ReadOperands,
  { env, tables }: SourceContext,
): Promise<FoundTables> {
  if (url !== undefined) {
    const { readDatabase } = await import('../settings/table/live/read-database.ts');
    return { readings: await readDatabase(parseStore(url, env, '--from'), tables), skipped: [] };
  }
  if (sqlFiles.length === 0) {
    if (tables.length > 0)
      throw new InputError([{ place: '--table', message: 'needs .sql files or a database URL to read from' }]);
    return { readings: new Map(), skipped: [] };
  }
  // SQL that merely lies in a repository must not keep its configuration from being read.
  const isRequired = tables.length > 0 || sqlFiles.some(({ isNamed }) => isNamed) || reading.filesScanned === 0;
  const { readSqlFiles } = await import('./sql-files.ts');
  try {
    return await readSqlFiles(sqlFiles, tables, isRequired);
  } catch (error) {
    const hasSettings = reading.files.some(({ kinds }) => kinds.length > 0);
    if (isRequired || !hasSettings || !(error instanceof InputError)) throw error;
    return { readings: new Map(), skipped: error.faults };
  }
}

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
  const { readings, skipped } = await findTables(url, files, context);
  const isRequested = context.tables.length > 0;
  return {
    ...files,
    reading: [...readings].reduce(
      (reading, [role, source]) => addTable(reading, role, source, isRequested),
      files.reading,
    ),
    unread: [...files.unread, ...skipped],
    tableNotes: [
      ...[...readings].flatMap(([role, source]) => [
        `Found the ${role} table ${sanitizeName(qualifyName(source.table))} in ${source.table.place.file.replaceAll(/\p{C}/gu, '_')}`,
        ...listNotes(source),
      ]),
      ...(skipped.length === 0
        ? []
        : [`Skipped SQL (1 of ${skipped.length}): ${new InputError(skipped.slice(-1)).message}`]),
    ],
  };
}
