import { type Fault, InputError } from '../errors/input-error.ts';
import type { TableSection } from '../model/inputs.ts';
import type { SettingsFile } from '../settings/index.ts';
import type { TableReading } from '../settings/table/definition.ts';
import { readMigrations } from '../settings/table/migrations.ts';
import { guessRole, isNextToOffsets, selectTables } from '../settings/table/select-tables.ts';
import { mostBytes } from '../settings/tree.ts';
import { unicodeText } from '../settings/unicode.ts';

/**
 * Reads the inbox and the outbox from SQL files, and lists the SQL that was skipped.
 * @param isRequired whether it is an error that no table looks like either
 * @throws InputError if the choice is ambiguous or a statement about a selected table is invalid.
 */
export async function readSqlFiles(
  files: readonly SettingsFile[],
  requests: readonly string[],
  isRequired: boolean,
): Promise<{ readings: ReadonlyMap<TableSection, TableReading>; skipped: readonly Fault[] }> {
  const oversized = files
    .filter(({ bytes }) => bytes.length > mostBytes)
    .map(({ name }): Fault => ({
      place: name,
      message: `is larger than ${mostBytes / 2 ** 20} MiB`,
      expected: 'a dump without data: pg_dump --schema-only or mysqldump --no-data',
    }));
  const { tables, unread } = await readMigrations(
    files
      .filter(({ bytes }) => bytes.length <= mostBytes)
      // Dumps may contain binary or Latin-1 data between the definitions.
      .map(({ name, bytes }) => ({
        name: name.replaceAll('\\', '/'),
        text: unicodeText(bytes) ?? new TextDecoder().decode(bytes),
      })),
  );
  const skipped = [...oversized, ...unread.flatMap(({ faults }) => faults)];
  if (!isRequired && tables.every(({ name }) => guessRole(name) === undefined)) return { readings: new Map(), skipped };
  let selected;
  try {
    selected = [
      ...selectTables(
        tables.filter(({ columns }) => columns.length > 0),
        requests,
      ),
    ];
  } catch (error) {
    throw error instanceof InputError ? new InputError([...skipped.slice(0, 5), ...error.faults]) : error;
  }
  const relevant = unread.filter(({ words }) => selected.some(([, { name }]) => words.has(name.toLowerCase())));
  if (relevant.length > 0) throw new InputError(relevant.flatMap(({ faults }) => faults));
  return {
    readings: new Map(
      selected.map(([role, table]) => [role, { table, followsOffsets: isNextToOffsets(table, tables) }]),
    ),
    skipped,
  };
}
