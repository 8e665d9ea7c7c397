import { type Fault, InputError } from '../../../errors/input-error.ts';
import type { TableSection } from '../../../model/inputs.ts';
import type { SettingsFile } from '../index.ts';
import type { TableDefinition, TableReading } from '../table/definition.ts';
import { dialectTitles, findDatabase } from '../table/dialect.ts';
import { describePath } from '../table/histories.ts';
import type { SqlFile } from '../table/migration-order.ts';
import { type History, readMigrations } from '../table/migrations.ts';
import { findPrintedDesign, reportNoInbox, selectTables } from '../table/select-tables.ts';
import { listInputs } from '../table/table-inputs.ts';
import { maxFileBytes } from '../tree.ts';
import { decodeText } from '../../../files/text.ts';

interface SqlRequest {
  /** The values of `--table`. */
  readonly tables: readonly string[];
  /** Whether it is an error that no table looks like an inbox or an outbox. */
  readonly isRequired: boolean;
  /** The database that the user named. */
  readonly store: string | undefined;
  /** The files in which a migration tool records its database. */
  readonly declarations: readonly SettingsFile[];
}

export interface FoundTables {
  /** The definitions of the inbox and the outbox, if they were found, with notes on how they were read. */
  readonly readings: ReadonlyMap<TableSection, TableReading>;
  readonly skipped: readonly Fault[];
  /** Skipped SQL that can define or change one of the tables. */
  readonly missed?: readonly Fault[];
  /** Present if the files define tables, but neither an inbox nor an outbox. */
  readonly absence?: Fault;
}

/**
 * A table that may be the inbox or the outbox. `history` is the set of migrations that builds it, `path` is a path or
 * glob for their files, and `copies` are identical definitions in other files.
 */
type Candidate = TableDefinition & {
  readonly path: string;
  readonly history: History;
  readonly copies: TableDefinition[];
};

const decode = ({ name, bytes }: SettingsFile): SqlFile => ({
  name: name.replaceAll('\\', '/'),
  text: decodeText(bytes),
});

/**
 * A string that is equal for two tables if they have the same name and give a plan the same inputs. It ignores source
 * locations (`at`) and the order of list items, such as indexes.
 */
function describeShape(table: TableDefinition): string {
  const records = listInputs('inbox', { table }).flatMap(([path, value]) =>
    [value]
      .flat()
      .map((item) => JSON.stringify([path, item], (key, field: unknown) => (key === 'at' ? undefined : field))),
  );
  // Treat serial as int, because a dump writes a serial column as an integer with a sequence.
  const spelled = records.map((record) => record.replace(/"type":"(big|small)?serial"/, '"type":"$1int"'));
  return [table.schema ?? 'public', table.name, ...spelled.toSorted()].join();
}

/**
 * Lists the tables of all migrations. Among tables of the same name, those in the stated dialect are preferred.
 * Identical tables, as in a migration and a schema snapshot, are listed once.
 */
function listCandidates(histories: readonly History[], dialect: string | undefined): Candidate[] {
  const all = histories.flatMap((history) =>
    history.tables
      .filter(({ columns }) => columns.length > 0)
      .map((table): Candidate => ({ ...table, path: history.path, history, copies: [] })),
  );
  const preferred = new Set(all.filter(({ store }) => store === dialect).map(({ name }) => name));
  const shapes = new Map<string, Candidate>();
  for (const table of all.filter(({ store, name }) => store === dialect || !preferred.has(name))) {
    const shape = describeShape(table);
    const first = shapes.get(shape);
    if (first === undefined) shapes.set(shape, table);
    else if (first.place.file !== table.place.file) first.copies.push(table);
  }
  return [...shapes.values()];
}

/**
 * Reads the inbox and the outbox from SQL files, and lists the SQL that was skipped.
 * @throws InputError if the choice is ambiguous or a statement about a selected table is invalid.
 */
export async function readSqlFiles(
  files: readonly SettingsFile[],
  { tables: requests, isRequired, store, declarations }: SqlRequest,
): Promise<FoundTables> {
  const oversized = files
    .filter(({ bytes }) => bytes.length > maxFileBytes)
    .map(({ name }): Fault => ({
      place: name,
      message: `is larger than ${maxFileBytes / 2 ** 20} MiB`,
      expected: 'a dump without data: pg_dump --schema-only or mysqldump --no-data',
    }));
  const dialect = findDatabase(store)?.dialect;
  const scripts = files.filter(({ bytes }) => bytes.length <= maxFileBytes).map(decode);
  const histories = await readMigrations(scripts, declarations.map(decode), dialect);
  const unread = histories.flatMap((history) => history.unread);
  const foreign = histories.flatMap((history) => history.unsupported ?? []);
  // Of the SQL for unsupported databases, report only files that seem to create an inbox or outbox, if there are any.
  // Errors for all the other directories of a project would hide those.
  const withTables = foreign.filter(({ hasTable }) => hasTable);
  const unsupported = (withTables.length > 0 ? withTables : foreign).map(({ fault }) => fault);
  const skipped = [...oversized, ...unsupported, ...unread.flatMap(({ faults }) => faults)];
  const tables = listCandidates(histories, dialect);
  const missed = oversized.filter(({ place }) =>
    files.some((file) => file.name === place && /\b(?:create|alter) table\b/i.test(decode(file).text)),
  );
  let selected;
  try {
    selected = [...selectTables(tables, requests)];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError([...skipped.slice(0, 5), ...(tables.length === 0 && skipped.length > 0 ? [] : error.faults)]);
  }
  if (selected.length === 0) {
    const absence = reportNoInbox(describePath(scripts, scripts));
    if (!isRequired) return { readings: new Map(), skipped, missed, ...(tables.length > 0 && { absence }) };
    throw new InputError([...skipped.slice(0, 5), ...(tables.length === 0 && skipped.length > 0 ? [] : [absence])]);
  }
  const readings = selected.map(([role, table]): [TableSection, TableReading] => {
    // Collect the unread SQL that names this table. Ignore other sets of migrations that define a table of the same
    // name, because their errors concern that table. Sets without such a definition may alter this one.
    const relevant = histories
      .filter((history) => history === table.history || history.tables.every(({ name }) => name !== table.name))
      .flatMap((history) => history.unread)
      .filter(({ words }) => words.has(table.name.toLowerCase()));
    const invalid = relevant.filter(({ isInvalid }) => isInvalid).flatMap(({ faults }) => faults);
    if (invalid.length > 0) throw new InputError(invalid);
    missed.push(...relevant.flatMap(({ faults }) => faults));
    const notes = relevant.map(({ faults }) => `The table may differ: ${new InputError(faults).message}.`);
    if (dialect !== undefined && dialect !== table.store)
      notes.push(`The SQL is not written for ${dialectTitles[dialect]}, so it is read in its own dialect.`);
    return [role, { table, copies: table.copies, notes, design: findPrintedDesign(table, table.history.tables) }];
  });
  return { readings: new Map(readings), skipped, missed };
}
